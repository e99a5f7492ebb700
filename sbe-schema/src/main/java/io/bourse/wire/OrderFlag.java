package io.bourse.wire;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/** What an order of a perpetual may do to its position. On the wire, each is the bit of its ordinal. */
public enum OrderFlag {
    /** The order never enlarges a position. */
    REDUCE_ONLY,
    /** A stop without a limit or a quantity, which closes the whole position when it is triggered. */
    CLOSE_POSITION,
    /** A stop that is triggered by the mark price instead of the last price. */
    TRIGGER_ON_MARK,
    /** The exchange has sent the order. No request may have this flag. */
    LIQUIDATION;

    /** The slot of {@link LabelTail} that holds the bits. */
    public static final int SLOT = 3;

    /** Its name in {@code /api/v1}. */
    public String field() {
        return name().toLowerCase(Locale.ROOT);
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
