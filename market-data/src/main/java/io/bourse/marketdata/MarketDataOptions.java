package io.bourse.marketdata;

import io.bourse.client.ClientOptions;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.query.History;
import picocli.CommandLine;
import picocli.CommandLine.Option;

import java.nio.file.Path;

/** Settings of the market-data process, given as arguments or in a file named with {@code @file}. */
@CommandLine.Command(name = "market-data", mixinStandardHelpOptions = true, sortOptions = false,
    description = "Keeps the public data in Redis current with the event stream of the cluster.")
public final class MarketDataOptions extends ClientOptions {
    @Option(names = "--redis-url", defaultValue = "redis://127.0.0.1:6379", paramLabel = "URL",
        description = RedisUrl.FORMS + ". Default: ${DEFAULT-VALUE}")
    private String redisUrl;

    @Option(names = "--postgres-url", paramLabel = "URL", description = "jdbc:postgresql://host:port/database. It is read only "
        + "to fill Redis after the members have removed their first events. Default: none; tickers are then incomplete for a day")
    private String postgresUrl;

    @Option(names = "--postgres-user", defaultValue = "postgres", paramLabel = "USER",
        description = "Role that may read the history. Default: ${DEFAULT-VALUE}")
    private String postgresUser;

    @Option(names = "--postgres-password-file", paramLabel = "FILE",
        description = "File whose first line is the role's password; only its owner may read it. Default: no password")
    private Path postgresPasswordFile;

    /**
     * Parses command-line arguments.
     *
     * @throws IllegalArgumentException if an argument is unknown, lacks its value or is out of range; the message says
     *                                  which
     */
    public static MarketDataOptions parse(final String... arguments) {
        return read(new MarketDataOptions(), arguments);
    }

    @Override
    protected void validate() {
        RedisClient.config(redisUrl, "check");
        if (postgresUrl != null) {
            Postgres.requireUrl(postgresUrl);
        }
    }

    PastTrades pastTrades() {
        return new PastTrades(
            postgresUrl == null ? null : () -> History.connect(postgresUrl, postgresUser, postgresPasswordFile));
    }

    /** URL of Redis. */
    public String redisUrl() {
        return redisUrl;
    }
}
