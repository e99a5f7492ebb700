package io.bourse.gateway.business.consent;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Command.Block.Kind;
import io.bourse.client.Instrument;
import io.bourse.gateway.transport.identity.UserRequest;
import io.bourse.schema.InstrumentState;

import static io.bourse.gateway.business.consent.StrictControls.Consent.SECOND_OPERATOR;
import static io.bourse.gateway.business.consent.StrictControls.Consent.SECOND_OPERATOR_OR_DELAY;

/**
 * The consent that each operation needs, as docs/operate/custody.md lists it. A method returns only if the operation may be
 * executed. For limits, levels and payments, the members decide instead; see {@link StrictControls#execute}.
 */
public final class Consents {
    /** A higher fee, like a rebate, could move the money of customers to an accomplice of the operator. */
    private static final int USUAL_FEE_PPM_MAX = 10_000;

    private final StrictControls controls;

    public Consents(final StrictControls controls) {
        this.controls = controls;
    }

    public void resetPassword(final UserRequest call) {
        controls.require(call, SECOND_OPERATOR);
    }

    /**
     * Only a block that becomes weaker needs consent. An operator who blocks trading may not know of a full block that another
     * one has just set, so replacing that needs consent also without strict controls.
     */
    public void changeBlock(final UserRequest call, final Kind present, final Kind next) {
        if (next == Kind.NONE && present != Kind.NONE) {
            controls.require(call, SECOND_OPERATOR_OR_DELAY);
        } else if (next == Kind.TRADING && present == Kind.FROZEN) {
            controls.propose(call, SECOND_OPERATOR_OR_DELAY);
        }
    }

    /** It passes a block, so it needs consent also without strict controls. */
    public void recordPayment(final UserRequest call, final Command.RecordPayment payment) {
        controls.agree(call, SECOND_OPERATOR_OR_DELAY, payment);
    }

    /** A halt must be possible at once. A delisting settles positions, and an auction trades without a band or liquidations. */
    public void changeState(final UserRequest call, final Instrument instrument, final InstrumentState state) {
        if (instrument.isPerpetual() && state == InstrumentState.DELISTED) {
            delistPerpetual(call);
        } else if (instrument.isPerpetual() && state == InstrumentState.AUCTION) {
            changePerpetual(call);
        }
    }

    /** Any rule of a perpetual can keep makers from quoting or holders from closing while liquidation goes on. */
    public void changeRules(final UserRequest call, final Instrument instrument, final long makerFeePpm, final long takerFeePpm) {
        if (instrument.isPerpetual() || makerFeePpm < 0 || Math.max(makerFeePpm, takerFeePpm) > USUAL_FEE_PPM_MAX) {
            controls.require(call, SECOND_OPERATOR_OR_DELAY);
        }
    }

    /** The deficit of one perpetual holds the transfers of all that share its asset. */
    public void listPerpetual(final UserRequest call) {
        controls.require(call, SECOND_OPERATOR_OR_DELAY);
    }

    /** Covers its terms, its restrictions and the limit of a customer. */
    public void changePerpetual(final UserRequest call) {
        controls.require(call, SECOND_OPERATOR_OR_DELAY);
    }

    /** Also covers the cancellation of a scheduled delisting. */
    public void delistPerpetual(final UserRequest call) {
        controls.require(call, SECOND_OPERATOR);
    }

    public void closePosition(final UserRequest call) {
        controls.require(call, SECOND_OPERATOR);
    }

    /** Executes a payment into or out of an insurance fund. One from the collected fees needs no consent. */
    public void payFund(final UserRequest call, final Command.PayFund command, final Runnable payment) {
        final boolean takesFromAccount = command.accountId() != 0 && controls.areOn();
        if (command.amount() < 0 || takesFromAccount) {
            useFund(call, command);
        } else {
            payment.run();
        }
    }

    /** Executes an action that can pay out an insurance fund. That takes two operators even without strict controls. */
    public void useFund(final UserRequest call, final Command.OfFund action) {
        controls.agree(call, SECOND_OPERATOR, action);
    }
}
