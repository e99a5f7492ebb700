package io.bourse.gateway.transport.request;

import static io.bourse.gateway.transport.request.WireCodes.http;

/** The sender is not authenticated, or may not make the request. */
public enum AccessCode implements ErrorCode {
    ADDRESS_NOT_ALLOWED(http(403).binance(-2015, WireCodes.INVALID_KEY).binanceStatus(401)),
    ALREADY_RECEIVED(http(409).binance(-2010, WireCodes.DUPLICATE)),
    BAD_KEY(http(401).binance(-2014).binanceStatus(401)),
    BAD_TIMESTAMP(http(401).binance(-1021)),
    CHALLENGE_EXPIRED(http(401)),
    CODE_NEEDED(http(401)),
    DEMO_BEHIND_PROXY(http(403)),
    FOREIGN_ORIGIN(http(403)),
    FRESH_LOGIN_NEEDED(http(403)),
    LEVEL_TOO_LOW(http(403).binance(-2010, WireCodes.DISABLED)),
    NOT_AUTHENTICATED(http(401).binance(-2015, WireCodes.INVALID_KEY).binanceStatus(401)),
    OPERATOR_ONLY(http(403)),
    PASSKEY_COPIED(http(401)),
    PASSKEY_NEEDED(http(401)),
    SCOPE_MISSING(http(403)),
    TLS_REQUIRED(http(403)),
    UNKNOWN_LISTEN_KEY(http(401).binance(-1125)),
    WALLET_ONLY(http(403)),
    WRONG_CODE(http(401)),
    WRONG_PASSKEY(http(401)),
    WRONG_RECOVERY_CODE(http(401));

    private final WireCodes wireCodes;

    AccessCode(final WireCodes wireCodes) {
        this.wireCodes = wireCodes;
    }

    @Override
    public WireCodes wireCodes() {
        return wireCodes;
    }
}
