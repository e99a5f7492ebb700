package io.bourse.gateway.business.users;

import io.bourse.config.SecretFile;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** The master keys of a file, newest first. They encrypt with AES-256-GCM, and the owning row is the associated data. */
final class KeyRing {
    /** Length of a master key in bytes. */
    static final int KEY_LENGTH = 32;

    private static final String CIPHER = "AES/GCM/NoPadding";
    private static final String HMAC = "HmacSHA256";
    private static final int NONCE_LENGTH = 12;
    private static final int TAG_BITS = 128;
    private static final int FINGERPRINT_LENGTH = 8;

    private final SecureRandom random = new SecureRandom();
    private final SequencedMap<String, byte[]> byFingerprint = new LinkedHashMap<>();
    private final byte[] tagKey;

    KeyRing(final Path file) throws IOException {
        final byte[] content = SecretFile.read(file);
        if (content.length == 0 || content.length % KEY_LENGTH != 0) {
            throw new IOException("master key file " + file + " has " + content.length + " bytes instead of " + KEY_LENGTH);
        }
        for (int offset = 0; offset < content.length; offset += KEY_LENGTH) {
            final byte[] key = Arrays.copyOfRange(content, offset, offset + KEY_LENGTH);
            byFingerprint.putIfAbsent(HexFormat.of().formatHex(hmac(key, "fingerprint"), 0, FINGERPRINT_LENGTH), key);
        }
        // A separate derived key, so that each key has a single purpose.
        tagKey = hmac(byFingerprint.firstEntry().getValue(), "tags");
    }

    /** Names of the keys that tell nothing about them. */
    List<String> fingerprints() {
        return List.copyOf(byFingerprint.keySet());
    }

    /** The content of a file with each of these keys once. */
    byte[] content() {
        final ByteArrayOutputStream content = new ByteArrayOutputStream();
        byFingerprint.values().forEach(content::writeBytes);
        return content.toByteArray();
    }

    /** Returns a 32-byte message authentication code of the text, which only holders of the newest key can compute. */
    byte[] tag(final String text) {
        return hmac(tagKey, text);
    }

    SecretBox.Sealed seal(final String fingerprint, final byte[] secret, final String owner) {
        final byte[] nonce = new byte[NONCE_LENGTH];
        random.nextBytes(nonce);
        try {
            return new SecretBox.Sealed(nonce, cipher(Cipher.ENCRYPT_MODE, fingerprint, nonce, owner).doFinal(secret));
        } catch (final GeneralSecurityException failure) {
            throw new IllegalStateException("cannot encrypt: " + failure.getMessage(), failure);
        }
    }

    /** Empty if none of the keys has encrypted it for this owner. */
    Optional<byte[]> open(final SecretBox.Sealed sealed, final String owner) {
        return byFingerprint.keySet().stream().map(each -> open(each, sealed, owner)).flatMap(Optional::stream).findFirst();
    }

    Optional<byte[]> open(final String fingerprint, final SecretBox.Sealed sealed, final String owner) {
        try {
            return Optional.of(cipher(Cipher.DECRYPT_MODE, fingerprint, sealed.nonce(), owner).doFinal(sealed.ciphertext()));
        } catch (final GeneralSecurityException wrongKey) {
            return Optional.empty();
        }
    }

    private Cipher cipher(final int mode, final String fingerprint, final byte[] nonce, final String owner)
        throws GeneralSecurityException {
        final Cipher cipher = Cipher.getInstance(CIPHER);
        cipher.init(mode, new SecretKeySpec(byFingerprint.get(fingerprint), "AES"), new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(owner.getBytes(StandardCharsets.UTF_8));
        return cipher;
    }

    private static byte[] hmac(final byte[] key, final String text) {
        try {
            final Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (final GeneralSecurityException failure) {
            throw new IllegalStateException("this JDK has no " + HMAC, failure);
        }
    }
}
