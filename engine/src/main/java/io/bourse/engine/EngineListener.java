package io.bourse.engine;

import io.bourse.engine.book.Side;

/**
 * Notified of every effect of every command, in order. The objects passed belong to the engine: read them only during the call
 * and keep no references. Units: ticks, lots, minor units.
 */
public interface EngineListener {
    /** A gateway process has started or resumed its sequence. */
    void onGatewayLoggedOn(int gatewayId, long gatewayEpoch, long lastInSequence);

    /** An asset has been defined. */
    void onAssetDefined(Asset asset);

    /** An instrument has been defined. */
    void onInstrumentDefined(Instrument instrument);

    /** An asset that was never used has been removed. */
    default void onAssetRemoved(final Asset asset) {
        // Listeners of release 0.8 never send the command that causes this.
    }

    /** An instrument that was never used has been removed. */
    default void onInstrumentRemoved(final Instrument instrument) {
        // Listeners of release 0.8 never send the command that causes this.
    }

    /** The state of an instrument has changed. */
    void onInstrumentStateChanged(Instrument instrument);

    /** New rules of an instrument have been announced or have taken effect. The change has a value for every rule. */
    void onInstrumentChanged(InstrumentChange change, boolean isEffective);

    /** An instrument has a new maximum price, which it already shows. {@link #onInstrumentChanged} follows. */
    default void onMaxPriceChanged(final Instrument instrument) {
        // Listeners of release 0.8 never send the command that causes this.
    }

    /**
     * What an auction would trade if it ended now; zeros if the book is not crossed. The surplus is the quantity that accepts
     * the price and would not trade: positive for buyers, negative for sellers.
     */
    void onAuctionIndicated(Instrument instrument, long priceTicks, long quantityLots, long surplusLots);

    /** An account has been opened. */
    void onAccountCreated(Account account);

    /** The settings of an account have changed, or it has been blocked or unblocked. */
    void onAccountChanged(Account account);

    /** A session of an account has been blocked or unblocked. */
    void onSessionBlocked(long accountId, long sessionId, boolean blocked);

    /** The dead-man timer of an account has been set; deadline 0: it was stopped or has fired. */
    void onDeadManTimerSet(long accountId, long deadlineNs);

    /** The rates of a fee tier have been set, parts per million. */
    void onFeeRatesChanged(int instrumentId, int feeTier, int makerFeePpm, int takerFeePpm);

    /**
     * A list of orders has been accepted. The events of its orders follow, from the last to the first, with the ids listId,
     * listId + 1 and so on. The words are the packed client id of the list; zeros for none.
     */
    void onOrderListAccepted(
        long listId, long accountId, int instrumentId, OrderListType type, ClientOrderId clientListId);

    /** An order has been accepted. Events about its trades and its end follow. */
    void onOrderAccepted(Order order);

    /**
     * Two orders have traded, and both already include the trade. The price is the maker's, unless the instrument is not TRADING:
     * then it is that of an auction, and the taker rests in the book, too. Each fee is in {@link Order#feeAssetId()}.
     */
    void onTrade(
        Instrument instrument, long tradeId, Order maker, Order taker,
        long priceTicks, long quantityLots, long quoteAmount, long makerFee, long takerFee);

    /**
     * Self-trade prevention has kept two orders from trading. Both already include the reduction. The lots are those that each
     * order has lost, 0 for an order that loses nothing and for a taker by quote amount.
     */
    void onPreventedMatch(
        Instrument instrument, long preventedMatchId, Order maker, Order taker,
        long priceTicks, long makerPreventedLots, long takerPreventedLots);

    /** An order has a new limit, total or open quantity, which it already shows. */
    void onOrderAmended(Order order, boolean keepsPriority);

    /** A triggered stop, or a pending order whose working order has ended, enters the market. */
    void onOrderTriggered(Order order, long lastTradePriceTicks);

    /** An order has been cancelled. It still shows its open quantity. */
    void onOrderCancelled(Order order, CloseReason reason);

    /** The unfilled part of an order has expired. The order still shows its open quantity. */
    void onOrderExpired(Order order, CloseReason reason);

    /**
     * A side of a quote was rejected. Its order, if there was one, has been cancelled. reportNumber: the number of this event
     * among the reports of the account.
     */
    void onQuoteRejected(
        long accountId, int quoteSetId, int instrumentId, Side side, RejectReason reason, long reportNumber);

    /** An entry of the ledger: a balance has changed. Account 0 is the fee account. */
    void onBalanceChanged(
        long accountId, int assetId, long available, long locked, long availableDelta, long lockedDelta,
        BalanceCause cause, long referenceId, int instrumentId);

    /** A price level has a new total. At most one event per level and command, after the trades of the command. */
    void onBookDelta(
        int instrumentId, Side side, long priceTicks, long quantityLots, int orderCount, long updateId);

    /** A deposit has been added to an account. */
    void onDepositApplied(long accountId, int assetId, long amount, long idempotencyHigh, long idempotencyLow);

    /** Money has been transferred from one account to another. */
    void onTransferApplied(
        long accountId, long toAccountId, int assetId, long amount, long idempotencyHigh, long idempotencyLow);

    /** A withdrawal has been requested and its amount locked. */
    void onWithdrawalRequested(
        long withdrawalId, long accountId, int assetId, long amount, long idempotencyHigh, long idempotencyLow);

    /** A withdrawal has been settled ({@code settled}) or rejected, which releases its amount. */
    void onWithdrawalFinished(long withdrawalId, long accountId, int assetId, long amount, boolean settled);

    /** Result of a command or timer: exactly one, always its last event. */
    void onCommandResult(CommandHeader header, CommandResult result);
}
