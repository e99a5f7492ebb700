package io.bourse.gateway.transport.request;

import java.util.Map;

import static io.bourse.gateway.transport.request.WireCodes.http;

/** The sender has exceeded a rate limit. */
public enum RateCode implements ErrorCode {
    BANNED(http(418).binance(-1003).binanceStatus(418)),
    TOO_MANY_LOGINS(http(429)),
    TOO_MANY_MAILS(http(429)),
    TOO_MANY_ORDERS(http(429).binance(-1015).binanceStatus(429)),
    TOO_MANY_REQUESTS(http(429).binance(-1003).binanceStatus(429)),
    TOO_MANY_SIGN_UPS(http(429)),
    TOO_MANY_TRANSFERS(http(429));

    private final WireCodes wireCodes;

    RateCode(final WireCodes wireCodes) {
        this.wireCodes = wireCodes;
    }

    @Override
    public WireCodes wireCodes() {
        return wireCodes;
    }

    /** The rejection of a request that may be repeated after a time. */
    public RequestError error(final String reason, final long retryAfterSeconds) {
        return new RequestError(this, reason, retryAfterSeconds, Map.of());
    }
}
