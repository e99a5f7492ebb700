package io.bourse.gateway.api.rest;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.NewOrder;
import io.bourse.gateway.trading.reports.OrderState;
import io.bourse.gateway.transport.identity.Principal;
import io.bourse.gateway.transport.request.OrMissing;
import io.bourse.gateway.transport.request.OrNull;
import io.bourse.persistence.query.History;
import io.bourse.schema.SelfTradePrevention;

import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/**
 * An order in responses, with the same fields whether it comes from the engine or from PostgreSQL.
 *
 * @param quoteQuantity only from PostgreSQL, like {@code closeReason}
 * @param isPending     only from the engine, for an order of a list
 */
public record ShownOrder(
    String orderId, @OrNull String clientOrderId, String userId, String market, long timestamp, String side, String orderType,
    String timeInForce, String orderStatus, @OrMissing String closeReason, @JsonUnwrapped Amounts amounts,
    @OrMissing String quoteQuantity, @JsonUnwrapped Terms terms, @OrMissing Boolean isPending, long updated) {

    static ShownOrder of(final Principal principal, final Instrument instrument, final ClusterRequests.OpenOrder order) {
        return of(principal, instrument, OrderState.of(order), null, order.orderListId() == 0 ? null : order.isPending());
    }

    public static ShownOrder of(final Principal principal, final Instrument instrument, final History.OrderRow order) {
        return of(principal, instrument, OrderState.of(order), textOrNull(order.closeReason()), null);
    }

    private static ShownOrder of(
        final Principal principal, final Instrument instrument, final OrderState order, final String closeReason,
        final Boolean isPending) {
        final NewOrder terms = order.terms();
        return new ShownOrder(Long.toString(order.orderId()), textOrNull(order.clientOrderId()), principal.userId(),
            instrument.symbol(), TimeUnit.NANOSECONDS.toMillis(order.entry().timestampNs()), order.side().name(),
            terms.type().name(), terms.timeInForce().name(), order.status().name(), closeReason, Amounts.of(instrument, order),
            unlessZero(terms.quoteAmount(), instrument::quoteText), Terms.of(instrument, order), isPending,
            TimeUnit.NANOSECONDS.toMillis(order.updatedNs()));
    }

    private static String textOrNull(final String text) {
        return text == null || text.isEmpty() ? null : text;
    }

    private static <T> T unlessZero(final long value, final LongFunction<T> shown) {
        return value == 0 ? null : shown.apply(value);
    }

    /** The filled quantities are the executed ones, under the names of release 0.4.0. */
    record Amounts(
        String price, String quantity, String executedQuantity, String executedQuoteQuantity, String remainingQuantity,
        String filledQuantity, String filledQuoteQuantity) {

        static Amounts of(final Instrument instrument, final OrderState order) {
            final String executed = instrument.quantityText(order.executedLots());
            final String quote = instrument.quoteText(order.executedQuote());
            return new Amounts(instrument.priceText(order.priceTicks()), instrument.quantityText(order.quantityLots()), executed,
                quote, instrument.quantityText(order.hasEnded() ? 0 : order.remainingLots()), executed, quote);
        }
    }

    /** The optional terms that an order has. */
    record Terms(
        @OrMissing String stopPrice, @OrMissing Long trailingDelta, @OrMissing Long triggered, @OrMissing String displayQuantity,
        @OrMissing Long expireTime, @OrMissing String stpMode, @OrMissing String preventedQuantity,
        @OrMissing String orderListId, @JsonUnwrapped DeclaredTerms declared) {

        static Terms of(final Instrument instrument, final OrderState order) {
            final NewOrder terms = order.terms();
            return new Terms(unlessZero(terms.stopPriceTicks(), instrument::priceText),
                unlessZero(terms.trailingDeltaBasisPoints(), Long::valueOf),
                unlessZero(order.triggeredNs(), TimeUnit.NANOSECONDS::toMillis),
                unlessZero(terms.displayLots(), instrument::quantityText),
                unlessZero(terms.expireTimeNs(), TimeUnit.NANOSECONDS::toMillis),
                terms.selfTradePrevention() == SelfTradePrevention.NONE ? null : terms.selfTradePrevention().name(),
                unlessZero(order.preventedLots(), instrument::quantityText),
                unlessZero(order.entry().orderListId(), Long::toString), new DeclaredTerms(terms.labels(), terms.flags()));
        }
    }
}
