package io.bourse.derivatives;

import io.bourse.engine.collection.IndexedHeap;

/**
 * Money that backs positions and is liquidated as one: a futures wallet with its cross positions, or the wallet of one isolated
 * position. Amounts are minor units at the current mark prices.
 */
final class Margin {
    final Trader trader;
    final int assetId;
    /** The isolated position; null for a futures wallet. */
    final Position isolated;
    /** The next futures wallet of the trader. */
    Margin next;
    long balance;
    /** Whether it has had a margin call from which it has not recovered. */
    boolean isCalled;
    /** Whether its wake-up prices are out of date. */
    boolean isChanged;
    /** Its place in one of the heaps of {@link Watch}; null until it needs one. */
    IndexedHeap.Entry<Margin> entry;
    /** It is null until the margin is unsafe for the first time. */
    Distress distress;

    Margin(final Trader trader, final int assetId, final Position isolated) {
        this.trader = trader;
        this.assetId = assetId;
        this.isolated = isolated;
    }

    /** The first position with lots that it backs, or null. */
    Position first() {
        if (isolated == null) {
            return backedFrom(trader.firstPosition);
        }
        return isolated.lots == 0 ? null : isolated;
    }

    Position after(final Position position) {
        return isolated == null ? backedFrom(position.next) : null;
    }

    boolean isFund() {
        return isolated != null && isolated.isFund();
    }

    long equity() {
        long equity = balance;
        for (Position it = first(); it != null; it = after(it)) {
            equity += it.profit() - it.owedFunding();
        }
        return equity;
    }

    long maintenance() {
        long sum = 0;
        for (Position it = first(); it != null; it = after(it)) {
            sum += it.maintenance();
        }
        return sum;
    }

    /** Whether it must be liquidated. A fund needs no maintenance margin. */
    boolean isUnsafe() {
        return first() != null && equity() < (isFund() ? 0 : maintenance());
    }

    boolean isDistressed() {
        return distress != null && distress.isActive;
    }

    /** Notes that it is unsafe, unless that is known. */
    void beginDistress() {
        if (isDistressed()) {
            return;
        }
        if (distress == null) {
            distress = new Distress();
        }
        distress.begin();
        for (Position it = first(); it != null; it = after(it)) {
            it.setSafe(it.market.prices.formerMarkTicks, it.market.prices.formerIndexNs);
        }
    }

    long recentLoss() {
        long sum = 0;
        for (Position it = first(); it != null; it = after(it)) {
            sum += it.recentLoss();
        }
        return sum;
    }

    /** The equity that can back new risk. */
    long firmEquity() {
        long equity = balance;
        for (Position it = first(); it != null; it = after(it)) {
            equity += it.profit() - it.owedFunding() - it.doubtful();
        }
        return equity;
    }

    /** What its positions with unknown prices need beyond their initial margin. */
    long unleveraged() {
        long sum = 0;
        for (Position it = first(); it != null; it = after(it)) {
            sum += it.unleveraged();
        }
        return sum;
    }

    /** What its firm equity has beyond the needs of its positions. */
    long surplus() {
        return firmEquity() - positionMargin() - unleveraged();
    }

    /** The initial margin of its positions, without their orders. */
    long positionMargin() {
        long sum = 0;
        for (Position it = first(); it != null; it = after(it)) {
            sum += it.positionMargin();
        }
        return sum;
    }

    boolean hasStalePrices() {
        for (Position it = first(); it != null; it = after(it)) {
            if (it.market.prices.isUnknown()) {
                return true;
            }
        }
        return false;
    }

    /** What new orders can use of a futures wallet. */
    long available() {
        long available = firmEquity() - unleveraged();
        for (Position it = trader.firstPosition; it != null; it = it.next) {
            available -= it.wallet == this ? it.required(it.exposure(), it.leverage) : 0;
        }
        return available;
    }

    /** What its positions do not need. Unrealised losses count, and unrealised profits do not. */
    long spare() {
        long spare = balance;
        for (Position it = first(); it != null; it = after(it)) {
            spare += Math.min(0, it.profit() - it.settlementLoss()) - it.owedFunding();
            spare -= Math.max(it.positionMargin(), it.maintenance());
        }
        return spare;
    }

    /** What neither positions nor orders need. */
    long withdrawable() {
        long free = spare();
        for (Position it = trader.firstPosition; it != null; it = it.next) {
            free -= it.wallet == this ? it.orderMargin() : 0;
        }
        return Math.max(0, free);
    }

    private Position backedFrom(final Position start) {
        Position position = start;
        while (position != null && (position.margin != this || position.lots == 0)) {
            position = position.next;
        }
        return position;
    }
}
