package io.bourse.gateway.transport.identity;

import io.bourse.gateway.business.users.Users.Algorithm;
import io.bourse.gateway.business.users.Users.ApiKey;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;

/** Signatures of API keys: HMAC-SHA256 in hex, or Ed25519 in Base64, over the same bytes. */
public final class KeySignatures {
    private static final String ED25519 = "Ed25519";

    private KeySignatures() {
    }

    /**
     * Parses an Ed25519 public key, as a PEM text or only its Base64, to X.509 form; null for anything else.
     *
     * @param text as {@code openssl pkey -pubout} writes it
     */
    public static byte[] publicKey(final String text) {
        try {
            final byte[] key = Base64.getMimeDecoder().decode(text.replaceAll("-----[A-Z ]+-----", ""));
            return publicKey(key).getEncoded();
        } catch (final IllegalArgumentException | GeneralSecurityException ex) {
            return null;
        }
    }

    /** Whether a text is the signature of a key over some bytes. An HMAC is compared in constant time. */
    static boolean isSignedBy(final ApiKey key, final String signature, final byte[]... parts) {
        try {
            if (key.algorithm() == Algorithm.HMAC) {
                return MessageDigest.isEqual(RequestSignature.hmac(key.secret(), parts), bytes(key, signature));
            }
            final Signature verifier = Signature.getInstance(ED25519);
            verifier.initVerify(publicKey(key.secret()));
            for (final byte[] part : parts) {
                verifier.update(part);
            }
            return verifier.verify(Base64.getDecoder().decode(signature));
        } catch (final IllegalArgumentException | GeneralSecurityException malformed) {
            return false;
        }
    }

    /** The bytes of a valid signature, since several texts may stand for the same one. */
    static byte[] bytes(final ApiKey key, final String signature) {
        return key.algorithm() == Algorithm.HMAC ? HexFormat.of().parseHex(signature) : Base64.getDecoder().decode(signature);
    }

    private static PublicKey publicKey(final byte[] encoded) throws GeneralSecurityException {
        return KeyFactory.getInstance(ED25519).generatePublic(new X509EncodedKeySpec(encoded));
    }
}
