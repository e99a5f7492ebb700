package io.bourse.engine;

import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.Side;

/**
 * What the balance says about a spot order that has not been sent. The amounts come from the clearing that would reserve them.
 * Only the displayed part of the book counts, or a preview would reveal what icebergs hide.
 *
 * @param refusal why the order would be rejected for its size, or a market buy would run out of money; else null
 * @param lotsMax the largest quantity that the balance and the market allow. A market buy gets what the book offers for it.
 * @param cost    minor units of the asset that the order pays with, including the fee of a buy that is paid in it. For an order
 *                without a size, it is the most that an order can spend, without that fee.
 * @param fee     minor units of the quote or the base asset, at the higher of the account's two rates
 */
public record SpotPreview(RejectReason refusal, long lotsMax, long cost, long fee, boolean isFeeInQuote) {
    /** An order is previewed with at most this many levels of the book. */
    private static final int LEVELS_MAX = 1_000;

    /** The terms of an order. Those that it does not have are 0, and only a market buy without lots has a quote amount. */
    public record Draft(Side side, long priceTicks, long stopTicks, long lots, long quoteAmount) {
    }

    /** Whether this is a market for which there is such a preview. It may be null. */
    public static boolean isSpot(final Instrument instrument) {
        return instrument != null && instrument.clearing.isPrefunded();
    }

    /** It is a query, and changes nothing. */
    public static SpotPreview of(final Account account, final Instrument market, final Draft it) {
        final RejectReason invalid = check(account, market, it);
        if (invalid != null) {
            return new SpotPreview(invalid, 0, 0, 0, true);
        }
        final boolean isBuy = it.side == Side.BUY;
        final long available = market.clearing.available(account, market, it.side);
        final long ticks = it.priceTicks == 0 ? it.stopTicks : it.priceTicks;
        final long paidLots = isBuy && ticks == 0 ? sweep(market, it, market.maxQuantityLots, available).lots :
            available / market.clearing.reservation(account, market, it.side, ticks, 1);
        final long allowedLots = ticks == 0 ? Long.MAX_VALUE : market.maxNotional / ticks / market.quoteUnitsPerTickLot;
        final long lotsMax = Math.min(Math.min(paidLots, allowedLots), market.maxQuantityLots);
        if (it.lots == 0 && it.quoteAmount == 0) {
            return new SpotPreview(null, lotsMax, isBuy ? Math.min(available, market.maxNotional) : available, 0, true);
        }
        final long lots = it.lots == 0 ? sweep(market, it, market.maxQuantityLots, it.quoteAmount).lots : it.lots;
        final long base = lots * market.lotBaseUnits;
        final long quote = it.lots == 0 ? it.quoteAmount : value(market, it, ticks);
        final long notional = it.lots == 0 ? quote : ticks * lots * market.quoteUnitsPerTickLot;
        final RejectReason size = notional == 0 ? null : RequestChecks.checkNotional(notional, market, 0);
        final long paid = isBuy ? quote : base;
        final boolean isFeeInQuote = Fees.wouldPayInQuote(account, market, it.side, quote);
        final long fee = Fees.ofReservation(account, market, isFeeInQuote ? quote : base);
        return new SpotPreview(size == null && paid > available ? RejectReason.INSUFFICIENT_BALANCE : size, lotsMax,
            paid + (isBuy && isFeeInQuote ? Math.min(fee, Long.MAX_VALUE - paid) : 0), fee, isFeeInQuote);
    }

    private static RejectReason check(final Account account, final Instrument market, final Draft it) {
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (it.side == null || (it.priceTicks | it.stopTicks | it.lots | it.quoteAmount) < 0 ||
            it.quoteAmount != 0 && (it.side == Side.SELL || (it.priceTicks | it.stopTicks | it.lots) != 0)) {
            return RejectReason.MALFORMED;
        }
        if (Math.max(it.priceTicks, it.stopTicks) > market.maxPriceTicks) {
            return RejectReason.PRICE_ABOVE_MAXIMUM;
        }
        return it.lots > market.maxQuantityLots ? RejectReason.QUANTITY_ABOVE_MAXIMUM : null;
    }

    /** A buy with a price is valued at it, and so is a stop. A sell gets more from the bids above its limit. */
    private static long value(final Instrument market, final Draft it, final long ticks) {
        final boolean meetsBook = it.stopTicks == 0 && (it.priceTicks == 0 || it.side == Side.SELL);
        final Sweep now = sweep(market, it, meetsBook ? it.lots : 0, Long.MAX_VALUE);
        return now.amount + (it.lots - now.lots) * ticks * market.quoteUnitsPerTickLot;
    }

    /** Trades with the other side within the price range and the limit of a sell, until the lots or the budget are used up. */
    private static Sweep sweep(final Instrument market, final Draft it, final long wantedLots, final long budget) {
        final OrderBook book = market.book;
        final boolean isBuy = it.side == Side.BUY;
        int level = book.best(isBuy ? Side.SELL : Side.BUY);
        if (level == OrderBook.NONE) {
            return new Sweep(0, 0);
        }
        final long referenceTicks = market.reference.ticks() == 0 ? book.priceTicks(level) : market.reference.ticks();
        final long endTicks = it.priceTicks == 0 ? PriceBand.rangeEnd(market, it.side, referenceTicks) : it.priceTicks;
        long lots = 0;
        long amount = 0;
        for (int count = 0; count < LEVELS_MAX && level != OrderBook.NONE; count++) {
            final long ticks = book.priceTicks(level);
            final long perLot = ticks * market.quoteUnitsPerTickLot;
            final long offeredLots = (isBuy ? ticks <= endTicks : ticks >= endTicks) ? book.levelLots(level) : 0;
            final long takenLots = Math.min(Math.min(offeredLots, wantedLots - lots), (budget - amount) / perLot);
            lots += takenLots;
            amount += takenLots * perLot;
            level = takenLots < book.levelLots(level) ? OrderBook.NONE : book.next(level);
        }
        return new Sweep(lots, amount);
    }

    private record Sweep(long lots, long amount) {
    }
}
