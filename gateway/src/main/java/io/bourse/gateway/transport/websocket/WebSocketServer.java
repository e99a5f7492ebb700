package io.bourse.gateway.transport.websocket;

import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.http.HttpErrors;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.http.HttpServer;
import io.bourse.gateway.transport.http.Origins;
import io.bourse.gateway.transport.http.RawRequest;
import io.bourse.gateway.transport.http.WebSocketUpgrade;
import io.bourse.gateway.transport.identity.Authenticator;
import io.bourse.gateway.transport.request.AccessCode;
import io.bourse.gateway.transport.request.Microseconds;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.tcp.DrainStep;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;

import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * Upgrades connections to {@code /ws} and, for published client libraries, to {@code /ws/<streams>}, {@code /stream} and
 * {@code /ws-api/v3}.
 */
public final class WebSocketServer implements WebSocketUpgrade, AutoCloseable {
    private static final String API_PATH = "/ws-api/v3";
    private static final String WRAPPED_PATH = "/stream";
    private static final String FUTURES_API_PATH = "/ws-fapi/v1";
    private static final Pattern FUTURES_PREFIX = Pattern.compile("^/(public|market|private)(?=/ws(/|$)|/stream$)");
    private static final String VERSION = "13";
    private static final int KEY_LENGTH = 24;
    private static final WebSocketDecoderConfig CONFIG = WebSocketDecoderConfig.newBuilder()
        .maxFramePayloadLength(WebSocketLimits.MESSAGE_BYTES_MAX)
        .expectMaskedFrames(true)
        .allowMaskMismatch(false)
        .allowExtensions(false)
        .closeOnProtocolViolation(true)
        .withUTF8Validator(false)
        .build();

    private final Set<WebSocketSession> sessions = Collections.synchronizedSet(new LinkedHashSet<>());
    private final StreamHub hub;
    private final Catalogue catalogue;
    private final Authenticator authenticator;
    private final List<Streams> protocols;
    private final BiFunction<WebSocketSession, SocketClient, SessionCommands> api;
    private final Origins origins;
    private int cutOffSeconds;

    /** The {@code api} executes the requests of a connection, and the origins are those of web pages that may connect. */
    public WebSocketServer(
        final StreamHub hub, final Catalogue catalogue, final Authenticator authenticator, final List<Streams> protocols,
        final BiFunction<WebSocketSession, SocketClient, SessionCommands> api, final Origins origins) {
        this.hub = hub;
        this.catalogue = catalogue;
        this.authenticator = authenticator;
        this.protocols = protocols;
        this.api = api;
        this.origins = origins;
    }

    /** Closes private streams while the gateway is cut off: their clients would take the silence for a lack of fills. */
    public void watchCluster(final ScheduledExecutorService executor, final BooleanSupplier isConnected) {
        executor.scheduleWithFixedDelay(() -> {
            cutOffSeconds = isConnected.getAsBoolean() ? 0 : cutOffSeconds + 1;
            if (cutOffSeconds == WebSocketLimits.CUT_OFF_SECONDS) {
                cutOffSeconds = 0;
                List.copyOf(sessions).forEach(WebSocketSession::onCutOff);
            }
        }, 1, 1, TimeUnit.SECONDS);
    }

    @Override
    public boolean isUpgrade(final RawRequest request) {
        final String path = path(request);
        // The front end of the original system connects to the root path, which is also the path of the web page.
        return "/".equals(path) && request.headers().containsValue("Upgrade", "websocket", true) ||
            "/ws".equals(path) || path.startsWith("/ws/") || WRAPPED_PATH.equals(path) || API_PATH.equals(path);
    }

    @Override
    public HttpResponse refusal(final RawRequest request) {
        if (!"GET".equals(request.method())) {
            return HttpErrors.response(RequestCode.METHOD_NOT_ALLOWED.error("A WebSocket is opened with GET."))
                .with("Allow", "GET");
        }
        if (!VERSION.equals(request.headers().get("Sec-WebSocket-Version")) ||
            !request.headers().containsValue("Upgrade", "websocket", true)) {
            return HttpErrors.response(RequestCode.UPGRADE_REQUIRED.error("Only WebSocket version 13 is supported."))
                .with("Upgrade", "websocket").with("Connection", "Upgrade").with("Sec-WebSocket-Version", VERSION);
        }
        final String key = request.headers().get("Sec-WebSocket-Key");
        if (!request.headers().containsValue("Connection", "upgrade", true) || key == null ||
            key.trim().length() != KEY_LENGTH || request.body().length > 0 ||
            request.headers().getAll("Origin").size() > 1) {
            return HttpErrors.response(RequestCode.BAD_UPGRADE.error("The upgrade to a WebSocket is not well-formed."));
        }
        if (origins.isForeign(request)) {
            return HttpErrors.response(AccessCode.FOREIGN_ORIGIN.error("Pages of this origin may not connect."));
        }
        try {
            isInMicroseconds(request);
            return null;
        } catch (final RequestError refusal) {
            return HttpErrors.response(refusal);
        }
    }

    private static boolean isInMicroseconds(final RawRequest request) {
        return Microseconds.areWanted("timeUnit", parameter(request, "timeUnit", null));
    }

    private static String parameter(final RawRequest request, final String name, final String otherwise) {
        return Arrays.stream(request.query().split("&")).filter(pair -> pair.startsWith(name + '=')).findFirst()
            .map(pair -> pair.substring(name.length() + 1)).orElse(otherwise);
    }

    @Override
    public void upgrade(final ChannelHandlerContext context, final RawRequest request) {
        final Channel channel = context.channel();
        final CompletableFuture<Void> lookUp = StreamCommands.lookUp(catalogue, protocols(request), names(request));
        if (lookUp.isDone()) {
            open(channel, request);
            return;
        }
        channel.config().setAutoRead(false);
        lookUp.whenCompleteAsync((nothing, failure) -> {
            if (channel.isActive()) {
                open(channel, request);
            }
        }, channel.eventLoop());
    }

    private void open(final Channel channel, final RawRequest request) {
        final ChannelPipeline pipeline = channel.pipeline();
        final FullHttpRequest upgrade = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, request.target(),
            Unpooled.EMPTY_BUFFER, request.headers(), EmptyHttpHeaders.INSTANCE);
        final String path = path(request);
        final WebSocketSession session = new WebSocketSession(channel, hub.fanout(channel.eventLoop()),
            WRAPPED_PATH.equals(path) || API_PATH.equals(path), isInMicroseconds(request));
        sessions.add(session);
        channel.closeFuture().addListener(closed -> sessions.remove(session));
        final SocketClient client = new SocketClient(request.remoteAddress(), request.network(), request.isForwarded(),
            !List.of(request.query().split("&")).contains("returnRateLimits=false"), isForFutures(request));
        final ChannelHandler frames = new FrameAssembler(session);
        pipeline.addLast("frames", frames);
        for (final String name : HttpServer.HANDLERS) {
            pipeline.remove(name);
        }
        final HeldFrames held = new HeldFrames();
        pipeline.addLast(held);
        channel.config().setAutoRead(false);
        session.onOpen(API_PATH.equals(path) ? api.apply(session, client) :
            new StreamCommands(session, catalogue, authenticator, protocols(request), client, names(request)))
            .thenRun(() -> shakeHands(channel, upgrade, held, session));
    }

    private static void shakeHands(
        final Channel channel, final FullHttpRequest upgrade, final HeldFrames held, final WebSocketSession session) {
        if (!channel.isActive()) {
            return;
        }
        channel.config().setAutoRead(true);
        // Last, because bytes that came with the request are decoded as frames at once.
        new WebSocketServerHandshaker13(null, null, CONFIG)
            .handshake(channel, upgrade, EmptyHttpHeaders.INSTANCE, channel.newPromise())
            .addListener(future -> {
                if (future.isSuccess()) {
                    // Only now is the encoder of HTTP gone, which would refuse encoded frames.
                    channel.pipeline().remove(held);
                } else {
                    channel.close();
                }
            });
        // A drain may have told the connection while it was still one of HTTP.
        DrainStep.toldTo(channel).ifPresent(session::onDrainStep);
    }

    /** Tells all clients that the gateway stops, and closes their connections. The event loops must still run. */
    @Override
    public void close() {
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(WebSocketLimits.CLOSE_MS);
        List.copyOf(sessions).stream().map(session -> session.channel().eventLoop().submit(session::onShutdown)).toList()
            .forEach(told -> told.awaitUninterruptibly(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS));
    }

    /** The stream names in the URL: {@code /ws/a/b} or {@code /stream?streams=a/b}. */
    private static List<String> names(final RawRequest request) {
        final String text = WRAPPED_PATH.equals(path(request)) ? parameter(request, "streams", "") :
            path(request).substring(Math.min("/ws/".length(), path(request).length()));
        final String listenKey = isForFutures(request) ? parameter(request, "listenKey", "") : "";
        return Arrays.stream((text + '/' + listenKey).replaceAll("(?i)%40", "@").replaceAll("(?i)%2F", "/").replace("%21", "!")
            .split("/"))
            .filter(name -> !name.isEmpty()).distinct().limit(WebSocketLimits.SUBSCRIPTIONS_MAX).toList();
    }

    private List<Streams> protocols(final RawRequest request) {
        return protocols.stream().filter(it -> it.areForFutures() == isForFutures(request)).toList();
    }

    private static boolean isForFutures(final RawRequest request) {
        return !path(request).equals(request.path());
    }

    /** The path of a request. For one of futures, it is the path that has the same form for spot. */
    private static String path(final RawRequest request) {
        return FUTURES_API_PATH.equals(request.path()) ? API_PATH : FUTURES_PREFIX.matcher(request.path()).replaceFirst("");
    }
}
