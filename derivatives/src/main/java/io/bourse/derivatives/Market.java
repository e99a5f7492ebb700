package io.bourse.derivatives;

import io.bourse.engine.Engine;
import io.bourse.engine.Instrument;
import io.bourse.engine.InstrumentState;
import io.bourse.engine.MarginOperations;
import io.bourse.engine.Rules;
import io.bourse.engine.book.OrderBook;
import io.bourse.engine.collection.IndexedHeap;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A perpetual: its instrument, prices, funding, insurance fund and holders. */
class Market {
    /** Halting a market again and again, or a feed that comes and goes, must not switch off its liquidations. */
    private static final long REOPENING_GAP_NS = TimeUnit.MINUTES.toNanos(1);

    final Rules rules;
    final Instrument instrument;
    final int instrumentId;
    /** The money of one tick times one lot. */
    final long unit;
    final MarkPrice prices;
    final Funding funding;
    final InsuranceFund insurance;
    /**
     * The positions with lots, except for the fund's. Sweeps go from the last to the first, so a removal hides none from them.
     */
    final List<Position> holders = new PagedList<>();
    /** The wake-up prices below the mark, with their signs reversed, and those above it. */
    final IndexedHeap<Position> falls = new IndexedHeap<>();
    final IndexedHeap<Position> rises = new IndexedHeap<>();
    /** The positions of the backstop makers, in the order of their accounts. */
    final List<Position> backstops = new ArrayList<>();
    final Ranking longs = new Ranking();
    final Ranking shorts = new Ranking();
    Terms terms;
    Safeguards safeguards;
    /** The change that waits for its time, or null. */
    Announcement announced;
    /** The insurance fund, which is an isolated position of the clearing account. */
    Position fund;
    long openInterestLots;
    /** The number of holders that the sweep has yet to visit. */
    int sweepCount;
    /** The number of positions of any size, which includes mere settings. */
    int positionCount;
    boolean isSaleDue;
    /** Whether it was halted because nobody could take a bankrupt position. */
    boolean awaitsOperator;
    /** Whether transfers out of its asset each pay a part of its deficit. */
    boolean sharesDeficit;
    /** When its reopening ends and liquidations begin; 0 if it is not reopening. */
    long reopenedNs;
    /** When its last reopening has begun. */
    long reopeningNs;
    /** The time of the last trade. */
    long tradedNs;
    /** The parts of negative equity that its positions bear, as of their last review. */
    long owedAmount;
    /** The mean index at which the fund has got its lots; 0 if that is not known. */
    long fundIndexTicks;
    /** Whether no position may grow, and whether the operator has ordered that apart from a delisting. */
    boolean isReduceOnly;
    boolean isRestricted;
    /** The time of its scheduled delisting, and the price that the operators have chosen for it. Each is 0 without one. */
    long delistingNs;
    long approvedTicks;
    /** The price at which it would be settled now; 0 unless it is reduce-only. */
    long expectedTicks;

    private final MarginOperations engine;

    Market(
        final Engine engine, final Instrument instrument, final MarkPrice prices, final Funding funding,
        final InsuranceFund insurance) {
        this.engine = engine.extensions().margins();
        this.instrument = instrument;
        this.prices = prices;
        this.funding = funding;
        this.insurance = insurance;
        rules = engine.rules();
        instrumentId = instrument.instrumentId();
        unit = instrument.quoteUnitsPerTickLot();
    }

    void configure(final Terms newTerms, final Safeguards newSafeguards) {
        terms = newTerms;
        safeguards = newSafeguards;
    }

    /** Whether a key may report a source. */
    boolean admits(final int source, final long keyId) {
        final long boundKeyId = safeguards.keyId(source);
        return boundKeyId == Safeguards.ANY_KEY || boundKeyId == keyId || awaits(source, keyId);
    }

    boolean awaits(final int source, final long keyId) {
        return safeguards.awaits(source, keyId);
    }

    /** Binds a source that awaits this key, also in the announced terms. */
    void onReported(final int source, final long keyId) {
        if (awaits(source, keyId)) {
            safeguards = safeguards.offering(source, keyId);
            if (announced != null) {
                announced =
                    new Announcement(announced.terms(), announced.safeguards().offering(source, keyId), announced.effectiveNs());
            }
        }
    }

    OrderBook book() {
        return engine.book(instrument);
    }

    /** Whether its positions can be liquidated now. */
    boolean isLive() {
        return isTrading() && !prices.isStale && reopenedNs == 0;
    }

    /** Whether its bankrupt positions owe more than its fund has. */
    boolean isUncovered() {
        return owedAmount > Math.max(0, fund.margin.equity());
    }

    /** A deficit that others must pay does not wait for a reopening, in which the winners could pass their lots to newcomers. */
    boolean liquidates(final Margin margin) {
        return !awaitsFirstIndex() && (isLive() || isTrading() && !prices.isStale && isUncovered() && margin.equity() < 0);
    }

    /** Whether the time of no index is known yet. */
    boolean awaitsFirstIndex() {
        return prices.indexNs == 0;
    }

    /** Gives makers time to quote, and holders time to act, before anybody is liquidated. */
    void reopen(final long nowNs) {
        final long durationNs = safeguards.durationNs(Safeguard.REOPEN_MS);
        final boolean isDue = isTrading() && !prices.isStale && nowNs >= reopeningNs + durationNs + REOPENING_GAP_NS;
        if (isDue) {
            reopenedNs = reopeningEndNs(nowNs);
            reopeningNs = reopenedNs == 0 ? 0 : nowNs;
        }
    }

    /** It is 0 if the market needs no reopening. */
    long reopeningEndNs(final long nowNs) {
        final long durationNs = safeguards.durationNs(Safeguard.REOPEN_MS);
        return openInterestLots > 0 && durationNs > 0 ? nowNs + durationNs : 0;
    }

    /** Stops on the mark price wait for the first half of a reopening, so they come after quotes and before liquidations. */
    boolean triggersStops(final long nowNs) {
        return nowNs >= reopenedNs - safeguards.durationNs(Safeguard.REOPEN_MS) / 2;
    }

    /** Applies the operator's restriction and the approach of a delisting. */
    void updateRestriction(final long nowNs) {
        final boolean isAveraging = delistingNs != 0 &&
            nowNs >= delistingNs - TimeUnit.MINUTES.toNanos(MarkPrice.SETTLEMENT_MINUTES);
        final boolean wasReduceOnly = isReduceOnly;
        isReduceOnly = isRestricted || isAveraging || approvedTicks != 0;
        if (isReduceOnly && !wasReduceOnly) {
            prices.restartMean();
        }
        expectedTicks = isReduceOnly ? prices.settlementTicks(this, nowNs) : 0;
    }

    /** The discount at which the fund loses nothing on a takeover, wherever traders move the mark within its clamp. */
    long discountTicks() {
        final long clampTicks = prices.indexTicks * terms.get(Term.MARK_CLAMP_BASIS_POINTS) / Wide.BASIS_POINTS;
        return 2 * clampTicks + (prices.indexTicks + clampTicks) * terms.get(Term.FUND_SALE_BASIS_POINTS) / Wide.BASIS_POINTS;
    }

    /** The higher of the two standard trading fees on an amount. */
    long usualFee(final long amount) {
        return Wide.ceil(amount, Math.max(instrument.takerFeePpm(), instrument.makerFeePpm()), Wide.PPM);
    }

    /** The furthest from the mark that a solvent position is closed. */
    long slippageTicks() {
        return Math.max(discountTicks(), safeguards.distanceTicks(Safeguard.SLIPPAGE_BASIS_POINTS, markTicks()));
    }

    long markTicks() {
        return prices.markTicks;
    }

    int assetId() {
        return instrument.quoteAssetId();
    }

    boolean isTrading() {
        return instrument.state() == InstrumentState.TRADING;
    }

    boolean isDelisted() {
        return instrument.state() == InstrumentState.DELISTED;
    }

    boolean isInDeficit() {
        return awaitsOperator || fund.margin.equity() < 0;
    }

    void setBackstop(final Position position, final long notionalMax) {
        if (position.backstopMax != 0) {
            backstops.remove(position);
        }
        position.backstopMax = notionalMax;
        if (notionalMax != 0) {
            backstops.add(position);
            backstops.sort(Comparator.comparingLong(it -> it.account().accountId()));
        }
    }

    void addHolder(final Position position) {
        position.holderIndex = holders.size();
        holders.add(position);
    }

    void removeHolder(final Position position) {
        final Position last = holders.removeLast();
        if (last != position) {
            last.holderIndex = position.holderIndex;
            holders.set(last.holderIndex, last);
        }
        position.holderIndex = 0;
        sweepCount = Math.min(sweepCount, holders.size());
        longs.onRemoved(position, holders.size());
        shorts.onRemoved(position, holders.size());
    }

    /** Removes a wake-up price, if the entry has one. */
    void unwatch(final IndexedHeap.Entry<Position> entry) {
        falls.discard(entry);
        rises.discard(entry);
    }

    /** A position whose wake-up price the mark has passed, or null. */
    Position firstWoken() {
        if (falls.firstKey() < -markTicks()) {
            return falls.first();
        }
        return rises.firstKey() < markTicks() ? rises.first() : null;
    }
}
