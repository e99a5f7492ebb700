package io.bourse.engine.oracle;

import io.bourse.engine.CloseReason;

import java.util.HashMap;
import java.util.Map;

/**
 * Checks price protection on a command's events: no trade violates a limit or the range, an auction has a single price, and no
 * stop expires because of the price at which it triggered.
 */
final class ProtectionReader {
    private static final class Known {
        long instrument;
        boolean buys;
        boolean isStop;
        long limit;
    }

    private final Map<Long, Known> orders = new HashMap<>();
    private final Map<Long, Long> auctionPrices = new HashMap<>();
    /** The order that the command has triggered last. */
    private long triggered;

    void read(final EventLog log, final NaiveState state) {
        auctionPrices.clear();
        triggered = 0;
        int i = 0;
        while (i < log.length()) {
            final EventKind kind = EventKind.VALUES[(int) log.at(i++)];
            switch (kind) {
                case ACCEPTED -> {
                    final Known order = orders.computeIfAbsent(log.at(i), id -> new Known());
                    order.instrument = log.at(i + 2);
                    order.buys = log.at(i + 3) == 0;
                    order.isStop = log.at(i + 4) >= NaiveOrder.STOP_LOSS;
                    order.limit = log.at(i + 6);
                }
                case AMENDED -> orders.get(log.at(i)).limit = log.at(i + 1);
                case TRIGGERED -> triggered = log.at(i);
                case TRADE -> checkTrade(log, i, state.instrument(log.at(i)));
                case EXPIRED -> require(log.at(i) != triggered || state.heldByOwnOrders.contains(triggered) ||
                    !isDestroyed(orders.get(triggered), log.at(i + 4), state), "a trigger has destroyed order ", triggered);
                default -> { }
            }
            i += kind.fieldCount();
        }
    }

    /** A buy may lack the money to rest at the end of the range. */
    private static boolean isDestroyed(final Known order, final long reason, final NaiveState state) {
        return reason == CloseReason.PRICE_BAND.code() || reason == CloseReason.PRICE_RANGE.code() && order.isStop &&
            !order.buys && state.instrument(order.instrument).average.windowMs != 0;
    }

    private void checkTrade(final EventLog log, final int i, final NaiveInstrument instrument) {
        final long price = log.at(i + 4);
        final Known taker = orders.get(log.at(i + 3));
        require(allows(orders.get(log.at(i + 2)), price) && allows(taker, price), "a trade beyond a limit at ", price);
        if (log.at(i + 19) == 1) {
            require(auctionPrices.computeIfAbsent(log.at(i), id -> price) == price, "an auction with a second price ", price);
        } else if (instrument.average.windowMs != 0 && instrument.average.price() != 0 &&
            (taker.limit == 0 || taker.isStop && log.at(i + 3) == triggered)) {
            // An average is the same for all trades of a command, however many stops it activates.
            final long end = instrument.rangeEnd(taker.buys, instrument.average.price());
            require(taker.buys ? price <= end : price >= end, "a trade outside the range at ", price);
        }
    }

    private static boolean allows(final Known order, final long price) {
        return order.limit == 0 || (order.buys ? price <= order.limit : price >= order.limit);
    }

    private static void require(final boolean condition, final String what, final long value) {
        if (!condition) {
            throw new AssertionError(what + value);
        }
    }
}
