package io.bourse.derivatives;

import io.bourse.engine.OrderFlags;
import io.bourse.engine.TimeInForce;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The oracle's money, positions and orders. Every sum is calculated anew, and a trial works on a copy. */
final class NaiveBooks {
    /** Where a market is expected, this stands for the cross wallet. */
    static final int CROSS = 0;
    static final int FUND = (int) Desk.HOUSE;

    final List<NaiveMarket> markets;
    /** By account and market. */
    long[][] money = new long[FUND + 1][3];
    long[][] lots = new long[FUND + 1][3];
    long[][] cost = new long[FUND + 1][3];
    long[][] fillCounts = new long[FUND + 1][3];
    long[][] fillTimes = new long[FUND + 1][3];
    final int[][] leverage = new int[FUND + 1][3];
    final boolean[][] isIsolated = new boolean[FUND + 1][3];
    /** In the order of their time priority. */
    final List<Ticket> tickets = new ArrayList<>();
    long[] last = new long[3];
    long fees;
    /** By account and pocket; null while it is safe. */
    final Trouble[][] troubles = new Trouble[FUND + 1][3];

    private final Defect defect;

    static final class Trouble {
        long[] safeMarks;
        long[] safeTimes;
        Long firstStep;
        long waitedAt;
        final Map<Long, Long> closedByTime = new HashMap<>();
    }

    static final class Ticket {
        long id;
        int account;
        NaiveMarket market;
        int sign;
        long price;
        long lots;
        int flags;
        TimeInForce timeInForce;
        /** It is 0 once the order is in the market. */
        long stop;
        boolean triggersRising;
        boolean wasStop;
        boolean follows;
        int step;
        /** Whether it is an exit that was triggered before its entry. */
        boolean isHeld;
        /** Its place among the reduce-only orders. */
        long listed;
        long feesPpm;
        long fillsBefore;

        boolean has(final int flag) {
            return (flags & flag) != 0;
        }

        boolean reduces() {
            return has(OrderFlags.REDUCE_ONLY | OrderFlags.CLOSE_POSITION);
        }
    }

    NaiveBooks(final List<NaiveMarket> markets, final Defect defect) {
        this.markets = markets;
        this.defect = defect;
        Stream.of(leverage).forEach(row -> Arrays.fill(row, 20));
        Arrays.fill(isIsolated[FUND], true);
    }

    /** Returns what brings the present state back. */
    Runnable save() {
        final List<long[][]> tables = Stream.of(money, lots, cost, fillCounts, fillTimes)
            .map(it -> Stream.of(it).map(long[]::clone).toArray(long[][]::new)).toList();
        final List<Ticket> open = List.copyOf(tickets);
        final List<long[]> numbers = open.stream().map(it -> new long[] {it.lots, it.feesPpm}).toList();
        final long[] lastPrices = last.clone();
        final long collected = fees;
        return () -> {
            money = tables.get(0);
            lots = tables.get(1);
            cost = tables.get(2);
            fillCounts = tables.get(3);
            fillTimes = tables.get(4);
            last = lastPrices;
            fees = collected;
            tickets.clear();
            tickets.addAll(open);
            for (int i = 0; i < open.size(); i++) {
                open.get(i).lots = numbers.get(i)[0];
                open.get(i).feesPpm = numbers.get(i)[1];
            }
        };
    }

    List<Ticket> side(final NaiveMarket m, final int sign) {
        return tickets.stream().filter(it -> it.market == m && it.sign == sign && it.stop == 0)
            .sorted(Comparator.comparingLong(it -> -sign * it.price)).toList();
    }

    int pocket(final int a, final NaiveMarket m) {
        return isIsolated[a][m.id] ? m.id : CROSS;
    }

    /** A sum over the positions that a pocket backs. */
    long sum(final int a, final int pocket, final ToLongFunction<NaiveMarket> each) {
        long sum = 0;
        for (final NaiveMarket m : markets) {
            sum += pocket(a, m) == pocket && lots[a][m.id] != 0 ? each.applyAsLong(m) : 0;
        }
        return sum;
    }

    long notional(final int a, final NaiveMarket m) {
        return Math.abs(lots[a][m.id]) * m.mark * m.unit;
    }

    long profit(final int a, final NaiveMarket m) {
        return lots[a][m.id] * m.mark * m.unit - cost[a][m.id];
    }

    long equity(final int a, final int pocket) {
        return money[a][pocket] + sum(a, pocket, m -> profit(a, m));
    }

    long firmEquity(final int a, final int pocket) {
        return equity(a, pocket) - sum(a, pocket, m -> Math.max(m.isLive() ? 0 : profit(a, m), settlementLoss(a, m)));
    }

    long settlementLoss(final int a, final NaiveMarket m) {
        return m.isReduceOnly ? Math.max(0, lots[a][m.id] * (m.mark - m.settlement()) * m.unit) : 0;
    }

    Trouble trouble(final int a, final int pocket) {
        if (troubles[a][pocket] == null) {
            troubles[a][pocket] = new Trouble();
            troubles[a][pocket].safeMarks = markets.stream().mapToLong(m -> m.formerMark).toArray();
            troubles[a][pocket].safeTimes = markets.stream().mapToLong(m -> m.formerIndexTime).toArray();
        }
        return troubles[a][pocket];
    }

    long share(final int a, final NaiveMarket m) {
        final int pocket = pocket(a, m);
        final Trouble trouble = defect == Defect.DEFICIT_BY_MAINTENANCE ? null : troubles[a][pocket];
        final ToLongFunction<NaiveMarket> loss = it -> trouble == null || trouble.safeMarks[it.id - 1] == 0 ? 0 :
            Math.max(0, lots[a][it.id] * (trouble.safeMarks[it.id - 1] - it.mark) * it.unit);
        final long caused = Math.clamp(-equity(a, pocket), 0, sum(a, pocket, loss));
        return Math.floorDiv((equity(a, pocket) + caused) * m.maintenance(notional(a, m)), maintenance(a, pocket)) -
            Math.ceilDiv(caused * loss.applyAsLong(m), Math.max(1, sum(a, pocket, loss)));
    }

    long bankruptcy(final int a, final NaiveMarket m) {
        final double exact = m.mark - share(a, m) / (double) (lots[a][m.id] * m.unit);
        return Math.max(1, (long) (lots[a][m.id] > 0 ? Math.ceil(exact) : Math.floor(exact)));
    }

    /** The better price for closing a position of this sign. */
    static long better(final int sign, final long one, final long other) {
        return Math.max(1, sign * Math.max(sign * one, sign * other));
    }

    boolean protects(final Ticket it) {
        return it.reduces() || it.wasStop && closable(it) > 0;
    }

    boolean lacksIsolation(final int a, final NaiveMarket m) {
        return m.safeguards.get(Safeguard.ISOLATED_ONLY) == 1 && !isIsolated[a][m.id];
    }

    void insure(final int a, final NaiveMarket m, final long amount) {
        money[a][pocket(a, m)] += amount;
        money[FUND][m.id] -= amount;
    }

    /** Books the owner's side of a liquidation, with the fund's payment and fee. */
    void close(final int a, final NaiveMarket m, final long k, final long price, final long bankruptcy, final long guaranteed) {
        final int sign = Long.signum(lots[a][m.id]);
        final long received = better(sign, price, guaranteed);
        final long gain = (defect == Defect.FEE_EXCEEDS_GAIN ? received : sign * (received - bankruptcy)) * k * m.unit;
        final long fee = Math.min(gain, Math.ceilDiv(received * k * m.unit * m.terms.get(Term.LIQUIDATION_FEE_PPM), 1_000_000));
        insure(a, m, sign * (received - price) * k * m.unit);
        fill(a, m, -sign * k, price, fee, true);
        money[FUND][m.id] += fee;
    }

    long maintenance(final int a, final int pocket) {
        return sum(a, pocket, m -> m.maintenance(notional(a, m)));
    }

    boolean isStale(final int a, final int pocket) {
        return sum(a, pocket, m -> m.isUnknown() ? 1 : 0) > 0;
    }

    long unleveraged(final int a, final int pocket) {
        return defect == Defect.STALE_POSITIONS_BACK_OTHERS ? 0 :
            sum(a, pocket, m -> m.isUnknown() ? notional(a, m) - positionMargin(a, m) : 0);
    }

    /** What an isolated position lacks of its initial margin. */
    long shortfall(final int a, final NaiveMarket m) {
        return isIsolated[a][m.id] ? Math.max(0, positionMargin(a, m) - equity(a, m.id)) : 0;
    }

    /** What the bankrupts owe in a market. */
    long owed(final NaiveMarket m) {
        return IntStream.range(1, FUND).filter(a -> lots[a][m.id] != 0 && equity(a, pocket(a, m)) < 0)
            .mapToLong(a -> Math.max(0, -share(a, m))).sum();
    }

    boolean isUncovered(final NaiveMarket m) {
        return owed(m) > Math.max(0, equity(FUND, m.id));
    }

    long closable(final Ticket it) {
        return Math.max(0, -it.sign * lots[it.account][it.market.id]);
    }

    long openInterest(final NaiveMarket m) {
        return Stream.of(lots).mapToLong(it -> Math.max(0, it[m.id])).sum();
    }

    long exposure(final int a, final NaiveMarket m) {
        final long[] ends = {lots[a][m.id] * m.mark, lots[a][m.id] * m.mark};
        for (final Ticket it : tickets) {
            if (it.account == a && it.market == m && it.stop == 0 && !it.reduces()) {
                ends[it.sign > 0 ? 0 : 1] += it.sign * it.lots * it.price;
            }
        }
        return Math.max(Math.abs(ends[0]), Math.abs(ends[1])) * m.unit;
    }

    long available(final int a) {
        return surplus(a) - orderMargin(a);
    }

    private long surplus(final int a) {
        return firmEquity(a, CROSS) - sum(a, CROSS, m -> positionMargin(a, m)) - unleveraged(a, CROSS);
    }

    long spare(final int a, final int pocket) {
        return money[a][pocket] + sum(a, pocket, m -> Math.min(defect == Defect.PROFIT_IS_WITHDRAWABLE ? Long.MAX_VALUE : 0,
            profit(a, m) - settlementLoss(a, m)) -
            Math.max(positionMargin(a, m), m.maintenance(notional(a, m))));
    }

    long withdrawable(final int a, final int pocket) {
        return Math.max(0, spare(a, pocket) - (pocket == CROSS ? orderMargin(a) : 0));
    }

    long openLoss(final NaiveMarket m, final long signedLots, final long price) {
        return defect == Defect.NO_OPEN_LOSS ? 0 : Math.max(0, signedLots * (price - m.mark) * m.unit);
    }

    /** Books a fill, and returns whether an order may have it. */
    boolean fill(final int a, final NaiveMarket m, final long d, final long price, final long fee, final boolean keepsMargin) {
        final int pocket = pocket(a, m);
        fillCounts[a][m.id]++;
        fillTimes[a][m.id] = m.now;
        final boolean moves = pocket != CROSS && a != FUND;
        final long q = lots[a][m.id];
        final long k = q * d < 0 ? Math.min(Math.abs(q), Math.abs(d)) : 0;
        final long opened = d + Long.signum(q) * k;
        final long equityBefore = equity(a, pocket);
        final long maintenanceBefore = maintenance(a, pocket);
        if (k > 0) {
            final long c = cost[a][m.id];
            final long r = defect == Defect.COST_ROUNDS_DOWN ? Math.floorDiv(c * k, Math.abs(q)) :
                Math.ceilDiv(c * k, Math.abs(q));
            final long net = Long.signum(q) * k * price * m.unit - r - (opened == 0 ? fee : 0);
            final long back = moves && (!keepsMargin && troubles[a][pocket] == null || k == Math.abs(q)) ?
                Math.max(0, Math.floorDiv(money[a][pocket] * k, Math.abs(q)) + net) : 0;
            cost[a][m.id] -= r;
            money[a][pocket] += net - back;
            money[a][CROSS] += back;
        }
        final boolean carriesLoss = k > 0 && money[a][pocket] < 0 || troubles[a][pocket] != null;
        if (opened != 0) {
            final long value = Math.abs(opened) * (opened < 0 ? Math.max(price, m.mark) : price) * m.unit;
            final long in = moves ? Math.ceilDiv(value, leverage[a][m.id]) + openLoss(m, opened, price) + fee : 0;
            cost[a][m.id] += opened * price * m.unit;
            money[a][pocket] += in - fee;
            money[a][CROSS] -= in;
        }
        lots[a][m.id] += d;
        final long e = equity(a, pocket);
        final long mm = maintenance(a, pocket);
        if (mm == 0 && e < 0 && a != FUND) {
            money[FUND][m.id] += e;
            money[a][pocket] = 0;
        }
        if (opened != 0 && moves && (carriesLoss || spare(a, CROSS) < 0 || isStale(a, CROSS) && surplus(a) < 0)) {
            return false;
        }
        if (opened != 0) {
            return e >= mm && mayHold(a, m);
        }
        final boolean isFar = Long.signum(d) * (price - m.mark) > m.slippage();
        if (isFar && firmEquity(a, pocket) < Math.min(e, mm)) {
            return false;
        }
        final boolean drains = isFar && unleveraged(a, pocket) > 0 && firmEquity(a, pocket) - unleveraged(a, pocket) < mm;
        final long rounding = pocket == CROSS ? 0 : 1;
        return e >= mm && !drains ||
            e >= 0 && (e + 2 * rounding) * maintenanceBefore >= equityBefore * Math.max(0, mm - rounding);
    }

    private boolean mayHold(final int a, final NaiveMarket m) {
        if (m.isReduceOnly || lacksIsolation(a, m) || notional(a, m) > m.exposureMax(leverage[a][m.id])) {
            return false;
        }
        final int pocket = pocket(a, m);
        final long left = firmEquity(a, pocket) - sum(a, pocket, it -> it == m ? 0 : it.isUnknown() ? notional(a, it) :
            positionMargin(a, it));
        return m.isUnknown() ? left >= notional(a, m) : pocket != CROSS || left +
            m.fee(notional(a, m)) >= Math.ceilDiv(99 * positionMargin(a, m), 100);
    }

    private long positionMargin(final int a, final NaiveMarket m) {
        return Math.ceilDiv(notional(a, m), leverage[a][m.id]);
    }

    private long orderMargin(final int a) {
        long sum = 0;
        for (final NaiveMarket m : markets) {
            sum += Math.ceilDiv(exposure(a, m), leverage[a][m.id]) - positionMargin(a, m);
        }
        return sum;
    }
}
