package io.bourse.simulator.client;

import io.bourse.schema.MarginAction;
import io.bourse.schema.OrderListType;
import io.bourse.schema.OrderType;
import io.bourse.schema.Pricing;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.truth.Fact;
import io.bourse.simulator.truth.Facts;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.OrderLabel;

import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

import static io.bourse.gateway.transport.request.OrderField.DISPLAY_QUANTITY;
import static io.bourse.gateway.transport.request.OrderField.EXPIRE_TIME;
import static io.bourse.gateway.transport.request.OrderField.MINIMUM_QUANTITY;
import static io.bourse.gateway.transport.request.OrderField.PRICE;
import static io.bourse.gateway.transport.request.OrderField.QUANTITY;
import static io.bourse.gateway.transport.request.OrderField.QUOTE_QUANTITY;
import static io.bourse.gateway.transport.request.OrderField.STOP_PRICE;
import static io.bourse.gateway.transport.request.OrderField.TRAILING_DELTA;

/** Chooses the random requests of all clients. Prices stay near one level, so that orders trade and stops trigger. */
public final class Workload {
    /** The price around which all markets trade, in ticks. */
    public static final long MIDDLE = 1_000;

    private static final int SPREAD = 6;
    private static final int QUANTITY_MAX = 30;
    /** A client with more open orders mostly cancels. */
    private static final int OPEN_ORDERS_MAX = 25;
    private static final List<Side> SIDES = List.of(Side.BUY, Side.SELL);
    private static final List<SelfTradePrevention> PREVENTIONS = List.of(SelfTradePrevention.NONE,
        SelfTradePrevention.EXPIRE_TAKER, SelfTradePrevention.EXPIRE_MAKER, SelfTradePrevention.EXPIRE_BOTH,
        SelfTradePrevention.DECREMENT);

    private final Scheduler scheduler;
    private final RandomGenerator random;
    private long idCount = 100_000;

    /** Creates the workload of a run. */
    public Workload(final Scheduler scheduler) {
        this.scheduler = scheduler;
        random = scheduler.random();
    }

    /** Returns a client order id that is unique in the run. It is a number, which every protocol can carry. */
    String nextId() {
        idCount++;
        return Long.toString(idCount);
    }

    Request next(final Portfolio view) {
        final List<Facts> open = view.openOrders();
        final Market market = scheduler.pick(view.markets());
        if (open.size() > OPEN_ORDERS_MAX && scheduler.chance(0.2)) {
            return new Request.CancelAll(market);
        }
        if (!open.isEmpty() && scheduler.chance(0.4)) {
            // A client also acts on orders that have just ended, as it does when a report is still on its way.
            return change(scheduler.chance(0.1) ? view.lastEnded().orElse(open.getFirst()) : scheduler.pick(open), open);
        }
        return switch (random.nextInt(26)) {
            case 0, 1 -> new Request.EnterBatch(Stream.generate(() -> order(market)).limit(random.nextInt(2, 6)).toList());
            case 2, 3 -> market == Market.PERPETUAL ? margin() : list(market);
            case 4 -> new Request.Protect(random.nextInt(2, 20), scheduler.chance(0.5) ? 0 : quantity());
            case 5, 6 -> new Request.Quote(market, passivePrice(Side.BUY), passivePrice(Side.SELL), quantity());
            case 7 -> scheduler.chance(0.3) ? new Request.CancelAll(market) : new Request.Enter(order(market));
            case 8 -> scheduler.chance(0.5) ? new Request.CancelQuote(market) : new Request.Review();
            default -> new Request.Enter(order(market));
        };
    }

    private Request change(final Facts order, final List<Facts> open) {
        if (order.number(Fact.LIST_ID) != 0 && scheduler.chance(0.3)) {
            return new Request.CancelList(order);
        }
        final boolean hasLimit = order.number(Fact.PRICE) != 0;
        return switch (random.nextInt(hasLimit ? 11 : 5)) {
            case 0 -> new Request.Status(order);
            case 1 -> new Request.CancelBatch(open.subList(0, Math.min(open.size(), random.nextInt(1, 5))));
            case 2, 3, 4 -> new Request.Cancel(order);
            case 5, 6 -> new Request.Amend(order, order.number(Fact.PRICE), quantity(), nextId());
            case 7 -> new Request.Amend(order, nearPrice(), quantity(), nextId());
            case 8 -> new Request.AmendBatch(Stream.concat(Stream.of(order), open.stream().limit(3))
                .filter(each -> each.number(Fact.PRICE) != 0)
                .map(each -> new Request.Amend(each, nearPrice(), quantity(), nextId())).toList());
            default -> new Request.Replace(order, limit(Market.of(order), order.isBuy() ? Side.BUY : Side.SELL));
        };
    }

    private Terms order(final Market market) {
        final Terms order = limit(market, scheduler.pick(SIDES));
        switch (random.nextInt(20)) {
            case 0, 1 -> withoutLimit(order, OrderType.MARKET).timeInForce = TimeInForce.IOC;
            case 2 -> {
                withoutLimit(order, OrderType.MARKET).timeInForce = TimeInForce.IOC;
                order.set(QUOTE_QUANTITY, order.get(QUANTITY) * MIDDLE * Market.TICK_LOT_UNITS);
                order.set(QUANTITY, 0);
            }
            case 3 -> order.type = OrderType.LIMIT_MAKER;
            case 4 -> stop(withoutLimit(order, scheduler.pick(List.of(OrderType.STOP_LOSS, OrderType.TAKE_PROFIT))));
            case 5 -> {
                order.type = scheduler.pick(List.of(OrderType.STOP_LOSS_LIMIT, OrderType.TAKE_PROFIT_LIMIT));
                stop(order);
            }
            case 6 -> withoutLimit(order, OrderType.STOP_LOSS).set(TRAILING_DELTA, random.nextInt(20, 80));
            case 7 -> order.timeInForce = scheduler.pick(List.of(TimeInForce.IOC, TimeInForce.FOK, TimeInForce.DAY));
            case 8 -> {
                order.timeInForce = TimeInForce.GTD;
                order.set(EXPIRE_TIME, scheduler.running().timeMs() + random.nextInt(500, 20_000));
            }
            case 9 -> order.set(DISPLAY_QUANTITY, Math.max(1, order.get(QUANTITY) / 3));
            case 10 -> {
                order.timeInForce = TimeInForce.IOC;
                order.set(MINIMUM_QUANTITY, Math.max(1, order.get(QUANTITY) / 2));
            }
            case 11 -> withoutLimit(order, OrderType.LIMIT).pricing =
                scheduler.pick(List.of(Pricing.PRIMARY_PEG, Pricing.MARKET_PEG));
            case 12 -> {
                order.type = OrderType.LIMIT_MAKER;
                order.pricing = Pricing.SLIDE;
            }
            case 13 -> order.cancelsOnDisconnect = true;
            default -> order.labels = scheduler.chance(0.3) ? Map.of() : OrderLabel.read(label -> random.nextInt(3));
        }
        return market == Market.PERPETUAL ? withFlags(order) : order;
    }

    /** Any flag that the type allows can occur, also in a combination that the engine rejects. */
    private Terms withFlags(final Terms order) {
        final boolean isStop = order.get(STOP_PRICE) != 0 || order.get(TRAILING_DELTA) != 0;
        order.flags = OrderFlag.where(flag -> switch (flag.use()) {
            case ANY_ORDER -> scheduler.chance(flag == OrderFlag.REDUCE_ONLY ? 0.25 : 0.05);
            case STOP, TRIGGER -> isStop && scheduler.chance(0.35);
            case REPORT -> false;
        });
        if (order.flags.contains(OrderFlag.CLOSE_POSITION)) {
            order.set(QUANTITY, 0);
        }
        return order;
    }

    private Request margin() {
        return switch (random.nextInt(6)) {
            case 0 -> new Request.Margin(MarginAction.SET_LEVERAGE, random.nextInt(10, 55));
            case 1 -> new Request.Margin(scheduler.chance(0.5) ? MarginAction.USE_CROSS : MarginAction.USE_ISOLATED, 0);
            case 2 -> new Request.Margin(MarginAction.ADJUST_ISOLATED, random.nextInt(-2_000, 2_000));
            default -> new Request.Margin(MarginAction.TRANSFER, random.nextInt(-20_000, 40_000));
        };
    }

    /** An entry, a profit target and a stop, or two of these. */
    private Request list(final Market market) {
        final Terms entry = limit(market, scheduler.pick(SIDES));
        final Side exit = entry.side == Side.BUY ? Side.SELL : Side.BUY;
        final Terms target = limit(market, exit);
        target.type = OrderType.LIMIT_MAKER;
        target.set(PRICE, passivePrice(exit));
        final Terms stop = stop(withoutLimit(limit(market, exit), OrderType.STOP_LOSS));
        target.set(QUANTITY, entry.get(QUANTITY));
        stop.set(QUANTITY, entry.get(QUANTITY));
        target.selfTradePrevention = entry.selfTradePrevention;
        stop.selfTradePrevention = entry.selfTradePrevention;
        return switch (random.nextInt(3)) {
            case 0 -> new Request.EnterList(OrderListType.OCO, nextId(), List.of(target, stop));
            case 1 -> new Request.EnterList(OrderListType.OTO, nextId(), List.of(entry, target));
            default -> new Request.EnterList(OrderListType.OTOCO, nextId(), List.of(entry, target, stop));
        };
    }

    private Terms limit(final Market market, final Side side) {
        final Terms order = new Terms(nextId(), market, side);
        order.set(PRICE, scheduler.chance(0.5) ? passivePrice(side) : nearPrice());
        order.set(QUANTITY, quantity());
        order.selfTradePrevention = scheduler.chance(0.3) ? scheduler.pick(PREVENTIONS) : null;
        return order;
    }

    private static Terms withoutLimit(final Terms order, final OrderType type) {
        order.type = type;
        order.set(PRICE, 0);
        return order;
    }

    private Terms stop(final Terms order) {
        final boolean isLoss = order.type == OrderType.STOP_LOSS || order.type == OrderType.STOP_LOSS_LIMIT;
        order.set(STOP_PRICE, passivePrice(isLoss == (order.side == Side.BUY) ? Side.SELL : Side.BUY));
        return order;
    }

    private long passivePrice(final Side side) {
        return MIDDLE + (side == Side.BUY ? -1 : 1) * random.nextLong(1, SPREAD);
    }

    private long nearPrice() {
        return MIDDLE + random.nextInt(-SPREAD, SPREAD + 1);
    }

    private long quantity() {
        return random.nextLong(1, QUANTITY_MAX);
    }
}
