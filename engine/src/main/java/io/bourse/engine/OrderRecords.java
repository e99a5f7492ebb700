package io.bourse.engine;

import io.bourse.engine.book.BookListener;
import io.bourse.engine.book.Side;

import java.util.Arrays;

import static io.bourse.engine.RecordReader.require;

/** The records of open orders. {@link OrderWriter} traverses the books for them. */
final class OrderRecords implements StatePart {
    /** Maximum capacity reserved in advance, whatever number a snapshot announces. */
    private static final int RESERVED_MAX = 1 << 21;

    private final Ledger ledger;
    private final InstrumentTable instruments;
    private final OpenOrders orders;
    private final Expiries expiries;
    private final TriggeredStops triggered;
    private final Matcher matcher;
    private final OrderSample sample;
    private long[] orderIds;
    /** Hidden quantity of the order that is being read. */
    private long hiddenLots;

    OrderRecords(
        final Ledger ledger, final InstrumentTable instruments, final OpenOrders orders, final Expiries expiries,
        final TriggeredStops triggered, final Matcher matcher, final OrderSample sample) {
        this.ledger = ledger;
        this.instruments = instruments;
        this.orders = orders;
        this.expiries = expiries;
        this.triggered = triggered;
        this.matcher = matcher;
        this.sample = sample;
    }

    @Override
    public void write(final RecordKind kind, final StateVisitor visitor) {
        if (kind == RecordKind.FIRST_NAME) {
            orders.firstNames.accept(visitor);
            return;
        }
        final OrderWriter writer = new OrderWriter(orders, visitor);
        for (final Instrument instrument : instruments.listed()) {
            writer.accept(instrument);
        }
    }

    @Override
    public void read(final RecordKind kind, final RecordReader in) {
        if (kind == RecordKind.FIRST_NAME) {
            readFirstName(in);
        } else {
            readOrder(in);
        }
    }

    @Override
    public void sample(final long round, final StateVisitor visitor) {
        visitor.field("orders", sample.hash(round));
    }

    @Override
    public long recordCount() {
        return orders.count();
    }

    @Override
    public void onLoaded() {
        if (orderIds != null) {
            link();
            orderIds = null;
        }
        countExposures();
    }

    private void readOrder(final RecordReader in) {
        if (orderIds == null) {
            // Growing the tables while they are filled would take a third of the time.
            orderIds = new long[Math.clamp(in.announced[RecordKind.ORDER.code()], 1, RESERVED_MAX)];
            orders.reserve(orderIds.length);
        }
        final Order order = orders.take();
        orders.takeDetails(order);
        order.orderId = in.next();
        order.account = ledger.account(in.next());
        order.instrument = instruments.get(in.nextInt());
        order.location = OrderLocation.of(in.nextInt());
        order.side = Side.of(in.nextInt());
        order.orderType = OrderType.of(in.nextInt());
        order.timeInForce = TimeInForce.of(in.nextInt());
        order.selfTradePrevention = SelfTradePrevention.of(in.nextInt());
        readNumbers(order, in);
        readClientOrderId(order, in);
        order.prepaidOtherFeePpm = in.nextInt();
        order.updatedNs = order.timestampNs + in.next();
        for (int slot = 0; slot < Labels.SLOTS; slot++) {
            order.details.labels.set(slot, in.next());
        }
        final boolean hasFlags = in.remainingFields() > 0;
        order.details.flags = hasFlags ? in.nextInt() : 0;
        final boolean hasLockedFee = in.remainingFields() > 0;
        order.lockedFee = hasLockedFee ? in.next() : 0;
        if (hasLockedFee ? order.lockedFee <= 0 : hasFlags && order.details.flags == 0) {
            throw new IllegalStateException("an order record ends with an empty field");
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
        place(order);
        final int count = orders.count();
        if (count > orderIds.length) {
            orderIds = Arrays.copyOf(orderIds, 2 * orderIds.length);
        }
        orderIds[count - 1] = order.orderId;
    }

    private void readFirstName(final RecordReader in) {
        final ClientOrderId id = new ClientOrderId().set(in.next(), in.next(), in.next(), in.next());
        final Order order = orders.get(in.next());
        require(order != null && order.hasClientOrderId() && id.isValid() && !id.isEmpty() && !orders.isOfOther(order, id) &&
            orders.firstNames.add(order, id), "a first client order id is not possible, or there twice");
    }

    /** Adds the orders to the lists of accounts and sessions, which are in order of id; the records are in order of the books. */
    private void link() {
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
    private void countExposures() {
        for (int i = 1; i <= ledger.accountCount(); i++) {
            if (ledger.accountAt(i).maxOpenNotional != 0 && ledger.accountAt(i).masterAccountId() == 0) {
                Exposures.restart(ledger.accountAt(i), orders);
            }
        }
    }

    private void readNumbers(final Order order, final RecordReader in) {
        order.priceTicks = in.next();
        order.quantityLots = in.next();
        order.details.quoteAmount = in.next();
        order.executedLots = in.next();
        order.executedQuote = in.next();
        order.prepaidFeePpm = in.nextInt();
        order.preventedLots = in.next();
        order.remainingLots = in.next();
        order.details.displayLots = in.next();
        hiddenLots = in.next();
        order.locked = in.next();
        order.triggered = in.next() != 0;
        order.details.stopPriceTicks = in.next();
        order.details.trailingDeltaBasisPoints = in.nextInt();
        order.details.bestTradeTicks = in.next();
        // For orders with a limit, this is the limit.
        order.details.entryStopPriceTicks = in.next();
        order.details.expireTimeNs = in.next();
        order.details.dueNs = in.next();
        order.sessionId = in.next();
        order.cancelOnDisconnect = in.next() != 0;
        order.timestampNs = in.next();
    }

    private void readClientOrderId(final Order order, final RecordReader in) {
        order.name(order.clientOrderId.set(in.next(), in.next(), in.next(), in.next()));
        order.content = in.next();
        order.details.listId = in.next();
        order.details.listType = OrderListType.of(in.nextInt());
        order.details.quoteSetId = in.nextInt();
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
            return OrderFlags.onlyReduces(details.flags) || details.listId != 0 && order.locked == 0;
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
