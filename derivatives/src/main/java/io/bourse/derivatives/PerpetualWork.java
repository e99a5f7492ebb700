package io.bourse.derivatives;

import io.bourse.engine.DueTask;
import io.bourse.engine.Engine;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The due work of perpetuals, in a fixed order: prices, countdowns, sweeps, wake-ups, resting stops, sales of the funds and
 * liquidations. A command does as much of it as its budget allows, and timers do the rest.
 */
final class PerpetualWork implements DueTask {
    private static final long TICK_NS = TimeUnit.SECONDS.toNanos(1);

    final RestingStops stops;
    final Countdowns countdowns;
    long nextTickNs = Long.MAX_VALUE;
    /** Whether work may be left, besides the queue of liquidations. */
    boolean isPending;

    private int budget;
    private final Engine engine;
    private final Positions positions;
    private final Fills fills;
    private final Watch watch;
    private final Liquidations liquidations;
    private final ForcedFills forced;
    private final ImpactPrices impact;
    private final PerpetualViews views;
    private final PerpetualListener listener;

    PerpetualWork(
        final Engine engine, final Positions positions, final Fills fills, final Watch watch, final ForcedFills forced,
        final Liquidations liquidations, final ImpactPrices impact, final RestingStops stops, final PerpetualViews views,
        final PerpetualListener listener) {
        this.engine = engine;
        this.positions = positions;
        this.fills = fills;
        this.watch = watch;
        this.forced = forced;
        this.views = views;
        this.listener = listener;
        this.liquidations = liquidations;
        this.impact = impact;
        this.stops = stops;
        countdowns = new Countdowns(engine, positions, watch);
    }

    @Override
    public long nextDeadlineNs() {
        return isPending || watch.isRetryDue || watch.queue.size() > 0 ? 0 : Math.min(nextTickNs, countdowns.nextDeadlineNs());
    }

    @Override
    public int runDue(final long nowNs, final int allowed) {
        budget = allowed;
        if (nowNs >= nextTickNs) {
            tick(nowNs);
        }
        while (budget > 0 && countdowns.nextDeadlineNs() <= nowNs) {
            budget -= countdowns.expireFirst();
        }
        final List<Market> markets = positions.markets;
        for (int i = 0; i < markets.size(); i++) {
            sweep(markets.get(i));
        }
        for (int i = 0; i < markets.size(); i++) {
            wake(markets.get(i));
        }
        for (Margin it = watch.nextRetried(); budget > 0 && it != null; it = watch.nextRetried()) {
            budget--;
            watch.review(it);
        }
        for (; budget > 0 && stops.isDue(nowNs); budget--) {
            stops.visitFirst(nowNs);
            watch.run();
        }
        for (int i = 0; i < markets.size(); i++) {
            sell(markets.get(i));
        }
        liquidate();
        isPending = budget <= 0;
        return allowed - Math.max(0, budget);
    }

    void onListed(final Market market) {
        market.funding.schedule(market.terms, engine.timestampNs());
        nextTickNs = tickAfter(engine.timestampNs());
        engine.extensions().onDeadline(nextTickNs);
    }

    void onStateChanged(final Market market) {
        if (market.isDelisted()) {
            market.prices.settle(market, engine.timestampNs());
            market.announced = null;
            listener.onMark(views.market(market));
            beginSweep(market);
        }
        if (market.isTrading()) {
            market.reopen(engine.timestampNs());
        }
        if (market.isDelisted() || market.isTrading()) {
            market.awaitsOperator = false;
            watch.isRetryDue = true;
            resume();
        }
    }

    void applyAnnouncedIfDue(final Market market) {
        final Announcement change = market.announced;
        if (change == null || change.effectiveNs() > engine.timestampNs()) {
            return;
        }
        if (change.terms().get(Term.FUNDING_HOURS) != market.terms.get(Term.FUNDING_HOURS)) {
            market.funding.restart(change.terms(), engine.timestampNs());
        }
        market.announced = null;
        market.configure(change.terms(), change.safeguards());
        beginSweep(market);
    }

    /** Visits every holder, to settle its funding, to close it after a delisting, and to renew its wake-up prices. */
    private void beginSweep(final Market market) {
        market.sweepCount = market.holders.size();
        resume();
    }

    private void resume() {
        isPending = true;
        engine.extensions().onDeadline(0);
    }

    private void tick(final long nowNs) {
        nextTickNs = Long.MAX_VALUE;
        for (final Market market : positions.markets) {
            if (!market.isDelisted()) {
                nextTickNs = tickAfter(nowNs);
                tick(market, nowNs);
            }
        }
        watch.isRetryDue = true;
    }

    private void tick(final Market market, final long nowNs) {
        updatePrices(market, nowNs);
        if (market.isLive()) {
            market.funding.sampleIfDue(market, impact, nowNs);
        }
        if (nowNs >= market.funding.nextRoundNs && market.sweepCount == 0) {
            fixRound(market, nowNs);
        }
        market.isSaleDue = market.fund.lots != 0;
        applyAnnouncedIfDue(market);
        watch.review(market.fund.margin);
        if (isDelistingDue(market, nowNs)) {
            engine.extensions().margins().delist(market.instrument);
        } else {
            listener.onMark(views.market(market));
        }
    }

    /** Without an approved price, a delisting waits for a fresh index. */
    private static boolean isDelistingDue(final Market market, final long nowNs) {
        return market.delistingNs != 0 && nowNs >= market.delistingNs && (market.approvedTicks != 0 || !market.prices.isStale);
    }

    private void updatePrices(final Market market, final long nowNs) {
        final boolean wasInterrupted = market.prices.isStale || market.awaitsFirstIndex();
        market.prices.update(market, market.book(), nowNs);
        market.updateRestriction(nowNs);
        if (market.prices.isStale) {
            return;
        }
        if (wasInterrupted) {
            market.reopen(nowNs);
        }
        if (nowNs >= market.reopenedNs) {
            market.reopenedNs = 0;
        }
        if (market.triggersStops(nowNs)) {
            engine.extensions().margins().setMark(market.instrument, market.markTicks());
        } else {
            engine.extensions().margins().centre(market.instrument, market.markTicks());
        }
    }

    private void fixRound(final Market market, final long nowNs) {
        final Funding funding = market.funding;
        if (Funding.isOnTime(market.terms, nowNs)) {
            funding.fix(market);
            listener.onFundingRound(market.instrumentId, funding.round, funding.rate, funding.markTicks);
            fills.settleFunding(market.fund);
            beginSweep(market);
        }
        funding.restart(market.terms, nowNs);
    }

    private void sweep(final Market market) {
        for (; budget > 0 && market.sweepCount > 0; budget--) {
            market.sweepCount--;
            final Position position = market.holders.get(market.sweepCount);
            fills.settleFunding(position);
            if (market.isDelisted()) {
                forced.settle(position);
            }
            watch.onChanged(position.margin);
        }
        if (market.sweepCount == 0) {
            fills.pay(PositionChange.Cause.INSURANCE, market.fund, market.funding.pool);
            market.funding.pool = 0;
        }
        watch.run();
    }

    private void wake(final Market market) {
        for (; budget > 0 && market.firstWoken() != null; budget--) {
            watch.review(market.firstWoken().margin);
        }
    }

    private void sell(final Market market) {
        if (market.isSaleDue && budget > 0) {
            market.isSaleDue = false;
            forced.cost = 1;
            market.insurance.sell(market, forced);
            budget -= forced.cost;
            watch.run();
        }
    }

    private void liquidate() {
        while (budget > 0 && watch.queue.size() > 0) {
            final Margin margin = watch.queue.first();
            budget -= liquidations.step(margin, budget, engine.timestampNs());
            watch.onChanged(margin);
            watch.run();
        }
        for (int i = 0; i < positions.markets.size() && watch.queue.size() == 0; i++) {
            positions.markets.get(i).longs.clear();
            positions.markets.get(i).shorts.clear();
        }
    }

    static long tickAfter(final long nowNs) {
        return (nowNs / TICK_NS + 1) * TICK_NS;
    }
}
