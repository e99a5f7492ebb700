package io.bourse.deploy.local;

import io.bourse.client.ClusterOperator;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.RunFile;
import io.bourse.gateway.business.users.AuditLog;
import io.bourse.gateway.business.users.Registry;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/** Entries of the audit log for commands that run while the exchange of a data folder is down. Its next start writes them. */
public final class DeferredAudit {
    private static final ObjectMapper JSON = new ObjectMapper();

    private DeferredAudit() {
    }

    /** Notes a command that has succeeded. */
    public static void add(final DataFolder folder, final AuditLog.Actor actor, final String action, final ObjectNode request) {
        final Path file = folder.deferredAudit();
        final ObjectNode entry = JSON.createObjectNode().put("address", actor.address()).put("action", action)
            .set("request", request.put("time", Instant.now().toString()));
        try {
            DataFolder.writeAtomically(file, (Files.exists(file) ? Files.readString(file) : "") + entry + "\n", "rw-------");
        } catch (final IOException e) {
            throw new StartupException("cannot note the command for the audit log in " + file + ": " + e, e);
        }
    }

    static void write(final Settings settings) throws IOException {
        final Path file = settings.folder().deferredAudit();
        if (Files.notExists(file)) {
            return;
        }
        try (ClusterOperator members = RunFile.connect(settings.folder(), settings.endpoints())) {
            final AuditLog log = new AuditLog(Registry.of(members));
            for (final String line : Files.readAllLines(file)) {
                final JsonNode entry = JSON.readTree(line);
                final AuditLog.Actor actor = new AuditLog.Actor(null, null, entry.path("address").asString());
                log.end(log.begin(actor, entry.path("action").asString(), null, entry.path("request").toString()), "OK", null);
            }
        } catch (final IllegalStateException | JacksonException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
        Files.delete(file);
    }
}
