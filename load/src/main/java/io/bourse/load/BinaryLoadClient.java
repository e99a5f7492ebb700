package io.bourse.load;

import io.bourse.client.rest.RestClient;
import io.bourse.client.trading.TradingClient;
import io.bourse.client.trading.TradingClientConfiguration;
import io.bourse.client.trading.TradingListener;
import io.bourse.trading.OrderStatus;
import io.bourse.trading.RequestDoneDecoder;
import io.bourse.trading.Side;
import io.bourse.trading.TimeInForce;
import org.agrona.collections.Long2LongHashMap;

import java.io.IOException;
import java.sql.Connection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Sends load through the binary protocol, with one connection per account. */
public final class BinaryLoadClient extends SocketLoadClient {
    /** Polling interval of idle clients, for heartbeats and reconnects. */
    private static final long QUIET_POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int QUOTE_SET = 1;
    private static final int FILLS_PER_SECOND_MAX = 100_000;

    private final Account[] accounts;
    private final int instrumentId;
    private long nextQuietPollNs = System.nanoTime();

    private final class Account implements Connection, TradingListener {
        private final Long2LongHashMap requestIds = new Long2LongHashMap(2 * TradingClient.UNANSWERED_MAX, 0.5f, -1);
        private final TradingClient client;
        private boolean needsPoll;

        private Account(final String address, final RestClient user) {
            client = new TradingClient(new TradingClientConfiguration(
                List.of(address), user.apiKey(), user.apiSecret(), 1, 0));
            client.register(selector, this);
        }

        @Override
        public void read() {
            needsPoll = true;
        }

        @Override
        public void onRequestDone(final RequestDoneDecoder report, final boolean isOwn) {
            // These accounts have no other sessions, so each report answers one of our requests.
            final boolean isResting = report.status() == OrderStatus.NEW || report.status() == OrderStatus.PARTIALLY_FILLED;
            // The count of a quote is that of its rejected sides.
            final boolean isAccepted = report.code() == 0 && report.count() == 0;
            listener.onResponse(requestIds.remove(report.request()), isAccepted, isResting ? report.orderId() : 0);
        }

        @Override
        public void onRequestNotExecuted(final long request, final int code, final int retryAfterMs) {
            listener.onResponse(requestIds.remove(request), false, 0);
        }

        @Override
        public void onDisconnected(final int code, final String reason) {
            if (client.isClosed()) {
                throw new LoadException(reason);
            }
        }
    }

    /**
     * Connects and logs on all accounts.
     *
     * @throws LoadException if the gateway does not accept all logons within a minute
     */
    public BinaryLoadClient(final LoadMarket market, final RestClient[] users) throws IOException {
        instrumentId = market.instrument().instrumentId();
        accounts = Stream.of(users).map(user -> new Account(market.exchange().binaryAddress(), user)).toArray(Account[]::new);
        awaitLogon(() -> Stream.of(accounts).allMatch(account -> account.client.isLoggedOn()));
    }

    @Override
    public boolean send(final LoadRequest request, final long requestId) {
        final Account account = accounts[request.account];
        switch (request.kind) {
            case NEW_ORDER -> account.client.newOrder().instrumentId(instrumentId).side(Side.get(request.side.value()))
                .timeInForce(request.isImmediate ? TimeInForce.IOC : TimeInForce.GTC)
                .price(request.priceTicks).quantity(request.quantityLots).clientOrderId(requestId + 1);
            case CANCEL -> account.client.cancelOrder().orderId(request.orderId);
            case AMEND -> account.client.amendOrder().orderId(request.orderId).price(request.priceTicks)
                .quantity(request.quantityLots);
            case QUOTE -> account.client.massQuote().quoteSetId(QUOTE_SET).quotesCount(1).next().instrumentId(instrumentId)
                .bidPrice(request.priceTicks).bidQuantity(request.quantityLots)
                .askPrice(request.askTicks).askQuantity(request.quantityLots);
            case PROTECTION -> account.client.resetProtection().quoteSetId(QUOTE_SET).windowNs(TimeUnit.SECONDS.toNanos(1))
                .maxFills(FILLS_PER_SECOND_MAX);
            default -> throw new IllegalArgumentException("unknown request " + request.kind);
        }
        final long number = account.client.send();
        account.needsPoll = true;
        if (number < 0) {
            return false;
        }
        account.requestIds.put(number, requestId);
        return true;
    }

    @Override
    public int poll(final Listener answers) {
        super.poll(answers);
        final boolean isQuietPollDue = System.nanoTime() - nextQuietPollNs >= 0;
        if (isQuietPollDue) {
            nextQuietPollNs = System.nanoTime() + QUIET_POLL_NS;
        }
        int work = 0;
        for (final Account account : accounts) {
            if (account.needsPoll || isQuietPollDue) {
                account.needsPoll = false;
                work += account.client.poll(account);
            }
        }
        return work;
    }

    @Override
    public void close() {
        for (final Account account : accounts) {
            account.client.close();
        }
        super.close();
    }
}
