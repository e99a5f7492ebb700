package io.bourse.gateway.api.admin;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.api.rest.FundsResource;
import io.bourse.gateway.api.rest.OrdersResource;
import io.bourse.gateway.api.rest.UserLookup;
import io.bourse.gateway.business.custody.AssetTerms;
import io.bourse.gateway.business.custody.Custody;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.IdempotencyIds;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrMissing;
import io.bourse.persistence.query.Overview;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.INSPECT;
import static io.bourse.gateway.transport.identity.Access.OPERATE;

/** Credits and debits that mend a mistake. Each has a reason and needs two operators. */
public final class CorrectionResource {
    private static final int REASON_LENGTH_MAX = 200;
    private static final int ROWS = 100;
    private static final int ROWS_MAX = 1_000;

    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final Registry registry;
    private final Users users;
    private final Overview overview;
    private final ReadYourWrites readYourWrites;

    public CorrectionResource(
        final ClusterRequests cluster, final Catalogue catalogue, final Registry registry, final Users users,
        final Overview overview, final ReadYourWrites readYourWrites) {
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.registry = registry;
        this.users = users;
        this.overview = overview;
        this.readYourWrites = readYourWrites;
    }

    public List<Route> routes() {
        return List.of(
            Route.post("/api/v1/admin/users/{id}/corrections", OPERATE, one(Correction.class, this::correct),
            Field.text("direction"),
                Field.text("asset"), Field.decimal("quantity"), Field.text("reason"), Field.id("reference"))
                .failing("Failed to Correct"),
            Route.get("/api/v1/admin/corrections", INSPECT, many(Correction.class, this::list), Field.id("before"),
                Field.integer("limit")));
    }

    private Correction correct(final HttpCall call) {
        final String reference = CustodyResource.reference(call);
        final String reason = call.parameters().required("reason").strip();
        if (reason.isEmpty() || reason.length() > REASON_LENGTH_MAX) {
            throw AccountCode.BAD_REASON.error("The reason must have 1 to " + REASON_LENGTH_MAX + " characters.");
        }
        final int sign = switch (call.parameters().required("direction").toUpperCase(Locale.ROOT)) {
            case "CREDIT" -> 1;
            case "DEBIT" -> -1;
            default -> throw AccountCode.BAD_DIRECTION.error("The direction must be CREDIT or DEBIT.");
        };
        final Asset asset = catalogue.asset(call.parameters().required("asset"));
        final Users.User user = UserLookup.byId(users, UserLookup.id(call.parameters().required("id")));
        final UUID userId = user.userId();
        final UUID id = IdempotencyIds.of("correction", "", IdempotencyIds.plain(reference));
        final Command command = new Command.Correct(id, userId, asset.assetId(), sign * FundsResource.amount(call, asset),
            reason, reference, call.principal().user().userId());
        new AssetTerms(cluster, registry, asset).credit(() -> registry.execute(command));
        final Row.Correction correction = registry.get(Row.Correction.class, Index.CORRECTION.path(id)).orElseThrow();
        call.wasApprovedBy(List.of(correction.proposedBy()));
        return text(userId, user.username(), correction);
    }

    private List<Correction> list(final HttpCall call) {
        final Instant before = Custody.time(OrdersResource.id(call, "before", Long.MAX_VALUE));
        final int limit = call.parameters().count("limit", ROWS, ROWS_MAX);
        readYourWrites.awaitAll();
        final List<Map.Entry<UUID, Row.Correction>> rows = overview.corrections(before, limit);
        final Map<UUID, String> names = overview.usernames(rows.stream().map(Map.Entry::getKey).toList());
        // A proposal that has expired does not keep its asset from being removed.
        return rows.stream()
            .filter(each -> each.getValue().approved() != null ||
                catalogue.findAsset(each.getValue().asset()).isPresent())
            .map(each -> text(each.getKey(), names.get(each.getKey()), each.getValue())).toList();
    }

    private Correction text(final UUID userId, final String username, final Row.Correction it) {
        final String waiting =
            it.expires() != null && it.expires().isBefore(Instant.now()) ? "Expired" : "Waits for Another Approval";
        return new Correction(it.approved() == null ? waiting : "Corrected", userId.toString(),
            it.amount() > 0 ? "CREDIT" : "DEBIT", it.asset(),
            catalogue.asset(it.asset()).amountText(Math.abs(it.amount())), it.reason(), it.reference(),
            Stream.concat(Stream.of(it.proposedBy()), Stream.ofNullable(it.approvedBy())).map(UUID::toString).toList(),
            it.proposed().toEpochMilli(), username);
    }

    record Correction(
        String status, String userId, String direction, String asset, String quantity, String reason, String reference,
        List<String> approvedBy, long timestamp, @OrMissing String username) {
    }
}
