package io.bourse.gateway.api.rest;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.cluster.NewOrder;
import io.bourse.client.cluster.OrderResult;
import io.bourse.client.cluster.Outcome;
import io.bourse.gateway.trading.orders.OrderForm;
import io.bourse.gateway.trading.reports.OrderState;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.request.OrMissing;
import io.bourse.gateway.transport.request.OrNull;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.schema.Pricing;
import io.bourse.schema.Side;

import java.util.List;
import java.util.concurrent.TimeUnit;

/** What a command has done to an order. */
final class OrderResponses {
    private OrderResponses() {
    }

    /** The response for a new order of a batch. */
    sealed interface OfEntry permits Entered, Refused {
    }

    /** The response for an amend of a batch. */
    sealed interface OfAmend permits Amended, Refused {
    }

    /** The response for a cancel of a batch. */
    sealed interface OfCancel permits Cancelled, Refused {
    }

    record Refused(String status, String code, String reason) implements OfEntry, OfAmend, OfCancel {
        static Refused of(final String status, final RequestError error) {
            return new Refused(status, error.code().name(), error.getMessage());
        }
    }

    record State(
        String status, String orderId, String userId, String market, String side, String orderStatus, String executedQuantity,
        String executedQuoteQuantity, String remainingQuantity, long timestamp, List<Fill> fills) {

        static State of(
            final String status, final HttpCall call, final Instrument instrument, final OrderState order,
            final List<Outcome.Fill> fills) {
            return new State(status, Long.toString(order.orderId()), call.principal().userId(), instrument.symbol(),
                order.side().name(), order.status().name(), instrument.quantityText(order.executedLots()),
                instrument.quoteText(order.executedQuote()), instrument.quantityText(order.remainingLots()),
                TimeUnit.NANOSECONDS.toMillis(order.updatedNs()),
                fills.stream().map(fill -> Fill.of(instrument, order.side(), fill)).toList());
        }
    }

    record Fill(long tradeId, String price, String quantity, String quoteQuantity, String fee, String feeAsset) {
        static Fill of(final Instrument instrument, final Side side, final Outcome.Fill fill) {
            final Asset feeAsset = instrument.feeAsset(fill.feeAssetId(), side == Side.BUY);
            return new Fill(fill.tradeId(), instrument.priceText(fill.priceTicks()), instrument.quantityText(fill.quantityLots()),
                instrument.quoteText(fill.quoteAmount()), feeAsset.amountText(fill.fee()), feeAsset.symbol());
        }
    }

    /** It has a price if the engine has chosen one. */
    record Entered(
        @JsonUnwrapped State state, @OrNull String clientOrderId, @OrMissing String price, String orderType,
        String timeInForce) implements OfEntry {

        static Entered of(final String status, final HttpCall call, final OrderForm form, final OrderResult result) {
            final OrderState order = OrderState.entered(form, result);
            final NewOrder terms = order.terms();
            final boolean isPriced = terms.entry().pricing() != Pricing.FIXED && result.priceTicks() != 0;
            return new Entered(State.of(status, call, form.instrument(), order, result.fills()),
                order.clientOrderId().isEmpty() ? null : order.clientOrderId(),
                isPriced ? form.instrument().priceText(order.priceTicks()) : null, terms.type().name(),
                terms.timeInForce().name());
        }
    }

    record Amended(@JsonUnwrapped State state, String price, String quantity) implements OfAmend {
    }

    record Replaced(@JsonUnwrapped Entered entered, String replacedOrderId) {
    }

    record Cancelled(
        String orderId, String status, @OrMissing String executedQuantity,
        @OrMissing String executedQuoteQuantity) implements OfCancel {
    }
}
