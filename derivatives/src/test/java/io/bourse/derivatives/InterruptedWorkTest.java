package io.bourse.derivatives;

import io.bourse.engine.ClientOrderId;
import io.bourse.engine.Engine;
import io.bourse.engine.InstrumentDefinition;
import io.bourse.engine.InstrumentState;
import io.bourse.engine.Limit;
import io.bourse.engine.Order;
import io.bourse.engine.OrderListType;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.RejectReason;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Test;

import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Random commands arrive in the middle of sweeps and liquidations, with numbers up to the limits. One of two engines keeps
 * restarting from its snapshot, and both must report the same and keep the invariants.
 */
class InterruptedWorkTest {
    @Test
    void shouldKeepTheInvariantsAndResumeFromAnySnapshot() {
        for (long i = 0; i < Long.getLong("perpetual.commands", 60_000) / 6_000; i++) {
            final long seed = Seeds.seed() + i;
            assertDoesNotThrow(() -> run(seed), "seed " + seed);
        }
    }

    private static void run(final long seed) {
        final RandomFlow flow = seed % 2 == 0 ? new RandomFlow(seed, 1, 1) : new RandomFlow(seed, 1 << 15, 1 << 15);
        final Desk steady = new Desk();
        final Desk restarted = new Desk();
        final Consumer<Function<Desk, RejectReason>> both = command -> {
            assertEquals(command.apply(steady), command.apply(restarted));
            assertEquals(steady.entries, restarted.entries);
        };
        steady.drains = false;
        restarted.drains = false;
        final int budget = (int) flow.pick(1, 2, 5);
        both.accept(desk -> desk.run(0, it -> desk.engine.markets().setLimit(it, Limit.EXPIRIES_PER_COMMAND.code(), budget)));
        for (int market = 1; market <= 2; market++) {
            final InstrumentDefinition definition = flow.definition(steady);
            definition.priceBandBasisPoints = (int) flow.pick(0, 500);
            definition.priceBandMode = (int) flow.pick(0, 1);
            final Terms terms = flow.terms();
            both.accept(desk -> desk.list(definition, terms));
        }
        final Invariants invariants = new Invariants();
        for (int i = 0; i < 2_000; i++) {
            both.accept(flow.oneIn(40) ? control(flow, steady) : flow.oneIn(10) ? list(flow, steady) : command(flow, steady));
            invariants.check(steady, LongStream.rangeClosed(1, Desk.HOUSE).mapToObj(steady::wallet).toList());
            restarted.entries.clear();
            if (flow.oneIn(steady.perpetuals.views().unsafeCount() > 0 ? 10 : 100)) {
                restarted.restart();
            }
        }
        assertEquals(steady.engine.stateHash(), restarted.engine.stateHash());
    }

    static Function<Desk, RejectReason> list(final RandomFlow flow, final Desk seen) {
        final int user = 1 + flow.random.nextInt(Desk.USERS);
        if (flow.oneIn(4)) {
            final long orderId = flow.pick(
                LongStream.concat(LongStream.of(1), seen.orders(user).stream().mapToLong(Order::orderId)).toArray());
            return desk -> desk.run(user, it -> desk.engine.cancelOrder(it, orderId, ClientOrderId.NONE));
        }
        final OrderRequest entry = flow.order(1 + flow.random.nextInt(2));
        final OrderRequest target = flow.exit(entry, true);
        final OrderRequest stop = flow.exit(entry, false);
        return switch (flow.random.nextInt(4)) {
            case 0 -> desk -> desk.orderList(user, OrderListType.OCO, target, stop);
            case 1 -> desk -> desk.orderList(user, OrderListType.OTO, entry, stop);
            default -> desk -> desk.orderList(user, OrderListType.OTOCO, entry, target, stop);
        };
    }

    static Function<Desk, RejectReason> control(final RandomFlow flow, final Desk seen) {
        final int user = 1 + flow.random.nextInt(Desk.USERS);
        final int market = 1 + flow.random.nextInt(2);
        final boolean isOn = flow.oneIn(5);
        final long timeNs = seen.header.timestampNs + flow.pick(0, 5, 100_000) * Desk.SECOND;
        final long priceTicks = flow.pick(0, flow.near(market, 200));
        final long amount = 10 * flow.amount();
        final Terms terms = flow.terms();
        final Safeguards safeguards = flow.safeguards();
        return switch (flow.random.nextInt(10)) {
            case 0 -> desk -> desk.run(0, it -> desk.perpetuals.setReduceOnly(it, market, isOn));
            case 1 -> desk -> desk.run(0, it -> desk.perpetuals.scheduleDelisting(it, market, isOn ? timeNs : 0, priceTicks));
            case 2 -> desk -> desk.run(0, it -> desk.perpetuals.shareDeficit(it, market));
            case 3 -> desk -> desk.run(0, it -> desk.perpetuals.limitCustomer(it, market, user, isOn ? 0 : amount));
            case 4 -> desk -> desk.run(0, it -> desk.engine.accounts().blockAccount(it, user, isOn ? market : 0));
            case 5, 6 -> desk -> desk.backstop(user, market, isOn ? 0 : amount);
            default -> desk -> desk.change(market, terms, safeguards, timeNs);
        };
    }

    static Function<Desk, RejectReason> command(final RandomFlow flow, final Desk seen) {
        final int user = 1 + flow.random.nextInt(Desk.USERS);
        final int market = 1 + flow.random.nextInt(2);
        final long amount = flow.oneIn(30) ? flow.pick(0, Long.MIN_VALUE, Long.MAX_VALUE, -Long.MAX_VALUE) :
            flow.amount() * flow.pick(-1, 1, 1);
        final OrderRequest order = flow.order(market);
        order.selfTradePrevention = flow.random.nextInt(5);
        final long orderId = seen.orders(user).stream().mapToLong(Order::orderId).max().orElse(1);
        final InstrumentState state = flow.oneIn(200) ? InstrumentState.DELISTED :
            InstrumentState.of((int) flow.pick(2, 2, 2, 2, 2, 2, 3, 5, 6, 6));
        final ClientOrderId none = new ClientOrderId();
        return switch (flow.random.nextInt(30)) {
            case 0, 1, 2 -> tick(flow, flow.pause(seen.header.timestampNs));
            case 3, 4 -> desk -> desk.transfer(user, amount);
            case 5 -> desk -> desk.adjust(user, market, amount);
            case 6 -> desk -> desk.isolate(user, market, amount > 0);
            case 7 -> desk -> user == 1 ? desk.payFund(market, amount) : desk.state(market, state);
            case 8 -> desk -> desk.run(user, it -> desk.engine.cancelAll(it, market, Engine.ANY_SIDE, 0));
            case 9, 10 -> desk -> desk.run(user, it -> desk.engine.amendOrder(it, orderId, none, order.priceTicks,
                order.quantityLots));
            case 11, 12 -> desk -> desk.run(user, it -> desk.engine.replaceOrder(it, orderId, none, order, user % 4));
            default -> desk -> desk.order(user, order);
        };
    }

    private static Function<Desk, RejectReason> tick(final RandomFlow flow, final long pauseNs) {
        flow.movePrice(1);
        flow.movePrice(2);
        return desk -> {
            for (int i = 0; i < 4; i++) {
                desk.observe(1 + i / 2, i % 2, flow.prices[1 + i / 2]);
            }
            desk.pass(pauseNs);
            return null;
        };
    }
}
