package io.bourse.gateway.transport.request;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The terms of a new order that have a field of their own in the released messages. Each has its unit, its rejection and its
 * names here, from which the text protocols and the simulator's clients read and write it.
 */
public enum OrderField {
    PRICE(Unit.TICKS, TradingCode.INVALID_PRICE, "price", 44),
    QUANTITY(Unit.LOTS, TradingCode.INVALID_QUANTITY, "quantity", 38),
    TYPE(Unit.WORD, TradingCode.INVALID_ORDER_TYPE, "type", 0),
    TIME_IN_FORCE(Unit.WORD, TradingCode.INVALID_TIME_IN_FORCE, "timeInForce", 0),
    STOP_PRICE(Unit.TICKS, TradingCode.INVALID_STOP_PRICE, "stopPrice", 99),
    /** In basis points. */
    TRAILING_DELTA(Unit.INTEGER, TradingCode.INVALID_TRAILING_DELTA, "trailingDelta", 0),
    QUOTE_QUANTITY(Unit.QUOTE_AMOUNT, TradingCode.INVALID_QUANTITY, "quoteOrderQty", 152),
    DISPLAY_QUANTITY(Unit.LOTS, TradingCode.INVALID_DISPLAY_QUANTITY, "icebergQty", 111),
    STP_MODE(Unit.WORD, TradingCode.INVALID_SELF_TRADE_PREVENTION, "selfTradePreventionMode", 0),
    /** In milliseconds since 1970. */
    EXPIRE_TIME(Unit.INTEGER, TradingCode.INVALID_EXPIRY, null, 0),
    PRICING(Unit.WORD, TradingCode.INVALID_PRICING, "pegPriceType", 0),
    /** In price levels. */
    PEG_OFFSET(Unit.INTEGER, TradingCode.INVALID_PRICING, "pegOffsetValue", 0),
    MINIMUM_QUANTITY(Unit.LOTS, TradingCode.INVALID_MINIMUM_QUANTITY, null, 110);

    /** The terms whose value is a number. */
    public static final List<OrderField> NUMBERS = Stream.of(values()).filter(term -> term.unit != Unit.WORD).toList();
    /** The terms that FIX sends as one decimal field. */
    public static final List<OrderField> WITH_FIX_TAG = NUMBERS.stream().filter(term -> term.fixTag != 0).toList();

    private final String text = name().toLowerCase(Locale.ROOT);
    private final Unit unit;
    private final TradingCode rejection;
    private final String binanceName;
    private final int fixTag;

    /** What a value is converted to for the engine. */
    public enum Unit {
        TICKS, LOTS, QUOTE_AMOUNT, INTEGER, WORD
    }

    OrderField(final Unit unit, final TradingCode rejection, final String binanceName, final int fixTag) {
        this.unit = unit;
        this.rejection = rejection;
        this.binanceName = binanceName;
        this.fixTag = fixTag;
    }

    /** What its value is converted to. */
    public Unit unit() {
        return unit;
    }

    /** The error for a value that cannot be converted. */
    public TradingCode rejection() {
        return rejection;
    }

    /** Its name in {@code /api/v3}; null if that API does not have it. */
    public String binanceName() {
        return binanceName;
    }

    /** The tag of its decimal FIX field; 0 if FIX has another form for it. */
    public int fixTag() {
        return fixTag;
    }

    /** The format of its value, under the name that a protocol gives it. */
    public Field named(final String name) {
        final Field.Kind kind = switch (unit) {
            case TICKS, LOTS, QUOTE_AMOUNT -> Field.Kind.DECIMAL;
            case INTEGER -> Field.Kind.INTEGER;
            case WORD -> Field.Kind.TEXT;
        };
        return new Field(name, kind, Map.of());
    }

    /** Its name in the manual, in messages and in {@code /api/v1}. */
    @Override
    public String toString() {
        return text;
    }
}
