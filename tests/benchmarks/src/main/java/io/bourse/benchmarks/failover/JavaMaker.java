package io.bourse.benchmarks.failover;

import io.bourse.client.rest.RestClient;
import io.bourse.client.trading.TradingClient;
import io.bourse.client.trading.TradingClientConfiguration;
import io.bourse.client.trading.TradingListener;
import io.bourse.load.LoadException;
import io.bourse.load.LoadGenerator;
import io.bourse.schema.CloseReason;
import io.bourse.trading.OrderClosedDecoder;
import io.bourse.trading.RequestDoneDecoder;
import org.agrona.collections.Long2LongHashMap;

import java.io.IOException;
import java.nio.channels.Selector;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A market maker with the Java client. It has no grace period, so a lost connection cancels its quotes. */
final class JavaMaker extends SteadyClient implements TradingListener {
    private static final long NOT_TIMED = Long.MIN_VALUE;
    /** Half of what the client can hold, so that it never refuses a request. */
    private static final int PENDING_MAX = TradingClient.UNANSWERED_MAX / 2;

    private final Long2LongHashMap dueNsByRequest = new Long2LongHashMap(NOT_TIMED);
    private final TradingClientConfiguration configuration;
    private final Quote quote;
    private boolean needsProtection = true;

    JavaMaker(
        final List<String> gateways, final RestClient user, final Quote quote, final int perSecond,
        final LoadGenerator.Observer observer) {
        super(perSecond, observer);
        this.quote = quote;
        configuration = new TradingClientConfiguration(
            gateways, user.apiKey(), user.apiSecret(), 1, 0, TradingClientConfiguration.DEFAULT_HEARTBEAT_MS, 0, null);
    }

    @Override
    void run() throws IOException {
        try (Selector selector = Selector.open(); TradingClient client = new TradingClient(configuration)) {
            client.register(selector, this);
            while (!isClosed()) {
                while (waitNs() == 0 && dueNsByRequest.size() < PENDING_MAX) {
                    sendQuote(client);
                }
                final int workCount = client.poll(this);
                if (client.isClosed()) {
                    throw new LoadException("the exchange has ended the session of a maker");
                }
                if (workCount == 0) {
                    selector.select(_ -> { }, Math.max(1, TimeUnit.NANOSECONDS.toMillis(waitNs())));
                }
            }
        }
    }

    @Override
    public void onRequestDone(final RequestDoneDecoder report, final boolean isOwn) {
        // The count of a quote is that of its rejected sides.
        onDone(report.request(), report.code() == 0 && report.count() == 0);
    }

    @Override
    public void onRequestNotExecuted(final long request, final int code, final int retryAfterMs) {
        onDone(request, false);
    }

    @Override
    public void onOrderClosed(final OrderClosedDecoder report) {
        if (report.reason() != CloseReason.REPLACED.value()) {
            onQuoteCancelled();
        }
    }

    private void sendQuote(final TradingClient client) {
        if (needsProtection) {
            needsProtection = false;
            client.resetProtection().quoteSetId(Quote.SET_ID).windowNs(TimeUnit.SECONDS.toNanos(1))
                .maxFills(Quote.FILLS_PER_SECOND_MAX);
            client.send();
        }
        quote.next();
        client.massQuote().quoteSetId(Quote.SET_ID).quotesCount(1).next().instrumentId(quote.instrument().instrumentId())
            .bidPrice(quote.bidTicks()).bidQuantity(quote.quantityLots())
            .askPrice(quote.askTicks()).askQuantity(quote.quantityLots());
        final long request = client.send();
        final long dueNs = takeDueNs();
        if (request < 0) {
            onResponse(dueNs, false);
        } else {
            dueNsByRequest.put(request, dueNs);
        }
    }

    private void onDone(final long request, final boolean isAccepted) {
        final long dueNs = dueNsByRequest.remove(request);
        needsProtection |= !isAccepted;
        if (dueNs != NOT_TIMED) {
            onResponse(dueNs, isAccepted);
        }
    }
}
