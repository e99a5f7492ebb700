package io.bourse.gateway.v3;

import io.bourse.client.cluster.ClusterEventListener;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.core.ReadYourWrites;
import io.bourse.gateway.core.Services;
import io.bourse.gateway.request.RequestErrors;
import io.bourse.persistence.query.History.OrderListRow;
import io.bourse.schema.BalanceChangedDecoder;
import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.OrderAcceptedDecoder;
import io.bourse.schema.OrderAmendedDecoder;
import io.bourse.schema.OrderCancelledDecoder;
import io.bourse.schema.OrderExpiredDecoder;
import io.bourse.schema.OrderListAcceptedDecoder;
import io.bourse.schema.OrderTriggeredDecoder;
import io.bourse.schema.PreventedMatchDecoder;
import io.bourse.schema.TradeDecoder;
import io.bourse.wire.EventFrame;
import org.agrona.DirectBuffer;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The events of accounts for published client libraries. Their reports contain all terms of an order, which most events of
 * the cluster do not, so the open orders of accounts with readers are kept here. For the first reader they are requested from
 * the engine, and their lists from PostgreSQL; events that arrive before the answers are queued. One lock guards everything
 * here.
 */
public final class AccountEvents implements ClusterEventListener {
    private final Map<Long, AccountReports> reportsByAccountId = new ConcurrentHashMap<>();
    private final Set<AccountReports> changed = new LinkedHashSet<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderListAcceptedDecoder listAccepted = new OrderListAcceptedDecoder();
    private final OrderAcceptedDecoder accepted = new OrderAcceptedDecoder();
    private final OrderCancelledDecoder cancelled = new OrderCancelledDecoder();
    private final OrderExpiredDecoder expired = new OrderExpiredDecoder();
    private final OrderAmendedDecoder amended = new OrderAmendedDecoder();
    private final OrderTriggeredDecoder triggered = new OrderTriggeredDecoder();
    private final PreventedMatchDecoder prevented = new PreventedMatchDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final BalanceChangedDecoder balance = new BalanceChangedDecoder();
    private final CommandResultDecoder result = new CommandResultDecoder();
    private final Services services;
    private long lastEventSequence;

    /** Reads from the cluster and PostgreSQL, and formats numbers by the catalogue. */
    public AccountEvents(final Services services) {
        this.services = services;
    }

    /** Adds a reader. Completes when the reader receives every event from now on. */
    CompletableFuture<Void> subscribe(final long accountId, final AccountReader reader) {
        final AccountReports reports = acquire(accountId);
        return reports.loading.whenComplete((nothing, failure) -> {
            if (failure != null) {
                release(reports, reader);
            }
        }).thenRun(() -> add(reports, reader));
    }

    private synchronized AccountReports acquire(final long accountId) {
        final AccountReports reports =
            reportsByAccountId.computeIfAbsent(accountId, id -> new AccountReports(id, services.catalogue()));
        if (reports.loading == null) {
            reports.loading = load(reports, 0).thenCompose(eventSequence -> loadLists(reports, eventSequence))
                .thenAccept(lists -> onLoaded(reports, lists));
        }
        reports.userCount++;
        return reports;
    }

    private synchronized void release(final AccountReports reports, final AccountReader reader) {
        reports.readers.remove(reader);
        reports.userCount--;
        if (reports.userCount == 0) {
            reportsByAccountId.remove(reports.accountId);
        }
    }

    /** Reads page after page of the open orders. Completes with the event up to which the last page is. */
    private CompletableFuture<Long> load(final AccountReports reports, final long afterOrderId) {
        return services.cluster().openOrders(reports.accountId, 0, afterOrderId).thenCompose(page -> {
            RequestErrors.requireOk(page.code());
            onOpenOrders(reports, page);
            return page.more() ? load(reports, page.orders().getLast().orderId()) :
                CompletableFuture.completedFuture(page.eventSequence());
        });
    }

    private synchronized CompletableFuture<List<OrderListRow>> loadLists(
        final AccountReports reports, final long eventSequence) {
        final List<Long> ids = reports.listIds();
        return ids.isEmpty() ? CompletableFuture.completedFuture(List.of()) : services.workers().submit(() -> {
            ReadYourWrites.await(services.history(), eventSequence);
            return services.history().orders().lists(reports.accountId, ids);
        });
    }

    private synchronized void onLoaded(final AccountReports reports, final List<OrderListRow> lists) {
        lists.forEach(reports::onOpenList);
        reports.onLoaded(this::dispatch);
    }

    private synchronized void onOpenOrders(final AccountReports reports, final ClusterRequests.OrderPage page) {
        page.orders().forEach(order -> reports.onOpenOrder(order, page.eventSequence()));
    }

    private synchronized void add(final AccountReports reports, final AccountReader reader) {
        reader.onSubscribed(() -> release(reports, reader));
        reports.readers.add(reader);
    }

    @Override
    public void onEvent(final DirectBuffer buffer, final int offset, final int length) {
        final long eventSequence = EventFrame.eventSequence(buffer, offset);
        final boolean isComplete = lastEventSequence == 0 || eventSequence == lastEventSequence + 1;
        lastEventSequence = eventSequence;
        if (!reportsByAccountId.isEmpty()) {
            onEvent(buffer, offset, length, isComplete);
        }
    }

    private synchronized void onEvent(
        final DirectBuffer buffer, final int offset, final int length, final boolean isComplete) {
        if (!isComplete) {
            reportsByAccountId.values().forEach(AccountReports::onMissedEvents);
        }
        switch (EventFrame.templateId(buffer, offset)) {
            case OrderListAcceptedDecoder.TEMPLATE_ID ->
                tell(listAccepted.wrapAndApplyHeader(buffer, offset, header).accountId(), buffer, offset, length);
            case OrderAcceptedDecoder.TEMPLATE_ID ->
                tell(accepted.wrapAndApplyHeader(buffer, offset, header).accountId(), buffer, offset, length);
            case OrderCancelledDecoder.TEMPLATE_ID ->
                tell(cancelled.wrapAndApplyHeader(buffer, offset, header).accountId(), buffer, offset, length);
            case OrderExpiredDecoder.TEMPLATE_ID ->
                tell(expired.wrapAndApplyHeader(buffer, offset, header).accountId(), buffer, offset, length);
            case OrderAmendedDecoder.TEMPLATE_ID ->
                tell(amended.wrapAndApplyHeader(buffer, offset, header).accountId(), buffer, offset, length);
            case OrderTriggeredDecoder.TEMPLATE_ID ->
                tell(triggered.wrapAndApplyHeader(buffer, offset, header).accountId(), buffer, offset, length);
            case BalanceChangedDecoder.TEMPLATE_ID ->
                tell(balance.wrapAndApplyHeader(buffer, offset, header).accountId(), buffer, offset, length);
            case TradeDecoder.TEMPLATE_ID -> {
                trade.wrapAndApplyHeader(buffer, offset, header);
                tellBoth(trade.makerAccountId(), trade.takerAccountId(), buffer, offset, length);
            }
            case PreventedMatchDecoder.TEMPLATE_ID -> {
                prevented.wrapAndApplyHeader(buffer, offset, header);
                tellBoth(prevented.makerAccountId(), prevented.takerAccountId(), buffer, offset, length);
            }
            case CommandResultDecoder.TEMPLATE_ID -> {
                result.wrapAndApplyHeader(buffer, offset, header);
                changed.forEach(reports -> reports.onCommandEnd(result));
                changed.clear();
            }
            default -> {
                // Other events do not concern orders or balances.
            }
        }
    }

    private void tellBoth(
        final long makerId, final long takerId, final DirectBuffer buffer, final int offset, final int length) {
        tell(makerId, buffer, offset, length);
        if (takerId != makerId) {
            tell(takerId, buffer, offset, length);
        }
    }

    private void tell(final long accountId, final DirectBuffer buffer, final int offset, final int length) {
        final AccountReports reports = reportsByAccountId.get(accountId);
        if (reports != null && !reports.keepUntilLoaded(buffer, offset, length)) {
            dispatch(reports, buffer, offset);
            changed.add(reports);
        }
    }

    private void dispatch(final AccountReports reports, final DirectBuffer buffer, final int offset) {
        switch (EventFrame.templateId(buffer, offset)) {
            case OrderListAcceptedDecoder.TEMPLATE_ID ->
                reports.onListAccepted(listAccepted.wrapAndApplyHeader(buffer, offset, header));
            case OrderAcceptedDecoder.TEMPLATE_ID ->
                reports.onAccepted(accepted.wrapAndApplyHeader(buffer, offset, header));
            case OrderCancelledDecoder.TEMPLATE_ID ->
                reports.onCancelled(cancelled.wrapAndApplyHeader(buffer, offset, header));
            case OrderExpiredDecoder.TEMPLATE_ID -> reports.onExpired(expired.wrapAndApplyHeader(buffer, offset, header));
            case OrderAmendedDecoder.TEMPLATE_ID -> reports.onAmended(amended.wrapAndApplyHeader(buffer, offset, header));
            case OrderTriggeredDecoder.TEMPLATE_ID ->
                reports.onTriggered(triggered.wrapAndApplyHeader(buffer, offset, header));
            case TradeDecoder.TEMPLATE_ID -> reports.onTrade(trade.wrapAndApplyHeader(buffer, offset, header));
            case PreventedMatchDecoder.TEMPLATE_ID ->
                reports.onPrevented(prevented.wrapAndApplyHeader(buffer, offset, header));
            default -> reports.onBalance(balance.wrapAndApplyHeader(buffer, offset, header));
        }
    }
}
