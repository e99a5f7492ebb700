package io.bourse.gateway.transport.http;

import io.bourse.gateway.transport.identity.Principal;
import io.bourse.gateway.transport.limits.OrderCounts;
import io.bourse.gateway.transport.limits.RequestWeights;

import java.util.function.Supplier;

/** The rate limits of an API over HTTP: request weight per address, and orders per account. */
public record RateLimits(RequestWeights weights, OrderCounts orders) {
    /** Header with the weight that the client has used. */
    public static final String WEIGHT_HEADER = "X-MBX-USED-WEIGHT-1M";
    /** Header with the orders of the account in these 10 s. */
    public static final String ORDERS_10S_HEADER = "X-MBX-ORDER-COUNT-10S";
    /** Header with the orders of the account on this day. */
    public static final String ORDERS_DAY_HEADER = "X-MBX-ORDER-COUNT-1D";

    /** Creates limits that follow the system clock. */
    public RateLimits(final int weightPerMinute, final int ordersPer10Seconds) {
        this(new RequestWeights(weightPerMinute, System::currentTimeMillis),
            new OrderCounts(ordersPer10Seconds, System::currentTimeMillis));
    }

    /** Limits that no client reaches. */
    public static RateLimits none() {
        return new RateLimits(Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    /**
     * Counts the orders of a request, responds to it, and adds the counts to the response.
     *
     * @throws RequestError 429 if there are too many
     */
    public HttpResponse counting(final Principal caller, final int orderCount, final Supplier<HttpResponse> responding) {
        orders.add(caller.user().masterAccountId(), orderCount);
        return withCounts(responding.get(), caller);
    }

    /** Adds the caller's counts of orders to the headers of a response. */
    public HttpResponse withCounts(final HttpResponse response, final Principal caller) {
        final long accountId = caller.user().masterAccountId();
        return response.with(ORDERS_10S_HEADER, Integer.toString(orders.of10Seconds(accountId)))
            .with(ORDERS_DAY_HEADER, Integer.toString(orders.ofDay(accountId)));
    }
}
