package io.bourse.engine;

import io.bourse.engine.book.Side;

/**
 * Notified of every effect of every command, in order. The objects passed belong to the engine: read them only during the call
 * and keep no references. Units: ticks, lots, minor units. Each method does nothing unless it is overridden.
 */
public interface EngineListener {
    /** A gateway process has started or resumed its sequence. */
    default void onGatewayLoggedOn(final int gatewayId, final long gatewayEpoch, final long lastInSequence) {
    }

    /** An asset has been defined. */
    default void onAssetDefined(final Asset asset) {
    }

    /** An instrument has been defined. */
    default void onInstrumentDefined(final Instrument instrument) {
    }

    /** An asset that was never used has been removed. */
    default void onAssetRemoved(final Asset asset) {
    }

    /** An instrument that was never used has been removed. */
    default void onInstrumentRemoved(final Instrument instrument) {
    }

    /** The state of an instrument has changed. */
    default void onInstrumentStateChanged(final Instrument instrument) {
    }

    /** New rules of an instrument have been announced or have taken effect. The change has a value for every rule. */
    default void onInstrumentChanged(final InstrumentChange change, final boolean isEffective) {
    }

    /** An instrument has a new maximum price, which it already shows. {@link #onInstrumentChanged} follows. */
    default void onMaxPriceChanged(final Instrument instrument) {
    }

    /**
     * What an auction would trade if it ended now; zeros if the book is not crossed. The surplus is the quantity that accepts
     * the price and would not trade: positive for buyers, negative for sellers.
     */
    default void onAuctionIndicated(
        final Instrument instrument, final long priceTicks, final long quantityLots, final long surplusLots) {
    }

    /** An account has been opened. */
    default void onAccountCreated(final Account account) {
    }

    /** The settings of an account have changed, or it has been blocked or unblocked. */
    default void onAccountChanged(final Account account) {
    }

    /** An account has set its {@link Account#selfTradePrevention}. */
    default void onSelfTradePreventionSet(final Account account) {
    }

    /** A session of an account has been blocked or unblocked. */
    default void onSessionBlocked(final long accountId, final long sessionId, final boolean blocked) {
    }

    /** The dead-man timer of an account has been set; deadline 0: it was stopped or has fired. */
    default void onDeadManTimerSet(final long accountId, final long deadlineNs) {
    }

    /** The rates of a fee tier have been set, parts per million. */
    default void onFeeRatesChanged(final int instrumentId, final int feeTier, final int makerFeePpm, final int takerFeePpm) {
    }

    /**
     * A list of orders has been accepted. The events of its orders follow, from the last to the first, with the ids listId,
     * listId + 1 and so on. The words are the packed client id of the list; zeros for none.
     */
    default void onOrderListAccepted(
        final long listId, final long accountId, final int instrumentId, final OrderListType type,
        final ClientOrderId clientListId) {
    }

    /** An order has been accepted. Events about its trades and its end follow. */
    default void onOrderAccepted(final Order order) {
    }

    /**
     * Two orders have traded, and both already include the trade. The price is the maker's, unless the instrument is not TRADING:
     * then it is that of an auction, and the taker rests in the book, too. Each fee is in {@link Order#feeAssetId()}.
     */
    default void onTrade(
        final Instrument instrument, final long tradeId, final Order maker, final Order taker, final long priceTicks,
        final long quantityLots, final long quoteAmount, final long makerFee, final long takerFee) {
    }

    /**
     * Self-trade prevention has kept two orders from trading. Both already include the reduction. The lots are those that each
     * order has lost, 0 for an order that loses nothing and for a taker by quote amount.
     */
    default void onPreventedMatch(
        final Instrument instrument, final long preventedMatchId, final Order maker, final Order taker, final long priceTicks,
        final long makerPreventedLots, final long takerPreventedLots) {
    }

    /** The trade that is reported next reaches a limit of this quote's set. The cancels of its other quotes follow later. */
    default void onProtectionTriggered(final Order quote) {
    }

    /** An order is about to get a new client order id, and still shows the former one. {@link #onOrderAmended} follows. */
    default void onOrderRenaming(final Order order) {
    }

    /** An order has a new limit, total or open quantity, which it already shows. */
    default void onOrderAmended(final Order order, final boolean keepsPriority) {
    }

    /** A triggered stop, or a pending order whose working order has ended, enters the market. */
    default void onOrderTriggered(final Order order, final long lastTradePriceTicks) {
    }

    /** An order has been cancelled. It still shows its open quantity. */
    default void onOrderCancelled(final Order order, final CloseReason reason) {
    }

    /** The unfilled part of an order has expired. The order still shows its open quantity. */
    default void onOrderExpired(final Order order, final CloseReason reason) {
    }

    /** An order of {@link MarginOperations#fillOffBook} has ended with one fill at its limit, which is no trade. */
    default void onFilledOffBook(final Instrument instrument, final Order order) {
    }

    /**
     * A side of a quote was rejected. Its order, if there was one, has been cancelled. reportNumber: the number of this event
     * among the reports of the account.
     */
    default void onQuoteRejected(
        final long accountId, final int quoteSetId, final int instrumentId, final Side side, final RejectReason reason,
        final long reportNumber) {
    }

    /** An entry of the ledger: a balance has changed. Account 0 is the fee account. */
    default void onBalanceChanged(
        final long accountId, final int assetId, final long available, final long locked, final long availableDelta,
        final long lockedDelta, final BalanceCause cause, final long referenceId, final int instrumentId) {
    }

    /** A price level has a new total. At most one event per level and command, after the trades of the command. */
    default void onBookDelta(
        final int instrumentId, final Side side, final long priceTicks, final long quantityLots, final int orderCount,
        final long updateId) {
    }

    /** A deposit has been added to an account. */
    default void onDepositApplied(
        final long accountId, final int assetId, final long amount, final long idempotencyHigh, final long idempotencyLow) {
    }

    /** Money has been transferred from one account to another. */
    default void onTransferApplied(
        final long accountId, final long toAccountId, final int assetId, final long amount, final long idempotencyHigh,
        final long idempotencyLow) {
    }

    /** A withdrawal has been requested and its amount locked. */
    default void onWithdrawalRequested(
        final long withdrawalId, final long accountId, final int assetId, final long amount, final long idempotencyHigh,
        final long idempotencyLow) {
    }

    /** A withdrawal has been settled ({@code settled}) or rejected, which releases its amount. */
    default void onWithdrawalFinished(
        final long withdrawalId, final long accountId, final int assetId, final long amount, final boolean settled) {
    }

    /** Result of a command or timer: exactly one, always its last event. */
    default void onCommandResult(final CommandHeader header, final CommandResult result) {
    }
}
