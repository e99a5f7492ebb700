package io.bourse.gateway.transport.websocket;

import io.bourse.gateway.transport.identity.Principal;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.Microseconds;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.ServerCode;
import io.bourse.gateway.transport.tcp.DrainStep;
import io.bourse.gateway.transport.tcp.WriteProgress;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * One WebSocket with its subscriptions and waiting updates. A slow reader gets fewer updates (see {@link PendingUpdates}) and
 * is closed if it stays too slow; it never delays others. Runs on the event loop of the connection.
 */
public final class WebSocketSession {
    /** Name of the stream with the reports of the user who has sent AUTH. */
    public static final String USER_STREAM = "user";

    private static final Logger LOG = LoggerFactory.getLogger(WebSocketSession.class);
    private static final long STALL_LOOK_MS = 1_000;

    /** Whether updates of streams of published client libraries contain the name of the stream. */
    boolean isWrapped;

    private final Channel channel;
    private final WriteProgress output;
    private final StreamFanout fanout;
    /** Concerns only the messages for published client libraries. */
    private final boolean isInMicroseconds;
    private final Set<String> subscriptions = new LinkedHashSet<>();
    /** Actions that end subscriptions to events of users. The {@code renewals} check whether these are still permitted. */
    private final Map<String, Runnable> endings = new HashMap<>();
    private final Map<String, Supplier<CompletableFuture<Principal>>> renewals = new HashMap<>();
    private final PendingUpdates pending = new PendingUpdates();
    private SessionCommands commands;
    private boolean isRenewalScheduled;
    private boolean isClosing;
    private boolean isFinishing;
    private volatile int moveMs;
    private long activityNs = System.nanoTime();
    private boolean isStallWatched;

    WebSocketSession(final Channel channel, final StreamFanout fanout, final boolean isWrapped, final boolean isInMicroseconds) {
        this.channel = channel;
        output = new WriteProgress(channel);
        this.fanout = fanout;
        this.isWrapped = isWrapped;
        this.isInMicroseconds = isInMicroseconds;
    }

    CompletableFuture<Void> onOpen(final SessionCommands newCommands) {
        commands = newCommands;
        channel.closeFuture().addListener(closed -> commands.onClosed());
        schedulePing();
        return commands.onOpen();
    }

    void onShutdown() {
        commands.onShutdown();
        close(WebSocketCloseStatus.ENDPOINT_UNAVAILABLE, "the gateway stops");
    }

    /** A client that moved before the load balancer has noticed would only come back, so it is told at the second step. */
    void onDrainStep(final DrainStep step) {
        if (step instanceof final DrainStep.SendAway away && !isClosing) {
            moveMs = away.moveMs();
            commands.onShutdown();
            channel.eventLoop().schedule(() -> finish(away), WebSocketLimits.LAST_MESSAGES_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void finish(final DrainStep.SendAway away) {
        isFinishing = true;
        away.afterResponses(channel, () -> !commands.isBusy(),
            () -> close(WebSocketCloseStatus.ENDPOINT_UNAVAILABLE, away.text()));
    }

    /** The time that the client has to move to another gateway; 0 unless it was sent away. */
    public int moveMs() {
        return moveMs;
    }

    void onActivity() {
        activityNs = System.nanoTime();
    }

    void onMessage(final String text) {
        if (!isFinishing) {
            commands.onMessage(text);
        }
    }

    /** Called by the fan-out, which flushes afterwards. */
    void onUpdates(final UpdateBatch batch) {
        if (!isClosing && !isInMicroseconds && pending.isEmpty() && channel.isWritable()) {
            channel.write(batch.frames(isWhole(batch.updates().getFirst())), channel.voidPromise());
        } else {
            batch.updates().forEach(this::onUpdate);
        }
    }

    private void onUpdate(final Update update) {
        if (isClosing) {
            return;
        }
        if (pending.isEmpty() && channel.isWritable()) {
            write(update);
            return;
        }
        pending.add(update);
        if (pending.byteCount() > WebSocketLimits.PENDING_BYTES_MAX) {
            disconnectSlow("more than " + WebSocketLimits.PENDING_BYTES_MAX + " bytes are queued");
        }
    }

    void flush() {
        channel.flush();
    }

    /** Called for events of the cluster, on any thread. */
    public void onPrivate(final Update update) {
        channel.eventLoop().execute(() -> sendPrivate(update));
    }

    /** The same on the event loop. */
    public void sendPrivate(final Update update) {
        if (subscriptions.contains(update.stream())) {
            onUpdate(update);
            channel.flush();
        }
    }

    /** Closes the connection, because events were lost. Called on any thread. */
    public void onMissedEvents() {
        channel.eventLoop().execute(() -> close(StreamFanout.RESTART, "events were lost: reconnect and resynchronise"));
    }

    /** Closes the connection. Called on any thread. */
    public void disconnect(final WebSocketCloseStatus status, final String reason) {
        channel.eventLoop().execute(() -> close(status, reason));
    }

    /** Closes the connection if it waits for events of a user. Called on any thread. */
    void onCutOff() {
        channel.eventLoop().execute(() -> {
            if (!endings.isEmpty()) {
                close(StreamFanout.RESTART, "this gateway does not reach the cluster: reconnect and resynchronise");
            }
        });
    }

    void onWritability() {
        if (!channel.isWritable()) {
            if (!isStallWatched) {
                watchStall();
            }
            return;
        }
        while (!isClosing && channel.isWritable()) {
            final Update update = pending.poll();
            if (update == null) {
                break;
            }
            write(update);
        }
        channel.flush();
    }

    private void watchStall() {
        isStallWatched = !isClosing && channel.isActive() && !channel.isWritable();
        if (!isStallWatched) {
            return;
        }
        if (output.hasStalled(WebSocketLimits.STALL_MS)) {
            disconnectSlow("it took nothing for " + WebSocketLimits.STALL_MS + " ms");
            return;
        }
        // A ping waits behind what the client is still reading.
        onActivity();
        channel.eventLoop().schedule(this::watchStall, STALL_LOOK_MS, TimeUnit.MILLISECONDS);
    }

    boolean isClosing() {
        return isClosing;
    }

    void close(final WebSocketCloseStatus status, final String reason) {
        if (isClosing) {
            return;
        }
        channel.writeAndFlush(new CloseWebSocketFrame(status.code(), reason)).addListener(future -> channel.close());
        onProtocolViolation();
    }

    /** The close frame has been sent: nothing more is sent or processed, and the connection is cut if it does not close. */
    void onProtocolViolation() {
        isClosing = true;
        onClosed();
        channel.eventLoop().schedule(() -> channel.close(), WebSocketLimits.CLOSE_MS, TimeUnit.MILLISECONDS);
    }

    void onClosed() {
        isClosing = true;
        unsubscribe(List.copyOf(subscriptions));
        pending.clear();
    }

    /** The names of the streams. */
    public Set<String> subscriptions() {
        return subscriptions;
    }

    /** Adds a subscription to a public stream. */
    public void subscribe(final String stream) {
        if (!isClosing && subscriptions.add(stream)) {
            fanout.subscribe(stream, this);
        }
    }

    /**
     * Adds a subscription to the events of a user that already exists. It replaces one of the same name.
     *
     * @param ending  ends the subscription
     * @param renewal authenticates the user again, and fails if the key or session is no longer valid
     */
    public void subscribe(final String stream, final Runnable ending, final Supplier<CompletableFuture<Principal>> renewal) {
        unsubscribe(List.of(stream));
        if (isClosing) {
            ending.run();
            return;
        }
        subscriptions.add(stream);
        endings.put(stream, ending);
        renewals.put(stream, renewal);
        if (!isRenewalScheduled) {
            scheduleRenewal();
        }
    }

    /** Ends those of these subscriptions that exist. */
    public void unsubscribe(final Iterable<String> streams) {
        for (final String stream : streams) {
            if (subscriptions.remove(stream)) {
                renewals.remove(stream);
                final Runnable ending = endings.remove(stream);
                if (ending == null) {
                    fanout.unsubscribe(stream, this);
                } else {
                    ending.run();
                }
            }
        }
    }

    private void scheduleRenewal() {
        isRenewalScheduled = true;
        channel.eventLoop().schedule(() -> {
            isRenewalScheduled = !isClosing && !renewals.isEmpty();
            if (!isRenewalScheduled) {
                return;
            }
            final List<CompletableFuture<Principal>> found = renewals.values().stream().map(Supplier::get).toList();
            CompletableFuture.allOf(found.toArray(new CompletableFuture<?>[0])).whenCompleteAsync((nothing, failure) -> {
                if (failure == null ? found.stream().anyMatch(each -> each.join().user().blocked()) :
                    !(RequestErrors.of(failure).code() instanceof ServerCode)) {
                    close(WebSocketCloseStatus.POLICY_VIOLATION, "the key or session is no longer valid");
                } else {
                    scheduleRenewal();
                }
            }, channel.eventLoop());
        }, WebSocketLimits.PRINCIPAL_CHECK_MS, TimeUnit.MILLISECONDS);
    }

    /** Responds to a command. Responses are not conflated. */
    public void reply(final Map<String, Object> response) {
        if (channel.isActive() && channel.bytesBeforeWritable() > WebSocketLimits.PENDING_BYTES_MAX) {
            disconnectSlow("it does not read its responses");
        }
        if (!isClosing) {
            write(Unpooled.copiedBuffer(Json.text(response), StandardCharsets.UTF_8), isInMicroseconds);
            channel.flush();
        }
    }

    /** The connection. */
    public Channel channel() {
        return channel;
    }

    private boolean isWhole(final Update update) {
        return isWrapped || isNative(update);
    }

    private static boolean isNative(final Update update) {
        return update.stream().indexOf('.') >= 0 || USER_STREAM.equals(update.stream());
    }

    private void write(final Update update) {
        write(isWhole(update) ? update.whole() : update.bare(), isInMicroseconds && !isNative(update));
    }

    private void write(final ByteBuf text, final boolean isConverted) {
        channel.write(isConverted ? new TextWebSocketFrame(Microseconds.of(text.toString(StandardCharsets.UTF_8)).toString()) :
            new TextWebSocketFrame(text), channel.voidPromise());
    }

    private void disconnectSlow(final String why) {
        if (!isClosing) {
            LOG.info("closing slow WebSocket reader {}: {}", channel.remoteAddress(), why);
            close(WebSocketCloseStatus.POLICY_VIOLATION, "too slow: " + why);
        }
    }

    private void schedulePing() {
        channel.eventLoop().schedule(() -> {
            if (!isClosing && channel.isActive()) {
                final long silentMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - activityNs);
                if (silentMs >= 2 * WebSocketLimits.PING_AFTER_MS) {
                    close(WebSocketCloseStatus.POLICY_VIOLATION, "no response to a ping");
                } else {
                    if (silentMs >= WebSocketLimits.PING_AFTER_MS / 2) {
                        channel.writeAndFlush(new PingWebSocketFrame());
                    }
                    schedulePing();
                }
            }
        }, WebSocketLimits.PING_AFTER_MS, TimeUnit.MILLISECONDS);
    }
}
