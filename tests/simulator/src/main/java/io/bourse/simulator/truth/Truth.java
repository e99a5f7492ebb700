package io.bourse.simulator.truth;

import io.bourse.client.OrderTypes;
import io.bourse.schema.AccountCreatedDecoder;
import io.bourse.schema.BalanceChangedDecoder;
import io.bourse.schema.BookDeltaDecoder;
import io.bourse.schema.CloseReason;
import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.DepositAppliedDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.OrderAcceptedDecoder;
import io.bourse.schema.OrderAmendedDecoder;
import io.bourse.schema.OrderCancelledDecoder;
import io.bourse.schema.OrderExpiredDecoder;
import io.bourse.schema.OrderListAcceptedDecoder;
import io.bourse.schema.OrderListType;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.OrderTriggeredDecoder;
import io.bourse.schema.OrderType;
import io.bourse.schema.PositionCause;
import io.bourse.schema.PositionChangedDecoder;
import io.bourse.schema.PreventedMatchDecoder;
import io.bourse.schema.QuoteRejectedDecoder;
import io.bourse.schema.Side;
import io.bourse.schema.TradeDecoder;
import io.bourse.schema.TransferAppliedDecoder;
import io.bourse.schema.WithdrawalFinishedDecoder;
import io.bourse.schema.WithdrawalRequestedDecoder;
import io.bourse.simulator.host.Scheduler;
import io.bourse.wire.EventFrame;
import io.bourse.wire.EventPacketReader;
import io.bourse.wire.LabelTail;
import io.bourse.wire.OffBookFill;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.PackedAscii;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The orders, reports, balances and books that the engine has, at every moment of a run. */
public final class Truth {
    private final EventPacketReader packet = new EventPacketReader();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Map<Long, TrueAccount> accounts = new HashMap<>();
    private final Map<Long, TrueOrder> orders = new HashMap<>();
    private final NavigableMap<Long, OrderList> lists = new TreeMap<>();
    private final Map<Integer, Book> books = new HashMap<>();
    /** For each market, the hash of its book after each update. */
    private final Map<Integer, List<Long>> bookHashes = new HashMap<>();
    private final List<String> feed = new ArrayList<>();
    private final Previews previews = new Previews(this);
    private final Scheduler scheduler;
    private final Attempts attempts;
    private int perpetualId;
    private long eventSequence;
    private long timeNs;
    private long oldestEventSequence;

    /** A list of orders that depend on each other. Its orders are in the sequence of their ids. */
    public record OrderList(
        long listId, long accountId, int instrumentId, OrderListType type, String clientListId, long eventSequence, long timeNs,
        List<TrueOrder> orders) {
    }

    /** Creates the truth about an exchange without events. */
    public Truth(final Scheduler scheduler) {
        this.scheduler = scheduler;
        attempts = new Attempts(scheduler.trace());
    }

    /** The requests of clients, against which every execution is checked. */
    public Attempts attempts() {
        return attempts;
    }

    /** The checks of previews. */
    public Previews previews() {
        return previews;
    }

    /** An account, which is empty if the engine does not have it. */
    public TrueAccount account(final long accountId) {
        return accounts.computeIfAbsent(accountId, id -> new TrueAccount());
    }

    /** The order with an id. */
    public Optional<TrueOrder> order(final long orderId) {
        return Optional.ofNullable(orders.get(orderId));
    }

    /** The order lists, newest first. */
    public Collection<OrderList> lists() {
        return lists.descendingMap().values();
    }

    /** The present book of a market. */
    public Book book(final int instrumentId) {
        return books.computeIfAbsent(instrumentId, id -> new Book());
    }

    /** Whether a market had this book after an update. */
    public boolean hadBook(final int instrumentId, final long updateId, final Book book) {
        final List<Long> hashes = hashes(instrumentId);
        return updateId < hashes.size() && hashes.get((int) updateId) == book.hash();
    }

    /** The sequence of the newest event. */
    public long eventSequence() {
        return eventSequence;
    }

    /** The members may have deleted the events before this one. */
    public void onRemovedBefore(final long sequence) {
        oldestEventSequence = sequence;
    }

    /** Whether the event that entered an order may have been deleted. */
    public boolean isEntryRemoved(final TrueOrder order) {
        return order.first().eventSequence() < oldestEventSequence;
    }

    /** Takes the events of a command. */
    public void onPacket(final DirectBuffer bytes) {
        packet.wrap(bytes, 0, bytes.capacity());
        while (packet.next()) {
            onEvent(packet.frame());
        }
    }

    /** Takes the event at offset 0 of a buffer. */
    public void onEvent(final DirectBuffer event) {
        eventSequence = EventFrame.eventSequence(event, 0);
        timeNs = EventFrame.timestampNs(event, 0);
        feedType(event).ifPresent(type -> feed.add(type + " " + eventSequence));
        switch (EventFrame.templateId(event, 0)) {
            case OrderAcceptedDecoder.TEMPLATE_ID -> onAccepted(new OrderAcceptedDecoder().wrapAndApplyHeader(event, 0, header));
            case TradeDecoder.TEMPLATE_ID -> onTrade(new TradeDecoder().wrapAndApplyHeader(event, 0, header));
            case OrderAmendedDecoder.TEMPLATE_ID -> onAmended(new OrderAmendedDecoder().wrapAndApplyHeader(event, 0, header));
            case OrderTriggeredDecoder.TEMPLATE_ID -> {
                final OrderTriggeredDecoder it = new OrderTriggeredDecoder().wrapAndApplyHeader(event, 0, header);
                orders.get(it.orderId()).onTriggered(timeNs);
                change(it.orderId(), ReportKind.TRIGGERED, it.reportNumber(), new Facts(), new Facts(), null);
            }
            case OrderCancelledDecoder.TEMPLATE_ID -> {
                final OrderCancelledDecoder it = new OrderCancelledDecoder().wrapAndApplyHeader(event, 0, header);
                onClosed(it.orderId(), it.reportNumber(), OrderStatus.CANCELLED, it.reason(), it.remainingLots());
            }
            case OrderExpiredDecoder.TEMPLATE_ID -> onExpired(new OrderExpiredDecoder().wrapAndApplyHeader(event, 0, header));
            case PreventedMatchDecoder.TEMPLATE_ID -> {
                final PreventedMatchDecoder it = new PreventedMatchDecoder().wrapAndApplyHeader(event, 0, header);
                onPrevented(it.makerOrderId(), it.makerReportNumber(), it.makerPreventedLots(), it.makerRemainingLots());
                onPrevented(it.takerOrderId(), it.takerReportNumber(), it.takerPreventedLots(), it.takerRemainingLots());
            }
            case OrderListAcceptedDecoder.TEMPLATE_ID -> {
                final OrderListAcceptedDecoder it = new OrderListAcceptedDecoder().wrapAndApplyHeader(event, 0, header);
                lists.put(it.orderListId(), new OrderList(it.orderListId(), it.accountId(), it.instrumentId(), it.listType(),
                    PackedAscii.unpack(it.clientListId()), eventSequence, timeNs, new ArrayList<>()));
            }
            case QuoteRejectedDecoder.TEMPLATE_ID -> {
                final QuoteRejectedDecoder it = new QuoteRejectedDecoder().wrapAndApplyHeader(event, 0, header);
                report(it.accountId(), it.reportNumber(), new Facts().with(Fact.REPORT, ReportKind.RESULT));
            }
            case CommandResultDecoder.TEMPLATE_ID -> onResult(new CommandResultDecoder().wrapAndApplyHeader(event, 0, header));
            case BalanceChangedDecoder.TEMPLATE_ID -> {
                final BalanceChangedDecoder it = new BalanceChangedDecoder().wrapAndApplyHeader(event, 0, header);
                account(it.accountId()).balances.put(it.assetId(), new TrueAccount.Balance(it.available(), it.locked()));
                previews.onBalance(it);
            }
            case PositionChangedDecoder.TEMPLATE_ID -> onPosition(new PositionChangedDecoder().wrapAndApplyHeader(event, 0,
                header));
            case BookDeltaDecoder.TEMPLATE_ID -> {
                final BookDeltaDecoder it = new BookDeltaDecoder().wrapAndApplyHeader(event, 0, header);
                book(it.instrumentId()).put(it.side() == Side.BUY, it.priceTicks(), it.quantityLots());
                hashes(it.instrumentId()).add(book(it.instrumentId()).hash());
            }
            default -> {
                // The other events change nothing that the model clients are told.
            }
        }
    }

    /** The type and the sequence of each event that the event feed must have. */
    public List<String> feed() {
        return feed;
    }

    private Optional<String> feedType(final DirectBuffer event) {
        return Optional.ofNullable(switch (EventFrame.templateId(event, 0)) {
            case AccountCreatedDecoder.TEMPLATE_ID -> "ACCOUNT";
            case OrderAcceptedDecoder.TEMPLATE_ID, OrderAmendedDecoder.TEMPLATE_ID, OrderTriggeredDecoder.TEMPLATE_ID,
                OrderCancelledDecoder.TEMPLATE_ID -> "ORDER";
            case OrderExpiredDecoder.TEMPLATE_ID ->
                OffBookFill.isIn(new OrderExpiredDecoder().wrapAndApplyHeader(event, 0, header)) ? "FILL" : "ORDER";
            case TradeDecoder.TEMPLATE_ID -> "TRADE";
            case PreventedMatchDecoder.TEMPLATE_ID -> "PREVENTED_MATCH";
            case BalanceChangedDecoder.TEMPLATE_ID -> "LEDGER";
            case DepositAppliedDecoder.TEMPLATE_ID, WithdrawalRequestedDecoder.TEMPLATE_ID, WithdrawalFinishedDecoder.TEMPLATE_ID,
                TransferAppliedDecoder.TEMPLATE_ID -> "PAYMENT";
            case PositionChangedDecoder.TEMPLATE_ID -> "POSITION";
            default -> null;
        });
    }

    /** The lots by which a report changes the position in the perpetual. */
    long positionChange(final Facts report) {
        final boolean isItsFill = report.get(Fact.REPORT) == ReportKind.FILL && report.number(Fact.MARKET) == perpetualId;
        return isItsFill ? (report.isBuy() ? 1 : -1) * report.number(Fact.LAST_QUANTITY) : 0;
    }

    private void onPosition(final PositionChangedDecoder event) {
        perpetualId = Math.max(perpetualId, event.instrumentId());
        final TrueAccount account = account(event.accountId());
        final TrueAccount.Position before = account.position;
        account.position = event.instrumentId() == 0 ? new TrueAccount.Position(before.lots(), before.cost(),
            event.walletBalance(), before.isolated()) : new TrueAccount.Position(event.lots(), event.cost(),
            event.walletBalance(), event.isolatedBalance());
        scheduler.trace().count("position " + event.cause());
        if (account.position.money() - before.money() != event.amount() - event.fee()) {
            scheduler.trace().violation("", "The futures ledger has an entry that does not follow from " + before + ": " + event);
        }
        if (event.cause() == PositionCause.TRANSFER && attempts.watches(event.accountId())) {
            account.transferred += event.amount();
        }
    }

    int bookUpdateCount(final int instrumentId) {
        return hashes(instrumentId).size();
    }

    private List<Long> hashes(final int instrumentId) {
        return bookHashes.computeIfAbsent(instrumentId, id -> new ArrayList<>(List.of(0L)));
    }

    private void onAccepted(final OrderAcceptedDecoder event) {
        final Facts facts = new Facts().with(Fact.ORDER_ID, event.orderId()).with(Fact.MARKET, event.instrumentId())
            .with(Fact.CLIENT_ORDER_ID, PackedAscii.unpack(event.clientOrderId())).with(Fact.SIDE, event.side())
            .with(Fact.TYPE, event.orderType()).with(Fact.TIME_IN_FORCE, event.timeInForce())
            .with(Fact.PRICE, event.priceTicks()).with(Fact.QUANTITY, event.quantityLots())
            .with(Fact.NET_QUANTITY, event.quantityLots()).with(Fact.REMAINING, event.quantityLots())
            .with(Fact.QUOTE_AMOUNT, event.quoteAmount()).with(Fact.DISPLAY_QUANTITY, event.displayLots())
            .with(Fact.EXPIRE_TIME_MS, TimeUnit.NANOSECONDS.toMillis(event.expireTimeNs()))
            .with(Fact.SELF_TRADE_PREVENTION, event.selfTradePrevention()).with(Fact.LIST_ID, event.orderListId())
            .with(Fact.LABELS, LabelTail.of(event))
            .with(Fact.FLAGS, OrderFlag.of(LabelTail.flags(event)))
            .with(Fact.STATUS, OrderStatus.NEW).with(Fact.EXECUTED, 0).with(Fact.EXECUTED_QUOTE, 0);
        final TrueOrder order =
            new TrueOrder(event.accountId(), event.stopPriceTicks(), event.trailingDeltaBasisPoints(), event.quoteSetId() != 0);
        orders.put(event.orderId(), order);
        previews.onAccepted(event.orderId(), event.instrumentId());
        if (event.orderListId() != 0) {
            lists.get(event.orderListId()).orders.add(order);
        }
        addVersion(order, facts, null, ReportKind.ACCEPTED);
        report(event.accountId(), event.reportNumber(), facts.plus(new Facts().with(Fact.REPORT, ReportKind.ACCEPTED)));
        if (event.quoteSetId() == 0 && !facts.hasFlag(OrderFlag.LIQUIDATION)) {
            attempts.onExecuted(Attempts.Effect.ENTRY, order, timeNs);
        }
    }

    private void onExpired(final OrderExpiredDecoder it) {
        if (OffBookFill.isIn(it)) {
            onFill(it.orderId(), it.reportNumber(), 0, new Facts().with(Fact.IS_MAKER, false).with(Fact.FEE, 0)
                .with(Fact.TRADE_ID, OffBookFill.id(it.orderId())).with(Fact.LAST_PRICE, it.priceTicks())
                .with(Fact.LAST_QUANTITY, it.executedLots()).with(Fact.LAST_QUOTE, OffBookFill.quoteAmount(it)));
            return;
        }
        final boolean isInMatch = it.reason() == CloseReason.SELF_TRADE_PREVENTION;
        onClosed(it.orderId(), it.reportNumber(), isInMatch ? OrderStatus.EXPIRED_IN_MATCH : OrderStatus.EXPIRED, it.reason(),
            it.remainingLots());
    }

    private void onTrade(final TradeDecoder event) {
        final Facts trade = new Facts().with(Fact.TRADE_ID, event.tradeId()).with(Fact.LAST_PRICE, event.priceTicks())
            .with(Fact.LAST_QUANTITY, event.quantityLots()).with(Fact.LAST_QUOTE, event.quoteAmount());
        onFill(event.makerOrderId(), event.makerReportNumber(), event.makerRemainingLots(),
            trade.with(Fact.IS_MAKER, true).with(Fact.FEE, event.makerFee()));
        onFill(event.takerOrderId(), event.takerReportNumber(), event.takerRemainingLots(),
            trade.with(Fact.IS_MAKER, false).with(Fact.FEE, event.takerFee()));
    }

    /** An order by amount has no remaining quantity. Only the result of its command says whether it is filled. */
    private void onFill(final long orderId, final long number, final long remaining, final Facts fill) {
        final Facts before = orders.get(orderId).now();
        final boolean isFilled = remaining == 0 && before.number(Fact.QUANTITY) > 0;
        change(orderId, ReportKind.FILL, number,
            new Facts().with(Fact.EXECUTED, before.number(Fact.EXECUTED) + fill.number(Fact.LAST_QUANTITY))
                .with(Fact.REMAINING, remaining)
                .with(Fact.EXECUTED_QUOTE, before.number(Fact.EXECUTED_QUOTE) + fill.number(Fact.LAST_QUOTE))
                .with(Fact.STATUS, isFilled ? OrderStatus.FILLED : OrderStatus.PARTIALLY_FILLED), fill, null);
    }

    private void onAmended(final OrderAmendedDecoder event) {
        final TrueOrder order = orders.get(event.orderId());
        final OrderType type = OrderTypes.withLimit(OrderType.valueOf(order.now().get(Fact.TYPE).toString()), event.priceTicks());
        change(event.orderId(), ReportKind.AMENDED, event.reportNumber(),
            new Facts().with(Fact.PRICE, event.priceTicks()).with(Fact.QUANTITY, event.quantityLots()).with(Fact.TYPE, type)
                .with(Fact.NET_QUANTITY, event.executedLots() + event.remainingLots()).with(Fact.REMAINING, event.remainingLots())
                .with(Fact.CLIENT_ORDER_ID, PackedAscii.unpack(event.clientOrderId())), new Facts(), null);
        // The engine moves the triggered stops of a perpetual, and fits reducing orders to the position.
        final boolean mayBeMoved = order.triggeredNs() != 0 && account(order.accountId()).position.lots() != 0 &&
            order.now().number(Fact.MARKET) == perpetualId;
        if (!mayBeMoved && !order.now().hasFlag(OrderFlag.REDUCE_ONLY) && !order.now().hasFlag(OrderFlag.CLOSE_POSITION)) {
            onRequested(Attempts.Effect.AMENDMENT, order);
        }
    }

    private void onPrevented(final long orderId, final long number, final long prevented, final long remaining) {
        if (number != 0) {
            final long net = orders.get(orderId).now().number(Fact.NET_QUANTITY);
            change(orderId, ReportKind.PREVENTED, number,
                new Facts().with(Fact.NET_QUANTITY, Math.max(0, net - prevented)).with(Fact.REMAINING, remaining),
                new Facts().with(Fact.LAST_QUANTITY, prevented), null);
        }
    }

    private void onClosed(
        final long orderId, final long number, final OrderStatus status, final CloseReason reason, final long remaining) {
        change(orderId, ReportKind.CLOSED, number, new Facts().with(Fact.STATUS, status).with(Fact.REMAINING, remaining),
            new Facts(), reason);
        if (reason == CloseReason.DISCONNECT) {
            account(orders.get(orderId).accountId()).disconnects.add(scheduler.nowNs());
        }
        if (reason == CloseReason.REQUESTED) {
            onRequested(Attempts.Effect.CANCELLATION, orders.get(orderId));
        }
    }

    /** The orders of lists and quotes also change without a request of their own. */
    private void onRequested(final Attempts.Effect effect, final TrueOrder order) {
        final Facts entered = order.first().facts();
        if (entered.number(Fact.LIST_ID) == 0 && !entered.clientOrderId().isEmpty()) {
            attempts.onExecuted(effect, order, timeNs);
        }
    }

    private void onResult(final CommandResultDecoder event) {
        final TrueOrder order = event.orderStatus() == OrderStatus.FILLED ? orders.get(event.subjectId()) : null;
        if (order != null && order.now().isOpen()) {
            final Facts filled = new Facts().with(Fact.STATUS, OrderStatus.FILLED);
            addVersion(order, order.now().plus(filled), null, ReportKind.RESULT);
            account(order.accountId()).reports.reversed().stream().map(TrueAccount.Report::facts)
                .filter(facts -> facts.number(Fact.ORDER_ID) == event.subjectId()).findFirst().orElseThrow()
                .with(Fact.STATUS, OrderStatus.FILLED);
        }
        if (event.reportNumber() > account(event.accountId()).newestReport()) {
            report(event.accountId(), event.reportNumber(), new Facts().with(Fact.REPORT, ReportKind.RESULT));
        }
    }

    private void change(
        final long orderId, final ReportKind kind, final long number, final Facts changed, final Facts reported,
        final CloseReason reason) {
        final TrueOrder order = orders.get(orderId);
        addVersion(order, order.now().plus(changed), reason, kind);
        report(order.accountId(), number, order.now().plus(reported).with(Fact.REPORT, kind));
    }

    private void addVersion(final TrueOrder order, final Facts facts, final CloseReason reason, final ReportKind kind) {
        order.add(new TrueOrder.Version(facts, eventSequence, scheduler.nowNs(), timeNs, reason));
        final TrueAccount account = account(order.accountId());
        account.named.put(facts.clientOrderId(), order);
        if (facts.isOpen()) {
            account.openOrders.put(facts.number(Fact.ORDER_ID), order);
        } else {
            account.openOrders.remove(facts.number(Fact.ORDER_ID));
        }
        scheduler.trace().note(order.subject(), () -> "executes " + kind + (reason == null ? "" : " " + reason) + ": " + facts);
    }

    private void report(final long accountId, final long number, final Facts facts) {
        final TrueAccount account = account(accountId);
        account.reports.add(new TrueAccount.Report(facts.with(Fact.EVENT_SEQUENCE, eventSequence), scheduler.nowNs()));
        if (number != account.newestReport()) {
            scheduler.trace().violation("", "Report " + number + " of account " + accountId + " follows report " +
                (account.newestReport() - 1) + ".");
        }
    }
}
