package io.bourse.gateway.transport.request;

import static io.bourse.gateway.transport.request.WireCodes.http;

/** An order or another command breaks a rule of the engine. The result codes of the engine have the same names. */
public enum TradingCode implements ErrorCode {
    ACCOUNT_BLOCKED(http(403).binance(-2010, WireCodes.DISABLED),
        "The account is blocked, or its verification level does not allow trading."),
    ALREADY_EXECUTED(http(409), "The request with this id was carried out long ago. Nothing was done now."),
    DEADLINE_EXCEEDED(http(409).binance(-1021, "Timestamp for this request is outside of the recvWindow.")
        .fix(FixReason.STALE_ORDER),
        "The request reached the exchange after its deadline and was not executed. Check your clock, and send it again with a " +
        "later deadline."),
    DUPLICATE_CLIENT_ORDER_ID(http(409).binance(-2010, WireCodes.DUPLICATE).futures(-4116, "ClientOrderId is duplicated.")
        .fix(FixReason.DUPLICATE_ORDER).general(GeneralError.INVALID_ORDER),
        "Another open order of the account has this client order id."),
    DUPLICATE_SYMBOL(http(409), "The symbol is taken."),
    FUND_IN_DEFICIT(http(409),
        "A loss in this asset is not covered yet. Transfers out wait for its liquidation or for the operator."),
    IDEMPOTENCY_MISMATCH(http(409), "This id was already used for a different request."),
    INSTRUMENT_NOT_TRADING(http(409).binance(-2010, "Market is closed.").fix(FixReason.EXCHANGE_CLOSED),
        "The market does not accept this order in its current state."),
    INSUFFICIENT_BALANCE(http(422).binance(-2010, "Account has insufficient balance for requested action.")
        .fix(FixReason.EXCEEDS_LIMIT), "The available balance is too small."),
    INSUFFICIENT_MARGIN(http(409).binance(-2019, "Margin is insufficient.").fix(FixReason.EXCEEDS_LIMIT)
        .general(GeneralError.INSUFFICIENT_FUNDS),
        "The available margin is too small. Transfer money to the futures wallet, or ask for less."),
    INVALID_AMOUNT(http(400), "The amount is invalid."),
    INVALID_BRACKETS(http(400),
        "Brackets must start at 0 with rising floors and rates, falling leverage, whole deductions, and rates below 1 / " +
        "leverage."),
    INVALID_CANCEL(http(400)),
    INVALID_CLIENT_ORDER_ID(http(400).binance(-1100).futures(-4015)),
    INVALID_DEFINITION(http(400), "The definition is inconsistent."),
    INVALID_DISPLAY_QUANTITY(http(400).filter("ICEBERG_PARTS"), "The display quantity is invalid."),
    INVALID_EXPIRY(http(400), "The expiry is not in the future."),
    INVALID_LEVERAGE(http(400).binance(-4028), "The leverage must be a whole number from 1 to the maximum of the first bracket."),
    INVALID_MINIMUM_QUANTITY(http(400), "A minimum_quantity needs a LIMIT IOC order of at least that quantity."),
    INVALID_MODE(http(400)),
    INVALID_ORDER_FLAGS(http(400).binance(-1106),
        "Flags such as reduce-only need a perpetual, and must suit the order type and each other."),
    INVALID_ORDER_LIST(http(400), "This combination of orders is invalid for the list type."),
    INVALID_ORDER_TYPE(http(400).binance(-1116, "Invalid orderType.")),
    INVALID_PRICE(http(400).filter("PRICE_FILTER").futures(-4001), "The price is invalid for this kind of order."),
    INVALID_PRICE_TIME(http(400), "The time of the observation is in the future, or not later than that of the previous one."),
    INVALID_PRICING(http(400), "The pricing or the peg_offset is invalid for this order."),
    INVALID_QUANTITY(http(400).filter("LOT_SIZE").fix(FixReason.INCORRECT_QUANTITY).futures(-4003), "The quantity is invalid."),
    INVALID_REPLACE(http(400)),
    INVALID_SELF_TRADE_PREVENTION(http(400), "The self-trade prevention mode is invalid for this order."),
    INVALID_SETTING(http(400), "A setting is out of its range."),
    INVALID_SIDE(http(400).binance(-1117, "Invalid side.")),
    INVALID_STATE(http(409), "That is not possible in the present state."),
    INVALID_STOP_PRICE(http(400).filter("PRICE_FILTER").futures(-4006), "The stop price is invalid."),
    INVALID_TIMEOUT(http(400).futures(-1130), "The timeout is invalid."),
    INVALID_TIME_IN_FORCE(http(400).binance(-1115, "Invalid timeInForce.")),
    INVALID_TRAILING_DELTA(http(400).filter("TRAILING_DELTA"), "The trailing delta is invalid."),
    IN_LIQUIDATION(http(409).binance(-2023, "User in liquidation mode now.").general(GeneralError.OPERATION_FAILED),
        "The account is being liquidated, and can only close positions or add margin."),
    LIMIT_REACHED(http(422), "A limit of the exchange is reached."),
    MALFORMED(http(400)),
    MARK_CLAMP_TOO_WIDE(http(400),
        "Twice the clamp of the mark price, plus the distance of the fund's sales, must stay below a quarter of the first " +
        "maintenance rate."),
    MAYBE_ENTERED(http(409)),
    NOTIONAL_ABOVE_MAXIMUM(http(400).filter("NOTIONAL"), "Price times quantity is above the market's maximum."),
    NOTIONAL_BELOW_MINIMUM(http(400).filter("NOTIONAL").futures(-4164).general(GeneralError.INVALID_ORDER),
        "Price times quantity is below the market's minimum."),
    NOT_ALLOWED_IN_AUCTION(http(409), "An auction does not accept this type, time_in_force or pricing."),
    NOT_ALLOWED_ON_PERPETUAL(http(400).binance(-1106),
        "A perpetual has no icebergs or orders by amount, and some rules of spot markets do not apply to it."),
    NOT_AUTHORISED(http(403), "This account may not do that."),
    NOT_EXECUTED(http(409)),
    NOT_LOWER(http(409).binance(-2038)),
    NO_ISOLATED_POSITION(http(409).binance(-4049),
        "Margin can be added to or removed from an open isolated position only. A market with the term isolated_only has no " +
        "cross margin."),
    NO_REFERENCE_PRICE(http(422), "The market has no last trade or price level from which this order could take its price."),
    OPEN_NOTIONAL_ABOVE_LIMIT(http(422).fix(FixReason.EXCEEDS_LIMIT),
        "The open orders of the account in this market would exceed its notional limit."),
    ORDER_ALREADY_TRADED(http(409).binance(-2011, "Order was not canceled due to cancel restrictions."),
        "The original order has already traded."),
    ORDER_ARCHIVED(http(410).binance(-2026).general(GeneralError.INVALID_ORDER)),
    ORDER_NOT_AMENDABLE(http(409), "A stop that has not triggered, or an order that depends on others, cannot be amended."),
    OTHER_CLIENT_ORDER_ID(http(400).binance(-2039)),
    OTHER_STATUS(http(400).binance(-1220)),
    OVERFLOW(http(400), "The numbers are too large."),
    POSITION_ABOVE_BRACKET(http(409).binance(-2027, "Exceeded the maximum allowable position at current leverage.")
        .fix(FixReason.EXCEEDS_LIMIT).general(GeneralError.OPERATION_REJECTED),
        "The position and its orders would exceed the largest notional that this leverage allows."),
    POSITION_NOT_EMPTY(http(409).binance(-4048),
        "The margin mode can change only while there is neither a position nor an open order in the market."),
    POST_ONLY_WOULD_CROSS(http(422).binance(-2010, "Order would immediately match and take.")
        .futures(-5022, "Due to the order could not be executed as maker, the Post Only order will be rejected.")
        .general(GeneralError.INVALID_ORDER),
        "The order would trade at once, which a LIMIT_MAKER must not."),
    PRICE_ABOVE_MAXIMUM(http(400).filter("PRICE_FILTER").futures(-4002), "The price is above the market's maximum."),
    PRICE_OFF_STEP(http(400).filter("PRICE_FILTER").futures(-4014), "A price is not a multiple of the tick_size."),
    PRICE_OUTSIDE_BAND(http(422).filter("PERCENT_PRICE").futures(-4016), "The price is too far from the reference price."),
    QUANTITY_ABOVE_MAXIMUM(http(400).filter("LOT_SIZE").fix(FixReason.INCORRECT_QUANTITY).futures(-4005),
        "The quantity is above the market's maximum."),
    QUANTITY_BELOW_MINIMUM(http(400).filter("LOT_SIZE").fix(FixReason.INCORRECT_QUANTITY).futures(-4004),
        "The quantity is below the market's minimum."),
    QUANTITY_OFF_STEP(http(400).filter("LOT_SIZE").futures(-4023), "A quantity is not a multiple of the step_size."),
    QUOTE_CROSSED(http(400), "The bid_price is not below the ask_price."),
    QUOTE_SET_DISABLED(http(409), "The quote_set is disabled: set its protection first."),
    REDUCE_ONLY_REJECTED(http(409).binance(-2022, "ReduceOnly Order is rejected.").general(GeneralError.INVALID_ORDER),
        "There is no opposite position, or its reduce-only orders would exceed it or be too many."),
    SBE_UNKNOWN(http(400)),
    SESSION_BLOCKED(http(403), "The session is blocked."),
    STALE_INDEX(http(409), "The index price is stale. Only cancels and reduce-only orders are accepted until it recovers."),
    TERMS_CHANGED(http(409)),
    TOO_MANY_OPEN_ORDERS(http(422).filter("MAX_NUM_ORDERS").fix(FixReason.EXCEEDS_LIMIT).futures(-2025)
        .general(GeneralError.OPERATION_REJECTED),
        "The account has reached its limit of open orders."),
    TOO_MANY_POSITIONS(http(409).fix(FixReason.EXCEEDS_LIMIT),
        "An account can have positions or orders in 32 perpetuals, and settings in 64."),
    UNFUNDED_REBATE(http(400),
        "A rebate (negative maker_fee_ppm) must not exceed the lowest taker_fee_ppm of any fee tier of the market."),
    UNKNOWN_ACCOUNT(http(403), "The account does not exist."),
    UNKNOWN_ASSET(http(400).binance(-4018), "There is no such asset."),
    UNKNOWN_INSTRUMENT(http(400).fix(FixReason.UNKNOWN_SYMBOL), "There is no such market."),
    UNKNOWN_ORDER(http(404).binance(-2011, "Unknown order sent.").query(-2013, "Order does not exist.")
        .fix(FixReason.UNKNOWN_ORDER), "There is no such open order."),
    UNKNOWN_SESSION(http(400)),
    UNKNOWN_SYMBOL(http(400).binance(-1121, "Invalid symbol.").fix(FixReason.UNKNOWN_SYMBOL)),
    UNKNOWN_WITHDRAWAL(http(404), "There is no such open withdrawal."),
    WOULD_TRIGGER_IMMEDIATELY(http(422).binance(-2010, "Order would trigger immediately.")
        .futures(-2021, "Order would immediately trigger.").general(GeneralError.IMMEDIATELY_FILLABLE),
        "The stop order would trigger immediately."),
    WRONG_EXCHANGE_KIND(http(409), "This exchange holds real money: only an operator can credit a deposit.");

    private final WireCodes wireCodes;
    private final String sentence;

    TradingCode(final WireCodes wireCodes) {
        this(wireCodes, null);
    }

    /** @param sentence explains the engine's result code of this name */
    TradingCode(final WireCodes wireCodes, final String sentence) {
        this.wireCodes = wireCodes;
        this.sentence = sentence == null ? "The engine rejected the request: " + name() + "." : sentence;
    }

    /** The rejection as the engine reports it, without details of the request. */
    RequestError ofEngine() {
        return error(sentence);
    }

    @Override
    public WireCodes wireCodes() {
        return wireCodes;
    }
}
