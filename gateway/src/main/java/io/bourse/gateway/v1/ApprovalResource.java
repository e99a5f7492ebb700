package io.bourse.gateway.v1;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Row;
import io.bourse.gateway.core.Services;
import io.bourse.gateway.http.HttpCall;
import io.bourse.gateway.http.Route;
import io.bourse.gateway.request.Field;
import io.bourse.gateway.v1.CustodyResource.Withdrawal;

import java.util.Comparator;
import java.util.List;
import java.util.UUID;

import static io.bourse.gateway.http.Answering.many;
import static io.bourse.gateway.http.Answering.one;
import static io.bourse.gateway.identity.Access.OPERATE;

/** Approvals of large withdrawals by two operators. Custodians see a withdrawal only after both. */
final class ApprovalResource {
    private static final String PATH = "/api/v1/admin/approvals";

    private final Services services;

    ApprovalResource(final Services services) {
        this.services = services;
    }

    List<Route> routes() {
        return List.of(
            Route.get(PATH, OPERATE, many(Withdrawal.class, call -> CustodyResource.pending(services, call, true)),
                Field.id("after"), Field.integer("limit")),
            Route.post(PATH + "/{id}", OPERATE, one(Approved.class, this::approve)).optionalBody());
    }

    private Approved approve(final HttpCall call) {
        final long id = CustodyResource.withdrawalId(call);
        final List<Row.Target> targets = services.registry().list(Row.Target.class, Index.TARGET_BY_WITHDRAWAL.path(id));
        services.registry().execute(new Command.Approve(id, call.principal().user().userId()));
        final List<UUID> operators = targets.stream()
            .flatMap(target -> services.registry().list(Row.Approval.class, Index.APPROVAL.path(target.idempotencyId())).stream())
            .sorted(Comparator.comparing(Row.Approval::approved)).map(Row::userId).toList();
        auditOthers(call, operators);
        final boolean waits = services.registry().list(Row.Target.class, Index.TARGET_BY_WITHDRAWAL.path(id)).stream()
            .anyMatch(Row.Target::needsApproval);
        return new Approved(waits ? "Waits for Another Approval" : "Approved Withdrawal",
            Long.toString(id), operators.stream().map(UUID::toString).toList());
    }

    /** Lets the audit entry of the second approval name both operators. */
    static void auditOthers(final HttpCall call, final List<UUID> operators) {
        final UUID caller = call.principal().user().userId();
        call.was("approved_by", operators.stream().filter(each -> !each.equals(caller)).map(UUID::toString).toList());
    }

    record Approved(String status, String withdrawalId, List<String> approvedBy) {
    }
}
