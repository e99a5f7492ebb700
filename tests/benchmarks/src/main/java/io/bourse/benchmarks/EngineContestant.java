package io.bourse.benchmarks;

import io.bourse.client.orderflow.OrderFlow;
import io.bourse.engine.ClientOrderId;
import io.bourse.engine.CloseReason;
import io.bourse.engine.CommandHeader;
import io.bourse.engine.CommandResult;
import io.bourse.engine.Engine;
import io.bourse.engine.EngineLimits;
import io.bourse.engine.EngineListener;
import io.bourse.engine.Instrument;
import io.bourse.engine.Order;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.OrderType;
import io.bourse.engine.TimeInForce;

import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * The whole engine with accounts, reservations, balances and events. One account buys, the other sells. A modify is an
 * amend, or a replace if an amend would keep the queue position of the order. The engine assigns its own order ids, and a
 * client knows the ids and executed quantities of its orders. This adapter records them when a flow is played for the
 * first time, so that later runs need no look-ups. The order id of the flow is passed as the session id, which the engine
 * does not interpret.
 */
final class EngineContestant implements Contestant, EngineListener {
    private static final long MONEY = Long.MAX_VALUE / 8;
    private static final long LARGEST = 1L << 31;
    private static final int OPEN_ORDERS = 4_000_000;

    private final ReportRing ring;
    private final OrderRequest request = new OrderRequest();
    /**
     * By order id of the flow: the engine's order id shifted left by one bit, plus the side. Null except while a flow is
     * played for the first time.
     */
    private long[] entries;
    /** By flow and message: the entry of the order to cancel or modify; 0 if it never existed. */
    private final Map<OrderFlow, long[]> entriesOfFlows = new IdentityHashMap<>();
    private long[] flowEntries;
    /** By flow and message: the total quantity in lots to which a modify amends its order; 0 for a replace. */
    private final Map<OrderFlow, long[]> totalsOfFlows = new IdentityHashMap<>();
    private long[] flowTotals;
    private Engine engine;
    private BareEngine bare;
    private int type;
    private int sequence;
    private long flowId;
    /** Whether the order to cancel or modify was found. */
    private boolean found;
    private int foundSide;
    private long foundPrice;

    EngineContestant(final ReportRing ring) {
        this.ring = ring;
        reset();
    }

    @Override
    public void play(final OrderFlow flow, final int from, final int to) {
        if (from == 0) {
            begin(flow);
        }
        for (int i = from; i < to; i++) {
            onMessage(flow, i);
            ring.publish();
        }
    }

    @Override
    public void reset() {
        engine = new Engine(limits(), this);
        sequence = -1;
        bare = new BareEngine(engine);
        engine.markets().defineInstrument(bare.next(0), BareEngine.market("X", LARGEST, LARGEST));
        bare.openAccounts(2, MONEY);
        request.orderType = OrderType.LIMIT.code();
        request.instrumentId = 1;
    }

    private void begin(final OrderFlow flow) {
        entries = entriesOfFlows.containsKey(flow) ? null : new long[1 << 16];
        flowEntries = entriesOfFlows.computeIfAbsent(flow, it -> new long[it.count()]);
        flowTotals = totalsOfFlows.computeIfAbsent(flow, it -> new long[it.count()]);
    }

    private static EngineLimits limits() {
        return new EngineLimits(
            10, 10, 10, OPEN_ORDERS, OPEN_ORDERS, OPEN_ORDERS, 4, 10, 10, 1_000, 1_000, 10, 10, 1_000, 1_000, 100,
            20, 100, 1_000, 1, 100, 10);
    }

    private void onMessage(final OrderFlow flow, final int index) {
        sequence = index;
        type = flow.type(index);
        flowId = flow.orderId(index);
        request.sessionId = flowId;
        request.priceTicks = flow.priceTicks(index);
        request.quantityLots = flow.quantity(index);
        found = false;
        if (type == OrderFlow.NEW) {
            request.side = flow.isBuy(index) ? 0 : 1;
            request.timeInForce = flow.isImmediateOrCancel(index) ? TimeInForce.IOC.code() : TimeInForce.GTC.code();
            engine.newOrder(bare.next(1 + request.side), request);
            return;
        }
        // The side of a cancel or modify is informative only. For an order that never existed an id is used that never
        // will exist.
        if (entries != null && flowId < entries.length) {
            flowEntries[index] = entries[(int) flowId];
        }
        final long entry = flowEntries[index];
        final long engineId = entry == 0 ? Long.MAX_VALUE : entry >>> 1;
        request.side = (int) entry & 1;
        request.timeInForce = TimeInForce.GTC.code();
        if (type == OrderFlow.CANCEL) {
            engine.cancelOrder(bare.next(1 + request.side), engineId, ClientOrderId.NONE);
            return;
        }
        if (entries != null) {
            flowTotals[index] = total(engine.openOrder(1 + request.side, engineId, ClientOrderId.NONE));
        }
        if (flowTotals[index] != 0) {
            engine.amendOrder(bare.next(1 + request.side), engineId, ClientOrderId.NONE, request.priceTicks, flowTotals[index]);
        } else {
            engine.replaceOrder(bare.next(1 + request.side), engineId, ClientOrderId.NONE, request, Engine.REPLACE_ATOMIC);
        }
    }

    /** The new total quantity for an amend; 0 if an amend would keep the queue position, which a modify must lose. */
    private long total(final Order order) {
        return order == null || order.priceTicks() == request.priceTicks && order.remainingLots() >= request.quantityLots
            ? 0 : order.executedLots() + request.quantityLots;
    }

    private void remember(final long entry) {
        if (flowId >= entries.length) {
            entries = Arrays.copyOf(entries, 2 * (int) flowId);
        }
        entries[(int) flowId] = entry;
    }

    @Override
    public void onOrderAccepted(final Order order) {
        if (entries != null) {
            remember(order.orderId() << 1 | order.side().code());
        }
        if (type == OrderFlow.NEW) {
            ring.onOrderAck(sequence, order.side().code(), flowId, order.priceTicks(), order.quantityLots());
        }
    }

    @Override
    public void onTrade(
        final Instrument instrument, final long tradeId, final Order maker, final Order taker, final long priceTicks,
        final long quantityLots, final long quoteAmount, final long makerFee, final long takerFee) {
        ring.onTrade(sequence, priceTicks, quantityLots, maker.sessionId(), taker.sessionId());
    }

    @Override
    public void onOrderCancelled(final Order order, final CloseReason reason) {
        found = true;
        foundSide = order.side().code();
        foundPrice = order.priceTicks();
    }

    @Override
    public void onOrderExpired(final Order order, final CloseReason reason) {
        ring.onCancelAck(sequence, order.side().code(), flowId, order.priceTicks());
    }

    @Override
    public void onCommandResult(final CommandHeader commandHeader, final CommandResult result) {
        if (sequence < 0 || type == OrderFlow.NEW) {
            return;
        }
        if (type == OrderFlow.CANCEL) {
            if (found) {
                ring.onCancelAck(sequence, foundSide, flowId, foundPrice);
            } else {
                ring.onCancelReject(sequence, flowId);
            }
        } else if (found) {
            ring.onModifyAck(sequence, foundSide, flowId, request.priceTicks, request.quantityLots);
        } else {
            ring.onModifyReject(sequence, flowId);
        }
    }

    @Override
    public void onOrderAmended(final Order order, final boolean keepsPriority) {
        found = true;
        foundSide = order.side().code();
    }
}
