package io.bourse.deploy;

import ch.qos.logback.classic.LoggerContext;
import io.bourse.client.CommandTelemetry;
import io.bourse.deploy.config.ConfigOption;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostNames;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.metrics.CommandTraces;
import io.bourse.deploy.metrics.MetricsEndpoint;
import io.bourse.deploy.recovery.StandbyProcess;
import io.bourse.deploy.recovery.members.MemberProcess;
import io.bourse.deploy.roles.RoleLog;
import io.bourse.deploy.servers.DatabaseRoles;
import io.bourse.deploy.warmup.StartingRole;
import io.bourse.deploy.warmup.WarmUp;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Path;
import java.security.Security;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Runs one role of a multi-host installation in this process. */
@Command(
    name = "run", mixinStandardHelpOptions = true,
    description = "Runs a role of this host in the foreground until it is stopped, for a supervisor such as systemd. Logs to " +
        "standard output.",
    footer = {"%nExit codes: 0 stopped on request, 1 failed, 2 wrong options or configuration; those of members and of roles " +
        "that are cut off are in docs/operate/members.md#exit-codes."})
final class RunCommand implements Callable<Integer> {
    /** Name of the command. */
    static final String NAME = "run";

    private static final String NAME_CACHE_SECONDS = "3";

    @Parameters(paramLabel = "ROLE", description = "member, gateway, persistence, market-data, wallet, index or standby.")
    private String name;

    @Mixin
    private ConfigOption config;

    @Option(names = "--options", description = "Show every option that the role's section may have, and run nothing.")
    private boolean isAsking;

    @Override
    public Integer call() throws IOException, InterruptedException {
        try {
            final HostRole role = HostRole.of(name).filter(HostRole::isProcess).orElseThrow(
                () -> new IllegalArgumentException("there is no role " + name + "; valid roles are " + HostRole.names()));
            if (isAsking) {
                role.spec().commandLine().usage(System.out);
                return CommandLine.ExitCode.OK;
            }
            final HostFile host = config.host();
            final String[] arguments = host.arguments(role);
            role.check(arguments);
            // A pod or container returns with another address, and Java would keep the old one for 30 s.
            Security.setProperty("networkaddress.cache.ttl", NAME_CACHE_SECONDS);
            Security.setProperty("networkaddress.cache.negative.ttl", NAME_CACHE_SECONDS);
            HostNames.requireOneNetwork(host);
            new RoleLog((LoggerContext) LoggerFactory.getILoggerFactory(), host, role).follow();
            openPrograms();
            StartingRole.ofInstallation(role, arguments).ifPresent(WarmUp::before);
            serveMetrics(host, role);
            host.value(role, HostFile.TRACES_URL).ifPresent(url -> CommandTelemetry.add(CommandTraces.start(
                role, url, host.value(role, HostFile.TRACES_RATIO).orElse(CommandTraces.DEFAULT_RATIO), host.caFile(role))));
            if (role == HostRole.MEMBER) {
                return new MemberProcess(host).run();
            }
            if (role == HostRole.STANDBY) {
                new StandbyProcess(host).run();
            } else {
                if (host.isSecondSite()) {
                    StandbyProcess.awaitPromotion(host, role);
                }
                if (role == HostRole.PERSISTENCE) {
                    new DatabaseRoles(host).createMissing();
                }
                role.run(arguments);
            }
            return CommandLine.ExitCode.OK;
        } catch (final IllegalArgumentException wrong) {
            System.err.println("bourse: " + wrong.getMessage());
            return CommandLine.ExitCode.USAGE;
        }
    }

    /** Opens all jars. A package upgrade replaces them on disk, but open files keep their old content until a restart. */
    private static void openPrograms() throws IOException {
        ClassLoader.getSystemResources("in-no-jar").hasMoreElements();
    }

    private static void serveMetrics(final HostFile host, final HostRole role) {
        final Optional<String> port = host.value(role, HostFile.METRICS_PORT);
        if (port.isPresent()) {
            final String address = host.value(role, HostFile.METRICS_HOST).orElse(Settings.HOST);
            // The member creates its folder only when it starts.
            final Path disk = role == HostRole.MEMBER ? host.file(role, "data-dir").getParent() : Path.of("/");
            MetricsEndpoint.start(role, address, Integer.parseInt(port.get()), disk);
        }
    }
}
