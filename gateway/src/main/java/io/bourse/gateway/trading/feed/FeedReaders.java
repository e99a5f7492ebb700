package io.bourse.gateway.trading.feed;

import io.bourse.gateway.transport.request.RateCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.ServerCode;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The open replays of a gateway. A request that continues where an earlier one has ended gets its replay again. Thread-safe. */
final class FeedReaders implements AutoCloseable {
    /** Replays that are open. Each maps 12 MB and holds at most one page. */
    static final int READERS_MAX = 8;
    static final int READERS_PER_OWNER_MAX = 2;
    private static final long IDLE_NS_MAX = TimeUnit.SECONDS.toNanos(20);

    private record Idle(String owner, String cursor, FeedReader reader, long sinceNs) {
    }

    /** The oldest is first. */
    private final List<Idle> idle = new ArrayList<>();
    /** The owner of each reader that is in use. */
    private final List<String> busy = new ArrayList<>();

    /**
     * Reserves a place for a request, if need be that of an idle reader.
     *
     * @return the reader that stands at the cursor; empty if the caller must open one
     * @throws RequestError if too many requests read at this moment
     */
    synchronized Optional<FeedReader> take(final String owner, final String cursor) {
        if (Collections.frequency(busy, owner) >= READERS_PER_OWNER_MAX) {
            throw RateCode.TOO_MANY_REQUESTS.error("A key can read " + READERS_PER_OWNER_MAX + " pages of events at a time.", 1);
        }
        if (busy.size() >= READERS_MAX) {
            throw ServerCode.BUSY.error("This gateway serves " + READERS_MAX + " readers of events already.");
        }
        busy.add(owner);
        final Optional<Idle> ready = idle.stream().filter(it -> it.owner.equals(owner) && it.cursor.equals(cursor)).findFirst();
        ready.ifPresent(idle::remove);
        final List<Idle> own = idle.stream().filter(it -> it.owner.equals(owner)).toList();
        if (own.size() + Collections.frequency(busy, owner) > READERS_PER_OWNER_MAX) {
            close(own.getFirst());
        } else if (idle.size() + busy.size() > READERS_MAX) {
            close(idle.getFirst());
        }
        return ready.map(Idle::reader);
    }

    /** Keeps a reader for the request with this cursor. */
    synchronized void keep(final String owner, final String cursor, final FeedReader reader) {
        busy.remove(owner);
        idle.add(new Idle(owner, cursor, reader, System.nanoTime()));
    }

    /** Frees a place whose reader is closed. */
    synchronized void release(final String owner) {
        busy.remove(owner);
    }

    synchronized void closeUnused() {
        idle.stream().filter(it -> System.nanoTime() - it.sinceNs > IDLE_NS_MAX).toList().forEach(this::close);
    }

    @Override
    public synchronized void close() {
        List.copyOf(idle).forEach(this::close);
    }

    private void close(final Idle unused) {
        idle.remove(unused);
        unused.reader.close();
    }
}
