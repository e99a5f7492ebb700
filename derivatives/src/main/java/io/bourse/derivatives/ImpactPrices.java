package io.bourse.derivatives;

import io.bourse.engine.CloseReason;
import io.bourse.engine.MarginOperations;
import io.bourse.engine.Order;
import io.bourse.engine.OrderFlags;
import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.Side;

import java.math.BigInteger;

/** Finds the mean price of trading the impact amount. Like dYdX, it counts only orders whose owners could pay for a fill. */
class ImpactPrices {
    /** The most price levels of one side that count towards an impact price. */
    private static final int IMPACT_LEVELS_MAX = 100;
    /** The most orders of one side that count towards an impact price. */
    private static final int IMPACT_ORDERS_MAX = 1_000;

    private int ordersLeft;
    private final MarginOperations engine;
    private final Positions positions;
    private final FillTrials trials;

    ImpactPrices(final MarginOperations engine, final Positions positions, final FillTrials trials) {
        this.engine = engine;
        this.positions = positions;
        this.trials = trials;
    }

    /** By which part the impact price of a side is above the index, up to 100 %. It allocates, once in five seconds. */
    long premium(final Market market, final Side side) {
        ordersLeft = IMPACT_ORDERS_MAX;
        final long premium = rehearse(market, side);
        trials.undo(0);
        return premium;
    }

    private long rehearse(final Market market, final Side side) {
        final OrderBook book = market.book();
        final long amount = market.terms.get(Term.IMPACT_AMOUNT);
        long left = amount;
        long lots = 0;
        int level = book.best(side);
        for (int i = 0; i < IMPACT_LEVELS_MAX && level != OrderBook.NONE; i++) {
            final long perLot = book.priceTicks(level) * market.unit;
            final long wantedLots = Math.ceilDiv(left, perLot);
            final long levelLots = rehearseLevel(market, level, wantedLots);
            if (levelLots >= wantedLots) {
                final BigInteger atImpact = big(amount).multiply(big(book.priceTicks(level)));
                final BigInteger atIndex = big(lots).multiply(big(perLot)).add(big(left)).multiply(big(market.prices.indexTicks));
                return atImpact.subtract(atIndex).min(atIndex).multiply(big(Funding.PREMIUM_SCALE)).divide(atIndex)
                    .longValueExact();
            }
            lots += levelLots;
            left -= levelLots * perLot;
            level = book.next(level);
        }
        return 0;
    }

    /** Returns the lots that the level would trade. */
    long rehearseLevel(final Market market, final int level, final long wantedLots) {
        long fundedLots = 0;
        int slot = market.book().firstOrder(level);
        for (; slot != OrderBook.NONE && fundedLots < wantedLots && ordersLeft > 0; slot = market.book().nextOrder(slot)) {
            ordersLeft--;
            final Order order = engine.orderAt(slot);
            final Position position = positions.peek(order.accountId(), market);
            final long allowedLots = OrderFlags.onlyReduces(order.flags()) ? position.closableLots(order.side()) : Long.MAX_VALUE;
            final long lots = Math.min(Math.min(order.remainingLots(), allowedLots), wantedLots - fundedLots);
            final CloseReason refusal = trials.attemptAlone(position, order.side(), lots, order.priceTicks());
            fundedLots += refusal == null ? lots : 0;
        }
        return fundedLots;
    }

    private static BigInteger big(final long value) {
        return BigInteger.valueOf(value);
    }
}
