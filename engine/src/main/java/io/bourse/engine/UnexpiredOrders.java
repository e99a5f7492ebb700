package io.bourse.engine;

import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.Side;

/** Queries on one side of a book that ignore orders that are due. */
final class UnexpiredOrders {
    private final Expiries expiries;
    private final OpenOrders orders;

    UnexpiredOrders(final Expiries expiries, final OpenOrders orders) {
        this.expiries = expiries;
        this.orders = orders;
    }

    /** The best level with an order that may trade; {@link OrderBook#NONE} if there is none. */
    int best(final OrderBook book, final Side side) {
        return firstLive(book, book.best(side));
    }

    /**
     * The limit of a pegged or sliding order, whose request is not validated yet; 0 if the book lacks the level of a peg.
     */
    long limitTicks(final OrderRequest request, final Instrument instrument, final Side side) {
        final OrderBook book = instrument.book;
        final long givenTicks = request.priceTicks;
        if (request.pricing == Pricing.SLIDE.code() && givenTicks > 0 && crosses(book, side, givenTicks)) {
            final long slidTicks = book.priceTicks(best(book, side.opposite())) +
                (side == Side.BUY ? -instrument.priceStepTicks : instrument.priceStepTicks);
            return slidTicks > 0 && slidTicks <= instrument.maxPriceTicks ? slidTicks : givenTicks;
        }
        if (!request.isPegged() || givenTicks < 0) {
            return givenTicks;
        }
        int level = best(book, request.pricing == Pricing.PRIMARY_PEG.code() ? side : side.opposite());
        for (int i = Math.min(request.pegOffsetLevels, OrderRules.PEG_OFFSET_MAX); i > 0 && level != OrderBook.NONE; i--) {
            level = firstLive(book, book.next(level));
        }
        if (level == OrderBook.NONE) {
            return 0;
        }
        final long pegTicks = book.priceTicks(level);
        return givenTicks == 0 || isWithin(pegTicks, side, givenTicks) ? pegTicks : givenTicks;
    }

    private int firstLive(final OrderBook book, final int from) {
        int level = from;
        while (level != OrderBook.NONE && !hasLive(book, level)) {
            level = book.next(level);
        }
        return level;
    }

    /** Whether a limit would trade on arrival. */
    boolean crosses(final OrderBook book, final Side side, final long limitTicks) {
        final int opposite = best(book, side.opposite());
        return opposite != OrderBook.NONE && isWithin(book.priceTicks(opposite), side, limitTicks);
    }

    /**
     * Whether an order can trade this many lots at or better than a limit. The executable quantity is never more
     * than the resting quantity, so whole levels are counted first. Single orders are counted only if the levels suffice, until
     * the quantity is reached.
     */
    boolean covers(final Order order, final long wantedLots, final long limitTicks) {
        return levelsCover(order, wantedLots, limitTicks) &&
            (!order.preventsSelfTrades() && expiries.firstDue() == null || covers(order, wantedLots, limitTicks, false));
    }

    /** Whether the levels within a limit hold this many lots, whoever they belong to. */
    boolean levelsCover(final Order order, final long wantedLots, final long limitTicks) {
        return covers(order, wantedLots, limitTicks, true);
    }

    private boolean covers(final Order order, final long wantedLots, final long limitTicks, final boolean byLevel) {
        final OrderBook book = order.instrument.book;
        long lots = 0;
        int level = book.best(order.side.opposite());
        while (level != OrderBook.NONE && isWithin(book.priceTicks(level), order.side, limitTicks)) {
            if (byLevel) {
                lots += book.totalLots(level);
            } else {
                final long executable = executable(level, order, wantedLots - lots);
                if (executable < 0) {
                    // Counting ends at an own order. Only the displayed quantity before it counts.
                    return lots + ~executable >= wantedLots;
                }
                lots += executable;
            }
            if (lots >= wantedLots) {
                return true;
            }
            level = book.next(level);
        }
        return false;
    }

    /**
     * Executable lots of a level; counting may stop at wantedLots. If an own order ends the count, the complement of the lots
     * before it.
     */
    private long executable(final int level, final Order taker, final long wantedLots) {
        final OrderBook book = taker.instrument.book;
        long displayed = 0;
        long hidden = 0;
        for (int slot = book.firstOrder(level); slot != OrderBook.NONE && displayed < wantedLots; slot = book.nextOrder(slot)) {
            if (isDue(slot)) {
                continue;
            }
            if (taker.preventsSelfTrades() && SelfTrades.isOwn(orders.order(slot).account, taker)) {
                if (taker.selfTradePrevention != SelfTradePrevention.EXPIRE_MAKER) {
                    return ~displayed;
                }
            } else {
                displayed += book.displayedLots(slot);
                hidden += book.hiddenLots(slot);
            }
        }
        return displayed + hidden;
    }

    private boolean hasLive(final OrderBook book, final int level) {
        int slot = book.firstOrder(level);
        while (slot != OrderBook.NONE && isDue(slot)) {
            slot = book.nextOrder(slot);
        }
        return slot != OrderBook.NONE;
    }

    /** Whether the order of a slot is due. It must not trade any more. */
    boolean isDue(final int slot) {
        return expiries.isDue(orders.order(slot));
    }

    static boolean isWithin(final long priceTicks, final Side side, final long limitTicks) {
        return side == Side.BUY ? priceTicks <= limitTicks : priceTicks >= limitTicks;
    }
}
