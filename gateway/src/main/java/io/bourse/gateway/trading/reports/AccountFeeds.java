package io.bourse.gateway.trading.reports;

import io.bourse.client.cluster.ClusterEventListener;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.perpetual.FuturesEntry;
import io.bourse.schema.BalanceChangedDecoder;
import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.DeadManTimerSetDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.OrderListAcceptedDecoder;
import io.bourse.schema.PositionChangedDecoder;
import io.bourse.schema.TransferAppliedDecoder;
import io.bourse.wire.EventFrame;
import io.bourse.wire.PackedAscii;
import io.bourse.wire.PositionTail;
import org.agrona.DirectBuffer;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Turns new events into typed reports for the accounts that have a listener. Listeners may come and go on any thread. */
public final class AccountFeeds implements ClusterEventListener {
    private final Map<Long, AccountFeed> feeds = new ConcurrentHashMap<>();

    /** The feeds with a report of the current command. */
    private final Set<AccountFeed> changed = new LinkedHashSet<>();
    private final ReportAdapter numbered = new ReportAdapter(new Numbered());
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderListAcceptedDecoder list = new OrderListAcceptedDecoder();
    private final BalanceChangedDecoder balance = new BalanceChangedDecoder();
    private final TransferAppliedDecoder transfer = new TransferAppliedDecoder();
    private final DeadManTimerSetDecoder countdown = new DeadManTimerSetDecoder();
    private final PositionChangedDecoder position = new PositionChangedDecoder();
    private final ClusterRequests cluster;
    private long lastEventSequence;

    /** Takes the cluster to read open orders. */
    public AccountFeeds(final ClusterRequests cluster) {
        this.cluster = cluster;
    }

    /** Passes the reports of an account to a listener from now on. */
    public synchronized AccountFeed follow(final long accountId, final AccountFeed.Listener listener) {
        final AccountFeed feed = feeds.computeIfAbsent(accountId, id -> new AccountFeed(cluster, id));
        feed.listeners.add(listener);
        return feed;
    }

    /** Removes a listener. The orders of an account are forgotten with its last one. */
    public synchronized void leave(final AccountFeed feed, final AccountFeed.Listener listener) {
        feed.listeners.remove(listener);
        if (feed.listeners.isEmpty()) {
            feeds.remove(feed.accountId, feed);
        }
    }

    @Override
    public void onEvent(final DirectBuffer buffer, final int offset, final int length) {
        final long eventSequence = EventFrame.eventSequence(buffer, offset);
        if (lastEventSequence != 0 && eventSequence != lastEventSequence + 1) {
            feeds.values().forEach(AccountFeed::onMissedEvents);
        }
        lastEventSequence = eventSequence;
        if (!feeds.isEmpty() || !changed.isEmpty()) {
            numbered.onEvent(buffer, offset);
            onUnnumbered(buffer, offset);
        }
    }

    private void onUnnumbered(final DirectBuffer buffer, final int offset) {
        switch (EventFrame.templateId(buffer, offset)) {
            case OrderListAcceptedDecoder.TEMPLATE_ID -> {
                if (isFollowed(list.wrapAndApplyHeader(buffer, offset, header).accountId())) {
                    publish(list.accountId(), new Report.ListAccepted(stamp(buffer, offset), list.orderListId(),
                        list.instrumentId(), list.listType(), PackedAscii.unpack(list.clientListId())));
                }
            }
            case BalanceChangedDecoder.TEMPLATE_ID -> {
                if (isFollowed(balance.wrapAndApplyHeader(buffer, offset, header).accountId())) {
                    publish(balance.accountId(), new Report.Balance(stamp(buffer, offset), balance.assetId(),
                        balance.available(), balance.locked(), balance.availableDelta(), balance.cause()));
                }
            }
            case PositionChangedDecoder.TEMPLATE_ID -> {
                if (isFollowed(position.wrapAndApplyHeader(buffer, offset, header).accountId())) {
                    publish(position.accountId(),
                        new Report.Position(stamp(buffer, offset), FuturesEntry.of(position), PositionTail.of(position)));
                }
            }
            case TransferAppliedDecoder.TEMPLATE_ID -> {
                final Report.Stamp stamp = stamp(buffer, offset);
                transfer.wrapAndApplyHeader(buffer, offset, header);
                publish(transfer.accountId(), new Report.Transfer(stamp, transfer.assetId(), transfer.amount(), false));
                publish(transfer.toAccountId(), new Report.Transfer(stamp, transfer.assetId(), transfer.amount(), true));
            }
            case DeadManTimerSetDecoder.TEMPLATE_ID -> {
                countdown.wrapAndApplyHeader(buffer, offset, header);
                publish(countdown.accountId(), new Report.Countdown(stamp(buffer, offset), countdown.deadlineNs()));
            }
            case CommandResultDecoder.TEMPLATE_ID -> {
                if (!changed.isEmpty()) {
                    final Report end = new Report.CommandEnd(stamp(buffer, offset));
                    changed.forEach(feed -> feed.onReport(end));
                    changed.clear();
                }
            }
            default -> {
                // The other events have a report number, or are not about one account's trading.
            }
        }
    }

    private boolean isFollowed(final long accountId) {
        return feeds.containsKey(accountId);
    }

    private void publish(final long accountId, final Report report) {
        final AccountFeed feed = feeds.get(accountId);
        if (feed != null) {
            changed.add(feed);
            feed.onReport(report);
        }
    }

    private static Report.Stamp stamp(final DirectBuffer event, final int offset) {
        return new Report.Stamp(
            Report.UNNUMBERED, EventFrame.eventSequence(event, offset), EventFrame.timestampNs(event, offset));
    }

    private final class Numbered implements ReportAdapter.Listener {
        private final ReportParser parser = new ReportParser();

        @Override
        public boolean wants(final long accountId, final long number) {
            return isFollowed(accountId);
        }

        @Override
        public void onReport(final long accountId, final long number, final Frame frame, final int tailLength) {
            publish(accountId, parser.parse(frame.bytes(), frame.length(), tailLength));
        }
    }
}
