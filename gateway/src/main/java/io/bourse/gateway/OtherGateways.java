package io.bourse.gateway;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.List;

/** Tells a gateway that is starting whether its clients have another one. */
public final class OtherGateways {
    private static final int CONNECT_TIMEOUT_MS = 500;
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    private OtherGateways() {
    }

    /**
     * Whether one of them accepts connections. Their readiness would be the wrong test, because all lose it in an election.
     * The URLs include that of this gateway, whose port is still closed. A proxy may accept connections for a sole gateway.
     */
    public static boolean isAnyListening(final GatewayOptions options) {
        final List<URI> urls = options.gatewayUrls();
        return urls.size() > 1 && urls.stream().anyMatch(OtherGateways::isListening);
    }

    private static boolean isListening(final URI url) {
        final int defaultPort = "https".equals(url.getScheme()) ? HTTPS_PORT : HTTP_PORT;
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(url.getHost(), url.getPort() < 0 ? defaultPort : url.getPort()),
                CONNECT_TIMEOUT_MS);
            return true;
        } catch (final IOException closed) {
            return false;
        }
    }
}
