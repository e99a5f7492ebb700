package io.bourse.benchmarks;

import io.bourse.accounts.Accounts;
import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Row;
import io.bourse.engine.Engine;

import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/** Users with an account in the engine, and rows of the length that a sign-up with a name and a password makes. */
final class ManyUsers {
    private static final String HASH = "$argon2id$v=19$m=19456,t=2,p=1$" + "s".repeat(22) + "$" + "h".repeat(43);
    private static final Instant CREATED = Instant.parse("2026-01-01T00:00:00Z");
    private static final int NONCE_LENGTH = 12;
    private static final int CIPHERTEXT_LENGTH = 59;

    private ManyUsers() {
    }

    static Accounts none(final Engine engine) {
        return new Accounts(engine, (row, isRemoved) -> { });
    }

    static Accounts of(final LargeExchange exchange, final int count) {
        final Accounts accounts = none(exchange.engine());
        final Random random = new Random(count);
        for (int i = 1; i <= count; i++) {
            final UUID userId = new UUID(random.nextLong(), random.nextLong());
            final String name = "user" + i + "@example.com";
            final long accountId = exchange.openAccount(userId);
            accounts.load(
                Codec.encode(new Row.User(userId, name, name, HASH, accountId, Row.User.TRADER, false, CREATED, 0, null, null)));
            accounts.load(Codec.encode(new Row.Key(userId.toString().substring(0, 22), userId, new byte[NONCE_LENGTH],
                new byte[CIPHERTEXT_LENGTH], CREATED, null, "sign-up", List.of("READ", "TRADE", "WITHDRAW"), null, "HMAC",
                List.of(), 0)));
        }
        return accounts;
    }
}
