package io.bourse.deploy.config;

import io.bourse.config.ClusterKey;
import io.bourse.deploy.process.StartupException;
import io.bourse.gateway.business.users.Users;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;

/** Random secrets of an instance. Each is created once and stored in a file that only its owner can read. */
public record Secrets(Path folder) {
    /** File name of the cluster key. */
    static final String CLUSTER_KEY = "cluster-key";

    private static final int LENGTH = 32;

    /** File with the key that encrypts API secrets and second factors. */
    public Path masterKeyFile() {
        final Path file = folder.resolve("master-key");
        try {
            Users.createMasterKey(file);
        } catch (final IOException e) {
            throw new StartupException("cannot write the secret " + file + ": " + e, e);
        }
        return file;
    }

    /** File with the password of the PostgreSQL user. */
    public Path postgresPasswordFile() {
        return file("postgres-password");
    }

    /** The same in an installation, where the units hide this name from gateways and market-data. */
    public Path ownerPasswordFile() {
        return file("postgres-owner-password");
    }

    /** File with the key of the store of backups. */
    public Path backupKeyFile() {
        return file("backup-key");
    }

    /** File with the password of the superuser of the embedded PostgreSQL. Only the launcher uses it. */
    public Path superuserPasswordFile() {
        return file("postgres-superuser-password");
    }

    /** File with the password of the PostgreSQL role of gateways. */
    public Path gatewayPasswordFile() {
        return file("postgres-gateway-password");
    }

    /** File with the password of the PostgreSQL role of market-data. */
    public Path readerPasswordFile() {
        return file("postgres-reader-password");
    }

    /** File with the secret that signs requests to the play wallet. */
    public Path webhookSecretFile() {
        return file("webhook-secret");
    }

    /** Encrypts the keys of the wallet. */
    public Path walletPassphraseFile() {
        return file("wallet-passphrase");
    }

    /** File with the password of Redis. */
    public Path redisPasswordFile() {
        return file("redis-password");
    }

    /**
     * File with the cluster key, which all members share. It is created at the first start. The keys of all other processes
     * are derived from it.
     */
    public Path clusterKeyFile() {
        final Path file = folder.resolve(CLUSTER_KEY);
        clusterKey(file);
        return file;
    }

    /**
     * File with the key with which a process authenticates to the members. It is derived on each call, because the cluster
     * key may have changed.
     */
    public Path principalKeyFile(final String principal) {
        final Path file = folder.resolve(principal + "-key");
        try {
            clusterKey(folder.resolve(CLUSTER_KEY)).principal(principal).write(file);
        } catch (final IOException e) {
            throw new StartupException("cannot write the secret " + file + ": " + e, e);
        }
        return file;
    }

    private static ClusterKey clusterKey(final Path file) {
        try {
            return ClusterKey.readOrCreate(file);
        } catch (final IOException | IllegalArgumentException e) {
            throw new StartupException("cannot use the secret " + file + ": " + e.getMessage(), e);
        }
    }

    /** Reads a secret. */
    public static String read(final Path file) {
        try {
            return Files.readString(file).trim();
        } catch (final IOException e) {
            throw new StartupException("cannot read the secret " + file + ": " + e, e);
        }
    }

    private Path file(final String name) {
        final Path file = folder.resolve(name);
        if (!Files.exists(file)) {
            final byte[] secret = new byte[LENGTH];
            new SecureRandom().nextBytes(secret);
            try {
                DataFolder.writeAtomically(file, HexFormat.of().formatHex(secret) + "\n", "rw-------");
            } catch (final IOException e) {
                throw new StartupException("cannot write the secret " + file + ": " + e, e);
            }
        }
        return file;
    }
}
