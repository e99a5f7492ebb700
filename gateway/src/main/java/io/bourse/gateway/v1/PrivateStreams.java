package io.bourse.gateway.v1;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Row;
import io.bourse.client.cluster.ClusterEventListener;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.core.Catalogue;
import io.bourse.gateway.core.ReportDecoder;
import io.bourse.gateway.request.Json;
import io.bourse.gateway.request.RequestCode;
import io.bourse.gateway.request.ServerCode;
import io.bourse.gateway.session.Recordings;
import io.bourse.gateway.websocket.Update;
import io.bourse.schema.RowChangedDecoder;
import io.bourse.wire.EventFrame;
import io.bourse.wire.RowEvents;
import org.agrona.DirectBuffer;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The stream {@code user}: reports about a user's orders and balances, from the events of the cluster. */
public final class PrivateStreams implements ClusterEventListener, UserReports {
    private static final Readers NOBODY = new Readers(List.of(), null);

    private record Readers(List<UserReader> all, ClientOrderIds clientOrderIds) {
    }

    private final Map<Long, Readers> readersByAccountId = new ConcurrentHashMap<>();
    private final ClusterRequests cluster;
    private final ReportDecoder decoder;
    private final Catalogue catalogue;
    private final Recordings recordings;
    private final RowEvents rows = new RowEvents();
    private long lastEventSequence;

    /** Takes the catalogue to format numbers, the cluster to read open orders, and the recordings to resume a stream. */
    public PrivateStreams(final Catalogue catalogue, final ClusterRequests cluster, final Recordings recordings) {
        this.recordings = recordings;
        this.cluster = cluster;
        this.catalogue = catalogue;
        decoder = new ReportDecoder(new PrivateEventAdapter(catalogue, this));
    }

    @Override
    public void onEvent(final DirectBuffer buffer, final int offset, final int length) {
        final long eventSequence = EventFrame.eventSequence(buffer, offset);
        if (lastEventSequence != 0 && eventSequence != lastEventSequence + 1) {
            rows.reset();
            readersByAccountId.values().forEach(readers -> readers.all.forEach(each -> each.session().onMissedEvents()));
        }
        lastEventSequence = eventSequence;
        if (EventFrame.templateId(buffer, offset) == RowChangedDecoder.TEMPLATE_ID) {
            final byte[] row = rows.onEvent(buffer, offset);
            if (row != null && !readersByAccountId.isEmpty()) {
                onRow(Codec.decode(row, Row.class), eventSequence);
            }
        } else if (!readersByAccountId.isEmpty()) {
            decoder.onEvent(buffer, offset);
        }
    }

    private void onRow(final Row row, final long eventSequence) {
        if (row instanceof final Row.Deposit it && hasReaders(it.accountId())) {
            catalogue.findAsset(it.asset()).ifPresent(asset ->
                publish(it.accountId(), "deposit", eventSequence, WalletAnswers.Deposit.of(asset, it)));
        } else if (row instanceof final Row.Payout it && hasReaders(it.accountId())) {
            catalogue.findAsset(it.asset()).ifPresent(asset ->
                publish(it.accountId(), "withdrawal", eventSequence, WalletAnswers.Payout.of(asset, it)));
        }
    }

    private void publish(final long accountId, final String kind, final long eventSequence, final Record fields) {
        final Map<String, Object> report = Json.object("e", kind, "E", eventSequence);
        report.putAll(Json.fields(fields));
        publish(accountId, ReportDecoder.UNNUMBERED, report);
    }

    void subscribe(final long accountId, final UserReader reader) {
        final Readers first = new Readers(new CopyOnWriteArrayList<>(), new ClientOrderIds());
        final Readers readers = readersByAccountId.compute(accountId, (key, known) -> {
            final Readers ofAccount = known == null ? first : known;
            ofAccount.all.add(reader);
            return ofAccount;
        });
        if (readers == first) {
            first.clientOrderIds.load(cluster, accountId);
        }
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
            return replay(reader, new UserStreamReplay.Range(accountId, nextNumber, now.reportNumber(), now.eventSequence()));
        });
    }

    private CompletableFuture<Void> replay(final UserReader reader, final UserStreamReplay.Range range) {
        final ClientOrderIds clientOrderIds = new ClientOrderIds();
        return clientOrderIds.load(cluster, range.accountId()).thenCompose(loaded -> {
            final UserStreamReplay replay = new UserStreamReplay(recordings, catalogue, reader, range, clientOrderIds);
            if (!recordings.start(range.accountId(), replay)) {
                throw ServerCode.BUSY.error("Earlier reports are being sent to another connection. Try again.");
            }
            return replay.begun();
        });
    }

    void unsubscribe(final long accountId, final UserReader reader) {
        reader.end();
        readersByAccountId.computeIfPresent(accountId, (key, readers) -> {
            readers.all.remove(reader);
            return readers.all.isEmpty() ? null : readers;
        });
    }

    @Override
    public void withClientOrderIds(final long accountId, final Consumer<ClientOrderIds> action) {
        final Readers readers = readersByAccountId.get(accountId);
        if (readers != null) {
            action.accept(readers.clientOrderIds);
        }
    }

    @Override
    public boolean hasReaders(final long accountId) {
        return readersByAccountId.containsKey(accountId);
    }

    @Override
    public void publish(final long accountId, final long reportNumber, final Map<String, Object> report) {
        final Update update = UserReader.update(reportNumber, report);
        readersByAccountId.getOrDefault(accountId, NOBODY).all.forEach(reader -> reader.onReport(reportNumber, update));
    }
}
