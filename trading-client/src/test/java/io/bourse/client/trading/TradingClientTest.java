package io.bourse.client.trading;

import com.sun.management.ThreadMXBean;
import io.bourse.trading.BookDepth;
import io.bourse.trading.FillDecoder;
import io.bourse.trading.LogonAckDecoder;
import io.bourse.trading.LogonDecoder;
import io.bourse.trading.MassQuoteDecoder;
import io.bourse.trading.MassQuoteEncoder;
import io.bourse.trading.NewOrderDecoder;
import io.bourse.trading.OpenOrdersRequestDecoder;
import io.bourse.trading.PublicTradeDecoder;
import io.bourse.trading.QueryDoneDecoder;
import io.bourse.trading.RequestDoneDecoder;
import io.bourse.trading.SessionCode;
import io.bourse.trading.Side;
import io.bourse.trading.SubscribeDecoder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Tests request and report recovery with scripted gateways that disconnect at critical points. The system tests cover a real
 * exchange.
 */
class TradingClientTest {
    private static final int SESSION = 7;
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(30);

    private final ScriptedGateway first = new ScriptedGateway();
    private final ScriptedGateway second = new ScriptedGateway();
    private final List<String> told = new ArrayList<>();
    private final TradingListener listener = new TradingListener() {
        @Override
        public void onLoggedOn(final LogonAckDecoder response) {
            told.add("logged on");
        }

        @Override
        public void onDisconnected(final int code, final String reason) {
            told.add("disconnected " + code);
        }

        @Override
        public void onFill(final FillDecoder report) {
            told.add("fill " + report.report());
        }

        @Override
        public void onRequestDone(final RequestDoneDecoder report, final boolean isOwn) {
            told.add((isOwn ? "done " : "other done ") + report.request());
        }

        @Override
        public void onRequestNotExecuted(final long request, final int code, final int retryAfterMs) {
            told.add("not executed " + request + " " + code + " " + retryAfterMs);
        }

        @Override
        public void onPublicTrade(final PublicTradeDecoder trade) {
            told.add("trade " + trade.tradeId());
        }

        @Override
        public void onQueryDone(final Query query, final QueryDoneDecoder response) {
            told.add("answered " + query);
        }
    };
    private final TradingClient client = new TradingClient(new TradingClientConfiguration(
        List.of(first.address(), second.address()), "k".repeat(22), "secret", SESSION, 1, 30_000, 0, null));

    @AfterEach
    void close() {
        client.close();
        first.close();
        second.close();
    }

    @Test
    void shouldSendUnexecutedRequestsAgainUnderTheirNumbers() {
        logOn(first, 1, 0);
        final long executed = order();
        final long lost = order();
        awaitOrder(first, executed);
        awaitOrder(first, lost);
        first.sendRequestDone(1, SESSION, executed);
        awaitTold("done " + executed);
        first.disconnect();

        logOn(second, 2, executed);
        awaitOrder(second, lost);
        assertEquals(1, client.unanswered());
        second.sendRequestDone(2, SESSION, lost);
        awaitTold("done " + lost);

        assertEquals(0, client.unanswered());
        assertEquals(List.of("logged on", "done " + executed, "disconnected 0", "logged on", "done " + lost), told);
        assertTrue(order() > lost);
    }

    @Test
    void shouldSendNothingToAGatewayThatIsTooOld() {
        logOn(first, 1, 0);
        client.newOrder().deadlineNs(77);
        final long request = client.send();
        awaitOrder(first, request);
        first.disconnect();

        second.version(5);
        await(() -> second.poll() == LogonDecoder.TEMPLATE_ID);
        second.sendLogonAck(0, 1);
        logOn(first, 1, 0);
        awaitOrder(first, request);
        assertEquals(77, first.deadlineNs());
        assertEquals(0, second.poll(), "the request has not gone there");
        assertEquals(List.of("logged on", "disconnected 0", "disconnected 0", "logged on"), told);
    }

    /** Variable-length frames must be resent unchanged. */
    @Test
    void shouldSendMassQuotesAgainWithAllTheirQuotes() {
        logOn(first, 1, 0);
        client.massQuote().quoteSetId(1);
        assertThrows(IllegalStateException.class, client::send, "without quotes");
        final long[] requests = new long[4];
        for (int i = 0; i < requests.length; i++) {
            final int count = i % 2 == 0 ? TradingClient.QUOTES_MAX : 1;
            final MassQuoteEncoder.QuotesEncoder quotes = client.massQuote().quoteSetId(i).quotesCount(count);
            for (int quote = 1; quote <= count; quote++) {
                quotes.next().instrumentId(quote).bidPrice(10 * quote).bidQuantity(1).askPrice(20 * quote).askQuantity(2);
            }
            requests[i] = client.send();
        }
        awaitRequest(first, MassQuoteDecoder.TEMPLATE_ID, requests[0]);
        first.disconnect();
        logOn(second, 1, requests[0]);
        for (int i = 1; i < requests.length; i++) {
            awaitRequest(second, MassQuoteDecoder.TEMPLATE_ID, requests[i]);
            final MassQuoteDecoder.QuotesDecoder quotes = second.massQuote().quotes();
            assertEquals(i % 2 == 0 ? TradingClient.QUOTES_MAX : 1, quotes.count());
            for (int quote = 1; quote <= quotes.count(); quote++) {
                assertEquals(20 * quote, quotes.next().askPrice());
            }
        }
    }

    @Test
    void shouldTellWhichRequestWasNotExecutedWhenItsRefusalIsLost() {
        logOn(first, 1, 0);
        final long refused = order();
        final long executed = order();
        awaitOrder(first, refused);
        awaitOrder(first, executed);
        first.disconnect();

        logOn(second, 1, executed);
        second.sendRequestDone(1, SESSION, executed);
        awaitTold("done " + executed);

        assertEquals(List.of("logged on", "disconnected 0", "logged on", "not executed " + refused + " 0 0", "done " + executed),
            told);
        assertEquals(0, second.poll(), "nothing is sent again");
    }

    @Test
    void shouldTellWhenAGatewayRefusesARequest() {
        logOn(first, 1, 0);
        final long refused = order();
        final long executed = order();
        awaitOrder(first, refused);
        first.sendRequestRefused(refused, SessionCode.THROTTLED, 20);
        first.sendRequestDone(1, SESSION, executed);
        awaitTold("done " + executed);

        assertEquals(List.of("logged on", "not executed " + refused + " 1014 20", "done " + executed), told);
    }

    @Test
    void shouldAskWhatBecameOfARepeatedRequestThatIsRefused() {
        logOn(first, 1, 0);
        final long request = order();
        awaitOrder(first, request);
        first.disconnect();
        logOn(second, 1, 0);
        awaitOrder(second, request);
        second.sendRequestRefused(request, SessionCode.BUSY, 10);

        // The first gateway has delivered the request in the meantime.
        logOn(first, 1, request);
        first.sendRequestDone(1, SESSION, request);
        awaitTold("done " + request);

        assertEquals(List.of("logged on", "disconnected 0", "logged on", "disconnected 1013", "logged on", "done " + request),
            told);
    }

    @Test
    void shouldHandOverEachReportOnceAndFetchWhatIsMissing() {
        logOn(first, 1, 0);
        first.sendFill(1);
        first.sendFill(1);
        first.sendFill(2);
        first.sendFill(4);
        logOn(second, 3, 0);
        second.sendFill(3);
        second.sendFill(4);
        awaitTold("fill 4");

        assertEquals(List.of("logged on", "fill 1", "fill 2", "disconnected 0", "logged on", "fill 3", "fill 4"), told);
        assertEquals(5, client.nextReport());
    }

    @Test
    void shouldKeepRequestsOfOtherSessionsApart() {
        logOn(first, 1, 0);
        final long request = order();
        first.sendRequestDone(1, SESSION + 1, request);
        awaitTold("other done " + request);

        assertEquals(1, client.unanswered());
    }

    @Test
    void shouldReturnWhenThereIsNoRoom() {
        assertThrows(IllegalStateException.class, client::send);
        client.newOrder().instrumentId(1).side(Side.BUY).price(1).quantity(1);
        assertEquals(TradingClient.NOT_LOGGED_ON, client.send());

        logOn(first, 1, 0);
        final long request = client.send();
        for (int i = 1; i < TradingClient.UNANSWERED_MAX; i++) {
            assertEquals(request + i, order());
        }
        assertEquals(TradingClient.BACK_PRESSURED, order());
        first.sendRequestDone(1, SESSION, request);
        awaitTold("done " + request);
        assertEquals(request + TradingClient.UNANSWERED_MAX, client.send(), "the request was still prepared");

        // All of them fit on a new connection.
        first.disconnect();
        logOn(second, 2, request);
        for (int i = 1; i <= TradingClient.UNANSWERED_MAX; i++) {
            awaitOrder(second, request + i);
        }
    }

    @Test
    void shouldLeaveOutTheNumbersThatAnEarlierRunMayHaveUsed() {
        logOn(first, 1, 500);
        assertTrue(order() > 500 + TradingClient.UNANSWERED_MAX);
    }

    @Test
    void shouldAskAgainWhatWasNotAnswered() {
        client.query(Query.OPEN_ORDERS);
        client.query(Query.OPEN_ORDERS);
        logOn(first, 1, 0);
        await(() -> first.poll() == OpenOrdersRequestDecoder.TEMPLATE_ID);
        first.disconnect();
        logOn(second, 1, 0);
        await(() -> second.poll() == OpenOrdersRequestDecoder.TEMPLATE_ID);
        second.sendQueryDone(second.number());
        awaitTold("answered OPEN_ORDERS");
        assertEquals(0, second.poll());
    }

    @Test
    void shouldGoOnWithTheTradesOfItsSubscriptions() {
        client.subscribe(3, BookDepth.LEVELS);
        logOn(first, 1, 0);
        await(() -> first.poll() == SubscribeDecoder.TEMPLATE_ID);
        assertEquals(0, first.subscribe().nextTrade());
        first.sendTrade(3, 41);
        awaitTold("trade 41");
        first.disconnect();

        logOn(second, 1, 0);
        await(() -> second.poll() == SubscribeDecoder.TEMPLATE_ID);
        assertEquals(3, second.subscribe().instrumentId());
        assertEquals(42, second.subscribe().nextTrade());
    }

    @Test
    void shouldGiveUpWhenEveryGatewayRefusesTheKey() {
        await(() -> first.poll() == LogonDecoder.TEMPLATE_ID);
        first.sendLogonReject(SessionCode.NOT_AUTHENTICATED);
        await(() -> second.poll() == LogonDecoder.TEMPLATE_ID);
        assertFalse(client.isClosed());
        second.sendLogonReject(SessionCode.NOT_AUTHENTICATED);
        await(client::isClosed);

        assertEquals(List.of("disconnected 1004", "disconnected 1004"), told);
    }

    @Test
    void shouldGiveUpWhenEveryGatewayRejectsItsClockAtOnce() {
        await(() -> first.poll() == LogonDecoder.TEMPLATE_ID);
        first.sendLogonReject(SessionCode.BAD_TIMESTAMP);
        await(() -> second.poll() == LogonDecoder.TEMPLATE_ID);
        second.sendLogonReject(SessionCode.BAD_TIMESTAMP);
        await(client::isClosed);

        assertEquals(2, told.size());
    }

    @Test
    void shouldLogOnAgainWhenItsTimestampHasExpiredInPausedGateways() throws InterruptedException {
        for (final ScriptedGateway paused : List.of(first, second)) {
            await(() -> paused.poll() == LogonDecoder.TEMPLATE_ID);
            Thread.sleep(1_100);
            paused.sendLogonReject(SessionCode.BAD_TIMESTAMP);
            paused.disconnect();
        }

        logOn(first, 1, 0);

        assertTrue(client.isLoggedOn());
    }

    @Test
    void shouldLeaveTheSessionToTheProgramThatHasTakenIt() {
        logOn(first, 1, 0);
        first.sendLogout(SessionCode.SESSION_MOVED);
        await(client::isClosed);

        assertEquals(List.of("logged on", "disconnected 1009"), told);
    }

    @Test
    void shouldTakeTheSessionBackFromItsOwnLateLogon() {
        await(() -> first.poll() == LogonDecoder.TEMPLATE_ID);
        first.sendLogout(SessionCode.LOGON_TIMEOUT);
        logOn(second, 1, 0);
        first.disconnect();
        second.sendLogout(SessionCode.SESSION_MOVED);
        logOn(first, 1, 0);
        first.sendLogout(SessionCode.SESSION_MOVED);
        await(client::isClosed);
    }

    @Test
    void shouldLeaveAGatewayThatSaysNothing() {
        try (TradingClient impatient = new TradingClient(new TradingClientConfiguration(
            List.of(second.address(), first.address()), "k".repeat(22), "secret", SESSION, 0, 500, 0, null))) {
            final BooleanSupplier isLoggingOn = () -> impatient.poll(listener) == 0 && second.poll() == LogonDecoder.TEMPLATE_ID;
            await(isLoggingOn);
            second.sendLogonAck(0, 12);
            await(() -> impatient.poll(listener) == 0 && told.contains("disconnected 0"));
            assertEquals(12, impatient.nextReport(), "nothing is missed, though only new reports were wanted at first");
        }
    }

    /** The gateway runs on the same thread, so its allocations are included. */
    @Test
    void shouldTradeThroughTheDrainingGatewayUntilTheNextHasAcceptedTheLogon() {
        logOn(first, 1, 0);
        first.sendMoveRequest();
        await(() -> second.poll() == LogonDecoder.TEMPLATE_ID);
        final long executed = order();
        final long open = order();
        awaitOrder(first, executed);
        first.sendRequestDone(1, SESSION, executed);
        awaitTold("done " + executed);

        second.sendLogonAck(executed, 1);
        second.sendRequestDone(1, SESSION, executed);
        awaitOrder(second, open);
        second.sendRequestDone(2, SESSION, open);
        awaitTold("done " + open);
        assertEquals(List.of("logged on", "done " + executed, "disconnected 1012", "logged on", "done " + open), told);
    }

    @Test
    void shouldAcceptRequestsWhenItsOwnMoveEndsTheOldConnectionFirst() {
        logOn(first, 1, 0);
        first.sendMoveRequest();
        await(() -> second.poll() == LogonDecoder.TEMPLATE_ID);
        first.sendLogout(SessionCode.SESSION_MOVED);
        await(() -> client.poll(listener) > 0);
        final long request = order();
        assertTrue(request > 0);

        second.sendLogonAck(0, 1);
        awaitOrder(second, request);
    }

    @Test
    void shouldStayAtTheDrainingGatewayWhileNoOtherTakesIt() {
        logOn(first, 1, 0);
        first.sendMoveRequest();
        await(() -> second.poll() == LogonDecoder.TEMPLATE_ID);
        second.sendLogonReject(SessionCode.BUSY);
        final long request = order();
        awaitOrder(first, request);
        first.sendRequestDone(1, SESSION, request);
        awaitTold("done " + request);
        assertEquals(List.of("logged on", "done " + request), told);
    }

    @Test
    void shouldLogOnAgainWhenBothConnectionsOfAMoveAreLost() {
        logOn(first, 1, 0);
        first.sendMoveRequest();
        await(() -> second.poll() == LogonDecoder.TEMPLATE_ID);
        first.sendLogout(SessionCode.SESSION_MOVED);
        await(() -> client.poll(listener) > 0);
        final long request = order();
        second.disconnect();
        awaitTold("disconnected 1012");

        logOn(second, 1, 0);
        awaitOrder(second, request);
    }

    @Test
    void shouldAllocateNothingPerMessage() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final long[] done = new long[1];
        final TradingListener counter = new TradingListener() {
            @Override
            public void onRequestDone(final RequestDoneDecoder report, final boolean isOwn) {
                done[0] = report.request();
            }
        };
        logOn(first, 1, 0);
        final int count = 10_000;
        exchange(counter, done, 1, count);
        final long before = threads.getCurrentThreadAllocatedBytes();
        exchange(counter, done, 1 + count, count);
        final long bytes = threads.getCurrentThreadAllocatedBytes() - before;
        assertTrue(bytes < count, bytes + " bytes for " + count + " orders");
    }

    private void exchange(final TradingListener counter, final long[] done, final long firstReport, final int count) {
        final long deadlineNs = System.nanoTime() + PATIENCE_NS;
        for (int i = 0; i < count; i++) {
            final long request = order();
            while (done[0] != request) {
                client.poll(counter);
                if (first.poll() == NewOrderDecoder.TEMPLATE_ID) {
                    first.sendRequestDone(firstReport + i, SESSION, first.number());
                }
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new AssertionError("no answer to request " + request);
                }
            }
        }
    }

    private long order() {
        client.newOrder().instrumentId(1).side(Side.BUY).price(100).quantity(1);
        return client.send();
    }

    private void logOn(final ScriptedGateway gateway, final long nextReport, final long lastRequest) {
        await(() -> gateway.poll() == LogonDecoder.TEMPLATE_ID);
        assertEquals(nextReport, gateway.logon().nextReport());
        assertEquals(SESSION, gateway.logon().sessionId());
        gateway.sendLogonAck(lastRequest, nextReport);
        await(client::isLoggedOn);
    }

    private void awaitOrder(final ScriptedGateway gateway, final long request) {
        awaitRequest(gateway, NewOrderDecoder.TEMPLATE_ID, request);
    }

    private void awaitRequest(final ScriptedGateway gateway, final int templateId, final long request) {
        await(() -> gateway.poll() == templateId);
        assertEquals(request, gateway.number());
    }

    private void awaitTold(final String what) {
        await(() -> told.contains(what));
    }

    private void await(final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + PATIENCE_NS;
        while (!condition.getAsBoolean()) {
            client.poll(listener);
            if (System.nanoTime() - deadlineNs > 0) {
                throw new AssertionError("not within " + PATIENCE_NS / 1_000_000_000 + " s; the listener was told " + told);
            }
            Thread.onSpinWait();
        }
    }
}
