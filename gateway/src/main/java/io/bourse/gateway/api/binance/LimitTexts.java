package io.bourse.gateway.api.binance;

import io.bourse.gateway.transport.http.RateLimits;
import io.bourse.gateway.transport.limits.OrderCounts;
import io.bourse.gateway.transport.limits.RequestWeights;
import io.bourse.gateway.transport.request.Json;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Rate limits as this API describes them. */
final class LimitTexts {
    private LimitTexts() {
    }

    /** Converts the limits in the headers of a response to the format of the WebSocket API. */
    static List<Object> of(final Map<String, String> headers) {
        final List<Object> limits = new ArrayList<>();
        add(limits, headers.get(RateLimits.WEIGHT_HEADER), "REQUEST_WEIGHT", "MINUTE", 1, RequestWeights.WEIGHT_MAX);
        add(limits, headers.get(RateLimits.ORDERS_10S_HEADER), "ORDERS", "SECOND", 10, OrderCounts.MAX_10S);
        add(limits, headers.get(RateLimits.ORDERS_DAY_HEADER), "ORDERS", "DAY", 1, OrderCounts.MAX_DAY);
        return limits;
    }

    private static void add(
        final List<Object> limits, final String count, final String type, final String interval, final int number,
        final int max) {
        if (count != null) {
            final Map<String, Object> limit = limit(type, interval, number, max);
            limit.put("count", Integer.parseInt(count));
            limits.add(limit);
        }
    }

    /** A limit in the format of {@code exchangeInfo}. */
    static Map<String, Object> limit(final String type, final String interval, final int number, final int max) {
        return Json.object("rateLimitType", type, "interval", interval, "intervalNum", number, "limit", max);
    }
}
