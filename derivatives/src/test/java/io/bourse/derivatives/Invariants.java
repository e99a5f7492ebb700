package io.bourse.derivatives;

import io.bourse.engine.InstrumentState;
import io.bourse.engine.Order;
import io.bourse.engine.OrderFlags;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What must hold after every command, whatever work is still due. */
final class Invariants {
    /** The sums of the futures ledger, by account. */
    private final long[] booked = new long[(int) Desk.HOUSE + 1];

    /** Uses up the entries of the desk. The wallets are those of all accounts, and the markets are 1 and 2. */
    void check(final Desk desk, final List<WalletView> wallets) {
        for (final Desk.Entry it : desk.entries) {
            booked[(int) it.account()] += it.amount() - it.fee();
            final boolean isOffered = it.cause() == PositionChange.Cause.INSURANCE && desk.volunteers.contains(it.account());
            if (it.cause() != PositionChange.Cause.TRADE && !isOffered && it.account() != Desk.HOUSE) {
                assertTrue(Long.signum(it.filledLots()) * Long.signum(it.lots()) <= 0, "a forced fill has enlarged a position");
            }
        }
        desk.entries.clear();
        desk.closed.clear();
        final List<MarketView> markets = List.of(desk.market(1), desk.market(2));
        final boolean isCalm = desk.engine.nextDeadlineNs() > desk.header.timestampNs && markets.stream()
            .allMatch(it -> !it.isStale() && desk.engine.instrument(it.instrumentId()).state() == InstrumentState.TRADING);
        final List<PerpetualViews.AtRisk> unsafe = desk.perpetuals.views().atRisk(desk.perpetuals.views().unsafeCount());
        final long[] lots = new long[3];
        final long[] longLots = new long[3];
        long money = markets.get(0).rates().pool() + markets.get(1).rates().pool();
        for (final WalletView wallet : wallets) {
            long balance = wallet.balance();
            for (final WalletView.Holding it : wallet.positions()) {
                lots[it.instrumentId()] += it.lots();
                longLots[it.instrumentId()] += Math.max(0, it.lots());
                balance = Math.addExact(balance, it.isolatedBalance());
                money = Math.subtractExact(money, it.cost());
                assertEquals(Long.signum(it.lots()), Long.signum(it.cost()), "the sign of the cost");
            }
            money = Math.addExact(money, balance);
            assertEquals(booked[(int) wallet.accountId()], balance, "the ledger");
            if (wallet.accountId() != Desk.HOUSE) {
                // A liquidation takes seconds, but the exchange must know of it.
                final boolean mustBeSafe = isCalm && unsafe.stream().noneMatch(it -> it.accountId() == wallet.accountId());
                checkUser(wallet, desk.orders(wallet.accountId()), desk.engine.instrument(1).quoteUnitsPerTickLot(), mustBeSafe);
            }
        }
        assertArrayEquals(new long[3], lots);
        assertArrayEquals(new long[] {0, markets.get(0).openInterestLots(), markets.get(1).openInterestLots()}, longLots);
        assertEquals(desk.engine.available(Desk.HOUSE, Desk.QUOTE), money, "the money of perpetuals");
    }

    private static void checkUser(final WalletView wallet, final List<Order> orders, final long unit, final boolean isCalm) {
        long maintenance = 0;
        for (final WalletView.Holding it : wallet.positions()) {
            maintenance += it.isIsolated() ? 0 : it.needs().maintenance();
            assertTrue(it.lots() != 0 || it.isolatedBalance() == 0, "a closed position keeps money");
            assertTrue(!isCalm || !it.isIsolated() || it.isolatedEquity() >= it.needs().maintenance(), "an unsafe position");
            final long[] values = new long[2];
            long reducingLots = 0;
            for (final Order order : orders) {
                if (order.instrumentId() == it.instrumentId() && !order.isWaitingStop() && !order.isPending()) {
                    final boolean reduces = OrderFlags.onlyReduces(order.flags());
                    values[order.side().code()] += reduces ? 0 : order.remainingLots() * order.priceTicks() * unit;
                    reducingLots += reduces ? order.remainingLots() : 0;
                }
            }
            assertArrayEquals(values, new long[] {it.needs().bids(), it.needs().asks()});
            assertTrue(reducingLots <= Math.abs(it.lots()), "reduce-only orders exceed their position");
        }
        assertTrue(!isCalm && maintenance > 0 || wallet.equity() >= maintenance, "an unsafe or negative wallet");
    }
}
