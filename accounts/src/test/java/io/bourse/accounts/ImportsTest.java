package io.bourse.accounts;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Row;
import io.bourse.engine.AccountBlock;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.UUID;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class ImportsTest {
    private static final UUID USER = new UUID(1, 1);

    private final Bench bench = Bench.open();

    @Test
    void shouldKeepBlockAndLevelAndGiveANewLevelNoMoreRights() {
        bench.run(new Command.SetLevel(new Row.Level(0, "new", true, true, false)));
        bench.run(new Command.SetLevelLimit(0, Bench.ASSET, 5L));
        assertEquals("UNKNOWN_LEVEL", bench.run(user(3, true)));
        assertEquals("OK", bench.run(new Command.ImportLevel(3)));
        assertEquals("OK", bench.run(user(3, true)));

        assertEquals(AccountBlock.FROZEN, bench.engine.account(1).block());
        assertEquals(3, ((Row.Verification) bench.find(Index.VERIFICATION, 1L).getFirst()).level());
        assertEquals(List.of(new Row.Level(3, "Level 3", true, true, false)), bench.find(Index.LEVEL, 3L));
        assertEquals(List.of(new Row.LevelLimit(3, "A", 5)), bench.find(Index.LEVEL_LIMIT, 3L));
    }

    @Test
    void shouldCreditABalanceOnceUntilThatIsUndone() {
        bench.run(user(0, true));
        bench.run(new Command.SetLimit(Bench.ASSET, null, null, 500L, 10L));
        assertEquals("APPROVAL_NEEDED", bench.run(balance(0, 501)));
        assertEquals("UNKNOWN", bench.run(new Command.UndoBalanceImport(balance(0, 305))));
        assertEquals("OK", bench.run(balance(0, 305)));
        assertEquals("IDEMPOTENCY_MISMATCH", bench.run(balance(0, 401)));
        assertEquals("NOT_DUE", bench.run(balance(1, 401)));

        for (int repeat = 0; repeat < 2; repeat++) {
            assertEquals("OK", bench.run(balance(0, 305)));
            assertEquals("OK", bench.run(new Command.UndoBalanceImport(balance(0, 305))));
            assertEquals("OK", bench.run(balance(1, 401)));
            assertEquals(401, bench.engine.available(1, Bench.ASSET));
        }
        assertEquals("NOT_ERASABLE", bench.run(new Command.UndoUserImport(USER)));
    }

    @Test
    void shouldImportAUserAgainAfterAnUndoButNotAfterAnErasure() {
        bench.run(user(0, true));
        assertEquals("OK", bench.run(new Command.UndoUserImport(USER)));
        assertEquals(List.of(), bench.find(Index.MAILBOX_BY_ADDRESS, "anna@example.org"));
        assertEquals("OK", bench.run(user(0, false)));
        assertEquals(AccountBlock.NONE, bench.engine.account(1).block());
        assertEquals(1, bench.find(Index.MAILBOX_BY_ADDRESS, "anna@example.org").size());

        bench.block(1, AccountBlock.FROZEN);
        bench.run(new Command.Erase(USER));

        assertEquals(List.of(), bench.find(Index.ORIGIN_BY_FORMER_ID, "ID1"));
        assertEquals("ALREADY_KNOWN", bench.run(user(0, false)));
    }

    @Test
    void shouldNotBringAFormerPasswordBackByALateRehash() {
        bench.run(user(0, false));
        bench.run(new Command.SetPassword(USER, "changed", false, 0));

        assertEquals("USED", bench.run(new Command.RehashPassword(USER, "hash", "rehashed")));
    }

    private static Command user(final long level, final boolean isFrozen) {
        return new Command.ImportUser(new Command.CreateUser(
            USER, "Anna", "anna", "hash", Row.User.TRADER, false, null, "Anna@Example.org"), level, isFrozen, "ID1");
    }

    private static Command.ImportBalance balance(final int attempt, final long amount) {
        return new Command.ImportBalance(Bench.id("import"), attempt, USER, Bench.ASSET, amount);
    }
}
