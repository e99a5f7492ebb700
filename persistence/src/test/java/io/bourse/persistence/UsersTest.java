package io.bourse.persistence;

import io.bourse.persistence.Users.NewKey;
import io.bourse.persistence.Users.Role;
import io.bourse.persistence.Users.User;
import io.bourse.persistence.WithdrawalAddresses.Verdict;
import org.jooq.exception.DataAccessException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class UsersTest {
    private static final UUID ALICE = new UUID(0, 1);
    private static final UUID BOB = new UUID(0, 2);

    @TempDir
    private Path folder;
    private Path masterKey;
    private Postgres database;
    private Users users;

    @BeforeEach
    void connect() throws Exception {
        database = TestPostgres.shared().newDatabase();
        masterKey = folder.resolve("master.key");
        assertTrue(Users.createMasterKey(masterKey));
        users = connect(masterKey);
    }

    @AfterEach
    void close() {
        users.close();
    }

    @Test
    void shouldKeepUsersWithAndWithoutNames() {
        final User alice = users.create(ALICE, "alice", "secret", 1, Role.USER, false);
        final User operator = users.create(BOB, null, null, 0, Role.OPERATOR, true);

        assertEquals(Optional.of(alice), users.user(ALICE));
        assertEquals(new User(BOB, null, 0, Role.OPERATOR, true), operator);
        assertEquals(Optional.of(operator), users.user(BOB));
        assertEquals(Optional.empty(), users.user(new UUID(0, 3)));
    }

    @Test
    void shouldKeepSecretsValidThroughARotationOfTheMasterKey() throws Exception {
        users.create(ALICE, null, null, 1, Role.USER, false);
        final Users.NewKey key = users.apiKeys().createKey(ALICE);
        final String factor = users.secondFactors().newSecret();
        assertTrue(users.secondFactors().set(ALICE, factor, SecondFactors.code(factor, 60_000), 60_000));

        users.masterKeyRotation().begin();
        assertThrows(IOException.class, users.masterKeyRotation()::finish, "it does not have the new key");
        try (Users both = connect(masterKey)) {
            assertTrue(both.apiKeys().key(key.apiKey()).isPresent());
            both.masterKeyRotation().finish();
        }

        assertEquals(SecretBox.KEY_LENGTH, Files.size(masterKey));
        assertThrows(IllegalStateException.class, () -> users.apiKeys().key(key.apiKey()), "the previous key");
        try (Users after = connect(masterKey)) {
            assertEquals(key.apiSecret(),
                new String(after.apiKeys().key(key.apiKey()).orElseThrow().secret(), StandardCharsets.US_ASCII));
            assertTrue(after.secondFactors().use(ALICE, SecondFactors.code(factor, 90_000), 90_000));
        }
    }

    @Test
    void shouldRefuseTakenNamesAccountsAndIds() {
        users.create(ALICE, "Alice", "secret", 1, Role.USER, false);

        assertThrows(Users.UsernameTakenException.class, () -> users.create(BOB, "Alice", "other", 2, Role.USER, false));
        assertThrows(Users.UsernameTakenException.class, () -> users.create(BOB, "ALICE", "other", 2, Role.USER, false));
        assertThrows(Users.UsernameTakenException.class, () -> users.create(BOB, "\uFF21lice", "other", 2, Role.USER, false));
        assertThrows(IllegalStateException.class, () -> users.create(ALICE, "bob", "other", 2, Role.USER, false));
        assertThrows(IllegalStateException.class, () -> users.create(BOB, "bob", "other", 1, Role.USER, false));
        assertEquals(Optional.empty(), users.user(BOB));
    }

    @Test
    void shouldAuthenticateByNameAndPasswordOnly() throws Exception {
        final User alice = users.create(ALICE, "alice", "pass\u00e9\u0000word", 1, Role.USER, false);
        users.create(BOB, null, null, 2, Role.USER, false);

        assertEquals(Optional.of(alice), users.authenticate("alice", "pass\u00e9\u0000word"));
        assertEquals(Optional.of(alice), users.authenticate("Alice", "pass\u00e9\u0000word"));
        assertEquals(Optional.empty(), users.authenticate("alice", "password"));
        assertEquals(Optional.empty(), users.authenticate("alice", ""));
        assertEquals(Optional.empty(), users.authenticate("alice", null));
        assertEquals(Optional.empty(), users.authenticate("nobody", "nobody has this password"));
        assertEquals(Optional.empty(), users.authenticate(null, "x"));
        assertEquals(Optional.empty(), users.authenticate("alice", "x".repeat(Users.PASSWORD_LENGTH_MAX + 1)));
        final String hash = TestPostgres.text(database, "select password_hash from users where username = 'alice'");
        assertTrue(hash.startsWith("$argon2id$v=19$m=19456,t=2,p=1$"), hash);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " alice", "alice ", "a\u0000b", "a\nb", "a\u202eb", "\ud800"})
    void shouldRefuseHostileNames(final String username) {
        assertThrows(IllegalArgumentException.class, () -> users.create(ALICE, username, "x", 1, Role.USER, false));
        assertEquals(Optional.empty(), users.authenticate(username, "x"));
    }

    @Test
    void shouldTakeNamesThatOnlyLookDangerous() {
        final User user = users.create(ALICE, "'; drop table users; --", "x", 1, Role.USER, false);

        assertEquals(Optional.of(user), users.authenticate("'; drop table users; --", "x"));
        assertEquals(Optional.empty(), users.authenticate("' or '1'='1", "x"));
        assertThrows(IllegalArgumentException.class, () -> users.create(
            BOB, "x".repeat(Users.USERNAME_LENGTH_MAX + 1), "x", 2, Role.USER, false));
        assertThrows(IllegalArgumentException.class, () -> users.create(BOB, "bob", null, 2, Role.USER, false));
        assertThrows(IllegalArgumentException.class, () -> users.create(BOB, null, "x", 2, Role.USER, false));
    }

    @Test
    void shouldKnowAKeyUntilItIsRevoked() {
        final User alice = users.create(ALICE, "alice", "secret", 1, Role.USER, false);
        final NewKey first = users.apiKeys().createKey(ALICE);
        final NewKey second = users.apiKeys().createKey(ALICE);

        final Users.ApiKey key = users.apiKeys().key(first.apiKey()).orElseThrow();
        assertEquals(alice, key.user());
        assertArrayEquals(first.apiSecret().getBytes(StandardCharsets.US_ASCII), key.secret());
        assertFalse(users.apiKeys().revokeKey(BOB, first.apiKey()));
        assertTrue(users.apiKeys().key(first.apiKey()).isPresent());
        assertTrue(users.apiKeys().revokeKey(ALICE, first.apiKey()));
        assertFalse(users.apiKeys().revokeKey(ALICE, first.apiKey()));
        assertEquals(Optional.empty(), users.apiKeys().key(first.apiKey()));
        assertTrue(users.apiKeys().key(second.apiKey()).isPresent());
        assertFalse(first.toString().contains(first.apiSecret()));
    }

    @Test
    void shouldSignUpWithAKeyOrNotAtAll() throws Exception {
        final NewKey key = users.signUp(ALICE, "alice", users.hash("secret"), 1, false);
        assertEquals("alice", users.apiKeys().key(key.apiKey()).orElseThrow().user().username());
        assertTrue(users.isTaken("ALICE"));
        assertFalse(users.isTaken("bob"));

        assertThrows(Users.UsernameTakenException.class, () -> users.signUp(BOB, "Alice", users.hash("other"), 2, false));
        TestPostgres.execute(database, "alter table api_keys add constraint none check (name <> 'sign-up') not valid");
        assertThrows(DataAccessException.class, () -> users.signUp(BOB, "bob", users.hash("other"), 2, false));
        assertFalse(users.isTaken("bob"));
        assertEquals(Optional.empty(), users.user(BOB));
    }

    @Test
    void shouldKeepWhatAKeyIsForAndForgetItWhenItExpires() throws Exception {
        users.create(ALICE, null, null, 1, Role.USER, false);
        final Instant expires = Instant.now().plusSeconds(3_600).truncatedTo(ChronoUnit.MICROS);
        final Users.KeyTerms terms = new Users.KeyTerms("bot", EnumSet.of(Users.Scope.READ), expires);
        final NewKey key = users.apiKeys().createKey(ALICE, terms, null);
        assertEquals(terms, users.apiKeys().key(key.apiKey()).orElseThrow().terms());
        assertEquals(List.of(terms), users.apiKeys().keys(ALICE).stream().map(Users.KeyEntry::terms).toList());

        TestPostgres.execute(database, "update api_keys set expires = now()");
        assertEquals(Optional.empty(), users.apiKeys().key(key.apiKey()));
        assertEquals(List.of(), users.apiKeys().keys(ALICE));
        assertFalse(users.apiKeys().revokeKey(ALICE, key.apiKey()));
    }

    @Test
    void shouldLimitAndRevokeTheKeysOfAUser() {
        users.create(ALICE, null, null, 1, Role.USER, false);
        users.create(BOB, null, null, 2, Role.USER, false);
        final NewKey ofBob = users.apiKeys().createKey(BOB);
        for (int i = 0; i < Users.KEYS_MAX; i++) {
            users.apiKeys().createKey(ALICE);
        }
        assertThrows(Users.TooManyKeysException.class, () -> users.apiKeys().createKey(ALICE));
        assertEquals(Users.KEYS_MAX, users.apiKeys().revokeKeys(ALICE).size());
        assertEquals(List.of(), users.apiKeys().revokeKeys(ALICE));
        assertTrue(users.apiKeys().key(ofBob.apiKey()).isPresent());
        users.apiKeys().createKey(ALICE);
    }

    @Test
    void shouldEndSessionsThatIdleOrAreOldOrClosed() throws Exception {
        final User alice = users.create(ALICE, "alice", "secret", 1, Role.USER, false);
        final UserSessions sessions = users.sessions();
        final String token = sessions.open(alice, "192.0.2.7", "a browser");
        assertEquals(alice, sessions.find(token).orElseThrow().user());
        assertEquals(Optional.empty(), sessions.find(token + "x"));
        assertEquals("a browser", sessions.list(ALICE).getFirst().client());
        TestPostgres.execute(database, "update sessions set used = now() - interval '14 minutes'");
        assertTrue(sessions.find(token).isPresent());
        TestPostgres.execute(database, "update sessions set used = used - interval '14 minutes'");
        assertTrue(sessions.find(token).isPresent(), "a request does not keep it from going idle");
        TestPostgres.execute(database, "update sessions set used = now() - interval '15 minutes'");
        assertEquals(Optional.empty(), sessions.find(token));
        TestPostgres.execute(database, "update sessions set used = now(), opened = now() - interval '12 hours'");
        assertEquals(Optional.empty(), sessions.find(token));

        final String first = sessions.open(alice, "", "");
        for (int i = 0; i < UserSessions.SESSIONS_MAX; i++) {
            sessions.open(alice, "", "");
        }
        assertEquals(Optional.empty(), sessions.find(first));
        assertEquals(UserSessions.SESSIONS_MAX, sessions.list(ALICE).size());
        final UUID sessionId = sessions.list(ALICE).getFirst().sessionId();
        assertFalse(sessions.end(BOB, sessionId));
        assertTrue(sessions.end(ALICE, sessionId));
        users.changePassword(ALICE, users.hash("another"));
        assertEquals(List.of(), sessions.list(ALICE));
        final String late = sessions.open(alice, "", "");
        assertEquals(Optional.empty(), sessions.find(late), "the password was checked before it was changed");
        assertEquals(Optional.empty(), users.authenticate("alice", "secret"));
    }

    @Test
    void shouldTakeTheCodesOfRfc6238Once() {
        // Appendix B, the last six digits; its secret is the ASCII text 12345678901234567890.
        final String secret = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
        assertEquals("287082", SecondFactors.code(secret, 59_000));
        assertEquals("081804", SecondFactors.code(secret, 1_111_111_109_000L));
        assertEquals("353130", SecondFactors.code(secret, 20_000_000_000_000L));

        users.create(ALICE, "alice", "secret", 1, Role.USER, false);
        final SecondFactors factors = users.secondFactors();
        final String own = factors.newSecret();
        final long nowMs = 1_797_000_000_000L;
        assertFalse(factors.set(ALICE, own, SecondFactors.code(own, nowMs + 60_000), nowMs));
        assertFalse(factors.set(ALICE, "no secret", "000000", nowMs));
        assertFalse(factors.isSet(ALICE));
        assertTrue(factors.set(ALICE, own, SecondFactors.code(own, nowMs), nowMs));
        assertTrue(factors.isSet(ALICE));
        assertFalse(factors.use(ALICE, SecondFactors.code(own, nowMs), nowMs), "the code was used before");
        assertFalse(factors.use(ALICE, SecondFactors.code(own, nowMs + 60_000), nowMs));
        assertTrue(factors.use(ALICE, SecondFactors.code(own, nowMs + 30_000), nowMs));
        assertFalse(factors.use(BOB, SecondFactors.code(own, nowMs + 60_000), nowMs + 60_000));
        factors.remove(ALICE);
        assertFalse(factors.isSet(ALICE));
    }

    @Test
    void shouldLetMoneyGoToSavedAddressesWithinTheDaysLimit() throws Exception {
        users.create(ALICE, null, null, 1, Role.USER, false);
        users.create(BOB, null, null, 2, Role.USER, false);
        final WithdrawalAddresses addresses = users.withdrawalAddresses();
        final long old = addresses.add(ALICE, "BTC", "bc1q", "mine", Duration.ZERO).orElseThrow().addressId();
        final long young = addresses.add(ALICE, "BTC", "bc1p", "", Duration.ofHours(24)).orElseThrow().addressId();
        assertEquals(2, addresses.list(ALICE).size());
        addresses.set(new WithdrawalAddresses.Limit("BTC", 10L, 5L, null));
        assertEquals(Verdict.UNKNOWN_ADDRESS, addresses.reserve(new UUID(1, 0), BOB, old, "BTC", 1));
        assertEquals(Verdict.UNKNOWN_ADDRESS, addresses.reserve(new UUID(1, 0), ALICE, old, "ETH", 1));
        assertEquals(Verdict.ADDRESS_TOO_NEW, addresses.reserve(new UUID(1, 0), ALICE, young, "BTC", 1));
        assertEquals(Verdict.APPROVAL_NEEDED, addresses.reserve(new UUID(1, 1), ALICE, old, "BTC", 6));
        assertEquals(Verdict.APPROVAL_NEEDED, addresses.reserve(new UUID(1, 1), ALICE, old, "BTC", 6), "the same again");
        assertEquals(Verdict.IDEMPOTENCY_MISMATCH, addresses.reserve(new UUID(1, 1), ALICE, old, "BTC", 7));
        assertEquals(Verdict.DAILY_LIMIT, addresses.reserve(new UUID(1, 2), ALICE, old, "BTC", 5));
        assertEquals(Verdict.OK, addresses.reserve(new UUID(1, 3), ALICE, old, "BTC", 4));
        assertEquals(Verdict.OK, addresses.reserve(new UUID(1, 3), ALICE, old, "BTC", 4));
        addresses.release(new UUID(1, 3));
        assertEquals(Verdict.DAILY_LIMIT, addresses.reserve(new UUID(1, 4), ALICE, old, "BTC", 4), "one of two was rejected");
        addresses.release(new UUID(1, 3));
        assertEquals(Verdict.OK, addresses.reserve(new UUID(1, 4), ALICE, old, "BTC", 4));
        TestPostgres.execute(database, "update withdrawal_targets set requested = now() - interval '24 hours'");
        assertEquals(Verdict.APPROVAL_NEEDED, addresses.reserve(new UUID(1, 5), ALICE, old, "BTC", 10));
        assertFalse(addresses.remove(BOB, old));
        assertTrue(addresses.remove(ALICE, old));
        assertEquals(Verdict.UNKNOWN_ADDRESS, addresses.reserve(new UUID(1, 6), ALICE, old, "BTC", 1));
    }

    @Test
    void shouldCheckMoreWithdrawalsAtOnceThanThereAreConnections() throws Exception {
        users.create(ALICE, null, null, 1, Role.USER, false);
        final WithdrawalAddresses addresses = users.withdrawalAddresses();
        final long address = addresses.add(ALICE, "BTC", "bc1q", "", Duration.ZERO).orElseThrow().addressId();
        addresses.set(new WithdrawalAddresses.Limit("BTC", 10L, null, null));
        final Callable<Verdict> withdrawal = () -> addresses.reserve(UUID.randomUUID(), ALICE, address, "BTC", 1);

        int allowed = 0;
        try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
            for (final Future<Verdict> verdict : threads.invokeAll(Collections.nCopies(16, withdrawal))) {
                allowed += verdict.get() == Verdict.OK ? 1 : 0;
            }
        }

        assertEquals(10, allowed);
    }

    @Test
    void shouldKeepAnAuditLogThatNobodyCanChange() throws Exception {
        final AuditLog log = users.auditLog();
        final AuditLog.Actor actor = new AuditLog.Actor(ALICE, "key", "192.0.2.7");
        final long first = log.begin(actor, "POST /x", "BTC", "{\"a\": \"1\"}");
        final long second = log.begin(new AuditLog.Actor(null, null, "192.0.2.8"), "POST /y", null, "{}");
        log.end(first, "OK", "{\"a\": \"0\"}");
        assertEquals(List.of(second, first),
            log.entries(Long.MAX_VALUE, null, null, 10).stream().map(AuditLog.Entry::entryId).toList());
        final AuditLog.Entry entry = log.entries(second, ALICE, "BTC", 10).getFirst();
        assertEquals(List.of(actor, "POST /x", "{\"a\": \"1\"}", "OK", "{\"a\": \"0\"}"),
            List.of(entry.actor(), entry.action(), entry.request(), entry.outcome(), entry.before()));
        for (final String change : List.of("update audit_log set address = ''", "delete from audit_outcomes",
            "truncate audit_log cascade", "update audit_outcomes set outcome = 'OK'")) {
            assertThrows(SQLException.class, () -> TestPostgres.execute(database, change), change);
        }
    }

    @Test
    void shouldNotKnowKeysOfAnotherForm() {
        assertEquals(Optional.empty(), users.apiKeys().key(null));
        assertEquals(Optional.empty(), users.apiKeys().key(""));
        assertEquals(Optional.empty(), users.apiKeys().key("\u0000"));
        assertEquals(Optional.empty(), users.apiKeys().key("' or '1'='1"));
        assertEquals(Optional.empty(), users.apiKeys().key("A".repeat(22)));
    }

    @Test
    void shouldNotOpenSecretsThatWereTamperedWithOrMoved() throws Exception {
        users.create(ALICE, null, null, 1, Role.USER, false);
        users.create(BOB, null, null, 2, Role.USER, false);
        final NewKey key = users.apiKeys().createKey(ALICE);

        TestPostgres.execute(database, "update api_keys set user_id = '" + BOB + "'");
        assertThrows(IllegalStateException.class, () -> users.apiKeys().key(key.apiKey()));
        TestPostgres.execute(database, "update api_keys set user_id = '" + ALICE + "'");
        assertTrue(users.apiKeys().key(key.apiKey()).isPresent());
        TestPostgres.execute(database, "update api_keys set secret_ciphertext = set_byte(secret_ciphertext, 0," +
            " get_byte(secret_ciphertext, 0) # 1)");

        assertThrows(IllegalStateException.class, () -> users.apiKeys().key(key.apiKey()));
    }

    @Test
    void shouldNotOpenSecretsWithAnotherMasterKey() throws Exception {
        users.create(ALICE, null, null, 1, Role.USER, false);
        final NewKey key = users.apiKeys().createKey(ALICE);
        final Path otherKey = folder.resolve("other.key");
        Users.createMasterKey(otherKey);
        try (Users others = connect(otherKey)) {
            final IllegalStateException refused = assertThrows(IllegalStateException.class, () -> others.apiKeys()
                .key(key.apiKey()));
            assertTrue(refused.getMessage().contains("another master key"), refused.getMessage());
        }
        assertFalse(TestPostgres.text(database, "select encode(secret_ciphertext, 'escape') from api_keys")
            .contains(key.apiSecret()));
    }

    @Test
    void shouldRefuseMasterKeysThatOthersCanReadOrThatAreNone() throws Exception {
        assertFalse(Users.createMasterKey(masterKey), "an existing key must stay");
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(masterKey)));
        Files.setPosixFilePermissions(masterKey, PosixFilePermissions.fromString("rw-r-----"));
        assertTrue(refusal(masterKey).contains("chmod 600"));
        Files.setPosixFilePermissions(masterKey, PosixFilePermissions.fromString("rw-------"));
        Files.write(masterKey, new byte[31]);
        assertTrue(refusal(masterKey).contains("31 bytes"));
        assertTrue(refusal(folder.resolve("none")).contains("does not exist"));
    }

    @Test
    void shouldReadThePasswordFromItsFile() throws Exception {
        final Path file = folder.resolve("password");
        assertTrue(SecretFile.createIfAbsent(file, "s3cret\n".getBytes(StandardCharsets.UTF_8)));

        assertEquals("s3cret", Postgres.of("jdbc:postgresql://localhost/x", "u", file).password());
        assertFalse(Postgres.of("jdbc:postgresql://localhost/x", "u", file).toString().contains("s3cret"));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThrows(IOException.class, () -> Postgres.of("jdbc:postgresql://localhost/x", "u", file));
    }

    private String refusal(final Path keyFile) {
        return assertThrows(UncheckedIOException.class, () -> connect(keyFile)).getMessage();
    }

    private Users connect(final Path keyFile) {
        return Users.connect(database.url(), database.user(), null, keyFile);
    }
}
