package io.bourse.deploy.warmup;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.metrics.LocalMetrics;
import picocli.CommandLine;

import java.nio.file.Path;

/** The main class of the members and gateways of {@code cluster up}: it warms up, and then runs the role. */
public final class WarmStart {
    private static final int ARGUMENTS_WITH_PORT = 3;

    private WarmStart() {
    }

    /** Arguments: the role, the port of its metrics if it has one, and {@code @} with the argument file in the data folder. */
    public static void main(final String[] arguments) throws InterruptedException {
        final HostRole role = HostRole.of(arguments[0]).orElseThrow();
        final String[] options = {arguments[arguments.length - 1]};
        final DataFolder folder = DataFolder.at(Path.of(options[0].substring(1)).toAbsolutePath().getParent().getParent());
        try {
            StartingRole.ofFolder(folder, role, options).ifPresent(WarmUp::before);
        } catch (final IllegalArgumentException wrong) {
            System.err.println(role + ": " + wrong.getMessage());
            System.exit(CommandLine.ExitCode.USAGE);
        }
        if (arguments.length == ARGUMENTS_WITH_PORT) {
            LocalMetrics.main(arguments);
        } else {
            role.run(options);
        }
    }
}
