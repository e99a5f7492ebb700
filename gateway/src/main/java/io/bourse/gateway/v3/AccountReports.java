package io.bourse.gateway.v3;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.OrderTypes;
import io.bourse.client.cluster.ClusterRequests.OpenOrder;
import io.bourse.client.cluster.NewOrder;
import io.bourse.client.perpetual.FuturesEntry;
import io.bourse.engine.OrderRules;
import io.bourse.gateway.core.Catalogue;
import io.bourse.gateway.core.ClosedOrder;
import io.bourse.gateway.core.Party;
import io.bourse.gateway.core.ReportDecoder;
import io.bourse.gateway.core.ReportListener;
import io.bourse.gateway.request.Json;
import io.bourse.gateway.request.ServerCode;
import io.bourse.persistence.query.History.OrderListRow;
import io.bourse.schema.BalanceCause;
import io.bourse.schema.BalanceChangedDecoder;
import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.EventHeaderDecoder;
import io.bourse.schema.OrderAcceptedDecoder;
import io.bourse.schema.OrderAmendedDecoder;
import io.bourse.schema.OrderListAcceptedDecoder;
import io.bourse.schema.OrderListType;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.OrderTriggeredDecoder;
import io.bourse.schema.PositionChangedDecoder;
import io.bourse.schema.PreventedMatchDecoder;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.Side;
import io.bourse.schema.TradeDecoder;
import io.bourse.wire.EventFrame;
import io.bourse.wire.LabelTail;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.PackedAscii;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The open orders and order lists of one account, and the reports for its readers. Callers hold the lock. */
final class AccountReports implements ReportListener {
    /** Maximum number of events that are queued until the open orders are known; beyond it the subscription fails. */
    static final int EARLY_EVENTS_MAX = 100_000;

    private static final Set<BalanceCause> MOVED = EnumSet.of(BalanceCause.DEPOSIT, BalanceCause.WITHDRAWAL_REQUESTED,
        BalanceCause.WITHDRAWAL_REJECTED, BalanceCause.TRANSFER_OUT, BalanceCause.TRANSFER_IN);

    final long accountId;
    final FuturesReports futures;
    final List<AccountReader> readers = new ArrayList<>();
    /** Includes readers that wait until the open orders are known. */
    int userCount;
    /** Completes when the open orders are known. */
    CompletableFuture<Void> loading;

    private final Catalogue catalogue;
    private final CancelIds cancelIds;
    private final Map<Long, Order> orders = new HashMap<>();
    private final Map<Long, AccountOrderList> lists = new HashMap<>();
    private final Map<Integer, Object> balances = new LinkedHashMap<>();
    /** Events that are queued until the open orders are known; null after that. */
    private List<DirectBuffer> early = new ArrayList<>();
    private boolean hasMissedEarly;
    /** When an order of a list has last ended. */
    private long lastEndMs;
    /** An order by amount with an unreported fill: only the end of the command shows whether it was the last one. */
    private Order undecided;
    private Map<String, Object> undecidedFill;
    /** The reports of that command which follow the fill. */
    private final List<Map<String, Object>> behindUndecided = new ArrayList<>();

    AccountReports(final long accountId, final Catalogue catalogue, final CancelIds cancelIds) {
        this.cancelIds = cancelIds;
        this.accountId = accountId;
        this.catalogue = catalogue;
        futures = new FuturesReports(catalogue, event -> publish(Product.PERPETUAL, event));
    }

    boolean keepUntilLoaded(final DirectBuffer event) {
        if (early == null) {
            return false;
        }
        if (early.size() == EARLY_EVENTS_MAX) {
            hasMissedEarly = true;
        } else if (early.isEmpty() || EventFrame.eventSequence(early.getLast(), 0) != EventFrame.eventSequence(event, 0)) {
            // An event comes twice if both of its orders are of this account.
            final byte[] copy = new byte[event.capacity()];
            event.getBytes(0, copy);
            early.add(new UnsafeBuffer(copy));
        }
        return true;
    }

    void onOpenOrder(final OpenOrder order, final long eventSequence) {
        orders.put(order.orderId(), new Order(order, eventSequence));
    }

    /** Ids of the lists of the open orders. */
    List<Long> listIds() {
        return orders.values().stream().map(order -> order.listId).filter(id -> id != 0).distinct().toList();
    }

    /** A list that was open when the orders were read. If it has ended since, that is reported now. */
    void onEarlierList(final OrderListRow row) {
        final AccountOrderList list = new AccountOrderList(
            row.orderListId(), row.instrumentId(), OrderListType.valueOf(row.type()), row.clientListId());
        row.orders().forEach(order -> list.add(order.orderId(), order.clientOrderId()));
        if (list.isOpen(orders)) {
            lists.put(row.orderListId(), list);
        } else {
            lists.remove(row.orderListId());
            publish(list, lastEndMs, false);
        }
    }

    void onLoaded() {
        if (hasMissedEarly) {
            throw ServerCode.BUSY.error("There are too many events at this moment; subscribe again.");
        }
        final ReportDecoder decoder = new ReportDecoder((id, number) -> id == accountId ? this : ReportDecoder.NOBODY);
        early.forEach(event -> decoder.onEvent(event, 0));
        early = null;
        onUndecidedFilled();
        balances.clear();
    }

    void onMissedEvents() {
        hasMissedEarly = true;
        readers.forEach(reader -> reader.session().onMissedEvents());
    }

    @Override
    public void onListAccepted(final OrderListAcceptedDecoder event) {
        lists.putIfAbsent(event.orderListId(), new AccountOrderList(event.orderListId(), event.instrumentId(), event.listType(),
            PackedAscii.unpack(event.clientListId())));
    }

    @Override
    public void onAccepted(final OrderAcceptedDecoder event) {
        final long sequence = event.header().eventSequence();
        final Order known = orders.get(event.orderId());
        if (known != null && known.sequence >= sequence) {
            return;
        }
        final NewOrder terms = new NewOrder(event.orderType(), event.timeInForce(), event.priceTicks(), event.quantityLots(),
            event.quoteAmount(), event.stopPriceTicks(), event.trailingDeltaBasisPoints(), event.displayLots(),
            event.expireTimeNs(), event.selfTradePrevention(), 0, false, PackedAscii.unpack(event.clientOrderId()),
            NewOrder.Entry.NONE, LabelTail.of(event), OrderFlag.of(LabelTail.flags(event)));
        final Order order = new Order(new OpenOrder(event.orderId(), event.instrumentId(), event.side(), terms, 0, 0, 0,
            event.quantityLots(), event.header().timestampNs(), event.orderListId(), event.isPending() == 1), sequence);
        orders.put(event.orderId(), order);
        publish(order, report(order, event.header(), "NEW", "NEW"));
        final AccountOrderList list = lists.get(event.orderListId());
        if (list != null) {
            list.add(event.orderId(), terms.clientOrderId());
            if (list.isComplete()) {
                publish(list, timeMs(event.header()), true);
            }
        }
    }

    @Override
    public void onClosed(final ClosedOrder event) {
        final Order order = changed(event.orderId(), event.header());
        if (order != null) {
            final String status = event.status() == OrderStatus.CANCELLED ? "CANCELED" : event.status().name();
            if (order == undecided) {
                publishUndecided();
            }
            final Map<String, Object> report = report(
                order, event.header(), event.status() == OrderStatus.EXPIRED_IN_MATCH ? "TRADE_PREVENTION" : status, status);
            final String cancelId = cancelIds.take(order.orderId);
            if (report != null && cancelId != null && event.status() == OrderStatus.CANCELLED) {
                report.put("c", cancelId);
            }
            publish(order, report);
            remove(order, timeMs(event.header()));
        }
    }

    @Override
    public void onAmended(final OrderAmendedDecoder event) {
        final Order order = changed(event.orderId(), event.header());
        if (order != null) {
            order.priceTicks = event.priceTicks();
            order.quantityLots = event.quantityLots();
            // A pending order of a list enters the market, with this quantity.
            final String execution = order.isPending ? "NEW" : "REPLACED";
            order.isWaiting &= OrderRules.isStop(order.terms.type().value());
            order.isPending = false;
            final String original = Spelling.clientOrderId(order.clientOrderId, order.orderId);
            order.clientOrderId = PackedAscii.unpack(event.clientOrderId());
            final Map<String, Object> report = report(order, event.header(), execution, order.openStatus());
            if (report != null && !original.equals(report.get("c"))) {
                report.put("C", original);
            }
            publish(order, report);
        }
    }

    @Override
    public void onTriggered(final OrderTriggeredDecoder event) {
        final Order order = changed(event.orderId(), event.header());
        if (order != null) {
            order.isWaiting = false;
            publish(order, report(order, event.header(), "NEW", "NEW"));
        }
    }

    /** An order that a prevented match ends is reported by its own event. */
    @Override
    public void onPrevented(final PreventedMatchDecoder event, final Party party) {
        final Order order = changed(party.orderId(), event.header());
        if (order != null && event.selfTradePrevention() == SelfTradePrevention.DECREMENT && party.remainingLots() > 0) {
            publish(order, report(order, event.header(), "TRADE_PREVENTION", order.openStatus()));
        }
    }

    @Override
    public void onFill(final TradeDecoder event, final Party party) {
        final Order order = changed(party.orderId(), event.header());
        final Instrument instrument = order == null ? null : catalogue.instrument(order.instrumentId);
        if (instrument == null) {
            return;
        }
        order.executedLots += event.quantityLots();
        order.executedQuote += event.quoteAmount();
        final boolean isFilled = party.remainingLots() == 0 && order.terms.quoteAmount() == 0;
        final Map<String, Object> report = report(order, event.header(), "TRADE", isFilled ? "FILLED" : "PARTIALLY_FILLED");
        final Asset feeAsset = instrument.feeAsset(party.feeAssetId(event), order.side == Side.BUY);
        report.put("l", Spelling.quantity(instrument, event.quantityLots()));
        report.put("L", Spelling.price(instrument, event.priceTicks()));
        report.put("Y", Spelling.quote(instrument, event.quoteAmount()));
        report.put("n", Spelling.amount(feeAsset, party.fee(event)));
        report.put("N", feeAsset.symbol());
        report.put("t", event.tradeId());
        report.put("m", party.isMaker());
        if (order.terms.quoteAmount() > 0) {
            publishUndecided();
            undecided = order;
            undecidedFill = report;
        } else {
            publish(order, report);
        }
        if (isFilled) {
            remove(order, timeMs(event.header()));
        }
    }

    @Override
    public void onPosition(final PositionChangedDecoder event) {
        futures.onEntry(FuturesEntry.of(event));
    }

    @Override
    public void onBalance(final BalanceChangedDecoder event) {
        final Asset asset = catalogue.asset(event.assetId());
        if (asset == null) {
            return;
        }
        balances.put(event.assetId(), Json.object("a", asset.symbol(), "f", Spelling.amount(asset, event.available()),
            "l", Spelling.amount(asset, event.locked())));
        if (MOVED.contains(event.cause())) {
            final long timeMs = timeMs(event.header());
            publish(Json.object("e", "balanceUpdate", "E", timeMs, "a", asset.symbol(),
                "d", Spelling.amount(asset, event.availableDelta()), "T", timeMs));
        }
    }

    /** All events of a command have arrived: reports what depends on them together. */
    void onCommandEnd(final CommandResultDecoder event) {
        onUndecidedFilled();
        if (!balances.isEmpty()) {
            final long timeMs = timeMs(event.header());
            publish(Json.object("e", "outboundAccountPosition", "E", timeMs, "u", timeMs, "B", List.copyOf(balances.values())));
            balances.clear();
        }
    }

    /** An order by amount that its command has not closed is filled. */
    private void onUndecidedFilled() {
        if (undecided != null) {
            undecidedFill.put("X", "FILLED");
            remove(undecided, (Long) undecidedFill.get("T"));
            publishUndecided();
        }
    }

    private void publishUndecided() {
        if (undecided != null) {
            undecided = null;
            publish(undecidedFill);
            behindUndecided.forEach(this::publish);
            behindUndecided.clear();
        }
    }

    /** Removes an order that has ended, and its list if this was its last open order. */
    private void remove(final Order order, final long timeMs) {
        orders.remove(order.orderId);
        lastEndMs = order.listId == 0 ? lastEndMs : timeMs;
        final AccountOrderList list = lists.get(order.listId);
        if (list != null && list.isComplete() && !list.isOpen(orders)) {
            lists.remove(order.listId);
            publish(list, lastEndMs, false);
        }
    }

    /** The order that an event changes; null if it is unknown, or was loaded after this change. */
    private Order changed(final long orderId, final EventHeaderDecoder event) {
        final Order order = orders.get(orderId);
        return order == null || order.sequence >= event.eventSequence() ? null : order;
    }

    private void publish(final AccountOrderList list, final long timeMs, final boolean isOpen) {
        final Instrument instrument = catalogue.instrument(list.instrumentId());
        if (instrument != null) {
            publish(list.report(instrument.symbol().replace("_", ""), timeMs, isOpen));
        }
    }

    private void publish(final Map<String, Object> event) {
        if (undecided != null) {
            behindUndecided.add(event);
        } else {
            publish(Product.SPOT, event);
        }
    }

    private void publish(final Order order, final Map<String, Object> report) {
        final Instrument instrument = catalogue.instrument(order.instrumentId);
        if (report == null || !instrument.isPerpetual()) {
            publish(report);
            return;
        }
        final OpenOrder now = new OpenOrder(order.orderId, order.instrumentId, order.side, order.terms, 0, 0, 0, 0,
            order.timestampNs, 0, false, !order.isWaiting, 0, TimeUnit.MILLISECONDS.toNanos((Long) report.get("T")));
        final OrderStatus status = "CANCELED".equals(report.get("X")) ? OrderStatus.CANCELLED :
            OrderStatus.valueOf((String) report.get("X"));
        futures.onOrder(instrument, FuturesOrderTexts.row(now, status, order.priceTicks, order.quantityLots, order.executedLots,
            order.executedQuote), report);
    }

    private void publish(final Product product, final Map<String, Object> event) {
        if (event != null && !readers.isEmpty()) {
            final String text = Json.text(event);
            readers.stream().filter(reader -> reader.product() == product).forEach(reader -> reader.onEvent(text));
        }
    }

    private Map<String, Object> report(
        final Order order, final EventHeaderDecoder event, final String execution, final String status) {
        final Instrument instrument = catalogue.instrument(order.instrumentId);
        if (instrument == null) {
            return null;
        }
        final NewOrder terms = order.terms;
        final long timeMs = timeMs(event);
        final long quantityLots = order.quantityLots == 0 ? order.executedLots : order.quantityLots;
        final String clientOrderId = Spelling.clientOrderId(order.clientOrderId, order.orderId);
        final Map<String, Object> report = Json.object(
            "e", "executionReport", "E", timeMs, "s", instrument.symbol().replace("_", ""), "c", clientOrderId,
            "S", order.side.name(), "o", OrderTypes.withLimit(terms.type(), order.priceTicks).name(),
            "f", Spelling.timeInForce(terms.timeInForce().name()),
            "q", Spelling.quantity(instrument, quantityLots), "p", Spelling.price(instrument, order.priceTicks),
            "P", Spelling.price(instrument, terms.stopPriceTicks()), "F", Spelling.quantity(instrument, terms.displayLots()),
            "g", order.listId == 0 ? -1 : order.listId, "C", "CANCELED".equals(execution) ? clientOrderId : "",
            "x", execution, "X", status, "r", "NONE",
            "i", order.orderId, "l", Spelling.ZERO, "z", Spelling.quantity(instrument, order.executedLots), "L", Spelling.ZERO,
            "n", "0", "N", null, "T", timeMs, "t", -1, "I", event.eventSequence(), "m", false,
            "w", !order.isWaiting && order.openStatus().equals(status),
            "M", false, "O", TimeUnit.NANOSECONDS.toMillis(order.timestampNs),
            "Z", Spelling.quote(instrument, order.executedQuote), "Y", Spelling.ZERO,
            "Q", Spelling.quote(instrument, terms.quoteAmount()), "V", terms.selfTradePrevention().name());
        if (terms.trailingDeltaBasisPoints() != 0) {
            report.put("d", terms.trailingDeltaBasisPoints());
        }
        terms.labels().forEach((label, value) -> report.put(LabelNames.of(label).letter(), value));
        return report;
    }

    private static long timeMs(final EventHeaderDecoder event) {
        return TimeUnit.NANOSECONDS.toMillis(event.timestampNs());
    }

    /** An open order, as it was at an event and with the changes since. */
    private static final class Order {
        private final long orderId;
        private final int instrumentId;
        private final Side side;
        private final NewOrder terms;
        private final long timestampNs;
        private final long listId;
        private final long sequence;
        private String clientOrderId;
        private long priceTicks;
        private long quantityLots;
        private long executedLots;
        private long executedQuote;
        /** Whether it is pending or a stop that has not been triggered. */
        private boolean isWaiting;
        private boolean isPending;

        private Order(final OpenOrder order, final long sequence) {
            orderId = order.orderId();
            instrumentId = order.instrumentId();
            side = order.side();
            terms = order.terms();
            timestampNs = order.timestampNs();
            this.sequence = sequence;
            clientOrderId = terms.clientOrderId();
            priceTicks = terms.priceTicks();
            quantityLots = terms.quantityLots();
            executedLots = order.executedLots();
            executedQuote = order.executedQuote();
            listId = order.orderListId();
            isPending = order.isPending();
            isWaiting = !order.isWorking();
        }

        private String openStatus() {
            return executedLots == 0 ? "NEW" : "PARTIALLY_FILLED";
        }
    }
}
