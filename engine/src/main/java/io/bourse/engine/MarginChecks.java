package io.bourse.engine;

import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.Side;

/** Asks the {@link Margining} of an instrument about orders and fills, and cuts or ends the orders that it does not allow. */
class MarginChecks {
    /** The most resting orders that one liquidation order meets. */
    private static final int FORCED_MAKERS_MAX = 100;
    /** The most resting orders that count towards the minimum quantity of an order, or towards all of a FOK order. */
    private static final int REHEARSED_MAKERS_MAX = 1_000;

    private final OrderIntent intent = new OrderIntent();
    private final Trade trial = new Trade();
    private final OpenOrders orders;
    private final OrderLifecycle lifecycle;
    private final Expiries expiries;

    MarginChecks(final OpenOrders orders, final OrderLifecycle lifecycle, final Expiries expiries) {
        this.orders = orders;
        this.lifecycle = lifecycle;
        this.expiries = expiries;
    }

    RejectReason checkEntry(
        final OrderRequest request, final Instrument instrument, final Account account, final Side side, final long limitTicks,
        final Order original) {
        final OrderType type = OrderType.of(request.orderType);
        intent.account = account;
        intent.instrument = instrument;
        intent.side = side;
        intent.flags = request.flags;
        intent.isWaiting = type.isStop();
        intent.isMarket = !type.hasLimit();
        return check(limitTicks, request.quantityLots, type.hasLimit(), original);
    }

    RejectReason checkAmend(final Order order, final long priceTicks, final long remainingLots) {
        if (order.account.isBlocked() && !isExit(order.instrument, order.flags(), order.side, priceTicks, 0)) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        describe(order);
        return check(priceTicks, remainingLots, true, order);
    }

    /**
     * Whether an order only reduces a position, at a price within the range around its trigger or the mark. Liquidation goes on
     * under a block, so such an order passes one. Any other price could carry the money of a blocked account to another.
     */
    boolean isExit(final Instrument instrument, final int flags, final Side side, final long limitTicks, final long stopTicks) {
        if (!onlyReduces(instrument, flags)) {
            return false;
        }
        final long aroundTicks = stopTicks > 0 ? Math.min(stopTicks, instrument.maxPriceTicks) : instrument.reference.ticks();
        return limitTicks == 0 || UnexpiredOrders.isWithin(limitTicks, side, PriceBand.rangeEnd(instrument, side, aroundTicks));
    }

    boolean onlyReduces(final Instrument instrument, final int flags) {
        return hasMargin(instrument) && OrderFlags.onlyReduces(flags);
    }

    /** The band of a perpetual bounds only how far an order reaches into the other side, so a distant target can rest. */
    boolean isExemptFromBand(final Instrument instrument, final Side side, final long limitTicks) {
        return hasMargin(instrument) && UnexpiredOrders.isWithin(limitTicks, side, instrument.reference.ticks());
    }

    /** Whether it is a liquidation order, which has bounds of its own in place of the price band. */
    boolean isForced(final Order order) {
        return hasMargin(order.instrument) && (order.flags() & OrderFlags.LIQUIDATION) != 0;
    }

    /** Whether a taker that has met this many makers must leave the rest to a later order. */
    boolean hasMetEnough(final Order taker, final int makerCount) {
        return makerCount >= FORCED_MAKERS_MAX && isForced(taker);
    }

    /** Whether it is a stop that must stay in force until it is filled. */
    boolean isProtectiveStop(final Order order) {
        return order.orderType.isStop() && hasMargin(order.instrument) && order.protectsPosition();
    }

    /** The limit of such a stop, on the price step. It stays clear of prices at which the stop would expire. */
    static long protectiveLimit(final Order order, final long limitTicks) {
        final Instrument instrument = order.instrument;
        final long endTicks = PriceBand.rangeEnd(instrument, order.side, instrument.reference.ticks());
        final boolean leavesBlock = order.account.isBlocked() && !UnexpiredOrders.isWithin(limitTicks, order.side, endTicks);
        final long affordableTicks = margining(instrument).affordableTicks(order, leavesBlock ? endTicks : limitTicks);
        final long ticks = PriceBand.onStep(instrument, order.side, affordableTicks);
        return Math.clamp(ticks, instrument.priceStepTicks, PriceBand.onStep(instrument, Side.BUY, instrument.maxPriceTicks));
    }

    /** Where a market stop rests after it has taken all within a limit. The next order must not get that limit. */
    long restingLimit(final Order order, final long limitTicks) {
        return protectiveLimit(order, order.instrument.reference.ticks());
    }

    /**
     * A trade of an account with itself would use up an order that protects its position, and reduce nothing. Returns the order
     * that must give way, or null.
     */
    Order ownObstacle(final Order maker, final Order taker) {
        if (maker.account != taker.account) {
            return null;
        }
        if (reducesPosition(taker)) {
            return maker;
        }
        return reducesPosition(maker) ? taker : null;
    }

    private static boolean reducesPosition(final Order order) {
        return order.protectsPosition() && closableLots(order) > 0;
    }

    /** Whether a triggered stop has no position to reduce yet, and must wait for a fill of its entry. */
    boolean awaitsEntry(final Order order) {
        return hasMargin(order.instrument) && margining(order.instrument).awaitsEntry(order);
    }

    /** Returns why a list that has passed the checks of its orders may not enter the market of a perpetual, or null. */
    static RejectReason checkList(
        final OrderListType type, final OrderRequest[] requests, final Instrument instrument, final Account account) {
        final RejectReason reason = Exits.check(type, requests, instrument);
        return reason == null ? checkExits(account, instrument, type.hasPair() ? 2 : 1) : reason;
    }

    /** Returns why an account may not have so many more exits, or null. */
    static RejectReason checkExits(final Account account, final Instrument instrument, final int addedCount) {
        return margining(instrument).checkExits(account, instrument, addedCount);
    }

    boolean hasMargin(final Instrument instrument) {
        return !instrument.clearing.isPrefunded();
    }

    /**
     * Expires the orders on one side of a crossed book that could not trade at the auction's price, or at their limit if they do
     * not accept that price. Returns their number.
     */
    int expireUnfunded(final Instrument instrument, final Side side, final long auctionTicks) {
        final OrderBook book = instrument.book;
        final long crossedTicks = book.bestPriceTicks(side.opposite());
        int count = 0;
        int slot = book.firstWithin(side, crossedTicks);
        while (slot != OrderBook.NONE) {
            final Order order = orders.order(slot);
            slot = nextWithin(book, slot, side.opposite(), crossedTicks);
            final long ticks = UnexpiredOrders.isWithin(auctionTicks, side, order.priceTicks) ? auctionTicks : order.priceTicks;
            final CloseReason refusal = margining(instrument).tryOrder(order, ticks, allowedLots(order));
            if (refusal != null) {
                lifecycle.expire(order, refusal);
                count++;
            }
        }
        margining(instrument).undoFills();
        return count;
    }

    /** Returns why a triggered stop must expire, or null. */
    CloseReason checkTrigger(final Order order) {
        final Instrument instrument = order.instrument;
        if (instrument.clearing.isPrefunded()) {
            return null;
        }
        final long limitTicks = order.orderType.hasLimit() ? order.priceTicks : PriceBand.rangeEnd(instrument, order.side,
            instrument.reference.ticks());
        describe(order);
        return switch (check(limitTicks, order.remainingLots, false, order)) {
            case null -> null;
            case REDUCE_ONLY_REJECTED -> CloseReason.REDUCE_ONLY;
            case STALE_INDEX -> CloseReason.STALE_INDEX;
            case IN_LIQUIDATION -> CloseReason.LIQUIDATION;
            case INSUFFICIENT_MARGIN -> CloseReason.INSUFFICIENT_MARGIN;
            default -> CloseReason.POSITION_LIMIT;
        };
    }

    /** Gives a stop that has passed {@link #checkTrigger} the quantity that its flags ask for. */
    void fitTriggered(final Order order) {
        if (order.instrument.clearing.isPrefunded()) {
            return;
        }
        final long lots = OrderRules.coveredLots(order.flags(), order.remainingLots, closableLots(order));
        if (lots != order.remainingLots) {
            lifecycle.resize(order, lots);
        }
        margining(order.instrument).onTriggered(order, order.locked);
    }

    /** Cuts or cancels a resting order that may only reduce a position which has shrunk. Returns whether it did. */
    boolean cut(final Order order) {
        final long lots = allowedLots(order);
        if (lots == order.remainingLots) {
            return false;
        }
        lifecycle.cut(order, lots);
        return true;
    }

    Margining.Verdict checkFill(final Order maker, final Order taker, final long priceTicks, final long lots) {
        final long takerPrepaid = Fees.prepaid(taker);
        final Margining.Verdict verdict = tryFill(maker, taker, priceTicks, lots);
        Fees.restorePrepaid(taker, takerPrepaid);
        margining(taker.instrument).undoFills();
        return verdict;
    }

    /** Whether a taker would trade this many lots. Any fill may be refused, so they are all rehearsed in their order. */
    boolean covers(final Order taker, final long wantedLots, final long limitTicks) {
        final long takerPrepaid = Fees.prepaid(taker);
        final long lots = rehearse(taker, wantedLots, limitTicks, REHEARSED_MAKERS_MAX);
        Fees.restorePrepaid(taker, takerPrepaid);
        margining(taker.instrument).undoFills();
        return lots >= wantedLots;
    }

    static CloseReason refusal(final Instrument instrument, final Margining.Verdict verdict) {
        return margining(instrument).refusal(verdict);
    }

    static void onStopRests(final Order order) {
        margining(order.instrument).onStopRests(order);
    }

    private static Margining margining(final Instrument instrument) {
        return (Margining) instrument.clearing;
    }

    long rehearse(final Order taker, final long wantedLots, final long limitTicks, final int makersMax) {
        final OrderBook book = taker.instrument.book;
        long tradedLots = 0;
        int makersLeft = makersMax;
        int slot = book.firstWithin(taker.side.opposite(), limitTicks);
        for (; slot != OrderBook.NONE && tradedLots < wantedLots; slot = nextWithin(book, slot, taker.side, limitTicks)) {
            if (makersLeft == 0) {
                break;
            }
            makersLeft--;
            final Order maker = orders.order(slot);
            if (expiries.isDue(maker)) {
                continue;
            }
            if (taker.preventsSelfTrades() && SelfTrades.isOwn(maker.account, taker)) {
                if (taker.selfTradePrevention != SelfTradePrevention.EXPIRE_MAKER) {
                    break;
                }
                continue;
            }
            final Order obstacle = ownObstacle(maker, taker);
            if (obstacle == taker) {
                break;
            }
            final long lots = obstacle == maker ? 0 : Math.min(allowedLots(maker), taker.remainingLots - tradedLots);
            if (lots == 0) {
                continue;
            }
            final Margining.Verdict verdict = tryFill(maker, taker, maker.priceTicks, lots);
            if (verdict == Margining.Verdict.PASSED) {
                tradedLots += lots;
            } else if (verdict != Margining.Verdict.MAKER_LACKS_MARGIN) {
                break;
            }
        }
        return tradedLots;
    }

    private static int nextWithin(final OrderBook book, final int slot, final Side takerSide, final long limitTicks) {
        if (book.nextOrder(slot) != OrderBook.NONE) {
            return book.nextOrder(slot);
        }
        final int level = book.next(book.levelOf(slot));
        final boolean isWithin = level != OrderBook.NONE && UnexpiredOrders.isWithin(book.priceTicks(level), takerSide,
            limitTicks);
        return isWithin ? book.firstOrder(level) : OrderBook.NONE;
    }

    private Margining.Verdict tryFill(final Order maker, final Order taker, final long priceTicks, final long lots) {
        final long makerPrepaid = Fees.prepaid(maker);
        final long takerPrepaid = Fees.prepaid(taker);
        trial.begin(maker, taker, priceTicks, lots);
        final Margining.Verdict verdict = margining(maker.instrument).tryFill(trial);
        Fees.restorePrepaid(maker, makerPrepaid);
        if (verdict != Margining.Verdict.PASSED) {
            Fees.restorePrepaid(taker, takerPrepaid);
        }
        return verdict;
    }

    private static long allowedLots(final Order order) {
        return OrderFlags.onlyReduces(order.flags()) ? Math.min(order.remainingLots, closableLots(order)) : order.remainingLots;
    }

    private static long closableLots(final Order order) {
        return order.instrument.clearing.closableLots(order.account, order.instrument, order.side);
    }

    private void describe(final Order order) {
        intent.account = order.account;
        intent.instrument = order.instrument;
        intent.side = order.side;
        intent.flags = order.flags();
        intent.isWaiting = false;
        intent.isMarket = !order.orderType.hasLimit();
    }

    private RejectReason check(final long priceTicks, final long lots, final boolean isExact, final Order original) {
        intent.priceTicks = priceTicks;
        intent.lots = lots;
        intent.isExact = isExact;
        intent.original = original;
        return margining(intent.instrument).check(intent);
    }
}
