package io.bourse.gateway.request;

import io.bourse.accounts.data.Refusal;
import io.bourse.gateway.users.RefusedException;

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
            case NOT_OPEN -> RequestError.unavailable("STARTING", "The users are being brought into the log; try again shortly.");
            case STORE_FULL -> RequestError.of(422, "LIMIT_REACHED",
                "The exchange has little room for users, keys, passkeys, addresses and recent payments; remove what you do " +
                "not use, or try again tomorrow.");
            case UNKNOWN_USER -> RequestError.notFound("UNKNOWN_USER", "There is no such user.");
            case USERNAME_TAKEN -> RequestError.conflict("USERNAME_TAKEN", "Another user has this name.");
            case NO_MASTER -> RequestError.forbidden("NOT_AUTHORISED", "Operators and sub-accounts cannot have sub-accounts.");
            case UNKNOWN_ADDRESS ->
                RequestError.notFound("UNKNOWN_ADDRESS", "There is no such address of this user for this asset.");
            case ADDRESS_TOO_NEW ->
                RequestError.conflict("ADDRESS_TOO_NEW", "Payments to this address are not allowed yet: see its field 'usable'.");
            case DAILY_LIMIT ->
                RequestError.of(422, "DAILY_LIMIT", "The quantity would exceed the user's limit for this asset in 24 hours.");
            case APPROVAL_NEEDED ->
                RequestError.conflict("APPROVAL_NEEDED", "This withdrawal needs the approval of two operators.");
            case NO_APPROVAL_NEEDED -> RequestError.conflict("NO_APPROVAL_NEEDED", "This withdrawal needs no further approval.");
            case NO_ADDRESS -> RequestError.conflict("NO_ADDRESS", "This withdrawal has no address: reject it.");
            case FROZEN ->
                RequestError.conflict("ACCOUNT_BLOCKED", "The user is blocked: lift the block, or reject the withdrawal.");
            case OTHER_USER -> RequestError.conflict("IDEMPOTENCY_MISMATCH",
                "This reference was used for another user, or long ago in another spelling.");
            case NOT_ERASABLE -> RequestError.conflict("NOT_ERASABLE",
                "Block the user first, and pay out all balances, also of sub-accounts. A sub-account is erased with its master.");
            case OFF_STEP -> RequestError.badRequest("INVALID_AMOUNT", "The quantity must be a multiple of the transfer_step.");
            case UNKNOWN_NETWORK ->
                RequestError.notFound("UNKNOWN_NETWORK", "There is no such network; /api/v1/networks has all.");
            case NO_FREE_ADDRESS ->
                RequestError.unavailable("NO_FREE_ADDRESS", "The wallet has no unused address at present; try again later.");
            case OWN_ADDRESS -> RequestError.badRequest("BAD_ADDRESS", "This is an address of the exchange: use a transfer.");
            case OFF_NETWORK_TERMS -> RequestError.badRequest("INVALID_AMOUNT", "The quantity is not possible on this network.");
            case ABOVE_NETWORK_MAX -> RequestError.badRequest("INVALID_AMOUNT", "The quantity is too large for this network.");
            case ADDRESS_WITHOUT_NETWORK -> RequestError.badRequest("BAD_ADDRESS",
                "This address was saved before its asset had a network. Save it again, so that it is checked for that network.");
            case OTHER_TRANSACTION ->
                RequestError.conflict("OTHER_TRANSACTION", "The withdrawal has another transaction or slot: do not broadcast.");
            case UNKNOWN_LEVEL -> RequestError.notFound("UNKNOWN_LEVEL", "There is no such level; /api/v1/levels has all.");
            case LEVEL_TOO_LOW ->
                RequestError.forbidden("LEVEL_TOO_LOW", "The verification level does not allow this; see /api/v1/user/level.");
            case WALLET_ONLY -> RequestError.forbidden("WALLET_ONLY",
                "Under strict controls, only the key of a wallet service may state what a chain shows.");
            case TRANSACTION_NEEDED -> RequestError.badRequest("MISSING_FIELD",
                "Give the transaction_id with which this withdrawal was paid on its network.");
            case BELOW_BANK_MINIMUM ->
                RequestError.badRequest("INVALID_AMOUNT", "The quantity is below the min_withdrawal that /api/v1/banks shows.");
            case NOT_CANCELLABLE -> RequestError.conflict("NOT_CANCELLABLE",
                "The payment of this withdrawal may have begun, so only the exchange can stop it.");
            case ALREADY_KNOWN, TOO_MANY, UNKNOWN, USED, NOT_DUE, OTHER_SPELLING, LOOSENS ->
                RequestError.conflict("INVALID_STATE", "That is not possible in the present state: " + refusal + ".");
        };
    }
}
