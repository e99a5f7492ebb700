package io.bourse.simulator.cluster;

import io.bourse.simulator.host.Host;
import io.bourse.simulator.host.Scheduler;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;

/** A member of the cluster with its disk. It runs the real service, can be killed, and restarts from its newest snapshot. */
public final class Member {
    /** The longest time that a background snapshot takes. */
    private static final int WRITER_MS_MAX = 100;

    private final List<Replay> replays = new ArrayList<>();
    private final int id;
    private final ReplicatedLog log;
    private final Scheduler scheduler;
    private final Recording recording;
    private ServiceContainer.Snapshot snapshot = ServiceContainer.Snapshot.NONE;
    private ServiceContainer container;
    private Host host;
    private int isolationCount;
    private int egressLossCount;
    private boolean isApplying;
    private Runnable deathInSnapshot;
    private boolean hasDiedInSnapshot;

    Member(final int id, final ReplicatedLog log, final Scheduler scheduler) {
        this.id = id;
        this.log = log;
        this.scheduler = scheduler;
        recording = new Recording(log.events(), () -> replays.forEach(Replay::onRecorded));
    }

    /** Its id, from 0. */
    public int id() {
        return id;
    }

    /** Its present or last process. */
    public Host host() {
        return host;
    }

    /** Whether its process runs. */
    public boolean isRunning() {
        return !host.isKilled();
    }

    /** Whether it runs and reaches the other members. */
    public boolean isAvailable() {
        return isRunning() && isolationCount == 0;
    }

    /** The messages of its newest snapshot; empty if it has none. */
    public List<DirectBuffer> snapshot() {
        return snapshot.messages();
    }

    /** Starts its process, which loads the snapshot and replays the log after it. */
    public void start() {
        host = new Host(scheduler, "member-" + id);
        container = new ServiceContainer(this, log, recording, snapshot);
        isApplying = false;
        hasDiedInSnapshot = false;
        onCommit();
    }

    /** Kills its process. A power loss also takes events that were not synced. */
    public void kill(final boolean isPowerLoss) {
        host.kill();
        replays.clear();
        if (isPowerLoss) {
            recording.loseUnsynced(scheduler.random());
        }
        if (log.leader().orElse(null) == this) {
            log.forceElection();
        }
    }

    /** Makes its process die between the placeholder of a snapshot and its completion. */
    public void dieInNextSnapshot(final boolean isPowerLoss) {
        deathInSnapshot = () -> kill(isPowerLoss);
    }

    /** Ends {@link #dieInNextSnapshot}, and starts the process again if that has killed it. */
    public void surviveSnapshots() {
        deathInSnapshot = null;
        if (hasDiedInSnapshot) {
            start();
        }
    }

    /** Cuts it off from the other members, but not from gateways. Returns the action that ends this. */
    public Runnable isolate() {
        isolationCount++;
        return () -> {
            isolationCount--;
            onCommit();
        };
    }

    /** Makes it drop its egress. Returns the action that ends this. */
    public Runnable loseEgress() {
        egressLossCount++;
        return () -> egressLossCount--;
    }

    boolean losesEgress() {
        return egressLossCount > 0;
    }

    Recording recording() {
        return recording;
    }

    /** The replays that follow its recording. */
    List<Replay> replays() {
        return replays;
    }

    /** Writes the snapshot a while later, unless the process dies first. It must have the bytes of the live state. */
    void onPlaceholder(final ServiceContainer.Snapshot placeholder, final List<DirectBuffer> liveState) {
        host.after(scheduler.durationNs(1, WRITER_MS_MAX), () -> {
            if (deathInSnapshot != null) {
                hasDiedInSnapshot = true;
                deathInSnapshot.run();
                return;
            }
            if (placeholder.entryCount() <= snapshot.entryCount()) {
                return;
            }
            snapshot = ReplayedSnapshot.of(snapshot, log, placeholder);
            if (!snapshot.messages().equals(liveState)) {
                scheduler.trace().violation("", "The background snapshot of member " + id + " differs from its live state.");
            }
        });
    }

    List<Long> takeDueTimers() {
        return container.takeDueTimers(host.timeNs());
    }

    /** There are new entries. Followers execute them in batches. */
    void onCommit() {
        if (isApplying || !isAvailable()) {
            return;
        }
        isApplying = true;
        host.after(log.leader().orElse(null) == this ? 10_000 : scheduler.durationNs(1, 20), () -> {
            isApplying = false;
            container.executeCommitted();
        });
    }
}
