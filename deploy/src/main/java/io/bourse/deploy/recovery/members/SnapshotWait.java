package io.bourse.deploy.recovery.members;

import io.bourse.client.ClusterOperator;
import io.bourse.config.Principal;
import io.bourse.deploy.config.ConfigOption;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.metrics.MemberCounters;
import io.bourse.deploy.process.PidFile;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.roles.RemoteMembers;
import io.bourse.deploy.servers.RunFile;
import io.bourse.node.ClusterNode;
import io.bourse.node.snapshot.SnapshotProgress;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Requests a snapshot, and waits until enough members have written it. */
final class SnapshotWait {
    /** A member that has neither begun nor completed the snapshot for this long has missed it or has given it up. */
    private static final long IDLE_MS_MAX = 15_000;
    /** An election ends within this time. */
    private static final long REQUEST_MS_MAX = 5_000;
    private static final long POLL_INTERVAL_MS = 200;
    private static final long REPORT_INTERVAL_MS = 10_000;

    private final int memberCount;
    private final IntFunction<Optional<Reading>> members;
    private final long requestPosition;

    private record Reading(long commitPosition, Optional<SnapshotProgress> snapshots) {
    }

    private enum Stage { ABSENT, IDLE, WRITING, COMPLETE }

    private SnapshotWait(final int memberCount, final IntFunction<Optional<Reading>> members) {
        this.memberCount = memberCount;
        this.members = members;
        requestPosition = IntStream.range(0, memberCount).mapToObj(members).flatMap(Optional::stream)
            .mapToLong(Reading::commitPosition).max().orElse(SnapshotProgress.NONE);
    }

    /** Throws {@link StartupException} if no member leads. */
    static SnapshotWait request(final DataFolder folder) {
        RunFile.require(folder);
        final SnapshotWait wait = of(folder);
        // The files of a member that has just died still look alive, and a request to it would wait and then fail.
        final boolean isRequested = Processes.await(() -> IntStream.range(0, wait.memberCount)
            .filter(member -> wait.members.apply(member).isPresent())
            .anyMatch(member -> ClusterNode.snapshot(folder.member(member))), REQUEST_MS_MAX);
        if (!isRequested) {
            throw new StartupException(
                "there is no leader, so no snapshot was taken; see ./bourse status --data " + folder.root());
        }
        return wait;
    }

    /** Requests it over the network. */
    static SnapshotWait request(final HostFile host) {
        final SnapshotWait wait = of(host);
        try (ClusterOperator operator = ConfigOption.connect(ConfigOption.operator(host))) {
            operator.snapshot();
        } catch (final IllegalStateException | IllegalArgumentException e) {
            throw new StartupException(e.getMessage(), e);
        }
        return wait;
    }

    private static SnapshotWait of(final DataFolder folder) {
        return new SnapshotWait(folder.members().orElse(0), member -> {
            final String name = Principal.MEMBER.named(member);
            return folder.pidFile(name).process().or(folder.pidFile(PidFile.ALL_IN_ONE)::process)
                .flatMap(_ -> MemberCounters.read(folder.aeron(name)))
                .map(it -> new Reading(it.commitPosition(), it.snapshots()));
        });
    }

    private static SnapshotWait of(final HostFile host) {
        final RemoteMembers remote = new RemoteMembers(host);
        return new SnapshotWait(ConfigOption.operator(host).endpoints().memberCount(), member ->
            remote.state(member).filter(it -> it.logPosition() >= 0).map(it -> new Reading(it.logPosition(), it.snapshots())));
    }

    /** False if no member has shown its progress, as behind a firewall that closes the control ports. */
    boolean isPossible() {
        return requestPosition != SnapshotProgress.NONE;
    }

    /**
     * Waits for a majority, and then at most as long again for the others. Returns the ids of the members that lack the snapshot.
     *
     * @throws StartupException unless a majority has it in time
     */
    List<Integer> awaitMajority(final Progress progress, final Duration timeout) {
        final long beginMs = progress.elapsedMs();
        final List<Stage> first = await(progress, timeout.toMillis(), this::hasMajority);
        if (!hasMajority(first)) {
            throw new StartupException("members " + lacking(first) + " have not confirmed the snapshot; see their logs");
        }
        final long graceMs = Math.max(IDLE_MS_MAX, progress.elapsedMs() - beginMs);
        return lacking(await(progress, graceMs, _ -> false));
    }

    /** Returns whether a member other than this one has the snapshot in time. */
    boolean awaitAnyBut(final int member, final Progress progress, final Duration timeout) {
        final Predicate<List<Stage>> isEnough =
            stages -> ids(stages, Stage.COMPLETE::equals).stream().anyMatch(other -> other != member);
        return isEnough.test(await(progress, timeout.toMillis(), isEnough));
    }

    /** Also returns when no member writes any more. */
    private List<Stage> await(final Progress progress, final long timeoutMs, final Predicate<List<Stage>> isEnough) {
        final long beginMs = progress.elapsedMs();
        long writingMs = beginMs;
        long reportedMs = beginMs;
        List<Stage> stages = stages();
        while (!isEnough.test(stages) && isOpen(stages, progress.elapsedMs() - writingMs)
            && progress.elapsedMs() - beginMs < timeoutMs) {
            if (stages.contains(Stage.WRITING)) {
                writingMs = progress.elapsedMs();
            }
            if (writingMs - reportedMs >= REPORT_INTERVAL_MS) {
                reportedMs = writingMs;
                progress.step("members " + ids(stages, Stage.WRITING::equals) + " write the snapshot in the background");
            }
            Processes.pause(POLL_INTERVAL_MS);
            stages = stages();
        }
        return stages;
    }

    private boolean hasMajority(final List<Stage> stages) {
        return 2 * lacking(stages).size() < memberCount;
    }

    private static List<Integer> lacking(final List<Stage> stages) {
        return ids(stages, stage -> stage != Stage.COMPLETE);
    }

    private static boolean isOpen(final List<Stage> stages, final long idleMs) {
        return stages.contains(Stage.WRITING) || stages.contains(Stage.IDLE) && idleMs < IDLE_MS_MAX;
    }

    private List<Stage> stages() {
        // A member that reports no progress is of a release that writes each snapshot before it executes anything else.
        return IntStream.range(0, memberCount).mapToObj(members)
            .map(reading -> reading.map(it -> it.snapshots().map(this::stage).orElse(Stage.COMPLETE)).orElse(Stage.ABSENT))
            .toList();
    }

    private Stage stage(final SnapshotProgress snapshots) {
        if (snapshots.completePosition() > requestPosition) {
            return Stage.COMPLETE;
        }
        return snapshots.pendingPosition() > requestPosition ? Stage.WRITING : Stage.IDLE;
    }

    private static List<Integer> ids(final List<Stage> stages, final Predicate<Stage> condition) {
        return IntStream.range(0, stages.size()).filter(member -> condition.test(stages.get(member))).boxed().toList();
    }
}
