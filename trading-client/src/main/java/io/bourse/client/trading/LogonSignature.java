package io.bourse.client.trading;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs a Logon with the secret of an HMAC key or with an Ed25519 private key. */
final class LogonSignature {
    private LogonSignature() {
    }

    /** @throws IllegalArgumentException if the secret is a PEM text, but not of an Ed25519 private key */
    static byte[] of(final String secret, final byte[] signed) {
        try {
            if (secret.startsWith("-----BEGIN ")) {
                final byte[] key = Base64.getMimeDecoder().decode(secret.replaceAll("-----[A-Z ]+-----", ""));
                final Signature signer = Signature.getInstance("Ed25519");
                signer.initSign(KeyFactory.getInstance("Ed25519").generatePrivate(new PKCS8EncodedKeySpec(key)));
                signer.update(signed);
                return signer.sign();
            }
            final Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.US_ASCII), mac.getAlgorithm()));
            return mac.doFinal(signed);
        } catch (final GeneralSecurityException invalid) {
            throw new IllegalArgumentException("apiSecret is not an unencrypted Ed25519 private key", invalid);
        }
    }
}
