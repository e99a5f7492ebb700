package io.bourse.gateway.transport.websocket;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;

import java.util.LinkedHashMap;
import java.util.Map;

/** Distributes public updates to the event loops that have readers of their stream. */
public final class StreamHub {
    /** Sent by market-data in place of a stream name after updates may have been lost. */
    private static final String RECONNECT = "reconnect";
    private static final String DEPTH = "depth.";

    private final Map<EventExecutor, StreamFanout> fanouts = new LinkedHashMap<>();
    private final DepthInterval tenths = new DepthInterval(100, this::offer);
    private final DepthInterval seconds = new DepthInterval(1_000, this::offer);

    /** Creates a hub for the event loops of a group. */
    public StreamHub(final EventLoopGroup group) {
        for (final EventExecutor executor : group) {
            fanouts.put(executor, new StreamFanout(executor));
        }
    }

    /**
     * Distributes an update; never blocks. All updates of a stream must come from one thread.
     *
     * @param stream such as {@code depth.SOL_USDC}, or {@code reconnect}
     * @param data   JSON of the frame's data
     */
    public void onUpdate(final String stream, final String data) {
        if (RECONNECT.equals(stream)) {
            fanouts.values().forEach(StreamFanout::onGap);
        } else if (stream.endsWith("@depth@100ms") || stream.endsWith("@depth@250ms") || stream.endsWith("@depth@500ms")) {
            tenths.add(stream, data);
        } else if (stream.endsWith("@depth@1000ms")) {
            seconds.add(stream, data);
        } else if (hasReaders(stream)) {
            offer(new Update(stream, data));
        }
        if (stream.startsWith(DEPTH)) {
            merge(tenths, "depth_100ms." + stream.substring(DEPTH.length()), data);
            merge(seconds, "depth_1s." + stream.substring(DEPTH.length()), data);
        }
    }

    private void merge(final DepthInterval interval, final String stream, final String data) {
        if (hasReaders(stream)) {
            interval.add(stream, data);
        }
    }

    private void offer(final Update update) {
        for (final StreamFanout fanout : fanouts.values()) {
            if (fanout.hasReaders(update.stream())) {
                fanout.offer(update);
            }
        }
    }

    /** Whether a stream has readers at this moment. */
    public boolean hasReaders(final String stream) {
        return fanouts.values().stream().anyMatch(fanout -> fanout.hasReaders(stream));
    }

    StreamFanout fanout(final EventLoop loop) {
        return fanouts.get(loop);
    }
}
