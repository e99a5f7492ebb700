package io.bourse.gateway.business.users;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Row;
import tools.jackson.databind.node.JsonNodeFactory;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * Log of the actions of operators and users on accounts and on the exchange: who, from where, and the previous state. An
 * entry is written before the request is executed, its outcome afterwards.
 */
public final class AuditLog {
    /** Longest JSON of a request or of previous values, in bytes. Of a longer one the beginning is kept. */
    private static final int JSON_LENGTH_MAX = 5_000;
    /** Characters that are kept of a text that is too long. Each takes at most six bytes in JSON. */
    private static final int KEPT_LENGTH = 800;
    /** The history has an index of subjects, which takes no longer ones. */
    private static final int SUBJECT_LENGTH_MAX = 256;

    private final Registry registry;

    /** Creates the log. Calls block and fail like those of the registry. */
    public AuditLog(final Registry registry) {
        this.registry = registry;
    }

    /**
     * The originator of a request.
     *
     * @param userId  null if unknown
     * @param apiKey  null if the request was made in a session
     * @param address of the client
     */
    public record Actor(UUID userId, String apiKey, String address) {
    }

    /**
     * Records a request and returns the id of the entry. If this throws, the request must not be executed.
     *
     * @param subject the user, account or object concerned; null for none
     * @param request JSON
     */
    public long begin(final Actor actor, final String action, final String subject, final String request) {
        return registry.execute(new Command.BeginAudit(
            actor.userId, actor.apiKey, actor.address, action, subject(subject), json(request))).id();
    }

    /** Records the outcome, OK or an error code, and the previous state as JSON or null. */
    public void end(final long entryId, final String outcome, final String before) {
        registry.execute(new Command.EndAudit(entryId, outcome, json(before)));
    }

    /** A row that fits into a command. Only those of the audit log have no other limit. */
    static Row shortened(final Row row) {
        return switch (row) {
            case final Row.AuditEntry it -> new Row.AuditEntry(it.entryId(), it.time(), it.userId(), it.apiKey(), it.address(),
                it.action(), subject(it.subject()), json(it.request()));
            case final Row.AuditOutcome it -> new Row.AuditOutcome(it.entryId(), it.time(), it.outcome(), json(it.before()));
            default -> row;
        };
    }

    private static String subject(final String text) {
        return text == null ? null : text.substring(0, Math.min(text.length(), SUBJECT_LENGTH_MAX));
    }

    private static String json(final String text) {
        return text == null || text.getBytes(StandardCharsets.UTF_8).length <= JSON_LENGTH_MAX ? text
            : JsonNodeFactory.instance.objectNode().put("beginning", text.substring(0, KEPT_LENGTH)).toString();
    }
}
