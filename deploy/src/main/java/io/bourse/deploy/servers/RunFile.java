package io.bourse.deploy.servers;

import io.bourse.client.ClusterOperator;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.Principal;
import io.bourse.config.PrincipalKey;
import io.bourse.deploy.config.ConfigOption;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.StartupException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;

/**
 * The file {@code run.json} of a data folder with the addresses of the running exchange. It is written when the exchange is
 * ready and removed when it stops.
 */
public final class RunFile {
    private static final ObjectMapper JSON = new ObjectMapper();

    private RunFile() {
    }

    public static void write(final Settings settings, final ServerAddresses servers, final String mode) {
        final ObjectNode json = JSON.createObjectNode();
        settings.clusterHosts().forEach(json.putArray("clusterHosts")::add);
        json.put("clusterPortBase", settings.clusterPortBase())
            .put("httpUrl", settings.httpUrl())
            .put("operatorUrl", settings.operatorUrl())
            .put("binaryAddress", settings.binaryAddress(1))
            .put("fixAddress", settings.fixAddress(1))
            .put("postgresUrl", servers.postgresUrl())
            .put("postgresUser", PostgresServer.USER)
            .put("postgresPasswordFile", new Secrets(settings.folder().secrets()).postgresPasswordFile().toString())
            .put("redisUrl", servers.redisUrlWithPassword(new Secrets(settings.folder().secrets())))
            .put("credentialsFile", settings.folder().credentials().toString())
            .put("adminKeyFile", new Secrets(settings.folder().secrets()).principalKeyFile(Principal.ADMIN.named(1)).toString())
            .put("mode", mode)
            .put("pid", ProcessHandle.current().pid());
        try {
            DataFolder.writeAtomically(settings.folder().runFile(), json.toPrettyString() + "\n", "rw-------");
        } catch (final IOException e) {
            throw new StartupException("cannot write " + settings.folder().runFile() + ": " + e, e);
        }
    }

    public static Optional<JsonNode> read(final DataFolder folder) {
        try {
            return Optional.of(JSON.readTree(Files.readString(folder.runFile())));
        } catch (final IOException | JacksonException e) {
            return Optional.empty();
        }
    }

    /** Throws {@link StartupException} if no exchange runs on the folder. */
    public static JsonNode require(final DataFolder folder) {
        return read(folder).orElseThrow(() -> new StartupException(
            "no exchange runs on " + folder.root() + "; start one with ./bourse up --data " + folder.root()));
    }

    public static List<String> clusterHosts(final JsonNode run) {
        return run.path("clusterHosts").valueStream().map(JsonNode::asString).toList();
    }

    /** Opens a connection to the members of the exchange that a command is for. The caller must close it. */
    public static ClusterOperator connect(final TargetOption target) {
        return target.host().map(host -> ConfigOption.connect(ConfigOption.operator(host)))
            .orElseGet(() -> connect(target.folder()));
    }

    /** The same for an exchange on this machine. */
    public static ClusterOperator connect(final DataFolder folder) {
        final JsonNode run = require(folder);
        return connect(folder, new ClusterEndpoints(clusterHosts(run), run.path("clusterPortBase").asInt()));
    }

    /** The same for an exchange on this machine that may not be ready yet. */
    public static ClusterOperator connect(final DataFolder folder, final ClusterEndpoints endpoints) {
        return ClusterOperator.connect(endpoints,
            PrincipalKey.read(new Secrets(folder.secrets()).principalKeyFile(Principal.ADMIN.named(1)),
                Principal.ADMIN.prefix()));
    }

    public static void delete(final DataFolder folder) {
        try {
            Files.deleteIfExists(folder.runFile());
        } catch (final IOException e) {
            throw new StartupException("cannot remove " + folder.runFile() + ": " + e, e);
        }
    }
}
