package io.bourse.derivatives;

import io.bourse.engine.RejectReason;
import io.bourse.engine.book.Side;

/**
 * What the rules of margin say about an order that has not been sent.
 *
 * @param refusal               why the order or one of its fills would be refused; null if neither would
 * @param lotsMax               the largest quantity that would pass, with room for a small move of the price
 * @param cost                  the part of the available margin that the order would take, in minor units
 * @param liquidationMicroTicks of the position after the order; 0 for none
 */
public record OrderPreview(RejectReason refusal, long lotsMax, long cost, long liquidationMicroTicks) {
    /** An order that may be sent. A price that it does not have is 0. */
    public record Draft(int instrumentId, Side side, long priceTicks, long stopTicks, long lots, boolean isReduceOnly) {
    }
}
