package io.bourse.gateway.api.rest;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Row;
import io.bourse.client.cluster.ClusterEventListener;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.reports.AccountFeed;
import io.bourse.gateway.trading.reports.AccountFeeds;
import io.bourse.gateway.trading.reports.Recordings;
import io.bourse.gateway.trading.reports.Report;
import io.bourse.gateway.trading.reports.ReportReplay;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.ServerCode;
import io.bourse.gateway.transport.websocket.Update;
import io.bourse.schema.RowChangedDecoder;
import io.bourse.wire.EventFrame;
import io.bourse.wire.RowEvents;
import org.agrona.DirectBuffer;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The stream {@code user}: reports about a user's orders and balances, from the events of the cluster. */
public final class PrivateStreams implements ClusterEventListener {
    private final Map<Long, Readers> readersByAccountId = new ConcurrentHashMap<>();
    private final ClusterRequests cluster;
    private final AccountFeeds feeds;
    private final UserMessages messages;
    private final Catalogue catalogue;
    private final Recordings recordings;
    private final RowEvents rows = new RowEvents();
    private long lastEventSequence;

    /** Takes the catalogue to format numbers, the cluster to read open orders, and the recordings to resume a stream. */
    public PrivateStreams(
        final Catalogue catalogue, final ClusterRequests cluster, final Recordings recordings, final AccountFeeds feeds) {
        this.recordings = recordings;
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.feeds = feeds;
        messages = new UserMessages(catalogue);
    }

    @Override
    public void onEvent(final DirectBuffer buffer, final int offset, final int length) {
        final long eventSequence = EventFrame.eventSequence(buffer, offset);
        if (lastEventSequence != 0 && eventSequence != lastEventSequence + 1) {
            rows.reset();
        }
        lastEventSequence = eventSequence;
        if (EventFrame.templateId(buffer, offset) == RowChangedDecoder.TEMPLATE_ID) {
            final byte[] row = rows.onEvent(buffer, offset);
            if (row != null && !readersByAccountId.isEmpty()) {
                onRow(Codec.decode(row, Row.class), eventSequence);
            }
        }
    }

    private void onRow(final Row row, final long eventSequence) {
        if (row instanceof final Row.Deposit it && hasReaders(it.accountId())) {
            catalogue.findAsset(it.asset()).ifPresent(asset ->
                publish(it.accountId(), "deposit", eventSequence, WalletResponses.Deposit.of(asset, it)));
        } else if (row instanceof final Row.Payout it && hasReaders(it.accountId())) {
            catalogue.findAsset(it.asset()).ifPresent(asset ->
                publish(it.accountId(), "withdrawal", eventSequence, WalletResponses.Payout.of(asset, it)));
        }
    }

    private void publish(final long accountId, final String kind, final long eventSequence, final Record fields) {
        final Map<String, Object> report = Json.object("e", kind, "E", eventSequence);
        report.putAll(Json.fields(fields));
        Optional.ofNullable(readersByAccountId.get(accountId))
            .ifPresent(readers -> readers.send(Report.UNNUMBERED, UserReader.update(Report.UNNUMBERED, report)));
    }

    synchronized void subscribe(final long accountId, final UserReader reader) {
        readersByAccountId.computeIfAbsent(accountId, Readers::new).all.add(reader);
    }

    /**
     * Sends a reader that has just subscribed the reports from a number on. It gets every report after the query as a new one,
     * because it has subscribed before. The result is done when the first report was found.
     */
    CompletableFuture<Void> resume(final long accountId, final UserReader reader, final long nextNumber) {
        return cluster.balances(accountId).thenCompose(now -> {
            if (nextNumber > now.reportNumber() + 1) {
                throw RequestCode.OUT_OF_RANGE.error("The next_report must be at most " + (now.reportNumber() + 1) + ".");
            }
            if (nextNumber > now.reportNumber()) {
                reader.continueAt(nextNumber);
                return CompletableFuture.completedFuture(null);
            }
            return replay(reader, new ReportReplay.Range(accountId, nextNumber, now.reportNumber(), now.eventSequence()));
        });
    }

    private CompletableFuture<Void> replay(final UserReader reader, final ReportReplay.Range range) {
        final MissedMessages missed = new MissedMessages(messages, reader, range);
        final ReportReplay replay = new ReportReplay(recordings, range, missed);
        reader.whenEnded(replay::cancel);
        if (!recordings.start(range.accountId(), replay)) {
            throw ServerCode.BUSY.error("Earlier reports are being sent to another connection. Try again.");
        }
        return missed.begun();
    }

    synchronized void unsubscribe(final long accountId, final UserReader reader) {
        reader.end();
        final Readers readers = readersByAccountId.get(accountId);
        if (readers == null) {
            return;
        }
        readers.all.remove(reader);
        if (readers.all.isEmpty()) {
            readersByAccountId.remove(accountId);
            feeds.leave(readers.feed, readers);
        }
    }

    private boolean hasReaders(final long accountId) {
        return readersByAccountId.containsKey(accountId);
    }

    /** The subscriptions of one account, which share the text of each message. */
    private final class Readers implements AccountFeed.Listener {
        private final List<UserReader> all = new CopyOnWriteArrayList<>();
        private final AccountFeed feed;

        private Readers(final long accountId) {
            feed = feeds.follow(accountId, this);
        }

        @Override
        public void onReport(final Report report) {
            messages.of(report).forEach(update -> send(report.stamp().number(), update));
        }

        @Override
        public void onMissedEvents() {
            all.forEach(reader -> reader.session().onMissedEvents());
        }

        private void send(final long number, final Update update) {
            all.forEach(reader -> reader.onReport(number, update));
        }
    }
}
