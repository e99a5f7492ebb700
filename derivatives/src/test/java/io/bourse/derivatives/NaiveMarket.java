package io.bourse.derivatives;

import io.bourse.engine.InstrumentDefinition;
import io.bourse.engine.InstrumentState;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The oracle's prices and funding rates, from plain lists of everything that was ever sampled. */
final class NaiveMarket {
    private static final MathContext EXACT = new MathContext(40);

    final int id;
    final InstrumentDefinition definition;
    final long unit;
    final Map<Integer, long[]> observations = new TreeMap<>();
    Terms terms;
    Safeguards safeguards;
    boolean isReduceOnly;
    long reopensAt;
    long formerMark;
    long now;
    InstrumentState state = InstrumentState.TRADING;
    boolean isStale = true;
    boolean isDisputed;
    long reopenedAt;
    long formerIndexTime;
    /** The mean index at which the fund has got its lots. */
    long fundIndex;
    boolean awaitsOperator;
    long index;
    long mark;
    long rate;

    private final Defect defect;
    private final List<Double> bases = new ArrayList<>();
    private final List<Long> premiums = new ArrayList<>();
    private final TreeMap<Long, Long> indexByTime = new TreeMap<>();
    private Long freshSince;
    private long lastAgreed;
    private long reduceOnlySince;
    private long lastSample;
    private long lastRound;

    NaiveMarket(final int id, final InstrumentDefinition definition, final Terms terms, final long now, final Defect defect) {
        this.id = id;
        this.definition = definition;
        this.terms = terms;
        this.defect = defect;
        unit = definition.tickQuoteUnits;
        lastRound = now / interval();
    }

    /** Each bracket charges its own rate on its own slice of the notional. */
    long maintenance(final long notional) {
        long ppm = 0;
        for (int i = 0; i < terms.bracketCount(); i++) {
            final long end = i + 1 < terms.bracketCount() ? terms.bracket(i + 1).floor() : Long.MAX_VALUE;
            final long slice = Math.max(0, Math.min(notional, end) - terms.bracket(i).floor());
            ppm += slice * terms.bracket(i).maintenancePpm();
            if (defect == Defect.NO_DEDUCTION && slice > 0) {
                ppm = notional * terms.bracket(i).maintenancePpm();
            }
        }
        return Math.ceilDiv(ppm, 1_000_000);
    }

    long exposureMax(final int leverage) {
        for (int i = 0; i < terms.bracketCount(); i++) {
            if (terms.bracket(i).leverageMax() < leverage) {
                return terms.bracket(i).floor();
            }
        }
        return terms.get(Term.NOTIONAL_MAX);
    }

    long rangeEnd(final int sign) {
        return Math.max(1, mark + sign * Math.max(1, mark * definition.priceRangeBasisPoints / 10_000));
    }

    long part(final Safeguard safeguard) {
        return mark * safeguards.get(safeguard) / 10_000;
    }

    long fee(final long value) {
        return Math.ceilDiv(value * Math.max(definition.takerFeePpm, definition.makerFeePpm), 1_000_000);
    }

    long discount() {
        final long clamp = index * terms.get(Term.MARK_CLAMP_BASIS_POINTS) / 10_000;
        return 2 * clamp + (index + clamp) * terms.get(Term.FUND_SALE_BASIS_POINTS) / 10_000;
    }

    long slippage() {
        return Math.max(discount(), part(Safeguard.SLIPPAGE_BASIS_POINTS));
    }

    /** The fund's worst price for a position of this sign, if it may give way by a distance. */
    long salePrice(final int sign, final long distance) {
        return mark - sign * Math.max(mark * terms.get(Term.FUND_SALE_BASIS_POINTS) / 10_000,
            Math.min(part(Safeguard.FUND_RANGE_BASIS_POINTS), distance));
    }

    boolean isUnknown() {
        return isStale || isDisputed && defect != Defect.OPENS_IN_A_DISPUTE;
    }

    boolean isLive() {
        return state == InstrumentState.TRADING && !isStale && now >= reopensAt;
    }

    boolean movesStops() {
        return state == InstrumentState.TRADING && now >= reopensAt - safeguards.get(Safeguard.REOPEN_MS) * 500_000;
    }

    void reopen(final long openInterest) {
        final long duration = safeguards.get(Safeguard.REOPEN_MS) * 1_000_000;
        final boolean isOpen = state == InstrumentState.TRADING && !isStale;
        if (isOpen && (now >= reopenedAt + duration + 60 * Desk.SECOND || defect == Defect.REOPENS_AGAIN)) {
            reopensAt = openInterest == 0 || duration == 0 || defect == Defect.NO_REOPENING ? 0 : now + duration;
            reopenedAt = reopensAt == 0 ? 0 : now;
        }
    }

    void restrict(final boolean isOn) {
        reduceOnlySince = isReduceOnly ? reduceOnlySince : now;
        isReduceOnly = isOn;
    }

    long settlement() {
        final long minute = 60 * Desk.SECOND;
        return !isReduceOnly ? index : Math.round(indexByTime.tailMap(Math.max(reduceOnlySince + 1, (now / minute - 29) * minute))
            .values().stream().mapToLong(it -> it).average().orElse(index));
    }

    void tick(final NaiveBooks books) {
        formerMark = mark;
        formerIndexTime = indexByTime.isEmpty() ? 0 : indexByTime.lastKey();
        updatePrices(books.side(this, 1), books.side(this, -1), books.last[id], books.openInterest(this));
        if (isLive() && now / (5 * Desk.SECOND) > lastSample) {
            lastSample = now / (5 * Desk.SECOND);
            premiums.add(Math.max(0, impact(books, 1)) + Math.min(0, impact(books, -1)));
        }
    }

    private void updatePrices(
        final List<NaiveBooks.Ticket> bids, final List<NaiveBooks.Ticket> asks, final long last, final long openInterest) {
        final List<Integer> fresh = observations.keySet().stream().filter(it -> now - observations.get(it)[1] <= 10 * Desk.SECOND)
            .toList();
        final boolean hasQuorum = fresh.size() >= terms.get(Term.SOURCES_MIN);
        final long agreed = hasQuorum ? index(fresh) : 0;
        isDisputed = hasQuorum && agreed == 0;
        if (agreed == 0) {
            if (!hasQuorum || indexByTime.tailMap(now - 3 * Desk.SECOND).isEmpty()) {
                if (isDisputed && !isStale) {
                    observations.clear();
                }
                isStale = true;
                freshSince = null;
                lastAgreed = 0;
                bases.clear();
            }
            return;
        }
        lastAgreed = agreed;
        freshSince = freshSince == null ? now : freshSince;
        if (isStale && now - freshSince < terms.get(Term.RESUME_MS) * 1_000_000) {
            return;
        }
        if (isStale) {
            isStale = false;
            reopen(openInterest);
        }
        index = agreed;
        indexByTime.put(now, index);
        bases.add(bids.isEmpty() || asks.isEmpty() ? 0 : (bids.getFirst().price + asks.getFirst().price) / 2.0 - index);
        final long leftMs = Math.max(0, (lastRound + 1) * interval() - now) / 1_000_000;
        final double[] three = {
            index + (double) index * rate * leftMs / (100.0 * interval()),
            index + bases.reversed().stream().limit(30).mapToDouble(it -> it).average().orElseThrow(), last == 0 ? index : last};
        Arrays.sort(three);
        final long clamp = defect == Defect.NO_CLAMP ? index / 2 : index * terms.get(Term.MARK_CLAMP_BASIS_POINTS) / 10_000;
        mark = Math.clamp(Math.round(three[1]), index - clamp, index + clamp);
    }

    /** Returns whether a round takes place now. */
    boolean fixRound() {
        if (now / interval() == lastRound) {
            return false;
        }
        lastRound = now / interval();
        final boolean isOnTime = now - lastRound * interval() <= 300 * Desk.SECOND;
        rate = isOnTime ? nextRate() : rate;
        premiums.clear();
        return isOnTime;
    }

    void settle() {
        mark = defect == Defect.SETTLES_AT_MARK ? mark : settlement();
        isStale = false;
        isDisputed = false;
    }

    private long nextRate() {
        long sum = 0;
        long weights = 0;
        for (int n = 1; n <= premiums.size(); n++) {
            final long weight = defect == Defect.SAMPLES_WEIGH_EQUALLY ? 1 : n;
            sum += weight * premiums.get(n - 1);
            weights += weight;
        }
        if (weights == 0) {
            return 0;
        }
        final long total = sum + Math.clamp(1_000_000 * weights - sum, -5_000_000 * weights, 5_000_000 * weights);
        final long cap = terms.bracket(0).maintenancePpm() * 100L * 3 / 4;
        final long samples = 720 * terms.get(Term.FUNDING_HOURS);
        return Math.clamp(total * terms.get(Term.FUNDING_HOURS) / (800 * weights), -cap, cap) * Math.min(samples,
            premiums.size()) / samples;
    }

    private long impact(final NaiveBooks books, final int sign) {
        final Runnable undoAll = books.save();
        final long amount = terms.get(Term.IMPACT_AMOUNT);
        long left = amount;
        BigDecimal lots = BigDecimal.ZERO;
        for (final NaiveBooks.Ticket it : books.side(this, sign)) {
            final long tried = Math.min(Math.ceilDiv(left, it.price * unit), it.reduces() ?
                Math.min(it.lots, books.closable(it)) : it.lots);
            if (tried == 0) {
                continue;
            }
            final Runnable undo = books.save();
            final boolean isFunded = books.fill(it.account, this, sign * tried, it.price, fee(tried * it.price * unit), false);
            if (!isFunded && defect != Defect.UNFUNDED_ORDERS_COUNT) {
                undo.run();
                continue;
            }
            final long spent = Math.min(left, tried * it.price * unit);
            lots = lots.add(BigDecimal.valueOf(spent).divide(BigDecimal.valueOf(it.price * unit), EXACT));
            left -= spent;
        }
        undoAll.run();
        return left > 0 ? 0 : BigDecimal.valueOf(amount).divide(lots.multiply(BigDecimal.valueOf(unit * index)),
            MathContext.DECIMAL128)
            .subtract(BigDecimal.ONE).min(BigDecimal.ONE).movePointRight(10).longValue();
    }

    private long index(final List<Integer> fresh) {
        final long[] prices = fresh.stream().mapToLong(it -> observations.get(it)[0]).sorted().toArray();
        final double median = (prices[prices.length / 2] + prices[(prices.length - 1) / 2]) / 2.0;
        final List<Integer> near = fresh.stream().filter(it -> defect == Defect.OUTLIER_COUNTS ||
            10_000 * Math.abs(observations.get(it)[0] - median) <=
                Math.max(5_000, safeguards.get(Safeguard.INDEX_TOLERANCE_BASIS_POINTS) * median)).toList();
        final long low = prices[(prices.length - 1) / 2];
        final long high = prices[prices.length / 2];
        long agreed = Math.max(low, Math.min(high, index));
        if (near.size() > 1) {
            agreed = Math.round(near.size() < fresh.size() - 1 ? median : near.stream()
                .mapToDouble(it -> observations.get(it)[0] * terms.weight(it)).sum() /
                near.stream().mapToInt(terms::weight).sum());
        } else if (high - low > Math.max(1, low / 20) && (index == 0 || index == agreed)) {
            return 0;
        }
        final long last = prices.length == 1 ? index : lastAgreed;
        final long jumpMax = defect == Defect.NO_JUMP_LIMIT ? 0 : last * safeguards.get(Safeguard.INDEX_JUMP_BASIS_POINTS);
        return jumpMax > 0 && Math.abs(agreed - last) > (prices.length == 1 ? 1 : 3) * Math.max(1, jumpMax / 10_000) ? 0 : agreed;
    }

    private long interval() {
        return terms.get(Term.FUNDING_HOURS) * 3_600 * Desk.SECOND;
    }
}
