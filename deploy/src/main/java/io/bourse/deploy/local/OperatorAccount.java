package io.bourse.deploy.local;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.demo.DemoCredentials;
import io.bourse.deploy.demo.DemoCredentials.Credential;
import io.bourse.deploy.demo.DemoSetup;
import io.bourse.deploy.servers.PostgresServer;
import io.bourse.deploy.servers.ServerAddresses;
import io.bourse.persistence.Operators;
import io.bourse.persistence.Users;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.UUID;

/**
 * The first operators. They are created in the database, because no user exists yet that could request them through the
 * public interface.
 */
public final class OperatorAccount {
    /** The user of keys that belong to no person. It has the same id in every installation. */
    public static final UUID USER_ID = UUID.nameUUIDFromBytes("bourse/operator".getBytes(StandardCharsets.UTF_8));

    private static final String LOG_IN = "admin";

    private static final Users.KeyTerms CUSTODIAN =
        new Users.KeyTerms("custodian", EnumSet.of(Users.Scope.CUSTODY), null);

    private OperatorAccount() {
    }

    /** Creates the operator, its key and the key of a custodian if they do not exist. */
    static void ensure(final DemoCredentials credentials, final Settings settings, final ServerAddresses servers)
        throws IOException {
        try (Users users = connect(settings.folder(), servers.postgresUrl())) {
            final boolean hasKey = credentials.of(DemoSetup.OPERATOR).filter(c -> users.apiKeys()
                .key(c.apiKey()).isPresent()).isPresent();
            if (!hasKey) {
                credentials.put(DemoSetup.OPERATOR, credential(newKey(users, Users.KeyTerms.ALL)));
                credentials.put(DemoSetup.CUSTODIAN, credential(newKey(users, CUSTODIAN)));
            }
        }
    }

    /** Creates the key of a custodian if the credentials have none, as those of data format 2. */
    static void ensureCustodian(final DemoCredentials credentials, final Settings settings, final ServerAddresses servers)
        throws IOException {
        if (credentials.of(DemoSetup.CUSTODIAN).isEmpty()) {
            try (Users users = connect(settings.folder(), servers.postgresUrl())) {
                credentials.put(DemoSetup.CUSTODIAN, credential(newKey(users, CUSTODIAN)));
            }
        }
    }

    /** Creates a log-in for the operator's page, or replaces it, if the file with its password is missing. */
    static void ensureLogIn(final Settings settings, final ServerAddresses servers) throws IOException {
        if (!Files.exists(passwordFile(settings))) {
            try (Users users = connect(settings.folder(), servers.postgresUrl())) {
                final String password = users.secondFactors().newSecret();
                users.operators().remove(LOG_IN);
                users.operators().add(LOG_IN, Users.Role.OPERATOR, password);
                DataFolder.writeAtomically(passwordFile(settings), password + "\n", "rw-------");
            }
        }
    }

    public static String howToLogIn(final Settings settings) {
        return settings.operatorUrl() + "/ (name " + LOG_IN + ", password in " + passwordFile(settings) + ")";
    }

    /** The users of an exchange on this machine. */
    public static Users connect(final DataFolder folder, final String postgresUrl) {
        final Secrets secrets = new Secrets(folder.secrets());
        return Users.connect(postgresUrl, PostgresServer.USER, secrets.postgresPasswordFile(), secrets.masterKeyFile());
    }

    private static Path passwordFile(final Settings settings) {
        return settings.folder().secrets().resolve("operator-password");
    }

    /** Creates a key, and the user if it does not exist. */
    public static Users.NewKey newKey(final Users users, final Users.KeyTerms terms) {
        if (users.user(USER_ID).isEmpty()) {
            users.create(USER_ID, null, null, Operators.ACCOUNT_ID, Users.Role.OPERATOR, false);
        }
        return users.apiKeys().createKey(USER_ID, terms, null);
    }

    private static Credential credential(final Users.NewKey key) {
        return new Credential(USER_ID.toString(), key.apiKey(), key.apiSecret());
    }
}
