package io.bourse.gateway.v1;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Row;
import io.bourse.client.cluster.ClusterEventListener;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.core.Catalogue;
import io.bourse.gateway.core.ReportDecoder;
import io.bourse.gateway.request.Json;
import io.bourse.gateway.websocket.Update;
import io.bourse.gateway.websocket.WebSocketSession;
import io.bourse.schema.RowChangedDecoder;
import io.bourse.wire.EventFrame;
import io.bourse.wire.RowEvents;
import org.agrona.DirectBuffer;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The stream {@code user}: reports about a user's orders and balances, from the events of the cluster. */
public final class PrivateStreams implements ClusterEventListener {
    private static final Readers NOBODY = new Readers(List.of(), null);

    private record Readers(List<WebSocketSession> sessions, ClientOrderIds clientOrderIds) {
    }

    private final Map<Long, Readers> readersByAccountId = new ConcurrentHashMap<>();
    private final ClusterRequests cluster;
    private final ReportDecoder decoder;
    private final Catalogue catalogue;
    private final RowEvents rows = new RowEvents();
    private long lastEventSequence;

    /** Takes the catalogue to format numbers, and the cluster to read the orders that are open before a subscription. */
    public PrivateStreams(final Catalogue catalogue, final ClusterRequests cluster) {
        this.cluster = cluster;
        this.catalogue = catalogue;
        decoder = new ReportDecoder(new PrivateEventAdapter(catalogue, this));
    }

    @Override
    public void onEvent(final DirectBuffer buffer, final int offset, final int length) {
        final long eventSequence = EventFrame.eventSequence(buffer, offset);
        if (lastEventSequence != 0 && eventSequence != lastEventSequence + 1) {
            rows.reset();
            readersByAccountId.values().forEach(readers -> readers.sessions.forEach(WebSocketSession::onMissedEvents));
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
        final Map<?, ?> named = Json.convert(fields, Map.class);
        named.forEach((name, value) -> report.put(name.toString(), value));
        publish(accountId, report);
    }

    void subscribe(final long accountId, final WebSocketSession session) {
        final Readers first = new Readers(new CopyOnWriteArrayList<>(), new ClientOrderIds());
        final Readers readers = readersByAccountId.compute(accountId, (key, known) -> {
            final Readers all = known == null ? first : known;
            all.sessions.add(session);
            return all;
        });
        if (readers == first) {
            first.clientOrderIds.load(cluster, accountId);
        }
    }

    void unsubscribe(final long accountId, final WebSocketSession session) {
        readersByAccountId.computeIfPresent(accountId, (key, readers) -> {
            readers.sessions.remove(session);
            return readers.sessions.isEmpty() ? null : readers;
        });
    }

    /** Runs an action if the account has readers. */
    void withClientOrderIds(final long accountId, final Consumer<ClientOrderIds> action) {
        final Readers readers = readersByAccountId.get(accountId);
        if (readers != null) {
            action.accept(readers.clientOrderIds);
        }
    }

    boolean hasReaders(final long accountId) {
        return readersByAccountId.containsKey(accountId);
    }

    /** Publishes a report with its number among the reports of the account. */
    void publish(final long accountId, final long reportNumber, final Map<String, Object> report) {
        report.put("report_number", reportNumber);
        publish(accountId, report);
    }

    void publish(final long accountId, final Map<String, Object> report) {
        final Update update = new Update(WebSocketSession.USER_STREAM, Json.text(report));
        readersByAccountId.getOrDefault(accountId, NOBODY).sessions.forEach(session -> session.onPrivate(update));
    }
}
