package io.bourse.deploy.metrics;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.Ports;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.process.StartupException;
import picocli.CommandLine;

import java.nio.file.Path;
import java.util.Optional;

/** Metrics under {@code up} and {@code cluster up}, if the environment names a port. */
public final class LocalMetrics {
    /** Distance between the ports of two processes of a role. */
    private static final int PORT_STEP = 10;
    private static final String BEFORE_NUMBER = "-(?=\\d)";

    private LocalMetrics() {
    }

    /** Runs a role with metrics. Arguments: the role, the port, and {@code @} with the argument file in the data folder. */
    public static void main(final String[] arguments) throws InterruptedException {
        final HostRole role = HostRole.of(arguments[0]).orElseThrow();
        try {
            MetricsEndpoint.start(role, Settings.HOST, Integer.parseInt(arguments[1]), Path.of(arguments[2].substring(1)));
        } catch (final IllegalArgumentException wrong) {
            System.err.println("bourse: " + wrong.getMessage());
            System.exit(CommandLine.ExitCode.USAGE);
        }
        role.run(new String[]{arguments[2]});
    }

    /** The main class and first arguments of a process such as {@code member-0} or {@code gateway-2}; empty without metrics. */
    public static Optional<String> launcher(final String process) {
        return port(process).map(port -> LocalMetrics.class.getName() + " " + process.split(BEFORE_NUMBER)[0] + " " + port);
    }

    /** The port of such a process; empty without metrics. */
    public static Optional<Integer> port(final String process) {
        final String[] parts = process.split(BEFORE_NUMBER);
        final HostRole role = HostRole.of(parts[0]).orElseThrow();
        final int index = parts.length == 1 ? 0 : Integer.parseInt(parts[1]) - (role == HostRole.MEMBER ? 0 : 1);
        return Ports.metricsPort().map(base -> base + role.ordinal() + PORT_STEP * index);
    }

    /** Serves the metrics of all roles of this process. */
    public static void serve(final DataFolder folder) {
        try {
            Ports.metricsPort().ifPresent(port -> MetricsEndpoint.start(HostRole.MEMBER, Settings.HOST, port, folder.root()));
        } catch (final IllegalArgumentException e) {
            throw new StartupException(e.getMessage(), e);
        }
    }
}
