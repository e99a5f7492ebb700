package io.bourse.gateway.transport.request;

import static io.bourse.gateway.transport.request.WireCodes.http;

/** The rejections that only {@code /fapi} tells apart. */
public enum FuturesCode implements ErrorCode {
    HAS_OPEN_ORDERS(http(409).binance(-4047)),
    HEDGE_MODE(http(400).binance(-4061)),
    NOT_FILLED(http(422).binance(-5021).general(GeneralError.INVALID_ORDER)),
    PRICE_BELOW_BAND(http(422).binance(-4024)),
    SAME_MARGIN_MODE(http(409).binance(-4046)),
    SAME_POSITION_MODE(http(409).binance(-4059)),
    TOO_PRECISE(http(400).binance(-1111));

    private final WireCodes wireCodes;

    FuturesCode(final WireCodes wireCodes) {
        this.wireCodes = wireCodes;
    }

    @Override
    public WireCodes wireCodes() {
        return wireCodes;
    }
}
