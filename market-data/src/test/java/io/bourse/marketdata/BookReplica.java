package io.bourse.marketdata;

import io.bourse.client.Decimals;
import io.bourse.schema.Side;
import tools.jackson.databind.JsonNode;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Builds a book as the protocol specifies: buffer updates, load a snapshot, then apply the updates that follow it. Compares the
 * result with the expected book after every update.
 */
final class BookReplica implements MarketDataView.Listener {
    private final String symbol;
    private final Map<Long, String> truth;
    private final Map<String, List<String>> byStream = new ConcurrentHashMap<>();
    private final TreeMap<Long, String> bids = new TreeMap<>();
    private final TreeMap<Long, String> asks = new TreeMap<>();
    private final List<JsonNode> early = new ArrayList<>();
    private final AtomicInteger reconnects = new AtomicInteger();
    private boolean isJoined;
    private long updateId;
    private int updateCount;
    private AssertionError failure;

    /** @param truth text of the book by update id, see {@link #text} */
    BookReplica(final String symbol, final Map<Long, String> truth) {
        this.symbol = symbol;
        this.truth = truth;
    }

    @Override
    public synchronized void onUpdate(final String stream, final String data) {
        byStream.computeIfAbsent(stream, name -> new ArrayList<>()).add(data);
        if (stream.equals(MarketDataReader.RECONNECT)) {
            isJoined = false;
            early.clear();
            reconnects.incrementAndGet();
        } else if (stream.equals("depth." + symbol)) {
            final JsonNode update = PublicJson.object(data);
            if (isJoined) {
                apply(update);
            } else {
                early.add(update);
            }
        }
    }

    /** Initialises the book from a {@link MarketDataReader#depth} snapshot, unless it is already initialised. */
    synchronized void join(final String snapshot) {
        if (isJoined) {
            return;
        }
        final JsonNode depth = PublicJson.object(snapshot);
        bids.clear();
        asks.clear();
        levels(bids, depth.get("bids"));
        levels(asks, depth.get("asks"));
        updateId = depth.get("lastUpdateId").longValue();
        isJoined = true;
        check();
        early.forEach(this::apply);
        early.clear();
    }

    synchronized long updateId() {
        return isJoined ? updateId : -1;
    }

    synchronized int updateCount() {
        return updateCount;
    }

    int reconnects() {
        return reconnects.get();
    }

    /** Returns the messages received on a stream so far. */
    synchronized List<String> told(final String stream) {
        return List.copyOf(byStream.getOrDefault(stream, List.of()));
    }

    synchronized List<String> streams() {
        return List.copyOf(byStream.keySet());
    }

    /** Rethrows any failure from the update thread. */
    synchronized void verify() {
        if (failure != null) {
            throw failure;
        }
    }

    /** Both sides of a book of SOL_USDC in ticks and lots. */
    static String text(final TestStream stream, final int instrumentId) {
        return stream.book(instrumentId, Side.BUY).toString() + stream.book(instrumentId, Side.SELL);
    }

    private void apply(final JsonNode update) {
        final long first = update.get("U").longValue();
        final long last = update.get("u").longValue();
        if (last <= updateId) {
            return;
        }
        if (first > updateId + 1 && failure == null) {
            failure = new AssertionError("gap: " + update + " after " + updateId);
        }
        levels(bids, update.get("b"));
        levels(asks, update.get("a"));
        updateId = last;
        updateCount++;
        check();
        final CRC32 crc = new CRC32();
        crc.update((best(bids.descendingMap()) + best(asks)).getBytes(StandardCharsets.US_ASCII));
        if (crc.getValue() != update.path("c").asLong() && failure == null) {
            failure = new AssertionError("checksum " + crc.getValue() + " after " + update);
        }
    }

    private static String best(final Map<Long, String> side) {
        return side.entrySet().stream().limit(10).map(level -> Decimals.format(level.getKey(), 2) + ":" +
            Decimals.format(Long.parseLong(level.getValue()), 3) + ",").collect(Collectors.joining()) + ";";
    }

    private void check() {
        try {
            assertEquals(truth.getOrDefault(updateId, "not between commands"), bids.toString() + asks, "at " + updateId);
        } catch (final AssertionError e) {
            failure = failure == null ? e : failure;
        }
    }

    private static void levels(final TreeMap<Long, String> side, final JsonNode levels) {
        for (final JsonNode level : levels) {
            // SOL_USDC: two decimals of price, three of quantity.
            final long ticks = Decimals.parse(level.get(0).stringValue(null), 2);
            final long lots = Decimals.parse(level.get(1).stringValue(null), 3);
            if (lots == 0) {
                side.remove(ticks);
            } else {
                side.put(ticks, Long.toString(lots));
            }
        }
    }
}
