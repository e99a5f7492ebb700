package io.bourse.gateway.api.admin;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Hold;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Message.Clearance;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.gateway.api.rest.Done;
import io.bourse.gateway.api.rest.UserLookup;
import io.bourse.gateway.business.consent.StrictControls;
import io.bourse.gateway.business.custody.Verdict;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.Futures;
import io.bourse.gateway.trading.orders.IdempotencyIds;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrMissing;
import io.bourse.gateway.transport.request.OrNull;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.persistence.query.Overview;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.INSPECT;
import static io.bourse.gateway.transport.identity.Access.OPERATE;

/** The setting for strict controls, and everything that waits for a second operator. */
public final class ProposalResource {
    private static final String CONTROLS = "/api/v1/admin/controls";
    private static final String PROPOSALS = "/api/v1/admin/proposals";
    private static final int PAYMENTS_MAX = 1_000;
    private static final Pattern OF_WITHDRAWAL = Pattern.compile("POST /api/v1/admin/withdrawals/(\\d+)(/payment)?\\?.*");

    private final Catalogue catalogue;
    private final Overview overview;
    private final ReadYourWrites readYourWrites;
    private final Registry registry;
    private final StrictControls controls;
    private final Users users;
    private final Futures futures;

    /** What a proposal is about. */
    enum Kind { REQUEST, DEPOSIT, FEES, CORRECTION, WITHDRAWAL }

    public ProposalResource(
        final Catalogue catalogue, final Registry registry, final Overview overview, final ReadYourWrites readYourWrites,
        final StrictControls controls, final Users users, final Futures futures) {
        this.catalogue = catalogue;
        this.overview = overview;
        this.readYourWrites = readYourWrites;
        this.registry = registry;
        this.controls = controls;
        this.users = users;
        this.futures = futures;
    }

    public List<Route> routes() {
        return List.of(
            Route.get(CONTROLS, INSPECT, one(Controls.class, call -> new Controls(controls.areOn()))),
            Route.post(CONTROLS, OPERATE, one(Controls.class, this::set), Field.flag("is_strict")),
            Route.get(PROPOSALS, INSPECT, many(Listed.class, call -> list())),
            Route.delete(PROPOSALS + "/{id}", OPERATE, one(Done.class, this::retract)));
    }

    private Controls set(final HttpCall call) {
        final boolean isStrict = Boolean.parseBoolean(call.parameters().required("is_strict"));
        call.was("is_strict", controls.areOn());
        controls.execute(call, new Command.SetControls(isStrict));
        return new Controls(isStrict);
    }

    private Done retract(final HttpCall call) {
        final String id = call.parameters().required("id");
        if (!UserLookup.isUuid(id) || !registry.executeUnless(Refusal.UNKNOWN, new Command.Retract(UUID.fromString(id)))) {
            throw AccountCode.UNKNOWN_PROPOSAL.error("No proposal with this id is waiting.");
        }
        return new Done("Withdrew Proposal");
    }

    private List<Listed> list() {
        final ProposedPayments money = new ProposedPayments(catalogue, registry, users, futures);
        return Stream.of(requests(), payments(), corrections(), approvals()).flatMap(each -> each)
            .sorted(Comparator.comparingLong(Proposal::timestamp)).map(it -> listed(it, money)).toList();
    }

    private Listed listed(final Proposal it, final ProposedPayments money) {
        final String request = it.proposedRequest();
        final ProposedPayments.AffectedPosition position = money.position(request).orElse(null);
        return new Listed(position == null || position.isClosedBy(request) ? it : it.with(false, null),
            money.of(request).orElse(null), position, money.deficit(request).orElse(null),
            money.payers(request, overview).orElse(null));
    }

    private Stream<Proposal> requests() {
        return registry.list(Row.Proposal.class, Index.PROPOSAL.path()).stream()
            .map(it -> proposal(it.proposalId(), Kind.REQUEST, it.request(), it.proposedBy(), it.proposed(), it.due()))
            .map(this::withClearance);
    }

    /** No hold stops the rejection of a pending withdrawal, and a block does not stop the record of its payment. */
    private Proposal withClearance(final Proposal proposal) {
        final Matcher request = OF_WITHDRAWAL.matcher(proposal.proposedRequest());
        if (!request.matches()) {
            return proposal;
        }
        final long withdrawalId = Long.parseLong(request.group(1));
        final Clearance it = Verdict.clearances(registry, List.of(withdrawalId)).get(withdrawalId);
        if (it == null) {
            return proposal.with(false, null);
        }
        return request.group(2) == null || it.mayRecord() ? proposal :
            proposal.with(false,
                it.holds().stream().filter(hold -> hold != Hold.FROZEN).map(Hold::name).findFirst().orElse(null));
    }

    /** A deposit that a wallet has reported is no proposal of an operator. */
    private Stream<Proposal> payments() {
        return registry.list(Row.Payee.class, Index.PAYEE.path(), null, PAYMENTS_MAX).stream()
            .filter(payee -> registry.get(Row.Deposit.class, Index.DEPOSIT.path(payee.idempotencyId())).isEmpty())
            .flatMap(payee -> registry.list(Row.DepositApproval.class, Index.DEPOSIT_APPROVAL.path(payee.idempotencyId()))
                .stream().map(it -> proposal(it.idempotencyId(), payee.isOfFees() ? Kind.FEES : Kind.DEPOSIT,
                    request(payee, it.amount()), it.userId(), it.approved(), null).heldBy(hold(payee))));
    }

    /** The reason why the members would not credit a booking to its customer, or null. */
    private String hold(final Row.Payee payee) {
        if (payee.isOfFees() || Row.Booking.pathOf(payee.asset(), IdempotencyIds.plain(payee.reference())).isEmpty()) {
            return null;
        }
        return registry.standing(payee.toUserId()).flatMap(it -> Hold.ofCredit(it.isFrozen(), it.level())).map(Hold::name)
            .orElse(null);
    }

    /** The reason why the members would not accept an approval, or null. */
    private String hold(final Row.Target target) {
        final Verdict verdict = Verdict.of(registry, target.withdrawalId());
        return verdict.mayApprove() ? null : verdict.holdReason();
    }

    private String request(final Row.Payee payee, final long amount) {
        return "POST /api/v1/admin/users/" + payee.toUserId() + (payee.isOfFees() ? "/fees" : "/deposit") + Parameters.asQuery(
            Map.of("asset", payee.asset(), "quantity", quantity(payee.asset(), amount), "reference", payee.reference()));
    }

    private Stream<Proposal> corrections() {
        final List<Row.Correction> waiting =
            registry.list(Row.Correction.class, Index.CORRECTION.path()).stream().filter(it -> it.approved() == null).toList();
        if (waiting.isEmpty()) {
            return Stream.empty();
        }
        readYourWrites.awaitAll();
        final Map<Long, Overview.Person> people =
            overview.people(waiting.stream().map(Row.Correction::accountId).toList());
        return waiting.stream().map(it -> proposal(it.idempotencyId(), Kind.CORRECTION,
            "POST /api/v1/admin/users/" + people.get(it.accountId()).userId() + "/corrections" + Parameters.asQuery(Map.of(
                "direction", it.amount() > 0 ? "CREDIT" : "DEBIT", "asset", it.asset(), "reason", it.reason(),
                "quantity", quantity(it.asset(), Math.abs(it.amount())), "reference", it.reference())),
            it.proposedBy(), it.proposed(), null));
    }

    /** Only a withdrawal with a single approval can still be waiting. */
    private Stream<Proposal> approvals() {
        return registry.list(Row.Approval.class, Index.APPROVAL.path()).stream()
            .collect(Collectors.groupingBy(Row.Approval::idempotencyId)).values().stream()
            .filter(all -> all.size() < Row.Approval.NEEDED).map(List::getFirst)
            .flatMap(it -> registry.get(Row.Target.class, Index.TARGET.path(it.idempotencyId())).stream()
                .filter(target -> target.status() == Row.Target.State.PENDING && target.needsApproval())
                .map(target -> proposal(it.idempotencyId(), Kind.WITHDRAWAL,
                    "POST /api/v1/admin/approvals/" + target.withdrawalId(), it.userId(), it.approved(), null)
                    .heldBy(hold(target))));
    }

    private String quantity(final String asset, final long amount) {
        return catalogue.asset(asset).amountText(amount);
    }

    private static Proposal proposal(
        final UUID id, final Kind kind, final String request, final UUID operatorId, final Instant time, final Instant due) {
        return new Proposal(id.toString(), kind.name(), request, operatorId.toString(), time.toEpochMilli(),
            due == null ? null : due.toEpochMilli(), true, null);
    }

    record Listed(
        @JsonUnwrapped Proposal proposal, @OrMissing ProposedPayments.Payment payment,
        @OrMissing ProposedPayments.AffectedPosition affectedPosition, @OrMissing String deficit,
        @OrMissing ProposedPayments.AffectedCustomers affectedCustomers) {
    }

    record Controls(boolean isStrict) {
    }

    record Proposal(
        String proposalId, String proposalType, String proposedRequest, String proposedBy, long timestamp, @OrNull Long due,
        boolean mayApprove, @OrNull String holdReason) {

        Proposal heldBy(final String reason) {
            return with(reason == null, reason);
        }

        Proposal with(final boolean isAllowed, final String reason) {
            return new Proposal(proposalId, proposalType, proposedRequest, proposedBy, timestamp, due, isAllowed, reason);
        }
    }
}
