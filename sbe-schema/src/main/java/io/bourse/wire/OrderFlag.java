package io.bourse.wire;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The optional terms of an order of a perpetual that are either on or off. Each is the bit of its ordinal in the log, the engine,
 * the binary protocol and PostgreSQL. REST, FIX, {@code /fapi} and the simulator's clients take what they need from here.
 */
public enum OrderFlag {
    /** The order never enlarges a position. */
    REDUCE_ONLY(Use.ANY_ORDER, 0, "reduceOnly"),
    /** A stop without a limit or a quantity, which closes the whole position when it is triggered. */
    CLOSE_POSITION(Use.STOP, 20_100, "closePosition"),
    /** A stop that is triggered by the mark price instead of the last price. */
    TRIGGER_ON_MARK(Use.TRIGGER, 20_101, null),
    /** The exchange has sent the order. No request may have this flag. */
    LIQUIDATION(Use.REPORT, 20_102, null),
    /** An order that only reduces a position is cancelled when that ends. A close-position stop otherwise waits for the next. */
    ENDS_WITH_POSITION(Use.ANY_ORDER, 20_120, null),
    /** A stop that is not triggered while the last price is outside the price range around the mark price. */
    PRICE_PROTECT(Use.TRIGGER, 20_121, "priceProtect");

    /** The slot of {@link LabelTail} that holds the bits. */
    public static final int SLOT = 3;

    private final String field = name().toLowerCase(Locale.ROOT);
    private final Use use;
    private final int fixTag;
    private final String binanceName;

    /** Where a flag can occur. */
    public enum Use {
        /** In a request for an order of any type. */
        ANY_ORDER,
        /** In a request for a stop. */
        STOP,
        /** The same, but it only says when the stop triggers. Clients of Binance send such a setting with other orders too. */
        TRIGGER,
        /** Only in reports. */
        REPORT
    }

    OrderFlag(final Use use, final int fixTag, final String binanceName) {
        this.use = use;
        this.fixTag = fixTag;
        this.binanceName = binanceName;
    }

    /** Where it can occur. */
    public Use use() {
        return use;
    }

    /** The tag of its user-defined FIX field; 0 if FIX has a standard form for it. */
    public int fixTag() {
        return fixTag;
    }

    /** The name of its Boolean field in {@code /fapi}; null if that has another form for it. */
    public String binanceName() {
        return binanceName;
    }

    /** The flags that a request may have. */
    public static Set<OrderFlag> ofRequests() {
        return where(flag -> flag.use != Use.REPORT);
    }

    /** Its name in {@code /api/v1}. */
    public String field() {
        return field;
    }

    /** The flags that meet a condition. */
    public static Set<OrderFlag> where(final Predicate<OrderFlag> isSet) {
        final Set<OrderFlag> flags = EnumSet.allOf(OrderFlag.class);
        flags.removeIf(isSet.negate());
        return Collections.unmodifiableSet(flags);
    }

    /** The flags of some bits. */
    public static Set<OrderFlag> of(final long bits) {
        return bits == 0 ? Set.of() : where(flag -> (bits & 1 << flag.ordinal()) != 0);
    }

    /** The bits of some flags. */
    public static int bits(final Set<OrderFlag> flags) {
        return flags.stream().mapToInt(flag -> 1 << flag.ordinal()).sum();
    }
}
