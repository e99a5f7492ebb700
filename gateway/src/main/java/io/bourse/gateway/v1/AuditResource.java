package io.bourse.gateway.v1;

import io.bourse.accounts.data.Row;
import io.bourse.gateway.core.ReadYourWrites;
import io.bourse.gateway.core.Services;
import io.bourse.gateway.http.AnswerSchema;
import io.bourse.gateway.http.HttpAnswer;
import io.bourse.gateway.http.HttpCall;
import io.bourse.gateway.http.Route;
import io.bourse.gateway.request.Field;
import io.bourse.gateway.request.Json;
import io.bourse.persistence.query.Overview;

import java.util.List;
import java.util.UUID;

import static io.bourse.gateway.identity.Access.INSPECT;

/** The audit log, for operators. */
final class AuditResource {
    private static final int ENTRIES = 100;

    private final Services services;

    AuditResource(final Services services) {
        this.services = services;
    }

    List<Route> routes() {
        // The name is not user_id, which identifies the caller.
        return List.of(Route.get("/api/v1/admin/audit", INSPECT, this::entries, Field.text("actor"), Field.text("subject"),
            Field.id("before"), Field.integer("limit")).answering(AnswerSchema.listOf("entry_id", "timestamp", "address",
            "action", "request").optional("actor", "api_key", "subject", "outcome", "before")));
    }

    private HttpAnswer entries(final HttpCall call) {
        final UUID actor = call.parameters().text("actor") == null ? null : UserLookup.id(call.parameters().text("actor"));
        final long before = OrdersResource.id(call, "before", Long.MAX_VALUE);
        final int limit = call.parameters().count("limit", ENTRIES, Overview.ENTRIES_MAX);
        ReadYourWrites.awaitAll(services);
        return HttpAnswer.ok(services.overview()
            .audit(before, actor, call.parameters().text("subject"), limit).stream().map(AuditResource::text).toList());
    }

    private static Object text(final Overview.Audited audited) {
        final Row.AuditEntry entry = audited.entry();
        final Row.AuditOutcome end = audited.outcome();
        return Json.object(
            "entry_id", Long.toString(entry.entryId()), "timestamp", entry.time().toEpochMilli(),
            "actor", entry.userId() == null ? null : entry.userId().toString(),
            "api_key", entry.apiKey(), "address", entry.address(), "action", entry.action(),
            "subject", entry.subject(), "request", Json.raw(entry.request()), "outcome", end == null ? null : end.outcome(),
            "before", end == null || end.before() == null ? null : Json.raw(end.before()));
    }
}
