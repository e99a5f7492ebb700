package io.bourse.engine;

import io.bourse.engine.book.Side;

/**
 * Selects orders of an account without loading them. {@link OrderIdList} keeps a tag of 32 bits beside each id, and a filter has
 * the bits that matter in its upper half and their values in the lower one. Filters are combined with {@code |}. Instruments and
 * sessions can share a tag, so the caller still tests each order that passes.
 */
final class OrderFilter {
    static final long ALL = 0;
    static final long QUOTES = of(1, 1);
    static final long CANCELLED_ON_DISCONNECT = of(2, 2);

    private static final int SIDE_BIT = 4;
    private static final int INSTRUMENT_SHIFT = 3;
    private static final int INSTRUMENT_MASK = 0x7FFF << INSTRUMENT_SHIFT;
    private static final int SESSION_SHIFT = 18;
    private static final int SESSION_MASK = -1 << SESSION_SHIFT;

    private OrderFilter() {
    }

    /** The tag of an order, which depends only on terms that never change. */
    static int tag(final Order order) {
        return (int) (instrument(order.instrument.instrumentId) | side(order.side) | session(order.sessionId) |
            (order.details.quoteSetId == 0 ? ALL : QUOTES) | (order.cancelOnDisconnect ? CANCELLED_ON_DISCONNECT : ALL));
    }

    static boolean passes(final long filter, final int tag) {
        return (tag & (int) (filter >>> Integer.SIZE)) == (int) filter;
    }

    /** The instrument 0 stands for all. */
    static long instrument(final int instrumentId) {
        return instrumentId == 0 ? ALL : of(INSTRUMENT_MASK, instrumentId << INSTRUMENT_SHIFT);
    }

    /** Null stands for both sides. */
    static long side(final Side side) {
        return side == null ? ALL : of(SIDE_BIT, side == Side.BUY ? 0 : SIDE_BIT);
    }

    /** The session 0 stands for all. */
    static long session(final long sessionId) {
        return sessionId == 0 ? ALL : of(SESSION_MASK, (int) sessionId << SESSION_SHIFT | 1 << Integer.SIZE - 1);
    }

    private static long of(final int mask, final int value) {
        return (long) mask << Integer.SIZE | Integer.toUnsignedLong(value & mask);
    }
}
