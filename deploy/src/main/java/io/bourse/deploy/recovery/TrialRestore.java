package io.bourse.deploy.recovery;

import io.bourse.client.ClusterOperator;
import io.bourse.deploy.admin.history.ReconcileCommand;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.Ports;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.roles.RoleConfiguration;
import io.bourse.deploy.roles.Roles;
import io.bourse.deploy.servers.PostgresServer;
import io.bourse.deploy.servers.RunFile;
import io.bourse.deploy.servers.Servers;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.business.users.WrongMasterKeyException;
import io.bourse.persistence.admin.ExportHeader;
import io.bourse.persistence.database.Postgres;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Restores a backup into a scratch folder, lets persistence catch up, and reconciles the result. It runs one member with a new
 * cluster key on the loopback address, and neither a gateway nor a wallet, so it cannot reach the exchange or its users.
 */
final class TrialRestore {
    private static final long REPLAY_MS_MAX = Duration.ofHours(1).toMillis();
    private static final long STALL_MS_MAX = 120_000;
    private static final long PROGRESS_MS = 10_000;

    /** Only the position in bytes shows progress, because a restore raises the sequence by a large step. */
    private record StreamPoint(long sequence, long position) {
    }

    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final DataFolder folder;
    private final Progress progress;

    TrialRestore(final DataFolder folder, final Progress progress) {
        this.folder = folder;
        this.progress = progress;
    }

    /**
     * Returns what is wrong with the restored exchange.
     *
     * @param masterKey the file with which the restored secrets should open
     */
    List<String> run(final PreparedBackup backup, final Optional<Path> masterKey) throws Exception {
        folder.prepare(1);
        new FolderRestore(backup, folder, progress).run(null);
        final Settings settings = new Settings(folder, 1, 0, 0, Ports.clusterPortBase(0, 1), false);
        try (Servers servers = new Servers(folder);
            AutoCloseable _ = Roles.member(RoleConfiguration.member(settings, 0), failure::set)) {
            servers.startPostgres();
            final Postgres postgres = Postgres.of(servers.addresses().postgresUrl(), PostgresServer.USER,
                new Secrets(folder.secrets()).postgresPasswordFile());
            final List<String> faults = new ArrayList<>();
            final StreamPoint end = awaitReplay(settings);
            masterKey.flatMap(file -> keyFault(settings, file)).ifPresent(faults::add);
            try (AutoCloseable _ =
                Roles.persistence(RoleConfiguration.persistence(settings, 1, servers.addresses(), null), failure::set)) {
                awaitStored(postgres, end);
            }
            progress.step("persistence has caught up");
            faults.addAll(ReconcileCommand.differences(postgres, List.of(folder.member(0))));
            return faults;
        } finally {
            folder.removeAeron();
        }
    }

    /** Returns the end of the event stream. */
    private StreamPoint awaitReplay(final Settings settings) throws IOException {
        for (final long endMs = progress.elapsedMs() + REPLAY_MS_MAX; progress.elapsedMs() < endMs;) {
            requireRunning();
            try (ClusterOperator member = RunFile.connect(folder, settings.endpoints())) {
                return new StreamPoint(Registry.of(member).eventSequence(), member.members().getFirst().eventPosition());
            } catch (final IllegalStateException noLeader) {
                progress.step("the restored member replays its log");
            }
        }
        throw new IOException("the restored member has not started within an hour");
    }

    private Optional<String> keyFault(final Settings settings, final Path file) {
        try (ClusterOperator member = RunFile.connect(folder, settings.endpoints())) {
            final Registry registry = Registry.of(member);
            // The users of release 0.8.0 enter the log only when a gateway starts.
            if (registry.isOpen()) {
                new Users(registry, file, Duration.ZERO).checkMasterKey();
            }
            return Optional.empty();
        } catch (final WrongMasterKeyException wrong) {
            return Optional.of(wrong.getMessage());
        }
    }

    private void awaitStored(final Postgres postgres, final StreamPoint end) throws IOException {
        long toldMs = progress.elapsedMs();
        for (StreamPoint stored = stored(postgres); stored.sequence() < end.sequence(); stored = stored(postgres)) {
            if (progress.elapsedMs() - toldMs > PROGRESS_MS) {
                toldMs = progress.elapsedMs();
                final long remaining = Math.max(0, end.position() - stored.position());
                progress.step(String.format(Locale.ROOT, "persistence has %,d bytes of events left to store", remaining));
            }
            final long before = stored.sequence();
            if (!Processes.await(() -> failure.get() != null || stored(postgres).sequence() > before, STALL_MS_MAX)) {
                throw new IOException("persistence does not get beyond event " + before);
            }
            requireRunning();
        }
    }

    /** While persistence migrates the tables, they may be unreadable. */
    private static StreamPoint stored(final Postgres postgres) {
        try {
            final ExportHeader header = ExportHeader.of(postgres);
            return new StreamPoint(header.eventSequence(), header.eventPosition());
        } catch (final SQLException migrating) {
            return new StreamPoint(0, 0);
        }
    }

    private void requireRunning() throws IOException {
        if (failure.get() != null) {
            throw new IOException("the restored exchange has stopped: " + failure.get().getMessage(), failure.get());
        }
    }
}
