package io.bourse.benchmarks;

import io.bourse.engine.AssetTotals;
import io.bourse.engine.Engine;
import io.bourse.engine.InstrumentChange;
import io.bourse.engine.InstrumentRule;
import io.bourse.engine.InstrumentState;
import io.bourse.engine.Limit;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.OrderType;
import io.bourse.engine.TimeInForce;
import io.bourse.engine.book.Side;
import io.bourse.service.EncodingEngine;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;

/** Causes each kind of long command in one large exchange, and reports the processor time of its longest step in ns. */
final class LongCommands {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    /** The first market holds an order of every account, and the second is filled for each measurement. */
    private static final int LARGE = 1;
    private static final int BUSY = 2;
    private static final long PRICE = 1_000_001;
    private static final long AMOUNT = 1L << 40;
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int SAMPLES = 1_000;

    private final Engine engine = EncodingEngine.create();
    private final BareEngine bare = new BareEngine(engine);
    private final OrderRequest request = new OrderRequest();
    private final ObjLongConsumer<String> listener;
    private final int accountCount;
    private final int count;
    private final long maker;
    private final long taker;
    private long longestNs;

    LongCommands(final int accountCount, final ObjLongConsumer<String> listener) {
        this.accountCount = accountCount;
        this.listener = listener;
        count = accountCount / 18 * 2;
        maker = accountCount + 1;
        taker = accountCount + 2;
    }

    void run() {
        grow();
        query();
        cancel();
        match();
        changeMarkets();
        settlePositions();
    }

    private void grow() {
        engine.markets().setLimit(bare.next(0), Limit.OPEN_ORDERS.code(), Limit.OPEN_ORDERS.max());
        engine.markets().setLimit(bare.next(0), Limit.OPEN_ORDERS_PER_ACCOUNT.code(), count);
        engine.markets().defineInstrument(bare.next(0), BareEngine.market("LARGE", PRICE, 10 * PRICE));
        engine.markets().defineInstrument(bare.next(0), BareEngine.market("BUSY", PRICE, 10 * PRICE));
        request.orderType = OrderType.LIMIT.code();
        request.timeInForce = TimeInForce.GTC.code();
        for (int i = 1; i <= taker; i++) {
            final int account = i;
            time(() -> open(account));
        }
        report("Growth to %,d accounts and orders", accountCount, 0);
        request.timeInForce = TimeInForce.DAY.code();
        request.sessionId = 1;
        request.cancelOnDisconnect = true;
    }

    private void open(final int account) {
        engine.accounts().createAccount(bare.next(0), 1, account, 0);
        engine.accounts().deposit(bare.next(account), BareEngine.BASE, AMOUNT, 1, BareEngine.BASE);
        engine.accounts().deposit(bare.next(account), BareEngine.QUOTE, AMOUNT, 1, BareEngine.QUOTE);
        if (account <= accountCount) {
            order(account, LARGE, Side.SELL, 2 * (PRICE + account % 1_000), 1);
        }
    }

    private void query() {
        time(() -> engine.assetTotals(BareEngine.QUOTE, new AssetTotals()));
        report("Totals of an asset in %,d accounts", accountCount, 0);
        time(() -> {
            for (int round = 0; round < SAMPLES; round++) {
                engine.sampleHash(round);
            }
        });
        longestNs /= SAMPLES;
        report("Sample of the state (mean of %,d)", SAMPLES, 0);
        time(engine::stateHash);
        report("Hash of %,d accounts and orders", accountCount, 0);
    }

    private void cancel() {
        fill(maker, 0, count);
        time(() -> engine.cancelAll(bare.next(maker), LARGE, Engine.ANY_SIDE, 0));
        report("Search of an account with %,d orders", count, count);
        time(() -> engine.cancelAll(bare.next(maker), 0, Engine.ANY_SIDE, 0));
        report("Mass cancel of %,d orders", count, 0);

        fill(maker, 0, count - 1);
        fill(taker, 0, count);
        engine.setDeadManTimer(bare.next(maker), MINUTE_NS);
        engine.setDeadManTimer(bare.next(taker), MINUTE_NS);
        passMinute();
        report("Two dead man's switches with %,d orders", 2 * count - 1, 0);

        for (int account = 1; account <= count / 2; account++) {
            engine.openSession(bare.next(account), 1);
        }
        fill(1, 1, count / 2);
        time(() -> engine.gatewayClosed(bare.header.gatewayId, bare.header.timestampNs));
        passMinute();
        report("Lost gateway with %,d sessions", count / 2, 0);

        fill(1, 1, count);
        setState(BUSY, InstrumentState.CLOSED);
        passMinute();
        setState(BUSY, InstrumentState.TRADING);
        report("Expiry of %,d orders", count, 0);
    }

    private void match() {
        fill(1, 1, count);
        request.timeInForce = TimeInForce.FOK.code();
        time(() -> order(taker, BUSY, Side.BUY, 2 * PRICE, count + 1));
        report("FOK order that counts %,d levels", count, count);
        request.timeInForce = TimeInForce.GTC.code();
        time(() -> order(taker, BUSY, Side.BUY, 2 * PRICE, count));
        report("Order with %,d trades", count, 0);

        setState(BUSY, InstrumentState.AUCTION);
        fill(1, 1, count);
        order(taker, BUSY, Side.BUY, 2 * PRICE, count);
        passMinute();
        report("Indication of %,d crossed levels", count, count + 1);
        setState(BUSY, InstrumentState.TRADING);
        report("Auction with %,d trades", count, 0);

        request.orderType = OrderType.STOP_LOSS_LIMIT.code();
        request.stopPriceTicks = PRICE;
        fill(1, 1, count);
        request.orderType = OrderType.LIMIT.code();
        request.stopPriceTicks = 0;
        order(maker, BUSY, Side.SELL, PRICE, 1);
        time(() -> order(taker, BUSY, Side.BUY, PRICE, 1));
        passMinute();
        report("Trade that triggers %,d stops", count, count);
    }

    private void changeMarkets() {
        doubleTick(BUSY);
        report("Changed tick that cancels %,d orders", count, 0);
        doubleTick(LARGE);
        report("Changed tick that keeps %,d orders", accountCount, 0);
        setState(LARGE, InstrumentState.DELISTED);
        passMinute();
        report("Delisting of %,d orders", accountCount, -accountCount);
    }

    private void settlePositions() {
        final int market = PerpetualRig.PERPETUAL;
        final PerpetualRig rig = new PerpetualRig(count + 1, 1);
        rig.transfer(1, PerpetualRig.RICH);
        rig.order(1, market, -count, PerpetualRig.PRICE, TimeInForce.GTC);
        for (int account = 2; account <= count + 1; account++) {
            rig.transfer(account, PerpetualRig.PRICE / 4);
            rig.order(account, market, 1, PerpetualRig.PRICE, TimeInForce.IOC);
        }
        for (int second = 0; second < TimeUnit.HOURS.toSeconds(8); second++) {
            mark(rig, PerpetualRig.PRICE);
        }
        require(rig.positionCount(), count + 1, "positions before the liquidations");
        report("Funding of %,d positions", count);
        mark(rig, PerpetualRig.PRICE / 2);
        require(rig.positionCount(), 0, "positions after the liquidations");
        report("Liquidation of %,d positions", count);
    }

    private void mark(final PerpetualRig rig, final long priceTicks) {
        time(() -> rig.mark(priceTicks));
        while (rig.hasDueWork()) {
            time(rig::timer);
        }
    }

    /** Each order has an odd price of its own. */
    private void fill(final long firstAccount, final int accountStep, final int orderCount) {
        final long before = engine.openOrderCount();
        for (int i = 0; i < orderCount; i++) {
            order(firstAccount + (long) i * accountStep, BUSY, Side.SELL, PRICE + 2L * i, 1);
        }
        require(engine.openOrderCount() - before, orderCount, "accepted orders");
    }

    private void order(final long account, final int market, final Side side, final long priceTicks, final long lots) {
        request.instrumentId = market;
        request.side = side.code();
        request.priceTicks = priceTicks;
        request.quantityLots = lots;
        engine.newOrder(bare.next(account), request);
    }

    private void doubleTick(final int market) {
        final InstrumentChange change = new InstrumentChange();
        change.instrumentId = market;
        for (final InstrumentRule rule : InstrumentRule.values()) {
            change.set(rule, rule == InstrumentRule.PRICE_STEP_TICKS ? 2 : InstrumentChange.KEEP);
        }
        time(() -> engine.markets().changeInstrument(bare.next(0), change));
    }

    private void setState(final int market, final InstrumentState state) {
        time(() -> engine.markets().setInstrumentState(bare.next(0), market, state.code()));
    }

    private void passMinute() {
        bare.header.timestampNs += MINUTE_NS;
        while (engine.nextDeadlineNs() <= bare.header.timestampNs) {
            time(() -> engine.onTimer(bare.header));
        }
    }

    private void time(final Runnable step) {
        final long beginNs = THREADS.getCurrentThreadCpuTime();
        step.run();
        longestNs = Math.max(longestNs, THREADS.getCurrentThreadCpuTime() - beginNs);
    }

    /** Checks that the work was done, by the number of open orders beyond one for each account. */
    private void report(final String format, final int size, final int extraOrderCount) {
        require(engine.openOrderCount(), accountCount + extraOrderCount, "open orders after: " + format.formatted(size));
        report(format, size);
    }

    private void report(final String format, final int size) {
        listener.accept(String.format(Locale.ROOT, format, size), longestNs);
        longestNs = 0;
    }

    private static void require(final long actual, final long expected, final String what) {
        if (actual != expected) {
            throw new BenchException("there are " + actual + " instead of " + expected + " " + what);
        }
    }
}
