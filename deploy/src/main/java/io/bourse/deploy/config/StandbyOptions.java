package io.bourse.deploy.config;

import io.bourse.client.ClientOptions;
import io.bourse.persistence.database.Postgres;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;

/** Options of the role that follows the first site. Members and PostgreSQL are those of that site. */
@Command(name = "standby", sortOptions = false, mixinStandardHelpOptions = true,
    description = "Keeps a copy of the first site, from which bourse cluster promote starts the second one.")
public final class StandbyOptions extends ClientOptions {
    @Option(names = "--host", required = true, paramLabel = "HOST",
        description = "Name or address of this host at which the members of the first site can reach it.")
    private String host;

    @Option(names = "--data-dir", required = true, paramLabel = "DIR", description = "Folder of the copy.")
    private Path dataDir;

    @Option(names = "--postgres-url", required = true, paramLabel = "URL", description = "PostgreSQL of the first site.")
    private String postgresUrl;

    @Option(names = "--postgres-user", required = true, paramLabel = "USER", description = "Role that may read all tables.")
    private String postgresUser;

    @Option(names = "--postgres-password-file", paramLabel = "FILE", description = "File with the role's password.")
    private Path postgresPasswordFile;

    public String host() {
        return host;
    }

    public Path dataDir() {
        return dataDir;
    }

    public Postgres postgres() throws IOException {
        return Postgres.of(postgresUrl, postgresUser, postgresPasswordFile);
    }

    @Override
    protected void validate() {
        Postgres.requireUrl(postgresUrl);
    }
}
