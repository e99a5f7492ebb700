package io.bourse.engine;

import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.Side;

import java.util.Arrays;

/** Call auctions: the price at which a crossed book clears, and its trades (docs/clients/matching.md#auctions). */
final class Auctions {
    private static final int INITIAL_LEVELS = 64;
    /** How often the price of an auction is calculated anew after orders without margin have left. */
    private static final int MARGIN_PASSES_MAX = 8;

    private final EngineListener listener;
    private final OpenOrders orders;
    private final OrderLifecycle lifecycle;
    private final Expiries expiries;
    private final TouchedBooks touched;
    private final Trades trades;
    private final QuoteSets quoteSets;
    private final TriggeredStops triggered;
    private final MarginChecks margins;
    /** The crossed bid levels, highest first. The book cannot be read from worse prices to better ones. */
    private int[] bids = new int[INITIAL_LEVELS];

    Auctions(
        final EngineListener listener, final OpenOrders orders, final OrderLifecycle lifecycle, final Expiries expiries,
        final TouchedBooks touched, final Trades trades, final QuoteSets quoteSets, final TriggeredStops triggered,
            final MarginChecks margins) {
        this.margins = margins;
        this.listener = listener;
        this.orders = orders;
        this.lifecycle = lifecycle;
        this.expiries = expiries;
        this.touched = touched;
        this.trades = trades;
        this.quoteSets = quoteSets;
        this.triggered = triggered;
    }

    /** Reports what would trade if the auction ended now. */
    void indicate(final Instrument instrument) {
        final long priceTicks = isCrossed(instrument.book) ? priceTicks(instrument) : 0;
        final long demand = priceTicks == 0 ? 0 : lotsWithin(instrument.book, Side.BUY, priceTicks);
        final long supply = lotsWithin(instrument.book, Side.SELL, priceTicks);
        listener.onAuctionIndicated(instrument, priceTicks, Math.min(demand, supply), demand - supply);
    }

    /** Whether the book would clear further from the reference than twice the price range. */
    boolean wouldEndFarAway(final Instrument instrument) {
        expireDueIfCrossed(instrument.book);
        return isCrossed(instrument.book) && PriceBand.isOutsideDoubleRange(instrument, priceTicks(instrument));
    }

    /** Trades all orders that cross at one price, in price-time priority. */
    void uncross(final Instrument instrument) {
        expireDueIfCrossed(instrument.book);
        if (margins.hasMargin(instrument)) {
            expireUnfunded(instrument);
        }
        // There is a second price only if orders have expired for lack of margin.
        while (isCrossed(instrument.book)) {
            uncross(instrument, priceTicks(instrument));
        }
    }

    /** An order that would expire instead of trading must not set the price. */
    private void expireUnfunded(final Instrument instrument) {
        for (int pass = 0; pass < MARGIN_PASSES_MAX && isCrossed(instrument.book); pass++) {
            final long priceTicks = priceTicks(instrument);
            final int bidCount = margins.expireUnfunded(instrument, Side.BUY, priceTicks);
            final int askCount = margins.expireUnfunded(instrument, Side.SELL, priceTicks);
            if (bidCount + askCount == 0) {
                return;
            }
        }
    }

    private void uncross(final Instrument instrument, final long priceTicks) {
        final OrderBook book = instrument.book;
        touched.touch(instrument);
        boolean setsPrice = false;
        while (book.bestPriceTicks(Side.BUY) >= priceTicks && book.bestPriceTicks(Side.SELL) <= priceTicks) {
            final Order buy = orders.order(book.firstWithin(Side.BUY, priceTicks));
            final Order sell = orders.order(book.firstWithin(Side.SELL, priceTicks));
            final long lots = Math.min(book.displayedLots(buy.slot), book.displayedLots(sell.slot));
            final Order maker = isMaker(buy, sell) ? buy : sell;
            final Order taker = maker == buy ? sell : buy;
            final boolean mayTrade = instrument.clearing.isPrefunded() || passesMargin(maker, taker, priceTicks, lots);
            if (mayTrade) {
                setsPrice |= trades.execute(maker, taker, priceTicks, lots);
            }
        }
        quoteSets.cancelTriggered();
        if (setsPrice) {
            if (!instrument.clearing.setsReferencePrice()) {
                instrument.reference.restart(priceTicks);
            }
            triggered.onTrades(instrument, priceTicks, priceTicks);
        }
    }

    private boolean passesMargin(final Order maker, final Order taker, final long priceTicks, final long lots) {
        final Order obstacle = margins.ownObstacle(maker, taker);
        if (obstacle != null) {
            lifecycle.expire(obstacle, CloseReason.SELF_TRADE_PREVENTION);
            return false;
        }
        final boolean isMakerCut = margins.cut(maker);
        final boolean isTakerCut = margins.cut(taker);
        if (isMakerCut || isTakerCut) {
            return false;
        }
        final Margining.Verdict verdict = margins.checkFill(maker, taker, priceTicks, lots);
        if (verdict != Margining.Verdict.PASSED) {
            lifecycle.expire(verdict == Margining.Verdict.MAKER_LACKS_MARGIN ? maker : taker,
                MarginChecks.refusal(maker.instrument, verdict));
        }
        return verdict == Margining.Verdict.PASSED;
    }

    /** Orders that are due must neither trade nor set the price. */
    private void expireDueIfCrossed(final OrderBook book) {
        if (isCrossed(book)) {
            for (Order due = expiries.firstDue(); due != null; due = expiries.firstDue()) {
                lifecycle.expire(due, Expiries.reason(due));
            }
        }
    }

    private static boolean isMaker(final Order order, final Order other) {
        final boolean isPostOnly = order.orderType == OrderType.LIMIT_MAKER;
        return isPostOnly == (other.orderType == OrderType.LIMIT_MAKER) ? order.orderId < other.orderId : isPostOnly;
    }

    private static boolean isCrossed(final OrderBook book) {
        return book.best(Side.BUY) != OrderBook.NONE &&
            book.firstWithin(Side.SELL, book.bestPriceTicks(Side.BUY)) != OrderBook.NONE;
    }

    /** Tries the limits of a crossed book from the lowest ask to the highest bid. Demand falls and supply rises on the way. */
    private long priceTicks(final Instrument instrument) {
        final OrderBook book = instrument.book;
        int bid = collectBids(book) - 1;
        int ask = book.best(Side.SELL);
        long demand = lotsWithin(book, Side.BUY, book.priceTicks(ask));
        long supply = 0;
        long bestLots = 0;
        long bestSurplus = 0;
        long lowTicks = 0;
        long highTicks = 0;
        while (bid >= 0) {
            final long bidTicks = book.priceTicks(bids[bid]);
            long ticks = bidTicks;
            if (ask != OrderBook.NONE && book.priceTicks(ask) <= bidTicks) {
                ticks = book.priceTicks(ask);
                supply += book.totalLots(ask);
                ask = book.next(ask);
            }
            final long lots = Math.min(demand, supply);
            final long surplus = demand - supply;
            final int comparison = lots != bestLots
                ? Long.compare(lots, bestLots) : Long.compare(Math.abs(bestSurplus), Math.abs(surplus));
            // Equally good prices span from the highest with buyers left over to the lowest with sellers left over.
            if (comparison > 0 || comparison == 0 && bestSurplus >= 0) {
                lowTicks = comparison > 0 || surplus > 0 ? ticks : lowTicks;
                highTicks = ticks;
                bestLots = lots;
                bestSurplus = surplus;
            }
            if (ticks == bidTicks) {
                demand -= book.totalLots(bids[bid--]);
            }
        }
        final long referenceTicks = PriceBand.reference(instrument);
        final long wantedTicks = referenceTicks == 0 ? lowTicks + (highTicks - lowTicks) / 2 : referenceTicks;
        return Math.clamp(PriceBand.onStep(instrument, Side.BUY, wantedTicks), lowTicks, highTicks);
    }

    private int collectBids(final OrderBook book) {
        final long askTicks = book.bestPriceTicks(Side.SELL);
        int count = 0;
        for (int level = book.best(Side.BUY); accepts(book, level, Side.BUY, askTicks); level = book.next(level)) {
            if (count == bids.length) {
                bids = Arrays.copyOf(bids, 2 * count);
            }
            bids[count++] = level;
        }
        return count;
    }

    /** Displayed and hidden quantity of a side that accepts a price. Locked money backs it, so the sum fits. */
    private static long lotsWithin(final OrderBook book, final Side side, final long priceTicks) {
        long lots = 0;
        for (int level = book.best(side); accepts(book, level, side, priceTicks); level = book.next(level)) {
            lots += book.totalLots(level);
        }
        return lots;
    }

    private static boolean accepts(final OrderBook book, final int level, final Side side, final long priceTicks) {
        return level != OrderBook.NONE &&
            (side == Side.BUY ? book.priceTicks(level) >= priceTicks : book.priceTicks(level) <= priceTicks);
    }
}
