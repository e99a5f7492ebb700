package io.bourse.simulator.market;

import io.bourse.derivatives.MarketView;
import io.bourse.derivatives.WalletView;
import io.bourse.engine.InstrumentState;
import io.bourse.engine.Order;
import io.bourse.engine.OrderFlags;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.OrderType;
import io.bourse.engine.RejectReason;
import io.bourse.engine.book.Side;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Checks once a second that good things happen in time. The manual states these times. */
final class Deadlines {
    /** A very large move waits for a dispute and for the time in which prices must be fresh. */
    private static final int MARK_SECONDS = 15;
    /** The first half of a reopening. */
    private static final int TRIGGER_SECONDS = 7;
    /** A reopening and the way through the price range. */
    private static final int STOP_SECONDS = 30;
    private static final int CLOSE_SECONDS = 20;
    /** A reopening and the wait for the book. */
    private static final int LIQUIDATION_SECONDS = 20;
    /** A price within this part of another is near it. */
    private static final double NEAR = 0.005;

    private Map<Object, Integer> waited = new HashMap<>();
    private Map<Object, Integer> waitedBefore = new HashMap<>();
    private final Venue venue;
    private final Outcomes outcomes;
    private final List<TruePrice> prices;
    private final BiConsumer<Finding, String> findings;

    Deadlines(
        final Venue venue, final Outcomes outcomes, final List<TruePrice> prices, final BiConsumer<Finding, String> findings) {
        this.venue = venue;
        this.outcomes = outcomes;
        this.prices = prices;
        this.findings = findings;
    }

    void check() {
        waitedBefore = waited;
        waited = new HashMap<>();
        for (final int market : Venue.MARKETS) {
            checkMark(market, prices.get(market - 1));
            checkClosing(market, prices.get(market - 1));
            for (final WalletView wallet : venue.customers()) {
                checkLiquidation(wallet, market);
                venue.orders(wallet.accountId(), market).forEach(this::checkOrder);
            }
        }
    }

    private void checkMark(final int market, final TruePrice price) {
        final MarketView view = venue.market(market);
        final boolean isListed = venue.engine.instrument(market).state() != InstrumentState.DELISTED;
        if (isListed && price.honestSeconds > 0 && (view.isStale() || !price.wasNear(view.markTicks()))) {
            await(Finding.MARK_LEFT_BEHIND, MARK_SECONDS, "market " + market, () -> "mark " + view.markTicks() + " for " +
                price.ticks);
        }
    }

    /** A solvent trader tries to close a lot against the maker's quote at the true price. */
    private void checkClosing(final int market, final TruePrice price) {
        final long markTicks = venue.market(market).markTicks();
        final boolean isTrading = venue.engine.instrument(market).state() == InstrumentState.TRADING;
        // In a fast fall, a mark price that follows its sources can still be too far away for a market order.
        final double range = venue.engine.instrument(market).priceRangeBasisPoints() / 10_000.0 - NEAR;
        final boolean isOutrun = price.wasNear(markTicks) && Math.abs(price.ticks - markTicks) > range * markTicks;
        for (final long account : isTrading && !isOutrun && price.honestSeconds > 0 ? Venue.TRADERS : List.<Long>of()) {
            final long lots = venue.lots(account, market);
            final boolean isSafe = Math.abs(lots) > 1 && venue.surplus(account, market) > 0;
            if (isSafe && hasQuote(market, lots > 0 ? Side.BUY : Side.SELL, price.ticks)) {
                final OrderRequest order = Venue.request(market, -Long.signum(lots), 0);
                order.flags = OrderFlags.REDUCE_ONLY;
                final RejectReason reason = venue.order(account, order);
                if (venue.lots(account, market) == lots) {
                    await(Finding.CANNOT_CLOSE, CLOSE_SECONDS, "market " + market, () -> "account " + account + ", " + reason);
                }
                return;
            }
        }
    }

    /** The count begins again whenever lots of the account are closed. */
    private void checkLiquidation(final WalletView wallet, final int market) {
        final long account = wallet.accountId();
        if (venue.isOpen(market) && venue.lots(account, market) != 0 && venue.surplus(account, market) < 0) {
            await(Finding.LIQUIDATION_LATE, LIQUIDATION_SECONDS, "market " + market + ", account " + account + " with " +
                venue.sum(account, market, it -> Math.abs(it.lots())) + " lots", wallet::toString);
        }
    }

    private void checkOrder(final Order order) {
        final int market = order.instrumentId();
        final Supplier<String> owner = () -> venue.wallet(order.accountId()).toString();
        if (order.listId() != 0 && !OrderFlags.onlyReduces(order.flags()) && !hasStopLoss(order)) {
            await(Finding.ENTRY_UNPROTECTED, 0, "entry " + order.orderId(), owner);
        }
        final int sign = order.side() == Side.SELL ? 1 : -1;
        if (!venue.isOpen(market) || sign * venue.lots(order.accountId(), market) <= 0) {
            return;
        }
        if (isDueToTrigger(order, sign)) {
            await(Finding.STOP_NOT_TRIGGERED, TRIGGER_SECONDS, "stop " + order.orderId(), owner);
        }
        final boolean isSafe = venue.surplus(order.accountId(), market) > 0;
        final long markTicks = venue.market(market).markTicks();
        if (outcomes.isMarketStop(order) && isSafe && hasQuote(market, order.side().opposite(), markTicks)) {
            await(Finding.STOP_NOT_FILLED, STOP_SECONDS, "stop " + order.orderId(), owner);
        }
    }

    private boolean isDueToTrigger(final Order order, final int sign) {
        final int market = order.instrumentId();
        final boolean isOnMark = isStopLoss(order) && order.awaitsTrigger() && (order.flags() & OrderFlags.TRIGGER_ON_MARK) != 0;
        final boolean isSuspended = (order.flags() & OrderFlags.PRICE_PROTECT) != 0 && outcomes.hasRecentTrade(market);
        final boolean awaitsEntry = venue.orders(order.accountId(), market).stream().anyMatch(it ->
            it.listId() != 0 && it.listId() == order.listId() && it.side() != order.side() && it.executedLots() == 0);
        final boolean isReached = sign * (order.stopPriceTicks() - venue.market(market).markTicks()) >= 0;
        return isOnMark && isReached && !isSuspended && !awaitsEntry;
    }

    private boolean hasStopLoss(final Order entry) {
        return venue.orders(entry.accountId(), entry.instrumentId()).stream()
            .anyMatch(it -> it.listId() == entry.listId() && isStopLoss(it));
    }

    private static boolean isStopLoss(final Order order) {
        return order.orderType() == OrderType.STOP_LOSS || order.orderType() == OrderType.STOP_LOSS_LIMIT;
    }

    /** Whether the maker has an order near a price, in a market with a usual price range. */
    private boolean hasQuote(final int market, final Side side, final long priceTicks) {
        return venue.engine.instrument(market).priceRangeBasisPoints() > 1 && venue.orders(Venue.MAKER, market).stream()
            .anyMatch(it -> it.side() == side && Math.abs(it.priceTicks() - priceTicks) < NEAR * priceTicks);
    }

    /** Notes that something has not happened in this second. Any second without such a note ends the wait. */
    private void await(final Finding finding, final int secondsMax, final String subject, final Supplier<String> details) {
        final int seconds = waitedBefore.getOrDefault(List.of(finding, subject), 0) + 1;
        waited.put(List.of(finding, subject), seconds);
        if (seconds > secondsMax) {
            findings.accept(finding, subject + " after " + seconds + " s: " + details.get());
        }
    }
}
