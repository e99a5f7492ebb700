package io.bourse.gateway.users;

import com.password4j.Argon2Function;
import com.password4j.SaltGenerator;
import com.password4j.types.Argon2;

import java.nio.charset.StandardCharsets;

/** Password hashes: argon2id in PHC string format, so that the cost can be raised without changing stored hashes. */
final class Passwords {
    static final int LENGTH_MAX = 256;

    private static final int MEMORY_KIB = 19 * 1024;
    private static final int ITERATIONS = 2;
    private static final int PARALLELISM = 1;
    private static final int HASH_LENGTH = 32;
    /** As RFC 9106 recommends. Without it the library logs a warning for every hash. */
    private static final int SALT_LENGTH = 16;

    /**
     * Hash that is checked for unknown users, so that response times do not reveal which users exist. It has the same
     * cost as real hashes.
     */
    private static final String NOBODY = "$argon2id$v=19$m=19456,t=2,p=1$" +
        "VjV1iCBnqHBnrUdJ098cBhzhs7LPwDAz/55vPHDQ8i4FGFwW9K1RzeooUAvjWtiuh5f5NLZmPhERIWmVp9eLmQ$" +
        "42TGwvidTc7LOmIjOAhsdKeqn1CqM4G0YvhSDf5EIag";

    private final Argon2Function argon2 =
        Argon2Function.getInstance(MEMORY_KIB, ITERATIONS, PARALLELISM, HASH_LENGTH, Argon2.ID);

    String hash(final String password) {
        return argon2.hash(password.getBytes(StandardCharsets.UTF_8), SaltGenerator.generate(SALT_LENGTH)).getResult();
    }

    /** Whether the password matches the hash. A null hash never matches but takes as long to check. */
    boolean matches(final String password, final String hash) {
        final String compared = hash == null ? NOBODY : hash;
        final boolean matches = Argon2Function.getInstanceFromHash(compared).check(password, compared);
        return matches && hash != null;
    }
}
