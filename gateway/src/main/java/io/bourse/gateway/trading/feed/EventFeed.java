package io.bourse.gateway.trading.feed;

import io.bourse.client.ClusterOperator.Leader;
import io.bourse.client.ClusterTransport;
import io.bourse.client.EventCheckpoint;
import io.bourse.client.EventStreamDivergedException;
import io.bourse.client.EventsRemovedException;
import io.bourse.client.ReplayFollowers;
import io.bourse.client.cluster.ClusterEventListener;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.ServerCode;
import io.bourse.wire.EventFrame;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Reads pages of events from a follower, on threads of the feed, so that a backlog holds up no request for an order. After a full
 * page it prepares the next one while the client is busy with this one. A slow reader therefore costs one page of memory.
 */
public final class EventFeed implements ClusterEventListener, AutoCloseable {
    /** Events in a page. */
    public static final int PAGE_EVENTS_MAX = 10_000;
    /** How long a request can wait for a new event. */
    public static final int WAIT_MS_MAX = 10_000;
    /** The cursor that skips all past events. */
    public static final String NOW = "now";
    /** A request that does not want to wait still has this long to reach a member and to pass what it has not asked for. */
    private static final int READING_MS = 5_000;
    /** The client may never come back, so this holds a thread only briefly. */
    private static final int READING_AHEAD_MS = 250;
    /** A request that waits collects events for this long, which keeps a simple loop within the rate limit. */
    private static final int COLLECTING_MS = 100;
    private static final long PAUSE_NS_MIN = TimeUnit.MICROSECONDS.toNanos(250);
    private static final long PAUSE_NS_MAX = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long CLEANING_SECONDS = 5;
    private static final String FROM_EXPORT = "Load the tables of bourse export database, and continue with the cursor that " +
        "it prints. To skip the past instead, give the cursor now.";

    /**
     * What a request asks for.
     *
     * @param owner  the key or user among whose share the request counts
     * @param cursor null for the first event of the exchange
     */
    public record Query(String owner, String cursor, Set<FeedEvent.Type> types, int limit, long waitMs) {
    }

    /** Events in their order, and the cursor of the next request. */
    public record Page(List<FeedEvent> events, String cursor, boolean isCurrent) {
    }

    private final ScheduledExecutorService cleaner =
        Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("event-feed-cleaner").factory());
    private final ExecutorService threads =
        Executors.newFixedThreadPool(FeedReaders.READERS_MAX, Thread.ofPlatform().daemon().name("event-feed-", 0).factory());
    private final FeedReaders readers = new FeedReaders();
    private final ReplayFollowers followers = new ReplayFollowers();
    private final AtomicLong newestEvent = new AtomicLong();
    private final ClusterTransport members;
    private final Supplier<Optional<Leader>> leader;
    private final Catalogue catalogue;
    private volatile long epoch;
    private volatile boolean isDraining;
    private volatile boolean isClosed;

    public EventFeed(final ClusterTransport members, final Supplier<Optional<Leader>> leader, final Catalogue catalogue) {
        this.members = members;
        this.leader = leader;
        this.catalogue = catalogue;
        cleaner.scheduleWithFixedDelay(readers::closeUnused, CLEANING_SECONDS, CLEANING_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void onEvent(final DirectBuffer buffer, final int offset, final int length) {
        newestEvent.setRelease(EventFrame.eventSequence(buffer, offset));
        if (epoch == 0) {
            epoch = EventFrame.epoch(buffer, offset);
        }
    }

    /** Reads a page as JSON. */
    public CompletableFuture<byte[]> read(final Query query) {
        final EventCheckpoint from = NOW.equals(query.cursor) ? null : checkpoint(query.cursor);
        final Optional<FeedReader> kept = readers.take(query.owner, from == null ? NOW : from.cursor());
        return CompletableFuture.supplyAsync(() -> read(query, from, kept), threads);
    }

    /** From now on, no request waits for new events. */
    public void onDrain() {
        isDraining = true;
    }

    /** Waits for the threads, because they read the memory of the Aeron client, which is closed next. */
    @Override
    public void close() {
        isClosed = true;
        cleaner.shutdownNow();
        threads.close();
        readers.close();
    }

    private EventCheckpoint checkpoint(final String cursor) {
        if (cursor == null) {
            return new EventCheckpoint();
        }
        final EventCheckpoint from = EventCheckpoint.ofCursor(cursor).orElseThrow(() ->
            RequestCode.BAD_CURSOR.error("The cursor must be that of an event or a page, or the word now."));
        if (!from.isBeginning() && epoch != 0 && from.epoch() != epoch) {
            throw otherHistory();
        }
        return from;
    }

    private byte[] read(final Query query, final EventCheckpoint from, final Optional<FeedReader> kept) {
        FeedReader reader = kept.orElse(null);
        final Optional<Page> page;
        final FeedReader.Ahead ahead;
        try {
            final Optional<FeedReader.Ahead> fitting = kept.flatMap(it -> it.takeAhead(query));
            if (fitting.isEmpty()) {
                CloseHelper.close(reader);
                reader = null;
                reader = new FeedReader(members, followers, leaderId(), catalogue, from);
            }
            ahead = fitting.orElseGet(FeedReader.Ahead::none);
            page = ahead.json() == null ? fill(query, reader, ahead.events(), READING_MS) : Optional.empty();
        } catch (final RuntimeException failure) {
            // The events that it has passed are lost with the page, so the next request needs a new replay.
            CloseHelper.close(reader);
            readers.release(query.owner);
            throw explained(failure);
        }
        if (reader.hasPlace()) {
            keep(query, reader, ahead.json() != null || ahead.events().size() == query.limit);
        } else {
            reader.close();
            readers.release(query.owner);
        }
        return ahead.json() != null ? ahead.json() : Json.bytes(
            page.orElseThrow(() -> ServerCode.STALE.error("No member has delivered the events after the cursor yet.")));
    }

    private void keep(final Query query, final FeedReader reader, final boolean isPageFull) {
        final String cursor = reader.cursor();
        if (isPageFull) {
            reader.readAhead(query, threads, () -> {
                final List<FeedEvent> events = new ArrayList<>();
                final Optional<Page> page =
                    fill(new Query(query.owner, cursor, query.types, query.limit, 0), reader, events, READING_AHEAD_MS);
                // A page that is not full is completed by its request, which must get the events that happen until then.
                return events.size() < query.limit ? new FeedReader.Ahead(events, null) :
                    new FeedReader.Ahead(List.of(), Json.bytes(page.orElseThrow()));
            });
        }
        readers.keep(query.owner, cursor, reader);
    }

    private int leaderId() {
        return leader.get().map(Leader::memberId).orElse(-1);
    }

    /** Adds to the events until they are a page. Empty if no member responds. */
    private Optional<Page> fill(final Query query, final FeedReader reader, final List<FeedEvent> events, final int readingMs) {
        final long beginNs = System.nanoTime();
        final long knownEvent = newestEvent.get();
        long pauseNs = PAUSE_NS_MIN;
        while (!isClosed) {
            final int count = reader.poll(query, events, leaderId(), newestEvent.get());
            // The media driver sleeps unless it is told of requests and of free room.
            members.signal();
            final long elapsedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs);
            final long waitMs = isDraining ? 0 : events.isEmpty() ? query.waitMs : Math.min(query.waitMs, COLLECTING_MS);
            final boolean isCurrent = count == 0 && reader.hasPlace() && reader.isCurrent(knownEvent);
            if (events.size() == query.limit || isCurrent && elapsedMs >= waitMs) {
                return Optional.of(new Page(events, reader.cursor(), isCurrent));
            }
            if (elapsedMs >= Math.max(waitMs, readingMs)) {
                break;
            }
            pauseNs = count > 0 ? PAUSE_NS_MIN : pause(pauseNs);
        }
        final boolean hasPage = !events.isEmpty() || reader.hasPlace() && reader.isFollowing();
        return hasPage ? Optional.of(new Page(events, reader.cursor(), false)) : Optional.empty();
    }

    /** Returns the length of the next pause. */
    private static long pause(final long pauseNs) {
        LockSupport.parkNanos(pauseNs);
        return Math.min(2 * pauseNs, PAUSE_NS_MAX);
    }

    private static RuntimeException explained(final RuntimeException failure) {
        if (failure instanceof EventsRemovedException) {
            return RequestCode.CURSOR_TOO_OLD.error("The members no longer have the events after the cursor. " + FROM_EXPORT);
        }
        return failure instanceof EventStreamDivergedException ? otherHistory() : failure;
    }

    private static RequestError otherHistory() {
        return RequestCode.CURSOR_UNKNOWN.error(
            "The cursor belongs to another exchange, or to events that a restore has lost. " + FROM_EXPORT);
    }
}
