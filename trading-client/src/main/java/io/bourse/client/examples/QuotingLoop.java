package io.bourse.client.examples;

import io.bourse.client.trading.Query;
import io.bourse.client.trading.TradingClient;
import io.bourse.client.trading.TradingClientConfiguration;
import io.bourse.client.trading.TradingListener;
import io.bourse.trading.FillDecoder;
import io.bourse.trading.InstrumentDecoder;
import io.bourse.trading.OrderClosedDecoder;
import io.bourse.trading.QuoteRejectedDecoder;
import io.bourse.trading.RequestDoneDecoder;
import io.bourse.trading.Side;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Quotes both sides of a market at 0.1 % above and below a price. Each fill moves the price by one tick: down after a buy, up
 * after a sell. After ten fills within a second the exchange cancels the quote, and the program pauses. It needs a running
 * exchange ({@code ./bourse up}) and a key from {@code bourse-data/demo-credentials.json}:
 *
 * <pre>{@code
 * java @jvm.options -cp 'deploy/target/lib/*' io.bourse.client.examples.QuotingLoop \
 *     127.0.0.1:9080 API_KEY API_SECRET SOL_USDC 150 0.5
 * }</pre>
 *
 * <p>The program continues when a gateway or the leader is killed.
 */
public final class QuotingLoop implements TradingListener {
    private static final int QUOTE_SET = 1;
    private static final int FILLS_MAX = 10;
    private static final int HALF_SPREAD_PARTS = 1_000;
    private static final int PAUSE_MS = 1_000;

    private final TradingClient client;
    private final String[] arguments;
    private int instrumentId;
    private long middle;
    private long quantity;
    /** Whether the quote in the market, or on its way there, is no longer what is wanted. */
    private boolean isOutdated = true;
    /** Whether the protection must be reset before the next quote. */
    private boolean isDisabled = true;
    /** Unanswered request; 0 for none. */
    private long request;
    private long pausedUntilNs = System.nanoTime();

    private QuotingLoop(final TradingClient client, final String[] arguments) {
        this.client = client;
        this.arguments = arguments.clone();
    }

    /** Arguments: gateways separated by commas, API key, API secret, symbol, initial price, quantity of each side. */
    public static void main(final String[] arguments) {
        final TradingClientConfiguration configuration = new TradingClientConfiguration(
            List.of(arguments[0].split(",")), arguments[1], arguments[2], 1, 0);
        final IdleStrategy idle = new BackoffIdleStrategy();
        try (TradingClient client = new TradingClient(configuration)) {
            final QuotingLoop loop = new QuotingLoop(client, arguments);
            client.query(Query.INSTRUMENTS);
            while (!client.isClosed()) {
                idle.idle(client.poll(loop));
                loop.update();
            }
        }
    }

    /** Sends the wanted quote if it is not in the market. There is one request at a time. */
    private void update() {
        if (instrumentId == 0 || request != 0 || !isOutdated || System.nanoTime() - pausedUntilNs < 0) {
            return;
        }
        if (isDisabled) {
            client.resetProtection().quoteSetId(QUOTE_SET).windowNs(TimeUnit.SECONDS.toNanos(1)).maxFills(FILLS_MAX);
        } else {
            client.massQuote().quoteSetId(QUOTE_SET).quotesCount(1).next().instrumentId(instrumentId)
                .bidPrice(middle - middle / HALF_SPREAD_PARTS).bidQuantity(quantity)
                .askPrice(middle + middle / HALF_SPREAD_PARTS).askQuantity(quantity);
        }
        final long sent = client.send();
        if (sent > 0) {
            request = sent;
            isOutdated = isDisabled;
            isDisabled = false;
        }
    }

    @Override
    public void onInstrument(final InstrumentDecoder instrument) {
        if (instrument.symbol().equals(arguments[3]) && instrumentId == 0) {
            middle = steps(arguments[4], instrument.quoteDecimals(), instrument.tickSize());
            quantity = steps(arguments[5], instrument.baseDecimals(), instrument.lotSize());
            instrumentId = instrument.instrumentId();
        }
    }

    /** Converts a price to ticks, or a quantity to lots. */
    private static long steps(final String number, final int decimals, final long step) {
        return new BigDecimal(number).movePointRight(decimals).longValueExact() / step;
    }

    @Override
    public void onRequestDone(final RequestDoneDecoder report, final boolean isOwn) {
        if (isOwn && report.code() != 0) {
            onRequestNotExecuted(report.request(), report.code(), PAUSE_MS);
        } else if (isOwn) {
            request = 0;
        }
    }

    @Override
    public void onRequestNotExecuted(final long number, final int code, final int retryAfterMs) {
        System.out.println("request " + number + " was not executed, code " + code);
        request = 0;
        isDisabled = true;
        isOutdated = true;
        pausedUntilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(retryAfterMs);
    }

    @Override
    public void onFill(final FillDecoder report) {
        if (report.instrumentId() == instrumentId) {
            System.out.println(report.side() + " " + report.quantity() + " lots at " + report.price());
            middle += report.side() == Side.BUY ? -1 : 1;
            isOutdated = true;
        }
    }

    @Override
    public void onProtectionTriggered(final int quoteSetId) {
        System.out.println("the protection has cancelled the quote");
        isDisabled = true;
        pausedUntilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PAUSE_MS);
    }

    @Override
    public void onQuoteRejected(final QuoteRejectedDecoder report) {
        System.out.println(report.side() + " was rejected, code " + report.code());
        isOutdated = true;
        pausedUntilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PAUSE_MS);
    }

    @Override
    public void onOrderClosed(final OrderClosedDecoder report) {
        // By the protection or after a lost connection, unless the quote of a request replaces it.
        isOutdated |= request == 0;
    }

    @Override
    public void onDisconnected(final int code, final String reason) {
        System.out.println("disconnected: " + reason);
    }
}
