package io.bourse.load;

import io.bourse.client.Instrument;
import io.bourse.client.rest.RestClient;
import tools.jackson.databind.JsonNode;

/** Signed orders and cancels of {@code /api/v3} and of its WebSocket API. */
public record BinanceRequests(LoadMarket market, RestClient[] users) implements RestRequests {
    @Override
    public String message(final LoadRequest request, final long requestId) {
        final RestClient user = users[request.account];
        final String target = "/api/v3/order?" + signed(user, parameters(request, requestId));
        return RestLoadClient.head(request.orderId == 0 ? "POST" : "DELETE", target) + "X-MBX-APIKEY: " + user.apiKey() +
            "\r\nContent-Length: 0\r\n\r\n";
    }

    /** The same request as the text of a WebSocket message. */
    String socketMessage(final LoadRequest request, final long requestId) {
        final RestClient user = users[request.account];
        final String query = signed(user, "apiKey=" + user.apiKey() + "&" + parameters(request, requestId));
        return "{\"id\":" + requestId + ",\"method\":\"order." + (request.orderId == 0 ? "place" : "cancel") +
            "\",\"params\":{\"" + query.replace("=", "\":\"").replace("&", "\",\"") + "\"}}";
    }

    @Override
    public boolean isLimitedByAddress() {
        return true;
    }

    @Override
    public long restingOrderId(final String body) {
        return restingOrderId(RestClient.JSON.readTree(body));
    }

    static long restingOrderId(final JsonNode order) {
        return NativeRequests.isResting(order.path("status")) ? order.path("orderId").asLong() : 0;
    }

    /** The WebSocket API signs the parameters in the order of their names. */
    private String parameters(final LoadRequest request, final long requestId) {
        final Instrument instrument = market.instrument();
        final String symbol = instrument.symbol().replace("_", "");
        final long nowMs = System.currentTimeMillis();
        if (request.orderId != 0) {
            return "orderId=" + request.orderId + "&symbol=" + symbol + "&timestamp=" + nowMs;
        }
        return "newClientOrderId=" + requestId + "&price=" + instrument.priceText(request.priceTicks) + "&quantity=" +
            instrument.quantityText(request.quantityLots) + "&side=" + request.side + "&symbol=" + symbol + "&timeInForce=" +
            (request.isImmediate ? "IOC" : "GTC") + "&timestamp=" + nowMs + "&type=LIMIT";
    }

    private static String signed(final RestClient user, final String query) {
        return query + "&signature=" + RestClient.sign(user.apiSecret(), query);
    }
}
