package io.bourse.gateway.trading.books;

import io.bourse.gateway.trading.reports.ReportLog;
import io.bourse.trading.BookDepth;
import org.agrona.collections.Int2ObjectHashMap;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The newest snapshot of each book and depth. A book copies each page that it changes after a snapshot. Subscribers therefore
 * share one for a time that grows with its size, and catch up from the updates.
 */
final class SharedSnapshots {
    private record Shared(BookSnapshot snapshot, long expiryNs, long logPosition) {
    }

    /** A smaller snapshot costs little, so each subscriber gets the newest one. */
    private static final int SHARED_ENTRIES_MIN = 10_000;
    private static final long SHARED_NS_PER_ENTRY = TimeUnit.MICROSECONDS.toNanos(50);

    private final Int2ObjectHashMap<Map<BookDepth, Shared>> byInstrument = new Int2ObjectHashMap<>();
    private final MarketPublisher publisher = new MarketPublisher();
    private final ReportLog updates;

    SharedSnapshots(final ReportLog updates) {
        this.updates = updates;
    }

    BookSnapshot of(final PublicBook book, final BookDepth depth, final long nowNs) {
        final Map<BookDepth, Shared> byDepth =
            byInstrument.computeIfAbsent(book.instrumentId, _ -> new EnumMap<>(BookDepth.class));
        if (!isUsable(byDepth.get(depth), book, nowNs)) {
            final BookSnapshot snapshot = new BookSnapshot(book, depth, publisher);
            final long sharedNs = snapshot.entryCount < SHARED_ENTRIES_MIN ? 0 : snapshot.entryCount * SHARED_NS_PER_ENTRY;
            byDepth.put(depth, new Shared(snapshot, nowNs + sharedNs, updates.endPosition()));
        }
        return byDepth.get(depth).snapshot;
    }

    void clear() {
        byInstrument.clear();
    }

    private boolean isUsable(final Shared shared, final PublicBook book, final long nowNs) {
        if (shared == null) {
            return false;
        }
        if (shared.snapshot.updateId == book.updateId) {
            return true;
        }
        return nowNs - shared.expiryNs < 0 && updates.isRecent(shared.logPosition);
    }
}
