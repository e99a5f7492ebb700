package io.bourse.gateway.request;

import io.bourse.client.cluster.ClusterRequests.OrderPage;
import io.bourse.client.cluster.ClusterUnavailableException;
import io.bourse.client.cluster.Outcome;
import io.bourse.client.cluster.RequestDeadline;
import io.bourse.gateway.users.RefusedException;
import io.bourse.gateway.users.WrongMasterKeyException;
import io.bourse.marketdata.MarketDataException;
import io.bourse.schema.ResultCode;

import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Converts exceptions and result codes of the engine to the errors that clients receive. */
public final class RequestErrors {
    /** Detail of OUTCOME_UNKNOWN: the exchange's time in ms after which the request is no longer executed. */
    public static final String DEADLINE = "deadline";
    /** Detail of UNKNOWN_ORDER: the exchange's time in ms at which the order was looked up. */
    public static final String AS_OF = "as_of";

    private RequestErrors() {
    }

    /** Converts an exception; an unexpected one becomes INTERNAL without details. */
    public static RequestError of(final Throwable thrown) {
        Throwable cause = thrown;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException) && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return switch (cause) {
            case final RequestError error -> error;
            case final ClusterUnavailableException unavailable -> of(unavailable);
            case final RefusedException refused -> refused.refusal() == null ? of(refused.code())
                : Refusals.of(refused.refusal());
            case final WrongMasterKeyException wrong -> ServerCode.NOT_READY.error(wrong.getMessage());
            case final TimeoutException ignored -> ServerCode.OUTCOME_UNKNOWN.error(
                "There was no response in time; the request may have been carried out.");
            case final MarketDataException ignored -> ServerCode.MARKET_DATA_UNAVAILABLE.error(
                "The public data cannot be read at this moment.");
            default -> unexpected(cause);
        };
    }

    /** Converts a reject of the engine. */
    public static RequestError of(final ResultCode code) {
        final ErrorCode its = switch (code) {
            case STORAGE_LOW -> ServerCode.STORAGE_LOW;
            case OK, NULL_VAL -> TradingCode.SBE_UNKNOWN;
            default -> TradingCode.valueOf(code.name());
        };
        return its.error(reason(code));
    }

    private static RequestError unexpected(final Throwable cause) {
        return isOfDatabase(cause) ?
            ServerCode.DATABASE_UNAVAILABLE.error("PostgreSQL cannot be read at this moment.") :
            ServerCode.INTERNAL.error("Internal error; see the gateway log.");
    }

    private static boolean isOfDatabase(final Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException) {
                return true;
            }
        }
        return false;
    }

    /**
     * Checks that the cluster has executed a command.
     *
     * @throws RequestError if the command was rejected
     */
    public static void requireOk(final ResultCode code) {
        if (code != ResultCode.OK) {
            throw of(code);
        }
    }

    /**
     * Waits for the outcome of a command, at most until its deadline.
     *
     * @throws RequestError if the command was rejected
     * @throws CompletionException if there is no outcome
     */
    public static Outcome awaitOk(final CompletableFuture<Outcome> command) {
        final Outcome outcome = command.join();
        requireOk(outcome.code());
        return outcome;
    }

    private static RequestError of(final ClusterUnavailableException unavailable) {
        return switch (unavailable.reason()) {
            case BUSY -> ServerCode.BUSY.error("The gateway is busy; nothing was sent.");
            case NO_LEADER -> ServerCode.NO_LEADER.error(
                "The cluster has no leader that can take this request now; nothing was done.");
            case OUTCOME_UNKNOWN -> outcomeUnknown(unavailable.deadlineNs());
        };
    }

    /** Converts the failure of a request. If it has timed out, the error names the deadline of the commands that it has sent. */
    public static RequestError of(final Throwable thrown, final RequestDeadline deadline) {
        return thrown instanceof TimeoutException ? outcomeUnknown(deadline.sentNs()) : of(thrown);
    }

    private static RequestError outcomeUnknown(final long deadlineNs) {
        final String reason = "The outcome did not arrive in time; the request may have been carried out.";
        if (deadlineNs == RequestDeadline.NONE) {
            return ServerCode.OUTCOME_UNKNOWN.error(reason);
        }
        final long deadlineMs = TimeUnit.NANOSECONDS.toMillis(deadlineNs);
        return ServerCode.OUTCOME_UNKNOWN.error(reason + " It is not executed after the deadline " + deadlineMs + ".")
            .with(Map.of(DEADLINE, deadlineMs));
    }

    /** The error of a lookup that has found no order. It is final for requests whose deadline lies before its time. */
    public static RequestError asOf(final RequestError unknownOrder, final OrderPage lookup) {
        if (lookup.timestampNs() == 0) {
            return unknownOrder;
        }
        return unknownOrder.with(Map.of(AS_OF, TimeUnit.NANOSECONDS.toMillis(lookup.timestampNs())));
    }

    private static String reason(final ResultCode code) {
        return switch (code) {
            case NOT_AUTHORISED -> "This account may not do that.";
            case UNKNOWN_INSTRUMENT -> "There is no such market.";
            case INSTRUMENT_NOT_TRADING -> "The market does not accept this order in its current state.";
            case UNKNOWN_ACCOUNT -> "The account does not exist.";
            case ACCOUNT_BLOCKED -> "The account is blocked, or its verification level does not allow trading.";
            case INVALID_PRICE -> "The price is invalid for this kind of order.";
            case INVALID_QUANTITY -> "The quantity is invalid.";
            case QUANTITY_BELOW_MINIMUM -> "The quantity is below the market's minimum.";
            case QUANTITY_ABOVE_MAXIMUM -> "The quantity is above the market's maximum.";
            case PRICE_ABOVE_MAXIMUM -> "The price is above the market's maximum.";
            case NOTIONAL_BELOW_MINIMUM -> "Price times quantity is below the market's minimum.";
            case NOTIONAL_ABOVE_MAXIMUM -> "Price times quantity is above the market's maximum.";
            case DUPLICATE_CLIENT_ORDER_ID -> "Another open order of the account has this client order id.";
            case TOO_MANY_OPEN_ORDERS -> "The account has reached its limit of open orders.";
            case INSUFFICIENT_BALANCE -> "The available balance is too small.";
            case UNKNOWN_ORDER -> "There is no such open order.";
            case OVERFLOW -> "The numbers are too large.";
            case NO_REFERENCE_PRICE -> "The market has no last trade or price level from which this order could take its price.";
            case UNKNOWN_ASSET -> "There is no such asset.";
            case INVALID_AMOUNT -> "The amount is invalid.";
            case IDEMPOTENCY_MISMATCH -> "This id was already used for a different request.";
            case ALREADY_EXECUTED -> "The request with this id was carried out long ago. Nothing was done now.";
            case UNKNOWN_WITHDRAWAL -> "There is no such open withdrawal.";
            case DUPLICATE_SYMBOL -> "The symbol is taken.";
            case INVALID_DEFINITION -> "The definition is inconsistent.";
            case LIMIT_REACHED -> "A limit of the exchange is reached.";
            case INVALID_STATE -> "That is not possible in the present state.";
            case INVALID_STOP_PRICE -> "The stop price is invalid.";
            case WOULD_TRIGGER_IMMEDIATELY -> "The stop order would trigger immediately.";
            case INVALID_TRAILING_DELTA -> "The trailing delta is invalid.";
            case INVALID_DISPLAY_QUANTITY -> "The display quantity is invalid.";
            case INVALID_EXPIRY -> "The expiry is not in the future.";
            case INVALID_SELF_TRADE_PREVENTION -> "The self-trade prevention mode is invalid for this order.";
            case POST_ONLY_WOULD_CROSS -> "The order would trade at once, which a LIMIT_MAKER must not.";
            case PRICE_OUTSIDE_BAND -> "The price is too far from the reference price.";
            case SESSION_BLOCKED -> "The session is blocked.";
            case OPEN_NOTIONAL_ABOVE_LIMIT -> "The open orders of the account in this market would exceed its notional limit.";
            case ORDER_NOT_AMENDABLE ->
                "A stop that has not triggered, or an order that depends on others, cannot be amended.";
            case INVALID_ORDER_LIST -> "This combination of orders is invalid for the list type.";
            case NOT_ALLOWED_IN_AUCTION -> "An auction does not accept this type, time_in_force or pricing.";
            case INVALID_PRICING -> "The pricing or the peg_offset is invalid for this order.";
            case INVALID_MINIMUM_QUANTITY -> "A minimum_quantity needs a LIMIT IOC order of at least that quantity.";
            case ORDER_ALREADY_TRADED -> "The original order has already traded.";
            case PRICE_OFF_STEP -> "A price is not a multiple of the tick_size.";
            case QUANTITY_OFF_STEP -> "A quantity is not a multiple of the step_size.";
            case QUOTE_SET_DISABLED -> "The quote_set is disabled: set its protection first.";
            case WRONG_EXCHANGE_KIND -> "This exchange holds real money: only an operator can credit a deposit.";
            case UNFUNDED_REBATE ->
                "A rebate (negative maker_fee_ppm) must not exceed the lowest taker_fee_ppm of any fee tier of the market.";
            case QUOTE_CROSSED -> "The bid_price is not below the ask_price.";
            case INVALID_SETTING -> "A setting is out of its range.";
            case STORAGE_LOW -> "The exchange is short of storage and takes no new orders now; cancels go on.";
            case DEADLINE_EXCEEDED -> "The request reached the exchange after its deadline and was not executed. " +
                "Check your clock, and send it again with a later deadline.";
            case INVALID_TIMEOUT -> "The timeout is invalid.";
            case MARK_CLAMP_TOO_WIDE, INVALID_ORDER_FLAGS, NOT_ALLOWED_ON_PERPETUAL, INSUFFICIENT_MARGIN, REDUCE_ONLY_REJECTED,
                POSITION_ABOVE_BRACKET, INVALID_LEVERAGE, STALE_INDEX, IN_LIQUIDATION, POSITION_NOT_EMPTY, NO_ISOLATED_POSITION,
                INVALID_PRICE_TIME, FUND_IN_DEFICIT, TOO_MANY_POSITIONS, INVALID_BRACKETS -> reasonOfPerpetual(code);
            case MALFORMED, INVALID_SIDE, INVALID_ORDER_TYPE, INVALID_TIME_IN_FORCE, UNKNOWN_SESSION, OK, NULL_VAL, SBE_UNKNOWN ->
                "The engine rejected the request: " + code.name() + ".";
        };
    }

    private static String reasonOfPerpetual(final ResultCode code) {
        return switch (code) {
            case MARK_CLAMP_TOO_WIDE -> "Twice the clamp of the mark price, plus the distance of the fund's sales, must stay " +
                "below a quarter of the first maintenance rate.";
            case INVALID_ORDER_FLAGS ->
                "Reduce-only, close-position and a trigger on the mark price need a perpetual and a suitable order type.";
            case NOT_ALLOWED_ON_PERPETUAL -> "A perpetual has no order lists, icebergs or orders by amount, and some rules of " +
                "spot markets do not apply to it.";
            case INSUFFICIENT_MARGIN ->
                "The available margin is too small. Transfer money to the futures wallet, or ask for less.";
            case REDUCE_ONLY_REJECTED ->
                "There is no opposite position, or its reduce-only orders would exceed it or number more than 16.";
            case POSITION_ABOVE_BRACKET ->
                "The position and its orders would exceed the largest notional that this leverage allows.";
            case INVALID_LEVERAGE -> "The leverage must be a whole number from 1 to the maximum of the first bracket.";
            case STALE_INDEX -> "The index price is stale. Only cancels and reduce-only orders are accepted until it recovers.";
            case IN_LIQUIDATION -> "The account is being liquidated, and can only close positions or add margin.";
            case POSITION_NOT_EMPTY ->
                "The margin mode can change only while there is neither a position nor an open order in the market.";
            case NO_ISOLATED_POSITION -> "Margin can be added to or removed from an open isolated position only. " +
                "A market with the term isolated_only has no cross margin.";
            case INVALID_PRICE_TIME ->
                "The time of the observation is in the future, or not later than that of the previous one.";
            case FUND_IN_DEFICIT ->
                "A loss in this asset is not covered yet. Transfers out wait for its liquidation or for the operator.";
            case TOO_MANY_POSITIONS -> "An account can have positions or orders in 32 perpetuals, and settings in 64.";
            case INVALID_BRACKETS -> "Brackets must start at 0 with rising floors and rates, falling leverage, whole " +
                "deductions, and rates below 1 / leverage.";
            default -> throw new IllegalArgumentException("code=" + code);
        };
    }
}
