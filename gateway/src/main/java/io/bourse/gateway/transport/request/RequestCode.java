package io.bourse.gateway.transport.request;

import static io.bourse.gateway.transport.request.WireCodes.http;

/** A request is malformed, or asks for something that its protocol does not have. */
public enum RequestCode implements ErrorCode {
    ALREADY_SUBSCRIBED(http(400).binance(-2035)),
    ARCHIVED(http(409)),
    BAD_CURSOR(http(400)),
    BAD_DATA(http(400)),
    BAD_ENCODING(http(400).binance(-1100)),
    BAD_FORWARDED_FOR(http(400)),
    BAD_FRAMING(http(400)),
    BAD_HOST(http(400)),
    BAD_JSON(http(400).binance(-1100)),
    BAD_NUMBER(http(400).binance(-1100)),
    BAD_PERIOD(http(400)),
    BAD_PROXY_HEADER(http(400)),
    BAD_QUERY(http(400).binance(-1100)),
    BAD_REQUEST(http(400)),
    BAD_SIGNATURE(http(400).binance(-1022, "Signature for this request is not valid.")),
    BAD_TARGET(http(400)),
    BAD_TIME_UNIT(http(400).binance(-1130)),
    BAD_TYPE(http(400).binance(-1100)),
    BAD_UPGRADE(http(400)),
    BAD_WINDOW(http(400).binance(-1131)),
    BODY_TOO_LARGE(http(413)),
    CURSOR_TOO_OLD(http(410)),
    CURSOR_UNKNOWN(http(409)),
    DUPLICATE_FIELD(http(400).binance(-1101)),
    DUPLICATE_HEADER(http(400)),
    EMPTY_FIELD(http(400).binance(-1100)),
    ENCODING_NOT_IMPLEMENTED(http(501).internal()),
    EXPECTATION_FAILED(http(417)),
    FIELD_TOO_LONG(http(400)),
    HEADERS_TOO_LONG(http(431)),
    INVALID_LOGON(http(400)),
    INVALID_STATE(http(400)),
    INVALID_STATUS(http(400)),
    METHOD_NOT_ALLOWED(http(405)),
    MISSING_FIELD(http(400).binance(-1102)),
    NOT_FOUND(http(404).binance(-1000).binanceStatus(404)),
    OUT_OF_RANGE(http(400).binance(-1130)),
    REPORTS_GONE(http(410)),
    TARGET_TOO_LONG(http(414)),
    TOO_MANY_PARAMETERS(http(400).binance(-1101)),
    TOO_MANY_SUBSCRIPTIONS(http(400)),
    UNEXPECTED_BODY(http(400)),
    UNEXPECTED_FIELD(http(400).binance(-1106)),
    UNKNOWN_FIELD(http(400).binance(-1104)),
    UNKNOWN_INTERVAL(http(400).binance(-1120, "Invalid interval.")),
    UNKNOWN_LIMIT(http(404)),
    UNKNOWN_METHOD(http(400)),
    UNKNOWN_STREAM(http(400)),
    UNKNOWN_SUBSCRIPTION(http(404)),
    UNSUPPORTED_ENCODING(http(415)),
    UNSUPPORTED_MEDIA_TYPE(http(415)),
    UPGRADE_REQUIRED(http(426)),
    VERSION_NOT_SUPPORTED(http(505).internal());

    private final WireCodes wireCodes;

    RequestCode(final WireCodes wireCodes) {
        this.wireCodes = wireCodes;
    }

    @Override
    public WireCodes wireCodes() {
        return wireCodes;
    }
}
