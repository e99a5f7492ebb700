package io.bourse.persistence;

import io.bourse.client.ClientOptions;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.write.PersistenceAgent;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import static picocli.CommandLine.Help.Visibility.ALWAYS;

/** Settings of the persistence process. Invalid and unknown options are rejected with a message that names them. */
@Command(
    name = "persistence",
    description = "Writes the cluster's event stream to PostgreSQL.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class PersistenceOptions extends ClientOptions {
    @Option(names = "--postgres-url", required = true, paramLabel = "URL",
        description = "jdbc:postgresql://host:port/database, with parameters such as sslmode if need be.")
    private String postgresUrl;

    @Option(names = "--postgres-user", defaultValue = "postgres", showDefaultValue = ALWAYS,
        paramLabel = "USER", description = "Role that owns the tables.")
    private String postgresUser;

    @Option(names = "--postgres-password-file", paramLabel = "FILE",
        description = "File whose first line is the role's password; only its owner may read it. Default: no password.")
    private Path postgresPasswordFile;

    @Option(names = "--batch-events", defaultValue = "131072", showDefaultValue = ALWAYS,
        paramLabel = "EVENTS", description = "Maximum events per transaction, 1 to 262144; reached only under load.")
    private int batchEvents;

    @Option(names = "--commit-interval-ms", defaultValue = "20", showDefaultValue = ALWAYS,
        paramLabel = "MS",
        description = "Delay before a partial batch is written, 0 to 1000 milliseconds. It grows tenfold under load, and " +
            "fortyfold, but not beyond 800 ms, while PostgreSQL is slow.")
    private int commitIntervalMs;

    /**
     * Parses command-line arguments.
     *
     * @throws IllegalArgumentException if an option is invalid, unknown or missing; the message says which
     */
    public static PersistenceOptions parse(final String... arguments) {
        return read(new PersistenceOptions(), arguments);
    }

    public String postgresUrl() {
        return postgresUrl;
    }

    public String postgresUser() {
        return postgresUser;
    }

    public Path postgresPasswordFile() {
        return postgresPasswordFile;
    }

    int batchEvents() {
        return batchEvents;
    }

    long commitIntervalNs() {
        return TimeUnit.MILLISECONDS.toNanos(commitIntervalMs);
    }

    @Override
    protected void validate() {
        requireRange("--batch-events", batchEvents, 1, PersistenceAgent.BATCH_EVENTS_MAX, "");
        requireRange("--commit-interval-ms", commitIntervalMs, 0, 1000, "");
        Postgres.requireUrl(postgresUrl);
    }
}
