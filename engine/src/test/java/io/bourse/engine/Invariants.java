package io.bourse.engine;

import io.bourse.engine.book.BookInvariants;
import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.Side;
import io.bourse.engine.collection.IntrusiveList;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Checks the invariants that hold after every command by scanning the whole state. */
final class Invariants {
    private Invariants() {
    }

    static void check(final Engine engine) {
        final OpenOrders open = engine.orders();
        require(!OrderDetails.NONE.areNeeded(TimeInForce.GTC) &&
            OrderDetails.NONE.entryStopPriceTicks == 0 && OrderDetails.NONE.nextFree == null, "an order wrote to no details");
        long orders = 0;
        for (int id = 1; id <= engine.instrumentCount(); id++) {
            if (engine.instrument(id) == null) {
                continue;
            }
            final OrderBook book = engine.instrument(id).book;
            orders += check(book, open, Side.BUY) + check(book, open, Side.SELL) +
                check(engine.instrument(id).stops, open);
            final int bid = book.best(Side.BUY);
            final int ask = book.best(Side.SELL);
            require(engine.instrument(id).state != InstrumentState.TRADING ||
                bid == OrderBook.NONE || ask == OrderBook.NONE || book.priceTicks(bid) < book.priceTicks(ask),
                "crossed book of instrumentId=" + id);
            require(!book.isChanged(), "levels touched after the command of instrumentId=" + id);
        }
        require(orders == engine.openOrderCount(), "orders in books=" + orders + " open=" + engine.openOrderCount());
        checkAccounts(engine);
        final Map<Account, Integer> ofFamilies = new HashMap<>();
        long ofAccounts = 0;
        for (long id = 1; id <= engine.accountCount(); id++) {
            long last = 0;
            int count = 0;
            for (Order order = engine.nextOpenOrder(id, 0, 0); order != null; order = engine.nextOpenOrder(id, 0, last)) {
                require(order.orderId > last && order.accountId() == id, "list of accountId=" + id);
                require(engine.openOrder(id, order.orderId, ClientOrderId.NONE) == order, "index of orderId=" + order.orderId);
                checkNumbers(order);
                last = order.orderId;
                count++;
            }
            ofFamilies.merge(engine.account(id).master, count, Integer::sum);
            ofAccounts += count;
        }
        ofFamilies.forEach((master, count) -> require(count == master.openOrderCount, "orders of accountId=" + master.accountId));
        require(ofAccounts == orders, "orders in lists of accounts=" + ofAccounts + " open=" + orders);
        checkMoney(engine);
        checkTotals(engine);
    }

    /** Checks derived state: open notional and timer deadlines. */
    private static void checkAccounts(final Engine engine) {
        for (long id = 1; id <= engine.accountCount(); id++) {
            final Account account = engine.account(id);
            require(account.deadManDeadlineNs == DeadManTimers.NONE ||
                Math.max(engine.timestampNs(), account.deadManDeadlineNs) >= engine.nextDeadlineNs(),
                "timer of accountId=" + id + " is not among the timers");
            for (int instrumentId = 1; account.maxOpenNotional != 0 && instrumentId <= engine.instrumentCount(); instrumentId++) {
                BigInteger sum = BigInteger.ZERO;
                for (Account member = account.master; member != null; member = member.nextOfFamily) {
                    for (Order order = engine.nextOpenOrder(member.accountId, instrumentId, 0); order != null;
                        order = engine.nextOpenOrder(member.accountId, instrumentId, order.orderId)) {
                        sum = sum.add(BigInteger.valueOf(order.notionalPriceTicks()).multiply(
                            BigInteger.valueOf(order.remainingLots * order.instrument.quoteUnitsPerTickLot)));
                    }
                }
                final BigInteger kept = BigInteger.valueOf(account.master.exposures.high(instrumentId)).shiftLeft(Long.SIZE)
                    .add(new BigInteger(Long.toUnsignedString(account.master.exposures.low(instrumentId))));
                require(sum.equals(kept), "open notional of accountId=" + id + " is " + sum + " but " + kept + " is kept");
            }
        }
    }

    private static int check(final OrderBook book, final OpenOrders open, final Side side) {
        return BookInvariants.check(book, side, slot -> {
            final Order order = open.order(slot);
            final long hiddenLots = book.hiddenLots(slot);
            final long displayedLots = order.remainingLots - hiddenLots;
            require(order.slot == slot && order.priceTicks == book.priceTicks(book.levelOf(slot)) && order.side == side &&
                book.displayedLots(slot) == displayedLots, "slot of orderId=" + order.orderId);
            require(hiddenLots >= 0 && displayedLots > 0 &&
                (order.details.displayLots == 0 ? hiddenLots == 0 : displayedLots <= order.details.displayLots),
                "hidden quantity of orderId=" + order.orderId);
        });
    }

    private static int check(final StopBook stops, final OpenOrders open) {
        int count = 0;
        for (final boolean rising : new boolean[] {true, false}) {
            count += BookInvariants.check(stops.parked, StopBook.side(rising), slot -> {
                final Order order = open.order(slot);
                checkStop(order, rising);
                require(order.details.stopPriceTicks == stops.parked.priceTicks(stops.parked.levelOf(slot)),
                    "level of parked orderId=" + order.orderId);
            });
            final IntrusiveList<Order> trailing = rising ? stops.risingTrailing : stops.fallingTrailing;
            final int trailingCount = checkTrailing(trailing.first(), rising);
            require(trailingCount == trailing.size(), "count of trailing stops");
            count += trailingCount;
        }
        long waiting = 0;
        for (Order order = stops.waiting.first(); order != null; order = order.details.link.next()) {
            require(order.location.isQueued() && !order.triggered, "location of waiting orderId=" + order.orderId);
            waiting++;
        }
        require(waiting == stops.waiting.size(), "count of waiting stops");
        int pending = 0;
        for (Order order = stops.pending.first(); order != null; order = order.details.link.next()) {
            require(order.location == OrderLocation.PENDING && order.locked == 0, "location of pending orderId=" + order.orderId);
            pending++;
        }
        require(pending == stops.pending.size(), "count of pending orders");
        return count + stops.waiting.size() + pending;
    }

    private static int checkTrailing(final Order first, final boolean rising) {
        int count = 0;
        for (Order order = first; order != null; order = order.details.link.next()) {
            checkStop(order, rising);
            count++;
        }
        return count;
    }

    private static void checkStop(final Order order, final boolean rising) {
        final long trade = order.instrument.lastTradePriceTicks;
        require(order.location == OrderLocation.PARKED && order.triggersRising() == rising,
            "location of parked orderId=" + order.orderId);
        require(order.details.trailingDeltaBasisPoints != 0 || trade == 0 ||
            (rising ? trade < order.details.stopPriceTicks : trade > order.details.stopPriceTicks),
            "condition of parked orderId=" + order.orderId + " holds");
    }

    private static void checkNumbers(final Order order) {
        require(order.open && order.executedLots + order.preventedLots + order.remainingLots == order.quantityLots,
            "quantities of orderId=" + order.orderId);
        require(order.isMarketBuy() || order.listId() != 0 || order.locked == order.reservation(order.remainingLots),
            "reservation of orderId=" + order.orderId + " is " + order.locked);
    }

    /** Open orders hold no more than what is locked; the rest belongs to pending withdrawals. */
    private static void checkMoney(final Engine engine) {
        final Map<String, Long> reserved = new HashMap<>();
        final Set<Long> accounts = new HashSet<>();
        for (long id = 1; id <= engine.accountCount(); id++) {
            for (Order order = engine.nextOpenOrder(id, 0, 0); order != null;
                order = engine.nextOpenOrder(id, 0, order.orderId)) {
                reserved.merge(id + "/" + (order.side == Side.BUY ? order.instrument.quoteAssetId : order.instrument.baseAssetId),
                    order.locked + order.lockedFee, Long::sum);
                accounts.add(id);
            }
        }
        for (final long id : accounts) {
            for (int asset = 1; asset <= engine.assetCount(); asset++) {
                require(reserved.getOrDefault(id + "/" + asset, 0L) <= engine.locked(id, asset),
                    "accountId=" + id + " assetId=" + asset + " has less locked than its orders reserve");
            }
        }
    }

    /** Checks that account balances plus collected fees equal deposits minus withdrawals. */
    private static void checkTotals(final Engine engine) {
        final AssetTotals totals = new AssetTotals();
        for (int asset = 1; asset <= engine.assetCount(); asset++) {
            engine.assetTotals(asset, totals);
            long sum = 0;
            for (long id = 1; id <= engine.accountCount(); id++) {
                sum += engine.available(id, asset) + engine.locked(id, asset);
            }
            require(engine.asset(asset) == null || sum == totals.accountsTotal, "running total of assetId=" + asset);
            require(totals.feesCollected >= 0 && totals.accountsTotal + totals.feesCollected ==
                totals.depositsTotal - totals.withdrawalsTotal, "money of assetId=" + asset);
        }
    }

    private static void require(final boolean condition, final String otherwise) {
        if (!condition) {
            throw new AssertionError(otherwise);
        }
    }
}
