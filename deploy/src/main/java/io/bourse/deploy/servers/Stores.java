package io.bourse.deploy.servers;

import io.bourse.config.Principal;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.StartupException;
import io.bourse.persistence.database.Postgres;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Where an exchange keeps its data, for the commands that compare, rebuild and export it.
 *
 * @param persistence arguments of a persistence process, with which a rebuild reads the events
 */
public record Stores(Postgres postgres, String redisUrl, Supplier<String[]> persistence) {
    /** Throws {@link StartupException} if no exchange runs on the folder, or if the configuration is incomplete. */
    public static Stores of(final TargetOption target) {
        try {
            final Optional<HostFile> host = target.host();
            return host.isPresent() ? of(host.get()) : of(target.folder());
        } catch (final IOException | IllegalArgumentException e) {
            throw new StartupException(e.getMessage(), e);
        }
    }

    public static Stores of(final DataFolder folder) throws IOException {
        final JsonNode run = RunFile.require(folder);
        final String passwordFile = run.path("postgresPasswordFile").asString();
        final Postgres postgres =
            Postgres.of(run.path("postgresUrl").asString(), run.path("postgresUser").asString(), Path.of(passwordFile));
        return new Stores(postgres, run.path("redisUrl").asString(), () -> new String[] {
            "--cluster-hosts", String.join(",", RunFile.clusterHosts(run)),
            "--cluster-port-base", run.path("clusterPortBase").asString(),
            "--principal-key-file", new Secrets(folder.secrets()).principalKeyFile(Principal.PERSISTENCE.named(1)).toString(),
            "--postgres-url", postgres.url(), "--postgres-user", postgres.user(), "--postgres-password-file", passwordFile});
    }

    public static Stores of(final HostFile host) throws IOException {
        final HostRole role = host.has(HostRole.PERSISTENCE) ? HostRole.PERSISTENCE : HostRole.GATEWAY;
        return new Stores(postgresOf(host, role), host.value(HostRole.MARKET_DATA, "redis-url").orElse(""),
            () -> host.arguments(HostRole.PERSISTENCE));
    }

    /** The login for a command that changes PostgreSQL. Throws {@link StartupException} on a host that may only read. */
    public static Postgres ownerOf(final TargetOption target) {
        final Postgres postgres = of(target).postgres();
        if (target.host().filter(host -> !host.has(HostRole.PERSISTENCE)).isPresent()
            && postgres.user().endsWith(PostgresServer.GATEWAY_SUFFIX)) {
            throw new StartupException("this host may only read PostgreSQL: run the command on a host with persistence");
        }
        return postgres;
    }

    /** The login of a role. */
    public static Postgres postgresOf(final HostFile host, final HostRole role) throws IOException {
        return Postgres.of(host.value(role, "postgres-url").orElse(""),
            host.value(role, "postgres-user").orElse(PostgresServer.USER), host.file(role, "postgres-password-file"));
    }
}
