package io.bourse.embedded;

import io.bourse.engine.book.Side;

import java.math.BigDecimal;

/**
 * A trade between an order that was resting and one that has arrived, or between two orders of an auction.
 *
 * @param id     counts the trades of the market
 * @param amount the price times the quantity
 */
public record Trade(long id, String market, BigDecimal price, BigDecimal quantity, BigDecimal amount, Party maker, Party taker)
    implements Event {
    /** One side of a trade. A negative fee is a rebate. */
    public record Party(String account, long orderId, Side side, BigDecimal fee, String feeAsset) {
    }
}
