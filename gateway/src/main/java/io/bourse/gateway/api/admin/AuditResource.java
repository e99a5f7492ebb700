package io.bourse.gateway.api.admin;

import com.fasterxml.jackson.annotation.JsonRawValue;
import io.bourse.accounts.data.Row;
import io.bourse.gateway.api.rest.OrdersResource;
import io.bourse.gateway.api.rest.UserLookup;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrMissing;
import io.bourse.gateway.transport.request.OrNull;
import io.bourse.persistence.query.AuditSearch;
import io.bourse.persistence.query.Overview;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.identity.Access.INSPECT;

/** The audit log, for operators. */
public final class AuditResource {
    private static final int ENTRIES = 100;
    private static final Pattern OF_WITHDRAWAL = Pattern.compile(AuditSearch.OF_WITHDRAWAL);

    private final Overview overview;
    private final ReadYourWrites readYourWrites;

    public AuditResource(final Overview overview, final ReadYourWrites readYourWrites) {
        this.overview = overview;
        this.readYourWrites = readYourWrites;
    }

    public List<Route> routes() {
        // The name is not user_id, which identifies the caller.
        return List.of(Route.get("/api/v1/admin/audit", INSPECT, many(Entry.class, this::entries), Field.text("actor"),
            Field.text("subject"), Field.text("search"), Field.id("before"), Field.integer("limit")));
    }

    private List<Entry> entries(final HttpCall call) {
        final UUID actor = call.parameters().text("actor") == null ? null : UserLookup.id(call.parameters().text("actor"));
        final long before = OrdersResource.id(call, "before", Long.MAX_VALUE);
        final int limit = call.parameters().count("limit", ENTRIES, Overview.ENTRIES_MAX);
        readYourWrites.awaitAll();
        final List<Overview.Audited> rows =
            overview.audit(before, actor, call.parameters().text("subject"), call.parameters().text("search"), limit);
        final Map<UUID, String> names = overview.usernames(rows.stream().map(Overview.Audited::entry)
            .flatMap(entry -> Stream.of(entry.userId(), subjectId(entry))).filter(Objects::nonNull).distinct().toList());
        final Map<Long, Overview.Person> owners = overview.ownersOfWithdrawals(
            rows.stream().map(row -> withdrawalId(row.entry())).filter(id -> id > 0).toList());
        return rows.stream().map(row -> text(row, names, owners.get(withdrawalId(row.entry())))).toList();
    }

    /** 0 for an entry about something else. */
    private static long withdrawalId(final Row.AuditEntry entry) {
        final boolean isOfWithdrawal = OF_WITHDRAWAL.matcher(entry.action()).find() && entry.subject().matches("[0-9]{1,18}");
        return isOfWithdrawal ? Long.parseLong(entry.subject()) : 0;
    }

    private static UUID subjectId(final Row.AuditEntry entry) {
        return Optional.ofNullable(entry.subject()).filter(UserLookup::isUuid).map(UUID::fromString).orElse(null);
    }

    private static Entry text(final Overview.Audited audited, final Map<UUID, String> names, final Overview.Person owner) {
        final Row.AuditEntry entry = audited.entry();
        final Row.AuditOutcome end = audited.outcome();
        return new Entry(Long.toString(entry.entryId()), entry.time().toEpochMilli(), Objects.toString(entry.userId(), null),
            entry.apiKey(), entry.address(), entry.action(), entry.subject(), entry.request(),
            end == null ? null : end.outcome(), end == null ? null : end.before(), names.get(entry.userId()),
            owner == null ? names.get(subjectId(entry)) : owner.username());
    }

    /** {@code request} and {@code before} are JSON. */
    record Entry(
        String entryId, long timestamp, @OrNull String actor, @OrNull String apiKey, String address, String action,
        @OrNull String subject, @JsonRawValue String request, @OrNull String outcome, @OrNull @JsonRawValue String before,
        @OrMissing String actorName, @OrMissing String subjectName) {
    }
}
