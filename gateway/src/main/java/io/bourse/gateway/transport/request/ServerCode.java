package io.bourse.gateway.transport.request;

import static io.bourse.gateway.transport.request.WireCodes.http;

/** The exchange cannot serve a request at present. */
public enum ServerCode implements ErrorCode {
    BUSY(http(503).binance(-1008, "Server is currently overloaded with other requests. Please try again in a few minutes.")
        .binanceStatus(503).general(GeneralError.OPERATION_FAILED)),
    DATABASE_UNAVAILABLE(http(503).internal()),
    INTERNAL(http(500).internal()),
    MARKET_DATA_UNAVAILABLE(http(503).internal()),
    NOT_READY(http(503).internal()),
    NO_FREE_ADDRESS(http(503).internal()),
    NO_LEADER(http(503).internal()),
    /** hummingbot keeps track of an order only if it finds the last sentence. */
    OUTCOME_UNKNOWN(http(503)
        .binance(-1007, "Timeout waiting for response from backend server. Send status unknown; execution status unknown. " +
            "Unknown error, please check your request or try again later.")
        .binanceStatus(503)),
    RESERVES_UNAVAILABLE(http(503).internal()),
    STALE(http(503).internal()),
    STARTING(http(503).internal()),
    STOPPING(http(503).internal()),
    STORAGE_LOW(http(503).internal()),
    UNHEALTHY(http(503).internal()),
    WRONG_EXCHANGE_KIND(http(503).internal());

    private final WireCodes wireCodes;

    ServerCode(final WireCodes wireCodes) {
        this.wireCodes = wireCodes;
    }

    @Override
    public WireCodes wireCodes() {
        return wireCodes;
    }
}
