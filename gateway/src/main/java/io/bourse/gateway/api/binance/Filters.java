package io.bourse.gateway.api.binance;

import io.bourse.client.Instrument;
import io.bourse.client.InstrumentRule;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.NewOrder;
import io.bourse.gateway.trading.orders.OrderForm;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.schema.OrderType;
import io.bourse.schema.ResultCode;
import io.bourse.schema.Side;
import io.bourse.wire.OrderFlag;

import java.math.BigDecimal;

/** Checks an order against the filters of its market without sending it. {@link OrderForm} has checked the others. */
final class Filters {
    private Filters() {
    }

    /** Throws the error with which the engine would reject the order. Blocks for a market that has a price band. */
    static void check(final ClusterRequests cluster, final OrderForm form) {
        final Instrument instrument = form.instrument();
        final NewOrder order = form.order();
        final long highestTicks = Math.max(order.priceTicks(), order.stopPriceTicks());
        require(highestTicks <= instrument.maxPriceTicks(), ResultCode.PRICE_ABOVE_MAXIMUM);
        require(order.priceTicks() % instrument.priceStepTicks() == 0, ResultCode.PRICE_OFF_STEP);
        require(order.stopPriceTicks() % instrument.priceStepTicks() == 0, ResultCode.PRICE_OFF_STEP);
        require(order.quantityLots() % instrument.quantityStepLots() == 0, ResultCode.QUANTITY_OFF_STEP);
        final BigDecimal notional = notional(form);
        if (notional.signum() != 0) {
            final long minimum = order.flags().contains(OrderFlag.REDUCE_ONLY) ? 0 : instrument.minNotional();
            require(notional.compareTo(quote(instrument, minimum)) >= 0, ResultCode.NOTIONAL_BELOW_MINIMUM);
            require(notional.compareTo(quote(instrument, instrument.maxNotional())) <= 0, ResultCode.NOTIONAL_ABOVE_MAXIMUM);
        }
        final boolean isLimit = order.type() == OrderType.LIMIT || order.type() == OrderType.LIMIT_MAKER;
        if (isLimit && order.priceTicks() != 0 && instrument.rules().get(InstrumentRule.PRICE_BAND_BASIS_POINTS) != 0) {
            final ResultCode code = cluster.checkPrice(instrument.instrumentId(), order.priceTicks()).join();
            if (code != ResultCode.PRICE_OUTSIDE_BAND || !isExemptFromBand(cluster, form)) {
                RequestErrors.requireOk(code);
            }
        }
    }

    /** The query has no side, but the band of a perpetual bounds only buys above the mark price and sells below it. */
    private static boolean isExemptFromBand(final ClusterRequests cluster, final OrderForm form) {
        if (!form.instrument().isPerpetual()) {
            return false;
        }
        final long markTicks = cluster.perpetuals().market(form.instrument().instrumentId()).join().mark().markTicks();
        return form.side() == Side.BUY ? form.order().priceTicks() <= markTicks : form.order().priceTicks() >= markTicks;
    }

    /** 0 if it depends on the market. */
    private static BigDecimal notional(final OrderForm form) {
        final Instrument instrument = form.instrument();
        final NewOrder order = form.order();
        if (form.side() == Side.BUY && order.quoteAmount() != 0) {
            return quote(instrument, order.quoteAmount());
        }
        final long priceTicks = order.priceTicks() == 0 ? order.stopPriceTicks() : order.priceTicks();
        return new BigDecimal(instrument.priceText(priceTicks))
            .multiply(new BigDecimal(instrument.quantityText(order.quantityLots())));
    }

    private static BigDecimal quote(final Instrument instrument, final long units) {
        return new BigDecimal(instrument.quoteText(units));
    }

    private static void require(final boolean isMet, final ResultCode otherwise) {
        if (!isMet) {
            throw RequestErrors.of(otherwise);
        }
    }
}
