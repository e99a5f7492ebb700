package io.bourse.gateway.transport.websocket;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Updates that wait for a slow reader, conflated by stream: depth is merged into one update, and of tickers and klines only
 * the newest is kept, as well as closed bars. Trades and private reports are not conflated.
 */
final class PendingUpdates {
    private static final String CLOSED_BAR = "\"x\":true";
    /** Kinds of which only the newest update is kept: statistics, the best prices, the top of a book. */
    private static final Pattern LATEST =
        Pattern.compile("ticker.*|market|mark|markPrice|miniTicker|bookTicker|avgPrice|depth[0-9]+");

    private final Map<String, Slot> slots = new LinkedHashMap<>();
    private int byteCount;

    boolean isEmpty() {
        return slots.isEmpty();
    }

    int byteCount() {
        return byteCount;
    }

    void add(final Update update) {
        final Slot slot = slots.computeIfAbsent(update.stream(), PendingUpdates::slot);
        byteCount -= slot.byteCount();
        slot.add(update);
        byteCount += slot.byteCount();
    }

    /** The next update, or null. */
    Update poll() {
        final Iterator<Slot> first = slots.values().iterator();
        if (!first.hasNext()) {
            return null;
        }
        final Slot slot = first.next();
        byteCount -= slot.byteCount();
        final Update update = slot.poll();
        byteCount += slot.byteCount();
        if (slot.byteCount() == 0) {
            first.remove();
        }
        return update;
    }

    void clear() {
        slots.clear();
        byteCount = 0;
    }

    private static Slot slot(final String stream) {
        final String kind = kind(stream);
        if ("depth".equals(kind) || kind.startsWith("depth_")) {
            return new MergedDepth();
        }
        return new Queue(LATEST.matcher(kind).matches(), kind.startsWith("kline_") || kind.startsWith("continuousKline_"));
    }

    /** Both {@code depth.SOL_USDC} and {@code solusdc@depth@100ms} are of the kind depth. */
    private static String kind(final String stream) {
        final int at = stream.indexOf('@');
        return at < 0 ? stream.substring(0, Math.max(0, stream.indexOf('.'))) : stream.substring(at + 1).split("@")[0];
    }

    /** Pending frames of one stream; empty when it holds no bytes. */
    interface Slot {
        void add(Update update);

        Update poll();

        int byteCount();
    }

    private static final class Queue implements Slot {
        private final ArrayDeque<Update> updates = new ArrayDeque<>();
        private final boolean isLatestOnly;
        private final boolean isBars;
        private int byteCount;

        private Queue(final boolean isLatestOnly, final boolean isBars) {
            this.isLatestOnly = isLatestOnly;
            this.isBars = isBars;
        }

        @Override
        public void add(final Update update) {
            final Update last = updates.peekLast();
            if (last != null && (isLatestOnly || isBars && !last.data().contains(CLOSED_BAR))) {
                byteCount -= updates.removeLast().frame().length;
            }
            updates.addLast(update);
            byteCount += update.frame().length;
        }

        @Override
        public Update poll() {
            final Update update = updates.removeFirst();
            byteCount -= update.frame().length;
            return update;
        }

        @Override
        public int byteCount() {
            return byteCount;
        }
    }
}
