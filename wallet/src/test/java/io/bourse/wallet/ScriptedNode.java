package io.bourse.wallet;

import com.sun.net.httpserver.HttpServer;
import io.bourse.client.rest.RestClient;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;

/** A node on loopback whose responses a test chooses. */
final class ScriptedNode implements AutoCloseable {
    final List<String> requests = new CopyOnWriteArrayList<>();

    private final HttpServer server;

    /** @param script gives the response to a method and its parameters, with single quotes */
    ScriptedNode(final BiFunction<String, JsonNode, String> script) throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", call -> {
            final JsonNode request = RestClient.JSON.readTree(call.getRequestBody());
            requests.add(request.toString());
            final byte[] response = script.apply(request.get("method").asString(), request.get("params")).replace('\'', '"')
                .getBytes(StandardCharsets.UTF_8);
            call.sendResponseHeaders(200, response.length);
            call.getResponseBody().write(response);
            call.close();
        });
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
