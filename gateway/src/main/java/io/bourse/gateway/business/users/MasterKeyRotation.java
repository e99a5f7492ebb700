package io.bourse.gateway.business.users;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.client.cluster.ClusterAgentConfiguration;
import io.bourse.config.FileSync;
import io.bourse.config.SecretFile;
import io.bourse.gateway.business.users.SecretBox.Sealed;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static io.bourse.gateway.business.users.SecretBox.KEY_LENGTH;

/** Replaces the master key in two steps that can be repeated. Between them, all gateways get the file with both keys. */
public final class MasterKeyRotation {
    /** Follows the name of the key file in the name of a retired one. */
    private static final String RETIRED = ".until-";

    private final Registry registry;
    private final SecretBox secrets;
    private final List<Path> copies;

    MasterKeyRotation(final Registry registry, final SecretBox secrets, final List<Path> copies) {
        this.registry = registry;
        this.secrets = secrets;
        this.copies = copies;
    }

    /** The files beside a key file that rotations have retired. */
    public static List<Path> retiredBeside(final Path keyFile) throws IOException {
        try (Stream<Path> files = Files.list(keyFile.toAbsolutePath().getParent())) {
            return files.filter(file -> file.getFileName().toString().startsWith(keyFile.getFileName() + RETIRED)).toList();
        }
    }

    /** Adds a new key to the key file, unless a rotation has begun already. Nothing uses that key yet. Returns the file. */
    public Path begin() throws IOException {
        final List<String> expected = secrets.requireExpected();
        final KeyRing ring = new KeyRing(secrets.file());
        final byte[] present = ring.content();
        if (!expected.equals(ring.fingerprints().subList(0, 1))) {
            replaceFiles(present);
            return secrets.file();
        }
        final byte[] extended = new byte[KEY_LENGTH + present.length];
        new SecureRandom().nextBytes(extended);
        System.arraycopy(present, 0, extended, KEY_LENGTH, present.length);
        replaceFiles(extended);
        return secrets.file();
    }

    /**
     * Encrypts all secrets with the new key and removes the previous key from the key file.
     *
     * @return a new file with both keys, which older backups need
     * @throws IOException if {@link #begin} was not called before the key file was read, or a file cannot be written
     */
    public Path finish() throws IOException {
        final List<String> own = secrets.ring().fingerprints();
        if (own.size() == 1) {
            throw new IOException("no rotation of " + secrets.file() + " has begun, or it is finished");
        }
        replaceExpected(own);
        awaitEarlierRequests();
        registry.forEach(Row.Key.class, Index.KEY.path(), row -> encrypt(row.userId(), row.apiKey(),
            new Sealed(row.secretNonce(), row.secretCiphertext()), ApiKeys.owner(row.apiKey(), row.userId())));
        registry.forEach(Row.Factor.class, Index.FACTOR.path(), row -> encrypt(row.userId(), null,
            new Sealed(row.secretNonce(), row.secretCiphertext()), SecondFactors.owner(row.userId())));
        replaceExpected(own.subList(0, 1));

        final byte[] all = secrets.ring().content();
        final String suffix = RETIRED + System.currentTimeMillis();
        for (final Path file : files()) {
            SecretFile.createIfAbsent(Path.of(file + suffix), all);
        }
        replaceFiles(Arrays.copyOf(all, KEY_LENGTH));
        return Path.of(secrets.file() + suffix);
    }

    private void replaceExpected(final List<String> fingerprints) throws IOException {
        if (!secrets.replaceExpected(secrets.requireExpected(), fingerprints)) {
            throw new IOException("another rotation is under way");
        }
    }

    /** A gateway may have encrypted a secret with the previous key just before the change, and not have stored it yet. */
    private static void awaitEarlierRequests() throws InterruptedIOException {
        try {
            Thread.sleep(TimeUnit.NANOSECONDS.toMillis(ClusterAgentConfiguration.DEFAULT_REQUEST_DEADLINE_NS));
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the rotation was interrupted");
        }
    }

    /** A secret that has changed in the meantime has the new key already. */
    private void encrypt(final UUID userId, final String apiKey, final Sealed former, final String owner) {
        final String newest = secrets.ring().fingerprints().getFirst();
        if (secrets.ring().open(newest, former, owner).isPresent()) {
            return;
        }
        final Sealed sealed = secrets.ring().seal(newest, secrets.open(former, owner), owner);
        registry.executeUnless(
            Refusal.UNKNOWN, new Command.Reseal(userId, apiKey, former.nonce(), sealed.nonce(), sealed.ciphertext()));
    }

    /** The key file comes last, because it decides whether a step is repeated. */
    private List<Path> files() {
        return Stream.concat(copies.stream(), Stream.of(secrets.file())).toList();
    }

    private void replaceFiles(final byte[] content) throws IOException {
        for (final Path file : files()) {
            final Path draft = Path.of(file + "." + UUID.randomUUID()).toAbsolutePath();
            SecretFile.createIfAbsent(draft, content);
            // The command may run as root, and the gateway does not.
            Files.setOwner(draft, Files.getOwner(file));
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
            FileSync.sync(draft.getParent());
        }
    }
}
