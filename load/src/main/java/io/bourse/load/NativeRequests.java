package io.bourse.load;

import io.bourse.client.Instrument;
import io.bourse.client.rest.RestClient;
import tools.jackson.databind.JsonNode;

/** Orders and cancels of {@code /api/v1}. Unsigned ones name the user, which only a demo on the loopback address accepts. */
public record NativeRequests(LoadMarket market, RestClient[] users, boolean isSigned) implements RestRequests {
    private static final String PATH = "/api/v1/order";

    @Override
    public String message(final LoadRequest request, final long requestId) {
        final RestClient user = users[request.account];
        final String method = request.orderId == 0 ? "POST" : "DELETE";
        // The user_id of a signed request is ignored. Here it gives equal orders of one millisecond different signatures.
        final String body = "{\"user_id\":\"" + (isSigned ? Long.toString(requestId) : user.userId()) + "\"," +
            (request.orderId == 0 ? terms(request) : "\"order_id\":\"" + request.orderId + "\"}");
        return RestLoadClient.head(method, PATH) + (isSigned ? signature(user, method, PATH, body) : "") +
            "Content-Type: application/json\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
    }

    /** The header lines that authenticate a request which is sent now. */
    public static String signature(final RestClient user, final String method, final String target, final String body) {
        final long nowMs = System.currentTimeMillis();
        return "X-API-KEY: " + user.apiKey() + "\r\nX-TIMESTAMP: " + nowMs + "\r\nX-SIGNATURE: " +
            RestClient.sign(user.apiSecret(), nowMs + "\n" + method + "\n" + target + "\n" + body) + "\r\n";
    }

    @Override
    public long restingOrderId(final String body) {
        final JsonNode order = RestClient.JSON.readTree(body);
        return isResting(order.path("order_status")) ? order.path("order_id").asLong() : 0;
    }

    static boolean isResting(final JsonNode status) {
        return status.asString().equals("NEW") || status.asString().equals("PARTIALLY_FILLED");
    }

    private String terms(final LoadRequest request) {
        final Instrument instrument = market.instrument();
        return "\"market\":\"" + instrument.symbol() + "\",\"side\":\"" + request.side + "\",\"time_in_force\":\"" +
            (request.isImmediate ? "IOC" : "GTC") + "\",\"price\":\"" + instrument.priceText(request.priceTicks) +
            "\",\"quantity\":\"" + instrument.quantityText(request.quantityLots) + "\"}";
    }
}
