package io.bourse.deploy.admin;

import io.bourse.client.rest.RestClient;
import io.bourse.deploy.config.ConfigOption;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.OperatorOptions;
import io.bourse.deploy.process.HealthCheck;
import io.bourse.deploy.process.StartupException;
import picocli.CommandLine.Option;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/** The gateway and the key of a command that uses the REST interface. */
final class RestOptions {
    private static final String LOCAL = "http://127.0.0.1:8080";

    @Option(names = "--key", paramLabel = "FILE",
        description = "JSON with api_key and api_secret, as returned by POST /api/v1/users or written by ./bourse operator add.")
    private Path keyFile;

    @Option(names = "--url", paramLabel = "URL", description = "URL of the gateway. Default: the first reachable gateway in "
        + HostFile.DEFAULT + ", if that file exists; otherwise " + LOCAL)
    private String url;

    String url() {
        if (url == null) {
            url = defaultUrl();
        }
        return url;
    }

    /** A client of each gateway that may be used: the named one, or all of an installation. */
    List<RestClient> clients() throws IOException {
        final List<String> urls = url == null ? defaultUrls() : List.of(url);
        final RestClient client = client();
        return urls.stream().map(client::at).toList();
    }

    private static String defaultUrl() {
        final List<String> urls = defaultUrls();
        return urls.size() == 1 ? urls.getFirst()
            : urls.stream().filter(each -> HealthCheck.of(each).status() != 0).findFirst().orElse(urls.getFirst());
    }

    private static List<String> defaultUrls() {
        final Path installed = Path.of(HostFile.DEFAULT);
        if (!Files.isReadable(installed)) {
            return List.of(LOCAL);
        }
        try {
            final OperatorOptions options = ConfigOption.operator(HostFile.read(installed));
            // Without a tunnel, only the gateway of this host takes its plain text.
            return options.gatewayUrls().stream()
                .sorted(Comparator.comparing(each -> !each.contains("//" + options.host() + ":"))).toList();
        } catch (final IllegalArgumentException e) {
            throw new StartupException(e.getMessage(), e);
        }
    }

    RestClient client() throws IOException {
        final RestClient unsigned = RestClient.anonymous(url());
        if (keyFile == null) {
            return unsigned;
        }
        if (!Files.isReadable(keyFile)) {
            throw new StartupException("cannot read the key " + keyFile);
        }
        final JsonNode key;
        try {
            key = RestClient.JSON.readTree(Files.readAllBytes(keyFile));
        } catch (final JacksonException e) {
            throw new StartupException(keyFile + " is not JSON: " + e.getOriginalMessage());
        }
        if (!key.has("api_key") || !key.has("api_secret")) {
            throw new StartupException(keyFile + " has no api_key and api_secret");
        }
        return unsigned.signedBy(key.path("api_key").asString(), key.path("api_secret").asString());
    }
}
