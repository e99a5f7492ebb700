package io.bourse.deploy.admin;

import io.bourse.client.rest.RestClient;
import io.bourse.deploy.process.StartupException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.Callable;

/** Sends one signed request to the REST interface, for interactive use and scripts. */
@Command(name = "api", mixinStandardHelpOptions = true, sortOptions = false,
    description = {"Sends a request to a gateway, signed with a key if one is named, and prints the response. For example:",
        "  ./bourse api POST /api/v1/users '{}' > me.json",
        "  ./bourse api GET /api/v1/user/balances --key me.json",
        "Exit code 1 if it is rejected. docs/reference/rest.md lists all routes."})
public final class ApiCommand implements Callable<Integer> {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Parameters(index = "0", paramLabel = "METHOD", description = "GET, POST or DELETE.")
    private String method;

    @Parameters(index = "1", paramLabel = "PATH", description = "Path and query, such as /api/v1/depth?symbol=SOL_USDC.")
    private String path;

    @Parameters(index = "2", arity = "0..1", paramLabel = "JSON", defaultValue = "{}", description = "Fields of a POST.")
    private String body;

    @Mixin
    private RestOptions gateway;

    @Override
    public Integer call() {
        final String url = gateway.url();
        final RestClient.Response response;
        try {
            response = send(gateway.client());
        } catch (final JacksonException e) {
            throw new StartupException("not a JSON object: " + e.getOriginalMessage(), e);
        } catch (final IOException | UncheckedIOException | IllegalArgumentException e) {
            throw new StartupException("no response from " + url + ": " + e, e);
        }
        if (!response.json().isMissingNode()) {
            System.out.println(response.json().toPrettyString());
        }
        if (!response.isOk()) {
            System.err.println("bourse: " + url + " responds with HTTP status " + response.status());
        }
        return response.isOk() ? 0 : 1;
    }

    private RestClient.Response send(final RestClient client) throws IOException {
        return switch (method) {
            case "GET" -> client.get(path);
            case "DELETE" -> client.delete(path);
            case "POST" -> {
                // The body is only checked and is sent as typed: a parser would round its decimal numbers.
                JSON.readValue(body, ObjectNode.class);
                yield client.send(method, path, body);
            }
            default -> throw new StartupException("METHOD must be GET, POST or DELETE, not " + method);
        };
    }
}
