package io.bourse.derivatives;

import io.bourse.engine.InstrumentState;
import io.bourse.engine.Limit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Map;

import static io.bourse.derivatives.Desk.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Counts the users whose positions one command changes, and again with ten times as many. */
class DividedWorkTest {
    private static final int BUDGET = 20;
    private static final long PRICE = 100_000;

    private final Desk desk = new Desk();

    @ParameterizedTest
    @ValueSource(ints = {50, 500})
    void shouldDivideFunding(final int count) {
        open(count);
        desk.pass(desk.market(1).rates().nextRoundNs() - desk.header.timestampNs);
        assertEquals(BUDGET, finish(count));
    }

    @ParameterizedTest
    @ValueSource(ints = {50, 500})
    void shouldDivideLiquidations(final int count) {
        open(count);
        desk.index(PRICE * 8 / 10);
        assertTrue(finish(count) <= BUDGET);
        assertEquals(0, desk.lots(Desk.HOUSE + count, 1));
    }

    @ParameterizedTest
    @ValueSource(ints = {50, 500})
    void shouldCancelAllOrdersOfADelistedMarketBeforeItSettles(final int count) {
        open(count);
        ok(desk.state(1, InstrumentState.DELISTED));
        for (int left = count - BUDGET; left > 0; left -= BUDGET) {
            assertEquals(left, desk.engine.openOrderCount());
            assertEquals(count + 1, desk.market(1).holderCount());
            desk.restart();
            desk.pass(0);
        }
        assertEquals(BUDGET, finish(count));
        assertEquals(0, desk.market(1).holderCount());
    }

    /** Runs the due work, which must reach all users, and returns the most that one command has reached. */
    private long finish(final int count) {
        long most = usersFrom(0);
        while (desk.engine.nextDeadlineNs() <= desk.header.timestampNs) {
            final int index = desk.entries.size();
            desk.pass(0);
            most = Math.max(most, usersFrom(index));
        }
        assertEquals(count, usersFrom(0));
        return most;
    }

    private long usersFrom(final int index) {
        return desk.entries.stream().skip(index).mapToLong(Desk.Entry::account).filter(id -> id > Desk.HOUSE).distinct().count();
    }

    /** Adds users with a long position and an order. */
    private void open(final int count) {
        ok(desk.run(0, it -> desk.engine.markets().setLimit(it, Limit.EXPIRIES_PER_COMMAND.code(), BUDGET)));
        ok(desk.list(desk.definition(), Desk.terms(Map.of(), new Terms.Bracket(0, 20, 10_000))));
        desk.index(PRICE);
        ok(desk.transfer(1, Desk.SPOT / 2));
        for (long user = Desk.HOUSE + 1; user <= Desk.HOUSE + count; user++) {
            ok(desk.run(0, it -> desk.engine.accounts().createAccount(it, 1, it.inSequence, 0)));
            ok(desk.run(user, it -> desk.engine.accounts().deposit(it, Desk.QUOTE, PRICE, 1, 1)));
            ok(desk.transfer(user, PRICE));
            ok(desk.leverage(user, 1, 20));
            desk.trade(user, 1, 1, 10, PRICE);
            ok(desk.order(user, 1, -1, PRICE + 1));
        }
        desk.entries.clear();
        desk.drains = false;
    }
}
