package io.bourse.embedded;

import io.bourse.engine.OrderType;
import io.bourse.engine.TimeInForce;
import io.bourse.engine.book.Side;

import java.math.BigDecimal;
import java.time.Instant;

/**
 * An accepted order at one moment. A term that it does not have is null.
 *
 * @param listId       the same for all orders of a list; 0 for a single order
 * @param quantity     0 for a purchase by amount
 * @param openQuantity what can still trade; in the event of its end, what has ended
 * @param stopPrice    of a trailing stop, the present one
 * @param isWaiting    whether it waits for its trigger, or for the working order of its list
 */
public record OrderState(
    long orderId, long listId, String account, String market, Side side, OrderType type, TimeInForce timeInForce,
    BigDecimal price, BigDecimal quantity, BigDecimal filledQuantity, BigDecimal openQuantity, BigDecimal stopPrice,
    BigDecimal trailing, BigDecimal displayQuantity, Instant expiry, boolean isWaiting) {
}
