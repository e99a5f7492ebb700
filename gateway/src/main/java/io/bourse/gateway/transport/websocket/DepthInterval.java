package io.bourse.gateway.transport.websocket;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Merges the depth updates of an interval into one, once for all readers of a stream. Not for event loops: it locks. */
final class DepthInterval {
    private static final Pattern UPDATE_IDS = Pattern.compile("\"U\":(\\d+),\"u\":(\\d+)");

    /** At most one entry for each market and API. */
    private final Map<String, Window> windows = new HashMap<>();
    private final Executor afterInterval;
    private final Consumer<Update> publisher;

    private static final class Window {
        private final MergedDepth depth = new MergedDepth();
        private long lastUpdateId;
    }

    DepthInterval(final long intervalMs, final Consumer<Update> publisher) {
        this.afterInterval = CompletableFuture.delayedExecutor(intervalMs, TimeUnit.MILLISECONDS, Thread::startVirtualThread);
        this.publisher = publisher;
    }

    /** Adds an update. The first one after a publication starts the interval. */
    synchronized void add(final String stream, final String data) {
        final MatchResult ids = UPDATE_IDS.matcher(data).results().findFirst().orElseThrow();
        final Window open = windows.get(stream);
        if (open == null) {
            afterInterval.execute(() -> publish(stream));
        }
        // Updates are missing only after all earlier readers have gone. Older levels would corrupt the books of new ones.
        final Window window = open != null && open.lastUpdateId + 1 == Long.parseLong(ids.group(1)) ? open : new Window();
        window.depth.add(new Update(stream, data));
        window.lastUpdateId = Long.parseLong(ids.group(2));
        windows.put(stream, window);
    }

    private synchronized void publish(final String stream) {
        publisher.accept(windows.remove(stream).depth.poll());
    }
}
