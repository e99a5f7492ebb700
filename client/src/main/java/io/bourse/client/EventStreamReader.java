package io.bourse.client;

import io.aeron.Aeron;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.PrincipalKey;
import io.bourse.wire.EventFrame;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Reads the event stream of the cluster from a checkpoint on. Every event is delivered once and in order. Any member can
 * serve the stream: the recordings of the members are byte-identical, so after an error the reader continues at the same
 * position with another member. It checks sequence and chain hash of every event. Driven by one thread that calls
 * {@link #poll(int)}.
 */
public final class EventStreamReader implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(EventStreamReader.class);
    private static final long RETRY_DELAY_NS_MIN = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long RETRY_DELAY_NS_MAX = TimeUnit.SECONDS.toNanos(1);
    private static final long SILENCE_NS_MIN = TimeUnit.SECONDS.toNanos(3);
    private static final long SILENCE_NS_MAX = TimeUnit.SECONDS.toNanos(30);
    private static final long BEHIND_NS_MAX = TimeUnit.SECONDS.toNanos(3);
    private static final long DIVERGED_AFTER_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long REMOVED_AFTER_NS_MIN = TimeUnit.SECONDS.toNanos(2);
    /** How long a leader that sends the live feed may be unable to fill a gap. No response arrives in this time. */
    private static final long GAP_NS_MAX = TimeUnit.SECONDS.toNanos(3);
    /** Packets in one poll. Only skipped ones reach it, because the limit of events ends a poll earlier. */
    private static final int PACKETS_MAX = 1 << 16;
    private static final long LIVE_END = Aeron.NULL_VALUE;

    private final MemberEvents.Source members;
    private final EventCursor cursor;
    private final EventCheckpoint taken;
    private final long divergedAfterNs;
    private final long removedAfterNs;
    private final boolean[] hasRefused;
    private final boolean[] hasRemoved;

    /** Position from which the next member is read: start of the newest event taken, or {@link #LIVE_END}. */
    private long replayPosition;
    /** Bytes of events before the live end with which to begin. */
    private long recentLength;
    /** Position of the live end when reading began. */
    private long livePosition;
    /** Null for a reader without a session. */
    private LiveFeed feed;
    private boolean isLive;
    private MemberEvents member;
    private MemberEvents probe;
    private MemberEvents asked;
    private int memberId;
    private int probeMemberId;
    private int leaderId = Aeron.NULL_VALUE;
    private long nextAttemptNs;
    private long retryDelayNs = RETRY_DELAY_NS_MIN;
    private long lastEventNs;
    private long silenceNs = SILENCE_NS_MIN;
    private long silenceNsMax = SILENCE_NS_MAX;
    private long refusedSinceNs;
    private long refusedEndPosition = Long.MIN_VALUE;
    private long knownEndPosition;
    private long behindSinceNs;
    private long readyCount;
    private boolean isBehind;
    private boolean isClosed;

    /** Reads from the event after {@code from} on; null for the live end. The key authenticates the reader to the members. */
    public EventStreamReader(
        final Aeron aeron, final ClusterEndpoints endpoints, final PrincipalKey key, final EventCheckpoint from,
        final EventHandler handler) {
        this(aeron, endpoints, key, from, handler, DIVERGED_AFTER_NS);
    }

    EventStreamReader(
        final Aeron aeron, final ClusterEndpoints endpoints, final PrincipalKey key, final EventCheckpoint from,
        final EventHandler handler, final long divergedAfterNs) {
        this(ArchiveEvents.source(aeron, endpoints, key), from, handler, divergedAfterNs, divergedAfterNs);
    }

    private EventStreamReader(
        final MemberEvents.Source members, final EventCheckpoint from, final EventHandler handler, final long divergedAfterNs,
        final long removedAfterNs) {
        this.members = members;
        this.taken = from == null ? new EventCheckpoint() : from.copy();
        this.cursor = new EventCursor(taken, handler);
        this.divergedAfterNs = divergedAfterNs;
        this.removedAfterNs = removedAfterNs;
        this.hasRefused = new boolean[members.memberCount()];
        this.hasRemoved = new boolean[members.memberCount()];
        this.memberId = ThreadLocalRandom.current().nextInt(members.memberCount());
        this.replayPosition = from == null ? LIVE_END : taken.isBeginning() ? 0 : taken.startPosition();
        final long nowNs = System.nanoTime();
        this.nextAttemptNs = nowNs;
        this.lastEventNs = nowNs;
    }

    /** Creates a reader that begins at the live end of the stream. */
    public static EventStreamReader fromLiveEnd(
        final Aeron aeron, final ClusterEndpoints endpoints, final PrincipalKey key, final EventHandler handler) {
        return new EventStreamReader(aeron, endpoints, key, null, handler);
    }

    /**
     * Creates a reader that begins shortly before the live end: with the last {@code recentLength} bytes of events and up to
     * one packet more, or with as many as there are. {@link #isPast()} distinguishes them from new events.
     */
    public static EventStreamReader fromRecent(
        final Aeron aeron, final ClusterEndpoints endpoints, final PrincipalKey key, final long recentLength,
        final EventHandler handler) {
        return fromRecent(ArchiveEvents.source(aeron, endpoints, key), recentLength, handler);
    }

    /** The same through any transport. */
    public static EventStreamReader fromRecent(
        final MemberEvents.Source members, final long recentLength, final EventHandler handler) {
        final EventStreamReader reader = new EventStreamReader(members, null, handler, DIVERGED_AFTER_NS, DIVERGED_AFTER_NS);
        reader.recentLength = recentLength;
        return reader;
    }

    /**
     * Creates a reader for a consumer that can do without the events after {@code from}. If they are no longer available, it
     * throws {@link EventsRemovedException} after a short time instead of waiting for another member that may have them.
     */
    public static EventStreamReader impatient(
        final Aeron aeron, final ClusterEndpoints endpoints, final PrincipalKey key, final EventCheckpoint from,
        final EventHandler handler) {
        return impatient(ArchiveEvents.source(aeron, endpoints, key), from, handler);
    }

    /** The same through any transport. */
    public static EventStreamReader impatient(
        final MemberEvents.Source members, final EventCheckpoint from, final EventHandler handler) {
        return new EventStreamReader(members, from, handler, DIVERGED_AFTER_NS, REMOVED_AFTER_NS_MIN);
    }

    /**
     * Performs all work that does not block: connects, reads events, changes the member. Exceptions of the handler are
     * rethrown; the event then counts as not taken and is delivered again by the next call.
     *
     * @param limit maximum number of events to deliver
     * @return the number of events delivered
     * @throws EventStreamDivergedException if no member has the history of the checkpoint
     * @throws EventsRemovedException       if the members have this history, but have removed the events after the checkpoint
     */
    public int poll(final int limit) {
        if (isClosed) {
            throw new IllegalStateException("reader is closed");
        }
        final long nowNs = System.nanoTime();
        if (feed != null) {
            chooseSource(nowNs);
        }
        if (isLive) {
            return takeLive(limit);
        }
        if (member == null) {
            if (nowNs - nextAttemptNs < 0) {
                return 0;
            }
            cursor.onReplay();
            replayPosition = taken.isBeginning() ? replayPosition : taken.startPosition();
            member = members.events(memberId, replayPosition);
        }
        member.poll(nowNs);
        int count = 0;
        if (member.state() == MemberEvents.State.READY) {
            onReady(nowNs);
        } else if (member.state() == MemberEvents.State.FOLLOWING) {
            count = follow(limit, nowNs);
        }
        if (member.state() == MemberEvents.State.FAILED) {
            if (!taken.isBeginning() && member.isPlaceUnknown()) {
                // An event began at this position when it was taken. A member without one there has another history.
                refuse(nowNs, member.failure(), false);
            }
            changeMember(nowNs);
        }
        return count;
    }

    /** Makes the reader take its events from a live feed. It then reads a recording only for what the feed lacks. */
    public EventStreamReader preferring(final LiveFeed liveFeed) {
        feed = liveFeed;
        return this;
    }

    /** Whether the last poll has read the live feed. */
    public boolean isLive() {
        return isLive;
    }

    /** Whether new events would be delivered now. */
    public boolean isFollowing() {
        return isLive || member != null && member.state() == MemberEvents.State.FOLLOWING && !member.hasReplayEnded() &&
            (cursor.isVerified() || taken.isBeginning());
    }

    /**
     * Whether all events have been taken that the member had when it was last asked, which happens twice a second, and no other
     * member is known to have more.
     */
    public boolean isCurrent() {
        return isLive || isFollowing() && !isBehind && taken.nextPosition() >= member.endPosition();
    }

    /** Asks a member where its events end. To be called until it returns another value than -1. */
    long pollEndPosition(final int askedId) {
        if (asked == null) {
            asked = members.events(askedId, LIVE_END);
        }
        asked.poll(System.nanoTime());
        if (asked.state() != MemberEvents.State.READY && asked.state() != MemberEvents.State.FAILED) {
            return Aeron.NULL_VALUE;
        }
        final long endPosition = asked.endPosition();
        asked.close();
        asked = null;
        return endPosition;
    }

    /** Whether the events before a position have been taken. */
    boolean hasTaken(final long position) {
        return taken.nextPosition() >= position;
    }

    /** Asks another member every 3 s while there are no events, instead of less and less often. */
    EventStreamReader probingOften() {
        silenceNsMax = SILENCE_NS_MIN;
        return this;
    }

    int memberCount() {
        return members.memberCount();
    }

    /** Whether a member has been asked, and still has to begin its replay or to deliver the event with this sequence. */
    boolean awaitsMember(final long eventSequence) {
        return member != null && (!isFollowing() || taken.eventSequence() < eventSequence);
    }

    /** A number that changes whenever a member describes its recording or sends a packet. */
    long headway() {
        return readyCount + (member != null && member.state() == MemberEvents.State.FOLLOWING ? member.position() : 0);
    }

    /**
     * Moves the reader away from a new leader, because a follower has more time to serve it. It does so once: if that fails, it
     * stays with any member that responds.
     *
     * @param newLeaderId -1 if it is unknown
     */
    public void onLeader(final int newLeaderId) {
        if (newLeaderId == leaderId || newLeaderId == Aeron.NULL_VALUE || isLive || !isFollowing()) {
            return;
        }
        leaderId = newLeaderId;
        if (memberId == leaderId && members.memberCount() > 1) {
            member.fail("member " + leaderId + " leads");
            changeMember(System.nanoTime());
            nextAttemptNs = System.nanoTime();
        }
    }

    /** Whether the past events with which {@link #fromRecent} begins have all been taken. */
    public boolean hasReadPast() {
        return replayPosition != LIVE_END && Math.max(taken.nextPosition(), replayPosition) >= livePosition;
    }

    /** For the handler: whether the current event is one of the past events with which {@link #fromRecent} begins. */
    public boolean isPast() {
        return cursor.packetPosition() < livePosition;
    }

    /** Id of the member that is being read from or connected to. */
    public int memberId() {
        return memberId;
    }

    /** A copy of the checkpoint after the newest event taken. */
    public EventCheckpoint checkpoint() {
        return taken.copy();
    }

    @Override
    public void close() {
        isClosed = true;
        CloseHelper.quietCloseAll(asked, probe, member);
        asked = null;
        probe = null;
        member = null;
    }

    private void onReady(final long nowNs) {
        readyCount++;
        if (member.oldestStartPosition() == Aeron.NULL_VALUE) {
            member.fail("it has no events yet");
        } else if (member.endPosition() == Aeron.NULL_VALUE) {
            hasRemoved[memberId] = true;
            refuse(nowNs, "its history begins at position=" + member.oldestStartPosition() + ", after " + replayPosition,
                false);
        } else if (replayPosition == LIVE_END) {
            livePosition = member.endPosition();
            cursor.skipThrough(livePosition - recentLength);
            // Every term begins with a new frame, so a replay can start there.
            replayPosition = recentLength == 0 ? livePosition : Math.max(
                member.startPosition(), livePosition - recentLength & -EventFrame.TERM_LENGTH);
            member.replayFrom(replayPosition, nowNs);
        } else if (member.endPosition() < position()) {
            refuse(nowNs, "its events end at position=" + member.endPosition() + ", before " + taken.nextPosition(), true);
        } else {
            member.replayFrom(replayPosition, nowNs);
        }
    }

    private long position() {
        return taken.isBeginning() ? replayPosition : taken.nextPosition();
    }

    /** A gap is read from the leader, which is sure to have it. A leader that has fallen silent is asked last. */
    private void chooseSource(final long nowNs) {
        final boolean wasLive = isLive;
        isLive = feed.continuesAt(position(), nowNs);
        if (isLive != wasLive) {
            LOGGER.info("events: {} the live feed at position {}", isLive ? "joining" : "leaving", position());
            onProgress(nowNs);
            turnTo((feed.leaderId() + 1) % members.memberCount(), nowNs);
            leaderId = Aeron.NULL_VALUE;
        }
        if (feed.isActive(nowNs) && feed.leaderId() != leaderId) {
            leaderId = feed.leaderId();
            turnTo(leaderId, nowNs);
        }
    }

    /** Continues with this member at the next poll. */
    void turnTo(final int nextMemberId, final long nowNs) {
        closeMember();
        memberId = nextMemberId;
        nextAttemptNs = nowNs;
    }

    private int takeLive(final int limit) {
        cursor.onLiveFeed();
        cursor.beginPoll(limit);
        feed.poll(position(), cursor, Integer.MAX_VALUE);
        cursor.rethrowHandlerFailure();
        if (cursor.mismatch() != null) {
            close();
            throw new EventStreamDivergedException("the leader has another history: " + cursor.mismatch());
        }
        return cursor.count();
    }

    private int follow(final int limit, final long nowNs) {
        cursor.beginPoll(limit);
        member.pollPackets(cursor, PACKETS_MAX);
        final int handedOver = cursor.count();
        if (handedOver > 0) {
            onProgress(nowNs);
        }
        retryDelayNs = cursor.isVerified() ? RETRY_DELAY_NS_MIN : retryDelayNs;
        cursor.rethrowHandlerFailure();
        if (cursor.mismatch() != null) {
            refuse(nowNs, cursor.mismatch(), false);
        } else if (handedOver == 0) {
            if (member.hasReplayEnded()) {
                member.fail("its events stopped");
            } else {
                watchSilence(nowNs, member.position());
            }
        }
        return handedOver;
    }

    private void onProgress(final long nowNs) {
        lastEventNs = nowNs;
        silenceNs = SILENCE_NS_MIN;
        retryDelayNs = RETRY_DELAY_NS_MIN;
        isBehind = false;
        refusedEndPosition = Long.MIN_VALUE;
        Arrays.fill(hasRefused, false);
        Arrays.fill(hasRemoved, false);
        closeProbe();
    }

    /** Without new events, the exchange is idle or the member is cut off. The recordings of the other members show which. */
    private void watchSilence(final long nowNs, final long position) {
        knownEndPosition = Math.max(knownEndPosition, member.endPosition());
        if (knownEndPosition > position) {
            if (!isBehind) {
                isBehind = true;
                behindSinceNs = nowNs;
            } else if (nowNs - behindSinceNs > BEHIND_NS_MAX) {
                member.fail("there are events up to position=" + knownEndPosition + ", but it sends none after " + position);
            }
            return;
        }
        isBehind = false;
        if (probe != null) {
            probe.poll(nowNs);
            if (probe.state() == MemberEvents.State.READY || probe.state() == MemberEvents.State.FAILED) {
                knownEndPosition = Math.max(knownEndPosition, probe.endPosition());
                lastEventNs = nowNs;
                silenceNs = Math.min(2 * silenceNs, silenceNsMax);
                closeProbe();
            }
        } else if (members.memberCount() > 1 && nowNs - lastEventNs > silenceNs) {
            probeMemberId = (probeMemberId + 1) % members.memberCount();
            if (probeMemberId != memberId) {
                probe = members.events(probeMemberId, LIVE_END);
            }
        }
    }

    private void closeProbe() {
        if (probe != null) {
            probe.close();
            probe = null;
        }
    }

    /**
     * Records that the member cannot continue from the checkpoint. This is final only if a majority of members says so for a
     * long time and none of them catches up.
     */
    private void refuse(final long nowNs, final String reason, final boolean isBehindOnly) {
        hasRefused[memberId] = true;
        final int refusedCount = count(hasRefused);
        final int removedCount = count(hasRemoved);
        if (refusedEndPosition == Long.MIN_VALUE || isBehindOnly && member.endPosition() > refusedEndPosition) {
            refusedSinceNs = nowNs;
            refusedEndPosition = member.endPosition();
        }
        final String verdict = "member " + memberId + ": " + reason;
        member.fail(reason);
        final boolean isLeader = feed != null && memberId == feed.leaderId();
        if (isLeader && Math.min(feed.activeForNs(nowNs), nowNs - refusedSinceNs) > GAP_NS_MAX) {
            close();
            throw new EventStreamDivergedException("the leader cannot continue after " + taken + "; " + verdict);
        }
        if (2 * removedCount > hasRemoved.length && nowNs - refusedSinceNs > removedAfterNs) {
            close();
            throw new EventsRemovedException("the members have removed the events after " + taken + "; " + verdict);
        }
        if (2 * refusedCount > hasRefused.length && nowNs - refusedSinceNs > divergedAfterNs) {
            close();
            throw new EventStreamDivergedException("no member can continue after " + taken + "; " + verdict);
        }
    }

    private static int count(final boolean[] members) {
        int count = 0;
        for (final boolean isSo : members) {
            count += isSo ? 1 : 0;
        }
        return count;
    }

    private void closeMember() {
        CloseHelper.close(member);
        member = null;
        closeProbe();
        isBehind = false;
        knownEndPosition = 0;
    }

    private void changeMember(final long nowNs) {
        LOGGER.info("events: leaving member {}: {}", memberId, member.failure());
        closeMember();
        memberId = (memberId + 1) % members.memberCount();
        nextAttemptNs = nowNs + retryDelayNs;
        retryDelayNs = Math.min(2 * retryDelayNs, RETRY_DELAY_NS_MAX);
        lastEventNs = nowNs;
        silenceNs = SILENCE_NS_MIN;
    }
}
