package io.bourse.deploy.demo.scenes;

import io.bourse.config.Principal;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.local.LocalCluster;
import io.bourse.node.election.HandoverOutcome;
import io.bourse.node.election.HandoverToggle;
import io.bourse.tools.load.Acknowledgements;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BiConsumer;

/** Lets the leader of a local cluster hand over while orders are sent, and measures how long they pause. */
final class Handovers {
    /** A handover by a member, and the longest time without an acknowledgement. Times are those of {@link System#nanoTime}. */
    record Handover(int member, long startNs, long pauseNs) {
    }

    private record Attempt(int member, long startNs, long endNs) {
    }

    private final List<Handover> all = new ArrayList<>();
    private final DataFolder folder;
    private final LocalCluster cluster;
    private final Acknowledgements acknowledgements;
    private final BiConsumer<Long, String> events;
    /** The handover after which no order has been acknowledged yet, or null. */
    private Attempt unmeasured;

    /** @param events receives the time and the description of each event */
    Handovers(
        final DataFolder folder, final LocalCluster cluster, final Acknowledgements acknowledgements,
        final BiConsumer<Long, String> events) {
        this.folder = folder;
        this.cluster = cluster;
        this.acknowledgements = acknowledgements;
        this.events = events;
    }

    List<Handover> all() {
        return all;
    }

    boolean isOver() {
        return unmeasured == null;
    }

    /** Does nothing if no follower is ready yet. */
    void handOver(final int leader) {
        final String name = Principal.MEMBER.named(leader);
        final long startNs = System.nanoTime();
        final HandoverOutcome outcome =
            HandoverToggle.request(folder.aeron(name), OptionalInt.empty(), () -> cluster.role(name).process().isPresent());
        if (outcome == HandoverOutcome.DONE) {
            unmeasured = new Attempt(leader, startNs, System.nanoTime());
        }
    }

    /** Measures the last handover once orders are acknowledged again. */
    void look() {
        if (isOver() || acknowledgements.firstToRequestAfter(unmeasured.endNs()) == 0) {
            return;
        }
        final long pauseNs = acknowledgements.longestGapNs(unmeasured.startNs());
        all.add(new Handover(unmeasured.member(), unmeasured.startNs(), pauseNs));
        events.accept(unmeasured.startNs(),
            "member " + unmeasured.member() + " has handed over, and orders have paused for " + LeaderKills.seconds(pauseNs));
        unmeasured = null;
    }
}
