package io.bourse.embedded;

import io.bourse.engine.OrderRules;
import io.bourse.engine.OrderType;
import io.bourse.engine.SelfTradePrevention;
import io.bourse.engine.TimeInForce;
import io.bourse.engine.book.Side;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Objects;

/**
 * An order that is yet to be placed. It is a market order until it gets a limit or a trigger. Each method returns a copy that
 * keeps all other terms, or throws an {@link IllegalArgumentException} if they contradict the new one.
 *
 * @param quantity null for an order by amount
 * @param price    null for an order without a limit
 */
public record NewOrder(
    String account, String market, Side side, BigDecimal quantity, BigDecimal price, OrderType type, TimeInForce timeInForce,
    Terms terms) {
    /**
     * What a plain order does not have. Each is null unless it was set.
     *
     * @param amount   in the quote asset, in place of a quantity
     * @param trailing a part of the price, such as 0.02
     */
    public record Terms(
        BigDecimal amount, BigDecimal stopPrice, BigDecimal trailing, BigDecimal displayQuantity, BigDecimal minimumQuantity,
        Instant expiry, SelfTradePrevention prevention) {
        static final Terms NONE = new Terms(null, null, null, null, null, null, null);
    }

    /** An order without further terms. */
    public NewOrder(
        final String account, final String market, final Side side, final BigDecimal quantity, final BigDecimal price,
        final OrderType type, final TimeInForce timeInForce) {
        this(account, market, side, quantity, price, type, timeInForce, Terms.NONE);
    }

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

    /** A market order that spends or receives at most an amount of the quote asset. */
    public static NewOrder byAmount(final String account, final String market, final Side side, final String amount) {
        return new NewOrder(account, market, side, null, null, OrderType.MARKET, TimeInForce.IOC,
            new Terms(Decimals.parse("amount", amount), null, null, null, null, null, null));
    }

    /** Sets or changes the limit. The order then rests until it is cancelled, unless another term says otherwise. */
    public NewOrder limit(final String limit) {
        return limit(Decimals.parse("price", limit));
    }

    /** The same with a number. */
    public NewOrder limit(final BigDecimal limit) {
        final OrderType limited = switch (type) {
            case MARKET -> OrderType.LIMIT;
            case STOP_LOSS -> OrderType.STOP_LOSS_LIMIT;
            case TAKE_PROFIT -> OrderType.TAKE_PROFIT_LIMIT;
            default -> type;
        };
        return new NewOrder(account, market, side, quantity, limit, limited, timeInForceOfWaiting(), terms);
    }

    /** Lets a limit order be rejected instead of trading at once. */
    public NewOrder postOnly() {
        require(price != null, "call limit first, and then postOnly");
        require(!isStop(), "a stop cannot be post-only: leave out postOnly or the trigger");
        require(!isImmediate(), "a post-only order never trades at once: leave out postOnly, or ", timeInForce);
        return with(OrderType.LIMIT_MAKER, timeInForce, terms);
    }

    /** Lets the rest of a limit order expire. */
    public NewOrder immediateOrCancel() {
        return immediate(TimeInForce.IOC);
    }

    /** Lets a limit order trade at once in full, or not at all. */
    public NewOrder fillOrKill() {
        return immediate(TimeInForce.FOK);
    }

    /** Lets the order expire when {@link Exchange#advanceTime} reaches a time (GTD). */
    public NewOrder goodTill(final Instant expiry) {
        return expiring(TimeInForce.GTD, new Terms(terms.amount, terms.stopPrice, terms.trailing, terms.displayQuantity,
            terms.minimumQuantity, Objects.requireNonNull(expiry, "expiry"), terms.prevention));
    }

    /** Lets the order expire when its market is closed. */
    public NewOrder day() {
        return expiring(TimeInForce.DAY, terms);
    }

    /** Lets a sale wait until the last price falls to this one, and a purchase until it rises to it. */
    public NewOrder stopLoss(final String stopPrice) {
        return stop(price == null ? OrderType.STOP_LOSS : OrderType.STOP_LOSS_LIMIT, stopPrice);
    }

    /** Lets a sale wait until the last price rises to this one, and a purchase until it falls to it. */
    public NewOrder takeProfit(final String stopPrice) {
        return stop(price == null ? OrderType.TAKE_PROFIT : OrderType.TAKE_PROFIT_LIMIT, stopPrice);
    }

    /**
     * Lets the order wait until the price has moved back from its best by a part such as 0.02. With {@link #stopLoss} or
     * {@link #takeProfit}, it begins to trail at their price.
     */
    public NewOrder trailing(final String part) {
        final OrderType plainStop = price == null ? OrderType.STOP_LOSS : OrderType.STOP_LOSS_LIMIT;
        return triggered(isStop() ? type : plainStop, terms.stopPrice, Decimals.parse("trailing distance", part));
    }

    /** Shows only this much of a limit order at a time. */
    public NewOrder iceberg(final String displayQuantity) {
        require(price != null, "call limit first, and then iceberg");
        require(!isImmediate(), "an iceberg must rest in the book: leave out iceberg, or ", timeInForce);
        return with(type, timeInForce, new Terms(terms.amount, terms.stopPrice, terms.trailing,
            Decimals.parse("display quantity", displayQuantity), terms.minimumQuantity, terms.expiry, terms.prevention));
    }

    /** Lets an immediate-or-cancel order trade only if it gets at least this much. */
    public NewOrder minimumQuantity(final String minimum) {
        require(type == OrderType.LIMIT && timeInForce == TimeInForce.IOC,
            "minimumQuantity is for an order without a trigger: call limit and immediateOrCancel first");
        return with(type, timeInForce, new Terms(terms.amount, terms.stopPrice, terms.trailing, terms.displayQuantity,
            Decimals.parse("minimum quantity", minimum), terms.expiry, terms.prevention));
    }

    /** Says what happens in place of a trade with a resting order of the same account. */
    public NewOrder selfTradePrevention(final SelfTradePrevention mode) {
        require(terms.amount == null || OrderRules.allowsAmount(mode.code()),
            "an order by amount has no quantity for DECREMENT: use EXPIRE_TAKER, or give it a quantity");
        return with(type, timeInForce, new Terms(terms.amount, terms.stopPrice, terms.trailing, terms.displayQuantity,
            terms.minimumQuantity, terms.expiry, mode));
    }

    boolean isStop() {
        return OrderRules.isStop(type.code());
    }

    private boolean isImmediate() {
        return timeInForce == TimeInForce.IOC || timeInForce == TimeInForce.FOK;
    }

    private NewOrder immediate(final TimeInForce wanted) {
        require(price != null, "call limit first, and then ", wanted);
        require(type != OrderType.LIMIT_MAKER, "a post-only order never trades at once: leave out postOnly, or ", wanted);
        require(terms.displayQuantity == null, "an iceberg must rest in the book: leave out iceberg, or ", wanted);
        return lasting(wanted, terms);
    }

    private NewOrder expiring(final TimeInForce wanted, final Terms newTerms) {
        require(type != OrderType.MARKET, "a market order never waits: call limit or a trigger first, then ", wanted);
        return lasting(wanted, newTerms);
    }

    private NewOrder lasting(final TimeInForce wanted, final Terms newTerms) {
        if (timeInForce != TimeInForce.GTC && timeInForce != wanted) {
            throw new IllegalArgumentException(
                "an order has one time in force: leave out " + method(timeInForce) + " or " + method(wanted));
        }
        return with(type, wanted, newTerms);
    }

    private NewOrder stop(final OrderType wanted, final String stopPrice) {
        require(terms.stopPrice == null || type == wanted,
            "an order has one trigger: for stopLoss and takeProfit, place two orders with OrderList.oco");
        return triggered(wanted, Decimals.parse("stop price", stopPrice), terms.trailing);
    }

    private NewOrder triggered(final OrderType wanted, final BigDecimal stopPrice, final BigDecimal trailing) {
        require(type != OrderType.LIMIT_MAKER, "a stop cannot be post-only: leave out postOnly or the trigger");
        require(terms.minimumQuantity == null, "a stop has no minimum quantity: leave out minimumQuantity or the trigger");
        return with(wanted, timeInForceOfWaiting(), new Terms(terms.amount, stopPrice, trailing, terms.displayQuantity,
            terms.minimumQuantity, terms.expiry, terms.prevention));
    }

    /** Nobody has asked for the IOC of a market order, so it ends with the first limit or trigger. */
    private TimeInForce timeInForceOfWaiting() {
        require(terms.amount == null, "an order by amount is a market order: use buy or sell for a limit or a trigger");
        return type == OrderType.MARKET ? TimeInForce.GTC : timeInForce;
    }

    private NewOrder with(final OrderType newType, final TimeInForce newTimeInForce, final Terms newTerms) {
        return new NewOrder(account, market, side, quantity, price, newType, newTimeInForce, newTerms);
    }

    private static String method(final TimeInForce timeInForce) {
        return switch (timeInForce) {
            case GTC -> "limit";
            case IOC -> "immediateOrCancel";
            case FOK -> "fillOrKill";
            case GTD -> "goodTill";
            case DAY -> "day";
        };
    }

    /** The message ends with the method of a time in force, and is only built when it is needed. */
    private static void require(final boolean holds, final String otherwise, final TimeInForce named) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise + method(named));
        }
    }

    static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
