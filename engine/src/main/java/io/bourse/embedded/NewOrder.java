package io.bourse.embedded;

import io.bourse.engine.OrderType;
import io.bourse.engine.TimeInForce;
import io.bourse.engine.book.Side;

import java.math.BigDecimal;

/**
 * An order that is yet to be placed. It is a market order until it gets a limit. Each method returns a changed copy.
 *
 * @param price null for a market order
 */
public record NewOrder(
    String account, String market, Side side, BigDecimal quantity, BigDecimal price, OrderType type, TimeInForce timeInForce) {
    /** A purchase of a quantity of the base asset. */
    public static NewOrder buy(final String account, final String market, final String quantity) {
        return of(account, market, Side.BUY, Decimals.parse("quantity", quantity));
    }

    /** A sale. */
    public static NewOrder sell(final String account, final String market, final String quantity) {
        return of(account, market, Side.SELL, Decimals.parse("quantity", quantity));
    }

    /** Either of the two. */
    public static NewOrder of(final String account, final String market, final Side side, final BigDecimal quantity) {
        return new NewOrder(account, market, side, quantity, null, OrderType.MARKET, TimeInForce.IOC);
    }

    /** Makes it a limit order that rests until it is cancelled. */
    public NewOrder limit(final String limit) {
        return limit(Decimals.parse("price", limit));
    }

    /** The same with a number. */
    public NewOrder limit(final BigDecimal limit) {
        return new NewOrder(account, market, side, quantity, limit, OrderType.LIMIT, TimeInForce.GTC);
    }

    /** Lets a limit order be rejected instead of trading at once. */
    public NewOrder postOnly() {
        return withLimitTerms(OrderType.LIMIT_MAKER, TimeInForce.GTC);
    }

    /** Lets the rest of a limit order expire. */
    public NewOrder immediateOrCancel() {
        return withLimitTerms(OrderType.LIMIT, TimeInForce.IOC);
    }

    /** Lets a limit order trade at once in full, or not at all. */
    public NewOrder fillOrKill() {
        return withLimitTerms(OrderType.LIMIT, TimeInForce.FOK);
    }

    private NewOrder withLimitTerms(final OrderType newType, final TimeInForce newTimeInForce) {
        if (type != OrderType.LIMIT || timeInForce != TimeInForce.GTC) {
            throw new IllegalArgumentException("call limit first, and then one of postOnly, immediateOrCancel and fillOrKill");
        }
        return new NewOrder(account, market, side, quantity, price, newType, newTimeInForce);
    }
}
