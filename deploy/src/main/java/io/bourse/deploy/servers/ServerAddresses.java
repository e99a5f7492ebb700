package io.bourse.deploy.servers;

import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.config.Settings;

/**
 * Addresses of PostgreSQL and Redis of a data folder.
 *
 * @param postgresPort TCP port on the loopback address
 * @param redisPort    TCP port on the loopback address
 */
public record ServerAddresses(int postgresPort, int redisPort) {
    /** JDBC URL, such as {@code jdbc:postgresql://127.0.0.1:5432/bourse}. */
    public String postgresUrl() {
        return "jdbc:postgresql://" + Settings.HOST + ":" + postgresPort + "/" + PostgresServer.USER;
    }

    /** URL without the password, such as {@code redis://127.0.0.1:6379}. */
    public String redisUrl() {
        return "redis://" + Settings.HOST + ":" + redisPort;
    }

    /** URL with the password, such as {@code redis://:secret@127.0.0.1:6379}. Must not be shown or logged. */
    public String redisUrlWithPassword(final Secrets secrets) {
        return "redis://:" + Secrets.read(secrets.redisPasswordFile()) + "@" + Settings.HOST + ":" + redisPort;
    }
}
