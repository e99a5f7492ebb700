package io.bourse.engine;

/** The commands of an {@link Engine} that create and configure accounts and move their money. */
public final class AccountOperations {
    private final CommandCycle cycle;
    private final Ledger ledger;
    private final AccountCommands accountCommands;
    private final Transfers transfers;
    private final CommandResult result;
    private final Funds funds;
    private final OrderValidator validator;

    AccountOperations(
        final CommandCycle cycle, final Ledger ledger, final AccountCommands accountCommands, final Transfers transfers,
        final Funds funds, final OrderValidator validator) {
        this.validator = validator;
        this.cycle = cycle;
        this.ledger = ledger;
        this.accountCommands = accountCommands;
        this.transfers = transfers;
        result = cycle.result;
        this.funds = funds;
    }

    /**
     * Runs a step of the application as one command, so that its own checks and a movement of money cannot be separated. A
     * header of gateway 0 needs no sequence number, like that of {@link Engine#onTimer}.
     *
     * @return the result, valid until the next command
     */
    public CommandResult compose(final CommandHeader header, final Funds.Step step) {
        if (header.gatewayId == 0) {
            cycle.begin(header.timestampNs);
        } else {
            cycle.begin(header);
        }
        cycle.end(header, step.run(funds));
        return result;
    }

    /** The owner of a pending withdrawal; null if there is none. This is no command. */
    public Account accountOfPending(final long withdrawalId) {
        return transfers.accountOfPending(withdrawalId);
    }

    /**
     * Refuses the new orders of some accounts with ACCOUNT_BLOCKED. Their open orders stay, and can be cancelled. The permission
     * is no part of the engine's state.
     */
    public void restrictTrading(final TradingPermission permission) {
        validator.restrict(permission);
    }

    /**
     * Opens an account; for the operator. A repeated external id returns the same account. Outcomes: subject account id;
     * NOT_AUTHORISED, MALFORMED (id is 0), IDEMPOTENCY_MISMATCH (another master), UNKNOWN_ACCOUNT and ACCOUNT_BLOCKED (the
     * master), LIMIT_REACHED.
     *
     * @param masterAccountId the account of which it is a sub-account; 0: none
     */
    public void createAccount(
        final CommandHeader header, final long externalIdHigh, final long externalIdLow, final long masterAccountId) {
        cycle.begin(header);
        cycle.end(header, header.accountId != 0
            ? RejectReason.NOT_AUTHORISED : accountCommands.create(externalIdHigh, externalIdLow, masterAccountId, result));
    }

    /**
     * Sets the {@link AccountBlock} code of an account and its family; for the operator. See
     * docs/contribute/engine.md#sessions-and-blocks.
     */
    public void blockAccount(final CommandHeader header, final long accountId, final int blocked) {
        cycle.begin(header);
        cycle.end(header, header.accountId != 0
            ? RejectReason.NOT_AUTHORISED : accountCommands.blockAccount(accountId, blocked, result));
    }

    /** Blocks (1) or unblocks (0) a session; for the operator. Outcomes: see docs/contribute/engine.md#sessions-and-blocks. */
    public void blockSession(final CommandHeader header, final long accountId, final long sessionId, final int blocked) {
        cycle.begin(header);
        cycle.end(header, header.accountId != 0
            ? RejectReason.NOT_AUTHORISED : accountCommands.blockSession(accountId, sessionId, blocked, result));
    }

    /**
     * Sets trade group, fee tier and risk limits of an account; for the operator. See docs/contribute/engine.md#account-settings.
     */
    public void setAccountSettings(
        final CommandHeader header, final long accountId, final long tradeGroup, final int feeTier,
        final int maxOpenOrders, final long maxOpenNotional) {
        cycle.begin(header);
        cycle.end(header, header.accountId != 0 ? RejectReason.NOT_AUTHORISED : accountCommands.setSettings(
            accountId, tradeGroup, feeTier, maxOpenOrders, maxOpenNotional, result));
    }

    /** Lets the account pay fees in the quote asset (1) or the asset received (0). Rejects: UNKNOWN_ACCOUNT, INVALID_SETTING. */
    public void setFeeAsset(final CommandHeader header, final int inQuote) {
        cycle.begin(header);
        cycle.end(header, accountCommands.setFeeAsset(header.accountId, inQuote, result));
    }

    /**
     * Sets the {@link SelfTradePrevention} code of the account's later orders that name none. Open orders keep their mode.
     * Outcomes: subject account id; UNKNOWN_ACCOUNT, INVALID_SELF_TRADE_PREVENTION.
     */
    public void setSelfTradePrevention(final CommandHeader header, final int mode) {
        cycle.begin(header);
        cycle.end(header, accountCommands.setSelfTradePrevention(header.accountId, mode, result));
    }

    /**
     * Adds minor units to the account. A repeated id with the same content has no further effect and gets the same answer. The
     * deposits, withdrawals and transfers of an account share one id space. Outcomes: subject account id and the balance;
     * MALFORMED (id is 0), UNKNOWN_ACCOUNT, UNKNOWN_ASSET, INVALID_AMOUNT, IDEMPOTENCY_MISMATCH, ALREADY_EXECUTED,
     * LIMIT_REACHED, OVERFLOW.
     */
    public void deposit(
        final CommandHeader header, final int assetId, final long amount,
        final long idempotencyHigh, final long idempotencyLow) {
        cycle.begin(header);
        cycle.end(header, transfers.deposit(
            ledger.account(header.accountId), assetId, amount, idempotencyHigh, idempotencyLow, false, result));
    }

    /** A {@link #deposit} that a user makes for itself. Further outcomes: WRONG_EXCHANGE_KIND (the exchange is real). */
    public void depositPlayMoney(
        final CommandHeader header, final int assetId, final long amount,
        final long idempotencyHigh, final long idempotencyLow) {
        cycle.begin(header);
        cycle.end(header, transfers.deposit(
            ledger.account(header.accountId), assetId, amount, idempotencyHigh, idempotencyLow, true, result));
    }

    /**
     * Declares the {@link ExchangeKind} by its code, for ever; for the operator. The same kind may be declared again. Outcomes:
     * subject the code of the kind; NOT_AUTHORISED, INVALID_SETTING (neither demo nor real), WRONG_EXCHANGE_KIND (subject: the
     * kind that it has).
     */
    public void declareExchangeKind(final CommandHeader header, final int kind) {
        cycle.begin(header);
        cycle.end(header, header.accountId != 0 ? RejectReason.NOT_AUTHORISED : transfers.declareKind(kind, result));
    }

    /**
     * Locks minor units of the account until the withdrawal is finished, or settles it in the same command (settleAtOnce).
     * Idempotent like deposits. Outcomes: subject withdrawal id and the balance; MALFORMED (id is 0), UNKNOWN_ACCOUNT,
     * UNKNOWN_ASSET, INVALID_AMOUNT, IDEMPOTENCY_MISMATCH, ALREADY_EXECUTED, LIMIT_REACHED, INSUFFICIENT_BALANCE.
     */
    public void requestWithdrawal(
        final CommandHeader header, final int assetId, final long amount,
        final long idempotencyHigh, final long idempotencyLow, final boolean settleAtOnce) {
        cycle.begin(header);
        cycle.end(header, transfers.request(ledger.account(header.accountId), assetId, amount,
            idempotencyHigh, idempotencyLow, settleAtOnce, true, result));
    }

    /**
     * Settles or rejects a pending withdrawal; for the operator. Outcomes: subject withdrawal id and the balance;
     * NOT_AUTHORISED, INVALID_STATE (not a {@link WithdrawalOutcome} code), UNKNOWN_WITHDRAWAL (also when it is finished).
     */
    public void finishWithdrawal(final CommandHeader header, final long withdrawalId, final int outcome) {
        cycle.begin(header);
        cycle.end(header, header.accountId != 0
            ? RejectReason.NOT_AUTHORISED : transfers.finish(withdrawalId, outcome, result));
    }

    /**
     * Moves money from the account to another one; for the operator (account 0), from the collected fees. Idempotent like
     * deposits. See docs/contribute/engine.md#money-and-definitions.
     */
    public void transfer(
        final CommandHeader header, final long toAccountId, final int assetId, final long amount,
        final long idempotencyHigh, final long idempotencyLow) {
        cycle.begin(header);
        cycle.end(header, funds.transfer(header.accountId, toAccountId, assetId, amount, idempotencyHigh, idempotencyLow));
    }
}
