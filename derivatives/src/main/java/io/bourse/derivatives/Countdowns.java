package io.bourse.derivatives;

import io.bourse.engine.Account;
import io.bourse.engine.Engine;
import io.bourse.engine.RejectReason;
import io.bourse.engine.collection.IndexedHeap;

import java.util.concurrent.TimeUnit;

/** The dead man's switches for single markets. Each belongs to a position, so the limit of positions bounds their number. */
final class Countdowns {
    private static final long DURATION_MAX_NS = TimeUnit.DAYS.toNanos(1);

    private final IndexedHeap<Position> byTime = new IndexedHeap<>();
    private final Engine engine;
    private final Positions positions;
    private final Watch watch;

    Countdowns(final Engine engine, final Positions positions, final Watch watch) {
        this.engine = engine;
        this.positions = positions;
        this.watch = watch;
    }

    RejectReason restart(final Account account, final Market market, final long durationNs) {
        if (durationNs < 0 || durationNs > DURATION_MAX_NS) {
            return RejectReason.INVALID_TIMEOUT;
        }
        final RejectReason full = positions.checkRoom(account.accountId(), positions.peek(account.accountId(), market), false);
        if (full != null) {
            return full;
        }
        final Position position = positions.open(account, market);
        set(position, durationNs == 0 ? 0 : engine.timestampNs() + durationNs);
        watch.touch(position.wallet.trader);
        engine.extensions().onDeadline(nextDeadlineNs());
        return null;
    }

    void set(final Position position, final long deadlineNs) {
        if (position.countdownNs != 0) {
            byTime.remove(position.countdownEntry);
        }
        position.countdownNs = deadlineNs;
        if (deadlineNs == 0) {
            return;
        }
        if (position.countdownEntry == null) {
            position.countdownEntry = new IndexedHeap.Entry<>();
        }
        final long tieBreak = position.account().accountId() << Integer.SIZE | position.market.instrumentId;
        byTime.add(position, position.countdownEntry, deadlineNs, tieBreak);
    }

    long nextDeadlineNs() {
        return byTime.firstKey();
    }

    /** Ends the earliest countdown, and returns the items of due work that this has taken. */
    int expireFirst() {
        final Position position = byTime.first();
        set(position, 0);
        watch.touch(position.wallet.trader);
        return 1 + engine.extensions().margins().cancelUnattended(position.account(), position.market.instrument);
    }
}
