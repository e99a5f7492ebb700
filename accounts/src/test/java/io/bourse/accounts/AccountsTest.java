package io.bourse.accounts;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Row;
import io.bourse.engine.AccountBlock;
import io.bourse.engine.Limit;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import static io.bourse.accounts.Bench.ASSET;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Scenarios of what {@link NaiveCustody} does not model: the import, restores, erasure, memory and credentials. */
class AccountsTest {
    private static final Instant PAST = Instant.EPOCH.plus(Duration.ofDays(19_000));

    private final Bench bench = Bench.open();
    private final UUID alice = bench.user(1, Row.User.TRADER);
    private final UUID operator = bench.user(2, "OPERATOR");

    private static Command.CreateKey key(final UUID userId, final String apiKey) {
        return new Command.CreateKey(apiKey, userId, new byte[12], new byte[59], "", List.of("READ"), null, "HMAC", List.of());
    }

    private static Command session(final UUID userId, final int number, final int epoch) {
        final byte[] hash = new byte[32];
        hash[0] = (byte) number;
        return new Command.OpenSession(hash, new UUID(2, number), userId, epoch, "192.0.2.7", "browser");
    }

    private void ok(final Command command) {
        assertEquals("OK", bench.run(command), command::toString);
    }

    private long fundedAddress() {
        ok(new Command.Pay(new UUID(3, 0), false, alice, ASSET, 100, "first", "first", operator));
        ok(new Command.AddAddress(alice, ASSET, "chain-of-alice", "mine", 0));
        return bench.result.subjectId;
    }

    @Test
    void shouldImportOnceAndContinueTheIds() {
        final Bench fresh = new Bench();
        final Command earlier = new Command.Import(List.of(
            new Row.User(alice, null, null, null, 0, "OPERATOR", false, PAST, 0, null, null),
            new Row.Key("old", alice, new byte[0], new byte[0], PAST, PAST, "", List.of(), null, "HMAC", List.of(), 0),
            new Row.Address(7, alice, "A", "gone", "", PAST, PAST, PAST, null, null),
            new Row.AuditEntry(41, PAST, null, null, "", "", null, "{}")));
        assertEquals("NOT_OPEN", fresh.run(key(alice, "early")));
        assertEquals("OK", fresh.run(earlier));
        final long hash = fresh.accounts.stateHash();
        assertEquals("OK", fresh.run(earlier), "another gateway, or the same one again");
        assertEquals(hash, fresh.accounts.stateHash());
        fresh.run(new Command.Open());

        assertEquals("NOT_OPEN", fresh.run(earlier), "it could undo a revocation");
        assertEquals(List.of(), fresh.find(Index.KEY));
        assertEquals(2, fresh.published.stream().filter(Row.Key.class::isInstance).count(), "the history gets it");
        fresh.run(new Command.AddAddress(alice, ASSET, "new", "", 0));
        assertEquals(8, fresh.result.subjectId);
        fresh.run(new Command.BeginAudit(null, null, "", "", null, "{}"));
        assertEquals(42, fresh.result.subjectId);
    }

    @Test
    void shouldPauseWithdrawalsAndSkipIdsAfterARestore() {
        final long address = fundedAddress();
        ok(new Command.Withdraw(new UUID(3, 1), alice, ASSET, 7, address, false));
        bench.accounts.onRestored(bench.next(), new Row.Restore(7_000, 50L), () -> { });

        ok(new Command.Withdraw(new UUID(3, 2), alice, ASSET, 20, address, true));
        final long id = bench.result.subjectId;
        assertEquals(List.of(7_001L, 0), List.of(id, bench.result.count), "a new id, and not settled");
        assertEquals("NOT_DUE", bench.run(new Command.BeginReport(1)));
        assertEquals("NOT_DUE", bench.run(new Command.BeginReport(id)));
        ok(new Command.Finish(1, true, true));
        ok(new Command.ResumeWithdrawals());
        ok(new Command.BeginReport(id));
    }

    @Test
    void shouldGiveAReportToOneGatewayAtATimeUntilItIsConfirmed() {
        ok(new Command.Withdraw(new UUID(3, 1), alice, ASSET, 7, fundedAddress(), false));
        ok(new Command.BeginReport(1));
        assertEquals("NOT_DUE", bench.run(new Command.BeginReport(1)));
        bench.pass(Withdrawals.SENDING);
        ok(new Command.BeginReport(1));
        assertEquals(2, bench.result.count);
        ok(new Command.EndReport(1, null));
        ok(new Command.EndReport(1, 0L));
        bench.pass(Duration.ofDays(2));
        assertEquals("NOT_DUE", bench.run(new Command.BeginReport(1)));
    }

    @Test
    void shouldEraseOnlyAFrozenUserWithoutMoney() {
        ok(new Command.Withdraw(new UUID(3, 1), alice, ASSET, 100, fundedAddress(), false));
        ok(key(alice, "key-of-alice"));
        ok(session(alice, 1, 0));
        ok(new Command.CreateSubAccount(alice, new UUID(4, 0), "desk-of-alice"));
        bench.block(1, AccountBlock.FROZEN);
        assertEquals("NOT_ERASABLE", bench.run(new Command.Erase(alice)), "money is locked");
        bench.block(1, AccountBlock.NONE);
        ok(new Command.Finish(1, true, true));
        assertEquals("NOT_ERASABLE", bench.run(new Command.Erase(alice)));
        bench.block(1, AccountBlock.FROZEN);

        ok(new Command.Erase(alice));

        final List<String> held = new ArrayList<>();
        bench.accounts.accept(row -> held.add(Codec.decode(row, Row.class).toString()));
        assertFalse(held.toString().matches(".*(alice|ser1|192\\.0).*"), held::toString);
        ok(new Command.CreateUser(new UUID(1, 9), "User1", "user1", "hash", Row.User.TRADER, false, null));
    }

    @Test
    void shouldKeepTheEndOfTheMemoryForUsersWhoHoldLittle() {
        final Bench small = new Bench();
        small.engine.markets().setLimit(small.next(), Limit.ACCOUNTS.code(), 19);
        small.run(new Command.Open());
        final UUID admin = small.user(0, "OPERATOR");
        final List<UUID> greedy = List.of(small.user(1, Row.User.TRADER), small.user(2, Row.User.TRADER));
        int count = 0;
        for (final UUID user : greedy) {
            for (int i = 0; i < Row.Address.PER_USER_MAX; i++) {
                count += small.run(new Command.AddAddress(user, ASSET, "x".repeat(128), "", 0)).equals("OK") ? 1 : 0;
            }
        }
        assertTrue(count > Row.Address.PER_USER_MAX && count < 70, count + " addresses");
        assertEquals("STORE_FULL", small.run(key(greedy.getFirst(), "more")));
        assertEquals("OK", small.run(key(small.user(3, Row.User.TRADER), "first")));

        for (int i = 4; i < 100; i++) {
            small.user(i, Row.User.TRADER);
        }
        assertEquals(List.of(), small.find(Index.USER, new UUID(1, 99)));
        assertEquals("OK", small.run(key(admin, "operator")));
        assertEquals("OK", small.run(session(greedy.getFirst(), 1, 0)));
        assertEquals("OK", small.run(new Command.RemoveAddress(greedy.getFirst(), 1)));
    }

    @Test
    void shouldEndSessionsThatIdleOrAreOldOrTooMany() {
        ok(session(alice, 0, 0));
        final Command use = new Command.UseSession(new byte[32]);
        for (int i = 0; i < 51; i++) {
            bench.pass(Duration.ofMinutes(14));
            ok(use);
        }
        bench.pass(Duration.ofMinutes(6));
        assertEquals("UNKNOWN", bench.run(use), "after twelve hours");
        ok(session(alice, 0, 0));
        bench.pass(Duration.ofMinutes(15));
        assertEquals(List.of(), bench.find(Index.SESSION));
        assertEquals("UNKNOWN", bench.run(use));

        for (int i = 0; i <= Row.Session.PER_USER_MAX; i++) {
            bench.pass(Duration.ofSeconds(1));
            ok(session(alice, i, 0));
        }
        assertEquals("UNKNOWN", bench.run(use), "the oldest");
        assertEquals(Row.Session.PER_USER_MAX, bench.find(Index.SESSION_OF_USER, alice).size());
        ok(new Command.SetPassword(alice, "other", false, 0));
        assertEquals(List.of(), bench.find(Index.SESSION));
        assertEquals("USED", bench.run(session(alice, 0, 0)), "the password was checked before it was changed");
    }

    @Test
    void shouldDelayAllAddressesWithEveryChangeOfTheWaysToLogIn() {
        final long address = fundedAddress();
        final byte[] bytes = {1};
        ok(new Command.SetRecoveryCodes(alice, List.of(bytes)));
        int number = 0;
        for (final Command change : List.of(new Command.ResetPassword("user1", bytes, "new", 1_000),
            new Command.SetPassword(alice, "new", false, 1_000), new Command.SetFactor(alice, bytes, bytes, 1, 1_000),
            new Command.RemoveFactor(alice, 1_000), new Command.AddPasskey(alice, alice, "", bytes, bytes, "", 0, "c", 1_000),
            new Command.RemovePasskey(alice, alice, 1_000))) {
            final Command withdraw = new Command.Withdraw(new UUID(3, ++number), alice, ASSET, 1, address, false);
            ok(change);
            assertEquals("ADDRESS_TOO_NEW", bench.run(withdraw), change::toString);
            bench.pass(Duration.ofSeconds(1));
            ok(withdraw);
        }
    }

    @Test
    void shouldLetAnEarlierWithdrawalWithoutAnAddressOnlyBeRejected() {
        fundedAddress();
        bench.engine.accounts().compose(bench.next(), funds -> funds.requestWithdrawal(1, ASSET, 5, 0, 1, false));

        assertEquals("NO_ADDRESS", bench.run(new Command.Finish(1, true, true)));
        ok(new Command.Finish(1, false, true));
    }

    @Test
    void shouldAnnounceEveryChangeOfTheWaysToLogInAlsoToAnAddressThatOperatorsRemove() {
        final UUID carol = new UUID(1, 3);
        final byte[] bytes = {1};
        ok(new Command.CreateUser(carol, "carol", "carol", "hash", Row.User.TRADER, false, null, "carol@example.org"));
        List.of(new Command.SetRecoveryCodes(carol, List.of(bytes)), new Command.ResetPassword("carol", bytes, "new", 0),
            new Command.SetPassword(carol, "new", false, 0), new Command.SetFactor(carol, bytes, bytes, 1, 0),
            new Command.RemoveFactor(carol, 0), new Command.AddPasskey(carol, carol, "", bytes, bytes, "", 0, "c", 0),
            new Command.RemovePasskey(carol, carol, 0), new Command.SetPassword(carol, "new", true, 0)).forEach(this::ok);

        assertEquals(List.of(), bench.find(Index.MAILBOX, carol));
        assertEquals(List.of("RECOVERY_CODES", "PASSWORD", "PASSWORD", "APP_SET", "APP_REMOVED", "PASSKEY_ADDED",
            "PASSKEY_REMOVED", "ACCOUNT_RESET"),
            bench.find(Index.NOTICE, carol).stream().map(row -> ((Row.Notice) row).kind()).toList());
    }

    @Test
    void shouldDelayCodesAfterFiveWrongOnesUntilOneIsRight() {
        final Command attempt = new Command.AttemptCode(alice);
        ok(new Command.SetFactor(alice, new byte[1], new byte[1], 1, 0));
        for (int i = 0; i < Row.CodeAttempts.FREE; i++) {
            ok(attempt);
        }
        for (final int seconds : List.of(1, 2, 4)) {
            bench.pass(Duration.ofSeconds(seconds).minusMillis(1));
            assertEquals("NOT_DUE", bench.run(attempt));
            bench.pass(Duration.ofMillis(1));
            ok(attempt);
        }
        ok(new Command.UseFactor(alice, 2));
        ok(attempt);
        ok(attempt);
    }
}
