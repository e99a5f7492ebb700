package io.bourse.simulator;

import io.bourse.derivatives.PerpetualViews;
import io.bourse.derivatives.WalletView;
import io.bourse.engine.Engine;
import io.bourse.engine.Order;
import io.bourse.service.LogReplay;
import io.bourse.simulator.client.Market;
import io.bourse.simulator.cluster.Member;
import io.bourse.simulator.truth.Fact;
import io.bourse.simulator.truth.TrueAccount;
import io.bourse.simulator.truth.Truth;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Ends a run by comparing the truth, which was read from events, with the state in a snapshot of every member. */
final class EngineCheck {
    private static final long SNAPSHOT_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int ATTEMPTS_MAX = 100;

    private EngineCheck() {
    }

    /** An order may expire just after the snapshot. Then another one is taken. */
    static void compare(final Exchange exchange) {
        for (int i = 0; i < ATTEMPTS_MAX; i++) {
            exchange.log.requestSnapshot();
            exchange.scheduler.runFor(SNAPSHOT_NS);
            if (exchange.log.members().stream().allMatch(member -> isCurrent(member, exchange.truth))) {
                exchange.log.members().forEach(member -> compare(exchange, member));
                return;
            }
        }
        exchange.scheduler.trace().violation("", "The members take no snapshot of the final state.");
    }

    private static boolean isCurrent(final Member member, final Truth truth) {
        return !member.snapshot().isEmpty() && LogReplay.eventSequence(member.snapshot()) == truth.eventSequence();
    }

    private static void compare(final Exchange exchange, final Member member) {
        final LogReplay replay = new LogReplay(1, Long.MAX_VALUE, null);
        replay.load(member.snapshot());
        final Engine engine = replay.engine();
        comparePositions(exchange, engine, replay.perpetuals());
        for (long accountId = 1; accountId <= engine.accountCount(); accountId++) {
            final List<Object> inEngine = state(engine, accountId);
            final List<Object> inEvents = state(exchange.truth.account(accountId));
            if (!inEngine.equals(inEvents)) {
                exchange.scheduler.trace().violation("", "The snapshot of member " + member.id() + " has " + inEngine +
                    " for account " + accountId + ", but the events lead to " + inEvents + ".");
            }
        }
    }

    private static List<Object> state(final Engine engine, final long accountId) {
        final List<Object> state = new ArrayList<>();
        for (int assetId = 1; assetId <= Market.ASSETS.size(); assetId++) {
            state.add(new TrueAccount.Balance(engine.available(accountId, assetId), engine.locked(accountId, assetId)));
        }
        for (Order it = engine.nextOpenOrder(accountId, 0, 0); it != null; it =
            engine.nextOpenOrder(accountId, 0, it.orderId())) {
            state.add(List.of(it.orderId(), it.priceTicks(), it.remainingLots(), it.executedLots()));
        }
        return state;
    }

    private static List<Object> state(final TrueAccount account) {
        final List<Object> state = new ArrayList<>();
        for (int assetId = 1; assetId <= Market.ASSETS.size(); assetId++) {
            state.add(account.balances().getOrDefault(assetId, new TrueAccount.Balance(0, 0)));
        }
        account.openOrders().values().forEach(order -> state.add(
            Stream.of(Fact.ORDER_ID, Fact.PRICE, Fact.REMAINING, Fact.EXECUTED).map(order.now()::number).toList()));
        return state;
    }

    private static void comparePositions(final Exchange exchange, final Engine engine, final PerpetualViews views) {
        long lots = 0;
        long unbacked = views.market(Market.PERPETUAL.id()).rates().pool() - engine.available(views.clearingAccountId(),
            Market.QUOTE_ASSET_ID);
        for (final WalletView wallet : views.allWallets().toList()) {
            final TrueAccount.Position held = wallet.positions().stream().findFirst()
                .map(it -> new TrueAccount.Position(it.lots(), it.cost(), wallet.balance(), it.isolatedBalance()))
                .orElse(new TrueAccount.Position(0, 0, wallet.balance(), 0));
            if (!held.equals(exchange.truth.account(wallet.accountId()).position())) {
                exchange.scheduler.trace().violation("", "A snapshot has " + wallet + ", to which the events do not lead.");
            }
            lots += held.lots();
            unbacked += held.money() - held.cost();
        }
        if (lots != 0 || unbacked != 0) {
            exchange.scheduler.trace().violation("", "The perpetual has created " + lots + " lots and " + unbacked +
                " of money.");
        }
    }
}
