package io.bourse.gateway.trading.reports;

import io.bourse.client.cluster.ClusterEventListener;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.perpetual.FuturesEntry;
import io.bourse.schema.BalanceChangedDecoder;
import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.DeadManTimerSetDecoder;
import io.bourse.schema.EventHeaderDecoder;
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
    private final ReportDecoder unnumbered = new ReportDecoder(new Unnumbered());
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
            unnumbered.onEvent(buffer, offset);
        }
    }

    private void publish(final long accountId, final Report report) {
        final AccountFeed feed = feeds.get(accountId);
        if (feed != null) {
            changed.add(feed);
            feed.onReport(report);
        }
    }

    private static Report.Stamp stamp(final EventHeaderDecoder event) {
        return new Report.Stamp(ReportDecoder.UNNUMBERED, event.eventSequence(), event.timestampNs());
    }

    private final class Numbered implements ReportAdapter.Listener {
        private final ReportParser parser = new ReportParser();

        @Override
        public boolean wants(final long accountId, final long number) {
            return feeds.containsKey(accountId);
        }

        @Override
        public void onReport(final long accountId, final long number, final Frame frame, final int tailLength) {
            publish(accountId, parser.parse(frame.bytes(), frame.length(), tailLength));
        }
    }

    private final class Unnumbered implements ReportDecoder.Readers, ReportListener {
        @Override
        public ReportListener of(final long accountId, final long reportNumber) {
            return reportNumber == ReportDecoder.UNNUMBERED && feeds.containsKey(accountId) ? this : ReportDecoder.NOBODY;
        }

        @Override
        public void onCommandEnd(final CommandResultDecoder result) {
            if (!changed.isEmpty()) {
                final Report end = new Report.CommandEnd(stamp(result.header()));
                changed.forEach(feed -> feed.onReport(end));
                changed.clear();
            }
        }

        @Override
        public void onListAccepted(final OrderListAcceptedDecoder event) {
            publish(event.accountId(), new Report.ListAccepted(stamp(event.header()), event.orderListId(), event.instrumentId(),
                event.listType(), PackedAscii.unpack(event.clientListId())));
        }

        @Override
        public void onBalance(final BalanceChangedDecoder event) {
            publish(event.accountId(), new Report.Balance(stamp(event.header()),
                event.assetId(), event.available(), event.locked(), event.availableDelta(), event.cause()));
        }

        @Override
        public void onTransfer(final TransferAppliedDecoder event, final boolean isIncoming) {
            publish(isIncoming ? event.toAccountId() : event.accountId(),
                new Report.Transfer(stamp(event.header()), event.assetId(), event.amount(), isIncoming));
        }

        @Override
        public void onCountdown(final DeadManTimerSetDecoder event) {
            publish(event.accountId(), new Report.Countdown(stamp(event.header()), event.deadlineNs()));
        }

        @Override
        public void onPosition(final PositionChangedDecoder event) {
            publish(event.accountId(),
                new Report.Position(stamp(event.header()), FuturesEntry.of(event), PositionTail.of(event)));
        }
    }
}
