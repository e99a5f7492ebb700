package io.bourse.gateway.users;

import io.bourse.persistence.database.SecretFile;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Encrypts secrets with the master key of the instance: AES-256-GCM, with the owning row as associated data. */
final class SecretBox {
    /** Length of a master key in bytes. */
    static final int KEY_LENGTH = 32;

    private static final String CIPHER = "AES/GCM/NoPadding";
    private static final String HMAC = "HmacSHA256";
    private static final int NONCE_LENGTH = 12;
    private static final int TAG_BITS = 128;

    private final SecureRandom random = new SecureRandom();
    private final Path file;
    /** The first key encrypts. During a {@link MasterKeyRotation} the previous key follows, which only decrypts. */
    private final List<SecretKey> keys = new ArrayList<>();
    private final SecretKey tagKey;

    SecretBox(final Path masterKeyFile) throws IOException {
        final byte[] content = SecretFile.read(masterKeyFile);
        if (content.length != KEY_LENGTH && content.length != 2 * KEY_LENGTH) {
            throw new IOException(
                "master key file " + masterKeyFile + " has " + content.length + " bytes instead of " + KEY_LENGTH);
        }
        file = masterKeyFile;
        for (int offset = 0; offset < content.length; offset += KEY_LENGTH) {
            keys.add(new SecretKeySpec(content, offset, KEY_LENGTH, "AES"));
        }
        // A separate derived key, so that each key has a single purpose.
        tagKey = new SecretKeySpec(hmac(new SecretKeySpec(content, 0, KEY_LENGTH, HMAC), "tags"), HMAC);
    }

    boolean hasPreviousKey() {
        return keys.size() > 1;
    }

    Path file() {
        return file;
    }

    /** Returns a 32-byte message authentication code of the text, which only holders of the master key can compute. */
    byte[] tag(final String text) {
        return hmac(tagKey, text);
    }

    private static byte[] hmac(final SecretKey key, final String text) {
        try {
            final Mac mac = Mac.getInstance(HMAC);
            mac.init(key);
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (final GeneralSecurityException failure) {
            throw new IllegalStateException("this JDK has no " + HMAC, failure);
        }
    }

    /** Encrypts a secret. It can only be decrypted with the same master key and {@code owner}. */
    Sealed seal(final byte[] secret, final String owner) {
        final byte[] nonce = new byte[NONCE_LENGTH];
        random.nextBytes(nonce);
        try {
            return new Sealed(nonce, cipher(Cipher.ENCRYPT_MODE, keys.getFirst(), nonce, owner).doFinal(secret));
        } catch (final GeneralSecurityException failure) {
            throw new IllegalStateException("cannot encrypt: " + failure.getMessage(), failure);
        }
    }

    /**
     * @throws IllegalStateException if the master key differs, or the row was tampered with
     */
    byte[] open(final Sealed sealed, final String owner) {
        GeneralSecurityException failure = null;
        for (final SecretKey key : keys) {
            try {
                return cipher(Cipher.DECRYPT_MODE, key, sealed.nonce, owner).doFinal(sealed.ciphertext);
            } catch (final GeneralSecurityException wrongKey) {
                failure = wrongKey;
            }
        }
        throw new IllegalStateException("the secret of " + owner +
            " does not open: it was encrypted with another master key, or its row was tampered with", failure);
    }

    private static Cipher cipher(final int mode, final SecretKey key, final byte[] nonce, final String owner)
        throws GeneralSecurityException {
        final Cipher cipher = Cipher.getInstance(CIPHER);
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(owner.getBytes(StandardCharsets.UTF_8));
        return cipher;
    }

    /** An encrypted secret. */
    record Sealed(byte[] nonce, byte[] ciphertext) {
    }
}
