package io.bourse.gateway.transport.identity;

import io.bourse.gateway.business.users.AuditLog;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.RequestErrors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Map;
import java.util.function.Supplier;

/**
 * Writes an entry to the audit log before accounts or the exchange are changed, and adds the outcome afterwards. Without an
 * entry the change is refused.
 */
public final class Audit {
    private static final Logger LOG = LoggerFactory.getLogger(Audit.class);

    private final AuditLog log;

    /** Creates an audit that writes to the log. */
    public Audit(final AuditLog log) {
        this.log = log;
    }

    /**
     * A request to be audited.
     *
     * @param actor    caller
     * @param action   method and path
     * @param subject  user or object that is changed; null for none
     * @param request  its fields, without secrets
     */
    public record Demand(AuditLog.Actor actor, String action, String subject, Map<String, ?> request) {
    }

    /**
     * Executes a request between its two entries.
     *
     * @param before filled by the request with the previous values
     */
    public <T> T around(final Demand demand, final Map<String, Object> before, final Supplier<T> work) {
        final long entryId = log.begin(demand.actor, demand.action, demand.subject, Json.text(demand.request));
        try {
            final T response = work.get();
            end(entryId, "OK", before);
            return response;
        } catch (final RuntimeException failure) {
            end(entryId, RequestErrors.of(failure).code().name(), before);
            throw failure;
        }
    }

    private void end(final long entryId, final String outcome, final Map<String, Object> before) {
        try {
            log.end(entryId, outcome, before.isEmpty() ? null : Json.text(before));
        } catch (final RuntimeException failure) {
            LOG.error("the outcome {} of audit entry {} could not be written: {}", outcome, entryId, failure.toString());
        }
    }
}
