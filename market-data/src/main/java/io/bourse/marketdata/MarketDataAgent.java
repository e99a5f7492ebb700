package io.bourse.marketdata;

import io.bourse.client.EventSource;
import io.bourse.client.EventStreamDivergedException;
import io.bourse.client.EventsRemovedException;
import io.bourse.client.WritePacer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;
import org.redisson.client.RedisException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Reads the event stream and updates Redis. Each write compares the checkpoint in Redis with the one this process wrote
 * last and replaces it in the same step. This detects a Redis that was flushed, restored or replaced, prevents duplicate
 * updates, and lets only one of several processes write while the others stand by.
 */
final class MarketDataAgent implements Agent {
    /** Maximum number of events per duty cycle. */
    static final int POLL_EVENTS_MAX = 1_000;
    /** Number of events at which a write no longer waits for the {@link WritePacer}. */
    static final int FULL_BATCH_EVENTS = 20_000;
    /** Longest interval between writes under load. */
    static final long WRITE_INTERVAL_NS_MAX = 100_000_000L;
    /** Interval at which an idle process checks that Redis still holds what it wrote. */
    static final long CHECK_INTERVAL_NS = 4_000_000_000L;
    /** Interval at which a standby process checks whether the active one still writes. */
    static final long STANDBY_LOOK_NS = 500_000_000L;
    /** A standby process takes over after Redis was behind its view, or the active process was silent, for this long. */
    static final long TAKEOVER_NS = 3_000_000_000L;
    /** Heartbeat interval of the active process while it has nothing to write. */
    static final long BEAT_NS = 1_000_000_000L;
    /** Without events, a minute ends this long after its end by the system clock. */
    static final long MINUTE_GRACE_MS = 2_000;
    /** How long the first write waits for {@link PastTrades}. Books must not depend on PostgreSQL. */
    static final long PAST_WAIT_NS = 5_000_000_000L;
    /** Initial delay after an error; it doubles with each further error. */
    static final long BACK_OFF_MIN_NS = 100_000_000L;
    /** Maximum delay after an error. */
    static final long BACK_OFF_MAX_NS = 2_000_000_000L;

    /** A shorter pause before the next write is not worth telling the readers. */
    private static final long QUIET_MS_MIN = 2;

    private static final Logger LOGGER = LoggerFactory.getLogger(MarketDataAgent.class);

    private enum State { RESTORE, REBUILD, REWRITE, FOLLOW, STANDBY }

    private final EventSource.Opener source;
    private final RedisStore store;
    private final PastTrades pastTrades;
    private final EpochClock epochClock;
    private final NanoClock nanoClock;
    private final WritePacer pacer = new WritePacer(WRITE_INTERVAL_NS_MAX);
    private State state = State.RESTORE;
    private PublicView view = new PublicView();
    private ViewWriter writer;
    private EventSource feed;
    private Future<Map<Integer, PastTrades.Past>> past;
    private StoredCheckpoint written;
    private String writtenText = "";
    private StoredCheckpoint inFlight;
    private RedisBatch inFlightBatch;
    private boolean isSeizing;
    private boolean isTakingOver;
    private long knownBeats;
    private long beatNs;
    private long sizesNs;
    /** Readers were promised that nothing is written before this time. */
    private long quietUntilNs;
    private boolean isRestored;
    /** The event after which the stream was unusable last time; -1 if it never was. */
    private long unusableAfter = -1;
    /** The highest such event. A view that waits for a snapshot has not got as far. */
    private long furthestUsable;
    private long stateSinceNs;
    private long lastLookNs;
    private long retryAtNs;
    private long backOffNs;
    private volatile boolean isCheckWanted;

    MarketDataAgent(
        final EventSource.Opener source, final RedisStore store, final PastTrades pastTrades, final EpochClock epochClock,
        final NanoClock nanoClock) {
        this.source = source;
        this.store = store;
        this.pastTrades = pastTrades;
        this.epochClock = epochClock;
        this.nanoClock = nanoClock;
        retryAtNs = nanoClock.nanoTime();
        sizesNs = retryAtNs;
        quietUntilNs = retryAtNs;
    }

    @Override
    public int doWork() {
        final long nowNs = nanoClock.nanoTime();
        if (nowNs - retryAtNs < 0) {
            return 0;
        }
        try {
            final int work = switch (state) {
                case RESTORE -> restore(nowNs);
                case REBUILD -> rebuild(nowNs);
                case REWRITE -> rewrite(nowNs);
                case FOLLOW -> follow(nowNs);
                case STANDBY -> standBy(nowNs);
            };
            if (backOffNs != 0) {
                backOffNs = 0;
                LOGGER.info("market data goes on, state={} event={}", state, view.eventSequence());
            }
            return work;
        } catch (final RedisException e) {
            backOff(nowNs, "Redis does not respond", e);
            return 0;
        } catch (final EventsRemovedException e) {
            onEventsRemoved(nowNs, e);
            return 0;
        } catch (final InconsistentEventsException | EventStreamDivergedException e) {
            onUnusableEvents(nowNs, e);
            return 0;
        } catch (final AgentTerminationException e) {
            throw e;
        } catch (final RuntimeException e) {
            closeFeed();
            if (view.isAwaitingSnapshot()) {
                // It has no checkpoint, and would count its trades twice.
                useView(PublicView.fromNextSnapshot(), nowNs);
            }
            backOff(nowNs, "cannot go on", e);
            return 0;
        }
    }

    @Override
    public void onClose() {
        closeFeed();
        cancelPast();
        store.close();
    }

    @Override
    public String roleName() {
        return "market-data";
    }

    /** Requests a check of Redis as soon as possible. Thread-safe. */
    void onRedisConnected() {
        isCheckWanted = true;
    }

    private int restore(final long nowNs) {
        final boolean isStored = StoredCheckpoint.parse(store.checkpointText()) != null;
        try {
            final PublicView stored = new ViewLoader(store).load();
            if (stored == null) {
                LOGGER.info("another market-data process writes to this Redis, reads all events from the first");
                begin(false, nowNs);
            } else {
                useView(stored, nowNs);
                written = view.checkpoint();
                writtenText = written.text();
                isRestored = true;
                // The previous writer may have made a promise.
                quietUntilNs = nanoClock.nanoTime() + TimeUnit.MILLISECONDS.toNanos(store.quietMs());
                LOGGER.info("restored from Redis, goes on after event {}", view.eventSequence());
                enter(State.FOLLOW, nowNs);
            }
        } catch (final MarketDataException e) {
            LOGGER.info("reads all events from the first: {}", e.getMessage());
            // A checkpoint with damaged data must be overwritten even if it is not behind this view.
            begin(isStored, nowNs);
        }
        return 1;
    }

    private void begin(final boolean isStoredUseless, final long nowNs) {
        begin(new PublicView(), isStoredUseless, nowNs);
    }

    private void begin(final PublicView emptyView, final boolean isStoredUseless, final long nowNs) {
        useView(emptyView, nowNs);
        isRestored = false;
        isSeizing = isStoredUseless;
        enter(State.REBUILD, nowNs);
    }

    private void useView(final PublicView newView, final long nowNs) {
        closeFeed();
        cancelPast();
        view = newView;
        writer = new ViewWriter(view, nowNs);
        inFlight = null;
        inFlightBatch = null;
    }

    private int rebuild(final long nowNs) {
        final int events = poll();
        view.clearChanges();
        if (view.isAwaitingSnapshot()) {
            return events;
        }
        // Write only when the view is current: readers that have seen newer books must not receive older ones.
        if (!view.isAtBoundary() || view.eventSequence() == 0 || !feed.isCurrent()) {
            return events;
        }
        if (view.lastMissedEvent() > 0 && past == null) {
            past = pastTrades.read(view);
            stateSinceNs = nowNs;
        }
        if (past == null || addPast()) {
            enter(State.REWRITE, nowNs);
        } else if (nowNs - stateSinceNs >= PAST_WAIT_NS) {
            LOGGER.warn("tickers and newest trades are incomplete until PostgreSQL has event {}", view.lastMissedEvent());
            enter(State.REWRITE, nowNs);
        }
        return events;
    }

    /** Adds the earlier trades to the view if they have just arrived. */
    private boolean addPast() {
        if (past == null || !past.isDone()) {
            return false;
        }
        view.prepend(past.resultNow());
        past = null;
        return true;
    }

    private void cancelPast() {
        if (past != null) {
            past.cancel(true);
            past = null;
        }
    }

    private int rewrite(final long nowNs) {
        // The earlier trades may have arrived while this process stood by.
        addPast();
        final String expected = store.checkpointText();
        final StoredCheckpoint there = StoredCheckpoint.parse(expected);
        final StoredCheckpoint mine = view.checkpoint();
        final String text = mine.text();
        final boolean isDeserted = isTakingOver && expected.equals(text);
        isTakingOver = false;
        if (!isSeizing && !isDeserted && there != null && !there.isBehind(mine)) {
            standByFor(there, expected, nowNs);
            return 1;
        }
        final String stored = new ViewRewriter(store, view, writer).rewrite(expected, text);
        isSeizing = false;
        if (stored.equals(text)) {
            written = mine;
            writtenText = text;
            LOGGER.info("wrote everything to Redis, current to event {}", view.eventSequence());
            enter(State.FOLLOW, nowNs);
        } else {
            standByFor(StoredCheckpoint.parse(stored), stored, nowNs);
        }
        return 1;
    }

    private int follow(final long nowNs) {
        if (inFlight != null) {
            return send(nowNs);
        }
        final boolean isQuiet = nowNs - quietUntilNs < 0;
        if (isQuiet && unwrittenEvents() >= FULL_BATCH_EVENTS) {
            return 0;
        }
        final int events = poll();
        if (isQuiet || !view.isAtBoundary()) {
            return events;
        }
        if (events == 0 && feed.isFollowing()) {
            view.advanceTo(epochClock.time() - MINUTE_GRACE_MS);
        }
        if (writer.isTooMuch()) {
            LOGGER.warn("one command made too many trades to publish individually, event={}", view.eventSequence());
        }
        if (addPast() || writer.isTooMuch()) {
            isSeizing = true;
            enter(State.REWRITE, nowNs);
            return 1;
        }
        final long unwrittenEvents = unwrittenEvents();
        if (unwrittenEvents < FULL_BATCH_EVENTS && !pacer.isDue(nowNs)) {
            return events;
        }
        final boolean isNewer = unwrittenEvents != 0 || view.openMinuteMs() != written.minuteMs();
        if (isNewer || writer.isUpdateDue(nowNs)) {
            inFlight = view.checkpoint();
            inFlightBatch = writer.takeChanges(nowNs);
            return send(nowNs) + events;
        }
        if (nowNs - beatNs >= BEAT_NS && feed.isFollowing()) {
            beatNs = nowNs;
            store.beat();
            checkSizes(nowNs);
        }
        if (isCheckWanted || nowNs - lastLookNs >= CHECK_INTERVAL_NS) {
            isCheckWanted = false;
            lastLookNs = nowNs;
            final String stored = store.checkpointText();
            if (!stored.equals(writtenText)) {
                onOtherCheckpoint(stored, nowNs);
            }
        }
        return events;
    }

    private long unwrittenEvents() {
        return view.eventSequence() - written.event().eventSequence();
    }

    private int send(final long nowNs) {
        final boolean isCatchingUp = unwrittenEvents() >= FULL_BATCH_EVENTS / 2;
        // After a failed call it is unknown whether the batch took effect. Sending it again is safe and returns the result.
        final String next = inFlight.text();
        final String stored = store.commit(writtenText, next, inFlightBatch);
        final long endedNs = nanoClock.nanoTime();
        pacer.onWrite(nowNs, endedNs);
        lastLookNs = nowNs;
        if (stored.equals(next)) {
            written = inFlight;
            writtenText = next;
            beatNs = nowNs;
        }
        inFlight = null;
        inFlightBatch = null;
        if (stored.equals(next)) {
            checkSizes(nowNs);
        } else {
            onOtherCheckpoint(stored, nowNs);
        }
        if (state == State.FOLLOW && !isCatchingUp) {
            promiseQuiet(endedNs - nowNs);
        }
        return 1;
    }

    /** Tells readers of the pause that the pacer makes anyway, less the time that telling them may take. */
    private void promiseQuiet(final long writeNs) {
        final long quietMs = TimeUnit.NANOSECONDS.toMillis(pacer.leftNs(nanoClock.nanoTime()) - writeNs);
        if (quietMs >= QUIET_MS_MIN) {
            store.promiseQuiet(quietMs);
            quietUntilNs = nanoClock.nanoTime() + TimeUnit.MILLISECONDS.toNanos(quietMs);
        }
    }

    /** A Redis that evicts keys keeps the checkpoint, which is used most, and loses a part of a book. */
    private void checkSizes(final long nowNs) {
        if (nowNs - sizesNs < BEAT_NS) {
            return;
        }
        sizesNs = nowNs;
        final String key = store.firstShortKey(writer.sizes());
        if (!key.isEmpty() && store.checkpointText().equals(writtenText)) {
            LOGGER.error("Redis has lost {}, everything is written again; its maxmemory-policy must be noeviction", key);
            isSeizing = true;
            enter(State.REWRITE, nowNs);
        }
    }

    private void onOtherCheckpoint(final String stored, final long nowNs) {
        final StoredCheckpoint there = StoredCheckpoint.parse(stored);
        if (StoredCheckpoint.isRequest(stored)) {
            LOGGER.info("reads all events from the first, as requested");
            begin(true, nowNs);
            // Tells the requester that a process is at work. There is no other heartbeat until the end.
            store.beat();
        } else if (there == null && StoredCheckpoint.isRebuilding(stored) || there != null && !there.isBehind(written)) {
            standByFor(there, stored, nowNs);
        } else {
            LOGGER.warn("Redis held \"{}\" and holds \"{}\" now: it lost data, everything is written again",
                writtenText, stored);
            enter(State.REWRITE, nowNs);
        }
    }

    private void standByFor(final StoredCheckpoint there, final String stored, final long nowNs) {
        LOGGER.info("another market-data process writes to this Redis (\"{}\"): stands by", stored);
        written = there;
        writtenText = stored;
        lastLookNs = nowNs;
        enter(State.STANDBY, nowNs);
    }

    private int standBy(final long nowNs) {
        final int events = poll();
        view.clearChanges();
        if (!view.isAtBoundary() || nowNs - lastLookNs < STANDBY_LOOK_NS) {
            return events;
        }
        lastLookNs = nowNs;
        final String stored = store.checkpointText();
        final long beats = store.beats();
        final boolean isMoving = !stored.equals(writtenText);
        writtenText = stored;
        written = StoredCheckpoint.parse(stored);
        if (isMoving || beats != knownBeats) {
            knownBeats = beats;
            beatNs = nowNs;
        }
        if (isMoving || written != null && !written.isBehind(view.checkpoint())) {
            stateSinceNs = nowNs;
        }
        if (nowNs - stateSinceNs >= TAKEOVER_NS || nowNs - beatNs >= TAKEOVER_NS && feed.isFollowing()) {
            takeOver(nowNs);
        }
        return events;
    }

    /** Takes over unless Redis is ahead of this view. */
    private void takeOver(final long nowNs) {
        view.advanceTo(epochClock.time() - MINUTE_GRACE_MS);
        if (written == null || !view.checkpoint().isBehind(written)) {
            LOGGER.warn("nobody writes to Redis behind \"{}\": takes over", writtenText);
            isTakingOver = true;
            enter(State.REWRITE, nowNs);
        }
    }

    private int poll() {
        if (feed == null) {
            feed = source.open(view.isAwaitingSnapshot() ? null : view.checkpoint().event(), view);
        }
        feed.wantMarketSnapshot(view.isAwaitingSnapshot());
        if (state == State.FOLLOW) {
            feed.confirm(written.event().nextPosition());
        }
        return feed.poll(POLL_EVENTS_MAX);
    }

    private void enter(final State newState, final long nowNs) {
        state = newState;
        stateSinceNs = nowNs;
        lastLookNs = nowNs;
        beatNs = nowNs;
    }

    /**
     * The events do not continue the restored state: Redis holds wrong data or a history that the cluster has discarded.
     * Redis is only a copy, so everything is read again from the first event. If the events are inconsistent even then,
     * the agent stops.
     */
    private void onUnusableEvents(final long nowNs, final RuntimeException error) {
        if (!isRestored && view.eventSequence() == unusableAfter) {
            withdrawStoredView();
            throw new AgentTerminationException("stopped after event " + unusableAfter + ", nothing is skipped: " +
                error.getMessage() + ". Start the version that the members run; if the versions match, run ./bourse check " +
                "members");
        }
        unusableAfter = view.eventSequence();
        furthestUsable = Math.max(furthestUsable, unusableAfter);
        LOGGER.warn("the events do not match the stored state, reads all from the first: {}", error.getMessage());
        begin(true, nowNs);
    }

    /** Makes readers refuse the data, which will not be updated, unless another process has got further. */
    private void withdrawStoredView() {
        try {
            final String stored = store.checkpointText();
            final StoredCheckpoint there = StoredCheckpoint.parse(stored);
            if (there != null && there.event().eventSequence() <= furthestUsable) {
                final RedisBatch batch = new RedisBatch();
                ViewWriter.publish(batch, RedisKeys.RESET_STREAM, "{\"e\":\"reset\"}");
                store.commit(stored, StoredCheckpoint.requestText(unusableAfter), batch);
            }
        } catch (final RedisException e) {
            LOGGER.warn("cannot mark the data in Redis as stale; the next start tries again: {}", e.toString());
        }
    }

    /** The required events were removed. Books come from the engine, trades from later events and PostgreSQL. */
    private void onEventsRemoved(final long nowNs, final EventsRemovedException error) {
        LOGGER.warn("begins with a snapshot of the market and the trades that members still have: {}", error.getMessage());
        begin(PublicView.fromNextSnapshot(), isSeizing || isRestored, nowNs);
    }

    private void backOff(final long nowNs, final String what, final RuntimeException error) {
        if (backOffNs == 0) {
            LOGGER.warn("{}, retrying until it works, state={} event={}: {}",
                what, state, view.eventSequence(), error.toString());
        }
        backOffNs = Math.min(Math.max(backOffNs * 2, BACK_OFF_MIN_NS), BACK_OFF_MAX_NS);
        // Uses the current time because the attempt itself may have taken long.
        retryAtNs = nanoClock.nanoTime() + backOffNs;
    }

    private void closeFeed() {
        if (feed != null) {
            feed.close();
            feed = null;
        }
    }
}
