package io.bourse.system;

import com.sun.net.httpserver.HttpServer;
import io.bourse.simulator.chain.Node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;

/** Serves a chain of the simulator on loopback. The test must not change the chain while it waits for a response. */
final class ServedNode implements AutoCloseable {
    private final HttpServer server;

    ServedNode(final Node<?, ?> node) throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", call -> {
            try (call) {
                final byte[] body = node.respond(call.getRequestBody().readAllBytes());
                call.sendResponseHeaders(200, body.length);
                call.getResponseBody().write(body);
            }
        });
        server.start();
    }

    URI url() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
