package io.bourse.derivatives;

import io.bourse.engine.Engine;

import java.util.List;
import java.util.stream.Stream;

/** Keeps money from leaving an asset while a loss in it has found no payer. */
class Deficits {
    private final Engine engine;
    private final Positions positions;
    private final Watch watch;

    Deficits(final Engine engine, final Positions positions, final Watch watch) {
        this.engine = engine;
        this.positions = positions;
        this.watch = watch;
    }

    /** Whether a fund has a deficit about which the operator has not decided. */
    boolean awaitsOperator(final int assetId) {
        return markets(assetId).anyMatch(market -> market.isInDeficit() && !market.sharesDeficit);
    }

    /** Whether negative equity that no fund covers waits for its liquidation, or due work has yet to find out. */
    boolean awaitsLiquidation(final int assetId) {
        return markets(assetId).anyMatch(market -> market.isUncovered() || isUnderReview(market));
    }

    /** The markets of an asset whose deficits are shared. */
    List<Market> shared(final int assetId) {
        return markets(assetId).filter(market -> market.sharesDeficit).toList();
    }

    /** The money that is there for the customers. */
    long cover(final int assetId) {
        final long ofFunds = markets(assetId).mapToLong(market -> Math.max(0, market.fund.margin.equity())).sum();
        return Math.max(1, engine.available(positions.clearingAccount.accountId(), assetId) - ofFunds);
    }

    /** A transfer that takes a part of the cover pays the same part of a deficit, so leaving early gains nothing. */
    static long levy(final Market market, final long amount, final long cover) {
        return Wide.ceil(-market.fund.margin.balance, Math.clamp(amount, 0, cover), cover);
    }

    /** What a wallet can transfer out and still pay its levies. */
    long withdrawable(final Margin wallet) {
        final List<Market> shared = shared(wallet.assetId);
        if (shared.isEmpty()) {
            return wallet.withdrawable();
        }
        final long cover = cover(wallet.assetId);
        final long deficit = -shared.stream().mapToLong(market -> market.fund.margin.balance).sum();
        // Each levy is rounded up by itself.
        return Math.max(0, Wide.floor(wallet.withdrawable(), cover, cover + deficit) - (shared.size() - 1));
    }

    private boolean isUnderReview(final Market market) {
        final boolean isSettling = market.isDelisted() && market.sweepCount > 0;
        return isSettling || market.firstWoken() != null || watch.queue.size() + watch.retried.size() > 0;
    }

    private Stream<Market> markets(final int assetId) {
        return positions.markets.stream().filter(market -> market.assetId() == assetId);
    }
}
