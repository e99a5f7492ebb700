package io.bourse.gateway.http.v1;

import io.bourse.gateway.http.AnswerSchema;
import io.bourse.gateway.http.Field;
import io.bourse.gateway.http.HttpAnswer;
import io.bourse.gateway.http.HttpCall;
import io.bourse.gateway.http.HttpError;
import io.bourse.gateway.http.HttpErrors;
import io.bourse.gateway.http.Json;
import io.bourse.gateway.http.Route;
import io.bourse.persistence.PendingWithdrawals;
import io.bourse.schema.ResultCode;

import java.util.List;
import java.util.UUID;

import static io.bourse.gateway.http.Route.Access.OPERATE;

/** Approvals of large withdrawals by two operators. Custodians see a withdrawal only after both. */
final class ApprovalResource {
    private static final String PATH = "/api/v1/admin/approvals";

    private final Services services;

    ApprovalResource(final Services services) {
        this.services = services;
    }

    List<Route> routes() {
        return List.of(
            Route.get(PATH, OPERATE, call -> CustodyResource.pending(services, call, true), Field.id("after"),
                Field.integer("limit")).answering(CustodyResource.WITHDRAWAL.as(AnswerSchema.Form.LIST)),
            Route.post(PATH + "/{id}", OPERATE, this::approve).optionalBody()
                .answering(AnswerSchema.of("status", "withdrawal_id", "approved_by[]")));
    }

    private HttpAnswer approve(final HttpCall call) {
        final long id = CustodyResource.withdrawalId(call);
        final UUID operator = call.principal().user().userId();
        final List<UUID> operators = services.users().pendingWithdrawals().approve(id, operator)
            .orElseThrow(() -> HttpErrors.of(ResultCode.UNKNOWN_WITHDRAWAL));
        if (!operators.contains(operator)) {
            throw HttpError.conflict("NO_APPROVAL_NEEDED",
                "This withdrawal needs no approval, or the caller is its owner and cannot approve it.");
        }
        auditOthers(call, operators);
        return HttpAnswer.ok(Json.object(
            "status", operators.size() < PendingWithdrawals.APPROVALS ? "Waits for Another Approval" : "Approved Withdrawal",
            "withdrawal_id", Long.toString(id), "approved_by", operators.stream().map(UUID::toString).toList()));
    }

    /** Lets the audit entry of the second approval name both operators. */
    static void auditOthers(final HttpCall call, final List<UUID> operators) {
        final UUID caller = call.principal().user().userId();
        call.was("approved_by", operators.stream().filter(each -> !each.equals(caller)).map(UUID::toString).toList());
    }
}
