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

    private OrderFlags() {
    }

    /** Whether an order with these flags can only close lots. */
    public static boolean onlyReduces(final int flags) {
        return (flags & (REDUCE_ONLY | CLOSE_POSITION)) != 0;
    }

    static boolean triggersOnMark(final int flags) {
        return (flags & TRIGGER_ON_MARK) != 0;
    }

    static boolean closesPosition(final int flags) {
        return (flags & CLOSE_POSITION) != 0;
    }

    /** Whether the flags of a request suit its other terms. */
    static boolean suit(final OrderRequest request, final OrderType type) {
        final boolean isFixedStop = type.isStop() && request.trailingDeltaBasisPoints == 0;
        return switch (request.flags) {
            case 0, REDUCE_ONLY -> true;
            case TRIGGER_ON_MARK, TRIGGER_ON_MARK | REDUCE_ONLY -> isFixedStop;
            case CLOSE_POSITION, CLOSE_POSITION | TRIGGER_ON_MARK -> isFixedStop && !type.hasLimit();
            default -> false;
        };
    }
}
