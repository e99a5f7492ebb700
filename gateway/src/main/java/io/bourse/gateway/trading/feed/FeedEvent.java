package io.bourse.gateway.trading.feed;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.gateway.transport.request.OrMissing;

/** An event of the feed, with symbols and decimals. Each stands for exactly one event of the recorded stream. */
public sealed interface FeedEvent {
    /** The kinds of events. */
    enum Type { ACCOUNT, ORDER, TRADE, FILL, PREVENTED_MATCH, LEDGER, PAYMENT, POSITION }

    /** What has happened to an order. Its trades are events of their own. */
    enum OrderChange { ACCEPTED, AMENDED, TRIGGERED, CANCELLED, EXPIRED }

    /** The steps of payments. */
    enum PaymentStep { DEPOSIT, WITHDRAWAL_REQUESTED, WITHDRAWAL_SETTLED, WITHDRAWAL_REJECTED, TRANSFER }

    /** What every event begins with. */
    record Head(Type eventType, String cursor, long eventSequence, long timestamp) {
    }

    record Account(@JsonUnwrapped Head head, long accountId, String userId, @OrMissing Long masterAccountId)
        implements FeedEvent {
    }

    record Order(
        @JsonUnwrapped Head head, OrderChange orderChange, @JsonUnwrapped OrderName order, @OrMissing String price,
        @OrMissing String quantity, @OrMissing String executedQuantity, @OrMissing String remainingQuantity,
        @OrMissing String closeReason, @JsonUnwrapped Terms terms) implements FeedEvent {
    }

    record OrderName(long accountId, String market, String orderId, @OrMissing String clientOrderId, String side) {
    }

    /** The terms that only an accepted order shows. */
    record Terms(
        @OrMissing String orderType, @OrMissing String timeInForce, @OrMissing String quoteQuantity, @OrMissing String stopPrice,
        @OrMissing Long trailingDelta, @OrMissing String displayQuantity, @OrMissing Long expireTime,
        @OrMissing String orderListId, @OrMissing String forcedBy) {
    }

    record Trade(
        @JsonUnwrapped Head head, String market, long tradeId, String price, String quantity, String quoteQuantity, Party maker,
        Party taker) implements FeedEvent {
    }

    record Party(
        long accountId, String orderId, String side, @OrMissing String fee, @OrMissing String feeAsset,
        @OrMissing String preventedQuantity, String remainingQuantity) {
    }

    /** One order is filled outside the book, by a takeover, a deleveraging or a settlement. */
    record Fill(
        @JsonUnwrapped Head head, @JsonUnwrapped OrderName order, long tradeId, String price, String quantity,
        String quoteQuantity) implements FeedEvent {
    }

    record PreventedMatch(@JsonUnwrapped Head head, String market, String price, Party maker, Party taker) implements FeedEvent {
    }

    record Ledger(
        @JsonUnwrapped Head head, long accountId, String asset, String cause, @OrMissing String causeId, @OrMissing String market,
        String availableChange, String lockedChange, String available, String locked) implements FeedEvent {
    }

    record Payment(
        @JsonUnwrapped Head head, PaymentStep paymentStep, long accountId, String asset, String quantity,
        @OrMissing String withdrawalId, @OrMissing Long toAccountId) implements FeedEvent {
    }

    record Position(
        @JsonUnwrapped Head head, long accountId, String asset, String cause, @OrMissing String causeId,
        @OrMissing String orderId, String amount, String fee, String walletBalance, @JsonUnwrapped Holding holding)
        implements FeedEvent {
    }

    /** The position after an entry of the futures ledger. A transfer has none. */
    record Holding(
        @OrMissing String market, @OrMissing String quantityChange, @OrMissing String price, @OrMissing String positionQuantity,
        @OrMissing String positionCost, @OrMissing String isolatedBalance, @OrMissing Integer leverage) {
    }
}
