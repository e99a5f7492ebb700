package io.bourse.gateway.trading.feed;

import io.bourse.client.EventCheckpoint;
import io.bourse.client.EventHandler;
import io.bourse.client.EventStreamReader;
import io.bourse.client.MemberEvents;
import io.bourse.client.ReplayFollowers;
import io.bourse.gateway.trading.catalogue.Catalogue;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** A replay of a member's events that stays open from one page to the next. One thread at a time uses it. */
final class FeedReader implements EventHandler, AutoCloseable {
    private static final int POLL_LIMIT = 1_024;
    /** Bytes before the end of the stream at which a reader of new events finds its cursor. */
    private static final long LAST_PACKET = 1;

    /** The beginning of the next page, or its JSON if it is full. */
    record Ahead(List<FeedEvent> events, byte[] json) {
        static Ahead none() {
            return new Ahead(new ArrayList<>(), null);
        }
    }

    private final EventStreamReader reader;
    private final ReplayFollowers.Guide guide;
    private final FeedAdapter adapter;
    private final boolean beginsNow;
    private Set<FeedEvent.Type> types;
    private List<FeedEvent> events;
    /** Null unless it has read ahead. */
    private EventFeed.Query aheadQuery;
    private CompletableFuture<Ahead> ahead = CompletableFuture.completedFuture(null);

    /** @param from null to begin with the next new event */
    FeedReader(
        final MemberEvents.Source members, final ReplayFollowers followers, final int leaderId, final Catalogue catalogue,
        final EventCheckpoint from) {
        adapter = new FeedAdapter(catalogue::requiredAsset, catalogue::requiredInstrument);
        beginsNow = from == null;
        reader = beginsNow ? EventStreamReader.fromRecent(members, LAST_PACKET, this) :
            EventStreamReader.impatient(members, from, this);
        guide = followers.guide(reader, leaderId);
    }

    /** Hands the reader to another thread until {@link #takeAhead}. */
    void readAhead(final EventFeed.Query query, final Executor threads, final Supplier<Ahead> reading) {
        aheadQuery = query;
        ahead = CompletableFuture.completedFuture(reading).thenApplyAsync(Supplier::get, threads).exceptionally(_ -> null);
    }

    /** Empty if it has passed events in vain, because it has failed or the query is another. It must then be closed. */
    Optional<Ahead> takeAhead(final EventFeed.Query query) {
        final EventFeed.Query read = aheadQuery;
        aheadQuery = null;
        if (read == null) {
            return Optional.of(Ahead.none());
        }
        final boolean fits = read.types().equals(query.types()) && read.limit() == query.limit();
        return fits ? Optional.ofNullable(ahead.join()) : Optional.empty();
    }

    /** Adds events to a page without blocking. Returns how many recorded events it has passed. */
    int poll(final EventFeed.Query query, final List<FeedEvent> page, final int leaderId, final long newestEvent) {
        types = query.types();
        events = page;
        try {
            final int count = reader.poll(Math.min(POLL_LIMIT, query.limit() - page.size()));
            guide.check(count, leaderId, newestEvent);
            return count;
        } finally {
            events = null;
        }
    }

    @Override
    public void onEvent(final DirectBuffer buffer, final int offset, final int length, final EventCheckpoint checkpoint) {
        if (beginsNow && reader.isPast()) {
            return;
        }
        final FeedEvent.Type type = adapter.type(buffer, offset);
        if (type != null && types.contains(type)) {
            events.add(adapter.convert(type, buffer, offset, checkpoint));
        }
    }

    /** Whether it knows its place in the stream, so that its cursor can be returned. */
    boolean hasPlace() {
        return !beginsNow || reader.hasReadPast() && !reader.checkpoint().isBeginning();
    }

    boolean isFollowing() {
        return reader.isFollowing();
    }

    /** Whether it has all events of its member, and the one with this sequence. */
    boolean isCurrent(final long eventSequence) {
        return reader.isCurrent() && reader.checkpoint().eventSequence() >= eventSequence;
    }

    String cursor() {
        return reader.checkpoint().cursor();
    }

    @Override
    public void close() {
        ahead.thenRun(reader::close);
    }
}
