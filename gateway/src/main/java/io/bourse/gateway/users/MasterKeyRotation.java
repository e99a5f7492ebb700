package io.bourse.gateway.users;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.config.FileSync;
import io.bourse.gateway.users.SecretBox.Sealed;
import io.bourse.persistence.database.SecretFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.UUID;

import static io.bourse.gateway.users.SecretBox.KEY_LENGTH;

/** Replaces the master key in two steps. Between them the key file has both keys, and all gateways are restarted with it. */
public final class MasterKeyRotation {
    private final Registry registry;
    private final SecretBox secrets;

    MasterKeyRotation(final Registry registry, final SecretBox secrets) {
        this.registry = registry;
        this.secrets = secrets;
    }

    /** Adds a new key to the key file, unless a rotation has begun already. Returns the file. */
    public Path begin() throws IOException {
        final byte[] previous = SecretFile.read(secrets.file());
        if (previous.length == KEY_LENGTH) {
            final byte[] both = new byte[2 * KEY_LENGTH];
            new SecureRandom().nextBytes(both);
            System.arraycopy(previous, 0, both, KEY_LENGTH, KEY_LENGTH);
            replaceFile(both);
        }
        return secrets.file();
    }

    /**
     * Encrypts all secrets with the new key and removes the previous key from the key file. May be repeated after a failure.
     *
     * @return a new file with both keys, which older backups need
     * @throws IOException if {@link #begin} was not called before the key file was read, or a file cannot be written
     */
    public Path finish() throws IOException {
        if (!secrets.hasPreviousKey()) {
            throw new IOException("no rotation of " + secrets.file() + " has begun");
        }
        registry.forEach(Row.Key.class, Index.KEY.path(), row -> encrypt(row.userId(), row.apiKey(),
            new Sealed(row.secretNonce(), row.secretCiphertext()), ApiKeys.owner(row.apiKey(), row.userId())));
        registry.forEach(Row.Factor.class, Index.FACTOR.path(), row -> encrypt(row.userId(), null,
            new Sealed(row.secretNonce(), row.secretCiphertext()), SecondFactors.owner(row.userId())));
        final byte[] both = SecretFile.read(secrets.file());
        final Path retired = Path.of(secrets.file() + ".until-" + System.currentTimeMillis());
        SecretFile.createIfAbsent(retired, both);
        replaceFile(Arrays.copyOf(both, KEY_LENGTH));
        return retired;
    }

    /** A secret that has changed in the meantime has the new key already. */
    private void encrypt(final UUID userId, final String apiKey, final Sealed former, final String owner) {
        final Sealed sealed = secrets.seal(secrets.open(former, owner), owner);
        registry.executeUnless(
            Refusal.UNKNOWN, new Command.Reseal(userId, apiKey, former.nonce(), sealed.nonce(), sealed.ciphertext()));
    }

    private void replaceFile(final byte[] content) throws IOException {
        final Path draft = Path.of(secrets.file() + "." + UUID.randomUUID()).toAbsolutePath();
        SecretFile.createIfAbsent(draft, content);
        // The command may run as root, and the gateway does not.
        Files.setOwner(draft, Files.getOwner(secrets.file()));
        Files.move(draft, secrets.file(), StandardCopyOption.ATOMIC_MOVE);
        FileSync.sync(draft.getParent());
    }
}
