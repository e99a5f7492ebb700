package io.bourse.accounts;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.DepositState;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Row;
import io.bourse.engine.Limit;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import static io.bourse.accounts.Bench.ASSET;
import static io.bourse.accounts.Bench.id;
import static io.bourse.accounts.Bench.pay;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The memory of the members does not grow with age and turnover. */
class MemoryTest {
    private static final int ACCOUNTS = 100;

    private final Bench bench = Bench.open();
    private final UUID alice = bench.user(1, Row.User.TRADER);
    private final UUID bob = bench.user(2, Row.User.TRADER);
    private final UUID operator = bench.user(3, "OPERATOR");

    MemoryTest() {
        bench.engine.markets().setLimit(bench.next(), Limit.ACCOUNTS.code(), ACCOUNTS);
    }

    @Test
    void shouldKeepOnlyTheNewestReferencesAndStillCreditEachOnce() {
        ok(new Command.SetNetwork(ASSET, new Row.Network("NET", "A", "text", false, 1, 0, 1, 0, 1, true, 0)));
        ok(new Command.SupplyAddresses("NET", 1, List.of("of-alice")));
        ok(new Command.TakeAddress(alice, "NET"));
        ok(pay(operator, bob, 1, "bank"));
        IntStream.range(10, 20).forEach(this::report);
        IntStream.range(20, 60).forEach(this::report);
        bench.restart();
        IntStream.range(10, 60).forEach(this::report);

        assertEquals(ACCOUNTS / 20, bench.find(Index.REFERENCE).size());
        assertEquals(ACCOUNTS / 20, bench.find(Index.SPELLING).size());
        assertEquals(50, bench.engine.available(1, ASSET));
        assertEquals("OTHER_USER", bench.run(pay(operator, bob, 1, "t59")));
        assertEquals("OTHER_SPELLING", bench.run(pay(operator, alice, 1, "t59 ")));
        assertEquals("OTHER_USER", bench.run(pay(operator, alice, 1, "bank")));
        assertEquals("OTHER_USER", bench.run(pay(operator, bob, 1, "bank ")));
        assertEquals("OTHER_USER", bench.run(pay(operator, bob, 1, "t10")));
        ok(pay(operator, bob, 1, "bank"));
        assertEquals(1, bench.engine.available(2, ASSET));
    }

    @Test
    void shouldRejectTransfersWhenPastPaymentsFillTheirMemory() {
        ok(pay(operator, alice, 10_000, "a"));
        ok(new Command.AddAddress(alice, ASSET, Row.Address.OF_USER + bob, "", 0));
        ok(new Command.AddAddress(alice, ASSET, "outside", "", 0));
        final long address = bench.result.subjectId;
        bench.engine.markets().setLimit(bench.next(), Limit.TRANSFER_IDS.code(), 1_000);
        for (int i = 0; bench.accounts.memoryOfPayments() < bench.accounts.memoryOfPaymentsMax(); i++) {
            ok(pay(operator, bob, 1, "b" + i));
        }

        assertEquals("STORE_FULL", bench.run(new Command.Transfer(id("t"), alice, bob, ASSET, 1, false)));
        ok(pay(operator, alice, 1, "another"));
        ok(new Command.Withdraw(id("w"), alice, ASSET, 1, address, false));
        assertEquals("STORE_FULL", bench.run(new Command.Withdraw(id("v"), alice, ASSET, 1, address, false)));

        bench.engine.markets().setLimit(bench.next(), Limit.TRANSFER_IDS.code(), 2_000);
        ok(new Command.Transfer(id("t"), alice, bob, ASSET, 1, false));
    }

    @Test
    void shouldRejectTransfersForLackOfMemoryAndLetEverybodyWithdraw() {
        ok(pay(operator, alice, 10_000, "a"));
        ok(new Command.AddAddress(alice, ASSET, Row.Address.OF_USER + bob, "", 0));
        ok(new Command.AddAddress(bob, ASSET, Row.Address.OF_USER + alice, "", 0));
        ok(new Command.AddAddress(bob, ASSET, "outside", "", 0));
        final long address = bench.result.subjectId;
        int count = 0;
        while (bench.run(new Command.Transfer(id("t" + count), alice, bob, ASSET, 1, false)).equals("OK")) {
            count++;
        }
        assertEquals("STORE_FULL", bench.run(new Command.Transfer(id("more"), alice, bob, ASSET, 1, false)));
        assertTrue(bench.accounts.memoryOfUsers() < bench.accounts.memoryOfUsersMax());

        bench.engine.markets().setLimit(bench.next(), Limit.ACCOUNTS.code(), 10);
        assertEquals("STORE_FULL", bench.run(new Command.Transfer(id("back"), bob, alice, ASSET, 1, false)));
        ok(new Command.Withdraw(id("w"), bob, ASSET, 1, address, false));
        assertEquals("STORE_FULL", bench.run(new Command.Withdraw(id("v"), bob, ASSET, 1, address, false)));
    }

    @Test
    void shouldKeepNoticesWithinTheirShareWhileNoMailIsSent() {
        final List<UUID> imported = IntStream.range(0, 20).mapToObj(i -> id("user" + i)).toList();
        imported.forEach(id -> ok(
            new Command.CreateUser(id, id.toString(), id.toString(), "hash", Row.User.TRADER, false, null, "a@example.org")));
        final long before = bench.accounts.memoryOfUsers();
        for (int round = 0; round < 20; round++) {
            bench.pass(Duration.ofSeconds(1));
            imported.forEach(id -> ok(new Command.SetPassword(id, "hash", false, 0)));
        }
        final long share = bench.accounts.memoryOfUsersMax() / 8;
        assertEquals(share, bench.accounts.memoryOfUsers() - before, 500);
        assertFalse(bench.find(Index.NOTICE, imported.getLast()).isEmpty(), "the newest are kept");
    }

    private void report(final int number) {
        ok(new Command.NoteDeposit(pay(operator, alice, 1, "t" + number), "NET", "of-alice", "t", 1, DepositState.CREDITED,
            Instant.EPOCH));
    }

    private void ok(final Command command) {
        assertEquals("OK", bench.run(command), command::toString);
    }
}
