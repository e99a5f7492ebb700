package io.bourse.engine;

/** The bits of {@link OrderRequest#flags}. Only orders of an instrument with a {@link Margining} have any. */
public final class OrderFlags {
    /** The order never enlarges a position. */
    public static final int REDUCE_ONLY = 1;
    /** A stop without a limit or a quantity, which closes the whole position when it is triggered. */
    public static final int CLOSE_POSITION = 2;
    /** A stop that is triggered by the mark price instead of the last price. */
    public static final int TRIGGER_ON_MARK = 4;
    /** The exchange has sent the order to close a position. No request may have this bit. */
    public static final int LIQUIDATION = 8;
    /** An order that only reduces a position is cancelled when that ends. A close-position stop otherwise waits for the next. */
    public static final int ENDS_WITH_POSITION = 16;
    /** A stop that is not triggered while the last price is outside the price range around the mark price. */
    public static final int PRICE_PROTECT = 32;

    private static final int OF_REQUESTS = REDUCE_ONLY | CLOSE_POSITION | TRIGGER_ON_MARK | ENDS_WITH_POSITION | PRICE_PROTECT;
    private static final int OF_STOPS = CLOSE_POSITION | TRIGGER_ON_MARK | PRICE_PROTECT;

    private OrderFlags() {
    }

    /** Whether an order with these flags can only reduce a position. */
    public static boolean onlyReduces(final int flags) {
        return (flags & (REDUCE_ONLY | CLOSE_POSITION)) != 0;
    }

    static boolean triggersOnMark(final int flags) {
        return (flags & TRIGGER_ON_MARK) != 0;
    }

    static boolean isPriceProtected(final int flags) {
        return (flags & PRICE_PROTECT) != 0;
    }

    static boolean closesPosition(final int flags) {
        return (flags & CLOSE_POSITION) != 0;
    }

    /** Whether the flags of a request suit its other terms. */
    static boolean suit(final int flags, final OrderType type, final boolean isTrailing) {
        final int allowed = type.isStop() ? OF_REQUESTS : OF_REQUESTS & ~OF_STOPS;
        if ((flags & ~allowed) != 0) {
            return false;
        }
        if (closesPosition(flags)) {
            return (flags & REDUCE_ONLY) == 0 && !isTrailing && !type.hasLimit();
        }
        return (flags & ENDS_WITH_POSITION) == 0 || onlyReduces(flags);
    }
}
