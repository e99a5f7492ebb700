package io.bourse.gateway.business.users;

import com.eatthepath.otp.TimeBasedOneTimePasswordGenerator;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import org.apache.commons.codec.binary.Base32;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.time.Instant;
import java.util.Locale;
import java.util.UUID;
import javax.crypto.spec.SecretKeySpec;

/**
 * Second factor for log-in: time-based one-time passwords (RFC 6238) from authenticator apps. A code has six digits and
 * is based on HMAC-SHA1 over the number of the 30-second step. The codes of the previous and the next step are accepted,
 * too; each code is accepted once.
 */
public final class SecondFactors {
    private static final Base32 BASE32 = new Base32();
    private static final TimeBasedOneTimePasswordGenerator TOTP = new TimeBasedOneTimePasswordGenerator();
    private static final int SECRET_BYTES = 20;
    private static final int SECRET_LENGTH = SECRET_BYTES * 8 / 5;
    private static final long STEP_MS = TOTP.getTimeStep().toMillis();

    private final SecureRandom random = new SecureRandom();
    private final Registry registry;
    private final SecretBox secrets;
    private final long delayMs;

    SecondFactors(final Registry registry, final SecretBox secrets, final long delayMs) {
        this.registry = registry;
        this.secrets = secrets;
        this.delayMs = delayMs;
    }

    /** Creates a secret for an authenticator app, in Base32. It is not stored before {@link #set}. */
    public String newSecret() {
        final byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return BASE32.encodeToString(secret);
    }

    /** Whether the user must enter codes. */
    public boolean isSet(final UUID userId) {
        return registry.get(Row.Factor.class, Index.FACTOR.path(userId)).isPresent();
    }

    /**
     * Stores the secret and requires codes from now on. Returns false and changes nothing if the code does not match the
     * secret.
     */
    public boolean set(final UUID userId, final String base32, final String code, final long nowMs) {
        final byte[] secret = bytes(base32);
        final long step = secret == null ? -1 : step(secret, code, nowMs);
        if (step < 0) {
            return false;
        }
        final SecretBox.Sealed sealed = secrets.seal(secret, owner(userId));
        registry.execute(new Command.SetFactor(userId, sealed.nonce(), sealed.ciphertext(), step, delayMs));
        return true;
    }

    /** Checks a code of a user and marks it as used. Returns false if it is wrong or was used before. */
    public boolean use(final UUID userId, final String code, final long nowMs) {
        return registry.get(Row.Factor.class, Index.FACTOR.path(userId)).filter(row -> {
            final long step =
                step(secrets.open(new SecretBox.Sealed(row.secretNonce(), row.secretCiphertext()), owner(userId)), code, nowMs);
            return step >= 0 && registry.executeUnless(Refusal.USED, new Command.UseFactor(userId, step));
        }).isPresent();
    }

    /** Removes the secret; the user no longer needs codes. */
    public void remove(final UUID userId) {
        registry.execute(new Command.RemoveFactor(userId, delayMs));
    }

    /** Returns the code for a Base32 secret at a time. */
    public static String code(final String base32, final long nowMs) {
        return code(bytes(base32), nowMs / STEP_MS);
    }

    private static long step(final byte[] secret, final String code, final long nowMs) {
        // Apps show a blank in the middle, and some keyboards have wide digits.
        final String digits = Normalizer.normalize(code, Normalizer.Form.NFKC).replace(" ", "");
        for (long step = nowMs / STEP_MS - 1; step <= nowMs / STEP_MS + 1; step++) {
            if (code(secret, step).equals(digits)) {
                return step;
            }
        }
        return -1;
    }

    private static String code(final byte[] secret, final long step) {
        try {
            return TOTP.generateOneTimePasswordString(
                new SecretKeySpec(secret, TOTP.getAlgorithm()), Instant.ofEpochMilli(step * STEP_MS), Locale.ROOT);
        } catch (final GeneralSecurityException missing) {
            throw new IllegalStateException("this JDK has no HmacSHA1", missing);
        }
    }

    /** Decodes a secret; null if it is malformed. */
    private static byte[] bytes(final String base32) {
        return base32.length() == SECRET_LENGTH && base32.matches("[A-Z2-7]*") ? BASE32.decode(base32) : null;
    }

    static String owner(final UUID userId) {
        return "second factor/" + userId;
    }
}
