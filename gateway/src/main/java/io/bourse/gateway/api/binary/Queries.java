package io.bourse.gateway.api.binary;

import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests.OrderPage;
import io.bourse.client.cluster.QuoteRequests;
import io.bourse.client.perpetual.FuturesEntry;
import io.bourse.client.perpetual.Mark;
import io.bourse.gateway.trading.books.Subscriptions;
import io.bourse.gateway.trading.orders.Futures;
import io.bourse.gateway.trading.orders.OpenOrders;
import io.bourse.gateway.trading.reports.OrderSnapshot;
import io.bourse.gateway.trading.reports.ReportReader;
import io.bourse.gateway.trading.sessions.ClientConnection;
import io.bourse.gateway.trading.sessions.PositionUpdates;
import io.bourse.schema.ResultCode;
import io.bourse.trading.BookDepth;
import io.bourse.trading.RetransmitRequestDecoder;
import io.bourse.trading.SessionCode;
import io.bourse.trading.SubscribeDecoder;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Responds to the queries of one connection, one at a time. Runs on its event loop. */
final class Queries {
    private record Retransmission(long queryId, long firstReport, int count, ReportReader reader) {
        int sentCount() {
            return (int) (reader.nextNumber() - firstReport);
        }
    }

    private final ClientConnection connection;
    private final BinaryServer server;
    private final RequestGate gate;
    private final ResponsePublisher responses;
    private final FuturesPublisher futures;
    private final PositionUpdates positionUpdates;
    private final Subscriptions subscriptions;
    private boolean isQuerying;
    private boolean wantsInstruments;
    private boolean wantsPerpetuals;
    private boolean wantsPositions;
    private Retransmission retransmission;
    /** Null unless open orders are being sent. */
    private OpenOrderList openOrders;
    private volatile boolean isClosed;

    Queries(
        final ClientConnection connection, final BinaryServer server, final RequestGate gate, final ResponsePublisher responses,
        final Subscriptions subscriptions) {
        this.subscriptions = subscriptions;
        this.connection = connection;
        this.server = server;
        this.gate = gate;
        this.responses = responses;
        futures = new FuturesPublisher(responses);
        positionUpdates = new PositionUpdates(futures::update);
    }

    /** Whether the client has asked for the instruments of this one's kind, and so gets their changes. */
    boolean wants(final int instrumentId) {
        final Instrument instrument = server.catalogue().instrument(instrumentId);
        return instrument != null && instrument.isPerpetual() ? wantsPerpetuals : wantsInstruments;
    }

    boolean isQuerying() {
        return isQuerying;
    }

    void onFuturesEntry(final FuturesEntry entry) {
        if (wantsPositions) {
            positionUpdates.add(entry);
        }
    }

    /** A slow client misses a mark, which the next one replaces. */
    void onMark(final Mark mark) {
        if (wantsPerpetuals && responses.hasRoom()) {
            futures.mark(mark);
        }
    }

    void positions(final long queryId) {
        if (beginQuery(queryId)) {
            withCatalogue(queryId, () -> sendPositions(queryId));
        }
    }

    private void sendPositions(final long queryId) {
        wantsPositions = true;
        positionUpdates.hold();
        respond(queryId, Futures.account(server.requests(), server.catalogue(), connection.accountId(), false), account -> {
            account.wallets().forEach(it -> futures.wallet(queryId, account.eventSequence(), it));
            account.positions().forEach(it -> futures.position(queryId, account.eventSequence(), it));
            endQuery(queryId, account.reportNumber(), account.wallets().size() + account.positions().size(),
                ResultCode.OK.value());
        });
    }

    void openOrders(final long queryId) {
        if (!beginQuery(queryId)) {
            return;
        }
        final List<OrderPage> pages = new ArrayList<>();
        final CompletableFuture<OrderPage> read = OpenOrders.read(server.requests(), connection.accountId(), 0, 0, page -> {
            pages.add(page);
            return !isClosed;
        });
        respond(queryId, read, _ -> {
            final OrderSnapshot snapshot = new OrderSnapshot(pages);
            openOrders = new OpenOrderList(
                queryId, snapshot, server.clients().reports(connection.accountId(), snapshot.firstReport(), connection::wake));
            send();
        });
    }

    private void sendOpenOrders() {
        final OpenOrderList list = openOrders;
        list.send(responses);
        if (list.isSent()) {
            endQuery(list.queryId, list.snapshot.newestReport(), list.sentCount(), ResultCode.OK.value());
        } else if (list.reader.failure() != null) {
            endQuery(list.queryId, 0, 0, SessionCode.BUSY.value());
        }
    }

    void protections(final long queryId) {
        if (!beginQuery(queryId)) {
            return;
        }
        respond(queryId, new QuoteRequests(server.requests()).protections(connection.accountId()), protections -> {
            protections.quoteSets().forEach(set -> responses.protection(queryId, set));
            endQuery(queryId, protections.reportNumber(), protections.quoteSets().size(), ResultCode.OK.value());
        });
    }

    void balances(final long queryId) {
        if (beginQuery(queryId)) {
            withCatalogue(queryId, () -> sendBalances(queryId));
        }
    }

    private void sendBalances(final long queryId) {
        respond(queryId, server.requests().balances(connection.accountId()), balances -> {
            balances.balances().forEach(balance ->
                responses.balance(queryId, balance, server.catalogue().asset(balance.assetId())));
            endQuery(queryId, balances.reportNumber(), balances.balances().size(), balances.code().value());
        });
    }

    void instruments(final long queryId, final boolean arePerpetuals) {
        if (beginQuery(queryId)) {
            withCatalogue(queryId, () -> {
                wantsInstruments |= !arePerpetuals;
                wantsPerpetuals |= arePerpetuals;
                final var instruments = arePerpetuals ? server.catalogue().perpetuals() : server.catalogue().instruments();
                instruments.forEach(instrument -> responses.instrument(queryId, instrument));
                endQuery(queryId, 0, instruments.size(), ResultCode.OK.value());
            });
        }
    }

    /** Passes the reply of the members to a response, on the event loop. Without a reply, the query ends with NO_LEADER. */
    private <T> void respond(final long queryId, final CompletableFuture<T> reply, final Consumer<T> response) {
        reply.whenCompleteAsync((found, failure) -> {
            if (failure == null) {
                response.accept(found);
            } else {
                endQuery(queryId, 0, 0, SessionCode.NO_LEADER.value());
            }
        }, responses);
    }

    /** A gateway that has just started responds only when it knows all assets and instruments. */
    private void withCatalogue(final long queryId, final Runnable response) {
        if (server.catalogue().isRead()) {
            response.run();
            return;
        }
        server.catalogue().whenRead().whenCompleteAsync((nothing, failure) -> {
            if (server.catalogue().isRead()) {
                response.run();
            } else {
                endQuery(queryId, 0, 0, SessionCode.BUSY.value());
            }
        }, responses);
    }

    void subscribe(final SubscribeDecoder request) {
        final int instrumentId = request.instrumentId();
        final BookDepth depth = request.depth();
        final long nextUpdateId = request.nextUpdateId();
        subscriptions.unsubscribe(instrumentId);
        // Read first: the catalogue may become complete between the two calls.
        final boolean knowsAllInstruments = server.catalogue().isRead();
        if (server.catalogue().instrument(instrumentId) == null) {
            responses.noBook(instrumentId,
                knowsAllInstruments ? ResultCode.UNKNOWN_INSTRUMENT.value() : SessionCode.BUSY.value());
        } else if (request.nextTrade() < 0 || nextUpdateId < 0 || depth == BookDepth.NULL_VAL || depth == BookDepth.SBE_UNKNOWN) {
            responses.noBook(instrumentId, SessionCode.INVALID_FIELD.value());
        } else if (!gate.mayQuery()) {
            responses.noBook(instrumentId, SessionCode.THROTTLED.value());
        } else {
            subscriptions.subscribe(instrumentId, depth, nextUpdateId, request.nextTrade());
        }
    }

    /** The range must end before {@code nextReport}, so that the client can tell repeated reports from new ones. */
    void retransmit(final RetransmitRequestDecoder request, final long nextReport) {
        if (request.firstReport() < 1 || request.count() < 1 || request.firstReport() > nextReport - request.count()) {
            responses.queryDone(request.queryId(), 0, 0, SessionCode.INVALID_FIELD.value());
        } else if (beginQuery(request.queryId())) {
            retransmission = new Retransmission(request.queryId(), request.firstReport(), request.count(),
                server.clients().reports(connection.accountId(), request.firstReport(), connection::wake));
            connection.wake();
        }
    }

    /** Continues a list of open orders or a retransmission as long as the connection has room. */
    void send() {
        if (openOrders != null) {
            sendOpenOrders();
        }
        while (retransmission != null && responses.hasRoom()) {
            final int length = retransmission.reader.read(responses.frame().bytes());
            final SessionCode failure = retransmission.reader.failure();
            if (length > 0) {
                responses.write(length);
            } else if (failure == null) {
                return;
            }
            if (failure != null || retransmission.sentCount() == retransmission.count) {
                endQuery(retransmission.queryId, 0, retransmission.sentCount(), failure == null ? 0 : failure.value());
            }
        }
    }

    void close() {
        isClosed = true;
        closeReaders();
    }

    private void closeReaders() {
        if (openOrders != null) {
            openOrders.reader.close();
            openOrders = null;
        }
        if (retransmission != null) {
            retransmission.reader.close();
            retransmission = null;
        }
    }

    private boolean beginQuery(final long queryId) {
        if (isQuerying || !gate.mayQuery()) {
            responses.queryDone(queryId, 0, 0, (isQuerying ? SessionCode.BUSY : SessionCode.THROTTLED).value());
            return false;
        }
        isQuerying = true;
        return true;
    }

    private void endQuery(final long queryId, final long newestReport, final int count, final int code) {
        isQuerying = false;
        closeReaders();
        responses.queryDone(queryId, newestReport, count, code);
        positionUpdates.release();
    }
}
