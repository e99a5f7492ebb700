package io.bourse.gateway.transport.identity;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The signed content of a request, {@code timestamp \n METHOD \n path?query \n body}, and its HMAC-SHA256 in hex.
 *
 * @param timestamp as sent, ms since the epoch
 * @param method    HTTP method
 * @param target    path and query exactly as sent
 * @param body      exactly as sent
 */
public record RequestSignature(String timestamp, String method, String target, byte[] body) {
    private static final String ALGORITHM = "HmacSHA256";
    /** It is only copied, which saves the search for a provider. */
    private static final Mac PROTOTYPE = prototype();

    /** The signature with this secret. */
    public String hex(final byte[] secret) {
        return HexFormat.of().formatHex(hmac(secret, head(), body));
    }

    /** The signed bytes before the body. */
    byte[] head() {
        return (timestamp + '\n' + method + '\n' + target + '\n').getBytes(StandardCharsets.ISO_8859_1);
    }

    /** The HMAC-SHA256 of the concatenated parts. */
    static byte[] hmac(final byte[] secret, final byte[]... parts) {
        try {
            final Mac mac = (Mac) PROTOTYPE.clone();
            mac.init(new SecretKeySpec(secret, ALGORITHM));
            for (final byte[] part : parts) {
                mac.update(part);
            }
            return mac.doFinal();
        } catch (final GeneralSecurityException | CloneNotSupportedException ex) {
            throw new IllegalStateException("this JDK cannot copy or use its " + ALGORITHM, ex);
        }
    }

    private static Mac prototype() {
        try {
            final Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(new byte[1], ALGORITHM));
            return mac;
        } catch (final GeneralSecurityException ex) {
            throw new IllegalStateException("this JDK has no " + ALGORITHM, ex);
        }
    }

    /** Whether the request changes nothing and may be repeated. */
    boolean isSafe() {
        return "GET".equals(method) || "HEAD".equals(method);
    }
}
