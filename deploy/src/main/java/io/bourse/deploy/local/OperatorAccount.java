package io.bourse.deploy.local;

import io.bourse.accounts.data.Row;
import io.bourse.client.ClusterOperator;
import io.bourse.client.rest.RestClient;
import io.bourse.config.ClusterEndpoints;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.demo.DemoCredentials;
import io.bourse.deploy.demo.DemoCredentials.Credential;
import io.bourse.deploy.demo.DemoSetup;
import io.bourse.deploy.servers.RunFile;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.transport.identity.Identity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.UUID;

/**
 * The first operators. They are created directly at the members, because no user exists yet that could request them through the
 * public interface.
 */
public final class OperatorAccount {
    /** The user of keys that belong to no person. It has the same id in every installation. */
    public static final UUID USER_ID = Row.User.SHARED_OPERATOR_ID;
    public static final Users.KeyTerms CUSTODIAN = new Users.KeyTerms("custodian", EnumSet.of(Users.Scope.CUSTODY), null);
    public static final Users.KeyTerms FEEDER = new Users.KeyTerms("feeder", EnumSet.of(Users.Scope.INDEX), null);

    private static final String LOG_IN = "admin";

    private OperatorAccount() {
    }

    /** Creates what the folder lacks: the key of the operator, that of a custodian, and a log-in for the operator's page. */
    static void ensure(final DemoCredentials credentials, final Settings settings) throws IOException {
        final boolean needsFeeder = settings.identity() == Identity.DEMO && credentials.of(DemoSetup.FEEDER).isEmpty();
        if (!needsFeeder && credentials.isComplete() && credentials.of(DemoSetup.CUSTODIAN).isPresent() &&
            Files.exists(passwordFile(settings))) {
            return;
        }
        try (ClusterOperator members = connect(settings)) {
            final Users users = users(members, settings);
            final boolean isNew = !credentials.isComplete() &&
                credentials.of(DemoSetup.OPERATOR).flatMap(each -> users.apiKeys().key(each.apiKey())).isEmpty();
            if (isNew) {
                credentials.put(DemoSetup.OPERATOR, credential(newKey(users, Users.KeyTerms.ALL)));
            }
            // The credentials of data format 2 have no custodian.
            if (isNew || credentials.of(DemoSetup.CUSTODIAN).isEmpty()) {
                credentials.put(DemoSetup.CUSTODIAN, credential(newKey(users, CUSTODIAN)));
            }
            if (needsFeeder) {
                credentials.put(DemoSetup.FEEDER, credential(newKey(users, FEEDER)));
            }
            if (!Files.exists(passwordFile(settings))) {
                final String password = users.secondFactors().newSecret();
                users.operators().remove(LOG_IN);
                users.operators().add(LOG_IN, Users.Role.OPERATOR, password);
                DataFolder.writeAtomically(passwordFile(settings), password + "\n", "rw-------");
            }
        } catch (final IllegalStateException noLeader) {
            throw new IOException(noLeader.getMessage(), noLeader);
        }
    }

    /** Adds an operator who is another person than the first one, and returns a client with its key. */
    public static RestClient addSecond(final Settings settings) {
        try (ClusterOperator members = connect(settings)) {
            final Users users = users(members, settings);
            final UUID userId = UUID.randomUUID();
            users.create(userId, null, null, Users.Role.OPERATOR);
            final Users.NewKey key = users.apiKeys().createKey(userId, Users.KeyTerms.ALL, null);
            return RestClient.signed(settings.httpUrl(), userId.toString(), key.apiKey(), key.apiSecret());
        }
    }

    private static ClusterOperator connect(final Settings settings) {
        return RunFile.connect(settings.folder(), new ClusterEndpoints(settings.clusterHosts(), settings.clusterPortBase()));
    }

    private static Users users(final ClusterOperator members, final Settings settings) {
        return new Users(Registry.of(members), new Secrets(settings.folder().secrets()).masterKeyFile(), Duration.ZERO);
    }

    public static String howToLogIn(final Settings settings) {
        return settings.operatorUrl() + "/ (name " + LOG_IN + ", password in " + passwordFile(settings) + ")";
    }

    private static Path passwordFile(final Settings settings) {
        return settings.folder().secrets().resolve("operator-password");
    }

    /** Creates a key, and the user if it does not exist. */
    public static Users.NewKey newKey(final Users users, final Users.KeyTerms terms) {
        if (users.user(USER_ID).isEmpty()) {
            users.create(USER_ID, null, null, Users.Role.OPERATOR);
        }
        return users.apiKeys().createKey(USER_ID, terms, null);
    }

    public static Credential credential(final Users.NewKey key) {
        return new Credential(USER_ID.toString(), key.apiKey(), key.apiSecret());
    }
}
