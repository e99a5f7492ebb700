package io.bourse.engine;

import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.Side;

/**
 * What the balance says about a spot order that has not been sent. The amounts come from the clearing that would reserve them.
 *
 * @param refusal why the order would be rejected for its size, or a market buy would run out of money; else null
 * @param lotsMax the largest quantity that the balance and the market allow. A market buy gets what the book offers for it.
 * @param cost    minor units of the asset that the order pays with, including a locked fee. For a quantity of 0, it is the most
 *                that an order can spend, without that fee.
 */
public record SpotPreview(RejectReason refusal, long lotsMax, long cost) {
    /** A market buy is previewed with at most this many levels of the book. */
    private static final int LEVELS_MAX = 1_000;

    /** Whether this is a market for which there is such a preview. It may be null. */
    public static boolean isSpot(final Instrument instrument) {
        return instrument != null && instrument.clearing.isPrefunded();
    }

    /** It is a query, and changes nothing. A price or a quantity that the order does not have is 0. */
    public static SpotPreview of(
        final Account account, final Instrument market, final Side side, final long priceTicks, final long stopTicks,
        final long lots) {
        final RejectReason invalid = check(account, market, side, priceTicks, stopTicks, lots);
        if (invalid != null) {
            return new SpotPreview(invalid, 0, 0);
        }
        final long available = market.clearing.available(account, market, side);
        final long ticks = priceTicks == 0 ? stopTicks : priceTicks;
        final boolean isMarketBuy = side == Side.BUY && ticks == 0;
        final long paidLots = isMarketBuy ? sweep(account, market, market.maxQuantityLots, available).lots :
            available / market.clearing.reservation(account, market, side, ticks, 1);
        final long allowedLots = ticks == 0 ? Long.MAX_VALUE : market.maxNotional / ticks / market.quoteUnitsPerTickLot;
        final long lotsMax = Math.min(Math.min(paidLots, allowedLots), market.maxQuantityLots);
        if (lots == 0) {
            return new SpotPreview(null, lotsMax, side == Side.BUY ? Math.min(available, market.maxNotional) : available);
        }
        final long amount = isMarketBuy ? sweep(account, market, lots, Long.MAX_VALUE).amount :
            market.clearing.reservation(account, market, side, ticks, lots);
        final RejectReason size = ticks == 0 ? null :
            RequestChecks.checkNotional(ExactMath.of(ticks, lots, market.quoteUnitsPerTickLot), market, 0);
        final long fee = Fees.locksFee(market, side) ? Fees.ofReservation(account, market, amount) : 0;
        return new SpotPreview(size == null && amount > available ? RejectReason.INSUFFICIENT_BALANCE : size, lotsMax,
            amount + Math.min(fee, Long.MAX_VALUE - amount));
    }

    private static RejectReason check(
        final Account account, final Instrument market, final Side side, final long priceTicks, final long stopTicks,
        final long lots) {
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (side == null || (priceTicks | stopTicks | lots) < 0) {
            return RejectReason.MALFORMED;
        }
        if (Math.max(priceTicks, stopTicks) > market.maxPriceTicks) {
            return RejectReason.PRICE_ABOVE_MAXIMUM;
        }
        return lots > market.maxQuantityLots ? RejectReason.QUANTITY_ABOVE_MAXIMUM : null;
    }

    /** Buys from the asks within the price range, until it has the lots or has spent the budget. */
    private static Sweep sweep(final Account account, final Instrument market, final long wantedLots, final long budget) {
        final OrderBook book = market.book;
        int level = book.best(Side.SELL);
        if (level == OrderBook.NONE) {
            return new Sweep(0, 0);
        }
        final long referenceTicks = market.reference.ticks() == 0 ? book.priceTicks(level) : market.reference.ticks();
        final long endTicks = PriceBand.rangeEnd(market, Side.BUY, referenceTicks);
        long lots = 0;
        long amount = 0;
        for (int count = 0; count < LEVELS_MAX && level != OrderBook.NONE && book.priceTicks(level) <= endTicks; count++) {
            final long perLot = market.clearing.reservation(account, market, Side.BUY, book.priceTicks(level), 1);
            final long takenLots = Math.min(Math.min(book.totalLots(level), wantedLots - lots), (budget - amount) / perLot);
            lots += takenLots;
            amount += takenLots * perLot;
            level = takenLots < book.totalLots(level) ? OrderBook.NONE : book.next(level);
        }
        return new Sweep(lots, amount);
    }

    private record Sweep(long lots, long amount) {
    }
}
