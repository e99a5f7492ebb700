import io.bourse.client.trading.Query;
import io.bourse.client.trading.TradingClient;
import io.bourse.client.trading.TradingClientConfiguration;
import io.bourse.client.trading.TradingListener;
import io.bourse.trading.CloseReason;
import io.bourse.trading.FillDecoder;
import io.bourse.trading.InstrumentDecoder;
import io.bourse.trading.LogonAckDecoder;
import io.bourse.trading.OrderClosedDecoder;
import io.bourse.trading.QueryDoneDecoder;
import io.bourse.trading.QuoteRejectedDecoder;
import io.bourse.trading.RequestDoneDecoder;
import io.bourse.trading.ResultCode;
import io.bourse.trading.Side;

import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A market maker on the Java client, which reconnects and asks for missed reports by itself. See ../README.md. */
public final class Maker implements TradingListener {
    private static final int SESSION_ID = 1;
    private static final int QUOTE_SET_ID = 1;
    private static final int FILLS_PER_SECOND_MAX = 10;
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int GRACE_MS = 10_000;

    /** What the maker has to send next. */
    private enum Step { RESET, QUOTE, NOTHING, CANCEL }

    private final CountDownLatch ended = new CountDownLatch(1);
    private final TradingClient client;
    private final String symbol;
    private final BigDecimal price;
    private final BigDecimal quantity;
    private volatile boolean isStopping;
    private boolean isCancelled;
    private int instrumentId;
    private long middleTicks;
    private long lots;
    private Step step = Step.RESET;
    private Step sent = Step.NOTHING;
    private long pausedUntilNs = System.nanoTime();

    private Maker(final TradingClient client, final String symbol, final BigDecimal price, final BigDecimal quantity) {
        this.client = client;
        this.symbol = symbol;
        this.price = price;
        this.quantity = quantity;
    }

    public static void main(final String[] arguments) throws InterruptedException {
        if (arguments.length != 6) {
            throw new IllegalArgumentException("usage: Maker GATEWAYS API_KEY API_SECRET SYMBOL PRICE QUANTITY");
        }
        final TradingClientConfiguration configuration =
            new TradingClientConfiguration(List.of(arguments[0].split(",")), arguments[1], arguments[2], SESSION_ID, 0)
                .withDisconnectGraceMs(GRACE_MS);
        try (TradingClient client = new TradingClient(configuration)) {
            new Maker(client, arguments[3], new BigDecimal(arguments[4]), new BigDecimal(arguments[5])).run();
        }
    }

    private void run() throws InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop));
        try {
            while (!isCancelled) {
                client.poll(this);
                if (client.isClosed()) {
                    throw new IllegalStateException("the session has ended");
                }
                if (sent == Step.NOTHING) {
                    sendNext();
                }
                // A maker that needs low latency spins instead.
                Thread.sleep(1);
            }
        } finally {
            ended.countDown();
        }
    }

    private void stop() {
        isStopping = true;
        try {
            if (!ended.await(GRACE_MS, TimeUnit.MILLISECONDS)) {
                System.err.println("no gateway has confirmed the cancel; the exchange cancels the quotes of a lost session");
            }
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void sendNext() {
        final boolean mayQuote = instrumentId != 0 && System.nanoTime() - pausedUntilNs >= 0;
        final Step next = isStopping ? Step.CANCEL : mayQuote ? step : Step.NOTHING;
        final long half = Math.max(1, middleTicks / 1_000);
        switch (next) {
            case CANCEL -> client.massCancel();
            case RESET -> client.resetProtection().quoteSetId(QUOTE_SET_ID).windowNs(TimeUnit.SECONDS.toNanos(1))
                .maxFills(FILLS_PER_SECOND_MAX);
            case QUOTE -> client.massQuote().quoteSetId(QUOTE_SET_ID).quotesCount(1).next().instrumentId(instrumentId)
                .bidPrice(middleTicks - half).bidQuantity(lots).askPrice(middleTicks + half).askQuantity(lots);
            default -> {
                return;
            }
        }
        final long request = client.send();
        if (request > 0) {
            sent = next;
            step = next == Step.RESET ? Step.QUOTE : Step.NOTHING;
        }
    }

    @Override
    public void onLoggedOn(final LogonAckDecoder response) {
        System.out.println("logged on");
        requote();
        if (instrumentId == 0) {
            client.query(Query.INSTRUMENTS);
        }
    }

    @Override
    public void onDisconnected(final ResultCode code, final String reason) {
        System.out.println("disconnected: " + reason);
    }

    @Override
    public void onInstrument(final InstrumentDecoder market) {
        if (market.symbol().equals(symbol) && instrumentId == 0) {
            instrumentId = market.instrumentId();
            middleTicks = price.movePointRight(market.quoteDecimals()).longValue() / market.tickSize();
            lots = quantity.movePointRight(market.baseDecimals()).longValue() / market.lotSize();
        }
    }

    @Override
    public void onQueryDone(final Query query, final QueryDoneDecoder response) {
        if (ResultCode.get(response.code()) != ResultCode.OK) {
            client.query(query);
        } else if (instrumentId == 0) {
            throw new IllegalArgumentException("there is no market " + symbol);
        }
    }

    @Override
    public void onFill(final FillDecoder fill) {
        if (fill.instrumentId() == instrumentId) {
            System.out.println("fill: " + fill.side() + " " + fill.quantity() + " lots at " + fill.price() + " ticks");
            middleTicks += fill.side() == Side.SELL ? 1 : -1;
            requote();
        }
    }

    @Override
    public void onProtectionTriggered(final int quoteSetId) {
        pause("the protection has cancelled the quote");
    }

    @Override
    public void onQuoteRejected(final QuoteRejectedDecoder report, final ResultCode code) {
        pause("a side was rejected with " + code);
    }

    @Override
    public void onOrderClosed(final OrderClosedDecoder report, final CloseReason reason) {
        if (sent == Step.NOTHING) {
            requote();
        }
    }

    @Override
    public void onRequestDone(final RequestDoneDecoder report, final ResultCode code, final boolean isOwn) {
        if (!isOwn) {
            return;
        }
        if (code != ResultCode.OK) {
            pause("request " + report.request() + " has failed with " + code);
        } else if (sent == Step.CANCEL) {
            System.out.println("cancelled all orders");
            isCancelled = true;
        } else if (sent == Step.QUOTE) {
            System.out.println("quoting");
        }
        sent = Step.NOTHING;
    }

    @Override
    public void onRequestNotExecuted(final long request, final ResultCode code, final int retryAfterMs) {
        pause("request " + request + " was not executed");
        sent = Step.NOTHING;
    }

    private void requote() {
        step = step == Step.NOTHING ? Step.QUOTE : step;
    }

    private void pause(final String reason) {
        System.out.println(reason);
        step = Step.RESET;
        pausedUntilNs = System.nanoTime() + PAUSE_NS;
    }
}
