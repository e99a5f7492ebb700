package io.bourse.gateway.business.consent;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.PackedResult;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Result;
import io.bourse.accounts.data.Row;
import io.bourse.gateway.business.users.RefusedException;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.orders.IdempotencyIds;
import io.bourse.gateway.transport.identity.Principal;
import io.bourse.gateway.transport.identity.UserRequest;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Refusals;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.TradingCode;

import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/** Applies the strict controls to the requests of operators. While they are off, it lets every request pass. */
public final class StrictControls {
    private final Registry registry;

    /** What a request needs besides its sender. */
    enum Consent { SECOND_OPERATOR, SECOND_OPERATOR_OR_DELAY }

    public StrictControls(final Registry registry) {
        this.registry = registry;
    }

    /** Whether the caller is a service, whose key has this scope and no other. Only a command on a host creates such a key. */
    public static boolean isService(final Principal caller, final Users.Scope scope) {
        return caller.apiKey() != null && caller.scopes().equals(Set.of(scope));
    }

    public boolean areOn() {
        return registry.hasStrictControls();
    }

    /** Executes the command of an operator. If the members find that it loosens a control, it needs consent first. */
    public <C extends Command & Command.Controlled> PackedResult execute(final UserRequest call, final C command) {
        if (!areOn()) {
            return registry.execute(command);
        }
        try {
            return registry.execute(new Command.Strictly(command));
        } catch (final RefusedException refused) {
            if (refused.refusal() != Refusal.LOOSENS) {
                throw refused;
            }
        }
        if (command instanceof final Command.Agreeable rejection) {
            agree(call, Consent.SECOND_OPERATOR_OR_DELAY, rejection);
            return new PackedResult(0, 0, 0, 0).with(Result.Finishing.ENDED);
        }
        propose(call, opensWayOut(command) ? Consent.SECOND_OPERATOR : Consent.SECOND_OPERATOR_OR_DELAY);
        return registry.execute(command);
    }

    /** With these, one operator could take money after the delay, so a delay cannot stand in for the second one. */
    private static boolean opensWayOut(final Command.Controlled command) {
        return switch (command) {
            case final Command.SetLimit it -> it.approvalAbove() != null || it.depositApprovalAbove() != null;
            case final Command.SetControls _, final Command.SetBankTerms _, final Command.SetBank _ -> true;
            default -> false;
        };
    }

    /** Returns only if the request may be executed now. Otherwise it is stored as a proposal, and the caller gets an error. */
    void require(final UserRequest call, final Consent consent) {
        if (areOn()) {
            propose(call, consent);
        }
    }

    /** Guards a request that states what a chain shows, which an operator could invent. */
    public void requireWallet(final Principal caller) {
        if (!isService(caller, Users.Scope.CUSTODY) && areOn()) {
            throw Refusals.of(Refusal.WALLET_ONLY);
        }
    }

    /** Executes an action in one command with its approval, which it also needs without strict controls. */
    void agree(final UserRequest call, final Consent consent, final Command.Agreeable action) {
        send(call, consent, proposal -> new Command.Agree(proposal, action));
    }

    /** Returns only with consent, also without strict controls. */
    void propose(final UserRequest call, final Consent consent) {
        send(call, consent, proposal -> proposal);
    }

    private void send(
        final UserRequest call, final Consent consent,
        final Function<Command.Propose, Command.Returning<Result.Approval>> command) {
        final String request = call.asProposal();
        if (request.length() > Row.Proposal.REQUEST_LENGTH_MAX) {
            throw RequestCode.FIELD_TOO_LONG.error("The request is too long to wait for a second operator.");
        }
        final UUID id = IdempotencyIds.of("proposal", "", request);
        final Optional<Row.Proposal> first = registry.get(Row.Proposal.class, Index.PROPOSAL.path(id));
        final boolean mayWait = consent == Consent.SECOND_OPERATOR_OR_DELAY;
        final Result.Approval approval = Refusals.explain(Refusal.TOO_MANY, () -> TradingCode.LIMIT_REACHED.error(
            "Too many proposals are waiting; withdraw some with DELETE /api/v1/admin/proposals/{id}."),
            () -> registry.execute(command.apply(new Command.Propose(id, call.principal().user().userId(), request, mayWait))));
        if (approval == Result.Approval.SECOND_OPERATOR_NEEDED) {
            throw AccountCode.APPROVAL_NEEDED.error("This is now a proposal. It is executed when a second operator " +
                "sends the same request" + (mayWait ? ", or when you send it again " + Row.Proposal.DELAY.toHours() +
                " hours after the first time." : "."));
        }
        call.wasApprovedBy(first.map(Row.Proposal::proposedBy).stream().toList());
    }
}
