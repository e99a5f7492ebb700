package io.bourse.simulator.cluster;

import io.aeron.cluster.client.EgressListener;
import io.bourse.client.ClusterTransport;
import io.bourse.client.LogSession;
import io.bourse.client.MemberEvents;
import io.bourse.media.Core;
import io.bourse.media.WakeableIdleStrategy;
import io.bourse.simulator.host.Host;
import io.bourse.simulator.host.Scheduler;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The way from one process to the members. It can be cut, and its replays can be slow. */
public final class Transport implements ClusterTransport {
    /** The longest sleep of an agent without input. */
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(25);
    private static final long SHORT_IDLE_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final double LIVE_LOSS_SHARE = 0.2;
    /** The simulated books are small. They take several pieces all the same, so that orders and faults come between them. */
    private static final int PIECE_ENTRIES_MAX = 3;

    private final List<Sleeper> sleepers = new ArrayList<>();
    private final ReplicatedLog log;
    private final Host host;
    private final String principal;
    private int cutCount;
    private long cutSinceNs;
    private long replayDelayNs;
    private long stepCount;

    /** Creates the transport of a process that has authenticated itself as a principal, such as {@code gw-1}. */
    public Transport(final ReplicatedLog log, final Host host, final String principal) {
        this.log = log;
        this.host = host;
        this.principal = principal;
    }

    /** Cuts the process off from all members. Returns the action that ends this. */
    public Runnable cut() {
        cutSinceNs = cutCount == 0 ? host.scheduler().nowNs() : cutSinceNs;
        cutCount++;
        return () -> cutCount--;
    }

    /** Drops packets of the live feed, and delays the recorded events. Returns the action that ends this. */
    public Runnable delayReplays(final long delayNs) {
        replayDelayNs += delayNs;
        return () -> replayDelayNs -= delayNs;
    }

    @Override
    public int pieceEntriesMax() {
        return PIECE_ENTRIES_MAX;
    }

    @Override
    public int memberCount() {
        return ReplicatedLog.MEMBER_COUNT;
    }

    @Override
    public MemberEvents events(final int memberId, final long wantedPosition) {
        return new Replay(this, log.members().get(memberId), log.events());
    }

    @Override
    public LogSession connect(final EgressListener listener, final long timeoutNs) {
        return new Session(this, log, principal, listener, timeoutNs);
    }

    @Override
    public WakeableIdleStrategy idleStrategy(final Core core) {
        sleepers.add(new Sleeper());
        return sleepers.getLast();
    }

    @Override
    public void signal() {
        sleepers.forEach(Sleeper::wake);
    }

    Scheduler scheduler() {
        return host.scheduler();
    }

    boolean isCut() {
        return cutCount > 0;
    }

    /** How long the process has been cut off; 0 if it is not. */
    long cutForNs() {
        return isCut() ? host.scheduler().nowNs() - cutSinceNs : 0;
    }

    long replayDelayNs() {
        return replayDelayNs;
    }

    boolean losesLivePacket() {
        return replayDelayNs > 0 && scheduler().chance(LIVE_LOSS_SHARE);
    }

    boolean isKilled() {
        return host.isKilled();
    }

    private final class Sleeper implements WakeableIdleStrategy {
        private Thread thread;
        private boolean isWoken;
        private long sleepNs = IDLE_NS;

        @Override
        public void wake() {
            isWoken = true;
            LockSupport.unpark(thread);
        }

        /** An agent that has worked lets other threads run too. */
        @Override
        public void idle(final int workCount) {
            if (workCount > 0) {
                Thread.yield();
            } else {
                idle();
            }
        }

        @Override
        public void idle() {
            if (!isWoken) {
                thread = Thread.currentThread();
                host.park(sleepNs);
                thread = null;
            }
            sleepNs = IDLE_NS;
            isWoken = false;
        }

        @Override
        public void reset() {
            sleepNs = SHORT_IDLE_NS;
        }
    }

    /** The log entries that its process has sent, plus the packets that it has read from recordings. */
    public long stepCount() {
        return stepCount;
    }

    void countStep() {
        stepCount++;
    }
}
