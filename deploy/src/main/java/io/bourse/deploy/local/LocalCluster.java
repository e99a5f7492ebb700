package io.bourse.deploy.local;

import io.aeron.cluster.service.Cluster;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.FormerSettings;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.metrics.MemberCounters;
import io.bourse.deploy.process.HealthCheck;
import io.bourse.deploy.process.JvmCommand;
import io.bourse.deploy.process.LogTail;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.Readiness;
import io.bourse.deploy.process.RoleExit;
import io.bourse.deploy.process.StartWait;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.roles.RoleConfiguration;
import io.bourse.deploy.roles.RoleProcess;
import io.bourse.deploy.servers.RunFile;
import io.bourse.deploy.servers.ServerAddresses;
import io.bourse.deploy.servers.Servers;
import io.bourse.gateway.GatewayOptions;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** An exchange on this machine with one process per member and role. */
public final class LocalCluster {
    /** Name of the process that runs PostgreSQL, Redis and the demonstration, and starts all other processes. */
    public static final String INFRA = "infra";

    private static final long SERVERS_TIMEOUT_MS = 90_000;
    private static final long READY_TIMEOUT_MS = 180_000;
    private static final long STOP_TIMEOUT_MS = 15_000;
    private static final long START_TIMEOUT_MS = 15_000;

    private final DataFolder folder;
    private final Progress progress;

    public LocalCluster(final DataFolder folder, final Progress progress) {
        this.folder = folder;
        this.progress = progress;
    }

    /** Starts all processes that are not running, and returns when all gateways serve requests. */
    public void up(final Settings settings) {
        final Optional<Process> infra = startInfra(settings);
        final List<RoleConfiguration> missing = new ArrayList<>();
        IntStream.range(0, settings.members()).forEach(i -> missing.add(RoleConfiguration.member(settings, i)));
        // Members need neither PostgreSQL nor Redis and start in parallel with them.
        want(missing);
        infra.ifPresent(this::awaitServers);
        final ServerAddresses servers = Servers.former(folder).orElseThrow();
        final List<RoleConfiguration> others = new ArrayList<>();
        for (int number = 1; number <= settings.consumersEach(); number++) {
            others.add(RoleConfiguration.persistence(settings, number, servers, null));
            others.add(RoleConfiguration.marketData(settings, number, servers, null));
        }
        for (int number = 1; number <= settings.gateways(); number++) {
            others.add(RoleConfiguration.gateway(settings, number, servers, null));
        }
        want(others);
        missing.addAll(others);
        missing.forEach(role -> awaitStart(role(role.name())));
        final Readiness readiness = new Readiness();
        final boolean isReady = new StartWait(READY_TIMEOUT_MS, progress::step)
            .watchingConsumers(() -> HealthCheck.ofAny(settings.httpUrls()))
            .until(() -> isReady(settings, readiness) || firstFailed().isPresent());
        firstFailed().ifPresent(dead -> {
            throw new StartupException(dead.name() + " ended; last output: " + LogTail.of(dead.logFile(), 5)
                + " (full log: " + dead.logFile() + ")");
        });
        if (!isReady) {
            throw new StartupException("not ready after " + progress.elapsedMs() / 1000 + " s; the gateway says: "
                + HealthCheck.ofAny(settings.httpUrls()).text() + "; see " + folder.log());
        }
        role(INFRA).endRestart();
        for (int number = 1; number <= settings.gateways(); number++) {
            progress.step("gateway " + number + ": binary protocol at " + settings.binaryAddress(number) + ", FIX at " +
                settings.fixAddress(number));
        }
        progress.step("operator's page: " + OperatorAccount.howToLogIn(settings));
        FirstMarket.howToList(settings).ifPresent(progress::say);
        progress.step("ready: " + String.join(", ", settings.httpUrls()));
    }

    /** Requests a start of the roles that are not running, and removes the running ones from the list. */
    private void want(final List<RoleConfiguration> roles) {
        roles.removeIf(role -> role(role.name()).process().isPresent());
        roles.forEach(role -> {
            role.write(folder);
            role(role.name()).want();
        });
    }

    private boolean isReady(final Settings settings, final Readiness readiness) {
        return RunFile.read(folder).isPresent() && readiness.isReachedAt(settings.httpUrls());
    }

    /**
     * Starts a stopped process with the argument file of its last start.
     *
     * @param which id of a member, or the name of a process such as {@code gateway-2}
     */
    public void startOne(final String which) {
        final RoleProcess role = role(nameOf(which));
        role.process().ifPresent(process -> {
            throw new StartupException(role.name() + " runs already, as process " + process.pid());
        });
        if (role(INFRA).process().isEmpty()) {
            throw new StartupException("the process that starts the others does not run; ./bourse cluster up --data "
                + folder.root() + " starts all that is missing");
        }
        FormerSettings.migrate(folder.conf().resolve(role.name() + ".conf"));
        role.want();
        awaitStart(role);
    }

    private void awaitStart(final RoleProcess role) {
        if (!Processes.await(() -> role.process().isPresent() || role.end().isPresent(), START_TIMEOUT_MS)) {
            throw new StartupException(role.name() + " was not started within " + START_TIMEOUT_MS / 1000 + " s; see "
                + role(INFRA).logFile());
        }
        role.process().ifPresent(process -> progress.step(role.name() + " runs as process " + process.pid()));
    }

    /**
     * Kills a process with SIGKILL.
     *
     * @param which id of a member, or the name of a process such as {@code gateway-2}
     */
    public void killOne(final String which) {
        final RoleProcess role = role(nameOf(which));
        final ProcessHandle process =
            role.process().orElseThrow(() -> new StartupException(role.name() + " does not run"));
        role.dismiss();
        Processes.signal(process, "KILL");
        Processes.await(() -> !Processes.isAlive(process), Processes.KILL_TIMEOUT_MS);
        progress.step("killed " + role.name() + ", process " + process.pid() + "; ./bourse cluster start " + which + " --data "
            + folder.root() + " brings it back");
    }

    /** Stops a process gracefully. A gateway drains first, if its clients have another one to move to. */
    public void stopOne(final String name) {
        final boolean drains = name.startsWith(RoleConfiguration.GATEWAY) && Settings.ofRunningCluster(folder).gateways() > 1;
        if (drains) {
            final long drainMs = GatewayOptions.parse("@" + folder.conf().resolve(name + ".conf")).drainDurationMsMax();
            stop(role(name), running -> Processes.end(running, "TERM", drainMs + STOP_TIMEOUT_MS));
        } else {
            stop(role(name));
        }
    }

    private String nameOf(final String which) {
        final String name = which.matches("\\d+") ? "member-" + which : which;
        if (!name.matches("[a-z]+(-[a-z]+)?(-\\d+)?") || !Files.exists(folder.conf().resolve(name + ".conf"))) {
            throw new StartupException("there is no " + name + " in " + folder.root() + "; specify the number of a member, or " +
                "a name from ./bourse status");
        }
        return name;
    }

    /** Kills the leader's process with SIGKILL, and waits for the next leader and for the gateway. */
    public void killLeader() {
        final int leader = leader().orElseThrow(
            () -> new StartupException("there is no leader now; see ./bourse status"));
        final ProcessHandle process = role("member-" + leader).process().orElseThrow();
        role("member-" + leader).dismiss();
        Processes.signal(process, "KILL");
        final long killedMs = progress.elapsedMs();
        progress.step("killed member " + leader + ", the leader, process " + process.pid());
        final boolean isElected = Processes.await(() -> leaderOtherThan(leader).isPresent(), 30_000);
        if (!isElected) {
            throw new StartupException(
                "no new leader after 30 s: a majority of the members must run; see ./bourse status");
        }
        progress.step("member " + leader().orElseThrow() + " leads, " + (progress.elapsedMs() - killedMs) + " ms after the kill");
        RunFile.read(folder).ifPresent(run -> {
            final String url = run.path("httpUrl").asString();
            final boolean isServing = Processes.await(() -> HealthCheck.of(url).isServing(), 30_000);
            progress.step(isServing ? "the gateway serves, " + (progress.elapsedMs() - killedMs) + " ms after the kill"
                : "the gateway does not serve yet: " + HealthCheck.of(url).text());
        });
        progress.say("./bourse cluster start " + leader + " --data " + folder.root() + " brings the member back.");
    }

    /** The current leader according to the counters of the running members. Counters of a dead member are ignored. */
    public Optional<Integer> leader() {
        return IntStream.range(0, folder.members().orElse(0)).boxed().filter(this::isLeader).findFirst();
    }

    /** Like {@link #leader}, but ignores a member that was killed: until it has restarted, its counters are stale. */
    private Optional<Integer> leaderOtherThan(final int killed) {
        return IntStream.range(0, folder.members().orElse(0)).boxed().filter(i -> i != killed && isLeader(i)).findFirst();
    }

    private boolean isLeader(final int member) {
        return role("member-" + member).process().isPresent() && MemberCounters.read(folder.aeron("member-" + member))
            .filter(counters -> counters.role() == Cluster.Role.LEADER).isPresent();
    }

    /** Stops all gateways, so that no more commands arrive. Returns the names of those that ran. */
    public List<String> stopGateways() {
        final List<RoleProcess> running = RoleProcess.all(folder).stream()
            .filter(role -> role.name().startsWith(RoleConfiguration.GATEWAY) && role.process().isPresent()).toList();
        running.forEach(this::stop);
        return running.stream().map(RoleProcess::name).toList();
    }

    /** Stops all processes, dependents first. Returns whether any ran. */
    public boolean down() {
        final List<String> order = new ArrayList<>(RoleProcess.all(folder).stream().map(RoleProcess::name).toList());
        order.sort(Comparator.comparingInt(LocalCluster::placeInStop).thenComparing(Comparator.naturalOrder()));
        RoleProcess.requested(folder).forEach(RoleProcess::dismiss);
        RoleProcess.restarting(folder).forEach(RoleProcess::endRestart);
        boolean any = false;
        for (final String name : order) {
            any |= stop(role(name));
        }
        any |= Servers.endOrphans(folder);
        RunFile.delete(folder);
        folder.removeAeron();
        return any;
    }

    private static int placeInStop(final String name) {
        return name.startsWith(RoleConfiguration.GATEWAY) ? 0 : name.equals(INFRA) ? 3 : name.startsWith("member-") ? 2 : 1;
    }

    public RoleProcess role(final String name) {
        return new RoleProcess(folder, name);
    }

    /** Starts the infra process; empty if it is running already. */
    private Optional<Process> startInfra(final Settings settings) {
        if (role(INFRA).process().isPresent()) {
            return Optional.empty();
        }
        Servers.endOrphans(folder);
        RunFile.delete(folder);
        // The infra process takes over running roles. Withdraw the requests of the others until their new options are
        // written.
        RoleProcess.requested(folder).stream().filter(role -> role.process().isEmpty()).forEach(RoleProcess::dismiss);
        final List<String> command = new ArrayList<>(JvmCommand.ROLE);
        // No order passes through this process, so it leaves the processors to the compilers of the roles.
        command.add("-XX:TieredStopAtLevel=1");
        command.addAll(JvmCommand.chosen(INFRA));
        command.addAll(List.of(Infra.class.getName(), "--data", folder.root().toString(),
            "--http-port", Integer.toString(settings.httpPort()), "--members", Integer.toString(settings.members()),
            "--binary-port", Integer.toString(settings.binaryPort()),
            "--cluster-port-base", Integer.toString(settings.clusterPortBase())));
        command.add("--identity=" + settings.identity());
        if (!settings.demoBot()) {
            command.add("--no-demo");
        }
        if (!settings.isRestarting()) {
            command.add("--no-restart");
        }
        return Optional.of(role(INFRA).start(JvmCommand.common(), command));
    }

    private void awaitServers(final Process process) {
        final boolean areUp = Processes.await(() -> !process.isAlive() || Servers.areRunning(folder), SERVERS_TIMEOUT_MS);
        if (!areUp || !process.isAlive()) {
            RoleProcess.requested(folder).forEach(this::stop);
            throw new StartupException("PostgreSQL and Redis did not start; last output: "
                + LogTail.of(role(INFRA).logFile(), 5) + " (full log: " + role(INFRA).logFile() + ")");
        }
        progress.step("PostgreSQL and Redis run, process " + process.pid());
    }

    /** A role that has failed permanently, so that waiting for readiness is pointless. */
    private Optional<RoleProcess> firstFailed() {
        return role(INFRA).process().isEmpty() ? Optional.of(role(INFRA)) : RoleProcess.requested(folder).stream()
            .filter(role -> role.end().filter(RoleExit::hasFailed).isPresent()).findFirst();
    }

    private boolean stop(final RoleProcess role) {
        return stop(role, running -> role.name().startsWith(RoleConfiguration.GATEWAY) ?
            Processes.endWithoutDrain(running, STOP_TIMEOUT_MS) : Processes.end(running, "TERM", STOP_TIMEOUT_MS));
    }

    /** @param end returns false if it had to kill the process */
    private boolean stop(final RoleProcess role, final Predicate<ProcessHandle> end) {
        role.dismiss();
        final Optional<ProcessHandle> process = role.process();
        process.ifPresent(running -> {
            final boolean isClean = end.test(running);
            progress.step(role.name() + (isClean ? " stopped" : " killed, since it did not stop in time"));
        });
        role.pidFile().delete();
        return process.isPresent();
    }
}
