package io.bourse.deploy.servers;

import io.bourse.config.BackgroundPriority;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.process.LogTail;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.StartupException;
import io.bourse.persistence.database.Postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * A PostgreSQL server on the loopback address with its data in the data folder. It is started with PostgreSQL's own programs
 * instead of {@code EmbeddedPostgres}, which allows local connections without a password, turns fsync off, and starts the
 * server through pg_ctl. With pg_ctl an orphaned server could not be distinguished from a supervised one.
 */
public final class PostgresServer implements AutoCloseable {
    /** Name of the database user and of the database. */
    public static final String USER = "bourse";
    /** Ending of the name of the role of gateways. Persistence grants its privileges. */
    public static final String GATEWAY_SUFFIX = "_gateway";
    /** The same for the role of market-data, which only reads history. */
    public static final String READER_SUFFIX = "_reader";

    private static final int SPARE_HEAP_BYTES = 16 << 20;
    private static final String SUPERUSER = "postgres";
    /** Marks a folder with its own superuser. In older folders it is {@link #USER}, which PostgreSQL refuses to demote. */
    private static final String SEPARATE_SUPERUSER = "separate-superuser";
    private static final long START_TIMEOUT_MS = 30_000;
    private static final long INITDB_TIMEOUT_S = 60;
    private static final long FAST_STOP_TIMEOUT_MS = 10_000;
    private static final long SESSIONS_END_TIMEOUT_MS = 5_000;
    private static final String FAST_SHUTDOWN = "INT";

    private final ProcessHandle process;
    private final int port;

    private PostgresServer(final ProcessHandle process, final int port) {
        this.process = process;
        this.port = port;
    }

    /** Server settings: full durability, low memory use and little background work. */
    private static Map<String, String> settings() {
        final Map<String, String> settings = new TreeMap<>();
        settings.put("fsync", "on");
        settings.put("synchronous_commit", "on");
        settings.put("full_page_writes", "on");
        settings.put("listen_addresses", "127.0.0.1");
        settings.put("unix_socket_directories", "");
        settings.put("max_connections", "40");
        settings.put("shared_buffers", "128MB");
        // Use files in the data folder, which the next start removes. Segments in /dev/shm would remain after a kill.
        settings.put("dynamic_shared_memory_type", "mmap");
        settings.put("max_wal_size", "1GB");
        settings.put("min_wal_size", "32MB");
        // A sync of the members' log waits behind every burst of writes to the same disk, such as 16 MB of zeros.
        settings.put("wal_init_zero", "off");
        settings.put("backend_flush_after", "256kB");
        settings.put("checkpoint_timeout", "15min");
        settings.put("wal_level", "minimal");
        settings.put("max_wal_senders", "0");
        settings.put("max_logical_replication_workers", "0");
        settings.put("max_worker_processes", "2");
        settings.put("max_parallel_workers_per_gather", "0");
        settings.put("io_method", "sync");
        settings.put("bgwriter_delay", "10s");
        settings.put("wal_writer_delay", "10s");
        settings.put("jit", "off");
        settings.put("timezone", "UTC");
        settings.put("log_timezone", "UTC");
        settings.put("log_checkpoints", "off");
        return settings;
    }

    /**
     * Starts the server of a data folder. Stops an orphaned server first.
     *
     * @param programs folder that contains {@code bin/postgres}
     * @param folder   data folder of the server; created if it does not exist
     * @param logFile  log file of the server
     * @param port     TCP port
     * @param secrets  passwords of the roles
     */
    static PostgresServer start(
        final Path programs, final Path folder, final Path logFile, final int port, final Secrets secrets) {
        endOrphan(folder);
        initialise(programs, folder, logFile, secrets.superuserPasswordFile());
        final List<String> command = new ArrayList<>(BackgroundPriority.prefix());
        command.addAll(asOrdinaryUser());
        command.addAll(List.of(
            programs.resolve("bin/postgres").toString(), "-D", folder.toString(), "-p", Integer.toString(port)));
        settings().forEach((name, value) -> {
            command.add("-c");
            command.add(name + "=" + value);
        });
        final Process process = launch(command, logFile);
        final PostgresServer server = new PostgresServer(process.toHandle(), port);
        final boolean isSeparate = Files.exists(folder.resolve(SEPARATE_SUPERUSER));
        final Postgres superuser = new Postgres("jdbc:postgresql://127.0.0.1:" + port + "/postgres",
            isSeparate ? SUPERUSER : USER,
            Secrets.read(isSeparate ? secrets.superuserPasswordFile() : secrets.postgresPasswordFile()));
        final boolean ready = Processes.await(() -> !process.isAlive() || isReady(superuser), START_TIMEOUT_MS);
        if (!ready || !process.isAlive()) {
            server.close();
            throw new StartupException("PostgreSQL did not start; last output: " + LogTail.of(logFile, 5)
                + " (full log: " + logFile + ")");
        }
        createRolesAndDatabase(superuser, secrets);
        return server;
    }

    int port() {
        return port;
    }

    ProcessHandle process() {
        return process;
    }

    /** The running server of a data folder, even if its launcher has ended. */
    public static Optional<ProcessHandle> running(final Path folder) {
        final Path file = folder.resolve("postmaster.pid");
        try {
            final long pid = Long.parseLong(Files.readAllLines(file).getFirst().trim());
            return ProcessHandle.of(pid).filter(Processes::isAlive).filter(process -> isServerOf(process, folder));
        } catch (final IOException | RuntimeException e) {
            return Optional.empty();
        }
    }

    /** Stops an orphaned server and removes the leftovers of a killed one. */
    static void endOrphan(final Path folder) {
        running(folder).ifPresent(process -> Processes.end(process, FAST_SHUTDOWN, FAST_STOP_TIMEOUT_MS));
        // The backends of a killed server exit by themselves after a short time.
        Processes.await(() -> sessions(folder).isEmpty(), SESSIONS_END_TIMEOUT_MS);
        sessions(folder).forEach(process -> Processes.end(process, "KILL", SESSIONS_END_TIMEOUT_MS));
        try {
            // PostgreSQL considers a dead process alive until its parent has reaped it.
            Files.deleteIfExists(folder.resolve("postmaster.pid"));
        } catch (final IOException e) {
            throw new StartupException("cannot remove " + folder.resolve("postmaster.pid") + ": " + e, e);
        }
    }

    /** PostgreSQL processes whose working directory is this folder: the server and its backends. */
    private static List<ProcessHandle> sessions(final Path folder) {
        return ProcessHandle.allProcesses().filter(process -> {
            final Path details = Path.of("/proc/" + process.pid());
            try {
                final String commandLine = Files.readString(details.resolve("cmdline"));
                return (commandLine.startsWith("postgres:") || commandLine.contains("/bin/postgres"))
                    && Files.isSameFile(details.resolve("cwd"), folder);
            } catch (final IOException e) {
                // The process has ended or belongs to another user.
                return false;
            }
        }).toList();
    }

    @Override
    public void close() {
        // TERM requests a smart shutdown, which waits for all clients to disconnect.
        Processes.end(process, FAST_SHUTDOWN, FAST_STOP_TIMEOUT_MS);
    }

    private static boolean isServerOf(final ProcessHandle process, final Path folder) {
        final String commandLine = Processes.commandLine(process);
        return commandLine.contains("postgres") && commandLine.contains(folder.toString());
    }

    private static void initialise(
        final Path programs, final Path folder, final Path logFile, final Path passwordFile) {
        if (Files.exists(folder.resolve("PG_VERSION")) && Files.exists(folder.resolve("initialised"))) {
            return;
        }
        // An interrupted initdb leaves an incomplete cluster without data.
        DataFolder.deleteTree(folder);
        final List<String> command = new ArrayList<>(asOrdinaryUser());
        command.addAll(List.of(programs.resolve("bin/initdb").toString(), "-D", folder.toString(), "--username=" + SUPERUSER,
            "--pwfile=" + passwordFile, "--auth=scram-sha-256", "--encoding=UTF8", "--locale=C", "--set=shared_buffers=48MB",
            "--set=max_connections=40"));
        final Process process = launch(command, logFile);
        try {
            if (!process.waitFor(INITDB_TIMEOUT_S, TimeUnit.SECONDS) || process.exitValue() != 0) {
                process.destroyForcibly();
                throw new StartupException("initdb of PostgreSQL failed; last output: " + LogTail.of(logFile, 5)
                    + " (full log: " + logFile + ")");
            }
            Files.createFile(folder.resolve(SEPARATE_SUPERUSER));
            Files.writeString(folder.resolve("initialised"), "initdb has finished\n");
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            process.destroyForcibly();
            throw new StartupException("interrupted while PostgreSQL was set up", e);
        } catch (final IOException e) {
            throw new StartupException("cannot write into " + folder + ": " + e, e);
        }
    }

    /**
     * Command prefix that runs PostgreSQL in a user namespace if necessary. PostgreSQL refuses to run as root, and initdb
     * refuses a user id without a name, which is common in containers. In the namespace the process runs as nobody and still
     * owns its files.
     */
    private static List<String> asOrdinaryUser() {
        if (Processes.userId() != 0 && Processes.hasUserName()) {
            return List.of();
        }
        if (!Processes.onPath("unshare") || !namespacesAllowed()) {
            throw new StartupException("PostgreSQL cannot run as root or as a user id without an entry in /etc/passwd, and " +
                "this system does not allow user namespaces (unshare -U) to avoid that; run ./bourse as an ordinary user");
        }
        return List.of("unshare", "-U");
    }

    private static boolean namespacesAllowed() {
        try {
            return new ProcessBuilder("unshare", "-U", "true").redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor() == 0;
        } catch (final IOException e) {
            return false;
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static Process launch(final List<String> command, final Path logFile) {
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true)
            .redirectInput(Path.of("/dev/null").toFile())
            .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile.toFile()));
        // Environment variables of the user, such as PGDATA, must not affect the server.
        builder.environment().keySet().removeIf(name -> name.startsWith("PG"));
        builder.environment().put("LC_ALL", "C");
        // Otherwise glibc returns the memory of each COPY to the kernel, which has to clear it again for the next one.
        builder.environment().put("MALLOC_TOP_PAD_", Integer.toString(SPARE_HEAP_BYTES));
        try {
            return builder.start();
        } catch (final IOException e) {
            throw new StartupException("cannot run " + command + ": " + e, e);
        }
    }

    private static boolean isReady(final Postgres superuser) {
        try (Connection connection = connect(superuser)) {
            return connection.isValid(1);
        } catch (final SQLException e) {
            return false;
        }
    }

    private static void createRolesAndDatabase(final Postgres superuser, final Secrets secrets) {
        try (Connection connection = connect(superuser); Statement statement = connection.createStatement()) {
            createRole(statement, USER, secrets.postgresPasswordFile());
            createRole(statement, USER + GATEWAY_SUFFIX, secrets.gatewayPasswordFile());
            createRole(statement, USER + READER_SUFFIX, secrets.readerPasswordFile());
            if (!statement.executeQuery("select 1 from pg_database where datname = '" + USER + "'").next()) {
                statement.execute("create database " + USER + " owner " + USER);
            }
        } catch (final SQLException e) {
            throw new StartupException("cannot create the database " + USER + ": " + e.getMessage(), e);
        }
    }

    /** Creates a role if it is missing, and sets its password. */
    private static void createRole(final Statement statement, final String role, final Path passwordFile) throws SQLException {
        final boolean exists = statement.executeQuery("select 1 from pg_roles where rolname = '" + role + "'").next();
        statement.execute((exists ? "alter" : "create") + " user " + role + " password "
            + statement.enquoteLiteral(Secrets.read(passwordFile)));
    }

    private static Connection connect(final Postgres login) throws SQLException {
        final Properties properties = new Properties();
        properties.setProperty("user", login.user());
        properties.setProperty("password", login.password());
        properties.setProperty("connectTimeout", "2");
        properties.setProperty("socketTimeout", "10");
        return DriverManager.getConnection(login.url(), properties);
    }
}
