package io.bourse.engine;

import io.bourse.engine.book.BookListener;
import io.bourse.engine.book.Side;

import java.util.Arrays;

/** Reads the open orders written by {@link OrderRecords}, for {@link EngineLoader}. */
final class OrderLoader extends RecordReader {
    /** Maximum capacity reserved in advance, whatever number a snapshot announces. */
    private static final int RESERVED_MAX = 1 << 21;

    /** Fields of the stored answer: status, executed quantity, executed quote amount and remaining quantity. */
    private static final int ANSWER_FIELDS = 4;

    private final Ledger ledger;
    private final InstrumentTable instruments;
    private final OpenOrders orders;
    private final Expiries expiries;
    private final TriggeredStops triggered;
    private final Matcher matcher;
    private long[] orderIds;
    private boolean isFormer;
    private boolean hasLists;
    private boolean hasQuotes;
    private boolean hasOtherFees;
    private boolean hasLabels;
    /** Hidden quantity of the order that is being read. */
    private long hiddenLots;

    OrderLoader(
        final Ledger ledger, final InstrumentTable instruments, final OpenOrders orders, final Expiries expiries,
        final TriggeredStops triggered, final Matcher matcher) {
        this.ledger = ledger;
        this.instruments = instruments;
        this.orders = orders;
        this.expiries = expiries;
        this.triggered = triggered;
        this.matcher = matcher;
    }

    /**
     * Reserves capacity for the announced number of orders: growing the tables while they are filled takes a third of the time.
     */
    void expect(final long count, final long formatVersion) {
        isFormer = formatVersion <= EngineState.ANSWERS_UNTIL;
        hasLists = formatVersion >= EngineState.LISTS_SINCE;
        hasQuotes = formatVersion >= EngineState.QUOTES_SINCE;
        hasOtherFees = formatVersion >= EngineState.AUCTIONS_SINCE;
        hasLabels = formatVersion >= EngineState.LABELS_SINCE;
        final int reserved = Math.clamp(count, 1, RESERVED_MAX);
        orders.reserve(reserved);
        orderIds = new long[reserved];
    }

    void order() {
        final Order order = orders.take();
        orders.takeDetails(order);
        order.orderId = next();
        order.account = ledger.account(next());
        order.instrument = instruments.get(nextInt());
        order.location = OrderLocation.of(nextInt());
        order.side = Side.of(nextInt());
        order.orderType = OrderType.of(nextInt());
        order.timeInForce = TimeInForce.of(nextInt());
        order.selfTradePrevention = SelfTradePrevention.of(nextInt());
        readNumbers(order);
        readClientOrderId(order);
        order.prepaidOtherFeePpm = hasOtherFees ? nextInt() : 0;
        order.updatedNs = hasLabels ? order.timestampNs + next() : 0;
        for (int slot = 0; slot < Labels.SLOTS; slot++) {
            order.details.labels.set(slot, hasLabels ? next() : 0);
        }
        require(order.orderId > 0 && order.orderId <= matcher.lastOrderId && orders.get(order.orderId) == null &&
            order.account != null && order.instrument != null && order.location != null && order.side != null &&
            order.orderType != null && order.timeInForce != null && order.selfTradePrevention != null &&
            order.remainingLots > 0 && isListed(order) && isUniqueQuote(order) &&
            order.prepaidOtherFeePpm >= 0 && order.prepaidOtherFeePpm < Fees.RATE_MAX_PPM &&
            order.prepaidFeePpm >= 0 && order.prepaidFeePpm < Fees.RATE_MAX_PPM && isPlaced(order),
            "orderId=", order.orderId, " is there twice, or its fields are not those of an open order");
        if (!order.details.areNeeded(order.timeInForce)) {
            orders.giveBackDetails(order);
        }
        order.open = true;
        orders.register(order);
        if (isFormer && order.location == OrderLocation.PARKED && order.details.trailingDeltaBasisPoints != 0) {
            followAnew(order);
        }
        place(order);
        final int count = orders.count();
        if (count > orderIds.length) {
            orderIds = Arrays.copyOf(orderIds, 2 * orderIds.length);
        }
        orderIds[count - 1] = order.orderId;
    }

    void firstName() {
        final ClientOrderId id = new ClientOrderId().set(next(), next(), next(), next());
        final Order order = orders.get(next());
        require(order != null && order.hasClientOrderId() && id.isValid() && !id.isEmpty() && !orders.isOfOther(order, id) &&
            orders.firstNames.add(order, id), "a first client order id is not possible, or there twice");
    }

    /** Adds the orders to the lists of accounts and sessions, which are in order of id; the records are in order of the books. */
    void link() {
        final int count = orders.count();
        Arrays.sort(orderIds, 0, count);
        for (int i = 0; i < count; i++) {
            final Order order = orders.get(orderIds[i]);
            require(order.details.quoteSetId == 0 || QuoteSets.find(order.account, order.details.quoteSetId) != null,
                "orderId=", order.orderId, " is a quote of an unknown quote set");
            orders.addToAccount(order);
            expiries.restore(order);
        }
    }

    /** Calculates what is derived from the orders, after all of them have been loaded. */
    void countExposures() {
        for (int i = 1; i <= ledger.accountCount(); i++) {
            if (ledger.accountAt(i).maxOpenNotional != 0 && ledger.accountAt(i).masterAccountId() == 0) {
                Exposures.restart(ledger.accountAt(i), orders);
            }
        }
    }

    private void readNumbers(final Order order) {
        order.priceTicks = next();
        order.quantityLots = next();
        order.details.quoteAmount = next();
        order.executedLots = next();
        order.executedQuote = next();
        order.prepaidFeePpm = isFormer ? 0 : nextInt();
        order.preventedLots = next();
        order.remainingLots = next();
        order.details.displayLots = next();
        hiddenLots = next();
        order.locked = next();
        order.triggered = next() != 0;
        order.details.stopPriceTicks = next();
        order.details.trailingDeltaBasisPoints = nextInt();
        order.details.bestTradeTicks = next();
        // For orders with a limit, this is the limit.
        order.details.entryStopPriceTicks = next();
        order.details.expireTimeNs = next();
        order.details.dueNs = next();
        order.sessionId = next();
        order.cancelOnDisconnect = next() != 0;
        order.timestampNs = next();
    }

    private void readClientOrderId(final Order order) {
        order.name(order.clientOrderId.set(next(), next(), next(), next()));
        order.content = next();
        if (isFormer) {
            skip(ANSWER_FIELDS);
        }
        if (hasLists) {
            order.details.listId = next();
            order.details.listType = OrderListType.of(nextInt());
        }
        order.details.quoteSetId = hasQuotes ? nextInt() : 0;
    }

    /** Restarts a trailing take-profit from the last trade: in older formats it followed the opposite extreme. */
    private static void followAnew(final Order order) {
        if (order.orderType == OrderType.TAKE_PROFIT || order.orderType == OrderType.TAKE_PROFIT_LIMIT) {
            TrailingStops.start(order);
        }
    }

    /** Checks the list fields. Only orders of a list may have no reservation: another order has it, or they are pending. */
    private static boolean isListed(final Order order) {
        final OrderDetails details = order.details;
        return details.listId == 0 ? details.listType == null && order.locked > 0
            : details.listType != null && order.locked >= 0 && details.listId > 0 && details.listId <= order.orderId &&
                order.orderId - details.listId < details.listType.orderCount();
    }

    /** Checks that a quote has one order for each side. */
    private boolean isUniqueQuote(final Order order) {
        final int quoteSetId = order.details.quoteSetId;
        return quoteSetId == 0 || !order.hasClientOrderId() &&
            orders.quote(order.account, quoteSetId, order.instrument, order.side) == null;
    }

    private boolean isPlaced(final Order order) {
        final OrderDetails details = order.details;
        if (order.orderType.hasLimit() && details.entryStopPriceTicks != order.priceTicks) {
            return false;
        }
        if (order.isPending()) {
            return details.listId != 0 && order.locked == 0;
        }
        return order.location == OrderLocation.RESTING
            ? order.priceTicks > 0 && hiddenLots >= 0 && hiddenLots < order.remainingLots &&
                (hiddenLots == 0 || details.displayLots > 0)
            : order.orderType.isStop() && details.stopPriceTicks > 0;
    }

    private void place(final Order order) {
        switch (order.location) {
            case RESTING -> {
                order.rest(hiddenLots);
                order.instrument.book.flush(BookListener.IGNORE);
            }
            case PARKED -> order.instrument.stops.park(order);
            case PENDING -> order.instrument.stops.hold(order);
            default -> triggered.queue(order, order.location);
        }
    }
}
