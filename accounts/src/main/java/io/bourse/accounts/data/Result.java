package io.bourse.accounts.data;

/** What an executed {@link Command.Returning} tells its sender. */
public sealed interface Result {
    /** The id of what the command has created. */
    record Created(long id) implements Result {
    }

    /** The number of API keys that were revoked. */
    record Revoked(int keyCount) implements Result {
    }

    /** The number of orders that a block has cancelled. */
    record Blocked(int cancelledCount) implements Result {
    }

    /** Whether a market took the fees of buyers in an asset that is too coarse for them. */
    record Fees(boolean wereUnsafe) implements Result {
    }

    /** The number of an attempt, from 1. */
    record Attempt(int number) implements Result {
    }

    /** The state of a deposit after a wallet's report. */
    record Noted(DepositState state) implements Result {
    }

    /** The user's balance after the command, in minor units. */
    record Balance(long available, long locked) implements Result {
    }

    /** A withdrawal that is pending, unless it was settled at once. */
    record Withdrawn(long withdrawalId, boolean isSettled, Balance balance) implements Result {
    }

    /** Whether enough operators have sent a request. */
    enum Approval implements Result { COMPLETE, SECOND_OPERATOR_NEEDED }

    /** A withdrawal that a wallet has signed ends only when that wallet has cancelled it. */
    enum Finishing implements Result { ENDED, CANCELLATION_REQUESTED }
}
