package io.bourse.engine;

import io.bourse.engine.book.Side;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Map;
import java.util.function.Consumer;

import static io.bourse.engine.LargeExchange.PRICE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Counts the work of the longest command, and again at ten times the size. See docs/reference/long-commands.md. */
class BoundedWorkTest {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final int ORDERS_EACH = 50;
    private static final int ACCOUNTS = 40;
    private static final int BUDGET = EngineLimits.defaults().expiriesPerCommand();
    private static final long MINUTE_NS = 60_000_000_000L;

    @Test
    void shouldDivideADelisting() {
        assertDividedSince011(BUDGET, it -> setState(it, InstrumentState.DELISTED));
    }

    @Test
    void shouldDivideTheCancelsOfALostGateway() {
        assertDividedSince011(BUDGET, it -> it.engine.gatewayClosed(1, it.header.timestampNs));
    }

    @Test
    void shouldLetDeadManSwitchesCancelAboutAsMuchAsOneMassCancel() {
        assertDividedSince011(1_500, it -> {
            it.engine.markets().setLimit(it.next(0), Limit.OPEN_ORDERS_PER_ACCOUNT.code(), 1_500);
            for (int id = 1; id <= it.engine.accountCount(); id++) {
                it.engine.setDeadManTimer(it.next(id), MINUTE_NS);
            }
        });
    }

    @Test
    void shouldDivideTheEndOfADay() {
        assertBounded(BUDGET, it -> setState(it, InstrumentState.CLOSED));
    }

    @Test
    void shouldLimitMassCancelsDisconnectsAndBlocksToTheAccount() {
        assertBounded(ORDERS_EACH, it -> {
            for (int id = 1; id <= it.engine.accountCount(); id += 4) {
                it.engine.cancelAll(it.next(id), 0, Engine.ANY_SIDE, 0);
                it.engine.endSession(it.next(id + 1), 1);
                it.engine.accounts().blockAccount(it.next(0), id + 2, 1);
                it.engine.accounts().blockSession(it.next(0), id + 3, 1, 1);
            }
        });
    }

    @Test
    void shouldContinueADelistingAfterASnapshot() {
        final LargeExchange exchange = filled(RuleLevel.newest(), ACCOUNTS, ORDERS_EACH);
        setState(exchange, InstrumentState.DELISTED);
        final Engine loaded = new Engine(EngineLimits.defaults(), new SilentListener());
        loaded.load(Snapshot.of(exchange.engine).source());
        assertEquals(ACCOUNTS * ORDERS_EACH - BUDGET, loaded.openOrderCount());
        assertEquals(loaded.timestampNs(), loaded.nextDeadlineNs());

        loaded.onTimer(exchange.header);
        exchange.pass(0);

        assertEquals(0, loaded.locked(ACCOUNTS, 1));
        assertEquals(Long.MAX_VALUE, loaded.nextDeadlineNs());
        assertEquals(exchange.engine.stateHash(), loaded.stateHash());
    }

    /** A search leaves nothing to count, so this compares the best processor times. */
    @Test
    void shouldNotSearchOtherAccountsAndMarkets() {
        final LargeExchange small = filled(RuleLevel.newest(), 2_000, 1);
        final LargeExchange large = filled(RuleLevel.newest(), 20_000, 1);
        Map.<String, Consumer<LargeExchange>>of(
            "asset totals", it -> it.engine.assetTotals(1, new AssetTotals()),
            "a sample", it -> it.engine.sampleHash(0),
            "a mass cancel", it -> it.engine.cancelAll(it.next(1), 2, Engine.ANY_SIDE, 0),
            "a changed tick", BoundedWorkTest::changeTick).forEach((what, command) -> {
                long smallNs = Long.MAX_VALUE;
                long largeNs = Long.MAX_VALUE;
                for (int i = 0; i < 200; i++) {
                    smallNs = Math.min(smallNs, timeNs(command, small));
                    largeNs = Math.min(largeNs, timeNs(command, large));
                }
                assertTrue(largeNs < 3 * smallNs + 5_000, what + " takes " + largeNs + " ns instead of " + smallNs);
            });
    }

    private static void changeTick(final LargeExchange it) {
        final InstrumentChange change = new InstrumentChange();
        change.instrumentId = 2;
        for (final InstrumentRule rule : InstrumentRule.ALL) {
            change.set(rule, InstrumentChange.KEEP);
        }
        change.set(InstrumentRule.PRICE_STEP_TICKS, it.engine.instrument(2).priceStepTicks + 1);
        it.engine.markets().changeInstrument(it.next(0), change);
    }

    private static long timeNs(final Consumer<LargeExchange> command, final LargeExchange exchange) {
        final long beginNs = THREADS.getCurrentThreadCpuTime();
        command.accept(exchange);
        return THREADS.getCurrentThreadCpuTime() - beginNs;
    }

    private static void setState(final LargeExchange it, final InstrumentState state) {
        it.engine.markets().setInstrumentState(it.next(0), 1, state.code());
    }

    private static void assertDividedSince011(final int expected, final Consumer<LargeExchange> cause) {
        assertEquals(ACCOUNTS * ORDERS_EACH, workMax(RuleLevel.V0_10, ACCOUNTS, cause));
        assertBounded(expected, cause);
    }

    private static void assertBounded(final int expected, final Consumer<LargeExchange> cause) {
        assertEquals(expected, workMax(RuleLevel.newest(), ACCOUNTS, cause));
        assertEquals(expected, workMax(RuleLevel.newest(), 10 * ACCOUNTS, cause));
    }

    private static int workMax(final RuleLevel level, final int accountCount, final Consumer<LargeExchange> cause) {
        final LargeExchange exchange = filled(level, accountCount, ORDERS_EACH);
        cause.accept(exchange);
        exchange.pass(MINUTE_NS);
        assertEquals(0, exchange.engine.openOrderCount());
        return exchange.workMax;
    }

    private static LargeExchange filled(final RuleLevel level, final int accountCount, final int ordersEach) {
        final LargeExchange exchange = new LargeExchange(level);
        exchange.request.timeInForce = TimeInForce.DAY.code();
        exchange.request.sessionId = 1;
        exchange.request.cancelOnDisconnect = true;
        for (int i = 0; i < accountCount; i++) {
            final long accountId = exchange.addAccount();
            exchange.engine.openSession(exchange.next(accountId), 1);
            for (int k = 0; k < ordersEach; k++) {
                exchange.order(accountId, 1, Side.SELL, PRICE + k, 1);
            }
        }
        return exchange;
    }
}
