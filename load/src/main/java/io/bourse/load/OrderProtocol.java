package io.bourse.load;

import io.bourse.client.rest.RestClient;

import java.io.IOException;

/** The ways in which a gateway takes orders. */
public enum OrderProtocol {
    BINARY, FIX, SIGNED_REST, UNSIGNED_REST, BINANCE, WEBSOCKET;

    /** Enough for 25,000 messages per second. */
    private static final int WEBSOCKETS_MIN = 512;

    /** Connects to the first gateway. The binary protocol and FIX have a connection for each user, and HTTP for each request. */
    public LoadClient connect(final LoadMarket market, final RestClient[] users, final int pendingMax) throws IOException {
        final String url = market.exchange().httpUrl();
        return switch (this) {
            case BINARY -> new BinaryLoadClient(market, users);
            case FIX -> new FixLoadClient(market, users);
            case SIGNED_REST, UNSIGNED_REST ->
                new RestLoadClient(url, new NativeRequests(market, users, this == SIGNED_REST), pendingMax);
            case BINANCE -> new RestLoadClient(url, new BinanceRequests(market, users), pendingMax);
            case WEBSOCKET -> new WebSocketLoadClient(new BinanceRequests(market, users), Math.max(WEBSOCKETS_MIN, pendingMax));
        };
    }
}
