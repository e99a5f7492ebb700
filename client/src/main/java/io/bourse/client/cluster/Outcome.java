package io.bourse.client.cluster;

import io.bourse.schema.ExchangeKind;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.ResultCode;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.Side;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The outcome of a command as executed by the engine.
 *
 * @param code          OK or the reject code of the engine
 * @param subjectId     id of the order, account, withdrawal, asset or instrument; 0 if none was created
 * @param status        status of the order; null if the command does not refer to an order
 * @param executedLots  executed quantity of the order so far
 * @param executedQuote executed amount of the order so far, in quote minor units
 * @param remainingLots open quantity of the order
 * @param count         number of orders cancelled by a mass cancel
 * @param available     balance after a deposit or withdrawal
 * @param locked        balance after a deposit or withdrawal
 * @param timestampNs   engine time of the command
 * @param eventSequence sequence of the command's last event; readers of the event stream can wait for it
 * @param fills         fills of this command as taker, in order
 * @param priceTicks    limit of the order if this command has entered it; else 0
 * @param rejectedQuotes sides of a mass quote that were rejected
 * @param changes       orders that this command has amended or cancelled, in order; also those of other accounts
 * @param selfTradePrevention mode of the order if this command has entered it; else null
 */
public record Outcome(
    ResultCode code,
    long subjectId,
    OrderStatus status,
    long executedLots,
    long executedQuote,
    long remainingLots,
    int count,
    long available,
    long locked,
    long timestampNs,
    long eventSequence,
    List<Fill> fills,
    long priceTicks,
    List<RejectedQuote> rejectedQuotes,
    List<Change> changes,
    SelfTradePrevention selfTradePrevention) {

    /**
     * An order at the time when it was amended or cancelled.
     *
     * @param orderId      its id
     * @param accountId    its owner
     * @param instrumentId its market
     * @param priceTicks   its limit
     * @param quantityLots its total quantity
     * @param executedLots the executed part of it
     * @param isCancelled  false if it was amended
     * @param clientOrderId its present one; empty for none
     */
    public record Change(
        long orderId, long accountId, int instrumentId, long priceTicks, long quantityLots, long executedLots,
        boolean isCancelled, String clientOrderId) {
    }

    /**
     * One trade of the command.
     *
     * @param tradeId      trade id, unique per instrument
     * @param priceTicks   price of the maker
     * @param quantityLots traded quantity
     * @param quoteAmount  price x quantity, in quote minor units
     * @param fee          fee of the taker, in minor units
     * @param feeAssetId   asset of the fee
     */
    public record Fill(long tradeId, long priceTicks, long quantityLots, long quoteAmount, long fee, int feeAssetId) {
    }

    /** A side of a quote that was rejected. Its previous order is cancelled. */
    public record RejectedQuote(int instrumentId, Side side, ResultCode reason) {
    }

    /** The result of a request about one order. For a new list it describes the first order. */
    public OrderResult order() {
        return new OrderResult(subjectId, status, executedLots, executedQuote, remainingLots, timestampNs, fills, priceTicks,
            selfTradePrevention);
    }

    /** The order of an earlier attempt, if this one was rejected as its retry. */
    public OptionalLong retriedOrderId() {
        return code == ResultCode.DUPLICATE_CLIENT_ORDER_ID && subjectId != 0 ? OptionalLong.of(subjectId) : OptionalLong.empty();
    }

    /** The result of a request to replace an order. */
    public ReplaceResult replacement() {
        if (isOk()) {
            return new ReplaceResult.Replaced(order(), changes);
        }
        return count > 0 ? new ReplaceResult.CancelledOnly(code, changes) : new ReplaceResult.Rejected(code);
    }

    /** The number of orders that a mass cancel, a block or the cancel of a list has ended. */
    public int cancelledCount() {
        return count;
    }

    /** The market that a command has defined or changed. */
    public int instrumentId() {
        return (int) subjectId;
    }

    /** The lowest maximum price that a market may have, after a change was rejected with PRICE_ABOVE_MAXIMUM. */
    public long lowestMaxPriceTicks() {
        return subjectId;
    }

    /** The kind that the exchange has after a declaration. */
    public ExchangeKind exchangeKind() {
        return ExchangeKind.get((short) subjectId);
    }

    /** Whether the command was executed. */
    public boolean isOk() {
        return code == ResultCode.OK;
    }

    /** The first change of the order that the command names; empty if it was neither amended nor cancelled. */
    public Optional<Change> change() {
        return changes.stream().filter(change -> change.orderId() == subjectId).findFirst();
    }
}
