package io.bourse.derivatives;

import io.bourse.engine.CloseReason;
import io.bourse.engine.CommandHeader;
import io.bourse.engine.CommandResult;
import io.bourse.engine.Engine;
import io.bourse.engine.EngineLimits;
import io.bourse.engine.EngineListener;
import io.bourse.engine.Instrument;
import io.bourse.engine.InstrumentDefinition;
import io.bourse.engine.InstrumentState;
import io.bourse.engine.Order;
import io.bourse.engine.OrderFlags;
import io.bourse.engine.OrderListRequest;
import io.bourse.engine.OrderListType;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.OrderType;
import io.bourse.engine.RecordKind;
import io.bourse.engine.RejectReason;
import io.bourse.engine.RuleLevel;
import io.bourse.engine.StateSource;
import io.bourse.engine.StateVisitor;
import io.bourse.engine.TimeInForce;
import io.bourse.engine.book.Side;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An engine with perpetuals, driven as a gateway and the cluster's timer would. Users are 1 to 8, and the quote asset is 2. */
final class Desk implements EngineListener, PerpetualListener {
    static final int USERS = 8;
    static final long HOUSE = USERS + 1;
    static final int QUOTE = 2;
    static final long SECOND = 1_000_000_000;
    static final long SPOT = 1L << 55;

    final List<Entry> entries = new ArrayList<>();
    final List<CloseReason> closed = new ArrayList<>();
    /** The accounts that have ever offered a backstop. */
    final Set<Long> volunteers = new HashSet<>();
    final CommandHeader header = new CommandHeader();
    Engine engine;
    Perpetuals perpetuals;
    /** Whether timers finish the due work after each command. */
    boolean drains = true;
    /** The sources that report an index. One alone cannot move it far. */
    int sourceCount = 2;
    long subjectId;
    long executedLots;

    private RejectReason reason;

    record Entry(
        PositionChange.Cause cause, long account, int market, long orderId, long filledLots, long priceTicks, long amount,
        long fee, long lots) {
    }

    Desk() {
        this(RuleLevel.newest());
    }

    Desk(final RuleLevel level) {
        engine = new Engine(EngineLimits.defaults(), this, level);
        perpetuals = new Perpetuals(engine, this);
        header.gatewayId = 1;
        header.timestampNs = TimeUnit.DAYS.toNanos(20_000) + SECOND;
        engine.gatewayLogon(header, 1);
        ok(run(0, it -> engine.markets().defineAsset(it, 'B', 0, 0)));
        ok(run(0, it -> engine.markets().defineAsset(it, 'Q', 0, 0)));
        for (long user = 1; user <= USERS; user++) {
            ok(run(0, it -> engine.accounts().createAccount(it, 1, it.inSequence, 0)));
            ok(run(user, it -> engine.accounts().deposit(it, QUOTE, SPOT, 1, 1)));
        }
    }

    static void ok(final RejectReason reason) {
        assertNull(reason);
    }

    /** Terms in which the mark is the index and nothing else is in the way. */
    static Terms terms(final Map<Term, Long> changes, final Terms.Bracket... brackets) {
        return new Terms(term -> changes.getOrDefault(term, switch (term) {
            case NOTIONAL_MAX -> Terms.VALUE_MAX;
            case OPEN_INTEREST_MAX_LOTS, FUND_MAX_LOTS, FUND_SALE_MAX_LOTS -> 10_000_000L;
            case SOURCES_MIN, IMPACT_AMOUNT -> 1L;
            case FUNDING_HOURS -> 8L;
            case FUND_SALE_PPM -> 500_000L;
            default -> 0L;
        }), source -> source < 4 ? source + 1 : 0, List.of(brackets));
    }

    InstrumentDefinition definition() {
        final InstrumentDefinition it = new InstrumentDefinition();
        final String symbol = "M" + engine.instrumentCount() + "-PERP";
        for (int i = 0; i < symbol.length(); i++) {
            it.symbol0 |= (long) symbol.charAt(i) << 7 * i;
        }
        it.baseAssetId = 1;
        it.quoteAssetId = QUOTE;
        it.tickQuoteUnits = 1;
        it.lotBaseUnits = 1;
        it.minQuantityLots = 1;
        it.maxQuantityLots = 10_000_000;
        it.maxPriceTicks = 10_000_000;
        it.maxNotional = Long.MAX_VALUE;
        it.priceRangeBasisPoints = 1_000;
        it.initialState = InstrumentState.TRADING.code();
        return it;
    }

    RejectReason list(final InstrumentDefinition definition, final Terms terms) {
        return run(0, it -> perpetuals.list(it, definition, terms));
    }

    RejectReason run(final long account, final Consumer<CommandHeader> command) {
        header.inSequence++;
        header.accountId = account;
        command.accept(header);
        if (drains) {
            drain();
        }
        return reason;
    }

    void drain() {
        for (int timers = 0; engine.nextDeadlineNs() <= header.timestampNs; timers++) {
            assertTrue(timers < 10_000, "the due work does not end");
            engine.onTimer(header);
        }
    }

    void pass(final long durationNs) {
        header.timestampNs += durationNs;
        engine.onTimer(header);
        if (drains) {
            drain();
        }
    }

    RejectReason observe(final int market, final int source, final long priceTicks) {
        return run(0, it -> perpetuals.observe(it, market, source, priceTicks, it.timestampNs));
    }

    /** Gives the markets 1, 2 and so on an index, and lets a second pass. */
    void index(final long... pricesTicks) {
        for (int i = 0; i < pricesTicks.length; i++) {
            for (int source = 0; source < sourceCount; source++) {
                ok(observe(i + 1, source, pricesTicks[i]));
            }
        }
        pass(SECOND);
    }

    /** Repeats an index for some seconds. */
    void hold(final long seconds, final long... pricesTicks) {
        for (int second = 0; second < seconds; second++) {
            index(pricesTicks);
        }
    }

    /** Repeats an index until some seconds before the next funding round. */
    void holdUntilBeforeFunding(final int seconds, final long priceTicks) {
        hold((market(1).rates().nextRoundNs() - header.timestampNs) / SECOND - seconds, priceTicks);
    }

    RejectReason change(final int market, final Terms terms, final Safeguards safeguards, final long effectiveNs) {
        return run(0, it -> perpetuals.changeTerms(it, market, new Announcement(terms, safeguards, effectiveNs)));
    }

    RejectReason set(final int market, final Safeguard safeguard, final long value) {
        return change(market, market(market).terms(), market(market).controls().safeguards().with(safeguard, value), 0);
    }

    /** Lets the index of market 1 make any move at once. */
    void allowGaps() {
        ok(set(1, Safeguard.INDEX_JUMP_BASIS_POINTS, 0));
    }

    RejectReason transfer(final long account, final long amount) {
        return run(account, it -> perpetuals.transfer(it, QUOTE, amount, new UUID(2, it.inSequence)));
    }

    RejectReason payFund(final int market, final long amount) {
        return run(0, it -> perpetuals.payFund(it, market, USERS, amount, new UUID(2, it.inSequence)));
    }

    RejectReason leverage(final long account, final int market, final int leverage) {
        return run(account, it -> perpetuals.setLeverage(it, market, leverage));
    }

    RejectReason backstop(final long account, final int market, final long notionalMax) {
        if (notionalMax > 0) {
            volunteers.add(account);
        }
        return run(account, it -> perpetuals.offerBackstop(it, market, notionalMax));
    }

    RejectReason isolate(final long account, final int market, final boolean isIsolated) {
        return run(account, it -> perpetuals.setMarginMode(it, market, isIsolated));
    }

    RejectReason adjust(final long account, final int market, final long amount) {
        return run(account, it -> perpetuals.adjustMargin(it, market, amount));
    }

    RejectReason state(final int market, final InstrumentState state) {
        return run(0, it -> engine.markets().setInstrumentState(it, market, state.code()));
    }

    /** A GTC order of signed lots, or a market order for the price 0. */
    static OrderRequest request(final int market, final long lots, final long priceTicks) {
        final OrderRequest it = new OrderRequest();
        it.instrumentId = market;
        it.side = (lots > 0 ? Side.BUY : Side.SELL).code();
        it.orderType = (priceTicks == 0 ? OrderType.MARKET : OrderType.LIMIT).code();
        it.timeInForce = (priceTicks == 0 ? TimeInForce.IOC : TimeInForce.GTC).code();
        it.priceTicks = priceTicks;
        it.quantityLots = Math.abs(lots);
        return it;
    }

    RejectReason order(final long account, final OrderRequest request) {
        return run(account, it -> engine.newOrder(it, request));
    }

    RejectReason order(final long account, final int market, final long lots, final long priceTicks) {
        return order(account, request(market, lots, priceTicks));
    }

    RejectReason orderList(final long account, final OrderListType type, final OrderRequest... orders) {
        final OrderListRequest list = new OrderListRequest();
        list.listType = type.code();
        System.arraycopy(orders, 0, list.orders, 0, orders.length);
        return run(account, it -> engine.newOrderList(it, list));
    }

    void trade(final long buyer, final long seller, final int market, final long lots, final long priceTicks) {
        ok(order(seller, market, -lots, priceTicks));
        ok(order(buyer, market, lots, priceTicks));
        assertEquals(lots, executedLots);
    }

    MarketView market(final int market) {
        return perpetuals.views().market(market);
    }

    WalletView wallet(final long account) {
        final List<WalletView> wallets = perpetuals.views().wallets(account);
        return wallets.isEmpty() ? new WalletView(account, QUOTE, 0, 0, 0, 0, List.of()) : wallets.getFirst();
    }

    WalletView.Holding position(final long account, final int market) {
        return wallet(account).positions().stream().filter(it -> it.instrumentId() == market).findFirst().orElse(null);
    }

    long lots(final long account, final int market) {
        return position(account, market) == null ? 0 : position(account, market).lots();
    }

    List<Order> orders(final long account) {
        final List<Order> all = new ArrayList<>();
        for (Order it = engine.nextOpenOrder(account, 0, 0); it != null; it = engine.nextOpenOrder(account, 0, it.orderId())) {
            all.add(it);
        }
        return all;
    }

    List<Entry> entries(final long account, final PositionChange.Cause cause) {
        return entries.stream().filter(it -> it.account == account && it.cause == cause).toList();
    }

    /** Goes on with a new engine that has loaded a snapshot. */
    void restart() {
        final Engine before = engine;
        restartWithDamaged("");
        assertEquals(before.stateHash(), engine.stateHash());
        assertEquals(before.sampleHash(header.inSequence), engine.sampleHash(header.inSequence));
        assertEquals(before.recordCount(), engine.recordCount());
    }

    /** Restarts from a snapshot in which the fields of this name are too high by 1. */
    void restartWithDamaged(final String field) {
        final Records records = new Records();
        records.damagedField = field;
        engine.accept(records);
        engine = new Engine(EngineLimits.defaults(), this);
        perpetuals = new Perpetuals(engine, this);
        engine.load(records);
    }

    @Override
    public void onCommandResult(final CommandHeader of, final CommandResult result) {
        if (of.gatewayId != 0) {
            reason = result.rejectReason;
            subjectId = result.subjectId;
            executedLots = result.executedLots;
        }
    }

    @Override
    public void onOrderCancelled(final Order order, final CloseReason why) {
        closed.add(why);
    }

    @Override
    public void onOrderExpired(final Order order, final CloseReason why) {
        assertTrue(order.timeInForce() != TimeInForce.FOK || order.executedLots() == 0, "a FOK order was filled in part");
        closed.add(why);
    }

    @Override
    public void onTrade(
        final Instrument market, final long id, final Order maker, final Order taker, final long price, final long lots,
        final long quote, final long makerFee, final long takerFee) {
        for (final Order order : List.of(maker, taker)) {
            if (OrderFlags.onlyReduces(order.flags())) {
                final long held = lots(order.accountId(), market.instrumentId());
                assertTrue(lots <= (order.side() == Side.SELL ? held : -held), "a reducing order enlarges its position");
            }
        }
    }

    @Override
    public void onPositionChanged(final PositionChange it) {
        entries.add(new Entry(it.cause, it.accountId, it.instrumentId, it.orderId, it.filledLots, it.priceTicks, it.amount,
            it.fee, it.lots));
    }

    private static final class Records implements StateVisitor, StateSource {
        private final Deque<Deque<Long>> records = new ArrayDeque<>();
        private Deque<Long> fields;
        private String damagedField;

        @Override
        public void record(final RecordKind kind) {
            records.add(new ArrayDeque<>(List.of((long) kind.code())));
        }

        @Override
        public void field(final String name, final long value) {
            records.getLast().add(name.equals(damagedField) ? value + 1 : value);
        }

        @Override
        public int nextRecord() {
            fields = records.poll();
            return fields == null ? 0 : (int) nextField();
        }

        @Override
        public long nextField() {
            return fields.remove();
        }

        @Override
        public int remainingFields() {
            return fields.size();
        }
    }
}
