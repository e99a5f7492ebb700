package io.bourse.derivatives;

import io.bourse.engine.Account;
import io.bourse.engine.CloseReason;
import io.bourse.engine.Engine;
import io.bourse.engine.Instrument;
import io.bourse.engine.Margining;
import io.bourse.engine.Order;
import io.bourse.engine.OrderFlags;
import io.bourse.engine.OrderIntent;
import io.bourse.engine.RejectReason;
import io.bourse.engine.Trade;
import io.bourse.engine.book.Side;

import java.util.concurrent.TimeUnit;

/** Connects matching to positions. The reservation of an order is its open value, for which no money is locked. */
class PerpetualClearing implements Margining {
    private static final long RECENT_TRADE_NS = TimeUnit.SECONDS.toNanos(3);

    /** The terms of the market that is being listed. */
    Terms listedTerms;
    /** Why the last trial was refused. */
    private CloseReason refusal;
    private final FillTrials trials;
    private final ReducingOrders reducing;
    private final Engine engine;
    private final Positions positions;
    private final OrderChecks checks;
    private final Fills fills;
    private final Watch watch;
    private final ForcedFills forced;
    private final PerpetualWork work;

    PerpetualClearing(
        final Engine engine, final Positions positions, final OrderChecks checks, final Fills fills, final Watch watch,
        final FillTrials trials, final ForcedFills forced, final PerpetualWork work, final ReducingOrders reducing) {
        this.engine = engine;
        this.positions = positions;
        this.checks = checks;
        this.fills = fills;
        this.watch = watch;
        this.trials = trials;
        this.forced = forced;
        this.work = work;
        this.reducing = reducing;
    }

    @Override
    public long available(final Account account, final Instrument instrument, final Side side) {
        return Terms.VALUE_MAX;
    }

    @Override
    public long reservation(
        final Account account, final Instrument instrument, final Side side, final long priceTicks, final long lots) {
        return Math.max(1, priceTicks) * lots * instrument.quoteUnitsPerTickLot();
    }

    @Override
    public void reserve(final Order order, final long amount) {
        if (amount != 0 && OrderChecks.counts(order)) {
            addOpenValue(order, amount);
        } else if (OrderFlags.onlyReduces(order.flags())) {
            // A new or amended order may displace those that are further away.
            watch.touch(position(order).wallet.trader);
        }
    }

    @Override
    public void release(final Order order, final long amount) {
        reserve(order, -amount);
    }

    @Override
    public void chargeFees(final Trade trade) {
        trade.chargeInQuote(!isForced(trade.taker));
    }

    @Override
    public void settle(final Trade trade) {
        release(trade.maker, trade.makerReserved);
        release(trade.taker, trade.takerReserved);
        final Position taker = position(trade.taker);
        final Market market = taker.market;
        book(trade, position(trade.maker), taker);
        if (trade.priceTicks == market.instrument.lastTradePriceTicks()) {
            market.tradedNs = engine.timestampNs();
        }
        // The clearing account can lack the fees only while there is a deficit, which they then help to cover.
        final long fees = trade.makerFee + trade.takerFee;
        final long collected = Math.min(fees, engine.available(positions.clearingAccount.accountId(), market.assetId()));
        engine.extensions().collectFees(positions.clearingAccount, market.instrument, collected);
        fills.pay(PositionChange.Cause.INSURANCE, market.fund, fees - collected);
    }

    @Override
    public RejectReason check(final OrderIntent intent) {
        return checks.check(intent);
    }

    @Override
    public RejectReason checkExits(final Account account, final Instrument instrument, final int count) {
        return checks.checkExits(account, instrument, count);
    }

    @Override
    public boolean awaitsEntry(final Order exit) {
        return reducing.awaitsEntry(position(exit), exit);
    }

    @Override
    public boolean hasRecentTrade(final Instrument instrument) {
        final Market market = positions.market(instrument.instrumentId());
        return engine.timestampNs() - market.tradedNs < RECENT_TRADE_NS;
    }

    @Override
    public long closableLots(final Account account, final Instrument instrument, final Side side) {
        return positions.peek(account.accountId(), positions.market(instrument.instrumentId())).closableLots(side);
    }

    @Override
    public Margining.Verdict tryFill(final Trade trade) {
        final Position maker = position(trade.maker);
        final Position taker = position(trade.taker);
        final int count = trials.count();
        final Margining.Verdict verdict = verdict(trade, maker, taker);
        if (verdict != Margining.Verdict.PASSED) {
            trials.undo(count);
        }
        return verdict;
    }

    @Override
    public CloseReason refusal(final Margining.Verdict verdict) {
        return verdict == Margining.Verdict.OPEN_INTEREST_FULL ? CloseReason.POSITION_LIMIT : refusal;
    }

    @Override
    public CloseReason tryOrder(final Order order, final long priceTicks, final long lots) {
        return trials.attemptAlone(position(order), order.side(), lots, priceTicks);
    }

    /** A fill that is better than the bankruptcy price by its fee, and by a tick for rounding, leaves a margin no less safe. */
    @Override
    public long affordableTicks(final Order order, final long limitTicks) {
        final Position position = position(order);
        final Market market = position.market;
        final long bankruptcyTicks = position.bankruptcyTicks();
        final long feeTicks = market.usualFee(Math.max(bankruptcyTicks, market.markTicks()));
        final long ticks = position.better(limitTicks, position.worseBy(bankruptcyTicks, -feeTicks - 1));
        final boolean hasDoubtfulProfit = position.margin.firmEquity() < position.margin.equity();
        return hasDoubtfulProfit ? position.better(ticks, position.worseBy(market.markTicks(), market.slippageTicks())) : ticks;
    }

    @Override
    public void onStopRests(final Order order) {
        if (OrderFlags.onlyReduces(order.flags()) && !ReducingOrders.isListed(order)) {
            position(order).addReducingOrder(order.orderId());
        }
        work.stops.onRests(order, engine.timestampNs());
    }

    @Override
    public void undoFills() {
        trials.undo(0);
    }

    @Override
    public void onOpened(final Order order) {
        final Position position = position(order);
        position.orderCount++;
        if (ReducingOrders.isListed(order)) {
            position.addReducingOrder(order.orderId());
        }
    }

    @Override
    public void onClosed(final Order order) {
        final Position position = position(order);
        position.orderCount--;
        if (OrderFlags.onlyReduces(order.flags()) && position.reducingOrderCount() > 0) {
            position.reducingOrderIds.removeLong(order.orderId());
        }
        final boolean hasExitsOfEntry = (position.lots == 0 || order.listId() != 0) && position.reducingOrderCount() > 0;
        if (!position.isActive() || hasExitsOfEntry) {
            watch.touch(position.wallet.trader);
        }
    }

    @Override
    public void onTriggered(final Order order, final long reservation) {
        if (OrderFlags.onlyReduces(order.flags())) {
            watch.touch(position(order).wallet.trader);
        } else if (order.priceTicks() != 0) {
            addOpenValue(order, reservation);
        }
    }

    @Override
    public void onStateChanged(final Instrument instrument) {
        work.onStateChanged(positions.market(instrument.instrumentId()));
    }

    @Override
    public boolean allows(final Instrument instrument, final long maxPriceTicks, final long maxQuantityLots) {
        final Market market = positions.market(instrument.instrumentId());
        final long heldLotsMax = market == null ? listedTerms.get(Term.OPEN_INTEREST_MAX_LOTS) :
            Math.max(market.terms.get(Term.OPEN_INTEREST_MAX_LOTS), market.openInterestLots);
        final long announcedLots = market == null || market.announced == null ? 0 : market.announced.terms()
            .get(Term.OPEN_INTEREST_MAX_LOTS);
        return Terms.fits(Math.max(Math.max(heldLotsMax, announcedLots), maxQuantityLots), maxPriceTicks,
            instrument.quoteUnitsPerTickLot());
    }

    @Override
    public boolean remove(final Instrument instrument) {
        final Market market = positions.market(instrument.instrumentId());
        final boolean isUnused = market.positionCount == 1 && market.fund.margin.balance == 0 && !strandsMoney(market);
        if (isUnused) {
            positions.remove(market);
        }
        return isUnused;
    }

    /** Whether it is the last market of an asset that is still in futures wallets. */
    private boolean strandsMoney(final Market market) {
        return engine.available(positions.clearingAccount.accountId(), market.assetId()) != 0 &&
            positions.markets.stream().noneMatch(other -> other != market && other.assetId() == market.assetId());
    }

    private void book(final Trade trade, final Position maker, final Position taker) {
        final long lots = takerLots(trade);
        if (isOwn(maker, taker)) {
            fills.executeOwn(maker, trade.maker.orderId(), -lots, trade.priceTicks, trade.makerFee);
            fills.executeOwn(taker, trade.taker.orderId(), lots, trade.priceTicks, trade.takerFee);
            return;
        }
        fills.execute(PositionChange.Cause.TRADE, maker, trade.maker.orderId(), -lots, trade.priceTicks, trade.makerFee);
        if (isForced(trade.taker) && !taker.isFund()) {
            forced.onFill(taker, trade);
        } else {
            fills.execute(PositionChange.Cause.TRADE, taker, trade.taker.orderId(), lots, trade.priceTicks, trade.takerFee);
        }
    }

    boolean isOwn(final Position maker, final Position taker) {
        return maker == taker;
    }

    private Margining.Verdict verdict(final Trade trade, final Position maker, final Position taker) {
        // Both settle before their first trial, so that no trial takes a payment back.
        fills.settleFunding(maker);
        fills.settleFunding(taker);
        if (isOwn(maker, taker)) {
            refusal = trials.attemptOwn(maker, trade.makerFee + trade.takerFee);
            return refusal == null ? Margining.Verdict.PASSED : Margining.Verdict.MAKER_LACKS_MARGIN;
        }
        final Market market = maker.market;
        final long allowedLots = Math.max(market.openInterestLots, market.terms.get(Term.OPEN_INTEREST_MAX_LOTS));
        refusal = trials.attempt(maker, -takerLots(trade), trade.priceTicks, trade.makerFee);
        if (refusal != null) {
            return Margining.Verdict.MAKER_LACKS_MARGIN;
        }
        if (isForced(trade.taker)) {
            return Margining.Verdict.PASSED;
        }
        refusal = trials.attempt(taker, takerLots(trade), trade.priceTicks, trade.takerFee);
        if (refusal != null) {
            return Margining.Verdict.TAKER_LACKS_MARGIN;
        }
        return market.openInterestLots > allowedLots ? Margining.Verdict.OPEN_INTEREST_FULL : Margining.Verdict.PASSED;
    }

    private void addOpenValue(final Order order, final long amount) {
        final Position position = position(order);
        if (order.side() == Side.BUY) {
            position.bids += amount;
        } else {
            position.asks += amount;
        }
    }

    private Position position(final Order order) {
        final Market market = positions.market(order.instrumentId());
        final Position known = positions.peek(order.accountId(), market);
        if (known.isActive()) {
            return known;
        }
        final Position position = positions.open(engine.account(order.accountId()), market);
        watch.touch(position.wallet.trader);
        return position;
    }

    private static long takerLots(final Trade trade) {
        return trade.taker.side() == Side.BUY ? trade.lots : -trade.lots;
    }

    private static boolean isForced(final Order order) {
        return (order.flags() & OrderFlags.LIQUIDATION) != 0;
    }
}
