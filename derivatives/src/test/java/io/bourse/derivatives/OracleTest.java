package io.bourse.derivatives;

import io.bourse.Figures;
import io.bourse.engine.Engine;
import io.bourse.engine.InstrumentState;
import io.bourse.engine.Order;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.RejectReason;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Random commands give the same results and states as in {@link NaiveExchange}. {@code -Dperpetual.commands} sets their number.
 */
class OracleTest {
    private static final int COMMANDS_OF_RUN = 2_000;

    private final Map<Object, Long> seen = new TreeMap<>(Comparator.comparing(it -> it.getClass().getSimpleName() + it));
    private RandomFlow flow;
    private Desk desk;
    private NaiveExchange oracle;
    private Invariants invariants;
    private long callCount;
    private int commandCount;

    @Test
    void shouldAgreeWithTheOracle() {
        for (long i = 0; i < Long.getLong("perpetual.commands", 60_000) / COMMANDS_OF_RUN; i++) {
            final long seed = Seeds.seed() + i;
            assertDoesNotThrow(() -> run(seed, Defect.NONE), () -> "seed " + seed + ", command " + commandCount);
        }
        Figures.note("perpetuals against their oracle: " + seen);
    }

    /** Two deficits exceed the fund only together, and the earlier account is reviewed before the later one's has grown. */
    @Test
    void shouldLetNoUncoveredDeficitWaitForAReopening() {
        run(192_099_904_302_916L, Defect.NONE);
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    @Tag("fuzzing")
    void shouldFindAPlantedDefect(final Defect defect) {
        final AssertionError found = assertThrows(AssertionError.class, () -> LongStream.range(0, 300).forEach(seed ->
            run(seed, defect)));
        assertTrue(found.getMessage().startsWith("the oracle"), found.getMessage());
    }

    private void run(final long seed, final Defect defect) {
        flow = new RandomFlow(seed, 1, 1);
        desk = new Desk();
        invariants = new Invariants();
        callCount = 0;
        commandCount = 0;
        final List<NaiveMarket> markets = new ArrayList<>();
        for (int id = 1; id <= 2; id++) {
            markets.add(new NaiveMarket(id, flow.definition(desk), flow.terms(), desk.header.timestampNs, defect));
            Desk.ok(desk.list(markets.getLast().definition, markets.getLast().terms));
            markets.getLast().safeguards = flow.safeguards();
            Desk.ok(desk.change(id, markets.getLast().terms, markets.getLast().safeguards, 0));
        }
        oracle = new NaiveExchange(markets, defect);
        for (int user = 1; user <= Desk.USERS; user++) {
            transfer(user, flow.amount());
        }
        while (markets.get(0).isStale || markets.get(1).isStale) {
            tick(true);
        }
        final int users = (int) flow.pick(3, 5, Desk.USERS);
        while (commandCount < COMMANDS_OF_RUN) {
            command(1 + flow.random.nextInt(users), markets.get(flow.random.nextInt(2)));
        }
    }

    private void command(final int user, final NaiveMarket m) {
        final long amount = flow.amount() * flow.pick(-1, 1);
        switch (flow.random.nextInt(32)) {
            case 0, 1, 2 -> tick(false);
            case 3, 4 -> transfer(user, flow.oneIn(3) ? -Math.max(1, desk.wallet(user).withdrawable() + flow.pick(0, 1)) :
                Math.abs(amount));
            case 5 -> agree(oracle.adjust(user, m, amount / 8 | 1), desk.adjust(user, m.id, amount / 8 | 1));
            case 6 -> agree(oracle.isolate(user, m, amount > 0), desk.isolate(user, m.id, amount > 0));
            case 7 -> {
                final int leverage = (int) flow.pick(0, 1, 7, 20, 20, 20, 25, 26);
                agree(oracle.leverage(user, m, leverage), desk.leverage(user, m.id, leverage));
            }
            case 8 -> {
                oracle.books.tickets.removeIf(it -> it.account == user && it.market == m);
                agree(null, desk.run(user, it -> desk.engine.cancelAll(it, m.id, Engine.ANY_SIDE, 0)));
            }
            case 9 -> operate(m, amount);
            case 10 -> offerBackstop(user, m, flow.pick(0, 0, 0, 3, 30) * Math.abs(amount));
            default -> {
                final OrderRequest order = flow.order(m.id);
                agree(oracle.orders.enter(user, order), desk.order(user, order));
            }
        }
    }

    private void offerBackstop(final int user, final NaiveMarket m, final long notional) {
        oracle.backstops[user][m.id] = notional;
        agree(m.state == InstrumentState.DELISTED ? RejectReason.INSTRUMENT_NOT_TRADING : null,
            desk.backstop(user, m.id, notional));
    }

    private void operate(final NaiveMarket m, final long amount) {
        if (flow.oneIn(4)) {
            agree(oracle.pay(NaiveBooks.FUND, m.id, amount), desk.payFund(m.id, amount));
        } else if (flow.oneIn(8) && m.state != InstrumentState.DELISTED) {
            m.terms = flow.terms();
            m.safeguards = flow.safeguards();
            agree(null, desk.change(m.id, m.terms, m.safeguards, 0));
        } else if (flow.oneIn(m.isReduceOnly ? 2 : 20) && m.state != InstrumentState.DELISTED) {
            m.restrict(!m.isReduceOnly);
            agree(null, desk.run(0, it -> desk.perpetuals.setReduceOnly(it, m.id, m.isReduceOnly)));
        } else {
            final InstrumentState stop = flow.oneIn(10) ? InstrumentState.DELISTED : InstrumentState.HALT;
            final InstrumentState state = flow.oneIn(12) ? stop : InstrumentState.TRADING;
            agree(oracle.state(m, state), desk.state(m.id, state));
        }
    }

    private void transfer(final int user, final long amount) {
        // While an unsafe account waits for its market, the others may have won more than there is.
        if (-amount <= desk.engine.available(Desk.HOUSE, Desk.QUOTE) / 2) {
            agree(oracle.transfer(user, amount), desk.transfer(user, amount));
        }
    }

    private void tick(final boolean isReliable) {
        for (final NaiveMarket m : oracle.books.markets) {
            flow.movePrice(m.id);
            for (int source = 0; source < 4 && m.state != InstrumentState.DELISTED; source++) {
                if (isReliable || !flow.oneIn(4)) {
                    final long price = flow.near(m.id, flow.oneIn(8) ? 200 : 5);
                    m.observations.put(source, new long[] {price, desk.header.timestampNs});
                    Desk.ok(desk.observe(m.id, source, price));
                }
            }
        }
        desk.pass(flow.pause(desk.header.timestampNs));
        oracle.tick(desk.header.timestampNs);
        agree(null, null);
    }

    private void agree(final RejectReason expected, final RejectReason actual) {
        commandCount++;
        oracle.finish();
        assertEquals(expected, actual, "the oracle's result");
        desk.entries.forEach(it -> seen.merge(it.cause(), 1L, Long::sum));
        seen.merge(actual == null ? "OK" : actual, 1L, Long::sum);
        callCount += desk.entries.stream().filter(it -> it.cause() == PositionChange.Cause.MARGIN_CALL).count();
        final List<WalletView> wallets = LongStream.rangeClosed(1, Desk.HOUSE).mapToObj(desk::wallet).toList();
        for (final NaiveMarket m : oracle.books.markets) {
            final MarketView it = desk.market(m.id);
            assertEquals(List.of(m.index, m.mark, m.isStale, m.rate, m.state), List.of(it.indexTicks(), it.markTicks(),
                it.isStale(), it.rates().lastRate(), desk.engine.instrument(m.id).state()), "the oracle's market");
        }
        wallets.forEach(this::compare);
        assertEquals(oracle.books.tickets.size(), desk.engine.openOrderCount(), "the oracle's orders");
        for (final NaiveBooks.Ticket it : oracle.books.tickets) {
            final Order order = desk.engine.openOrder(it.account, it.id, null);
            assertEquals(it.lots, order == null ? 0 : order.remainingLots(), "the oracle's order");
        }
        assertEquals(oracle.callCount, callCount, "the oracle's margin calls");
        invariants.check(desk, wallets);
    }

    private void compare(final WalletView wallet) {
        final NaiveBooks books = oracle.books;
        final int a = (int) wallet.accountId();
        final long[][] held = {{wallet.balance(), 0, 0}, new long[3], new long[3], {wallet.available(), wallet.withdrawable()}};
        for (final WalletView.Holding it : wallet.positions()) {
            held[0][it.instrumentId()] = it.isolatedBalance();
            held[1][it.instrumentId()] = it.lots();
            held[2][it.instrumentId()] = it.cost();
        }
        final long[][] expected = {books.money[a], books.lots[a], books.cost[a],
            {books.available(a), books.withdrawable(a, NaiveBooks.CROSS)}};
        assertTrue(Arrays.deepEquals(expected, held), () -> "the oracle's account " + a + " has " +
            Arrays.deepToString(expected) + ", not " + Arrays.deepToString(held) + " after " + desk.entries);
    }
}
