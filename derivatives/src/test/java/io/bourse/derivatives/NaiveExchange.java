package io.bourse.derivatives;

import io.bourse.engine.InstrumentState;
import io.bourse.engine.RejectReason;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The oracle. It scans everybody after every step, settles funding at once, and has neither budgets nor wake-up prices. */
final class NaiveExchange {
    private static final int FUND = NaiveBooks.FUND;
    private static final int CROSS = NaiveBooks.CROSS;

    final NaiveBooks books;
    final NaiveOrders orders;
    /** The number of positions in all margin calls so far. */
    long callCount;

    private final Defect defect;
    private final boolean[][] isCalled = new boolean[FUND][3];
    /** By the id of the market, with the sign of the side that is ranked. */
    private final Map<Integer, List<Integer>> rankings = new HashMap<>();

    NaiveExchange(final List<NaiveMarket> markets, final Defect defect) {
        this.defect = defect;
        books = new NaiveBooks(markets, defect);
        orders = new NaiveOrders(books, defect);
    }

    RejectReason transfer(final int a, final long amount) {
        if (amount < 0 && books.markets.stream().anyMatch(m -> m.awaitsOperator || books.equity(FUND, m.id) < 0)) {
            return RejectReason.FUND_IN_DEFICIT;
        }
        if (amount < 0 && books.markets.stream().anyMatch(m -> m.isStale && books.lots[a][m.id] != 0)) {
            return RejectReason.STALE_INDEX;
        }
        return pay(a, CROSS, amount);
    }

    RejectReason pay(final int a, final int pocket, final long amount) {
        if (amount < 0 && books.isStale(a, pocket)) {
            return RejectReason.STALE_INDEX;
        }
        if (-amount > books.withdrawable(a, pocket)) {
            return RejectReason.INSUFFICIENT_MARGIN;
        }
        books.money[a][pocket] += amount;
        return null;
    }

    RejectReason adjust(final int a, final NaiveMarket m, final long amount) {
        if (!books.isIsolated[a][m.id] || books.lots[a][m.id] == 0) {
            return RejectReason.NO_ISOLATED_POSITION;
        }
        final RejectReason reason = pay(a, amount > 0 ? CROSS : m.id, -Math.abs(amount));
        return reason != null ? reason : pay(a, amount > 0 ? m.id : CROSS, Math.abs(amount));
    }

    RejectReason leverage(final int a, final NaiveMarket m, final int leverage) {
        if (leverage < 1 || m.exposureMax(leverage) == 0) {
            return RejectReason.INVALID_LEVERAGE;
        }
        if (books.exposure(a, m) > m.exposureMax(leverage)) {
            return RejectReason.POSITION_ABOVE_BRACKET;
        }
        if (m.state == InstrumentState.DELISTED) {
            return RejectReason.INSTRUMENT_NOT_TRADING;
        }
        final int former = books.leverage[a][m.id];
        final long before = books.available(a);
        books.leverage[a][m.id] = leverage;
        if (books.available(a) >= Math.min(0, before)) {
            return null;
        }
        books.leverage[a][m.id] = former;
        return RejectReason.INSUFFICIENT_MARGIN;
    }

    RejectReason isolate(final int a, final NaiveMarket m, final boolean isIsolated) {
        final boolean isUsed = books.lots[a][m.id] != 0 || books.tickets.stream().anyMatch(it -> it.account == a &&
            it.market == m);
        if (isUsed && isIsolated != books.isIsolated[a][m.id]) {
            return RejectReason.POSITION_NOT_EMPTY;
        }
        books.isIsolated[a][m.id] = isIsolated;
        return m.state == InstrumentState.DELISTED ? RejectReason.INSTRUMENT_NOT_TRADING : null;
    }

    RejectReason state(final NaiveMarket m, final InstrumentState state, final long now) {
        if (m.state == InstrumentState.DELISTED) {
            return RejectReason.INVALID_STATE;
        }
        m.state = state;
        m.awaitsOperator &= state == InstrumentState.HALT;
        if (state == InstrumentState.DELISTED) {
            m.settle(now);
            books.tickets.removeIf(it -> it.market == m);
            for (int a = 1; a < FUND; a++) {
                hand(a, FUND, m, books.lots[a][m.id], m.mark);
            }
        }
        return null;
    }

    void tick(final long now) {
        for (final NaiveMarket m : books.markets) {
            if (m.state == InstrumentState.DELISTED) {
                continue;
            }
            m.tick(now, books.side(m, 1), books.side(m, -1), books.last[m.id]);
            if (!m.isStale && m.state == InstrumentState.TRADING) {
                orders.trigger(m, true, List.of(m.mark));
            }
            if (m.fixRound(now)) {
                fund(m);
            }
        }
        scan();
        books.markets.forEach(this::sell);
        liquidateAll();
    }

    /** Does everything that follows a command. */
    void finish() {
        do {
            orders.activateStops();
            scan();
        } while (liquidateAll());
    }

    private void fund(final NaiveMarket m) {
        for (int a = 1; a < FUND; a++) {
            final long exact = books.lots[a][m.id] * m.mark * m.unit * m.rate;
            final long owed = defect == Defect.FUNDING_ROUNDS_DOWN ? exact / 100_000_000 : Math.ceilDiv(exact, 100_000_000);
            books.money[a][books.pocket(a, m)] -= owed;
            books.money[FUND][m.id] += owed;
        }
    }

    private void scan() {
        orders.cutReducingOrders();
        rankings.forEach((key, accounts) -> accounts.removeIf(a -> books.lots[a][Math.abs(key)] * key <= 0));
        for (int a = 1; a < FUND; a++) {
            for (int pocket = 0; pocket < 3; pocket++) {
                final long e = books.equity(a, pocket);
                final long mm = books.maintenance(a, pocket);
                if (mm == 0 || 10 * e > (defect == Defect.CALLS_AGAIN_EARLY ? 12 : 15) * mm) {
                    isCalled[a][pocket] = false;
                } else if (10 * e < 12 * mm && !isCalled[a][pocket]) {
                    isCalled[a][pocket] = true;
                    callCount += books.sum(a, pocket, m -> 1);
                }
            }
        }
    }

    private void sell(final NaiveMarket m) {
        final long q = books.lots[FUND][m.id];
        if (q != 0 && !m.isStale && m.state == InstrumentState.TRADING && !isUnsafe(FUND, m.id)) {
            final long part = Math.abs(q) <= m.terms.get(Term.FUND_SALE_ALL_LOTS) ? Math.abs(q) :
                Math.ceilDiv(Math.abs(q) * m.terms.get(Term.FUND_SALE_PPM), 1_000_000);
            final long worst = m.mark - Long.signum(q) * (m.mark * m.terms.get(Term.FUND_SALE_BASIS_POINTS) / 10_000);
            orders.force(FUND, m, Math.min(part, m.terms.get(Term.FUND_SALE_MAX_LOTS)), worst, bankruptcy(FUND, m));
            scan();
        }
    }

    private boolean liquidateAll() {
        boolean hasWorked = false;
        while (liquidateFirst()) {
            hasWorked = true;
            scan();
        }
        rankings.clear();
        return hasWorked;
    }

    private boolean liquidateFirst() {
        for (int i = 3; i < 3 * FUND + 3; i++) {
            final int a = i / 3;
            final int pocket = i % 3;
            if (!isUnsafe(a, pocket) || books.isStale(a, pocket) && defect != Defect.LIQUIDATES_WHEN_STALE) {
                continue;
            }
            final Optional<NaiveMarket> largest = books.markets.stream()
                .filter(m -> books.pocket(a, m) == pocket && books.lots[a][m.id] != 0 && m.state == InstrumentState.TRADING)
                .min(Comparator.comparingLong(m -> -m.maintenance(books.notional(a, m))));
            if (largest.isPresent()) {
                books.tickets.removeIf(it -> it.account == a && (pocket == CROSS || it.market.id == pocket));
                liquidate(a, pocket, largest.get());
                return true;
            }
        }
        return false;
    }

    private void liquidate(final int a, final int pocket, final NaiveMarket m) {
        final long price = bankruptcy(a, m);
        final long q = books.lots[a][m.id];
        final long floor = IntStream.range(0, m.terms.bracketCount()).mapToLong(i -> m.terms.bracket(i).floor())
            .filter(it -> it <= books.notional(a, m)).max().orElseThrow();
        long lots = 1;
        while (lots < Math.abs(q) && ((Math.abs(q) - lots) * m.mark * m.unit >= floor || defect == Defect.LIQUIDATES_ALL)) {
            lots++;
        }
        final long traded = books.equity(a, pocket) > 0 ? orders.force(a, m, lots, m.rangeEnd(-Long.signum(q)), price) : 0;
        if (traded == lots || !isUnsafe(a, pocket)) {
            return;
        }
        if (a != FUND) {
            final Runnable undo = books.save();
            final long lotsMax = Math.max(Math.abs(books.lots[FUND][m.id]), m.terms.get(Term.FUND_MAX_LOTS));
            books.fill(FUND, m, books.lots[a][m.id], price, 0, true);
            if (books.equity(FUND, m.id) >= 0 && (Math.abs(books.lots[FUND][m.id]) <= lotsMax ||
                defect == Defect.FUND_UNCAPPED)) {
                books.fill(a, m, -books.lots[a][m.id], price, 0, true);
                return;
            }
            undo.run();
        }
        if (traded == 0) {
            deleverage(a, m, price);
        }
    }

    private void deleverage(final int a, final NaiveMarket m, final long price) {
        final long q = books.lots[a][m.id];
        final List<Integer> ranking = rankings.computeIfAbsent(-Long.signum(q) * m.id, key -> new ArrayList<>());
        for (int attempt = 0; attempt < 2; attempt++) {
            if (attempt == 1) {
                ranking.addAll(IntStream.range(1, FUND).filter(b -> books.lots[b][m.id] * q < 0).boxed()
                    .sorted(Comparator.comparing(b -> defect == Defect.LOWEST_SCORE_FIRST ? score(b, m) : score(b, m).negate()))
                    .toList());
            }
            for (; !ranking.isEmpty(); ranking.removeFirst()) {
                final int b = ranking.getFirst();
                final long lots = Long.signum(q) * Math.min(Math.abs(q), Math.abs(books.lots[b][m.id]));
                if (books.equity(b, books.pocket(b, m)) >= Math.max(0, lots * (price - m.mark) * m.unit)) {
                    books.tickets.removeIf(it -> it.account == b && it.market == m);
                    hand(a, b, m, lots, price);
                    return;
                }
            }
        }
        if (a != FUND) {
            hand(a, FUND, m, q, price);
        }
        m.state = InstrumentState.HALT;
        m.awaitsOperator = true;
    }

    private void hand(final int from, final int to, final NaiveMarket m, final long lots, final long price) {
        books.fill(from, m, -lots, price, 0, true);
        books.fill(to, m, lots, price, 0, false);
    }

    private boolean isUnsafe(final int a, final int pocket) {
        final long mm = books.maintenance(a, pocket);
        return mm > 0 && books.equity(a, pocket) < (a == FUND ? 0 : mm);
    }

    private long share(final int a, final NaiveMarket m) {
        final int pocket = books.pocket(a, m);
        return Math.floorDiv(books.equity(a, pocket) * m.maintenance(books.notional(a, m)), books.maintenance(a, pocket));
    }

    private long bankruptcy(final int a, final NaiveMarket m) {
        final double exact = m.mark - share(a, m) / (double) (books.lots[a][m.id] * m.unit);
        return Math.max(1, (long) (books.lots[a][m.id] > 0 ? Math.ceil(exact) : Math.floor(exact)));
    }

    private BigDecimal score(final int a, final NaiveMarket m) {
        final long profit = books.profit(a, m);
        final long notional = books.notional(a, m);
        final long share = Math.max(1, share(a, m));
        return BigDecimal.valueOf(profit * (profit > 0 ? notional : share))
            .divide(BigDecimal.valueOf(Math.abs(books.cost[a][m.id]) * (profit > 0 ? share : notional)), 8, RoundingMode.DOWN);
    }
}
