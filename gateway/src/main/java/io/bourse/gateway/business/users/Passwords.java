package io.bourse.gateway.business.users;

import com.password4j.Argon2Function;
import com.password4j.BcryptFunction;
import com.password4j.SaltGenerator;
import com.password4j.types.Argon2;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Password hashes: argon2id in PHC string format, so that the cost can be raised without changing stored hashes. */
final class Passwords {
    static final int LENGTH_MAX = 256;

    /** Only the test resources of this module have the file, so no option, property or variable can select the cheap hash. */
    private static final boolean IS_CHEAP = Passwords.class.getResource("cheap-hash.txt") != null;
    private static final int MEMORY_KIB = IS_CHEAP ? 64 : 19 * 1024;
    private static final int ITERATIONS = 2;
    private static final int PARALLELISM = 1;
    private static final int HASH_LENGTH = 32;
    /** As RFC 9106 recommends. Without it the library logs a warning for every hash. */
    private static final int SALT_LENGTH = 16;

    /**
     * Hash that is checked for unknown users, so that response times do not reveal which users exist. It has the same
     * cost as real hashes.
     */
    private static final String NOBODY = "$argon2id$v=19$m=" + MEMORY_KIB + ",t=2,p=1$" +
        "VjV1iCBnqHBnrUdJ098cBhzhs7LPwDAz/55vPHDQ8i4FGFwW9K1RzeooUAvjWtiuh5f5NLZmPhERIWmVp9eLmQ$" +
        "42TGwvidTc7LOmIjOAhsdKeqn1CqM4G0YvhSDf5EIag";
    /** The forms of imported hashes. A cost of 14 takes about a second. */
    private static final Pattern BCRYPT = Pattern.compile("[$]2[aby][$](0[4-9]|1[0-4])[$][./A-Za-z0-9]{53}");
    private static final Pattern ARGON2 =
        Pattern.compile("[$]argon2(?:id|i)[$]v=19[$]m=([0-9]{2,6}),t=(?:[1-9]|10),p=[1-8]([$][A-Za-z0-9+/]{11,171}){2}");
    private static final int IMPORTED_KIB_MAX = 64 * 1024;
    private static final int BCRYPT_BYTES_MAX = 72;

    private final Argon2Function argon2 =
        Argon2Function.getInstance(MEMORY_KIB, ITERATIONS, PARALLELISM, HASH_LENGTH, Argon2.ID);

    static void requireRealHash() {
        if (IS_CHEAP) {
            throw new IllegalArgumentException("the class path has the tests' file cheap-hash.txt, which makes passwords easy " +
                "to guess: remove the test classes from the class path");
        }
    }

    static boolean isUsable(final String hash) {
        final Matcher argon = ARGON2.matcher(standard(hash));
        if (argon.matches()) {
            return Integer.parseInt(argon.group(1)) <= IMPORTED_KIB_MAX;
        }
        return BCRYPT.matcher(standard(hash)).matches() || Pbkdf2Hash.parse(hash).isPresent();
    }

    /** Whether an imported hash that a password has matched is to be replaced. bcrypt has not checked the end of a long one. */
    static boolean isReplaceable(final String hash, final String password) {
        if (BCRYPT.matcher(standard(hash)).matches()) {
            return password.getBytes(StandardCharsets.UTF_8).length < BCRYPT_BYTES_MAX;
        }
        return !hash.startsWith("$argon2id$");
    }

    String hash(final String password) {
        return argon2.hash(password.getBytes(StandardCharsets.UTF_8), SaltGenerator.generate(SALT_LENGTH)).getResult();
    }

    /** Whether the password matches the hash. A null hash never matches but takes as long to check. */
    boolean matches(final String password, final String hash) {
        final String compared = hash == null ? NOBODY : standard(hash);
        final boolean matches = Pbkdf2Hash.parse(compared).map(it -> it.matches(password))
            .orElseGet(() -> (BCRYPT.matcher(compared).matches() ? BcryptFunction.getInstanceFromHash(compared)
                : Argon2Function.getInstanceFromHash(compared)).check(password, compared));
        return matches && hash != null;
    }

    /** Removes the prefixes of Django. Other programs compute $2a$ like $2b$, but Password4j does so only for ASCII. */
    private static String standard(final String hash) {
        return hash.replaceFirst("^(argon2|bcrypt[$])(?=[$])", "").replace("$2a$", "$2b$");
    }
}
