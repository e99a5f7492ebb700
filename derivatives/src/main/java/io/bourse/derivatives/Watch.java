package io.bourse.derivatives;

import io.bourse.engine.Engine;
import io.bourse.engine.collection.IndexedHeap;

import java.util.ArrayList;
import java.util.List;

/**
 * Finds the margins that need a margin call or a liquidation, without scanning them. After each change, the surplus of a margin
 * is split over its positions, and each gets the price at which its share could be used up. A mark wakes only those it passes.
 */
class Watch implements Runnable {
    /** A margin call comes below 1 + 1/5 of the maintenance margin, and can come again after 1 + 1/2. */
    private static final int CALL_DIVISOR = 5;
    private static final int RECOVERY_DIVISOR = 2;
    /** Rounding can move a threshold by less than this for each position, in either direction. */
    private static final int ROUNDING = 3;

    /** The margins that have had a margin call and are still safe, lowest ratio first. They are only displayed. */
    final IndexedHeap<Margin> called = new IndexedHeap<>();
    /** The unsafe margins by account: those to liquidate, those that must wait, and those to look at again. */
    final IndexedHeap<Margin> queue = new IndexedHeap<>();
    IndexedHeap<Margin> paused = new IndexedHeap<>();
    IndexedHeap<Margin> retried = new IndexedHeap<>();
    boolean isRetryDue;

    private final List<Trader> touched = new ArrayList<>();
    private final Engine engine;
    private final Positions positions;
    private final ReducingOrders reducing;
    private final Journal journal;

    Watch(final Engine engine, final Positions positions, final ReducingOrders reducing, final Journal journal) {
        this.engine = engine;
        this.positions = positions;
        this.reducing = reducing;
        this.journal = journal;
    }

    void onChanged(final Margin margin) {
        margin.isChanged = true;
        touch(margin.trader);
    }

    void touch(final Trader trader) {
        if (!trader.isTouched) {
            trader.isTouched = true;
            touched.add(trader);
            engine.extensions().margins().beforeResult(this);
        }
    }

    /** Brings the traders that were touched up to date. No order may be in the middle of matching. */
    @Override
    public void run() {
        for (int i = 0; i < touched.size(); i++) {
            final Trader trader = touched.get(i);
            for (Position it = trader.firstPosition; it != null; it = it.next) {
                reducing.fit(it);
                if (it.margin.isChanged) {
                    review(it.margin);
                }
                if (it.wallet.isChanged) {
                    review(it.wallet);
                }
            }
            positions.tidy(trader);
            trader.isTouched = false;
        }
        touched.clear();
    }

    /** The next paused margin to look at again, or null. A new pass begins only when the last one has ended. */
    Margin nextRetried() {
        if (isRetryDue && retried.size() == 0) {
            final IndexedHeap<Margin> empty = retried;
            retried = paused;
            paused = empty;
            isRetryDue = false;
        }
        return retried.first();
    }

    /** Queues a margin for liquidation, or gives its positions new wake-up prices. */
    void review(final Margin margin) {
        margin.isChanged = false;
        if (margin.entry != null) {
            called.discard(margin.entry);
            queue.discard(margin.entry);
            paused.discard(margin.entry);
            retried.discard(margin.entry);
        }
        if (margin.isDistressed() && !margin.isUnsafe()) {
            margin.distress.isBankrupt = false;
            countDeficit(margin);
            margin.distress.isActive = false;
        }
        if (margin.first() == null) {
            margin.isCalled = false;
        } else if (!margin.isFund()) {
            reviewUser(margin);
        } else if (margin.isUnsafe()) {
            enqueue(margin);
        }
    }

    void add(final Margin margin, final IndexedHeap<Margin> heap) {
        if (margin.entry == null) {
            margin.entry = new IndexedHeap.Entry<>();
        }
        final long key = heap == called ? margin.equity() / (1 + margin.maintenance() / Wide.BASIS_POINTS) :
            margin.trader.account.accountId();
        heap.add(margin, margin.entry, key, margin.isolated == null ? -margin.assetId : margin.isolated.market.instrumentId);
    }

    /** Sets a wake-up price of a position, as the key of its heap. */
    static void watch(final Position position, final boolean isGain, final long key) {
        if (isGain && position.gainEntry == null) {
            position.gainEntry = new IndexedHeap.Entry<>();
        }
        heap(position, isGain).add(position, isGain ? position.gainEntry : position.lossEntry, key, position.account()
            .accountId());
    }

    static IndexedHeap<Position> heap(final Position position, final boolean isGain) {
        return position.lots > 0 == isGain ? position.market.rises : position.market.falls;
    }

    void countDeficit(final Margin margin) {
        for (Position it = margin.first(); it != null; it = margin.after(it)) {
            final boolean isCounted = margin.distress.isBankrupt && !it.isFund();
            final boolean wasUncovered = it.market.isUncovered();
            it.owe(isCounted ? Math.max(0, -it.equityShare()) : 0);
            if (!wasUncovered && it.market.isUncovered()) {
                onUncovered(it.market);
            }
        }
    }

    /** The margins that were reviewed before this deficit was counted must not wait for a reopening either. */
    void onUncovered(final Market market) {
        if (market.reopenedNs != 0) {
            isRetryDue = true;
            engine.extensions().onDeadline(0);
        }
    }

    private void reviewUser(final Margin margin) {
        final long equity = margin.equity();
        final long maintenance = margin.maintenance();
        final long callBelow = maintenance + Math.ceilDiv(maintenance, CALL_DIVISOR);
        final long recoveryAbove = maintenance + maintenance / RECOVERY_DIVISOR;
        final boolean isNewCall = !margin.isCalled && equity < callBelow;
        margin.isCalled = isNewCall || margin.isCalled && equity <= recoveryAbove;
        long notional = 0;
        long rounding = 0;
        for (Position it = margin.first(); it != null; it = margin.after(it)) {
            it.market.unwatch(it.lossEntry);
            it.market.unwatch(it.gainEntry);
            notional += it.notional();
            rounding += ROUNDING;
            if (isNewCall) {
                journal.onChange(PositionChange.Cause.MARGIN_CALL, it, 0);
            }
        }
        if (equity < maintenance) {
            enqueue(margin);
        } else if (margin.isCalled) {
            add(margin, called);
            spread(margin, false, equity - maintenance - rounding, notional);
            spread(margin, true, recoveryAbove - equity - rounding, notional);
        } else {
            spread(margin, false, equity - callBelow - rounding, notional);
            if (equity - callBelow < rounding) {
                spread(margin, true, 0, notional);
            }
        }
    }

    private void enqueue(final Margin margin) {
        noteDistress(margin);
        if (mustWait(margin)) {
            add(margin, paused);
        } else {
            add(margin, queue);
            engine.extensions().onDeadline(0);
        }
    }

    void noteDistress(final Margin margin) {
        margin.beginDistress();
        margin.distress.isBankrupt = margin.equity() < 0;
        countDeficit(margin);
    }

    boolean mustWait(final Margin margin) {
        return margin.isDistressed() && margin.distress.waitsAt(engine.timestampNs()) || Liquidations.candidate(margin) == null;
    }

    /** The maintenance margin of a short moves against it together with the price, so it gets half the distance. */
    private static void spread(final Margin margin, final boolean isGain, final long amount, final long notional) {
        for (Position it = margin.first(); it != null; it = margin.after(it)) {
            final long share = it.notional() == notional ? amount : Wide.floor(amount, it.notional(), notional);
            final long distance = Math.max(0, share) / ((it.lots > 0 ? it.lots : -2 * it.lots) * it.market.unit);
            watch(it, isGain, distance + (heap(it, isGain) == it.market.rises ? it.market.markTicks() : -it.market.markTicks()));
        }
    }
}
