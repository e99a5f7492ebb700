package io.bourse.deploy.recovery.members;

import io.aeron.cluster.service.Cluster;
import io.bourse.config.Principal;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.local.LocalCluster;
import io.bourse.deploy.metrics.MemberCounters;
import io.bourse.deploy.process.HealthCheck;
import io.bourse.deploy.process.PidFile;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.Readiness;
import io.bourse.deploy.process.StartWait;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.roles.RoleConfiguration;
import io.bourse.deploy.roles.RoleProcess;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Restarts the processes of a cluster on this machine, one at a time, so that the exchange stays available. */
final class MemberMaintenance {
    private static final long ACTIVE_TIMEOUT_MS = 120_000;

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
        requireActive(IntStream.range(0, settings.members()).filter(other -> other != member).boxed().toList(),
            "restarting another member would stop the exchange");
        restart(name(member));
        awaitActive(member);
    }

    /** Restarts every member, followers first. Each restart waits until all other members are active. */
    void restartAll() {
        for (final RoleProcess role : RoleProcess.restarting(folder)) {
            progress.step("finishing the interrupted restart of " + role.name());
            restart(role.name());
        }
        final List<Integer> waiting = new ArrayList<>(IntStream.range(0, settings.members()).boxed().toList());
        requireActive(waiting, "restarting another member would stop the exchange");
        while (!waiting.isEmpty()) {
            final Optional<Integer> leader = cluster.leader();
            final int next = waiting.stream().filter(member -> leader.filter(member::equals).isEmpty()).findFirst()
                .orElse(waiting.getFirst());
            restart(name(next));
            awaitActive(next);
            waiting.remove((Integer) next);
        }
        progress.step("all members run anew");
    }

    /**
     * Restarts all processes other than the members with the program version of this process: event consumers, gateways,
     * PostgreSQL and Redis. After each restart it waits until all gateways serve requests again.
     */
    void restartOthers() {
        RoleProcess.requested(folder).stream().map(RoleProcess::name).filter(name -> !name.startsWith("member-"))
            .sorted(Comparator.comparing((String name) -> name.startsWith(RoleConfiguration.GATEWAY)).thenComparing(
                Comparator.naturalOrder())).forEach(name -> {
                    restart(name);
                    awaitGateways();
                });
        restart(LocalCluster.INFRA);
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

    private void awaitGateways() {
        final Readiness readiness = new Readiness();
        final boolean areServing = StartWait.await(() -> readiness.isReachedAt(settings.httpUrls()),
            () -> HealthCheck.of(settings.httpUrl()), ACTIVE_TIMEOUT_MS, progress::step);
        if (!areServing) {
            throw new StartupException("not every gateway serves after " + ACTIVE_TIMEOUT_MS / 1000 + " s; the first one says: "
                + HealthCheck.of(settings.httpUrl()).text() + "; see ./bourse status --data " + folder.root());
        }
    }

    private void requireActive(final List<Integer> members, final String why) {
        for (final int member : members) {
            // A member that runs may still be warming up.
            final boolean isRunning = cluster.role(name(member)).process().isPresent();
            if (!Processes.await(() -> isActive(member), isRunning ? ACTIVE_TIMEOUT_MS : ACTIVE_TIMEOUT_MS / 4)) {
                throw new StartupException(name(member) + " does not take part in the cluster, and " + why
                    + "; ./bourse cluster start " + member + " --data " + folder.root() + " starts it");
            }
        }
    }

    void awaitActive(final int member) {
        // Use the highest position of all members: if the stopped member was the leader, there may be no leader now.
        final long wanted = IntStream.range(0, settings.members()).filter(other -> other != member).boxed()
            .map(this::counters).flatMap(Optional::stream).mapToLong(MemberCounters::commitPosition).max().orElse(0);
        final boolean isBack = Processes.await(
            () -> isActive(member) && counters(member).filter(it -> it.commitPosition() >= wanted).isPresent(),
            ACTIVE_TIMEOUT_MS);
        if (!isBack) {
            throw new StartupException(name(member) + " does not take part after " + ACTIVE_TIMEOUT_MS / 1000 + " s; see "
                + cluster.role(name(member)).logFile());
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
