package io.bourse.config;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The name and the key with which a process authenticates to cluster members. It answers a challenge with an HMAC, so that
 * the key itself is never sent and a response is valid for one session only. During a key rotation there are two keys.
 *
 * <p>The key file has one line per key, with the name and 64 hexadecimal digits. It is accessible to its owner only.
 */
public final class PrincipalKey {
    /** Bytes in a challenge. */
    public static final int CHALLENGE_LENGTH = 32;
    /** Maximum number of keys that are valid at the same time. */
    static final int KEYS_MAX = 2;
    /** Bytes in a key, and in a response for each key. */
    static final int KEY_LENGTH = 32;
    /** Cluster id of Aeron Cluster. It is part of the HMAC, so that a response is valid for one cluster only. */
    public static final int CLUSTER_ID = 0;

    private static final byte[] ANSWER_DOMAIN = "bourse session v1\0".getBytes(StandardCharsets.US_ASCII);

    private final String name;
    private final List<byte[]> keys;

    PrincipalKey(final String name, final List<byte[]> keys) {
        this.name = name;
        this.keys = keys;
    }

    /**
     * Reads a key file.
     *
     * @param expected required name, such as {@code gw-1}, or a required prefix with its hyphen, such as {@code md-}
     * @throws IllegalArgumentException if the file is missing, accessible to others, malformed, or belongs to another
     *                                  principal; the message explains what to do and never contains a key
     */
    public static PrincipalKey read(final Path file, final String expected) {
        String name = null;
        final List<byte[]> keys = new ArrayList<>();
        for (final String line : KeyFile.lines(file)) {
            final int space = line.indexOf(' ');
            final String owner = space < 0 ? "" : line.substring(0, space);
            if (Principal.kindOf(owner.getBytes(StandardCharsets.ISO_8859_1)) == null || name != null && !name.equals(owner)) {
                throw KeyFile.malformed(file, "the same name, such as gw-1, a space and 64 hexadecimal digits");
            }
            name = owner;
            keys.add(KeyFile.key(file, line.substring(space + 1)));
        }
        final boolean isExpected = expected.endsWith("-") ? name.startsWith(expected) : name.equals(expected);
        if (!isExpected) {
            throw new IllegalArgumentException("key file " + file + " belongs to " + name + ", this process needs a key of " +
                expected + (expected.endsWith("-") ? "N" : ""));
        }
        return new PrincipalKey(name, keys);
    }

    /** The name of the principal. */
    public String name() {
        return name;
    }

    /** The name of the principal in ASCII, as it is sent to members. */
    public byte[] encodedName() {
        return name.getBytes(StandardCharsets.US_ASCII);
    }

    /** Answers a challenge of a member, with 32 bytes for each key. */
    public byte[] answer(final byte[] challenge) {
        final ByteBuffer response = ByteBuffer.allocate(keys.size() * KEY_LENGTH);
        for (final byte[] key : keys) {
            response.put(answer(key, name, challenge));
        }
        return response.array();
    }

    /** Writes the key file. Replaces an existing file. */
    public void write(final Path file) throws IOException {
        final StringBuilder text = new StringBuilder();
        for (final byte[] key : keys) {
            text.append(name).append(' ').append(HexFormat.of().formatHex(key)).append('\n');
        }
        KeyFile.write(file, text.toString());
    }

    /** Does not contain the key. */
    @Override
    public String toString() {
        return "key of " + name;
    }

    static byte[] answer(final byte[] key, final String name, final byte[] challenge) {
        final byte[] encodedName = name.getBytes(StandardCharsets.US_ASCII);
        return hmac(key, ByteBuffer.allocate(ANSWER_DOMAIN.length + challenge.length + encodedName.length + Integer.BYTES)
            .put(ANSWER_DOMAIN).put(challenge).put(encodedName).putInt(CLUSTER_ID).array());
    }

    static byte[] hmac(final byte[] key, final byte[] message) {
        try {
            final Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac.doFinal(message);
        } catch (final GeneralSecurityException absent) {
            throw new IllegalStateException("every Java runtime has HmacSHA256", absent);
        }
    }
}
