package io.bourse.deploy.recovery.members;

import io.bourse.config.Principal;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.local.LocalCluster;
import io.bourse.deploy.metrics.MemberCounters;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

/**
 * Replaces a member of a cluster on this machine. It thereby loses its votes and its acknowledged log entries, so every other
 * member must run and be up to date.
 */
final class LocalReplacement {
    private static final long IN_STEP_TIMEOUT_MS = 30_000;

    private final DataFolder folder;
    private final int member;
    private final Progress progress;
    private final LocalCluster cluster;

    LocalReplacement(final DataFolder folder, final int member, final Progress progress) {
        MemberMaintenance.requireMember(folder, member);
        if (folder.members().orElse(0) == 1) {
            throw new StartupException("a cluster of one member has nobody to copy from: restore a backup of " + folder.root());
        }
        MemberMaintenance.requireProcesses(folder);
        this.folder = folder;
        this.member = member;
        this.progress = progress;
        cluster = new LocalCluster(folder, progress);
    }

    /** If the copy fails, a member that has run is started again with its old folder. */
    void run(final Duration timeout) {
        FolderReplacement.requireNoConflict(member, folder.member(member));
        requireHealthyOthers();
        progress.step("all other members are healthy");
        final FolderReplacement replacement =
            new FolderReplacement(member, folder.member(member), MemberCopy.of(folder, progress), timeout, progress);
        replacement.prepare(SnapshotWait.request(folder));
        requireHealthyOthers();
        final boolean wasRunning = cluster.role(name(member)).process().isPresent();
        cluster.stopOne(name(member));
        try {
            replacement.run();
        } catch (final StartupException failure) {
            if (wasRunning) {
                cluster.startOne(name(member));
            }
            throw failure;
        }
        cluster.startOne(name(member));
        new MemberMaintenance(folder, progress).awaitActive(member);
    }

    private void requireHealthyOthers() {
        final List<Integer> others = IntStream.range(0, folder.members().orElse(0)).filter(it -> it != member).boxed().toList();
        for (final int other : others) {
            if (cluster.role(name(other)).process().isEmpty()) {
                throw unsafe("member " + other + " does not run");
            }
        }
        // Under load a follower is always a little behind, so it has to reach only the present position.
        final long needed = others.stream().map(this::counters).flatMap(Optional::stream)
            .mapToLong(MemberCounters::commitPosition).max().orElse(0);
        final AtomicReference<String> complaint = new AtomicReference<>();
        final boolean areInStep = Processes.await(() -> {
            complaint.set(complaint(others, needed));
            return complaint.get().isEmpty();
        }, IN_STEP_TIMEOUT_MS);
        if (!areInStep) {
            throw unsafe(complaint.get());
        }
    }

    private static StartupException unsafe(final String complaint) {
        return new StartupException("nothing was changed: " + complaint + "; a member may be replaced only while all others are "
            + "healthy, since they must have everything that it had");
    }

    private String complaint(final List<Integer> others, final long needed) {
        if (cluster.leader().isEmpty()) {
            return "no member leads";
        }
        final Set<String> hashes = new HashSet<>();
        final Set<Long> hashPositions = new HashSet<>();
        for (final int other : others) {
            final Optional<MemberCounters> counters = counters(other);
            if (counters.isEmpty()) {
                return "member " + other + " says nothing";
            }
            if (counters.get().inElection()) {
                return "member " + other + " takes part in an election";
            }
            if (counters.get().commitPosition() < needed) {
                return "member " + other + " is at position " + counters.get().commitPosition() + " of the log, another at "
                    + needed;
            }
            hashes.add(counters.get().stateHashPosition() + " " + counters.get().stateHash());
            hashPositions.add(counters.get().stateHashPosition());
        }
        return hashPositions.size() < hashes.size() ? "the others have different state hashes at one position, see status" : "";
    }

    private Optional<MemberCounters> counters(final int id) {
        return MemberCounters.read(folder.aeron(name(id)));
    }

    private static String name(final int id) {
        return Principal.MEMBER.named(id);
    }
}
