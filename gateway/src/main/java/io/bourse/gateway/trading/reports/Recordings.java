package io.bourse.gateway.trading.reports;

import io.bourse.client.ClusterOperator.Leader;
import io.bourse.client.ClusterTransport;
import io.bourse.client.EventHandler;
import io.bourse.client.EventStreamReader;
import io.bourse.client.ReplayFollowers;
import io.bourse.wire.EventFrame;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/** Access to the members' recordings of the event stream, for reports that are no longer in memory. Thread-safe. */
public final class Recordings implements AutoCloseable {
    /** A distance from the end of the stream that reaches its oldest event. */
    static final long ALL = Long.MAX_VALUE / 2;

    private static final Logger LOG = LoggerFactory.getLogger(Recordings.class);
    /** Replays that run at the same time. */
    private static final int RUNNING_MAX = 2;
    /** Replays that run or wait. An account has at most one. */
    private static final int REPLAYS_MAX = 256;
    private static final int POLL_LIMIT = 1_024;
    private static final long SILENCE_NS_MAX = TimeUnit.SECONDS.toNanos(30);
    /** Members remove events only when new ones come. The oldest event is read again after this many events and this time. */
    private static final long RETENTION_CHECK_EVENTS = 100_000;
    private static final long RETENTION_CHECK_NS = TimeUnit.MINUTES.toNanos(1);

    private final ExecutorService threads =
        Executors.newFixedThreadPool(RUNNING_MAX, Thread.ofPlatform().daemon().name("report-replay-", 0).factory());
    private final Map<Long, ReportReplay> replays = new HashMap<>();
    private final ReplayFollowers followers = new ReplayFollowers();
    private final AtomicLong newestEvent = new AtomicLong();
    private final ClusterTransport cluster;
    private final Supplier<Optional<Leader>> leader;
    private volatile long retainedSinceNs;
    private volatile boolean isClosed;
    private long checkedEvent;
    private long checkedNs = System.nanoTime() - RETENTION_CHECK_NS;

    public Recordings(final ClusterTransport cluster, final Supplier<Optional<Leader>> leader) {
        this.cluster = cluster;
        this.leader = leader;
    }

    /** Called on the cluster agent's thread for each event of the stream. */
    public void onEvent(final long eventSequence, final long timeNs) {
        newestEvent.setRelease(eventSequence);
        if (retainedSinceNs == 0) {
            retainedSinceNs = timeNs;
        }
        if (eventSequence - checkedEvent > RETENTION_CHECK_EVENTS) {
            checkedEvent = eventSequence;
            if (System.nanoTime() - checkedNs >= RETENTION_CHECK_NS) {
                checkedNs = System.nanoTime();
                execute(() -> read(ALL, (buffer, offset, length, checkpoint) -> { }, count -> count > 0));
            }
        }
    }

    /** Sequence of the newest event that this gateway has received. */
    long newestEvent() {
        return newestEvent.get();
    }

    /** Time of the oldest event that is known to be recorded, in ns since the epoch. */
    public long retainedSinceNs() {
        return retainedSinceNs;
    }

    /** Starts a replay as soon as a thread is free. Returns false if there are too many, or if the account has one. */
    public synchronized boolean start(final long accountId, final ReportReplay replay) {
        final ReportReplay earlier = replays.get(accountId);
        if (earlier == null ? replays.size() >= REPLAYS_MAX : !earlier.isEnded()) {
            return false;
        }
        replays.put(accountId, replay);
        if (earlier == null) {
            execute(() -> run(accountId));
        }
        return true;
    }

    private void run(final long accountId) {
        final ReportReplay replay;
        synchronized (this) {
            replay = replays.get(accountId);
        }
        replay.run();
        synchronized (this) {
            if (!replays.remove(accountId, replay)) {
                // The account has a new replay, which waits behind those of other accounts.
                execute(() -> run(accountId));
            }
        }
    }

    private synchronized void execute(final Runnable task) {
        if (!isClosed) {
            threads.execute(task);
        }
    }

    /**
     * Reads events on the calling thread.
     *
     * @param distance from the end of the stream to the first event, in bytes
     * @param isDone   is given the number of events read so far. The handler may receive more events than it needs
     * @return false if no member has delivered the events
     */
    boolean read(final long distance, final EventHandler handler, final LongPredicate isDone) {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(1);
        final MutableLong count = new MutableLong();
        try (EventStreamReader reader = EventStreamReader.fromRecent(
            cluster, distance, (buffer, offset, length, checkpoint) -> {
                if (count.getAndIncrement() == 0 && distance == ALL) {
                    retainedSinceNs = EventFrame.timestampNs(buffer, offset);
                }
                handler.onEvent(buffer, offset, length, checkpoint);
            })) {
            final ReplayFollowers.Guide guide = followers.guide(reader, leaderId());
            long heardNs = System.nanoTime();
            while (!isDone.test(count.get())) {
                if (isClosed || System.nanoTime() - heardNs > SILENCE_NS_MAX) {
                    return false;
                }
                final int events = reader.poll(POLL_LIMIT);
                guide.check(events, leaderId(), newestEvent.get());
                heardNs = events > 0 ? System.nanoTime() : heardNs;
                // The media driver sleeps unless it is told of requests and of free room.
                cluster.signal();
                idle.idle(events);
            }
            return true;
        } catch (final RuntimeException failure) {
            LOG.warn("cannot read the recorded events: {}", failure.toString());
            return false;
        }
    }

    private int leaderId() {
        return leader.get().map(Leader::memberId).orElse(-1);
    }

    /** Waits for the threads, because they read the memory of the Aeron client, which is closed next. */
    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
            replays.values().forEach(ReportReplay::cancel);
        }
        threads.close();
    }
}
