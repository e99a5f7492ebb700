package io.bourse.gateway.business.users;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** A password hash as Django or Werkzeug stores it. */
record Pbkdf2Hash(String digest, int iterations, String salt, byte[] key) {
    /** So many take about a second. */
    private static final int ITERATIONS_MAX = 2_000_000;
    private static final Pattern DJANGO =
        Pattern.compile("pbkdf2_sha(1|256)[$]([1-9][0-9]{0,6})[$]([!-~&&[^$]]{1,64})[$]([A-Za-z0-9+/]{27}=|[A-Za-z0-9+/]{43}=)");
    private static final Pattern WERKZEUG =
        Pattern.compile("pbkdf2:sha(1|256|512):([1-9][0-9]{0,6})[$]([!-~&&[^$]]{1,64})[$]((?:[0-9a-f]{2}){20,64})");

    /** The result is empty for another kind of hash, and for one that is too expensive. */
    static Optional<Pbkdf2Hash> parse(final String hash) {
        return parse(DJANGO.matcher(hash), Base64.getDecoder()::decode)
            .or(() -> parse(WERKZEUG.matcher(hash), HexFormat.of()::parseHex)).filter(it -> it.iterations <= ITERATIONS_MAX);
    }

    boolean matches(final String password) {
        final PBEKeySpec spec =
            new PBEKeySpec(password.toCharArray(), salt.getBytes(StandardCharsets.UTF_8), iterations, key.length * Byte.SIZE);
        try {
            return MessageDigest.isEqual(key,
                SecretKeyFactory.getInstance("PBKDF2WithHmacSHA" + digest).generateSecret(spec).getEncoded());
        } catch (final GeneralSecurityException failure) {
            throw new IllegalStateException("this JDK has no PBKDF2", failure);
        }
    }

    private static Optional<Pbkdf2Hash> parse(final Matcher parts, final Function<String, byte[]> decode) {
        return !parts.matches() ? Optional.empty() : Optional.of(
            new Pbkdf2Hash(parts.group(1), Integer.parseInt(parts.group(2)), parts.group(3), decode.apply(parts.group(4))));
    }
}
