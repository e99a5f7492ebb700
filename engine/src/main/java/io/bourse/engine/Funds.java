package io.bourse.engine;

/**
 * Assets, accounts and their money, for rules that an application adds to the engine: see {@link AccountOperations#compose}.
 * Each operation works like its namesake among the commands of the engine, fills {@link #result} and returns the reason of a
 * reject, or null. Valid only within {@link Step#run}.
 */
public final class Funds {
    private final CommandCycle cycle;
    private final Ledger ledger;
    private final AccountCommands accountCommands;
    private final Transfers transfers;
    private final Definitions definitions;
    private final Matcher matcher;
    private final InstrumentTable instruments;

    Funds(
        final CommandCycle cycle, final Ledger ledger, final AccountCommands accountCommands, final Transfers transfers,
        final Definitions definitions, final Matcher matcher, final InstrumentTable instruments) {
        this.instruments = instruments;
        this.definitions = definitions;
        this.matcher = matcher;
        this.cycle = cycle;
        this.ledger = ledger;
        this.accountCommands = accountCommands;
        this.transfers = transfers;
    }

    /** The body of a command. */
    public interface Step {
        /** Returns why the command is rejected; null if it is executed. It must be deterministic. */
        RejectReason run(Funds funds);
    }

    /** The result that the listener will receive. */
    public CommandResult result() {
        return cycle.result;
    }

    /** Defines an asset. */
    public RejectReason defineAsset(final long symbol0, final long symbol1, final int decimals) {
        return definitions.defineAsset(symbol0, symbol1, decimals, cycle.result);
    }

    /** Removes an asset that was never used. */
    public RejectReason removeAsset(final int assetId) {
        return definitions.removeAsset(assetId, cycle.result);
    }

    /** Whether a spot market lets buyers pay fees in a base asset that is too coarse for that, as those of earlier rules do. */
    public boolean hasUnsafeFeesInBase(final int instrumentId) {
        final Instrument it = instruments.get(instrumentId);
        return it != null && it.clearing == instruments.spot && !it.hasFeesInQuote &&
            Fees.isCoarse(ledger.asset(it.baseAssetId), it.lotBaseUnits);
    }

    /** Lets the buyers of such a market pay in the quote asset from now on. It changes no other market. */
    public void moveFeesToQuote(final int instrumentId) {
        if (hasUnsafeFeesInBase(instrumentId)) {
            instruments.get(instrumentId).hasFeesInQuote = true;
        }
    }

    /** Opens an account. */
    public RejectReason createAccount(final long externalIdHigh, final long externalIdLow, final long masterAccountId) {
        return accountCommands.create(externalIdHigh, externalIdLow, masterAccountId, cycle.result);
    }

    /** Sets the mode of an account's orders that name none. */
    public RejectReason setSelfTradePrevention(final long accountId, final SelfTradePrevention mode) {
        return accountCommands.setSelfTradePrevention(accountId, mode.code(), cycle.result);
    }

    /**
     * Opens the account that holds the money of a product. The caller checks the limit. No request can name its external id, 0.
     */
    public Account createClearingAccount() {
        return accountCommands.createClearingAccount();
    }

    /** Sets the block of an account and its sub-accounts. */
    public RejectReason block(final long accountId, final AccountBlock block) {
        return accountCommands.blockAccount(accountId, block.code(), cycle.result);
    }

    /** Adds minor units to an account. */
    public RejectReason deposit(final long accountId, final int assetId, final long amount, final long high, final long low) {
        return transfers.deposit(ledger.account(accountId), assetId, amount, high, low, false, cycle.result);
    }

    /** Takes minor units from an account, as a settled withdrawal that neither a block nor a limit prevents. */
    public RejectReason debit(final long accountId, final int assetId, final long amount, final long high, final long low) {
        return transfers.request(ledger.account(accountId), assetId, amount, high, low, true, false, cycle.result);
    }

    /** Begins a withdrawal. */
    public RejectReason requestWithdrawal(
        final long accountId, final int assetId, final long amount, final long high, final long low, final boolean settleAtOnce) {
        return transfers.request(ledger.account(accountId), assetId, amount, high, low, settleAtOnce, true, cycle.result);
    }

    /** Ends a pending withdrawal. */
    public RejectReason finishWithdrawal(final long withdrawalId, final WithdrawalOutcome outcome) {
        return transfers.finish(withdrawalId, outcome.code(), cycle.result);
    }

    /** Moves minor units between accounts; from account 0, collected fees. */
    public RejectReason transfer(
        final long accountId, final long toAccountId, final int assetId, final long amount, final long high, final long low) {
        final Account payer = ledger.account(accountId);
        final Account payee = ledger.account(toAccountId);
        return accountId == Ledger.FEE_ACCOUNT
            ? transfers.transferFees(payee, assetId, amount, high, low, cycle.result)
            : transfers.transfer(payer, payer, payee, assetId, amount, high, low, false, cycle.result);
    }

    /** A transfer to an account that holds the money for the payer, as margin. Even a frozen account may make it. */
    public RejectReason pledge(
        final long accountId, final long toAccountId, final int assetId, final long amount, final long high, final long low) {
        final Account payer = ledger.account(accountId);
        return transfers.transfer(payer, payer, ledger.account(toAccountId), assetId, amount, high, low, true, cycle.result);
    }

    /** A transfer that the payee has asked for, so that the id and the balance in the result are the payee's. */
    public RejectReason claim(
        final long accountId, final long fromAccountId, final int assetId, final long amount, final long high, final long low) {
        final Account payee = ledger.account(accountId);
        return transfers.transfer(payee, ledger.account(fromAccountId), payee, assetId, amount, high, low, false, cycle.result);
    }

    /** Whether an account has executed a deposit, withdrawal or transfer with this id. */
    public boolean isUsed(final long accountId, final long high, final long low) {
        final Account account = ledger.account(accountId);
        return account != null && transfers.window().isUsed(account, high, low);
    }

    /** The account of a pending withdrawal; null if there is no such withdrawal. */
    public Account accountOfPending(final long withdrawalId) {
        return transfers.accountOfPending(withdrawalId);
    }

    /** Makes the ids of all later accounts, withdrawals, orders, trades, prevented matches, level changes and reports higher. */
    public void skipIds(final long throughId) {
        ledger.skipAccountIds(throughId);
        for (int i = 1; i <= ledger.accountCount(); i++) {
            ledger.accountAt(i).reportCount = Math.max(ledger.accountAt(i).reportCount, throughId);
        }
        instruments.skipTradeIds(throughId);
        matcher.lastOrderId = Math.max(matcher.lastOrderId, throughId);
        transfers.lastWithdrawalId = Math.max(transfers.lastWithdrawalId, throughId);
    }
}
