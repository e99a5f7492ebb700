package io.bourse.deploy;

import io.bourse.config.ClusterKey;
import io.bourse.config.Principal;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.DataOption;
import io.bourse.deploy.config.ExchangeOptions;
import io.bourse.deploy.config.Ports;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.local.FolderKind;
import io.bourse.deploy.local.LocalCluster;
import io.bourse.deploy.process.PidFile;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.recovery.BackupCommand;
import io.bourse.deploy.recovery.PromoteCommand;
import io.bourse.deploy.recovery.ResolveCommand;
import io.bourse.deploy.recovery.RestoreCommand;
import io.bourse.deploy.recovery.members.HandoverCommand;
import io.bourse.deploy.recovery.members.ReplaceCommand;
import io.bourse.deploy.recovery.members.RestartCommand;
import io.bourse.deploy.roles.RemoteMembers;
import io.bourse.deploy.roles.RoleProcess;
import io.bourse.node.MemberOptions;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Runs the exchange on this machine with one process per member and role. */
@Command(
    name = "cluster",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {RestartCommand.class, ReplaceCommand.class, BackupCommand.class, RestoreCommand.class, InitCommand.class,
        InstallCommand.class, SecureCommand.class, DatabaseRolesCommand.class, PromoteCommand.class, HandoverCommand.class,
        ResolveCommand.class},
    description = "Runs an exchange with a process for each role, and manages its members.")
public final class ClusterCommand implements Runnable {
    @Spec
    private CommandLine.Model.CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: up, kill-leader, kill, start, handover, "
            + "restart, replace, backup, restore, resolve, init, install, secure, database-roles, promote or key");
    }

    @Command(name = "up", mixinStandardHelpOptions = true, description = "Starts every process that is not running, and " +
        "returns when the exchange is ready. Their options are written to <data>/conf, their output to <data>/log.")
    int up(@Mixin final ExchangeOptions options, @Mixin final MemberOptions memberOptions,
        @Option(names = "--gateways", paramLabel = "N", defaultValue = "1", description = "Number of gateways, 1 " +
            "to " + Ports.GATEWAYS_MAX
            + "; they use consecutive HTTP ports. Default: ${DEFAULT-VALUE}") final int gateways,
        @Option(names = "--standby", description = "Two market-data and two persistence processes: one of each is active, the " +
            "other takes over when it dies.") final boolean standby,
        @Option(names = "--no-restart", description = "Do not restart processes that exit; by default they are restarted.")
        final boolean noRestart) {
        options.requireSane();
        if (gateways < 1 || gateways > Ports.GATEWAYS_MAX || options.httpPort() + gateways - 1 > 65_535) {
            throw new StartupException("--gateways must be 1 to " + Ports.GATEWAYS_MAX + ", and their ports at most 65535, not "
                + gateways);
        }
        try {
            memberOptions.validate();
        } catch (final IllegalArgumentException wrong) {
            throw new StartupException(wrong.getMessage(), wrong);
        }
        final Progress progress = new Progress(System.out);
        final DataFolder folder = options.folder();
        refuseAllInOne(folder);
        final boolean isRunning = RoleProcess.all(folder).stream().anyMatch(role -> role.process().isPresent());
        final LocalCluster cluster = new LocalCluster(folder, progress);
        if (isRunning) {
            folder.requireMigrated();
            if (options.isReset()) {
                throw new StartupException("cannot use --reset while the exchange runs: stop it first with ./bourse down --data "
                    + folder.root());
            }
            final Settings running = Settings.ofRunningCluster(folder);
            FolderKind.requireSame(folder, running.identity(), options.identity());
            if (!memberOptions.given().isEmpty() && !memberOptions.given().equals(running.memberOptions())) {
                throw new StartupException("the members run with other options: stop them first with ./bourse down "
                    + "--data " + folder.root());
            }
            if (!options.gatewayOptions().isEmpty() && !options.gatewayOptions().equals(running.gatewayOptions())) {
                throw new StartupException("the gateways run with other options: stop them first with ./bourse down "
                    + "--data " + folder.root());
            }
            cluster.up(running);
            return 0;
        }
        // Release the lock again: the infra process takes it.
        UpCommand.release(UpCommand.prepare(folder, options, progress));
        for (int number = 2; number <= gateways; number++) {
            Ports.requireFreeHttpPort(options.httpPort() + number - 1);
        }
        final Settings settings = options.settings(folder)
            .with(gateways, standby, !noRestart, options.heap(), memberOptions.given());
        progress.step("starting " + settings.members() + " members, " + settings.gateways() + " gateways, "
            + settings.consumersEach() + " market-data, " + settings.consumersEach() + " persistence, and one process for the "
            + "servers");
        settings.remember();
        cluster.up(settings);
        return 0;
    }

    @Command(name = "kill-leader", mixinStandardHelpOptions = true,
        description = "Kills the leader's process and reports the failover time.")
    int killLeader(@Mixin final TargetOption target) {
        target.host().ifPresentOrElse(host -> new RemoteMembers(host).killLeader(),
            () -> new LocalCluster(target.folder(), new Progress(System.out)).killLeader());
        return 0;
    }

    @Command(name = "kill", mixinStandardHelpOptions = true, description = "Kills a process (SIGKILL).")
    int kill(@Mixin final DataOption data,
        @Parameters(paramLabel = "N|NAME", description = "Number of a member, from 0, or the name of another process, as "
            + "status shows it.") final String which) {
        new LocalCluster(data.folder(), new Progress(System.out)).killOne(which);
        return 0;
    }

    @Command(name = "start", mixinStandardHelpOptions = true, description = "Starts a process that was killed.")
    int start(@Mixin final DataOption data,
        @Parameters(paramLabel = "N|NAME", description = "Number of a member, from 0, or the name of another process, as "
            + "status shows it.") final String which) {
        new LocalCluster(data.folder(), new Progress(System.out)).startOne(which);
        return 0;
    }

    @Command(name = "key", mixinStandardHelpOptions = true, description = "Writes the key file for a process on a host that " +
        "does not hold the cluster key; creates the cluster key if there is none.")
    int key(
        @Parameters(paramLabel = "NAME", description = "gw-N, md-N, persist-N or admin-N.") final String name,
        @Option(names = "--cluster-key-file", required = true, paramLabel = "FILE", description = "Key file shared by the " +
            "members.")
        final Path clusterKeyFile,
        @Option(names = "--out", required = true, paramLabel = "FILE", description = "File to write, readable by its owner only.")
        final Path out) {
        final Principal kind = Principal.kindOf(name.getBytes(StandardCharsets.ISO_8859_1));
        if (kind == null || kind == Principal.MEMBER) {
            throw new StartupException("a key is for gw-N, md-N, persist-N or admin-N with N from 1, not for " + name);
        }
        try {
            ClusterKey.readOrCreate(clusterKeyFile).principal(name).write(out);
        } catch (final IOException | IllegalArgumentException e) {
            throw new StartupException("cannot write the key of " + name + ": " + e.getMessage(), e);
        }
        System.out.println("wrote " + out + ", the key of " + name);
        return 0;
    }

    private static void refuseAllInOne(final DataFolder folder) {
        if (folder.pidFile(PidFile.ALL_IN_ONE).process().isPresent()) {
            throw new StartupException("what runs on " + folder.root() + " was started by ./bourse up; stop it with "
                + "./bourse down --data " + folder.root());
        }
    }
}
