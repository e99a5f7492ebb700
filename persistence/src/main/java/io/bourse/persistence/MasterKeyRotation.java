package io.bourse.persistence;

import io.bourse.config.FileSync;
import io.bourse.persistence.SecretBox.Sealed;
import org.jooq.Cursor;
import org.jooq.DSLContext;
import org.jooq.TableField;
import org.jooq.UpdatableRecord;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.UUID;
import java.util.function.Function;

import static io.bourse.persistence.SecretBox.KEY_LENGTH;
import static io.bourse.persistence.jooq.Tables.API_KEYS;
import static io.bourse.persistence.jooq.Tables.SECOND_FACTORS;

/** Replaces the master key in two steps. Between them the key file has both keys, and all gateways are restarted with it. */
public final class MasterKeyRotation {
    private static final int FETCH_ROWS = 1_000;

    private final DSLContext dsl;
    private final SecretBox secrets;

    MasterKeyRotation(final DSLContext dsl, final SecretBox secrets) {
        this.dsl = dsl;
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
     * @throws IOException if {@link #begin} was not called before {@link Users#connect}, or a file cannot be written
     */
    public Path finish() throws IOException {
        if (!secrets.hasPreviousKey()) {
            throw new IOException("no rotation of " + secrets.file() + " has begun");
        }
        encrypt(API_KEYS.SECRET_NONCE, API_KEYS.SECRET_CIPHERTEXT, row -> ApiKeys.owner(row.getApiKey(), row.getUserId()));
        encrypt(SECOND_FACTORS.SECRET_NONCE, SECOND_FACTORS.SECRET_CIPHERTEXT, row -> SecondFactors.owner(row.getUserId()));
        final byte[] both = SecretFile.read(secrets.file());
        final Path retired = Path.of(secrets.file() + ".until-" + System.currentTimeMillis());
        SecretFile.createIfAbsent(retired, both);
        replaceFile(Arrays.copyOf(both, KEY_LENGTH));
        return retired;
    }

    private <R extends UpdatableRecord<R>> void encrypt(
        final TableField<R, byte[]> nonce, final TableField<R, byte[]> ciphertext, final Function<R, String> owner) {
        dsl.transaction(transaction -> {
            try (Cursor<R> rows = transaction.dsl().selectFrom(nonce.getTable()).forUpdate().fetchSize(FETCH_ROWS).fetchLazy()) {
                for (final R row : rows) {
                    final byte[] secret = secrets.open(new Sealed(row.get(nonce), row.get(ciphertext)), owner.apply(row));
                    final Sealed sealed = secrets.seal(secret, owner.apply(row));
                    row.set(nonce, sealed.nonce());
                    row.set(ciphertext, sealed.ciphertext());
                    row.update();
                }
            }
        });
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
