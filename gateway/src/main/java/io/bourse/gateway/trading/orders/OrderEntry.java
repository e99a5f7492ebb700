package io.bourse.gateway.trading.orders;

import io.bourse.client.OrderTypes;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.NewOrder;
import io.bourse.client.cluster.OrderResult;
import io.bourse.client.cluster.Outcome;
import io.bourse.client.cluster.ReplaceResult;
import io.bourse.gateway.transport.request.AccessCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.ServerCode;
import io.bourse.persistence.query.ClientIdLocks;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.History.OrderListRow;
import io.bourse.persistence.query.History.OrderRow;
import io.bourse.persistence.query.History.OrderTerms;
import io.bourse.persistence.query.OrderHistory;
import io.bourse.persistence.query.OrderHistory.Entry;
import io.bourse.schema.OrderListType;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.OrderType;
import io.bourse.schema.Pricing;
import io.bourse.schema.ResultCode;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.Side;
import io.bourse.wire.OrderFlag;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Sends the new orders of both REST APIs to the engine. The engine knows the client order ids of open orders only. With
 * {@code --client-order-ids once}, a request whose id PostgreSQL knows gets the first response, without fills, and is not sent.
 */
public final class OrderEntry {
    private static final long LOCK_WAIT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long LOCK_POLL_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final Comparator<ClientIdLocks.Key> LOCK_ORDER = Comparator.comparingInt(ClientIdLocks.Key::clientId);

    private final Supplier<ClusterRequests> cluster;
    private final History history;
    private final ClientIdLocks clientIdLocks;
    private final ReadYourWrites readYourWrites;

    /** The first order of a list, with the client's ids under which it was entered. */
    public record EnteredList(OrderResult first, String clientListId, List<OrderForm> forms) {
    }

    /** @param clientIdLocks null if a client order id may be used again after its order has ended */
    public OrderEntry(
        final ClusterRequests cluster, final History history, final ClientIdLocks clientIdLocks,
        final ReadYourWrites readYourWrites) {
        this(() -> cluster, history, clientIdLocks, readYourWrites);
    }

    private OrderEntry(
        final Supplier<ClusterRequests> cluster, final History history, final ClientIdLocks clientIdLocks,
        final ReadYourWrites readYourWrites) {
        this.cluster = cluster;
        this.history = history;
        this.clientIdLocks = clientIdLocks;
        this.readYourWrites = readYourWrites;
    }

    /** The same for {@code /api/v1}, where the members also recognise the retry of an order that has ended. */
    public OrderEntry recognisingRetries() {
        return new OrderEntry(() -> cluster.get().recognisingRetries(), history, clientIdLocks, readYourWrites);
    }

    /** Enters an order, and blocks only if its id has to be looked up. The supplier waits for the result or throws its error. */
    public Supplier<OrderResult> order(final long accountId, final OrderForm form) {
        final Supplier<CompletableFuture<Outcome>> send =
            () -> cluster.get().newOrder(accountId, form.instrument().instrumentId(), form.side(), form.order());
        final List<String> ids = idsToCheck(Stream.of(form.order().clientOrderId()));
        if (ids.isEmpty()) {
            final CompletableFuture<Outcome> sent = send.get();
            return () -> accepted(sent).order();
        }
        try {
            final OrderResult result = alone(accountId, ids, () -> earlier(accountId, form).map(entry -> repeated(entry, form))
                .orElseGet(() -> accepted(send.get()).order()));
            return () -> result;
        } catch (final RuntimeException failure) {
            return () -> {
                throw failure;
            };
        }
    }

    /**
     * Replaces an order, which may have ended. The engine gets the ids by which the client has named it.
     *
     * @param originalOrderId the order that these ids name now
     */
    public ReplaceResult replace(
        final long accountId, final long orderId, final String clientOrderId, final long originalOrderId, final int mode,
        final OrderForm form) {
        final Supplier<ReplaceResult> send =
            () -> unlessRetry(cluster.get().replaceOrder(accountId, orderId, clientOrderId, mode, form.order()).join())
                .replacement();
        final List<String> ids = idsToCheck(Stream.of(form.order().clientOrderId()));
        if (ids.isEmpty()) {
            return send.get();
        }
        return alone(accountId, ids, () -> earlier(accountId, form).map(entry -> {
            // A replacement may keep the id of its original. The engine replaces only an open order, and knows its repeats.
            final boolean isOriginal = entry.order().orderId() == originalOrderId;
            final boolean isRepeat = !(isOriginal && entry.order().isOpen()) &&
                isSame(form, entry, (mode & ClusterRequests.REPLACE_KEEP_TOTAL) == 0) &&
                orders().hasReplaced(entry.order(), orderId, clientOrderId);
            if (isRepeat) {
                return new ReplaceResult.Replaced(first(entry), List.of());
            }
            return isOriginal ? send.get() : new ReplaceResult.Rejected(ResultCode.DUPLICATE_CLIENT_ORDER_ID);
        }).orElseGet(send));
    }

    /**
     * Enters a list. It is a repeat if the id of the list or of one of its orders is known.
     *
     * @param clientListId null for none
     */
    public EnteredList list(final long accountId, final OrderListType type, final String clientListId,
        final List<OrderForm> forms) {
        final List<ClusterRequests.ListedOrder> listed = forms.stream().map(OrderForm::listed).toList();
        final Supplier<EnteredList> send = () -> new EnteredList(accepted(cluster.get()
            .newOrderList(accountId, forms.getFirst().instrument().instrumentId(), type, clientListId, listed)).order(),
            clientListId, forms);
        final List<String> ids =
            idsToCheck(Stream.concat(Stream.ofNullable(clientListId), forms.stream().map(form -> form.order().clientOrderId())));
        if (ids.isEmpty()) {
            return send.get();
        }
        return alone(accountId, ids, () -> {
            final Optional<OrderListRow> named = Optional.ofNullable(clientListId).flatMap(id -> orders().list(accountId, 0, id));
            final Optional<Long> listId = named.map(OrderListRow::orderListId).or(() -> forms.stream()
                .flatMap(form -> earlier(accountId, form).stream()).findFirst()
                    .map(entry -> entry.order().terms().orderListId()));
            return listId.map(id -> orders().lists(accountId, List.of(id)).stream().findFirst()
                .flatMap(list -> repeated(list, type, forms))
                .orElseThrow(OrderEntry::duplicate)).orElseGet(send);
        });
    }

    private static Outcome accepted(final CompletableFuture<Outcome> command) {
        unlessRetry(command.join());
        return RequestErrors.awaitOk(command);
    }

    private static Outcome unlessRetry(final Outcome outcome) {
        outcome.retriedOrderId().ifPresent(orderId -> {
            throw AccessCode.ALREADY_RECEIVED.error("This is a retry of the order " + orderId + ", which was " +
                "accepted within the last 60 seconds. Query its outcome, or give a new order a new client_order_id.");
        });
        return outcome;
    }

    private static OrderResult repeated(final Entry entry, final OrderForm form) {
        if (entry.order().terms().orderListId() == 0 && isSame(form, entry, true)) {
            return first(entry);
        }
        throw duplicate();
    }

    private Optional<EnteredList> repeated(final OrderListRow list, final OrderListType type, final List<OrderForm> forms) {
        final List<Entry> entries = list.orders().stream().map(orders()::entry).toList();
        if (!list.type().equals(type.name()) || entries.size() != forms.size() ||
            !IntStream.range(0, forms.size()).allMatch(i -> isSame(forms.get(i), entries.get(i), true))) {
            return Optional.empty();
        }
        return Optional.of(new EnteredList(first(entries.getFirst()), list.clientListId().isEmpty() ? null : list.clientListId(),
            IntStream.range(0, forms.size()).mapToObj(i -> forms.get(i).named(list.orders().get(i).clientOrderId())).toList()));
    }

    private List<String> idsToCheck(final Stream<String> ids) {
        return clientIdLocks == null ? List.of() : ids.filter(id -> !id.isEmpty()).toList();
    }

    /** Runs while no other request has one of the ids, and after PostgreSQL has all that the earlier ones have done. */
    private <T> T alone(final long accountId, final List<String> ids, final Supplier<T> work) {
        final List<ClientIdLocks.Key> keys =
            ids.stream().map(id -> ClientIdLocks.Key.of(accountId, id)).distinct().sorted(LOCK_ORDER).toList();
        final List<ClientIdLocks.Key> taken = new ArrayList<>();
        final long deadlineNs = System.nanoTime() + LOCK_WAIT_NS;
        try {
            for (final ClientIdLocks.Key key : keys) {
                while (!clientIdLocks.tryLock(key)) {
                    if (System.nanoTime() - deadlineNs >= 0) {
                        throw ServerCode.BUSY.error("Another request with this client order id is being processed.");
                    }
                    LockSupport.parkNanos(LOCK_POLL_NS);
                }
                taken.add(key);
            }
            readYourWrites.awaitAccount(accountId);
            return work.get();
        } finally {
            taken.forEach(clientIdLocks::unlock);
        }
    }

    private OrderHistory orders() {
        return history.orders();
    }

    private Optional<Entry> earlier(final long accountId, final OrderForm form) {
        return PastOrders.find(orders(), accountId, 0, form.order().clientOrderId()).map(orders()::entry);
    }

    /** Compares the terms that are stored as they were sent. The engine calculates pegs, trails and sells by amount. */
    private static boolean isSame(final OrderForm form, final Entry entry, final boolean isQuantityAsSent) {
        final NewOrder order = form.order();
        final OrderRow row = entry.order();
        final boolean isSameSide = form.instrument().instrumentId() == row.instrumentId() &&
            form.side().name().equals(row.side());
        return isSameSide && hasSameType(order, row) && hasSamePrices(order, entry) &&
            hasSameSize(form, entry, isQuantityAsSent) && hasSameOptions(order, row.terms());
    }

    private static boolean hasSameType(final NewOrder order, final OrderRow row) {
        return OrderTypes.withLimit(order.type(), row.priceTicks()).name().equals(row.orderType()) &&
            order.timeInForce().name().equals(row.timeInForce());
    }

    private static boolean hasSamePrices(final NewOrder order, final Entry entry) {
        final OrderTerms terms = entry.order().terms();
        final boolean isSameLimit = order.entry().pricing() != Pricing.FIXED || order.priceTicks() == entry.priceTicks();
        final boolean isSameStop = order.trailingDeltaBasisPoints() != 0 || order.stopPriceTicks() == terms.stopPriceTicks();
        return isSameLimit && isSameStop && order.trailingDeltaBasisPoints() == terms.trailingDeltaBasisPoints();
    }

    private static boolean hasSameSize(final OrderForm form, final Entry entry, final boolean isQuantityAsSent) {
        final NewOrder order = form.order();
        if (form.side() == Side.SELL && order.quoteAmount() != 0) {
            return true;
        }
        final boolean isComparable = isQuantityAsSent && !takesQuantityFromPosition(order);
        return order.quoteAmount() == entry.order().quoteAmount() &&
            (!isComparable || order.quantityLots() == entry.quantityLots());
    }

    private static boolean hasSameOptions(final NewOrder order, final OrderTerms terms) {
        return order.displayLots() == terms.displayLots() && order.expireTimeNs() == terms.expireTimeNs() &&
            isSame(order.selfTradePrevention(), SelfTradePrevention.valueOf(terms.selfTradePrevention())) &&
            order.labels().equals(terms.labels()) && order.flags().equals(terms.flags());
    }

    private static boolean takesQuantityFromPosition(final NewOrder order) {
        return order.flags().contains(order.type() == OrderType.MARKET ? OrderFlag.REDUCE_ONLY : OrderFlag.CLOSE_POSITION);
    }

    /** An order that names no mode has got the default of its account, which may have changed since. */
    private static boolean isSame(final SelfTradePrevention sent, final SelfTradePrevention stored) {
        return switch (sent) {
            case NONE -> true;
            case ALLOW -> stored == SelfTradePrevention.NONE;
            default -> sent == stored;
        };
    }

    private static OrderResult first(final Entry entry) {
        final OrderRow order = entry.order();
        final boolean hasEndedOnEntry = !order.isOpen() && order.updatedNs() == order.timestampNs() &&
            order.executedLots() == entry.executedLots() && order.terms().triggeredNs() == 0;
        final OrderStatus status = hasEndedOnEntry ? order.status() :
            entry.executedLots() == 0 ? OrderStatus.NEW : OrderStatus.PARTIALLY_FILLED;
        return new OrderResult(order.orderId(), status, entry.executedLots(), entry.executedQuote(),
            Math.max(0, entry.quantityLots() - entry.executedLots() - entry.preventedLots()), order.timestampNs(),
            List.of(), entry.priceTicks(), SelfTradePrevention.valueOf(order.terms().selfTradePrevention()));
    }

    private static RequestError duplicate() {
        return RequestErrors.of(ResultCode.DUPLICATE_CLIENT_ORDER_ID);
    }
}
