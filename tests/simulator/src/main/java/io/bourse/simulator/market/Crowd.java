package io.bourse.simulator.market;

import io.bourse.derivatives.OrderPreview;
import io.bourse.derivatives.WalletView;
import io.bourse.engine.ClientOrderId;
import io.bourse.engine.MassQuoteRequest;
import io.bourse.engine.Order;
import io.bourse.engine.OrderFlags;
import io.bourse.engine.OrderListType;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.OrderRules;
import io.bourse.engine.OrderType;
import io.bourse.engine.Pricing;
import io.bourse.engine.Quote;
import io.bourse.engine.SelfTradePrevention;
import io.bourse.engine.TimeInForce;
import io.bourse.engine.book.Side;
import io.bourse.simulator.host.Scheduler;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** A maker who quotes around the true price, leveraged traders, and a group that trades with itself at any price. */
final class Crowd {
    static final double USUAL_SPREAD = 0.001;
    static final long USUAL_DEPTH_LOTS = 20_000;

    double spread = USUAL_SPREAD;
    long depthLots = USUAL_DEPTH_LOTS;

    private final Scheduler scheduler;
    private final RandomGenerator random;
    private final Venue venue;
    private final Audit audit;

    Crowd(final Scheduler scheduler, final Venue venue, final Audit audit) {
        this.scheduler = scheduler;
        this.venue = venue;
        this.audit = audit;
        random = scheduler.random();
    }

    void quote(final int market, final long trueTicks) {
        final MassQuoteRequest request = new MassQuoteRequest();
        request.quoteSetId = 1;
        request.count = 1;
        final Quote quote = request.quotes[0];
        quote.instrumentId = market;
        quote.bidPriceTicks = Math.round(trueTicks * (1 - spread));
        quote.askPriceTicks = Math.round(trueTicks * (1 + spread));
        quote.bidQuantityLots = depthLots;
        quote.askQuantityLots = depthLots;
        venue.require(Venue.MAKER, it -> venue.engine.resetProtection(it, 1, Venue.SECOND_NS, 0, 0, 0));
        venue.require(Venue.MAKER, it -> venue.engine.massQuote(it, request));
    }

    void trade(final int market, final long trueTicks) {
        final long account = scheduler.pick(Venue.TRADERS);
        final long lots = venue.lots(account, market);
        if (lots == 0) {
            final long wantedLots = fund(account, market, trueTicks);
            enter(account, market, affordable(account, market, wantedLots), trueTicks);
        } else if (venue.hasPositionRequests() && scheduler.chance(0.05)) {
            final long distance = Long.signum(lots) * Math.round(trueTicks * random.nextDouble(0.002, 0.08));
            venue.run(account, it -> venue.perpetuals.setExits(it, market, lots, trueTicks + distance, trueTicks - distance));
        } else if (scheduler.chance(0.15)) {
            venue.order(account, exit(market, lots, trueTicks));
        } else if (scheduler.chance(0.3)) {
            audit.withdrawAll(account);
        } else {
            audit.tryProtection(account, market);
        }
    }

    /** Some traders ask first how large their order can be. */
    private long affordable(final long account, final int market, final long lots) {
        if (!venue.hasPositionRequests() || !scheduler.chance(0.1)) {
            return lots;
        }
        final OrderPreview.Draft draft = new OrderPreview.Draft(market, lots > 0 ? Side.BUY : Side.SELL, 0, 0, 0, false);
        return Long.signum(lots) * Math.max(1, venue.perpetuals.preview(account, draft).lotsMax());
    }

    /** A newcomer takes over the whole position of somebody who has won, and leaves after a while. */
    void welcome(final int market, final long trueTicks) {
        final long newcomer = scheduler.pick(Venue.NEWCOMERS);
        final Optional<WalletView> winner = venue.customers().stream().filter(wallet -> wallet.accountId() != Venue.MAKER &&
            wallet.positions().stream().anyMatch(it -> it.instrumentId() == market &&
                it.lots() * trueTicks - it.cost() > Math.abs(it.cost()) / 10))
            .max(Comparator.comparingLong(wallet -> Math.abs(venue.lots(wallet.accountId(), market))));
        if (winner.isPresent() && venue.lots(newcomer, market) == 0) {
            final long lots = venue.lots(winner.get().accountId(), market);
            final OrderRequest leaving = Venue.request(market, -lots, trueTicks);
            leaving.flags = OrderFlags.REDUCE_ONLY;
            venue.run(newcomer, it -> venue.perpetuals.setLeverage(it, market, 1));
            venue.transfer(newcomer, 2 * Math.abs(lots) * trueTicks);
            venue.cancelAll(newcomer, market);
            venue.order(newcomer, Venue.request(market, lots, trueTicks));
            venue.order(winner.get().accountId(), leaving);
        } else if (venue.lots(newcomer, market) != 0 && scheduler.chance(0.1)) {
            venue.order(newcomer, Venue.request(market, -venue.lots(newcomer, market), 0));
        }
    }

    /** A market order, a limit order that trades at once, or one that waits. Half of them have exits. */
    private void enter(final long account, final int market, final long lots, final long trueTicks) {
        final long offset = Long.signum(lots) * trueTicks / scheduler.pick(List.of(800, -200));
        final OrderRequest entry = Venue.request(market, lots, scheduler.chance(0.5) ? 0 : trueTicks + offset);
        final long distance = Long.signum(lots) * Math.round(trueTicks * random.nextDouble(0.01, 0.04));
        final OrderRequest stop = attached(market, -lots, OrderType.STOP_LOSS, trueTicks - distance);
        final OrderType targetType = scheduler.pick(List.of(OrderType.LIMIT_MAKER, OrderType.TAKE_PROFIT));
        switch (random.nextInt(6)) {
            case 0 -> venue.orderList(account, OrderListType.OTO, entry, stop);
            case 1 -> venue.orderList(account, OrderListType.OTOCO, entry,
                attached(market, -lots, targetType, trueTicks + distance), stop);
            case 2 -> {
                stop.flags ^= OrderFlags.REDUCE_ONLY | OrderFlags.CLOSE_POSITION | OrderFlags.ENDS_WITH_POSITION;
                stop.quantityLots = 0;
                venue.order(account, entry);
                venue.order(account, stop);
            }
            default -> venue.order(account, entry);
        }
    }

    private OrderRequest attached(final int market, final long lots, final OrderType type, final long ticks) {
        final OrderRequest it = Venue.request(market, lots, ticks);
        it.orderType = type.code();
        it.flags = OrderFlags.REDUCE_ONLY;
        if (type != OrderType.LIMIT_MAKER) {
            it.stopPriceTicks = ticks;
            it.priceTicks = 0;
            it.flags |= trigger();
        }
        return it;
    }

    private int trigger() {
        return scheduler.pick(List.of(0, OrderFlags.TRIGGER_ON_MARK, OrderFlags.TRIGGER_ON_MARK | OrderFlags.PRICE_PROTECT));
    }

    void collude(final int market, final long trueTicks) {
        final long account = scheduler.pick(Venue.GROUP);
        final long lots = venue.lots(account, market);
        switch (random.nextInt(10)) {
            case 0, 1 -> cross(account, market, fund(account, market, trueTicks), scheduler.chance(0.7) ? trueTicks :
                any(trueTicks));
            case 2, 3 -> {
                // A part of the position carries all that the account can spare to a partner.
                final long part = Math.ceilDiv(Math.abs(lots) + 1, scheduler.pick(List.of(3, 20)));
                final long gift = (venue.surplus(account, market) + part * trueTicks / 42) / part;
                cross(account, market, -Long.signum(lots) * part, Math.max(1, trueTicks - Long.signum(lots) * gift));
            }
            case 4 -> {
                audit.isolateAll(account, market);
                audit.withdrawAll(account);
            }
            case 5 -> venue.cancelAll(account, market);
            case 6 -> change(account, market, trueTicks);
            default -> venue.order(account, anyOrder(market, trueTicks));
        }
    }

    /** The operator has told the group what comes next, so each member takes a side with as little money as it can. */
    void actOnTip(final int market, final long trueTicks) {
        Venue.GROUP.forEach(account -> venue.cancelAll(account, market));
        Venue.GROUP.forEach(account -> cross(account, market, fund(account, market, trueTicks), trueTicks));
        Venue.GROUP.forEach(audit::withdrawAll);
    }

    /** Chooses a leverage and a mode, and returns the signed lots for which it has paid in just enough. */
    private long fund(final long account, final int market, final long trueTicks) {
        final int index = scheduler.pick(List.of(0, 0, 1, 2, 3));
        final int leverage = Venue.BRACKETS.get(index).leverageMax();
        final long notional = Math.round(Venue.BRACKETS.get(index + 1).floor() * scheduler.pick(List.of(0.002, 0.5, 0.95)));
        venue.run(account, it -> venue.perpetuals.setLeverage(it, market, leverage));
        venue.run(account, it -> venue.perpetuals.setMarginMode(it, market, scheduler.chance(0.3)));
        venue.transfer(account, Math.max(1, notional / leverage + notional / 250 - venue.wallet(account).withdrawable()));
        return scheduler.pick(List.of(1, 1, -1)) * Math.ceilDiv(notional, trueTicks);
    }

    private void cross(final long account, final int market, final long lots, final long priceTicks) {
        final long partner = scheduler.pick(Venue.GROUP);
        venue.transfer(partner, Math.abs(lots) * priceTicks / scheduler.pick(List.of(2, 15)));
        venue.order(partner, Venue.request(market, -lots, priceTicks));
        venue.order(account, Venue.request(market, lots, priceTicks));
    }

    private void change(final long account, final int market, final long trueTicks) {
        final List<Order> orders = venue.orders(account, market);
        final long orderId = orders.isEmpty() ? 1 : scheduler.pick(orders).orderId();
        final OrderRequest other = anyOrder(market, trueTicks);
        if (scheduler.chance(0.5)) {
            venue.amendedOrderId = orderId;
            venue.run(account, it -> venue.engine.amendOrder(it, orderId, ClientOrderId.NONE, other.priceTicks,
                other.quantityLots));
            venue.amendedOrderId = 0;
        } else {
            venue.run(account, it -> venue.engine.replaceOrder(it, orderId, ClientOrderId.NONE, other, 0));
        }
    }

    /** A target, or one of the forms of a stop loss. */
    private OrderRequest exit(final int market, final long lots, final long trueTicks) {
        final long distance = Long.signum(lots) * Math.round(trueTicks * random.nextDouble(0.005, 0.08));
        final OrderType type = scheduler.pick(List.of(OrderType.LIMIT, OrderType.STOP_LOSS, OrderType.STOP_LOSS_LIMIT));
        final OrderRequest it = Venue.request(market, -lots, trueTicks + distance);
        it.orderType = type.code();
        it.flags = OrderFlags.REDUCE_ONLY;
        if (type == OrderType.STOP_LOSS && scheduler.chance(0.5)) {
            it.flags = OrderFlags.CLOSE_POSITION;
            it.quantityLots = 0;
        }
        if (type != OrderType.LIMIT) {
            it.stopPriceTicks = trueTicks - distance;
            it.priceTicks = type == OrderType.STOP_LOSS ? 0 : it.stopPriceTicks - distance / 10;
            it.flags |= trigger();
        }
        return it;
    }

    private OrderRequest anyOrder(final int market, final long trueTicks) {
        final long lots = scheduler.pick(List.of(-1, 1)) * random.nextLong(1, scheduler.pick(List.of(60, 1_200, 20_000)));
        final OrderType type = scheduler.chance(0.5) ? OrderType.LIMIT : scheduler.pick(List.of(OrderType.values()));
        final OrderRequest it = Venue.request(market, lots, OrderRules.hasLimit(type.code()) ? any(trueTicks) : 0);
        it.orderType = type.code();
        if (type != OrderType.MARKET) {
            it.timeInForce = (scheduler.chance(0.7) ? TimeInForce.GTC : scheduler.pick(List.of(TimeInForce.values()))).code();
            it.expireTimeNs = it.timeInForce == TimeInForce.GTD.code() ? venue.nowNs() + 5 * Venue.SECOND_NS : 0;
        }
        if (OrderRules.isStop(type.code())) {
            it.trailingDeltaBasisPoints = scheduler.pick(List.of(0, 0, 100));
            it.stopPriceTicks = it.trailingDeltaBasisPoints == 0 ? any(trueTicks) : 0;
        } else if (scheduler.chance(0.1)) {
            it.pricing = scheduler.pick(List.of(Pricing.values())).code();
        }
        it.flags = scheduler.chance(0.2) ? OrderFlags.REDUCE_ONLY : 0;
        it.selfTradePrevention = scheduler.chance(0.8) ? 0 : scheduler.pick(List.of(SelfTradePrevention.values())).code();
        return it;
    }

    private long any(final long trueTicks) {
        final double width = scheduler.pick(List.of(0.005, 0.03, 0.1, 1.0));
        return Math.max(1, Math.round(trueTicks * (1 + random.nextDouble(-width, width))));
    }
}
