package io.bourse.deploy.recovery;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.Ports;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.PostgresServer;
import io.bourse.deploy.servers.Servers;
import io.bourse.node.recording.UnpackedRecordings;
import io.bourse.service.DamagedSnapshotException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Opens the data folders and backups of release 0.4.0. Members read its snapshots and events as they are, and persistence
 * migrates its tables, each in a transaction. Only its log cannot be executed, because the rules of the engine have changed.
 */
public final class Format2 {
    /** The data format. */
    static final int FORMAT = 2;
    /** A backup of this format does not say how many members it had. */
    static final int MEMBERS_OF_NEW_FOLDER = 3;

    private static final String STEPS = """
        %s is of Bourse 0.4.0, and member %d has commands after its newest snapshot. Only that release can execute them. \
        Nothing was changed. Run these commands in your clone of Bourse, then start this release again:

          mkdir -p target/releases/0.4.0 && git archive 449f5015 | tar -xC target/releases/0.4.0
          target/releases/0.4.0/bourse up --no-demo --detach --data %3$s --http-port %4$d
          target/releases/0.4.0/bourse snapshot --data %3$s
          target/releases/0.4.0/bourse down --data %3$s

        The other HTTP port keeps clients away. If an order expires between the last two commands, repeat the last three.""";

    private Format2() {
    }

    /**
     * Marks a locked folder of this format as one of the present format. The mark is the only change, so an interruption leaves a
     * folder that this release opens; release 0.4.0 no longer does.
     *
     * @throws StartupException with the steps to take if a member would have to execute the log
     */
    public static void migrate(final DataFolder folder, final Progress progress) {
        if (folder.format() != FORMAT) {
            return;
        }
        final int members = folder.members().orElseThrow();
        for (int member = 0; member < members; member++) {
            progress.step("data of Bourse 0.4.0: checking member " + member);
            try {
                if (!UnpackedRecordings.endWithSnapshot(folder.member(member))) {
                    throw new StartupException(STEPS.formatted(
                        folder.root(), member, quoted(folder.root()), Ports.freeTcpPort(0)));
                }
            } catch (final IOException | DamagedSnapshotException failure) {
                throw new StartupException("member " + member + " of " + folder.root() + " cannot be read: " +
                    failure.getMessage() + ". Nothing was changed; run cluster repair " + member + " with Bourse 0.4.0", failure);
            }
        }
        folder.mark(DataFolder.FORMAT, members);
        progress.step("marked as data format " + DataFolder.FORMAT + "; the tables of PostgreSQL are migrated next");
    }

    /** Whether a backup folder is of this format. It then holds the members only. */
    static boolean isBackup(final BackupFolder backup) throws IOException {
        return Files.isDirectory(backup.root().resolve("cluster")) && !Files.exists(backup.database()) &&
            UnpackedRecordings.areIn(backup.root());
    }

    /**
     * Checks that the PostgreSQL of a locked folder can continue with the members of a backup of this format.
     *
     * @throws StartupException with the steps to take otherwise
     */
    static void requireContinuable(final DataFolder folder, final BackupFolder backup) throws IOException, SQLException {
        final String advice = ". Nothing was changed. Restore into a copy of the exchange's folder from the time of the backup " +
            "or before, or name a new folder with --data: that has all orders, balances and trades, but no users and keys";
        if (folder.format() != FORMAT) {
            throw new StartupException("the backup is of Bourse 0.4.0, and " + folder.root() + " of a later release" + advice);
        }
        if (Files.exists(folder.postgres()) && !hasNewestStoredEvent(folder, backup)) {
            throw new StartupException("the backup is of Bourse 0.4.0 and has no copy of PostgreSQL, and the PostgreSQL in " +
                folder.root() + " has events that the backup lacks" + advice);
        }
    }

    private static boolean hasNewestStoredEvent(final DataFolder folder, final BackupFolder backup)
        throws IOException, SQLException {
        try (Servers servers = new Servers(folder)) {
            servers.startPostgres();
            try (Connection connection = DriverManager.getConnection(servers.addresses().postgresUrl(), PostgresServer.USER,
                Secrets.read(new Secrets(folder.secrets()).postgresPasswordFile()));
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                    "select start_position, chain_hash from consumer_checkpoint where event_sequence > 0")) {
                return !row.next() || UnpackedRecordings.hasEvent(backup.root(), row.getLong(1), row.getInt(2));
            }
        }
    }

    private static String quoted(final Path path) {
        return "'" + path.toString().replace("'", "'\\''") + "'";
    }
}
