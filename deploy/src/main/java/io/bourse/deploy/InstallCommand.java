package io.bourse.deploy;

import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.process.StartupException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/** Installs the hosts of {@code cluster init} by ssh. No role starts before all hosts have passed their checks. */
@Command(name = "install", mixinStandardHelpOptions = true,
    description = "Gives each host what it lacks, by ssh: the package, its configuration and its WireGuard tunnel. Then creates "
        + "the database roles, runs bourse check setup on each host, schedules backups and reconciliations, and starts the "
        + "roles. An installed package or configuration is kept, so it can be repeated.")
final class InstallCommand implements Callable<Integer> {
    @Mixin
    private Installer installer;

    @Option(names = "--package", required = true, paramLabel = "FILE", description = "The Debian package of Bourse.")
    private Path debian;

    @Option(names = "--no-start", description = "Start no role, as before cluster replace.")
    private boolean isOnlyInstalling;

    @Option(names = "--keys", description = "Also replaces the keys and passwords that hosts have by those in DIR, as after a "
        + "rotation. Running roles keep the former ones until they are restarted.")
    private boolean isReplacingKeys;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!Files.isRegularFile(debian)) {
            throw new StartupException("--package must be the file of the Debian package, not " + debian);
        }
        installer.prepare(folder -> {
            installer.install(folder, debian);
            if (isReplacingKeys) {
                installer.replaceKeys(folder);
            }
        });
        for (final Path folder : isOnlyInstalling ? List.<Path>of() : installer.folders()) {
            installer.require(folder, "start",
                "systemctl enable --now bourse@" + String.join(" bourse@", HostFile.read(HostFile.in(folder)).processNames()));
        }
        return 0;
    }
}
