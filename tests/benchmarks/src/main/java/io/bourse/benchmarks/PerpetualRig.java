package io.bourse.benchmarks;

import io.bourse.derivatives.PerpetualListener;
import io.bourse.derivatives.Perpetuals;
import io.bourse.derivatives.Safeguard;
import io.bourse.derivatives.Safeguards;
import io.bourse.derivatives.Terms;
import io.bourse.engine.ClientOrderId;
import io.bourse.engine.CommandHeader;
import io.bourse.engine.CommandResult;
import io.bourse.engine.Engine;
import io.bourse.engine.EngineLimits;
import io.bourse.engine.EngineListener;
import io.bourse.engine.InstrumentDefinition;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.OrderType;
import io.bourse.engine.RejectReason;
import io.bourse.engine.TimeInForce;
import io.bourse.engine.book.Side;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** An engine with a spot market and a perpetual of the same definition, and funded accounts. It publishes no events. */
final class PerpetualRig implements EngineListener, PerpetualListener {
    static final int SPOT = 1;
    static final int PERPETUAL = 2;
    static final long PRICE = 100_000;
    /** Enough for any order of the benchmark. */
    static final long RICH = 1L << 40;

    private static final long LOTS_MAX = 1L << 30;

    private final OrderRequest request = new OrderRequest();
    private final Engine engine = new Engine(EngineLimits.defaults(), this);
    private final Perpetuals perpetuals = new Perpetuals(engine, this);
    private final BareEngine bare = new BareEngine(engine);
    private long subjectId;

    /** The accounts have the ids from 1. */
    PerpetualRig(final int accountCount, final long fundLots) {
        bare.openAccounts(accountCount, 2 * RICH);
        engine.markets().defineInstrument(bare.next(0), definition("B_Q"));
        final Terms terms = new Terms(term -> switch (term) {
            case NOTIONAL_MAX -> LOTS_MAX * PRICE;
            case OPEN_INTEREST_MAX_LOTS -> LOTS_MAX;
            case FUND_MAX_LOTS -> fundLots;
            case FUNDING_HOURS -> 8;
            case RESUME_MS, MARK_CLAMP_BASIS_POINTS -> 0;
            case LIQUIDATION_FEE_PPM -> 5_000;
            default -> 1;
        }, source -> 1, List.of(new Terms.Bracket(0, 50, 10_000), new Terms.Bracket(100 * PRICE, 20, 20_000)));
        // One source reports the crashes.
        perpetuals.list(bare.next(0), definition("B_Q-PERP"), terms, Safeguards.standard(terms)
            .with(Safeguard.INDEX_JUMP_BASIS_POINTS, 0));
        mark(PRICE);
    }

    void transfer(final long account, final long amount) {
        perpetuals.transfer(bare.next(account), BareEngine.QUOTE, amount, new UUID(2, bare.header.inSequence));
    }

    /** Enters a limit order, which sells if the lots are negative, and returns its id. */
    long order(final long account, final int market, final long lots, final long priceTicks, final TimeInForce timeInForce) {
        request.instrumentId = market;
        request.side = (lots > 0 ? Side.BUY : Side.SELL).code();
        request.orderType = OrderType.LIMIT.code();
        request.timeInForce = timeInForce.code();
        request.priceTicks = priceTicks;
        request.quantityLots = Math.abs(lots);
        engine.newOrder(bare.next(account), request);
        return subjectId;
    }

    void cancel(final long account, final long orderId) {
        engine.cancelOrder(bare.next(account), orderId, ClientOrderId.NONE);
    }

    /** Reports an index price, and lets a second pass. */
    void mark(final long priceTicks) {
        perpetuals.observe(bare.next(0), PERPETUAL, 0, priceTicks, bare.header.timestampNs);
        bare.header.timestampNs += TimeUnit.SECONDS.toNanos(1);
        timer();
    }

    void timer() {
        engine.onTimer(bare.header);
    }

    boolean hasDueWork() {
        return engine.nextDeadlineNs() <= bare.header.timestampNs;
    }

    boolean isFlat(final long account) {
        return perpetuals.views().wallets(account).stream().flatMap(wallet -> wallet.positions().stream()).allMatch(position ->
            position.lots() == 0);
    }

    int positionCount() {
        return perpetuals.views().market(PERPETUAL).holderCount();
    }

    /** A cancel may find its order filled. */
    @Override
    public void onCommandResult(final CommandHeader of, final CommandResult result) {
        if (result.rejectReason != null && result.rejectReason != RejectReason.UNKNOWN_ORDER) {
            throw new BenchException("the engine rejected a command of the benchmark with " + result.rejectReason);
        }
        subjectId = result.subjectId;
    }

    private static InstrumentDefinition definition(final String symbol) {
        final InstrumentDefinition it = BareEngine.market(symbol, LOTS_MAX, 10 * PRICE);
        it.makerFeePpm = 200;
        it.takerFeePpm = 500;
        it.priceRangeBasisPoints = 1_000;
        return it;
    }
}
