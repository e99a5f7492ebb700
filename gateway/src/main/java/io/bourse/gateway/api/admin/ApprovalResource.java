package io.bourse.gateway.api.admin;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Row;
import io.bourse.gateway.api.rest.NetworkResource;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.persistence.query.History;

import java.util.Comparator;
import java.util.List;
import java.util.UUID;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.OPERATE;

/** Approvals of large withdrawals by two operators. Custodians see a withdrawal only after both. */
public final class ApprovalResource {
    private static final String PATH = "/api/v1/admin/approvals";

    private final Catalogue catalogue;
    private final Registry registry;
    private final History history;
    private final ReadYourWrites readYourWrites;

    public ApprovalResource(
        final Catalogue catalogue, final Registry registry, final History history, final ReadYourWrites readYourWrites) {
        this.catalogue = catalogue;
        this.registry = registry;
        this.history = history;
        this.readYourWrites = readYourWrites;
    }

    public List<Route> routes() {
        return List.of(
            Route.get(PATH, OPERATE, many(CustodyResource.Pending.class,
                call -> CustodyResource.pending(catalogue, registry, history, readYourWrites, call, true)),
                Field.id("after"), Field.integer("limit")),
            Route.post(PATH + "/{id}", OPERATE, one(Approved.class, this::approve)).optionalBody());
    }

    private Approved approve(final HttpCall call) {
        final long id = NetworkResource.withdrawalId(call);
        final List<Row.Target> targets = registry.list(Row.Target.class, Index.TARGET_BY_WITHDRAWAL.path(id));
        registry.execute(new Command.Approve(id, call.principal().user().userId()));
        final List<UUID> operators = targets.stream()
            .flatMap(target -> registry.list(Row.Approval.class, Index.APPROVAL.path(target.idempotencyId())).stream())
            .sorted(Comparator.comparing(Row.Approval::approved)).map(Row::userId).toList();
        call.wasApprovedBy(operators);
        final boolean waits = registry.list(Row.Target.class, Index.TARGET_BY_WITHDRAWAL.path(id)).stream()
            .anyMatch(Row.Target::needsApproval);
        return new Approved(waits ? "Waits for Another Approval" : "Approved Withdrawal",
            Long.toString(id), operators.stream().map(UUID::toString).toList());
    }

    record Approved(String status, String withdrawalId, List<String> approvedBy) {
    }
}
