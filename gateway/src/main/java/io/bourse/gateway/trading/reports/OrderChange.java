package io.bourse.gateway.trading.reports;

import io.bourse.schema.CloseReason;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.SelfTradePrevention;

/** What has happened to an order. An order by amount never has a remaining quantity. */
public sealed interface OrderChange {
    /** It has been entered. */
    record Accepted() implements OrderChange {
    }

    /** It has traded. */
    record Fill(
        long tradeId, long priceTicks, long lots, long quoteAmount, long fee, int feeAssetId, long remainingLots, boolean isMaker,
        boolean triggersProtection) implements OrderChange {
    }

    /** It has met an order of its own trade group, and has lost some lots instead of trading. */
    record Prevented(long matchId, SelfTradePrevention mode, long priceTicks, long lots, long remainingLots, boolean isMaker)
        implements OrderChange {
    }

    /** It has been amended, or has stopped being pending. */
    record Amended(
        String clientOrderId, long priceTicks, long quantityLots, long executedLots, long remainingLots, boolean keepsPriority)
        implements OrderChange {
    }

    /** Its stop has been triggered. */
    record Triggered(String clientOrderId, long stopPriceTicks, long lastPriceTicks) implements OrderChange {
    }

    /** It has ended without being filled. */
    record Closed(
        String clientOrderId, OrderStatus status, CloseReason reason, long priceTicks, long executedLots, long remainingLots)
        implements OrderChange {
    }
}
