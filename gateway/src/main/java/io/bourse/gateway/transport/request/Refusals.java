package io.bourse.gateway.transport.request;

import io.bourse.accounts.data.Refusal;
import io.bourse.gateway.business.users.RefusedException;

import java.util.function.Supplier;

/** The errors that clients receive for refusals of the rules of accounts. */
public final class Refusals {
    private Refusals() {
    }

    /** Runs a command for which one refusal has an error of its own. */
    public static <T> T explain(final Refusal refusal, final Supplier<RequestError> error, final Supplier<T> command) {
        try {
            return command.get();
        } catch (final RefusedException refused) {
            throw refused.refusal() == refusal ? error.get() : refused;
        }
    }

    /** The error that needs to know nothing about the request. */
    public static RequestError of(final Refusal refusal) {
        return switch (refusal) {
            case NOT_OPEN -> ServerCode.STARTING.error("The users are being brought into the log; try again shortly.");
            case STORE_FULL -> TradingCode.LIMIT_REACHED.error(
                "The exchange has little room for users, keys, passkeys, addresses and recent payments; remove what you do " +
                "not use, or try again tomorrow.");
            case UNKNOWN_USER -> AccountCode.UNKNOWN_USER.error("There is no such user.");
            case USERNAME_TAKEN -> AccountCode.USERNAME_TAKEN.error("Another user has this name.");
            case NO_MASTER -> TradingCode.NOT_AUTHORISED.error("Operators and sub-accounts cannot have sub-accounts.");
            case UNKNOWN_ADDRESS ->
                AccountCode.UNKNOWN_ADDRESS.error("There is no such address of this user for this asset.");
            case ADDRESS_TOO_NEW ->
                AccountCode.ADDRESS_TOO_NEW.error("Payments to this address are not allowed yet: see its field 'usable'.");
            case DAILY_LIMIT ->
                AccountCode.DAILY_LIMIT.error("The quantity would exceed the user's limit for this asset in 24 hours.");
            case APPROVAL_NEEDED ->
                AccountCode.APPROVAL_NEEDED.error("This withdrawal needs the approval of two operators.");
            case NO_APPROVAL_NEEDED -> AccountCode.NO_APPROVAL_NEEDED.error("This withdrawal needs no further approval.");
            case NO_ADDRESS -> AccountCode.NO_ADDRESS.error("This withdrawal has no address: reject it.");
            case FROZEN -> AccountCode.ACCOUNT_BLOCKED.error("The user is blocked: lift the block, or reject the withdrawal. " +
                "If it was paid before the block, two operators can record that payment.");
            case FEE_CHANGED -> AccountCode.FEE_CHANGED.error(
                "The withdrawal fee is now higher than the max_fee. Read the new terms, and confirm them.");
            case OTHER_USER -> TradingCode.IDEMPOTENCY_MISMATCH.error(
                "This reference was used for another user, or long ago in another spelling.");
            case NOT_ERASABLE -> AccountCode.NOT_ERASABLE.error(
                "Block the user first, and pay out all balances, also of sub-accounts. A sub-account is erased with its master.");
            case OFF_STEP -> TradingCode.INVALID_AMOUNT.error("The quantity must be a multiple of the transfer_step.");
            case UNKNOWN_NETWORK ->
                AccountCode.UNKNOWN_NETWORK.error("There is no such network; /api/v1/networks has all.");
            case NO_FREE_ADDRESS ->
                ServerCode.NO_FREE_ADDRESS.error("The wallet has no unused address at present; try again later.");
            case OWN_ADDRESS -> AccountCode.BAD_ADDRESS.error("This is an address of the exchange: use a transfer.");
            case OFF_NETWORK_TERMS -> TradingCode.INVALID_AMOUNT.error("The quantity is not possible on this network.");
            case ABOVE_NETWORK_MAX -> TradingCode.INVALID_AMOUNT.error("The quantity is too large for this network.");
            case ADDRESS_WITHOUT_NETWORK -> AccountCode.BAD_ADDRESS.error(
                "This address was saved before its asset had a network. Save it again, so that it is checked for that network.");
            case OTHER_TRANSACTION ->
                AccountCode.OTHER_TRANSACTION.error("The withdrawal has another transaction or slot: do not broadcast.");
            case UNKNOWN_LEVEL -> AccountCode.UNKNOWN_LEVEL.error("There is no such level; /api/v1/levels has all.");
            case LEVEL_TOO_LOW ->
                AccessCode.LEVEL_TOO_LOW.error("The verification level does not allow this; see /api/v1/user/level.");
            case WALLET_ONLY -> AccessCode.WALLET_ONLY.error(
                "Under strict controls, only the key of a wallet service may state what a chain shows.");
            case TRANSACTION_NEEDED -> RequestCode.MISSING_FIELD.error(
                "Give the transaction_id with which this withdrawal was paid on its network.");
            case BELOW_BANK_MINIMUM ->
                TradingCode.INVALID_AMOUNT.error("The quantity is below the min_withdrawal that /api/v1/banks shows.");
            case UNKNOWN_BOOKING -> AccountCode.UNKNOWN_BOOKING.error("This asset has no booking with this reference.");
            case BOOKING_HELD -> AccountCode.BOOKING_HELD.error(
                "The booking is held. Decide what it is, or explain the debit that may take it back.");
            case CREDITED_EARLIER -> AccountCode.BOOKING_HELD.error("Before bookings were stored, this customer was credited " +
                "a payment of this day and amount. Mark its booking as credited before.");
            case BOOKING_CLOSED -> AccountCode.BOOKING_CLOSED.error(
                "The outcome or the direction of the booking does not allow this. A wrong credit needs a correction.");
            case STALE_STATEMENT -> AccountCode.STALE_STATEMENT.error(
                "The bookings have changed meanwhile. Read the statement again, and use the references of that response.");
            case NOT_CANCELLABLE -> AccountCode.NOT_CANCELLABLE.error(
                "The payment of this withdrawal may have begun, so only the exchange can stop it.");
            case REJECTION_WAITS -> AccountCode.REJECTION_WAITS.error(
                "An operator has proposed to reject this withdrawal. Approve that, or withdraw the proposal if it was paid.");
            case STRICTER_BLOCK -> TradingCode.INVALID_STATE.error(
                "The user has just got a stricter block, which holds. Find out why before you send the request again.");
            case ALREADY_KNOWN, TOO_MANY, UNKNOWN, USED, NOT_DUE, OTHER_SPELLING, LOOSENS ->
                TradingCode.INVALID_STATE.error("That is not possible in the present state: " + refusal + ".");
        };
    }
}
