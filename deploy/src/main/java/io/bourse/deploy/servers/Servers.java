package io.bourse.deploy.servers;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.Ports;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.process.LogRotation;
import io.bourse.deploy.process.LogTail;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.StartupException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * PostgreSQL and Redis of an exchange. Each uses its previous port if it is free, because processes of a local cluster that
 * outlive the servers reconnect to the same addresses.
 */
public final class Servers implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(Servers.class);
    private static final long LOOK_INTERVAL_MS = 500;

    private final DataFolder folder;
    private final Secrets secrets;
    private final ServerBinaries binaries;
    private final ServerAddresses former;
    private volatile PostgresServer postgres;
    private volatile RedisServer redis;
    private volatile boolean isClosed;

    public Servers(final DataFolder folder) {
        this.folder = folder;
        this.binaries = ServerBinaries.of(folder);
        this.secrets = new Secrets(folder.secrets());
        this.former = former(folder).orElse(new ServerAddresses(0, 0));
    }

    /** Starts PostgreSQL. Throws {@link StartupException} if it fails. */
    public PostgresServer startPostgres() {
        PostgresServer.endOrphan(folder.postgres());
        postgres = startPostgres(Ports.freeTcpPort(former.postgresPort()));
        return postgres;
    }

    /** Starts Redis. Throws {@link StartupException} if it fails. */
    public RedisServer startRedis() {
        RedisServer.endOrphan(folder.pidFile("redis"));
        redis = startRedis(Ports.freeTcpPort(former.redisPort()));
        return redis;
    }

    private PostgresServer startPostgres(final int port) {
        return PostgresServer.start(binaries.postgres(), folder.postgres(), folder.log().resolve("postgres.log"), port, secrets);
    }

    private RedisServer startRedis(final int port) {
        return RedisServer.start(binaries.redisServer(), folder.redis(), folder.log().resolve("redis.log"),
            folder.pidFile("redis"), port, secrets.redisPasswordFile());
    }

    /** Starts a thread that restarts a server on its old port if it ends, and rotates the log files. */
    public void keepRunning() {
        final Thread watch = new Thread(() -> {
            while (!isClosed && Processes.pause(LOOK_INTERVAL_MS)) {
                restartEnded();
                LogRotation.rotate(folder.log(), LogRotation.LENGTH_MAX);
            }
        }, "servers");
        watch.setDaemon(true);
        watch.start();
    }

    private synchronized void restartEnded() {
        try {
            if (!isClosed && !Processes.isAlive(postgres.process())) {
                LOGGER.warn("PostgreSQL has ended and is started again; last output: {}",
                    LogTail.of(folder.log().resolve("postgres.log"), 2));
                postgres = startPostgres(postgres.port());
            }
            if (!isClosed && !Processes.isAlive(redis.process())) {
                LOGGER.warn("Redis has ended and is started again; last output: {}",
                    LogTail.of(folder.log().resolve("redis.log"), 2));
                redis = startRedis(redis.port());
            }
        } catch (final StartupException e) {
            LOGGER.error("{}", e.getMessage());
        }
    }

    /** Addresses of both servers; a port is 0 until its server has started. */
    public ServerAddresses addresses() {
        return new ServerAddresses(
            postgres == null ? 0 : postgres.port(), redis == null ? 0 : redis.port());
    }

    /** Stores the ports for the next start and for other processes. */
    public void rememberPorts() {
        try {
            DataFolder.writeAtomically(portsFile(folder), postgres.port() + "\n" + redis.port() + "\n", "rw-------");
        } catch (final IOException e) {
            throw new StartupException("cannot write into " + folder.run() + ": " + e, e);
        }
    }

    /** Stops orphaned servers. Returns whether there were any. */
    public static boolean endOrphans(final DataFolder folder) {
        final boolean any = PostgresServer.running(folder.postgres()).isPresent()
            || folder.pidFile("redis").process().isPresent();
        PostgresServer.endOrphan(folder.postgres());
        RedisServer.endOrphan(folder.pidFile("redis"));
        return any;
    }

    @Override
    public void close() {
        isClosed = true;
        end();
    }

    /** Stops both servers. Waits for a restart in progress. */
    private synchronized void end() {
        if (redis != null) {
            redis.close();
        }
        if (postgres != null) {
            postgres.close();
        }
    }

    /** Addresses at the last start. They are current if {@link #areRunning}. */
    public static Optional<ServerAddresses> former(final DataFolder folder) {
        try {
            final List<Integer> ports = Files.readAllLines(portsFile(folder)).stream().map(Integer::valueOf).toList();
            return ports.size() == 2 ? Optional.of(new ServerAddresses(ports.get(0), ports.get(1))) : Optional.empty();
        } catch (final IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** Whether both servers of a data folder are running at the addresses of {@link #former}. */
    public static boolean areRunning(final DataFolder folder) {
        return PostgresServer.running(folder.postgres()).isPresent() && folder.pidFile("redis").process().isPresent()
            && former(folder).filter(at -> Ports.isListening(at.postgresPort()) && Ports.isListening(at.redisPort())).isPresent();
    }

    private static Path portsFile(final DataFolder folder) {
        return folder.run().resolve("ports");
    }
}
