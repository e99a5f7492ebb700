package io.bourse.gateway.transport.websocket;

import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.util.concurrent.EventExecutor;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/** The readers on one event loop. Only the loop changes them; other threads check whether a stream has readers. */
final class StreamFanout {
    static final WebSocketCloseStatus RESTART = new WebSocketCloseStatus(1012, "service restart");
    /** Streams whose updates come from market-data. All others are read by the gateway, which sends later what it missed. */
    private static final Pattern OF_MARKET_DATA =
        Pattern.compile("(depth|trade|ticker|market)\\..*|.*@(trade|aggTrade|depth(@.*)?)");

    private final Map<String, Set<WebSocketSession>> readersByStream = new ConcurrentHashMap<>();
    private final ManyToOneConcurrentArrayQueue<Update> updates =
        new ManyToOneConcurrentArrayQueue<>(WebSocketLimits.UPDATES_MAX);
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    /** Set before the updates after the gap are offered, so that none of them is sent to readers that have missed some. */
    private final AtomicBoolean hasGap = new AtomicBoolean();
    /** Set when {@link #updates} was full. */
    private final AtomicBoolean isOverflown = new AtomicBoolean();
    private final EventExecutor loop;

    StreamFanout(final EventExecutor loop) {
        this.loop = loop;
    }

    boolean hasReaders(final String stream) {
        return readersByStream.containsKey(stream);
    }

    void offer(final Update update) {
        if (updates.offer(update)) {
            schedule();
        } else {
            isOverflown.set(true);
            schedule();
        }
    }

    /** Updates of market-data were lost: closes the connections of their readers, who have to reconnect. */
    void onGap() {
        hasGap.set(true);
        schedule();
    }

    void subscribe(final String stream, final WebSocketSession reader) {
        readersByStream.computeIfAbsent(stream, key -> new LinkedHashSet<>()).add(reader);
    }

    void unsubscribe(final String stream, final WebSocketSession reader) {
        readersByStream.computeIfPresent(stream, (key, readers) -> {
            readers.remove(reader);
            return readers.isEmpty() ? null : readers;
        });
    }

    private void schedule() {
        if (isScheduled.compareAndSet(false, true)) {
            try {
                loop.execute(this::publish);
            } catch (final RejectedExecutionException stopped) {
                // The gateway is stopping, and has closed the connections of this event loop.
                isScheduled.set(false);
            }
        }
    }

    private void publish() {
        isScheduled.set(false);
        final Map<String, List<Update>> byStream = new LinkedHashMap<>();
        int byteCount = 0;
        for (Update update = updates.poll(); update != null; update = updates.poll()) {
            byStream.computeIfAbsent(update.stream(), stream -> new ArrayList<>()).add(update);
            byteCount += update.frame().length;
            if (byteCount >= WebSocketLimits.BATCH_BYTES) {
                schedule();
                break;
            }
        }
        closeAtGap();
        final List<WebSocketSession> written = new ArrayList<>();
        byStream.forEach((stream, ofStream) -> {
            // Copied, because a reader that is too slow unsubscribes itself during the loop.
            final List<WebSocketSession> readers = new ArrayList<>(readersByStream.getOrDefault(stream, Set.of()));
            try (UpdateBatch batch = new UpdateBatch(ofStream)) {
                readers.forEach(reader -> reader.onUpdates(batch));
            }
            written.addAll(readers);
        });
        written.forEach(WebSocketSession::flush);
    }

    private void closeAtGap() {
        if (hasGap.get() || isOverflown.get()) {
            hasGap.set(false);
            final boolean isAnyStream = isOverflown.getAndSet(false);
            final Set<WebSocketSession> readers = new LinkedHashSet<>();
            readersByStream.forEach((stream, sessions) -> {
                if (isAnyStream || OF_MARKET_DATA.matcher(stream).matches()) {
                    readers.addAll(sessions);
                }
            });
            readers.forEach(reader -> reader.close(RESTART, "updates were lost: reconnect and resynchronise"));
        }
    }
}
