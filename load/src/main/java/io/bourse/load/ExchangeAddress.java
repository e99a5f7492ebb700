package io.bourse.load;

import io.bourse.client.AeronConnection;
import io.bourse.client.cluster.ClusterAgent;
import io.bourse.client.cluster.ClusterAgentConfiguration;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.rest.RestClient;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.ClusterKey;
import io.bourse.config.Principal;
import io.bourse.config.PrincipalKey;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;

/** Addresses of the exchange that runs on a data folder, read from its {@code run.json}. */
public record ExchangeAddress(Path dataFolder, JsonNode json) {
    private static final String RUN_FILE = "run.json";
    private static final long REQUEST_DEADLINE_NS = TimeUnit.SECONDS.toNanos(60);

    public interface Work<T> {
        T with(ClusterRequests requests) throws IOException, InterruptedException;
    }

    /**
     * Reads the addresses.
     *
     * @throws LoadException if no exchange is running on the folder
     */
    public static ExchangeAddress of(final Path dataFolder) throws IOException {
        final Path file = dataFolder.resolve(RUN_FILE);
        if (!Files.isReadable(file)) {
            throw new LoadException("no exchange runs on " + dataFolder + " (there is no " + file +
                "); start one with ./bourse up --data " + dataFolder);
        }
        return new ExchangeAddress(dataFolder, RestClient.JSON.readTree(file.toFile()));
    }

    ClusterEndpoints cluster() {
        return new ClusterEndpoints(json.path("clusterHosts").valueStream().map(JsonNode::asString).toList(),
            json.path("clusterPortBase").asInt());
    }

    PrincipalKey key(final int gatewayId) {
        return ClusterKey.read(dataFolder.resolve("secrets/cluster-key")).principal(Principal.GATEWAY.named(gatewayId));
    }

    /** Connects to the members for the time of some work. No other process may use the id. */
    public <T> T asGateway(final int gatewayId, final Work<T> work) throws IOException, InterruptedException {
        try (AeronConnection aeron = AeronConnection.connect(null, cluster());
            ClusterAgent agent = new ClusterAgent(
                new ClusterAgentConfiguration(gatewayId, key(gatewayId), cluster(), aeron, REQUEST_DEADLINE_NS))) {
            agent.start();
            return work.with(agent.requests());
        }
    }

    /** HTTP URL of the first gateway. */
    String httpUrl() {
        return text("httpUrl");
    }

    /** Binary protocol address of the first gateway, such as {@code 127.0.0.1:9080}. */
    public String binaryAddress() {
        return text("binaryAddress");
    }

    /** FIX address of the first gateway. */
    String fixAddress() {
        return text("fixAddress");
    }

    String redisUrl() {
        return text("redisUrl");
    }

    /** Opens a new connection to the PostgreSQL of the exchange. */
    public Connection connectToPostgres() throws IOException, SQLException {
        final JsonNode passwordFile = json.path("postgresPasswordFile");
        final String password = passwordFile.isString() ? Files.readString(Path.of(passwordFile.asString())).strip() : null;
        return DriverManager.getConnection(text("postgresUrl"), text("postgresUser"), password);
    }

    private String text(final String field) {
        final JsonNode value = json.path(field);
        if (!value.isString()) {
            throw new LoadException(dataFolder.resolve(RUN_FILE) + " does not contain " + field +
                "; it was written by another version");
        }
        return value.asString();
    }
}
