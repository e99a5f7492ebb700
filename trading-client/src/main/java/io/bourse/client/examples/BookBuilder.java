package io.bourse.client.examples;

import io.bourse.client.trading.Query;
import io.bourse.client.trading.TradingClient;
import io.bourse.client.trading.TradingClientConfiguration;
import io.bourse.client.trading.TradingListener;
import io.bourse.trading.BestPricesDecoder;
import io.bourse.trading.BookBeginDecoder;
import io.bourse.trading.BookDepth;
import io.bourse.trading.BookOrderDecoder;
import io.bourse.trading.InstrumentDecoder;
import io.bourse.trading.PublicTradeDecoder;
import io.bourse.trading.ResultCode;
import io.bourse.trading.Side;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Maintains all orders of a market. Prints the queues at the best prices whenever they change, and each trade. It needs a
 * running exchange ({@code ./bourse up}) and a key from {@code bourse-data/demo-credentials.json}:
 *
 * <pre>{@code
 * java @jvm.options -cp 'deploy/target/lib/*' io.bourse.client.examples.BookBuilder \
 *     127.0.0.1:9080 API_KEY API_SECRET SOL_USDC
 * }</pre>
 */
public final class BookBuilder implements TradingListener {
    /** Different from the sessions of programs that trade for the same account. */
    private static final int SESSION_ID = 101;

    /** For each price in ticks, best first: the lots by order id, in the order of their priority. */
    private final TreeMap<Long, Map<Long, Long>> bids = new TreeMap<>(Comparator.reverseOrder());
    private final TreeMap<Long, Map<Long, Long>> asks = new TreeMap<>();
    private final TradingClient client;
    private final String symbol;

    private BookBuilder(final TradingClient client, final String symbol) {
        this.client = client;
        this.symbol = symbol;
    }

    /** Arguments: gateways separated by commas, API key, API secret, symbol. */
    public static void main(final String[] arguments) {
        final TradingClientConfiguration configuration = new TradingClientConfiguration(
            List.of(arguments[0].split(",")), arguments[1], arguments[2], SESSION_ID, 0);
        final IdleStrategy idle = new BackoffIdleStrategy();
        try (TradingClient client = new TradingClient(configuration)) {
            final BookBuilder builder = new BookBuilder(client, arguments[3]);
            client.query(Query.INSTRUMENTS);
            while (!client.isClosed()) {
                idle.idle(client.poll(builder));
            }
        }
    }

    @Override
    public void onInstrument(final InstrumentDecoder instrument) {
        if (instrument.symbol().equals(symbol)) {
            client.subscribe(instrument.instrumentId(), BookDepth.ORDERS);
        }
    }

    @Override
    public void onBookBegin(final BookBeginDecoder book) {
        bids.clear();
        asks.clear();
    }

    @Override
    public void onBookOrder(final BookOrderDecoder order) {
        final Map<Long, Map<Long, Long>> levels = order.side() == Side.BUY ? bids : asks;
        final Map<Long, Long> queue = levels.computeIfAbsent(order.price(), price -> new LinkedHashMap<>());
        if (order.quantity() == 0) {
            queue.remove(order.orderId());
        } else {
            queue.put(order.orderId(), order.quantity());
        }
        if (queue.isEmpty()) {
            levels.remove(order.price());
        }
    }

    @Override
    public void onBestPrices(final BestPricesDecoder best) {
        if (best.isChanged() == 1) {
            System.out.println(bids.firstEntry() + " / " + asks.firstEntry());
        }
    }

    @Override
    public void onPublicTrade(final PublicTradeDecoder trade) {
        System.out.println("trade " + trade.tradeId() + ": " + trade.quantity() + " at " + trade.price());
    }

    @Override
    public void onDisconnected(final ResultCode code, final String reason) {
        System.out.println("disconnected: " + reason);
    }
}
