package io.bourse.deploy.admin.history;

import io.bourse.client.Decimals;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.StartupException;
import io.bourse.engine.Engine;
import io.bourse.gateway.trading.books.OrderLog;
import io.bourse.node.exit.NodeException;
import io.bourse.node.recording.StateAtEvent;
import io.bourse.wire.PackedAscii;
import org.agrona.DirectBuffer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/** Shows the order book of a market as of a given event. */
@Command(
    name = "book", mixinStandardHelpOptions = true,
    description = {"Shows a market's order book after a given event, using the snapshots and log of a running or stopped " +
        "member. Trades and ledger entries record their event sequence:",
        "  ./bourse sql \"select event_sequence from trades where trade_id = 7\""})
public final class BookCommand implements Callable<Integer> {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int IN_BOOK = 0;
    private static final int BUY = 0;
    private static final int BAR_WIDTH = 40;

    @Mixin
    private TargetOption target;

    @Parameters(paramLabel = "MARKET", description = "Market symbol, such as SOL_USDC.")
    private String symbol;

    @Option(names = "--event", required = true, paramLabel = "N",
        description = "Event sequence. Within a command: the book after that command.")
    private long wanted;

    @Option(names = "--levels", paramLabel = "COUNT", defaultValue = "15",
        description = "Price levels of each side. Default: ${DEFAULT-VALUE}")
    private int levelsMax;

    @Option(names = "--json", description = "Print JSON.")
    private boolean asJson;

    @Option(names = "--orders", paramLabel = "FILE", description = "Writes the orders of the book, and then each change of an "
        + "order up to --until, to a new file in the layout of LOBSTER message files. Shows the book at the end.")
    private Path ordersFile;

    @Option(names = "--until", paramLabel = "N", description = "Last event of --orders. Default: that of --event")
    private Long until;

    /** Total quantity and number of orders at one price. */
    private static final class Level {
        private long lots;
        private int orderCount;
    }

    /** A market and its two sides, best price first, without the hidden quantities of iceberg orders. */
    private static final class Book {
        private final TreeMap<Long, Level> bids = new TreeMap<>(Comparator.reverseOrder());
        private final TreeMap<Long, Level> asks = new TreeMap<>();
        private final Map<Long, Integer> decimals = new HashMap<>();
        private long instrumentId;
        private BigDecimal tick;
        private BigDecimal lot;
    }

    @Override
    public Integer call() {
        if (wanted < 0 || levelsMax < 1) {
            throw new StartupException("--event must be 0 or more, --levels 1 or more");
        }
        if (until != null && (ordersFile == null || until < wanted)) {
            throw new StartupException("--until needs --orders, and must not be below --event");
        }
        try {
            if (ordersFile != null) {
                writeOrders();
            } else {
                StateAtEvent.visit(target.memberFolders(), List.of(wanted),
                    (event, eventSequence, engine) -> show(read(engine), eventSequence, engine.timestampNs()));
            }
        } catch (final IOException e) {
            throw new StartupException("cannot write " + ordersFile + ": " + e, e);
        } catch (final NodeException e) {
            throw new StartupException(e.getMessage(), e);
        }
        return 0;
    }

    private void writeOrders() throws IOException {
        Files.createFile(ordersFile);
        try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(ordersFile))) {
            StateAtEvent.visit(target.memberFolders(), List.of(wanted, until == null ? wanted : until), new Orders(out));
            if (out.checkError()) {
                throw new IOException("a write has failed");
            }
        } catch (final IOException | RuntimeException e) {
            Files.delete(ordersFile);
            throw e;
        }
    }

    /** Begins the file at the first state, and shows the book at the second. */
    private final class Orders implements StateAtEvent.EventVisitor {
        private final PrintWriter out;
        private OrderLog log;

        private Orders(final PrintWriter out) {
            this.out = out;
        }

        @Override
        public void onState(final long event, final long eventSequence, final Engine engine) {
            if (log == null) {
                log = new OrderLog((int) read(engine).instrumentId, eventSequence, engine.timestampNs(), out);
            } else {
                show(read(engine), eventSequence, engine.timestampNs());
            }
        }

        @Override
        public void onEvents(final DirectBuffer buffer, final int length) {
            log.onEvents(buffer, length);
        }
    }

    private Book read(final Engine engine) {
        final Book book = new Book();
        StateRecords.forEach(engine, (kind, fields) -> {
            switch (kind) {
                case ASSET -> book.decimals.put(fields.get("assetId"), (int) fields.get("decimals"));
                case INSTRUMENT -> {
                    if (PackedAscii.unpack(fields.get("symbol0"), fields.get("symbol1")).equals(symbol)) {
                        book.instrumentId = fields.get("instrumentId");
                        book.tick = BigDecimal.valueOf(
                            fields.get("tickQuoteUnits"), book.decimals.get(fields.get("quoteAssetId")));
                        book.lot = BigDecimal.valueOf(
                            fields.get("lotBaseUnits"), book.decimals.get(fields.get("baseAssetId")));
                    }
                }
                case ORDER -> {
                    if (fields.get("instrumentId") == book.instrumentId && fields.get("place") == IN_BOOK) {
                        final Level level = (fields.get("side") == BUY ? book.bids : book.asks)
                            .computeIfAbsent(fields.get("priceTicks"), absent -> new Level());
                        level.lots += fields.get("remainingLots") - fields.get("hiddenLots");
                        level.orderCount++;
                    }
                }
                default -> {
                    // Records that do not belong to a market.
                }
            }
        });
        if (book.instrumentId == 0) {
            throw new StartupException("there was no market " + symbol + " at event " + wanted);
        }
        return book;
    }

    private void show(final Book book, final long eventSequence, final long timestampNs) {
        final Instant time = Instant.ofEpochSecond(0, timestampNs);
        if (asJson) {
            final ObjectNode json = JSON.createObjectNode().put("symbol", symbol).put("eventSequence", eventSequence)
                .put("time", time.toString()).put("tickSize", price(book, 1)).put("stepSize", Decimals.format(book.lot));
            addSide(json.putArray("bids"), book, book.bids);
            addSide(json.putArray("asks"), book, book.asks);
            System.out.println(json);
            return;
        }
        System.out.println(symbol + " after event " + eventSequence + ", " + time);
        final long most = Math.max(1, IntStream.of(0, 1).mapToObj(side -> side == 0 ? book.bids : book.asks)
            .flatMap(side -> side.values().stream().limit(levelsMax)).mapToLong(level -> level.lots).max().orElse(1));
        final List<Map.Entry<Long, Level>> asks = book.asks.entrySet().stream().limit(levelsMax).toList();
        asks.reversed().forEach(ask -> printLevel("ask", book, ask, most));
        book.bids.entrySet().stream().limit(levelsMax).forEach(bid -> printLevel("bid", book, bid, most));
        System.out.println(book.bids.size() + " bid and " + book.asks.size() + " ask levels in all");
    }

    private static void printLevel(
        final String side, final Book book, final Map.Entry<Long, Level> level, final long most) {
        System.out.printf("%s %16s %20s %5d  %s%n", side, price(book, level.getKey()), quantity(book, level.getValue()),
            level.getValue().orderCount, "#".repeat((int) (BAR_WIDTH * (double) level.getValue().lots / most)));
    }

    private void addSide(final ArrayNode json, final Book book, final TreeMap<Long, Level> side) {
        side.entrySet().stream().limit(levelsMax).forEach(level -> json.addArray().add(price(book, level.getKey()))
            .add(quantity(book, level.getValue())).add(level.getValue().orderCount));
    }

    private static String price(final Book book, final long ticks) {
        return Decimals.format(book.tick.multiply(BigDecimal.valueOf(ticks)));
    }

    private static String quantity(final Book book, final Level level) {
        return Decimals.format(book.lot.multiply(BigDecimal.valueOf(level.lots)));
    }
}
