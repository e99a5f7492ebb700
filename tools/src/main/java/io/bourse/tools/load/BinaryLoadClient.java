package io.bourse.tools.load;

import io.bourse.client.trading.TradingClient;
import io.bourse.client.trading.TradingClientConfiguration;
import io.bourse.client.trading.TradingListener;
import io.bourse.trading.OrderStatus;
import io.bourse.trading.RequestDoneDecoder;
import io.bourse.trading.Side;
import io.bourse.trading.TimeInForce;
import org.agrona.CloseHelper;
import org.agrona.collections.Long2LongHashMap;

import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Sends load through the binary protocol, with one connection per account. */
public final class BinaryLoadClient implements LoadClient {
    private static final long LOGON_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    /** Polling interval of idle clients, for heartbeats and reconnects. */
    private static final long QUIET_POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Selector selector = Selector.open();
    private final SocketWait wait = new SocketWait(selector);
    private final Consumer<SelectionKey> onReadable = key -> ((Account) key.attachment()).needsPoll = true;
    private final Account[] accounts;
    private final int instrumentId;
    private Listener listener;
    private long nextQuietPollNs = System.nanoTime();

    private final class Account implements TradingListener {
        private final Long2LongHashMap requestIds = new Long2LongHashMap(2 * TradingClient.UNANSWERED_MAX, 0.5f, -1);
        private final TradingClient client;
        private boolean needsPoll;

        private Account(final String address, final LoadUser user) {
            client = new TradingClient(new TradingClientConfiguration(
                List.of(address), user.apiKey(), user.apiSecret(), 1, 0));
            client.register(selector, this);
        }

        @Override
        public void onRequestDone(final RequestDoneDecoder report, final boolean isOwn) {
            // These accounts have no other sessions, so each report answers one of our requests.
            final boolean isResting = report.status() == OrderStatus.NEW || report.status() == OrderStatus.PARTIALLY_FILLED;
            listener.onAnswer(requestIds.remove(report.request()), report.code() == 0, isResting ? report.orderId() : 0);
        }

        @Override
        public void onRequestNotExecuted(final long request, final int code, final int retryAfterMs) {
            listener.onAnswer(requestIds.remove(request), false, 0);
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
    BinaryLoadClient(final String address, final int instrumentId, final LoadUser[] users) throws IOException {
        this.instrumentId = instrumentId;
        accounts = new Account[users.length];
        for (int i = 0; i < accounts.length; i++) {
            accounts[i] = new Account(address, users[i]);
        }
        final long deadlineNs = System.nanoTime() + LOGON_TIMEOUT_NS;
        for (final Account account : accounts) {
            while (!account.client.isLoggedOn()) {
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new LoadException(address + " does not accept the logon; is the exchange up?");
                }
                pollAll();
                wait.await(QUIET_POLL_NS / 10);
            }
        }
    }

    /**
     * Creates funded users at the exchange that runs on a data folder, and logs them on at its first gateway.
     *
     * @throws LoadException if the exchange does not run, lacks the market or refuses the users
     */
    public static BinaryLoadClient open(final Path dataFolder, final String symbol, final int accountCount) throws IOException {
        final ExchangeAddress exchange = ExchangeAddress.of(dataFolder);
        final LoadMarket market = LoadMarket.of(exchange, symbol);
        try {
            return new BinaryLoadClient(
                exchange.binaryAddress(), market.instrument().instrumentId(), market.newUsers(accountCount));
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LoadException("interrupted", e);
        }
    }

    @Override
    public boolean send(final LoadRequest request, final long requestId) {
        final Account account = accounts[request.account];
        if (request.orderId == 0) {
            account.client.newOrder().instrumentId(instrumentId).side(Side.get(request.side.value()))
                .timeInForce(request.isImmediate ? TimeInForce.IOC : TimeInForce.GTC)
                .price(request.priceTicks).quantity(request.quantityLots).clientOrderId(requestId + 1);
        } else {
            account.client.cancelOrder().orderId(request.orderId);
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
        listener = answers;
        final long nowNs = System.nanoTime();
        if (nowNs - nextQuietPollNs >= 0) {
            nextQuietPollNs = nowNs + QUIET_POLL_NS;
            return pollAll();
        }
        select();
        int work = 0;
        for (final Account account : accounts) {
            if (account.needsPoll) {
                account.needsPoll = false;
                work += account.client.poll(account);
            }
        }
        return work;
    }

    @Override
    public void await(final long timeoutNs) {
        wait.await(timeoutNs);
    }

    @Override
    public void close() {
        for (final Account account : accounts) {
            account.client.close();
        }
        CloseHelper.quietCloseAll(wait, selector);
    }

    private void select() {
        try {
            selector.selectNow(onReadable);
        } catch (final IOException e) {
            throw new LoadException("cannot wait for the gateway: " + e.getMessage(), e);
        }
    }

    private int pollAll() {
        int work = 0;
        for (final Account account : accounts) {
            work += account.client.poll(account);
        }
        return work;
    }
}
