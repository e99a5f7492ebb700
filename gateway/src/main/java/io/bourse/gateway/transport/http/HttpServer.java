package io.bourse.gateway.transport.http;

import io.bourse.gateway.transport.tcp.ConnectionLimiter;
import io.bourse.gateway.transport.tcp.EventLoops;
import io.bourse.gateway.transport.tcp.ListeningPort;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.codec.haproxy.HAProxyMessageDecoder;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.flow.FlowControlHandler;
import io.netty.handler.ssl.SslContext;

import java.net.InetSocketAddress;

/** Listens for HTTP. The pipeline of a connection is in {@link Connections}. */
public final class HttpServer implements AutoCloseable {
    /** Handlers to remove after an upgrade; the codec removes itself. */
    public static final String[] HANDLERS = {"limiter", "deadlines", "flow", "assembler", "connection"};

    private final ListeningPort port;

    private HttpServer(final ListeningPort port) {
        this.port = port;
    }

    /**
     * Starts to listen.
     *
     * @param group                    of event loops
     * @param address                  to listen on; port 0 for any
     * @param connectionsPerAddressMax per client address
     * @param proxies                  trusted to name the address of the client
     * @param tls                      null for none
     * @throws ListeningPort.PortInUseException if the port is in use
     */
    public static HttpServer start(
        final EventLoops group, final InetSocketAddress address, final Router router, final Origins origins,
        final WebSocketUpgrade upgrade, final int connectionsPerAddressMax, final Proxies proxies, final SslContext tls) {
        return start(group, address, new Connections(router, origins, upgrade, RequestDeadlines.Timing.DEFAULT,
            new ConnectionLimiter(connectionsPerAddressMax, proxies::isTrusted), proxies, tls));
    }

    /** Like {@link #start}, for the operator's port. It has no WebSockets, and traders cannot use up its connections. */
    public static HttpServer startForOperators(
        final EventLoops group, final InetSocketAddress address, final Router router, final Origins origins,
        final int connectionsPerAddressMax, final Proxies proxies, final SslContext tls) {
        return new HttpServer(new ListeningPort(group, address, "--operator-port", new Connections(router, origins, null,
            RequestDeadlines.Timing.DEFAULT, new ConnectionLimiter(connectionsPerAddressMax, proxies::isTrusted), proxies, tls)));
    }

    static HttpServer start(
        final EventLoops group, final InetSocketAddress address, final ChannelHandler connections) {
        return new HttpServer(new ListeningPort(group, address, "--http-port", connections));
    }

    /** TCP port of the server. */
    public int port() {
        return port.number();
    }

    /** The port with its connections, among which are the WebSockets. */
    public ListeningPort listeningPort() {
        return port;
    }

    @Override
    public void close() {
        port.close();
    }

    /** Sets up each connection. */
    static final class Connections extends ChannelInitializer<Channel> {
        private final Router router;
        private final Origins origins;
        private final WebSocketUpgrade upgrade;
        private final RequestDeadlines.Timing timing;
        private final ConnectionLimiter limiter;
        private final Proxies proxies;
        private final SslContext tls;

        Connections(
            final Router router, final Origins origins, final WebSocketUpgrade upgrade,
            final RequestDeadlines.Timing timing, final ConnectionLimiter limiter, final Proxies proxies, final SslContext tls) {
            this.router = router;
            this.origins = origins;
            this.upgrade = upgrade;
            this.timing = timing;
            this.limiter = limiter;
            this.proxies = proxies;
            this.tls = tls;
        }

        @Override
        protected void initChannel(final Channel child) {
            final RequestDeadlines deadlines = new RequestDeadlines(timing);
            final HttpConnection connection = new HttpConnection(router, deadlines, upgrade);
            if (proxies.isProxyProtocol() && child.remoteAddress() instanceof final InetSocketAddress peer &&
                proxies.isTrusted(peer.getAddress().getHostAddress())) {
                child.pipeline().addLast(new HAProxyMessageDecoder(), new ProxyProtocolAdapter());
            }
            child.pipeline().addLast("limiter", limiter);
            if (tls != null) {
                child.pipeline().addLast("tls", tls.newHandler(child.alloc()));
            }
            child.pipeline()
                .addLast("deadlines", deadlines)
                // Before the decoder, so that the WebSocket decoder that replaces it can send a close frame through the
                // encoder.
                .addLast("encoder", new HttpResponseEncoder())
                .addLast("decoder", new RequestDecoder())
                // One read may contain a thousand requests: this passes them on one by one while reading is switched off.
                .addLast("flow", new FlowControlHandler())
                .addLast("assembler", new RequestAssembler(origins, proxies, deadlines, connection))
                .addLast("connection", connection);
        }
    }
}
