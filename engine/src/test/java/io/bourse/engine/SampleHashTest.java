package io.bourse.engine;

import io.bourse.engine.book.Side;
import org.junit.jupiter.api.Test;

import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

class SampleHashTest {
    private final LargeExchange exchange = new LargeExchange(RuleLevel.newest());
    private final Engine engine = exchange.engine;

    @Test
    void shouldFindEachDamagedBalanceAndOrderInOneRoundOfACycle() {
        fill(200, 400);
        for (int id = 1; id <= 200; id++) {
            final Account account = engine.account(id);
            assertEquals(1, roundsThatFind(delta -> account.balance(2, account.available(2) + delta, account.locked(2))));
        }
        for (int id = 1; id <= 400; id++) {
            final Order order = engine.orders().get(id);
            assertEquals(1, roundsThatFind(delta -> order.remainingLots += delta));
        }
        assertEquals(4, roundsThatFind(delta -> engine.asset(2).feesCollected += delta));
        assertEquals(4, roundsThatFind(delta -> engine.instrument(2).lastTradeId += delta));
    }

    @Test
    void shouldFindAnotherPriority() {
        fill(200, 400);
        final Order order = engine.orders().get(1);
        final long before = engine.sampleHash(0);
        order.instrument.book.cancel(order.slot);
        order.rest(0);
        assertNotEquals(before, engine.sampleHash(0));
    }

    @Test
    void shouldNotDependOnHowTheTablesGrewAndShrank() {
        fill(300, 40_000);
        for (int id = 1; id <= 300; id++) {
            engine.cancelAll(exchange.next(id), 0, Engine.ANY_SIDE, 0);
            if (id % 100 == 0 || id > 280) {
                final Snapshot snapshot = Snapshot.of(engine);
                final Engine loaded = new Engine(EngineLimits.defaults(), new SilentListener());
                loaded.load(snapshot.source());
                assertArrayEquals(samples(engine, 256), samples(loaded, 256));
                assertEquals(engine.stateHash(), loaded.stateHash());
                assertEquals(snapshot.records.size(), engine.recordCount());
            }
        }
    }

    private long roundsThatFind(final LongConsumer damage) {
        final long[] sound = samples(engine, 4);
        damage.accept(1);
        final long[] damaged = samples(engine, 4);
        damage.accept(-1);
        return IntStream.range(0, sound.length).filter(round -> sound[round] != damaged[round]).count();
    }

    private static long[] samples(final Engine of, final int count) {
        return LongStream.range(-1, count - 1).map(of::sampleHash).toArray();
    }

    private void fill(final int accountCount, final int orderCount) {
        for (int i = 0; i < accountCount; i++) {
            exchange.addAccount();
        }
        for (int i = 0; i < orderCount; i++) {
            exchange.order(1 + i / 3 % accountCount, 1, Side.SELL, LargeExchange.PRICE + i % 7, 5);
        }
    }
}
