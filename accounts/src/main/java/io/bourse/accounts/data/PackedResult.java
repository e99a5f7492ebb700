package io.bourse.accounts.data;

/** A {@link Result} or {@link Refusal} in the four numbers of the event CommandResult. Only this class knows what they mean. */
public record PackedResult(long subjectId, int count, long available, long locked) {
    /** Adds a result to the numbers that the engine has set for the same command. */
    public PackedResult with(final Result result) {
        return switch (result) {
            case final Result.Created it -> new PackedResult(it.id(), count, available, locked);
            case final Result.Noted it -> new PackedResult(it.state().ordinal(), count, available, locked);
            case final Result.Revoked it -> withCount(it.keyCount());
            case final Result.Blocked it -> withCount(it.cancelledCount());
            case final Result.Fees it -> withCount(it.wereUnsafe() ? 1 : 0);
            case final Result.Attempt it -> withCount(it.number());
            case final Result.Approval it -> withCount(it.ordinal());
            case final Result.Finishing it -> withCount(it.ordinal());
            case final Result.Balance it -> new PackedResult(subjectId, count, it.available(), it.locked());
            case final Result.Withdrawn it ->
                new PackedResult(it.withdrawalId(), it.isSettled() ? 1 : 0, 0, 0).with(it.balance());
        };
    }

    /** The result of the command that was executed. */
    @SuppressWarnings("unchecked")
    public <R extends Result> R of(final Command.Returning<R> command) {
        final Command.Returning<?> any = command;
        final Result result = switch (any) {
            case Command.AddAddress _, Command.BeginAudit _, Command.DefineAsset _, Command.TakeAddress _ ->
                new Result.Created(subjectId);
            case Command.NoteDeposit _ -> new Result.Noted(DepositState.values()[(int) subjectId]);
            case Command.RevokeKeys _ -> new Result.Revoked(count);
            case Command.Block _ -> new Result.Blocked(count);
            case Command.MoveFeesToQuote _ -> new Result.Fees(count == 1);
            case Command.BeginReport _ -> new Result.Attempt(count);
            case Command.Pay _, Command.Correct _, Command.Propose _, Command.Agree _ -> Result.Approval.values()[count];
            case Command.Finish _, Command.Reject _ -> Result.Finishing.values()[count];
            case Command.Transfer _ -> new Result.Balance(available, locked);
            case Command.Withdraw _, Command.WithdrawAtFee _ ->
                new Result.Withdrawn(subjectId, count == 1, new Result.Balance(available, locked));
        };
        return (R) result;
    }

    /** The count of a command that is refused, whose code is NOT_AUTHORISED. */
    public static int countOf(final Refusal refusal) {
        return refusal.ordinal();
    }

    /** The reverse of {@link #countOf}. */
    public static Refusal refusalOf(final int count) {
        return Refusal.values()[count];
    }

    private PackedResult withCount(final int newCount) {
        return new PackedResult(subjectId, newCount, available, locked);
    }
}
