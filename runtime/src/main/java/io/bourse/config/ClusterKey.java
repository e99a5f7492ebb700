package io.bourse.config;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * The secret that all members share. The key of every principal is derived from it and the name of the principal. Members
 * therefore need no list of keys, and a stolen gateway key can only be used as that gateway. During a key rotation there are
 * two secrets, and both are accepted.
 *
 * <p>The key file has one line per secret, with 64 hexadecimal digits. It is accessible to its owner only.
 */
public final class ClusterKey {
    private static final String DERIVATION_DOMAIN = "bourse principal v1\0";

    private final List<byte[]> keys;

    private ClusterKey(final List<byte[]> keys) {
        this.keys = keys;
    }

    /**
     * Reads a key file.
     *
     * @throws IllegalArgumentException if the file is missing, accessible to others or malformed; the message explains what
     *                                  to do and never contains a key
     */
    public static ClusterKey read(final Path file) {
        final List<byte[]> keys = new ArrayList<>();
        for (final String line : KeyFile.lines(file)) {
            keys.add(KeyFile.key(file, line));
        }
        return new ClusterKey(keys);
    }

    /**
     * Reads a key file. Creates it with a random key if it does not exist.
     *
     * @throws IOException              if the file cannot be written
     * @throws IllegalArgumentException as {@link #read}
     */
    public static ClusterKey readOrCreate(final Path file) throws IOException {
        final byte[] key = new byte[PrincipalKey.KEY_LENGTH];
        new SecureRandom().nextBytes(key);
        SecretFile.createIfAbsent(file, (HexFormat.of().formatHex(key) + '\n').getBytes(StandardCharsets.US_ASCII));
        return read(file);
    }

    /** Derives the key of a principal. */
    public PrincipalKey principal(final String name) {
        return new PrincipalKey(name, keys.stream().map(key -> derive(key, name)).toList());
    }

    /**
     * Whether a response to a challenge proves that the sender has the key of the named principal. Takes the same time for all
     * wrong answers.
     */
    public boolean isProof(final String name, final byte[] challenge, final byte[] response) {
        if (response.length == 0 || response.length % PrincipalKey.KEY_LENGTH != 0 ||
            response.length > PrincipalKey.KEYS_MAX * PrincipalKey.KEY_LENGTH) {
            return false;
        }
        boolean isProof = false;
        for (final byte[] key : keys) {
            final byte[] expected = PrincipalKey.answer(derive(key, name), name, challenge);
            for (int from = 0; from < response.length; from += PrincipalKey.KEY_LENGTH) {
                isProof |= MessageDigest.isEqual(
                    expected, Arrays.copyOfRange(response, from, from + PrincipalKey.KEY_LENGTH));
            }
        }
        return isProof;
    }

    /** Does not contain the key. */
    @Override
    public String toString() {
        return "cluster key";
    }

    private static byte[] derive(final byte[] key, final String name) {
        return PrincipalKey.hmac(key, (DERIVATION_DOMAIN + name).getBytes(StandardCharsets.US_ASCII));
    }
}
