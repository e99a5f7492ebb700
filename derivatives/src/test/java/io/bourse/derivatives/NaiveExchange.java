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
    /** The caps of the backstop makers, by account and market. */
    final long[][] backstops = new long[FUND][3];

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
        if (amount < 0 && books.markets.stream().anyMatch(m -> m.awaitsOperator || books.equity(FUND, m.id) < 0 ||
            books.isUncovered(m))) {
            return RejectReason.FUND_IN_DEFICIT;
        }
        if (amount < 0 && books.markets.stream().anyMatch(m -> m.isUnknown() && books.lots[a][m.id] != 0)) {
            return RejectReason.STALE_INDEX;
        }
        return pay(a, CROSS, amount);
    }

    RejectReason pay(final int a, final int pocket, final long amount) {
        if (amount < 0 && a == FUND && books.markets.stream().anyMatch(m -> books.isUncovered(m) || m.id == pocket &&
            books.owed(m) > 0)) {
            return RejectReason.FUND_IN_DEFICIT;
        }
        if (amount < 0 && pocket != CROSS && books.isStale(a, pocket)) {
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
        if (amount > Math.max(books.available(a), books.shortfall(a, m)) && books.isStale(a, CROSS)) {
            return RejectReason.STALE_INDEX;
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
        final long free = books.withdrawable(a, CROSS);
        final long reserved = books.unleveraged(a, CROSS);
        books.leverage[a][m.id] = leverage;
        final long rise = before + reserved - books.available(a) - books.unleveraged(a, CROSS);
        final long addition = leverage < former ? books.shortfall(a, m) : 0;
        RejectReason reason = addition > 0 && addition + Math.max(0, rise) > free ? RejectReason.INSUFFICIENT_MARGIN : null;
        reason = addition > 0 && books.isStale(a, CROSS) ? RejectReason.STALE_INDEX : reason;
        reason = rise > Math.max(0, before) ? RejectReason.INSUFFICIENT_MARGIN : reason;
        books.leverage[a][m.id] = reason == null ? leverage : former;
        books.money[a][CROSS] -= reason == null ? addition : 0;
        books.money[a][m.id] += reason == null ? addition : 0;
        return reason;
    }

    RejectReason isolate(final int a, final NaiveMarket m, final boolean isIsolated) {
        final boolean isUsed = books.lots[a][m.id] != 0 || books.tickets.stream().anyMatch(it -> it.account == a &&
            it.market == m);
        if (isUsed && isIsolated != books.isIsolated[a][m.id]) {
            return RejectReason.POSITION_NOT_EMPTY;
        }
        if (!isIsolated && m.safeguards.get(Safeguard.ISOLATED_ONLY) == 1) {
            return RejectReason.NO_ISOLATED_POSITION;
        }
        books.isIsolated[a][m.id] = isIsolated;
        return m.state == InstrumentState.DELISTED ? RejectReason.INSTRUMENT_NOT_TRADING : null;
    }

    RejectReason state(final NaiveMarket m, final InstrumentState state) {
        if (m.state == InstrumentState.DELISTED) {
            return RejectReason.INVALID_STATE;
        }
        if (m.state != state) {
            m.state = state;
            m.reopen(books.openInterest(m));
        }
        m.awaitsOperator &= state == InstrumentState.HALT;
        if (state == InstrumentState.DELISTED) {
            m.settle();
            books.tickets.removeIf(it -> it.market == m);
            for (int a = 1; a < FUND; a++) {
                final long q = books.lots[a][m.id];
                if (q != 0 && books.equity(a, books.pocket(a, m)) < 0) {
                    books.trouble(a, books.pocket(a, m));
                    books.insure(a, m, -books.share(a, m));
                }
                orders.countOffBook(a, q);
                books.fill(a, m, -q, m.mark, 0, true);
                books.fill(FUND, m, q, m.mark, 0, true);
            }
        }
        return null;
    }

    void tick(final long now) {
        for (final NaiveMarket m : books.markets) {
            if (m.state == InstrumentState.DELISTED) {
                continue;
            }
            m.now = now;
            m.tick(books);
            if (!m.isStale && m.movesStops()) {
                orders.trigger(m, true, List.of(m.mark));
            }
            if (m.fixRound()) {
                fund(m);
            }
        }
        scan();
        for (final NaiveBooks.Ticket it : books.tickets.stream().filter(each -> each.follows)
            .sorted(Comparator.comparingLong(each -> each.id)).toList()) {
            orders.follow(it);
            scan();
        }
        books.markets.forEach(this::sell);
        liquidateAll();
    }

    /** Does everything that follows a command. */
    void finish() {
        do {
            orders.activateStops();
            scan();
        } while (liquidateAll() || orders.hasTriggered());
    }

    private void fund(final NaiveMarket m) {
        final long exempt = defect == Defect.FUND_PAYS_FUNDING ? 0 : Math.max(0, books.lots[FUND][m.id] * Long.signum(m.rate));
        final long received = m.rate * (books.openInterest(m) - exempt) / Math.max(1, books.openInterest(m));
        for (int a = 1; a < FUND; a++) {
            final long exact = books.lots[a][m.id] * m.mark * m.unit * (books.lots[a][m.id] * m.rate > 0 ? m.rate : received);
            final long owed = defect == Defect.FUNDING_ROUNDS_DOWN ? exact / 100_000_000 : Math.ceilDiv(exact, 100_000_000);
            books.money[a][books.pocket(a, m)] -= owed;
            books.money[FUND][m.id] += owed;
        }
    }

    private void scan() {
        orders.cutReducingOrders();
        rankings.forEach((key, accounts) -> accounts.removeIf(a -> books.lots[a][Math.abs(key)] * key <= 0));
        for (int i = 3; i < 3 * FUND + 3; i++) {
            books.troubles[i / 3][i % 3] = isUnsafe(i / 3, i % 3) ? books.trouble(i / 3, i % 3) : null;
        }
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
        if (q != 0 && m.isLive() && !isUnsafe(FUND, m.id)) {
            final long part = Math.abs(q) <= m.terms.get(Term.FUND_SALE_ALL_LOTS) ? Math.abs(q) :
                Math.ceilDiv(Math.abs(q) * m.terms.get(Term.FUND_SALE_PPM), 1_000_000);
            final long worst = m.salePrice(Long.signum(q), Math.max(Long.signum(q) * (m.fundIndex - m.index),
                Math.min(m.discount(), books.profit(FUND, m) / Math.abs(q) / m.unit)));
            final long limit = NaiveBooks.better(Long.signum(q), worst, books.bankruptcy(FUND, m));
            orders.force(FUND, m, Math.min(part, m.terms.get(Term.FUND_SALE_MAX_LOTS)), limit, limit);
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
            if (!isUnsafe(a, pocket)) {
                continue;
            }
            final Optional<NaiveMarket> largest = books.markets.stream()
                .filter(m -> books.pocket(a, m) == pocket && books.lots[a][m.id] != 0 && books.trouble(a, pocket)
                    .waitedAt != m.now)
                .filter(m -> m.isLive() || m.isStale && defect == Defect.LIQUIDATES_WHEN_STALE ||
                    m.state == InstrumentState.TRADING && !m.isStale && books.isUncovered(m) && books.equity(a, pocket) < 0)
                .min(Comparator.comparingLong(m -> -m.maintenance(books.notional(a, m))));
            if (largest.isPresent()) {
                books.tickets.removeIf(it -> it.account == a && (pocket == CROSS || it.market.id == pocket) &&
                    !books.protects(it));
                liquidate(a, pocket, largest.get());
                return true;
            }
        }
        return false;
    }

    private void liquidate(final int a, final int pocket, final NaiveMarket m) {
        final NaiveBooks.Trouble trouble = books.trouble(a, pocket);
        trouble.firstStep = trouble.firstStep == null ? m.now : trouble.firstStep;
        final long q = books.lots[a][m.id];
        final long floor = IntStream.range(0, m.terms.bracketCount()).mapToLong(i -> m.terms.bracket(i).floor())
            .filter(it -> it <= books.notional(a, m)).max().orElseThrow();
        long lots = 1;
        while (lots < Math.abs(q) && ((Math.abs(q) - lots) * m.mark * m.unit >= floor || defect == Defect.LIQUIDATES_ALL)) {
            lots++;
        }
        final long left = m.safeguards.get(Safeguard.LIQUIDATION_STEP_AMOUNT) - trouble.closedByTime.getOrDefault(m.now, 0L);
        lots = defect == Defect.NO_PACE ? lots : Math.min(lots, Math.ceilDiv(left, m.mark * m.unit));
        lots = books.equity(a, pocket) < 0 ? Math.abs(q) : lots;
        final boolean mayWait = m.now < trouble.firstStep + m.safeguards.get(Safeguard.LIQUIDATION_WAIT_MS) * 1_000_000;
        final boolean goesOn = lots > 0 && close(a, m, lots, mayWait);
        trouble.waitedAt = goesOn ? 0 : m.now;
        trouble.closedByTime.merge(m.now, Math.abs(q - books.lots[a][m.id]) * m.mark * m.unit, Long::sum);
    }

    /** Returns false if the liquidation waits. */
    private boolean close(final int a, final NaiveMarket m, final long lots, final boolean mayWait) {
        final int sign = Long.signum(books.lots[a][m.id]);
        final boolean isSolvent = books.equity(a, books.pocket(a, m)) >= 0;
        final long guaranteed = guaranteed(a, m);
        final long price = NaiveBooks.better(sign, books.bankruptcy(a, m), m.mark - sign * m.discount());
        if (orders.force(a, m, lots, defect == Defect.BOOK_BEFORE_FUND ? guaranteed : price, guaranteed)) {
            return true;
        }
        if (isSolvent && mayWait && books.side(m, sign).stream().noneMatch(it -> sign * (it.price - guaranteed) >= 0)) {
            return false;
        }
        final long fund = books.equity(FUND, m.id);
        final boolean affords = a != FUND && fund >= sign * lots * (price - m.mark) * m.unit;
        final long cap = Math.max(Math.abs(books.lots[FUND][m.id]), m.terms.get(Term.FUND_MAX_LOTS));
        long taken = lots;
        while (Math.abs(books.lots[FUND][m.id] + sign * taken) > cap && defect != Defect.FUND_UNCAPPED) {
            taken--;
        }
        if (affords && taken > 0) {
            hand(a, FUND, m, sign * taken, price);
            return true;
        }
        final long insured = guaranteed - sign * (Math.max(0, fund) / lots / m.unit);
        final long safe = books.trouble(a, books.pocket(a, m)).safeMarks[m.id - 1];
        final long worst = m.salePrice(sign, Math.max(m.discount(), safe == 0 ? 0 : sign * (safe - m.mark)));
        final long sale = sign * Math.min(sign * guaranteed, sign * NaiveBooks.better(sign, insured, worst));
        if (backstop(a, m, lots, NaiveBooks.better(sign, sale, m.mark - sign * m.discount()))) {
            return true;
        }
        if (orders.force(a, m, lots, sale, guaranteed)) {
            return true;
        }
        if (affords && mayWait) {
            return false;
        }
        deleverage(a, m, sign * lots, isSolvent ? price : NaiveBooks.better(sign, insured, m.mark));
        return true;
    }

    private boolean backstop(final int a, final NaiveMarket m, final long lots, final long price) {
        final int sign = Long.signum(books.lots[a][m.id]);
        for (int b = 1; b < FUND && sign * (m.mark - price) >= 0; b++) {
            if (backstops[b][m.id] == 0 || isUnsafe(b, CROSS) || isUnsafe(b, m.id) || !couldFill(b, m, sign, price)) {
                continue;
            }
            long taken = lots;
            while ((sign * books.lots[b][m.id] + taken) * m.mark * m.unit > backstops[b][m.id] &&
                defect != Defect.BACKSTOP_UNCAPPED) {
                taken--;
            }
            for (; taken > 0; taken /= 2) {
                if (couldFill(b, m, sign * taken, price)) {
                    hand(a, b, m, sign * taken, price);
                    return true;
                }
            }
        }
        return false;
    }

    private boolean couldFill(final int a, final NaiveMarket m, final long lots, final long price) {
        final Runnable undo = books.save();
        final boolean isAllowed = books.fill(a, m, lots, price, m.fee(Math.abs(lots) * price * m.unit), false);
        undo.run();
        return isAllowed || defect == Defect.BACKSTOP_UNCHECKED;
    }

    private long guaranteed(final int a, final NaiveMarket m) {
        final int sign = Long.signum(books.lots[a][m.id]);
        return NaiveBooks.better(sign, books.bankruptcy(a, m), m.mark - sign * m.slippage());
    }

    private void deleverage(final int a, final NaiveMarket m, final long q, final long wanted) {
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
                final NaiveBooks.Trouble trouble = books.trouble(a, books.pocket(a, m));
                final boolean isNewcomer = books.fillTimes[b][m.id] > trouble.safeTimes[m.id - 1];
                final long gap = isNewcomer ? 0 : Math.max(0, Long.signum(q) * (trouble.safeMarks[m.id - 1] - m.mark));
                final long gain = Math.max(gap, books.profit(b, m) / Math.abs(books.lots[b][m.id]) / m.unit);
                final long price = defect == Defect.NEWCOMERS_PAY ? wanted :
                    NaiveBooks.better(-Long.signum(q), wanted, m.mark + Long.signum(q) * gain);
                if (books.equity(b, books.pocket(b, m)) >= Math.max(0, lots * (price - m.mark) * m.unit)) {
                    if (price != wanted && orders.force(a, m, Math.abs(lots), price, guaranteed(a, m))) {
                        return;
                    }
                    books.tickets.removeIf(it -> it.account == b && it.market == m && !books.protects(it));
                    hand(a, b, m, lots, price);
                    return;
                }
            }
        }
        if (a != FUND) {
            hand(a, FUND, m, q, wanted);
        }
        if (books.equity(FUND, m.id) < 0) {
            m.state = InstrumentState.HALT;
            m.awaitsOperator = true;
        }
    }

    private void hand(final int from, final int to, final NaiveMarket m, final long lots, final long price) {
        orders.countOffBook(from, lots);
        orders.countOffBook(to, lots);
        books.close(from, m, Math.abs(lots), price, books.bankruptcy(from, m), guaranteed(from, m));
        final long held = Long.signum(lots) * books.lots[FUND][m.id];
        if (to == FUND && held + Math.abs(lots) > 0) {
            m.fundIndex = held <= 0 || defect == Defect.FUND_FORGETS_ITS_INDEX ? m.index :
                m.index + (m.fundIndex - m.index) * held / (held + Math.abs(lots));
        }
        books.fill(to, m, lots, price, 0, false);
    }

    private boolean isUnsafe(final int a, final int pocket) {
        final long mm = books.maintenance(a, pocket);
        return mm > 0 && books.equity(a, pocket) < (a == FUND ? 0 : mm);
    }

    private BigDecimal score(final int a, final NaiveMarket m) {
        final long profit = books.profit(a, m);
        final long notional = books.notional(a, m);
        final long share = Math.max(1, books.share(a, m));
        return BigDecimal.valueOf(profit * (profit > 0 ? notional : share))
            .divide(BigDecimal.valueOf(Math.abs(books.cost[a][m.id]) * (profit > 0 ? share : notional)), 8, RoundingMode.DOWN);
    }
}
