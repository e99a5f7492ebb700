package io.bourse.deploy.recovery.members;

import io.bourse.client.ClientOptions;
import io.bourse.config.Principal;
import io.bourse.deploy.config.ConfigOption;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.OperatorOptions;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.RunFile;
import io.bourse.node.BackupNode;
import io.bourse.node.BackupOptions;
import tools.jackson.databind.JsonNode;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Copies the snapshot, log and events of a running cluster over the network.
 *
 * @param access   options of a {@link BackupNode} for connecting to the members
 * @param progress receives the progress messages
 */
public record MemberCopy(List<String> access, Progress progress) {
    /** A backup keeps as many events as a member does by default, and all that its export of PostgreSQL needs. */
    private static final String EVENT_HISTORY = "--event-history=1024";

    /** Copies from a cluster on this machine. */
    static MemberCopy of(final DataFolder folder, final Progress progress) {
        final Settings settings = Settings.ofRunningCluster(folder);
        return new MemberCopy(access(settings.clusterHosts(), settings.clusterPortBase(),
            new Secrets(folder.secrets()).principalKeyFile(Principal.ADMIN.named(1)), Settings.HOST), progress);
    }

    /** Copies from an exchange on this machine, in one process or many. */
    public static MemberCopy ofRunning(final DataFolder folder, final Progress progress) {
        final JsonNode run = RunFile.require(folder);
        return new MemberCopy(access(RunFile.clusterHosts(run), run.path("clusterPortBase").asInt(),
            Path.of(run.path("adminKeyFile").asString()), Settings.HOST), progress);
    }

    /** Copies from the installation that this host belongs to. */
    public static MemberCopy of(final HostFile host, final Progress progress) {
        try {
            final OperatorOptions options = ConfigOption.operator(host);
            return of(options, options.host(), progress);
        } catch (final IllegalArgumentException e) {
            throw new StartupException(e.getMessage(), e);
        }
    }

    /** Copies from the members that the options name. */
    public static MemberCopy of(final ClientOptions options, final String ownHost, final Progress progress) {
        return new MemberCopy(
            access(options.endpoints().hosts(), options.endpoints().portBase(), options.principalKeyFile(), ownHost), progress);
    }

    private static List<String> access(final List<String> hosts, final int portBase, final Path key, final String ownHost) {
        return List.of("--cluster-hosts", String.join(",", hosts), "--cluster-port-base", Integer.toString(portBase),
            "--principal-key-file", key.toString(), "--host", ownHost);
    }

    /**
     * Copies the current state into a folder.
     *
     * @throws StartupException if the copy fails or is not complete in time; only the target folder has changed then
     */
    void once(final Path target, final long timeoutMs) {
        final BackupNode backup = launchOnce(target);
        try {
            if (!Processes.await(backup::hasEnded, timeoutMs)) {
                throw new StartupException("the copy did not complete within " + timeoutMs / 1000
                    + " s; the member's old folder is unchanged");
            }
        } finally {
            backup.close();
        }
        final Throwable failure = backup.awaitEnd();
        if (failure != null) {
            throw new StartupException("cannot copy the others' snapshot, log and events: " + failure, failure);
        }
        progress.step("copied snapshot, log and events of the others, log position " + backup.logPosition());
    }

    /** Follows the members until it is closed. It fails like {@link BackupNode#launch}. */
    public BackupNode launch(final Path target, final Supplier<BackupNode.Retention> retention) {
        return BackupNode.launch(options(target, EVENT_HISTORY), retention);
    }

    private BackupNode launchOnce(final Path target) {
        try {
            return BackupNode.launch(options(target, "--once"));
        } catch (final RuntimeException e) {
            throw new StartupException("cannot copy to " + target + ": " + e.getMessage(), e);
        }
    }

    private BackupOptions options(final Path target, final String option) {
        final List<String> arguments = new ArrayList<>(access);
        arguments.addAll(List.of("--data-dir", target.toString(), option));
        return BackupNode.parse(arguments.toArray(String[]::new));
    }
}
