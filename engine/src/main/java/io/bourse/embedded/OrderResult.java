package io.bourse.embedded;

import io.bourse.engine.OrderStatus;
import io.bourse.engine.RejectReason;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * What has become of an order.
 *
 * @param orderId   0 if it was rejected
 * @param rejection why nothing has changed
 */
public record OrderResult(
    long orderId, OrderStatus status, BigDecimal filledQuantity, List<Trade> trades, Optional<RejectReason> rejection) {
}
