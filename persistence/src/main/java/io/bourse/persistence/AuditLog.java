package io.bourse.persistence;

import org.jooq.DSLContext;
import org.jooq.JSONB;
import org.jooq.impl.DSL;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import static io.bourse.persistence.jooq.Tables.AUDIT_LOG;
import static io.bourse.persistence.jooq.Tables.AUDIT_OUTCOMES;

/**
 * Log of the actions of operators and users on accounts and on the exchange: who, from where, and the previous state. An
 * entry is written before the request is executed, its outcome afterwards. The database rejects updates of both.
 */
public final class AuditLog {
    /** Maximum number of entries per call. */
    public static final int LIMIT_MAX = 1_000;

    private final DSLContext dsl;

    AuditLog(final DSLContext dsl) {
        this.dsl = dsl;
    }

    /** The log of a database, without a pool of connections. */
    public static AuditLog of(final Postgres postgres) {
        return new AuditLog(postgres.dsl("bourse-audit"));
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
     * An entry. {@code request} and {@code before} are JSON and may be null; {@code outcome} is null if unknown.
     *
     * @param subject the user, account or object concerned
     */
    public record Entry(
        long entryId, Instant time, Actor actor, String action, String subject, String request, String outcome,
        String before) {
    }

    /**
     * Records a request and returns the id of the entry. Throws if the database does not answer; the request must not be
     * executed then.
     */
    public long begin(final Actor actor, final String action, final String subject, final String request) {
        return dsl.insertInto(AUDIT_LOG)
            .set(AUDIT_LOG.USER_ID, actor.userId)
            .set(AUDIT_LOG.API_KEY, actor.apiKey)
            .set(AUDIT_LOG.ADDRESS, actor.address)
            .set(AUDIT_LOG.ACTION, action)
            .set(AUDIT_LOG.SUBJECT, subject)
            .set(AUDIT_LOG.REQUEST, JSONB.valueOf(request))
            .returning(AUDIT_LOG.ENTRY_ID).fetchSingle().getEntryId();
    }

    /** Records the outcome, OK or an error code, and the previous state as JSON or null. */
    public void end(final long entryId, final String outcome, final String before) {
        dsl.insertInto(AUDIT_OUTCOMES)
            .set(AUDIT_OUTCOMES.ENTRY_ID, entryId)
            .set(AUDIT_OUTCOMES.OUTCOME, outcome)
            .set(AUDIT_OUTCOMES.BEFORE, before == null ? null : JSONB.valueOf(before))
            .execute();
    }

    /**
     * Returns entries, newest first.
     *
     * @param beforeEntryId Long.MAX_VALUE to begin with the newest
     * @param userId        originator; null for all
     * @param subject       subject; null for all
     * @param limit         maximum number of entries, up to {@link #LIMIT_MAX}
     */
    public List<Entry> entries(final long beforeEntryId, final UUID userId, final String subject, final int limit) {
        return dsl.select().from(AUDIT_LOG)
            .leftJoin(AUDIT_OUTCOMES).on(AUDIT_OUTCOMES.ENTRY_ID.eq(AUDIT_LOG.ENTRY_ID))
            .where(AUDIT_LOG.ENTRY_ID.lt(beforeEntryId))
            .and(userId == null ? DSL.noCondition() : AUDIT_LOG.USER_ID.eq(userId))
            .and(subject == null ? DSL.noCondition() : AUDIT_LOG.SUBJECT.eq(subject))
            .orderBy(AUDIT_LOG.ENTRY_ID.desc())
            .limit(Math.clamp(limit, 0, LIMIT_MAX))
            .fetch(row -> new Entry(row.get(AUDIT_LOG.ENTRY_ID), row.get(AUDIT_LOG.TIME).toInstant(),
                new Actor(row.get(AUDIT_LOG.USER_ID), row.get(AUDIT_LOG.API_KEY), row.get(AUDIT_LOG.ADDRESS)),
                row.get(AUDIT_LOG.ACTION), row.get(AUDIT_LOG.SUBJECT), text(row.get(AUDIT_LOG.REQUEST)),
                row.get(AUDIT_OUTCOMES.OUTCOME), text(row.get(AUDIT_OUTCOMES.BEFORE))));
    }

    private static String text(final JSONB json) {
        return json == null ? null : json.data();
    }
}
