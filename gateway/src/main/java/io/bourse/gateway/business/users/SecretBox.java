package io.bourse.gateway.business.users;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Encrypts secrets with the master key that the log names. Calls that need the log wait for the cluster. */
final class SecretBox {
    /** Length of a master key in bytes. */
    static final int KEY_LENGTH = KeyRing.KEY_LENGTH;

    private static final Logger LOG = LoggerFactory.getLogger(SecretBox.class);
    /** So many stored secrets are tried to find out whether a key belongs to an exchange whose log names none. */
    private static final int SAMPLE_COUNT = 20;

    private final Registry registry;
    private final Path file;
    private volatile KeyRing ring;
    private volatile Optional<String> problem = Optional.of("The master key has not been compared with the log yet.");

    SecretBox(final Registry registry, final Path masterKeyFile) throws IOException {
        this.registry = registry;
        file = masterKeyFile;
        ring = new KeyRing(file);
    }

    Path file() {
        return file;
    }

    KeyRing ring() {
        return ring;
    }

    void readFileAgain() throws IOException {
        ring = new KeyRing(file);
    }

    /** Empty if the last comparison has found all keys that the log names. It does not block. */
    Optional<String> problem() {
        return problem;
    }

    /**
     * The fingerprints that the log names. If it names none, those of this file are entered.
     *
     * @throws WrongMasterKeyException if the file lacks one of them
     */
    List<String> requireExpected() {
        final List<String> own = ring.fingerprints();
        final List<String> expected = registry.get(Row.MasterKeys.class, Index.MASTER_KEYS.path())
            .map(Row.MasterKeys::fingerprints).orElseGet(() -> declare(own));
        if (!own.containsAll(expected)) {
            throw mismatch("The file has the fingerprints " + own + ", and the log names " + expected + ".");
        }
        problem = Optional.empty();
        return expected;
    }

    /** Changes the fingerprints in the log. Returns false if they are no longer the former ones. */
    boolean replaceExpected(final List<String> former, final List<String> fingerprints) {
        return registry.executeUnless(Refusal.UNKNOWN, new Command.SetMasterKeys(former, fingerprints));
    }

    private List<String> declare(final List<String> own) {
        final List<Row.Key> samples = registry.list(Row.Key.class, Index.KEY.path(), null, SAMPLE_COUNT);
        final boolean opensAny = samples.stream().anyMatch(row -> ring.open(
            new Sealed(row.secretNonce(), row.secretCiphertext()), ApiKeys.owner(row.apiKey(), row.userId())).isPresent());
        if (!samples.isEmpty() && !opensAny) {
            throw mismatch("The file has the fingerprints " + own + ", and opens no stored secret.");
        }
        return replaceExpected(List.of(), own) ? own : requireExpected();
    }

    private WrongMasterKeyException mismatch(final String detail) {
        final WrongMasterKeyException wrong = new WrongMasterKeyException(detail);
        final Optional<String> found = Optional.of(wrong.getMessage());
        if (!found.equals(problem)) {
            LOG.error("{}: {}", file, wrong.getMessage());
        }
        problem = found;
        return wrong;
    }

    byte[] tag(final String text) {
        return ring.tag(text);
    }

    /** Encrypts a secret. It can only be decrypted with the same master key and {@code owner}. */
    Sealed seal(final byte[] secret, final String owner) {
        return ring.seal(requireExpected().getFirst(), secret, owner);
    }

    /** @throws IllegalStateException if the master key differs, or the row was tampered with */
    byte[] open(final Sealed sealed, final String owner) {
        return ring.open(sealed, owner).orElseThrow(() -> {
            requireExpected();
            return new IllegalStateException("the secret of " + owner +
                " does not open: it was encrypted with another master key, or its row was tampered with");
        });
    }

    /** An encrypted secret. */
    record Sealed(byte[] nonce, byte[] ciphertext) {
    }
}
