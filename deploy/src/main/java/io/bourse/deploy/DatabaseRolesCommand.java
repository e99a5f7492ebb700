package io.bourse.deploy;

import io.bourse.deploy.config.ConfigOption;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.DatabaseRoles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.io.IOException;
import java.util.concurrent.Callable;

/** Lets the checks of an installation log in to PostgreSQL before persistence has started. */
@Command(name = "database-roles", mixinStandardHelpOptions = true,
    description = "On a host with persistence, creates the database roles of gateways and market-data, and sets their passwords "
        + "to those of this host. cluster install runs it.")
final class DatabaseRolesCommand implements Callable<Integer> {
    @Mixin
    private ConfigOption config;

    @Override
    public Integer call() {
        try {
            final HostFile host = config.host();
            if (!host.has(HostRole.PERSISTENCE)) {
                throw new StartupException("only a host with persistence has the password of the database's owner: run it there");
            }
            new DatabaseRoles(host).provide();
            return 0;
        } catch (final IOException | IllegalArgumentException e) {
            throw new StartupException(e.getMessage(), e);
        }
    }
}
