package io.bourse.derivatives;

import java.util.List;

/**
 * A futures wallet at the mark prices, in minor units. The amounts leave out the wallets of isolated positions.
 *
 * @param positions those in markets of its asset, including the ones that have only orders or settings
 */
public record WalletView(
    long accountId, int assetId, long balance, long equity, long available, long withdrawable, List<Holding> positions) {

    /**
     * A position, whose lots and cost are negative for a short.
     *
     * @param liquidationMicroTicks the liquidation price in millionths of a tick; 0 if no possible price liquidates it
     */
    public record Holding(
        int instrumentId, long lots, long cost, long markTicks, int leverage, boolean isIsolated, long isolatedBalance,
        long isolatedEquity, Needs needs, long liquidationMicroTicks) {
    }

    /** The values of the open orders of a position, and its margins. */
    public record Needs(long bids, long asks, long positionMargin, long orderMargin, long maintenance) {
    }

    /** What the exchange would owe for the wallet and its isolated positions if all were closed at the mark prices. */
    public long liability() {
        return Math.max(0, equity) + positions.stream().mapToLong(it -> Math.max(0, it.isolatedEquity)).sum();
    }

    /** The balance together with the wallets of the isolated positions. */
    public long money() {
        return balance + positions.stream().mapToLong(Holding::isolatedBalance).sum();
    }
}
