package io.bourse.derivatives;

import io.bourse.engine.DueTask;
import io.bourse.engine.Engine;
import io.bourse.engine.MarginOperations;
import io.bourse.engine.book.OrderBook;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The due work of perpetuals, in a fixed order: prices, sweeps, wake-ups, sales of the funds and liquidations. A command does as
 * much of it as its budget allows, and timers do the rest.
 */
final class PerpetualWork implements DueTask {
    private static final long TICK_NS = TimeUnit.SECONDS.toNanos(1);

    long nextTickNs = Long.MAX_VALUE;
    /** Whether work may be left, besides the queue of liquidations. */
    boolean isPending;

    private int budget;
    private final Engine engine;
    private final Positions positions;
    private final Fills fills;
    private final Watch watch;
    private final Liquidations liquidations;
    private final PerpetualViews views;
    private final PerpetualListener listener;

    PerpetualWork(
        final Engine engine, final Positions positions, final Fills fills, final Watch watch, final Liquidations liquidations,
        final PerpetualViews views, final PerpetualListener listener) {
        this.engine = engine;
        this.positions = positions;
        this.fills = fills;
        this.watch = watch;
        this.liquidations = liquidations;
        this.views = views;
        this.listener = listener;
    }

    @Override
    public long nextDeadlineNs() {
        return isPending || watch.queue.size() > 0 ? 0 : nextTickNs;
    }

    @Override
    public int runDue(final long nowNs, final int allowed) {
        budget = allowed;
        if (nowNs >= nextTickNs) {
            tick(nowNs);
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
            market.prices.settle(engine.timestampNs());
            listener.onMark(views.market(market));
            beginSweep(market);
        }
        if (market.isDelisted() || market.isTrading()) {
            market.awaitsOperator = false;
            watch.isRetryDue = true;
            resume();
        }
    }

    /** Visits every holder, to settle its funding, to close it after a delisting, and to renew its wake-up prices. */
    void beginSweep(final Market market) {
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
        final MarginOperations margins = engine.extensions().margins();
        final OrderBook book = margins.book(market.instrument);
        market.prices.update(market, book, nowNs);
        if (!market.prices.isStale) {
            margins.setMark(market.instrument, market.markTicks());
            if (market.isTrading()) {
                market.funding.sampleIfDue(market, book, nowNs);
            }
        }
        if (nowNs >= market.funding.nextRoundNs && market.sweepCount == 0) {
            fixRound(market, nowNs);
        }
        market.isSaleDue = market.fund.lots != 0;
        watch.review(market.fund.margin);
        listener.onMark(views.market(market));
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
                liquidations.handToFund(PositionChange.Cause.SETTLEMENT, position, market.markTicks());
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
            budget--;
            liquidations.sellFromFund(market);
            watch.run();
        }
    }

    private void liquidate() {
        while (budget > 0 && watch.queue.size() > 0) {
            final Margin margin = watch.queue.first();
            budget -= liquidations.step(margin, budget);
            watch.onChanged(margin);
            watch.run();
        }
        for (int i = 0; i < positions.markets.size() && watch.queue.size() == 0; i++) {
            positions.markets.get(i).longs.clear();
            positions.markets.get(i).shorts.clear();
        }
    }

    private static long tickAfter(final long nowNs) {
        return (nowNs / TICK_NS + 1) * TICK_NS;
    }
}
