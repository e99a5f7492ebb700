package io.bourse.engine;

/** Why a command was rejected. The codes never change. Success is null. */
public enum RejectReason {
    /** The message cannot be decoded, or an id is not valid text or identifies nothing. */
    MALFORMED(1),
    /** For the operator only. */
    NOT_AUTHORISED(2),
    /** No instrument of this id. */
    UNKNOWN_INSTRUMENT(10),
    /** The state of the instrument allows no new orders, amends or replacements. */
    INSTRUMENT_NOT_TRADING(11),
    /** No account of this id. */
    UNKNOWN_ACCOUNT(12),
    /** The account is blocked. */
    ACCOUNT_BLOCKED(13),
    /** Neither buy nor sell. */
    INVALID_SIDE(14),
    /** Not a known type. */
    INVALID_ORDER_TYPE(15),
    /** Unknown, or not allowed for the order type. */
    INVALID_TIME_IN_FORCE(16),
    /** Not positive, or given for a type without a limit. */
    INVALID_PRICE(17),
    /** Not positive. */
    INVALID_QUANTITY(18),
    /** Below the minimum of the instrument. */
    QUANTITY_BELOW_MINIMUM(19),
    /** Above the maximum of the instrument. */
    QUANTITY_ABOVE_MAXIMUM(20),
    /** Above the maximum price of the instrument. */
    PRICE_ABOVE_MAXIMUM(21),
    /** Price x quantity, or the amount, is below the minimum of the instrument. */
    NOTIONAL_BELOW_MINIMUM(22),
    /** Price x quantity, or the amount, is above the maximum of the instrument. */
    NOTIONAL_ABOVE_MAXIMUM(23),
    /** An open order of the account has this client order id. */
    DUPLICATE_CLIENT_ORDER_ID(24),
    /** The account has reached its limit of open orders. */
    TOO_MANY_OPEN_ORDERS(25),
    /** The available balance is less than required. */
    INSUFFICIENT_BALANCE(26),
    /** No such open order of this account. */
    UNKNOWN_ORDER(27),
    /** A sum or product does not fit. */
    OVERFLOW(28),
    /**
     * A market order or a trailing stop has no reference price: no trade yet and, for a market order, no order on the opposite
     * side. Or the book lacks the level of a pegged order.
     */
    NO_REFERENCE_PRICE(29),
    /** No asset of this id. */
    UNKNOWN_ASSET(40),
    /** Not positive, or given for an order that has no amount. */
    INVALID_AMOUNT(41),
    /** The id was used with other content. */
    IDEMPOTENCY_MISMATCH(42),
    /** No pending withdrawal of this id. */
    UNKNOWN_WITHDRAWAL(43),
    /** The symbol is taken. */
    DUPLICATE_SYMBOL(44),
    /** The values of the definition are invalid or inconsistent. */
    INVALID_DEFINITION(45),
    /** A limit of the engine is reached, see {@link EngineLimits}. */
    LIMIT_REACHED(46),
    /** Not a known state or outcome. */
    INVALID_STATE(47),
    /** A stop without a valid stop price, or a stop price for another type. */
    INVALID_STOP_PRICE(48),
    /** The condition of the stop already holds. */
    WOULD_TRIGGER_IMMEDIATELY(49),
    /** Out of range, or the order is not a stop. */
    INVALID_TRAILING_DELTA(50),
    /** Negative, above the quantity, less than a thousandth of it, or for an order that cannot rest. */
    INVALID_DISPLAY_QUANTITY(51),
    /** Not in the future, or given for an order that is not GTD. */
    INVALID_EXPIRY(52),
    /** Unknown mode, or not allowed for the order. */
    INVALID_SELF_TRADE_PREVENTION(53),
    /** A post-only order would have traded on arrival. */
    POST_ONLY_WOULD_CROSS(54),
    /** The limit is too far from the reference price. */
    PRICE_OUTSIDE_BAND(55),
    /** The session is blocked. */
    SESSION_BLOCKED(56),
    /** The open notional of the account in the instrument would exceed its limit. */
    OPEN_NOTIONAL_ABOVE_LIMIT(57),
    /** The order does not rest, is due, or is linked to other orders of its list. */
    ORDER_NOT_AMENDABLE(58),
    /** A setting or mode is out of range. */
    INVALID_SETTING(59),
    /** Negative or longer than a day. */
    INVALID_TIMEOUT(60),
    /** The members with enough free disk space are not a majority. */
    STORAGE_LOW(61),
    /** The deposit, withdrawal, transfer or numbered request was executed before, and its result is no longer stored. */
    ALREADY_EXECUTED(62),
    /** The account has no client session with this id: it was never opened, or was removed after long disuse. */
    UNKNOWN_SESSION(63),
    /** Unknown type of list, or the orders do not form a list of this type. */
    INVALID_ORDER_LIST(64),
    /** The protection of the quote set was triggered, or never set: it must be reset. */
    QUOTE_SET_DISABLED(65),
    /** The bid of a quote is not below its ask. */
    QUOTE_CROSSED(66),
    /** An auction accepts no market, IOC, FOK, pegged or sliding orders. */
    NOT_ALLOWED_IN_AUCTION(67),
    /** Unknown pricing, not allowed for the order type, or a peg offset out of range. */
    INVALID_PRICING(68),
    /** Negative, above the quantity, or the order is not LIMIT IOC. */
    INVALID_MINIMUM_QUANTITY(69),
    /** The original of a replace has traded more than its mode allows. */
    ORDER_ALREADY_TRADED(70),
    /** The limit is not a multiple of the price step of the instrument. */
    PRICE_OFF_STEP(71),
    /** The quantity is not a multiple of the quantity step of the instrument. */
    QUANTITY_OFF_STEP(72),
    /** The exchange was declared to be of the other kind, or it is real and the deposit is play money. */
    WRONG_EXCHANGE_KIND(73),
    /** The highest maker rebate of the instrument would exceed its lowest taker fee. */
    UNFUNDED_REBATE(74),
    /** The request reached the exchange after its deadline. It was not executed and never will be. */
    DEADLINE_EXCEEDED(75),
    /** Reduce-only, close-position and a trigger on the mark price need a perpetual and a suitable order type. */
    INVALID_ORDER_FLAGS(76),
    /** A perpetual has no icebergs or orders by amount, and some rules of spot markets do not apply to it. */
    NOT_ALLOWED_ON_PERPETUAL(77),
    /** The available margin is too small. Transfer money to the futures wallet, or ask for less. */
    INSUFFICIENT_MARGIN(78),
    /** There is no opposite position, or its reduce-only orders would exceed it or number more than 16. */
    REDUCE_ONLY_REJECTED(79),
    /** The position and its orders would exceed the largest notional that this leverage allows. */
    POSITION_ABOVE_BRACKET(80),
    /** The leverage must be a whole number from 1 to the maximum of the first bracket. */
    INVALID_LEVERAGE(81),
    /** The index price is stale. Only cancels and reduce-only orders are accepted until it recovers. */
    STALE_INDEX(82),
    /** The account is being liquidated. */
    IN_LIQUIDATION(83),
    /** The margin mode can change only while there is neither a position nor an open order in the market. */
    POSITION_NOT_EMPTY(84),
    /** Margin can be added to or removed from an open isolated position only, and some markets have no cross margin. */
    NO_ISOLATED_POSITION(85),
    /** The time of the observation is in the future, or not later than that of the previous one. */
    INVALID_PRICE_TIME(86),
    /** A loss in this asset is not covered yet. Transfers out wait for its liquidation or for the operator. */
    FUND_IN_DEFICIT(87),
    /** An account can have positions or orders in 32 perpetuals, and settings in 64. */
    TOO_MANY_POSITIONS(88),
    /**
     * Brackets must start at 0 with rising floors and rates, falling leverage, whole deductions, and rates below 1 / leverage.
     */
    INVALID_BRACKETS(89),
    /**
     * Twice the clamp of the mark price, plus the distance of the fund's sales, must stay below a quarter of the first
     * maintenance rate.
     */
    MARK_CLAMP_TOO_WIDE(90);

    private static final RejectReason[] BY_CODE = new RejectReason[91];

    static {
        for (final RejectReason value : values()) {
            BY_CODE[value.code] = value;
        }
    }

    private final int code;

    RejectReason(final int code) {
        this.code = code;
    }

    /** Stable code, as on the wire. */
    public int code() {
        return code;
    }

    /** The value of a code; null when there is none. */
    public static RejectReason of(final int code) {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
