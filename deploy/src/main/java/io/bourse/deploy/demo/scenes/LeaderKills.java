package io.bourse.deploy.demo.scenes;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.local.LocalCluster;
import io.bourse.deploy.metrics.MemberCounters;
import io.bourse.deploy.process.Processes;
import io.bourse.tools.load.Acknowledgements;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;

/**
 * Kills the leader of a local cluster at fixed times while orders are sent, and measures how long the exchange takes to
 * recover.
 */
final class LeaderKills {
    /** Value of {@link #leader} while no member leads. */
    static final int NOBODY = -1;

    /** A kill and its consequences. Times are those of {@link System#nanoTime}, 0 if the event has not happened yet. */
    static final class Kill {
        private final int member;
        private final long killedNs;
        /** When the process had exited. Requests due after this time cannot have reached it. */
        private final long goneNs;
        private int nextLeader = NOBODY;
        private long electedNs;
        private long servedNs;
        private long returnedNs;
        /**
         * Log position in bytes of the killed member or its successor, whichever is higher. The killed member is back when
         * it exceeds this position.
         */
        private long logPosition;

        private Kill(final int member, final long killedNs, final long goneNs) {
            this.member = member;
            this.killedNs = killedNs;
            this.goneNs = goneNs;
        }

        int member() {
            return member;
        }

        long killedNs() {
            return killedNs;
        }

        int nextLeader() {
            return nextLeader;
        }

        /** Time from the kill to the election of the next leader, in ns. */
        long electionNs() {
            return electedNs - killedNs;
        }

        /** Time from the kill to the first acknowledgement of a request that was due after the process had exited, in ns. */
        long gapNs() {
            return servedNs - killedNs;
        }

        private boolean isOver() {
            return electedNs != 0 && servedNs != 0 && returnedNs != 0;
        }
    }

    private final List<Kill> kills = new ArrayList<>();
    private final DataFolder folder;
    private final LocalCluster cluster;
    private final Acknowledgements acknowledgements;
    private final BiConsumer<Long, String> events;
    private int leader = NOBODY;

    /** @param events receives the time and the description of each event */
    LeaderKills(
        final DataFolder folder, final LocalCluster cluster, final Acknowledgements acknowledgements,
        final BiConsumer<Long, String> events) {
        this.folder = folder;
        this.cluster = cluster;
        this.acknowledgements = acknowledgements;
        this.events = events;
    }

    /** All kills so far. */
    List<Kill> kills() {
        return kills;
    }

    /** Id of the leader, or {@link #NOBODY}. */
    int leader() {
        return leader;
    }

    /** Whether there is a leader and the last killed member is back, so that the next kill is safe. */
    boolean areAllWell() {
        return leader != NOBODY && (kills.isEmpty() || kills.getLast().isOver());
    }

    /** Kills the leader with SIGKILL. The supervisor restarts it. */
    void kill() {
        final ProcessHandle process = cluster.role("member-" + leader).process().orElseThrow();
        final long killedNs = System.nanoTime();
        process.destroyForcibly();
        Processes.await(() -> !Processes.isAlive(process), Processes.KILL_TIMEOUT_MS);
        final Kill kill = new Kill(leader, killedNs, System.nanoTime());
        kill.logPosition = logPosition(leader);
        kills.add(kill);
        leader = NOBODY;
        events.accept(kill.killedNs, "killed member " + kill.member + ", the leader");
    }

    /** Updates the state from the counters of the members. */
    void look() {
        if (areAllWell() || kills.isEmpty()) {
            leader = cluster.leader().orElse(NOBODY);
            return;
        }
        final Kill kill = kills.getLast();
        if (kill.electedNs == 0) {
            cluster.leaderOtherThan(kill.member).ifPresent(member -> {
                leader = member;
                kill.nextLeader = member;
                kill.logPosition = Math.max(kill.logPosition, logPosition(member));
                kill.electedNs = System.nanoTime();
                events.accept(kill.electedNs, "member " + member + " leads, " + seconds(kill.electionNs()) + " after the kill");
            });
        }
        if (kill.servedNs == 0) {
            kill.servedNs = acknowledgements.firstToRequestAfter(kill.goneNs);
            if (kill.servedNs != 0) {
                events.accept(kill.servedNs, "orders are acknowledged again, " + seconds(kill.gapNs()) + " after the kill");
            }
        }
        if (kill.electedNs != 0 && kill.returnedNs == 0 && logPosition(kill.member) > kill.logPosition) {
            kill.returnedNs = System.nanoTime();
            events.accept(kill.returnedNs, "member " + kill.member + " is back");
        }
    }

    /** Formats a duration in seconds. */
    static String seconds(final long ns) {
        return String.format(Locale.ROOT, "%.2f s", ns / 1e9);
    }

    private long logPosition(final int member) {
        return MemberCounters.read(folder.aeron("member-" + member)).map(MemberCounters::commitPosition).orElse(0L);
    }
}
