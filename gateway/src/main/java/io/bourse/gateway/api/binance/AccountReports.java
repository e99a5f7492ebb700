package io.bourse.gateway.api.binance;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.perpetual.FuturesAccount;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.reports.AccountFeed;
import io.bourse.gateway.trading.reports.OrderChange;
import io.bourse.gateway.trading.reports.OrderReport;
import io.bourse.gateway.trading.reports.OrderState;
import io.bourse.gateway.trading.reports.Report;
import io.bourse.gateway.transport.request.Json;
import io.bourse.persistence.query.History.OrderListRow;
import io.bourse.schema.BalanceCause;
import io.bourse.schema.OrderListType;
import io.bourse.schema.SelfTradePrevention;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** Formats the reports of one account for its readers of the Binance streams. The lock of the feed guards its state. */
final class AccountReports implements AccountFeed.Listener {
    private static final Set<BalanceCause> MOVED = EnumSet.of(BalanceCause.DEPOSIT, BalanceCause.WITHDRAWAL_REQUESTED,
        BalanceCause.WITHDRAWAL_REJECTED, BalanceCause.TRANSFER_OUT, BalanceCause.TRANSFER_IN);

    final long accountId;
    final List<AccountReader> readers = new CopyOnWriteArrayList<>();
    volatile AccountFeed feed;
    volatile boolean hasMissedEvents;

    /** Includes readers that wait for the beginning. */
    int userCount;

    /** Completes when every report can be formatted. */
    CompletableFuture<Void> beginning;

    private final Catalogue catalogue;
    private final RequestIds cancelIds;
    private final FuturesReports futures;
    private final Map<Long, AccountOrderList> lists = new HashMap<>();

    /** The orders of lists whose end has not been published. */
    private final Set<Long> listedOrderIds = new HashSet<>();
    /** Earlier lists with an order that has ended before the open orders were known. */
    private final Set<Long> earlyListIds = new TreeSet<>();
    private final Map<Integer, Object> balances = new LinkedHashMap<>();

    /** When an order of a list has last ended. */
    private long lastEndMs;
    private boolean knowsOrders;

    AccountReports(final long accountId, final Catalogue catalogue, final RequestIds cancelIds, final RequestIds modifyIds) {
        this.cancelIds = cancelIds;
        this.accountId = accountId;
        this.catalogue = catalogue;
        futures = new FuturesReports(catalogue, modifyIds, event -> publish(Product.PERPETUAL, event));
    }

    void onBegun(final FuturesAccount account) {
        synchronized (feed) {
            futures.onBegun(account);
        }
    }

    /** The feed knows the open orders. Returns the ids of the lists that were open before the first report. */
    List<Long> onLoaded() {
        synchronized (feed) {
            knowsOrders = true;
            futures.onOrdersKnown();
            final List<OrderState> listed = feed.orders().stream().filter(order -> order.entry().orderListId() != 0).toList();
            listed.forEach(order -> listedOrderIds.add(order.orderId()));
            final List<Long> ids = Stream.concat(earlyListIds.stream(), listed.stream().map(order -> order.entry().orderListId()))
                .distinct().filter(id -> !lists.containsKey(id)).toList();
            earlyListIds.clear();
            return ids;
        }
    }

    /** Takes the lists that were open when the orders were read. If one has ended since, that is reported now. */
    void onEarlierLists(final List<OrderListRow> rows) {
        synchronized (feed) {
            for (final OrderListRow row : rows) {
                final AccountOrderList list = new AccountOrderList(
                    row.orderListId(), row.instrumentId(), OrderListType.valueOf(row.type()), row.clientListId());
                row.orders().forEach(order -> list.add(order.orderId(), order.clientOrderId()));
                lists.put(row.orderListId(), list);
                endUnlessOpen(row.orderListId());
            }
        }
    }

    @Override
    public void onMissedEvents() {
        hasMissedEvents = true;
        lists.clear();
        listedOrderIds.clear();
        knowsOrders = false;
        futures.onMissedEvents();
        readers.forEach(reader -> reader.session().onMissedEvents());
    }

    @Override
    public void onReport(final Report report) {
        switch (report) {
            case OrderReport it when it.isExact() || it.order().isImplied() && it.order().hasEnded() -> onOrder(it);
            case Report.ListAccepted it -> lists.putIfAbsent(it.listId(),
                new AccountOrderList(it.listId(), it.instrumentId(), it.type(), it.clientListId()));
            case Report.Balance it -> onBalance(it);
            case Report.Position it -> futures.onEntry(it.entry(), it.totals());
            case Report.CommandEnd it -> publishBalances(it.stamp().timeMs());
            default -> {
                // Binance has no message for the others. Other changes of orders had happened when the orders were read.
            }
        }
    }

    private void onOrder(final OrderReport report) {
        final OrderState order = report.order();
        final Instrument instrument = catalogue.instrument(order.instrumentId());
        final String cancelId = report.change() instanceof OrderChange.Closed ? cancelIds.take(order.orderId()) : null;
        if (!readers.isEmpty() && instrument != null && isShown(report.change())) {
            if (instrument.isPerpetual()) {
                futures.onOrder(instrument, report, feed);
            } else {
                publish(Product.SPOT, ExecutionReports.of(instrument, report, cancelId));
            }
        }
        if (order.entry().orderListId() != 0) {
            onListed(report, order.entry().orderListId());
        }
    }

    /** An order that a prevented match ends is reported when it is closed. */
    private static boolean isShown(final OrderChange change) {
        return !(change instanceof final OrderChange.Prevented it) ||
            it.mode() == SelfTradePrevention.DECREMENT && it.remainingLots() > 0;
    }

    private void onListed(final OrderReport report, final long listId) {
        final OrderState order = report.order();
        if (order.hasEnded()) {
            listedOrderIds.remove(order.orderId());
            lastEndMs = report.stamp().timeMs();
            if (!knowsOrders && !lists.containsKey(listId)) {
                earlyListIds.add(listId);
            }
            endUnlessOpen(listId);
        } else if (report.change() instanceof OrderChange.Accepted && lists.containsKey(listId)) {
            final AccountOrderList list = lists.get(listId);
            listedOrderIds.add(order.orderId());
            list.add(order.orderId(), order.clientOrderId());
            if (list.isComplete()) {
                publish(list, report.stamp().timeMs(), true);
            }
        }
    }

    private void endUnlessOpen(final long listId) {
        final AccountOrderList list = lists.get(listId);
        if (list != null && list.isComplete() && !list.isOpen(listedOrderIds)) {
            lists.remove(listId);
            publish(list, lastEndMs, false);
        }
    }

    private void onBalance(final Report.Balance balance) {
        final Asset asset = catalogue.asset(balance.assetId());
        if (asset == null) {
            return;
        }
        balances.put(balance.assetId(), Json.object("a", asset.symbol(), "f", Spelling.amount(asset, balance.available()),
            "l", Spelling.amount(asset, balance.locked())));
        if (MOVED.contains(balance.cause())) {
            final long timeMs = balance.stamp().timeMs();
            publish(Product.SPOT, Json.object("e", "balanceUpdate", "E", timeMs, "a", asset.symbol(),
                "d", Spelling.amount(asset, balance.availableDelta()), "T", timeMs));
        }
    }

    private void publishBalances(final long timeMs) {
        if (!balances.isEmpty()) {
            publish(Product.SPOT,
                Json.object("e", "outboundAccountPosition", "E", timeMs, "u", timeMs, "B", List.copyOf(balances.values())));
            balances.clear();
        }
    }

    private void publish(final AccountOrderList list, final long timeMs, final boolean isOpen) {
        final Instrument instrument = catalogue.instrument(list.instrumentId());
        if (instrument != null) {
            publish(Product.SPOT, list.report(MarketEndpoints.symbol(instrument), timeMs, isOpen));
        }
    }

    private void publish(final Product product, final Map<String, Object> event) {
        if (!readers.isEmpty()) {
            final String text = Json.text(event);
            readers.stream().filter(reader -> reader.product() == product).forEach(reader -> reader.onEvent(text));
        }
    }
}
