package io.bourse.simulator.market;

import io.bourse.derivatives.MarketView;
import io.bourse.derivatives.Perpetuals;
import io.bourse.derivatives.Safeguards;
import io.bourse.derivatives.Terms;
import io.bourse.derivatives.WalletView;
import io.bourse.engine.CommandHeader;
import io.bourse.engine.Engine;
import io.bourse.engine.EngineLimits;
import io.bourse.engine.InstrumentDefinition;
import io.bourse.engine.InstrumentState;
import io.bourse.engine.Order;
import io.bourse.engine.OrderListRequest;
import io.bourse.engine.OrderListType;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.OrderType;
import io.bourse.engine.RejectReason;
import io.bourse.engine.RuleLevel;
import io.bourse.engine.TimeInForce;
import io.bourse.engine.book.Side;
import io.bourse.simulator.host.Scheduler;
import io.bourse.wire.PackedAscii;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The real engine with two perpetuals on the terms that a listing proposes at a price of 100. Ticks and money are cents. */
final class Venue {
    static final List<Integer> MARKETS = List.of(1, 2);
    static final int QUOTE = 2;
    static final long MAKER = 1;
    static final List<Long> TRADERS = List.of(2L, 3L, 4L, 5L, 6L, 7L);
    /** The last is a sub-account of the first. */
    static final List<Long> GROUP = List.of(8L, 9L, 10L, 11L);
    /** They hold nothing until somebody wants to leave. */
    static final List<Long> NEWCOMERS = List.of(12L, 13L);
    static final int SOURCES = 3;
    static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    static final long NOTIONAL_MAX = 1_000_000_000;
    static final long OPEN_INTEREST_MAX_LOTS = 500_000;
    static final List<Terms.Bracket> BRACKETS = List.of(new Terms.Bracket(0, 20, 25_000),
        new Terms.Bracket(10_000_000, 10, 50_000),
        new Terms.Bracket(30_000_000, 5, 100_000), new Terms.Bracket(100_000_000, 2, 250_000),
        new Terms.Bracket(300_000_000, 1, 500_000));
    private static final int TIMERS_MAX = 10_000;

    Engine engine;
    Perpetuals perpetuals;
    /** Whether the work of a new second is running. */
    boolean isTicking;
    /** The order that its owner is amending, or 0. */
    long amendedOrderId;

    private final CommandHeader header = new CommandHeader();
    private final Scheduler scheduler;
    private final RuleLevel level;
    private Outcomes outcomes;

    Venue(final Scheduler scheduler, final RuleLevel level) {
        this.scheduler = scheduler;
        this.level = level;
    }

    void open(final Outcomes listener, final long fund) {
        outcomes = listener;
        start();
        header.gatewayId = 1;
        header.timestampNs = nowNs();
        engine.gatewayLogon(header, 1);
        require(0, it -> engine.markets().defineAsset(it, 'B', 0, 0));
        require(0, it -> engine.markets().defineAsset(it, 'Q', 0, 0));
        for (long account = MAKER; account <= NEWCOMERS.getLast(); account++) {
            final long master = account == GROUP.getLast() ? GROUP.getFirst() : 0;
            require(0, it -> engine.accounts().createAccount(it, 1, it.inSequence, master));
            require(account, it -> engine.accounts().deposit(it, QUOTE, 1L << 50, 1, 1));
        }
        for (final int market : MARKETS) {
            final Terms terms = terms();
            final Safeguards safeguards = new Safeguards(Safeguards.standard(terms)::get, Venue::keyOf);
            require(0, it -> perpetuals.list(it, definition(market), terms, safeguards));
            require(0, it -> perpetuals.payFund(it, market, MAKER, fund, new UUID(2, it.inSequence)));
            require(MAKER, it -> perpetuals.setLeverage(it, market, 1));
        }
        transfer(MAKER, 100 * NOTIONAL_MAX);
    }

    static long keyOf(final int source) {
        return source + 1;
    }

    long nowNs() {
        return Scheduler.EPOCH_NS + scheduler.nowNs();
    }

    RejectReason run(final long account, final Consumer<CommandHeader> command) {
        header.inSequence++;
        header.accountId = account;
        command.accept(header);
        drain();
        return outcomes.lastRejection;
    }

    void pass(final int seconds) {
        scheduler.runFor(seconds * SECOND_NS);
        header.timestampNs = nowNs();
        isTicking = true;
        drain();
        isTicking = false;
    }

    RejectReason transfer(final long account, final long amount) {
        return run(account, it -> perpetuals.transfer(it, QUOTE, amount, new UUID(2, it.inSequence)));
    }

    RejectReason order(final long account, final OrderRequest request) {
        return run(account, it -> engine.newOrder(it, request));
    }

    RejectReason orderList(final long account, final OrderListType type, final OrderRequest... orders) {
        final OrderListRequest list = new OrderListRequest();
        list.listType = type.code();
        System.arraycopy(orders, 0, list.orders, 0, orders.length);
        return run(account, it -> engine.newOrderList(it, list));
    }

    /** Whether the rules have previews, and set the exits of a position in one command. */
    boolean hasPositionRequests() {
        return engine.rules().since(RuleLevel.V0_13);
    }

    void cancelAll(final long account, final int market) {
        run(account, it -> engine.cancelAll(it, market, Engine.ANY_SIDE, 0));
    }

    void setState(final int market, final InstrumentState state) {
        final boolean wasOpen = isOpen(market);
        run(0, it -> engine.markets().setInstrumentState(it, market, state.code()));
        if (!wasOpen && isOpen(market)) {
            outcomes.onOpened(market);
        }
    }

    /** As in the service, a restore by release 0.10 leaves the markets as they were. */
    void restore(final StoredState backup) {
        start();
        engine.load(backup);
        outcomes.onRestored();
        header.inSequence = engine.lastInSequence(header.gatewayId);
        if (level != RuleLevel.V0_10) {
            run(0, it -> engine.accounts().compose(it, funds -> {
                perpetuals.onRestored();
                return null;
            }));
        }
    }

    MarketView market(final int market) {
        return perpetuals.views().market(market);
    }

    boolean isOpen(final int market) {
        return engine.instrument(market).state() == InstrumentState.TRADING && !market(market).isStale();
    }

    WalletView wallet(final long account) {
        final List<WalletView> wallets = perpetuals.views().wallets(account);
        return wallets.isEmpty() ? new WalletView(account, QUOTE, 0, 0, 0, 0, List.of()) : wallets.getFirst();
    }

    List<WalletView> customers() {
        return LongStream.rangeClosed(MAKER, NEWCOMERS.getLast()).mapToObj(this::wallet).toList();
    }

    Optional<WalletView.Holding> position(final long account, final int market) {
        return wallet(account).positions().stream().filter(it -> it.instrumentId() == market).findFirst();
    }

    long lots(final long account, final int market) {
        return position(account, market).map(WalletView.Holding::lots).orElse(0L);
    }

    /** The equity that backs a position. */
    long equity(final long account, final int market) {
        return position(account, market).filter(WalletView.Holding::isIsolated).map(WalletView.Holding::isolatedEquity)
            .orElseGet(() -> wallet(account).equity());
    }

    /** A sum over the positions that share that equity. */
    long sum(final long account, final int market, final ToLongFunction<WalletView.Holding> each) {
        final boolean isIsolated = position(account, market).filter(WalletView.Holding::isIsolated).isPresent();
        return wallet(account).positions().stream().filter(it -> isIsolated ? it.instrumentId() == market : !it.isIsolated())
            .mapToLong(each).sum();
    }

    long surplus(final long account, final int market) {
        return equity(account, market) - sum(account, market, it -> it.needs().maintenance());
    }

    List<Order> orders(final long account, final int market) {
        return Stream.iterate(engine.nextOpenOrder(account, market, 0), Objects::nonNull,
            it -> engine.nextOpenOrder(account, market, it.orderId())).toList();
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

    private void start() {
        engine = new Engine(EngineLimits.defaults(), outcomes, level);
        perpetuals = new Perpetuals(engine, outcomes);
    }

    void require(final long account, final Consumer<CommandHeader> command) {
        final RejectReason reason = run(account, command);
        if (reason != null) {
            throw new IllegalStateException("a command that must pass was rejected with " + reason);
        }
    }

    private void drain() {
        for (int timers = 0; engine.nextDeadlineNs() <= header.timestampNs; timers++) {
            if (timers == TIMERS_MAX) {
                throw new IllegalStateException("the due work does not end");
            }
            engine.onTimer(header);
        }
    }

    /** Funding is hourly, and some funds have little room, so that short runs reach both. */
    private Terms terms() {
        return new Terms(term -> switch (term) {
            case NOTIONAL_MAX -> NOTIONAL_MAX;
            case OPEN_INTEREST_MAX_LOTS -> OPEN_INTEREST_MAX_LOTS;
            case MARK_CLAMP_BASIS_POINTS, FUND_SALE_BASIS_POINTS -> 15;
            case SOURCES_MIN -> 2;
            case RESUME_MS -> 5_000;
            case FUNDING_HOURS -> 1;
            case IMPACT_AMOUNT -> 400_000;
            case LIQUIDATION_FEE_PPM -> 10_000;
            case FUND_MAX_LOTS -> scheduler.pick(List.of(500, 10_000));
            case FUND_SALE_PPM -> 250_000;
            case FUND_SALE_MAX_LOTS -> 1_000;
            case FUND_SALE_ALL_LOTS -> 100;
        }, source -> source < SOURCES ? 1 : 0, BRACKETS);
    }

    private InstrumentDefinition definition(final int market) {
        final InstrumentDefinition it = new InstrumentDefinition();
        it.symbol0 = PackedAscii.pack("M" + market + "-PERP", 0);
        it.baseAssetId = 1;
        it.quoteAssetId = QUOTE;
        it.tickQuoteUnits = 1;
        it.lotBaseUnits = 1;
        it.minQuantityLots = 1;
        it.maxQuantityLots = OPEN_INTEREST_MAX_LOTS / 4;
        it.maxPriceTicks = 200_000;
        it.maxNotional = Terms.VALUE_MAX;
        it.takerFeePpm = scheduler.pick(List.of(0, 500));
        it.priceRangeBasisPoints = scheduler.pick(List.of(200, 500));
        it.priceBandBasisPoints = scheduler.pick(List.of(0, 0, 1_000));
        it.priceBandMode = scheduler.pick(List.of(0, 1));
        it.initialState = InstrumentState.TRADING.code();
        return it;
    }
}
