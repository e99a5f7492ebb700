package io.bourse.gateway.business.users;

import io.bourse.accounts.Bench;
import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.PackedResult;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.client.AccountsReply;
import io.bourse.config.SecretFile;
import io.bourse.engine.CommandResult;
import io.bourse.gateway.business.users.Users.NewKey;
import io.bourse.gateway.business.users.Users.Role;
import io.bourse.gateway.business.users.Users.User;
import io.bourse.gateway.transport.identity.ListenKeys;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.persistence.database.Postgres;
import io.bourse.schema.ResultCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Hashes, encryption and names, on the rules of accounts in this thread. */
class UsersTest {
    private static final UUID ALICE = new UUID(0, 1);
    private static final UUID BOB = new UUID(0, 2);

    private final Bench bench = Bench.open();
    private final Registry registry = new Registry(
        find -> new AccountsReply(ResultCode.OK, 0, 0, 0, bench.accounts.find(find, bench.nowNs)), command -> {
            final CommandResult it = bench.accounts.execute(bench.next(), command);
            return Registry.executed(it.rejectReason == null ? ResultCode.OK : ResultCode.get(it.rejectReason.code()),
                new PackedResult(it.subjectId, it.count, it.available, it.locked));
        });
    @TempDir
    private Path folder;
    private Path masterKey;
    private Users users;

    @BeforeEach
    void connect() throws Exception {
        masterKey = folder.resolve("master.key");
        assertTrue(Users.createMasterKey(masterKey));
        users = connect(masterKey);
    }

    private User create(final UUID userId, final String username, final String password) {
        users.create(userId, username, password, Role.USER);
        return users.user(userId).orElseThrow();
    }

    private static void assertRefused(final Refusal refusal, final Executable command) {
        assertEquals(refusal, assertThrows(RefusedException.class, command).refusal());
    }

    @Test
    void shouldKeepAListenKeyForAsLongAsItIsExtended() {
        final Duration day = Duration.ofDays(1);
        // A listen key has its day in five digits.
        bench.pass(Duration.between(Instant.EPOCH.plusNanos(bench.nowNs), Instant.parse("2100-01-01T12:00:00Z")));
        create(ALICE, null, null);
        final Users.ApiKey key =
            users.apiKeys().key(users.apiKeys().createKey(ALICE, Users.KeyTerms.ALL, null).apiKey()).orElseThrow();
        final ListenKeys listenKeys = new ListenKeys(users, () -> bench.nowNs / 1_000_000);
        final String kept = listenKeys.create(key);
        bench.pass(day);
        final String forgotten = listenKeys.create(key);

        for (int i = 0; i < 5; i++) {
            listenKeys.extend(kept);
            bench.pass(day);
            assertEquals(key.apiKey(), listenKeys.verify(kept, users.apiKeys()::key).apiKey());
        }

        assertThrows(RequestError.class, () -> listenKeys.verify(forgotten, users.apiKeys()::key));
        bench.pass(day);
        assertThrows(RequestError.class, () -> listenKeys.verify(kept, users.apiKeys()::key));

        final String ofFutures = listenKeys.create(key);
        for (int i = 0; i < 5; i++) {
            bench.pass(day);
            listenKeys.extendAll(key.apiKey());
            assertEquals(key.apiKey(), listenKeys.verify(ofFutures, users.apiKeys()::key).apiKey());
            assertThrows(RequestError.class, () -> listenKeys.verify(kept, users.apiKeys()::key));
        }
        bench.pass(day.multipliedBy(2));
        listenKeys.extendAll(key.apiKey());
        assertThrows(RequestError.class, () -> listenKeys.verify(ofFutures, users.apiKeys()::key));
    }

    @Test
    void shouldKeepUsersWithAndWithoutNames() {
        users.create(BOB, null, null, Role.OPERATOR);

        assertEquals(new User(ALICE, "alice", 1, Role.USER, false, false, false, 1, 0, Row.Level.FIRST),
            create(ALICE, "alice", "secret"));
        assertEquals(Optional.of(new User(BOB, null, 0, Role.OPERATOR, false, false, false, 0, 0, null)), users.user(BOB));
        assertEquals(Optional.empty(), users.user(new UUID(0, 3)));
    }

    @Test
    @Tag("protocols")
    void shouldKeepSecretsValidThroughARotationOfTheMasterKey() throws Exception {
        create(ALICE, null, null);
        final Users.NewKey key = users.apiKeys().createKey(ALICE, Users.KeyTerms.ALL, null);
        final String factor = users.secondFactors().newSecret();
        assertTrue(users.secondFactors().set(ALICE, factor, SecondFactors.code(factor, 60_000), 60_000));

        users.masterKeyRotation(List.of()).begin();
        assertThrows(IOException.class, users.masterKeyRotation(List.of())::finish, "it does not have the new key");
        final Users both = connect(masterKey);
        assertTrue(both.apiKeys().key(key.apiKey()).isPresent());
        both.masterKeyRotation(List.of()).finish();

        assertEquals(SecretBox.KEY_LENGTH, Files.size(masterKey));
        assertThrows(IllegalStateException.class, () -> users.apiKeys().key(key.apiKey()), "the previous key");
        final Users after = connect(masterKey);
        assertEquals(key.apiSecret(),
            new String(after.apiKeys().key(key.apiKey()).orElseThrow().secret(), StandardCharsets.US_ASCII));
        assertTrue(after.secondFactors().use(ALICE, SecondFactors.code(factor, 90_000), 90_000));
    }

    @Test
    void shouldRefuseTakenNamesAndIds() {
        create(ALICE, "Alice", "secret");

        assertRefused(Refusal.USERNAME_TAKEN, () -> create(BOB, "Alice", "other"));
        assertRefused(Refusal.USERNAME_TAKEN, () -> create(BOB, "ALICE", "other"));
        assertRefused(Refusal.USERNAME_TAKEN, () -> create(BOB, "\uFF21lice", "other"));
        assertRefused(Refusal.ALREADY_KNOWN, () -> create(ALICE, "bob", "other"));
        assertEquals(Optional.empty(), users.user(BOB));
    }

    @Test
    void shouldAuthenticateByNameAndPasswordOnly() throws Exception {
        final User alice = create(ALICE, "alice", "pass\u00e9\u0000word");
        create(BOB, null, null);

        assertEquals(Optional.of(alice), users.authenticate("alice", "pass\u00e9\u0000word"));
        assertEquals(Optional.of(alice), users.authenticate("Alice", "pass\u00e9\u0000word"));
        assertEquals(Optional.empty(), users.authenticate("alice", "password"));
        assertEquals(Optional.empty(), users.authenticate("alice", ""));
        assertEquals(Optional.empty(), users.authenticate("alice", null));
        assertEquals(Optional.empty(), users.authenticate("nobody", "nobody has this password"));
        assertEquals(Optional.empty(), users.authenticate(null, "x"));
        assertEquals(Optional.empty(), users.authenticate("alice", "x".repeat(Users.PASSWORD_LENGTH_MAX + 1)));
        final String hash = ((Row.User) bench.find(Index.USER, ALICE).getFirst()).passwordHash();
        assertTrue(hash.startsWith("$argon2id$v=19$m=64,t=2,p=1$"), hash);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " alice", "alice ", "a\u0000b", "a\nb", "a\u202eb", "\ud800"})
    void shouldRefuseHostileNames(final String username) {
        assertThrows(IllegalArgumentException.class, () -> create(ALICE, username, "x"));
        assertEquals(Optional.empty(), users.authenticate(username, "x"));
    }

    @Test
    void shouldTakeNamesThatOnlyLookDangerous() {
        final User user = create(ALICE, "'; drop table users; --", "x");

        assertEquals(Optional.of(user), users.authenticate("'; drop table users; --", "x"));
        assertEquals(Optional.empty(), users.authenticate("' or '1'='1", "x"));
        assertThrows(IllegalArgumentException.class, () -> create(
            BOB, "x".repeat(Users.USERNAME_LENGTH_MAX + 1), "x"));
        assertThrows(IllegalArgumentException.class, () -> create(BOB, "bob", null));
        assertThrows(IllegalArgumentException.class, () -> create(BOB, null, "x"));
    }

    @Test
    void shouldKnowAKeyUntilItIsRevoked() {
        final User alice = create(ALICE, "alice", "secret");
        final NewKey first = users.apiKeys().createKey(ALICE, Users.KeyTerms.ALL, null);
        final NewKey second = users.apiKeys().createKey(ALICE, Users.KeyTerms.ALL, null);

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
        final NewKey key = users.signUp(ALICE, "alice", users.hash("secret"), false);
        assertEquals("alice", users.apiKeys().key(key.apiKey()).orElseThrow().user().username());
        assertTrue(users.isTaken("ALICE"));
        assertFalse(users.isTaken("bob"));

        assertRefused(Refusal.USERNAME_TAKEN, () -> users.signUp(BOB, "Alice", users.hash("other"), false));
        assertEquals(1, bench.engine.accountCount());
        assertEquals(Optional.empty(), users.user(BOB));
    }

    @Test
    void shouldKeepWhatAKeyIsForAndForgetItWhenItExpires() throws Exception {
        create(ALICE, null, null);
        final Instant expires = Instant.EPOCH.plusNanos(bench.nowNs).plusSeconds(3_600);
        final Users.KeyTerms terms = new Users.KeyTerms("bot", EnumSet.of(Users.Scope.READ), expires);
        final NewKey key = users.apiKeys().createKey(ALICE, terms, null);
        assertEquals(terms, users.apiKeys().key(key.apiKey()).orElseThrow().terms());
        assertEquals(List.of(terms), users.apiKeys().keys(ALICE).stream().map(Users.KeyEntry::terms).toList());

        bench.pass(Duration.ofHours(1));
        assertEquals(Optional.empty(), users.apiKeys().key(key.apiKey()));
        assertEquals(List.of(), users.apiKeys().keys(ALICE));
        assertFalse(users.apiKeys().revokeKey(ALICE, key.apiKey()));
    }

    @Test
    void shouldLimitAndRevokeTheKeysOfAUser() {
        create(ALICE, null, null);
        create(BOB, null, null);
        final NewKey ofBob = users.apiKeys().createKey(BOB, Users.KeyTerms.ALL, null);
        for (int i = 0; i < Row.Key.PER_USER_MAX; i++) {
            users.apiKeys().createKey(ALICE, Users.KeyTerms.ALL, null);
        }
        assertRefused(Refusal.TOO_MANY, () -> users.apiKeys().createKey(ALICE, Users.KeyTerms.ALL, null));
        assertEquals(Row.Key.PER_USER_MAX, users.apiKeys().revokeKeys(ALICE));
        assertEquals(0, users.apiKeys().revokeKeys(ALICE));
        assertTrue(users.apiKeys().key(ofBob.apiKey()).isPresent());
        users.apiKeys().createKey(ALICE, Users.KeyTerms.ALL, null);
    }

    @Test
    void shouldKeepASessionThatIsUsedUntilItIsClosed() {
        final User alice = create(ALICE, "alice", "secret");
        final UserSessions sessions = users.sessions();
        final String token = sessions.open(alice, "192.0.2.7", "a browser").orElseThrow();
        assertEquals(alice, sessions.find(token).orElseThrow().user());
        assertEquals(Optional.empty(), sessions.find(token + "x"));
        assertEquals("a browser", sessions.list(ALICE).getFirst().client());
        for (int i = 0; i < 2; i++) {
            bench.pass(Duration.ofMinutes(14));
            assertTrue(sessions.find(token).isPresent(), "a request does not keep it from going idle");
        }

        sessions.open(alice, "", "");
        final UUID sessionId = sessions.list(ALICE).getFirst().sessionId();
        assertFalse(sessions.end(BOB, sessionId));
        assertTrue(sessions.end(ALICE, sessionId));
        users.changePassword(ALICE, users.hash("another"), false);
        assertEquals(List.of(), sessions.list(ALICE));
        assertEquals(Optional.empty(), sessions.open(alice, "", ""), "the password was checked before it was changed");
        assertEquals(Optional.empty(), users.authenticate("alice", "secret"));
    }

    @Test
    void shouldTakeTheCodesOfRfc6238Once() {
        // Appendix B, the last six digits; its secret is the ASCII text 12345678901234567890.
        final String secret = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
        assertEquals("287082", SecondFactors.code(secret, 59_000));
        assertEquals("081804", SecondFactors.code(secret, 1_111_111_109_000L));
        assertEquals("353130", SecondFactors.code(secret, 20_000_000_000_000L));

        create(ALICE, "alice", "secret");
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
    void shouldKeepTheBeginningOfARequestThatIsTooLongForTheLog() {
        new AuditLog(registry).begin(new AuditLog.Actor(ALICE, "key", "192.0.2.7"), "POST /x", "\u4e2d".repeat(9_000),
            "{\"a\":\"" + "\u4e2d".repeat(9_000) + "\"}");

        assertTrue(((Row.AuditEntry) bench.published.getLast()).request().startsWith("{\"beginning\":\"{\\\"a"));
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
        create(ALICE, null, null);
        create(BOB, null, null);
        final NewKey key = users.apiKeys().createKey(ALICE, Users.KeyTerms.ALL, null);

        final Row.Key row = (Row.Key) bench.find(Index.KEY).getFirst();
        final String moved = "A".repeat(22);
        registry.execute(new Command.CreateKey(
            moved, BOB, row.secretNonce(), row.secretCiphertext(), "", row.scopes(), null, "HMAC", List.of()));
        assertThrows(IllegalStateException.class, () -> users.apiKeys().key(moved));
        assertTrue(users.apiKeys().key(key.apiKey()).isPresent());
        row.secretCiphertext()[0] ^= 1;
        registry.execute(new Command.Reseal(ALICE, key.apiKey(), row.secretNonce(), row.secretNonce(), row.secretCiphertext()));

        assertThrows(IllegalStateException.class, () -> users.apiKeys().key(key.apiKey()));
    }

    @Test
    void shouldNotOpenSecretsWithAnotherMasterKey() throws Exception {
        create(ALICE, null, null);
        final NewKey key = users.apiKeys().createKey(ALICE, Users.KeyTerms.ALL, null);
        final Path otherKey = folder.resolve("other.key");
        Users.createMasterKey(otherKey);
        final Users others = connect(otherKey);
        final IllegalStateException refused = assertThrows(IllegalStateException.class, () -> others.apiKeys()
            .key(key.apiKey()));
        assertTrue(refused.getMessage().contains("another master key"), refused.getMessage());
        assertFalse(new String(Codec.encode(bench.published.getLast()), StandardCharsets.ISO_8859_1).contains(key.apiSecret()));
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
        return new Users(registry, keyFile, Duration.ZERO);
    }
}
