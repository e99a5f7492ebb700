package io.bourse.derivatives;

import io.bourse.engine.collection.IndexedHeap;

import java.math.BigInteger;

/** The order in which the holders of one side are deleveraged. It is built in steps, and kept while liquidations go on. */
final class Ranking {
    private static final BigInteger SCALE = BigInteger.valueOf(100_000_000);
    private static final BigInteger SCORE_MAX = BigInteger.valueOf(Long.MAX_VALUE / 2);

    final IndexedHeap<Position> candidates = new IndexedHeap<>();
    /** The number of holders that it has yet to visit. */
    int unvisitedCount;
    /** The bankrupt account for which it was built, as long as it has found nobody; else 0. */
    long builtFor;

    /** It allocates, because the products have up to 150 bits and deleveraging is rare. */
    static long score(final Position position) {
        final BigInteger notional = BigInteger.valueOf(position.notional());
        final BigInteger share = BigInteger.valueOf(Math.max(1, position.equityShare()));
        final boolean isProfit = position.profit() > 0;
        final BigInteger size = BigInteger.valueOf(Math.abs(position.profit())).multiply(SCALE).multiply(isProfit ? notional :
            share)
            .divide(BigInteger.valueOf(Math.max(1, Math.abs(position.cost))).multiply(isProfit ? share : notional));
        return Long.signum(position.profit()) * size.min(SCORE_MAX).longValue();
    }

    void add(final Position position, final long score) {
        if (position.rankEntry == null) {
            position.rankEntry = new IndexedHeap.Entry<>();
        }
        candidates.discard(position.rankEntry);
        candidates.add(position, position.rankEntry, -score, position.account().accountId());
    }

    void onRemoved(final Position position, final int holderCount) {
        candidates.discard(position.rankEntry);
        unvisitedCount = Math.min(unvisitedCount, holderCount);
    }

    void clear() {
        candidates.clear();
        unvisitedCount = 0;
        builtFor = 0;
    }
}
