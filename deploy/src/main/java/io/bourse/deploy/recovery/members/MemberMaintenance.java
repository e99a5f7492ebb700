package io.bourse.deploy.recovery.members;

import io.aeron.cluster.service.Cluster;
import io.bourse.config.Principal;
import io.bourse.config.Version;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.local.LocalCluster;
import io.bourse.deploy.metrics.MemberCounters;
import io.bourse.deploy.process.HealthCheck;
import io.bourse.deploy.process.PidFile;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.Readiness;
import io.bourse.deploy.process.RoleExit;
import io.bourse.deploy.process.StartWait;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.roles.RoleConfiguration;
import io.bourse.deploy.roles.RoleProcess;
import io.bourse.service.ApplicationVersion;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Restarts the processes of a cluster on this machine, one at a time, so that the exchange stays available. */
final class MemberMaintenance {
    /** The longest time without progress. */
    private static final long ACTIVE_TIMEOUT_MS = 120_000;
    /** The time for the supervisor to start a member that has ended. */
    private static final long ABSENT_TIMEOUT_MS = 30_000;
    /** The health of this release does not name it. */
    private static final String LAST_WITHOUT_VERSION = "0.8.0";

    private final DataFolder folder;
    private final Settings settings;
    private final Progress progress;
    private final LocalCluster cluster;

    MemberMaintenance(final DataFolder folder, final Progress progress) {
        requireProcesses(folder);
        this.folder = folder;
        this.settings = Settings.ofRunningCluster(folder);
        this.progress = progress;
        this.cluster = new LocalCluster(folder, progress);
    }

    /** Refuses an exchange whose members share one process. */
    static void requireProcesses(final DataFolder folder) {
        if (folder.pidFile(PidFile.ALL_IN_ONE).process().isPresent()) {
            throw new StartupException("what runs on " + folder.root() + " was started by ./bourse up, which cannot start a "
                + "single member; stop it with ./bourse down, start it with ./bourse cluster up, and try again; all with --data "
                + folder.root());
        }
    }

    static void requireMember(final DataFolder folder, final int member) {
        final int count = folder.members().orElse(0);
        if (member < 0 || member >= count) {
            throw new StartupException("there is no member " + member + ", members are 0 to " + (count - 1));
        }
    }

    /** Restarts one member, if the others can go on without it. */
    void restart(final int member) {
        requireMember(folder, member);
        requireRecentRelease();
        requireActive(IntStream.range(0, settings.members()).filter(other -> other != member).boxed().toList(),
            "restarting another member would stop the exchange");
        restart(name(member));
        awaitActive(member);
    }

    /**
     * Restarts every member, followers first. Each restart waits until all other members are active.
     *
     * @param isEverything whether the event consumers, the gateways, PostgreSQL and Redis follow, with the program version of
     *                     this process. After each of them it waits until all gateways serve requests again.
     */
    void restartAll(final boolean isEverything) {
        requireRecentRelease();
        for (final RoleProcess role : RoleProcess.restarting(folder)) {
            progress.step("finishing the interrupted restart of " + role.name());
            restart(role.name());
        }
        final List<Integer> members = new ArrayList<>(IntStream.range(0, settings.members()).boxed().toList());
        final List<String> others = new ArrayList<>(isEverything ? otherRoles() : List.of());
        requireActive(members, "restarting another member would stop the exchange");
        try {
            restartMembers(members);
            restartOthers(others);
        } catch (final StartupException failure) {
            final List<String> left = Stream.concat(members.stream().map(MemberMaintenance::name), others.stream())
                .map(name -> LocalCluster.INFRA.equals(name) ? "PostgreSQL, Redis" : name).toList();
            throw left.isEmpty() ? failure : new StartupException(failure.getMessage() + ". These have not been restarted: "
                + String.join(", ", left) + ". Repeat the command when the cause is removed", failure);
        }
    }

    /** Only the gateways tell their version. If none responds, the first restarted member stops under its older leader. */
    private void requireRecentRelease() {
        for (final String url : settings.httpUrls()) {
            final HealthCheck.Health health = HealthCheck.of(url);
            final int version = ApplicationVersion.parse(
                health.json().path("version").asString(health.isServing() ? LAST_WITHOUT_VERSION : Version.TEXT));
            if (ApplicationVersion.isOutdated(version)) {
                throw new StartupException("the exchange runs " + ApplicationVersion.outdatedAdvice(version));
            }
        }
    }

    private List<String> otherRoles() {
        return Stream.concat(RoleProcess.requested(folder).stream().map(RoleProcess::name)
            .filter(name -> !name.startsWith("member-"))
            .sorted(Comparator.comparing((String name) -> name.startsWith(RoleConfiguration.GATEWAY))
                .thenComparing(Comparator.naturalOrder())), Stream.of(LocalCluster.INFRA)).toList();
    }

    /** Removes each member from the list when its restart begins. */
    private void restartMembers(final List<Integer> waiting) {
        while (!waiting.isEmpty()) {
            final Optional<Integer> leader = cluster.leader();
            final int next = waiting.stream().filter(member -> leader.filter(member::equals).isEmpty()).findFirst()
                .orElse(waiting.getFirst());
            waiting.remove((Integer) next);
            restart(name(next));
            awaitActive(next);
        }
        progress.step("all members run anew");
    }

    /** Removes each role from the list when its restart begins. */
    private void restartOthers(final List<String> waiting) {
        final List<RoleProcess> restarted = new ArrayList<>();
        while (!waiting.isEmpty()) {
            final String name = waiting.removeFirst();
            restart(name);
            if (!LocalCluster.INFRA.equals(name)) {
                restarted.add(cluster.role(name));
                awaitGateways(restarted);
            }
        }
    }

    private void restart(final String name) {
        cluster.role(name).beginRestart();
        cluster.stopOne(name);
        if (LocalCluster.INFRA.equals(name)) {
            cluster.up(settings);
        } else {
            cluster.startOne(name);
        }
    }

    /** A consumer is missed only when there are new events, so the wait may be for any role that has been restarted. */
    private void awaitGateways(final List<RoleProcess> restarted) {
        final Readiness readiness = new Readiness();
        final StartWait wait = waitFor(restarted).watchingConsumers(() -> HealthCheck.ofAny(settings.httpUrls()));
        if (!wait.until(() -> hasStarted(restarted, readiness.isReachedAt(settings.httpUrls())))) {
            final String responses = settings.httpUrls().stream().map(url -> url + " says " + HealthCheck.of(url).text())
                .collect(Collectors.joining("; "));
            throw new StartupException("not every gateway serves, and no role has made progress for " + ACTIVE_TIMEOUT_MS / 1000
                + " s; " + responses + "; see " + folder.log());
        }
    }

    private StartWait waitFor(final List<RoleProcess> roles) {
        final StartWait wait = new StartWait(ACTIVE_TIMEOUT_MS, progress::step);
        roles.forEach(role -> wait.watchingProcess(role.name(), role::process));
        return wait;
    }

    /** Returns {@code isServing}, unless one of the roles has ended for good. */
    private static boolean hasStarted(final List<RoleProcess> roles, final boolean isServing) {
        roles.forEach(role -> role.end().filter(RoleExit::hasFailed).ifPresent(end -> {
            throw new StartupException(end.text() + " (full log: " + role.logFile() + ")");
        }));
        return isServing;
    }

    private void requireActive(final List<Integer> members, final String why) {
        for (final int member : members) {
            // A member that runs may still be warming up.
            final RoleProcess role = cluster.role(name(member));
            final BooleanSupplier isActive = () -> isActive(member);
            final boolean isRunning = role.process().isPresent();
            if (!(isRunning ? waitFor(List.of(role)).until(isActive) : Processes.await(isActive, ABSENT_TIMEOUT_MS))) {
                throw new StartupException(name(member) + " does not take part in the cluster, and " + why
                    + "; ./bourse cluster start " + member + " --data " + folder.root() + " starts it");
            }
        }
    }

    void awaitActive(final int member) {
        // Use the highest position of all members: if the stopped member was the leader, there may be no leader now.
        final long wanted = IntStream.range(0, settings.members()).filter(other -> other != member).boxed()
            .map(this::counters).flatMap(Optional::stream).mapToLong(MemberCounters::commitPosition).max().orElse(0);
        final RoleProcess role = cluster.role(name(member));
        final LongSupplier position = () -> counters(member).map(MemberCounters::commitPosition).orElse(-1L);
        if (!waitFor(List.of(role)).watchingLog(role.name(), position)
            .until(() -> hasStarted(List.of(role), isActive(member) && position.getAsLong() >= wanted))) {
            throw new StartupException(role.name() + " does not take part, and has made no progress for "
                + ACTIVE_TIMEOUT_MS / 1000 + " s; see " + role.logFile());
        }
        progress.step(name(member) + " takes part, log position " + wanted + " reached");
    }

    private boolean isActive(final int member) {
        return cluster.role(name(member)).process().isPresent() &&
            counters(member).filter(it -> !it.inElection() && it.role() != Cluster.Role.CANDIDATE).isPresent();
    }

    private Optional<MemberCounters> counters(final int member) {
        return MemberCounters.read(folder.aeron(name(member)));
    }

    private static String name(final int member) {
        return Principal.MEMBER.named(member);
    }
}
