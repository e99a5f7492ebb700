package io.bourse.gateway.business.users;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class ImportedPasswordsTest {
    private static final String PASSWORD = "Grüße-aus-Köln1";
    private static final String BCRYPT = "$10$abcdefghijklmnopqrstuu9lYwegx7AfaR1sOrIjy.Auk5/.55rgW";

    /** The PBKDF2 hashes are from Python's hashlib. */
    @ParameterizedTest
    @ValueSource(strings = {"$2a" + BCRYPT, "$2b" + BCRYPT, "$2y" + BCRYPT, "bcrypt$$2b" + BCRYPT,
        "pbkdf2_sha256$1000$salt$uRp+RAONkZ+vDQsno+K92lVoKe581ENCDEdIWhLwfy4=",
        "pbkdf2:sha256:1000$salt$b91a7e44038d919faf0d0b27a3e2bdda556829ee7cd443420c47485a12f07f2e"})
    void shouldCheckAndReplaceTheHashOfAnotherProgram(final String hash) {
        assertTrue(Passwords.isUsable(hash));
        assertTrue(new Passwords().matches(PASSWORD, hash));
        assertFalse(new Passwords().matches(PASSWORD.replace('ü', 'ä'), hash));
        assertTrue(Passwords.isReplaceable(hash, PASSWORD));
    }

    @Test
    void shouldKeepAHashThatHasNotCheckedTheWholePasswordAndRefuseAnExpensiveOne() {
        assertFalse(Passwords.isReplaceable("$2b" + BCRYPT, "x".repeat(80)));
        assertFalse(Passwords.isUsable("pbkdf2_sha256$9000000$salt$" + "A".repeat(43) + "="));
    }
}
