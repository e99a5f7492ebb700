package io.bourse.embedded;

import io.bourse.engine.OrderStatus;
import io.bourse.engine.RejectReason;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * What has become of an order in its own matching, before any stop that it has triggered.
 *
 * @param orderId   0 if it was rejected
 * @param trades    all trades of the call, also those of the orders that it has triggered
 * @param rejection why nothing has changed
 */
public record OrderResult(
    long orderId, OrderStatus status, BigDecimal filledQuantity, List<Trade> trades, Optional<RejectReason> rejection) {
}
