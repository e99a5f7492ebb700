package io.bourse.deploy.demo;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/**
 * The file with the keys of the operator, demo users and bot. Only its owner can read it. It is rewritten after each new
 * key, so that an interrupted start loses none.
 */
public final class DemoCredentials {
    /** Id and API key of a user. */
    public record Credential(String userId, String apiKey, String apiSecret) {
    }

    private static final String COMPLETE = "complete";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path file;
    private final ObjectNode users;

    private DemoCredentials(final Path file, final ObjectNode users) {
        this.file = file;
        this.users = users;
    }

    /**
     * Opens the file, or starts a new one.
     *
     * @throws IOException if the file exists and cannot be read
     */
    public static DemoCredentials open(final Path file) throws IOException {
        if (!Files.exists(file)) {
            return new DemoCredentials(file, JSON.createObjectNode());
        }
        try {
            return new DemoCredentials(file, JSON.readTree(Files.readString(file)).asObject());
        } catch (final JacksonException e) {
            throw new IOException(file + " is not a JSON object; move it away and start again", e);
        }
    }

    /** Credential of a demo user; empty if the user does not exist yet. */
    public Optional<Credential> of(final String name) {
        final JsonNode user = users.path(name);
        return user.isObject()
            ? Optional.of(new Credential(
                user.path("user_id").asString(), user.path("api_key").asString(), user.path("api_secret").asString()))
            : Optional.empty();
    }

    /** Stores the credential of a user. */
    public void put(final String name, final Credential credential) throws IOException {
        users.putObject(name).put("user_id", credential.userId())
            .put("api_key", credential.apiKey()).put("api_secret", credential.apiSecret());
        write();
    }

    /** Whether the demonstration setup has completed. */
    public boolean isComplete() {
        return users.path(COMPLETE).asBoolean();
    }

    /** Marks the demonstration setup as complete. */
    public void complete() throws IOException {
        users.put(COMPLETE, true);
        write();
    }

    private void write() throws IOException {
        final Path temporary = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(temporary);
        Files.createFile(temporary, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(temporary, users.toPrettyString() + "\n");
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
