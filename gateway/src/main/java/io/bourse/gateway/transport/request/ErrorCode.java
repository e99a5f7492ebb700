package io.bourse.gateway.transport.request;

import java.util.Map;

/**
 * Why a request is rejected. Programs depend on the names, so they never change. A few names occur in two groups, where they have
 * different meanings. Each constant declares how every protocol reports it.
 */
public sealed interface ErrorCode permits TradingCode, RequestCode, AccessCode, AccountCode, RateCode, ServerCode, FuturesCode {
    /** The code as clients see it. */
    String name();

    /** Its HTTP status, and its codes in the Binance API and in FIX. */
    WireCodes wireCodes();

    /** The rejection with this code and a sentence for people. */
    default RequestError error(final String reason) {
        return new RequestError(this, reason, 0, Map.of());
    }

    /**
     * The rejection of a term of an order.
     *
     * @param sentence has {@code %s} for the name of the field, and another one for the limit
     * @param limit    the bound or the other {@link OrderField} with which the value conflicts; null for none
     */
    default OrderError error(final String sentence, final OrderField field, final Object limit) {
        return new OrderError(this, sentence, field, limit);
    }
}
