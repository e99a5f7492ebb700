package io.bourse.client.perpetual;

import io.bourse.client.Instrument;
import io.bourse.schema.OrderPreviewReplyDecoder;
import io.bourse.schema.ResultCode;

/**
 * What the rules of margin say about an order that has not been sent. In a spot market, the balance decides: the cost is in the
 * asset that the order pays with, and for a quantity of 0 it is the most that an order can spend before a locked fee.
 *
 * @param code                  why the order or one of its fills would be refused; else OK
 * @param lotsMax               the largest quantity that would pass, with room for a small move of the price
 * @param cost                  the part of the available margin that the order would take, in minor units
 * @param liquidationMicroTicks of the position after the order, in millionths of a tick; 0 for none
 * @param fee                   of a spot order, in minor units of the quote or the base asset
 */
public record OrderPreview(ResultCode code, long lotsMax, long cost, long liquidationMicroTicks, long fee, boolean isFeeInQuote) {
    /** Reads a reply. */
    public static OrderPreview of(final OrderPreviewReplyDecoder reply) {
        return new OrderPreview(reply.resultCode(), reply.maxLots(), reply.cost(), reply.liquidationMicroTicks(), reply.fee(),
            reply.isFeeInQuote() == 1);
    }

    /** The liquidation price as a decimal. */
    public String liquidationPriceText(final Instrument instrument) {
        return Holding.priceText(instrument, liquidationMicroTicks);
    }
}
