package io.bourse.client.cluster;

import io.bourse.client.AccountsReply;
import io.bourse.schema.AccountsCommandEncoder;
import io.bourse.schema.AmendAndRenameOrderEncoder;
import io.bourse.schema.AmendOrderEncoder;
import io.bourse.schema.CancelAllEncoder;
import io.bourse.schema.CancelOrderEncoder;
import io.bourse.schema.CancelOrderListEncoder;
import io.bourse.schema.CancelUnfilledOrderEncoder;
import io.bourse.schema.CommandHeaderEncoder;
import io.bourse.schema.CreateAccountEncoder;
import io.bourse.schema.DepositEncoder;
import io.bourse.schema.DepositPlayMoneyEncoder;
import io.bourse.schema.EndSessionEncoder;
import io.bourse.schema.ExchangeKind;
import io.bourse.schema.Id128Encoder;
import io.bourse.schema.Limit;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.NewOrderEncoder;
import io.bourse.schema.NewOrderListEncoder;
import io.bourse.schema.OrderListType;
import io.bourse.schema.QueryAccountsEncoder;
import io.bourse.schema.QueryAssetTotalsEncoder;
import io.bourse.schema.QueryBalancesEncoder;
import io.bourse.schema.QueryExchangeKindEncoder;
import io.bourse.schema.QueryLimitEncoder;
import io.bourse.schema.QueryOpenOrdersEncoder;
import io.bourse.schema.QueryOrderEncoder;
import io.bourse.schema.QueryPriceCheckEncoder;
import io.bourse.schema.QueryStateHashEncoder;
import io.bourse.schema.ReplaceOrderEncoder;
import io.bourse.schema.RequestWithdrawalEncoder;
import io.bourse.schema.ResultCode;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.SetDeadManTimerEncoder;
import io.bourse.schema.SetFeeAssetEncoder;
import io.bourse.schema.SetSelfTradePreventionEncoder;
import io.bourse.schema.Side;
import io.bourse.schema.TransferEncoder;
import io.bourse.schema.UseNonceEncoder;
import io.bourse.wire.OrderOrigin;
import org.agrona.MutableDirectBuffer;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Sends requests to the cluster; may be used from any thread. Each future completes once within the deadline: with the
 * outcome, or exceptionally with a {@link ClusterUnavailableException}. It completes on the cluster agent's thread, so
 * dependent stages must not block or take long. A text that does not fit its field causes an {@link IllegalArgumentException}
 * at once. The members do not execute a command after that deadline, unless it is a cancel; see {@link RequestDeadline}.
 */
public final class ClusterRequests {
    /** Mode of {@link #replaceOrder}: both or neither. */
    public static final int REPLACE_ATOMIC = 0;
    /** Mode bit: the original order is cancelled even if the new one is rejected. */
    public static final int REPLACE_CANCEL_REGARDLESS = 1;
    /** Mode bit: the executed quantity of the original order is subtracted from the new quantity. */
    public static final int REPLACE_KEEP_TOTAL = 2;
    /** Mode bit: nothing changes if the original order has traded. */
    public static final int REPLACE_ONLY_UNFILLED = 4;

    /** In place of the price or the quantity of {@link #amendOrder}: it stays as it is. */
    public static final long UNCHANGED = Long.MIN_VALUE;
    /** In place of the price of {@link #amendOrder}: it stays, and a quantity that is not lower is an INVALID_QUANTITY. */
    public static final long ONLY_LOWER = Long.MIN_VALUE + 1;

    /** Account id in commands and queries of the operator. */
    static final long OPERATOR = 0;

    /** Number of free bytes before a message of {@link #sendNumbered}. */
    public static final int NUMBERED_OFFSET = RequestQueue.DEADLINE_LENGTH;

    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    private final OperatorRequests operator = new OperatorRequests(this);
    private final RequestQueue queue;
    private final int gatewayId;
    private final BooleanSupplier connected;
    private final boolean marksRetries;

    ClusterRequests(final RequestQueue queue, final int gatewayId, final BooleanSupplier connected) {
        this(queue, gatewayId, connected, false);
    }

    private ClusterRequests(
        final RequestQueue queue, final int gatewayId, final BooleanSupplier connected, final boolean marksRetries) {
        this.marksRetries = marksRetries;
        this.queue = queue;
        this.gatewayId = gatewayId;
        this.connected = connected;
    }

    /** Requests that are reserved for operators. */
    public OperatorRequests operator() {
        return operator;
    }

    /**
     * The same requests, for orders without a session. The members execute a new order, list or replace with the same client ids
     * and content only once in 60 seconds, see {@link Outcome#retriedOrderId}.
     */
    public ClusterRequests recognisingRetries() {
        return new ClusterRequests(queue, gatewayId, connected, true);
    }

    /** The commands and queries of perpetual futures. */
    public PerpetualRequests perpetuals() {
        return new PerpetualRequests(this);
    }

    /** Enters an order. The outcome includes the immediate fills. */
    public CompletableFuture<Outcome> newOrder(
        final long accountId, final int instrumentId, final Side side, final NewOrder order) {
        final Text id = Text.clientOrderId(order.clientOrderId());
        return command(accountId, NewOrderEncoder.BLOCK_LENGTH + order.labelsLength(), new NewOrderEncoder()::wrapAndApplyHeader,
            message -> {
                order.encode(id, instrumentId, side, message);
                message.cancelOnDisconnect(origin(order));
            });
    }

    private short origin(final NewOrder order) {
        return order.cancelOnDisconnect() ? OrderOrigin.SESSION : marksRetries ? OrderOrigin.RETRYING_CLIENT : 0;
    }

    /**
     * Enters orders that depend on each other: all or none. The outcome is that of the first order.
     *
     * @param clientListId up to 36 ASCII characters; empty for none
     * @param orders       as many as the list type requires, see docs/clients/orders.md#order-lists
     */
    public CompletableFuture<Outcome> newOrderList(
        final long accountId, final int instrumentId, final OrderListType type, final String clientListId,
        final List<ListedOrder> orders) {
        final NewOrderList list = new NewOrderList(instrumentId, type, clientListId, orders);
        return command(accountId, NewOrderListEncoder.BLOCK_LENGTH + list.labelsLength(),
            new NewOrderListEncoder()::wrapAndApplyHeader, message -> {
                list.encode(message);
                message.cancelOnDisconnect(origin(orders.getFirst().order()));
            });
    }

    /** Cancels the open orders of a list. */
    public CompletableFuture<Outcome> cancelOrderList(final long accountId, final long orderListId) {
        return command(accountId, RequestKind.CANCEL, CancelOrderListEncoder.BLOCK_LENGTH,
            new CancelOrderListEncoder()::wrapAndApplyHeader, message -> message.orderListId(orderListId));
    }

    /** Cancels an order by order id, or by client order id if {@code orderId} is 0. */
    public CompletableFuture<Outcome> cancelOrder(final long accountId, final long orderId, final String clientOrderId) {
        final Text id = Text.clientOrderId(clientOrderId);
        return command(accountId, RequestKind.CANCEL, CancelOrderEncoder.BLOCK_LENGTH,
            new CancelOrderEncoder()::wrapAndApplyHeader, message -> {
                id.encode(message.clientOrderId());
                message.orderId(orderId);
            });
    }

    /** Cancels an order unless it has traded. */
    public CompletableFuture<Outcome> cancelUnfilledOrder(final long accountId, final long orderId) {
        return command(accountId, RequestKind.CANCEL, CancelUnfilledOrderEncoder.BLOCK_LENGTH,
            new CancelUnfilledOrderEncoder()::wrapAndApplyHeader, message -> {
                Text.clientOrderId("").encode(message.clientOrderId());
                message.orderId(orderId);
            });
    }

    /**
     * Cancels an order (by order id, or by client order id if {@code originalOrderId} is 0) and enters a new one on the same
     * instrument and side. The mode is a sum of the {@code REPLACE_} constants.
     */
    public CompletableFuture<Outcome> replaceOrder(
        final long accountId, final long originalOrderId, final String originalClientOrderId, final int mode,
        final NewOrder order) {
        final Text originalId = Text.clientOrderId(originalClientOrderId);
        final Text id = Text.clientOrderId(order.clientOrderId());
        return command(accountId, ReplaceOrderEncoder.BLOCK_LENGTH + order.labelsLength(),
            new ReplaceOrderEncoder()::wrapAndApplyHeader, message -> {
                originalId.encode(message.originalClientOrderId());
                id.encode(message.clientOrderId());
                message.originalOrderId(originalOrderId).priceTicks(order.priceTicks()).quantityLots(order.quantityLots())
                    .orderType(order.type()).timeInForce(order.timeInForce()).quoteAmount(order.quoteAmount())
                    .stopPriceTicks(order.stopPriceTicks()).displayLots(order.displayLots()).expireTimeNs(order.expireTimeNs())
                    .sessionId(order.sessionId()).trailingDeltaBasisPoints(order.trailingDeltaBasisPoints())
                    .selfTradePrevention(order.selfTradePrevention())
                    .cancelOnDisconnect(origin(order)).mode((short) mode)
                    .minimumLots(order.entry().minimumLots()).pegOffsetLevels(order.entry().pegOffsetLevels())
                    .pricing(order.entry().pricing());
                NewOrder.appendLabels(List.of(order), message.buffer(), message.offset());
            });
    }

    /** Changes the limit price and the total quantity of a resting order, which is identified as in {@link #cancelOrder}. */
    public CompletableFuture<Outcome> amendOrder(
        final long accountId, final long orderId, final String clientOrderId, final long priceTicks, final long quantityLots) {
        final Text id = Text.clientOrderId(clientOrderId);
        return command(accountId, AmendOrderEncoder.BLOCK_LENGTH, new AmendOrderEncoder()::wrapAndApplyHeader, message -> {
            id.encode(message.clientOrderId());
            message.orderId(orderId).priceTicks(priceTicks).quantityLots(quantityLots);
        });
    }

    /** An amend that also gives the order a new client order id. The first one still finds it. */
    public CompletableFuture<Outcome> amendAndRenameOrder(
        final long accountId, final long orderId, final long priceTicks, final long quantityLots, final String newClientOrderId) {
        final Text newId = Text.clientOrderId(newClientOrderId);
        return command(accountId, AmendAndRenameOrderEncoder.BLOCK_LENGTH, new AmendAndRenameOrderEncoder()::wrapAndApplyHeader,
            message -> {
                Text.clientOrderId("").encode(message.clientOrderId());
                newId.encode(message.orderId(orderId).priceTicks(priceTicks).quantityLots(quantityLots).newClientOrderId());
            });
    }

    /**
     * Cancels open orders of an account.
     *
     * @param accountId    of the owner
     * @param instrumentId 0 for all instruments
     * @param side         null for both
     * @param sessionId    session that entered the orders; 0 for all sessions
     */
    public CompletableFuture<Outcome> cancelAll(
        final long accountId, final int instrumentId, final Side side, final long sessionId) {
        return command(accountId, RequestKind.CANCEL, CancelAllEncoder.BLOCK_LENGTH, new CancelAllEncoder()::wrapAndApplyHeader,
            message -> message.instrumentId(instrumentId).sessionId(sessionId).side(side == null ? Side.NULL_VAL : side));
    }

    /** Cancels the cancel-on-disconnect orders of a session. */
    public CompletableFuture<Outcome> endSession(final long accountId, final long sessionId) {
        return command(accountId, RequestKind.CANCEL, EndSessionEncoder.BLOCK_LENGTH, new EndSessionEncoder()::wrapAndApplyHeader,
            message -> message.sessionId(sessionId));
    }

    /**
     * Starts a timer that cancels all orders of the account unless this method is called again in time; 0 stops the timer.
     */
    public CompletableFuture<Outcome> setDeadManTimer(final long accountId, final long timeoutNs) {
        return command(accountId, SetDeadManTimerEncoder.BLOCK_LENGTH, new SetDeadManTimerEncoder()::wrapAndApplyHeader,
            message -> message.timeoutNs(timeoutNs));
    }

    /** Transfers money to another account. Idempotent, like a deposit. */
    public CompletableFuture<Outcome> transfer(
        final long accountId, final long toAccountId, final int assetId, final long amount, final UUID idempotencyId) {
        return command(accountId, TransferEncoder.BLOCK_LENGTH, new TransferEncoder()::wrapAndApplyHeader, message -> {
            encode(idempotencyId, message.idempotencyId());
            message.toAccountId(toAccountId).amount(amount).assetId(assetId);
        });
    }

    /** Deposits an amount in minor units. A repeated id has no further effect and gets the same response. */
    public CompletableFuture<Outcome> deposit(
        final long accountId, final int assetId, final long amount, final UUID idempotencyId) {
        return command(accountId, DepositEncoder.BLOCK_LENGTH, new DepositEncoder()::wrapAndApplyHeader, message -> {
            encode(idempotencyId, message.idempotencyId());
            message.amount(amount).assetId(assetId);
        });
    }

    /** Deposits play money; a real exchange responds with WRONG_EXCHANGE_KIND. */
    public CompletableFuture<Outcome> depositPlayMoney(
        final long accountId, final int assetId, final long amount, final UUID idempotencyId) {
        return command(accountId, DepositPlayMoneyEncoder.BLOCK_LENGTH, new DepositPlayMoneyEncoder()::wrapAndApplyHeader,
            message -> {
                encode(idempotencyId, message.idempotencyId());
                message.amount(amount).assetId(assetId);
            });
    }

    /** Locks an amount for a withdrawal. With {@code settleAtOnce} the withdrawal is also settled. */
    public CompletableFuture<Outcome> requestWithdrawal(
        final long accountId, final int assetId, final long amount, final UUID idempotencyId, final boolean settleAtOnce) {
        return command(accountId, RequestWithdrawalEncoder.BLOCK_LENGTH, new RequestWithdrawalEncoder()::wrapAndApplyHeader,
            message -> {
                encode(idempotencyId, message.idempotencyId());
                message.amount(amount).assetId(assetId).settleAtOnce((short) (settleAtOnce ? 1 : 0));
            });
    }

    /** Creates an account, or returns the existing one with this external id. */
    public CompletableFuture<Outcome> createAccount(final UUID externalId) {
        return createAccount(externalId, 0);
    }

    /** The same for a sub-account of a master account; 0 for none. */
    public CompletableFuture<Outcome> createAccount(final UUID externalId, final long masterAccountId) {
        return command(OPERATOR, CreateAccountEncoder.BLOCK_LENGTH, new CreateAccountEncoder()::wrapAndApplyHeader, message -> {
            message.masterAccountId(masterAccountId);
            encode(externalId, message.externalId());
        });
    }

    /** Chooses whether an account pays its fees in the quote asset or in the asset that it receives. */
    public CompletableFuture<Outcome> setFeeAsset(final long accountId, final boolean isInQuote) {
        return command(accountId, SetFeeAssetEncoder.BLOCK_LENGTH, new SetFeeAssetEncoder()::wrapAndApplyHeader,
            message -> message.inQuote((short) (isInQuote ? 1 : 0)));
    }

    /** Sets the mode of the account's later orders that name none. */
    public CompletableFuture<Outcome> setSelfTradePrevention(final long accountId, final SelfTradePrevention mode) {
        return command(accountId, SetSelfTradePreventionEncoder.BLOCK_LENGTH,
            new SetSelfTradePreventionEncoder()::wrapAndApplyHeader, message -> message.mode(mode));
    }

    /** Marks a request of an account (0: of an operator) as received. The outcome of a repetition is ALREADY_EXECUTED. */
    public CompletableFuture<Outcome> useNonce(final long accountId, final long nonce, final long timestampMs) {
        return command(accountId, UseNonceEncoder.BLOCK_LENGTH, new UseNonceEncoder()::wrapAndApplyHeader,
            message -> message.nonce(nonce).timestampMs(timestampMs));
    }

    /** Queries the balances of an account. */
    public CompletableFuture<Balances> balances(final long accountId) {
        return query(accountId, Balances.class, QueryBalancesEncoder.BLOCK_LENGTH,
            new QueryBalancesEncoder()::wrapAndApplyHeader);
    }

    /**
     * Queries an open order by order id, or by client order id if {@code orderId} is 0. The page is empty if the order is not
     * open.
     */
    public CompletableFuture<OrderPage> openOrder(final long accountId, final long orderId, final String clientOrderId) {
        final Text id = Text.clientOrderId(clientOrderId);
        return query(accountId, OrderPage.class, QueryOrderEncoder.BLOCK_LENGTH, new QueryOrderEncoder()::wrapAndApplyHeader,
            message -> {
                id.encode(message.clientOrderId());
                message.orderId(orderId);
            });
    }

    /**
     * Queries a page of an account's open orders with ids above {@code afterOrderId}; {@code instrumentId} 0 for all
     * instruments.
     */
    public CompletableFuture<OrderPage> openOrders(final long accountId, final int instrumentId, final long afterOrderId) {
        return query(accountId, OrderPage.class, QueryOpenOrdersEncoder.BLOCK_LENGTH,
            new QueryOpenOrdersEncoder()::wrapAndApplyHeader, message -> {
                message.afterOrderId(afterOrderId).instrumentId(instrumentId);
            });
    }

    /** Operator: queries the totals of an asset, to check that they balance. */
    public CompletableFuture<AssetTotals> assetTotals(final int assetId) {
        return query(OPERATOR, AssetTotals.class, QueryAssetTotalsEncoder.BLOCK_LENGTH,
            new QueryAssetTotalsEncoder()::wrapAndApplyHeader, message -> message.assetId(assetId));
    }

    /** Queries the kind of the exchange. */
    public CompletableFuture<ExchangeKind> exchangeKind() {
        return query(OPERATOR, ExchangeKind.class, QueryExchangeKindEncoder.BLOCK_LENGTH,
            new QueryExchangeKindEncoder()::wrapAndApplyHeader);
    }

    /** Queries a limit of the engine. */
    public CompletableFuture<LimitState> limit(final Limit limit) {
        return query(OPERATOR, LimitState.class, QueryLimitEncoder.BLOCK_LENGTH, new QueryLimitEncoder()::wrapAndApplyHeader,
            message -> message.which(limit));
    }

    /** Asks whether the price band would refuse a limit now: PRICE_OUTSIDE_BAND, or else OK. */
    public CompletableFuture<ResultCode> checkPrice(final int instrumentId, final long priceTicks) {
        return query(OPERATOR, ResultCode.class, QueryPriceCheckEncoder.BLOCK_LENGTH,
            new QueryPriceCheckEncoder()::wrapAndApplyHeader, message -> {
                message.priceTicks(priceTicks).instrumentId(instrumentId);
            });
    }

    /** Queries users or custody; the module {@code accounts} encodes it. */
    public CompletableFuture<AccountsReply> queryAccounts(final byte[] find) {
        final int length = QueryAccountsEncoder.BLOCK_LENGTH + QueryAccountsEncoder.findHeaderLength() + find.length;
        return query(OPERATOR, AccountsReply.class, length, new QueryAccountsEncoder()::wrapAndApplyHeader,
            message -> message.putFind(find, 0, find.length));
    }

    /** Changes users or custody. */
    public CompletableFuture<Outcome> changeAccounts(final byte[] command) {
        final int length = AccountsCommandEncoder.BLOCK_LENGTH + AccountsCommandEncoder.commandHeaderLength() + command.length;
        return command(OPERATOR, length, new AccountsCommandEncoder()::wrapAndApplyHeader,
            message -> message.putCommand(command, 0, command.length));
    }

    /** Operator: queries a hash of the engine's state. */
    public CompletableFuture<StateHash> stateHash() {
        return query(OPERATOR, StateHash.class, QueryStateHashEncoder.BLOCK_LENGTH,
            new QueryStateHashEncoder()::wrapAndApplyHeader);
    }

    /**
     * Sends a request of a client session. {@link ClientSessionListener} receives its events. The request is resent after
     * changes of leader until it is executed.
     *
     * @param message {@link #NUMBERED_OFFSET} free bytes, then the encoded command with account, session and request number
     *                in its header
     * @param length  length of both in bytes
     * @return false if the queue or the account's share of it is full; nothing was sent
     */
    public boolean sendNumbered(final MutableDirectBuffer message, final int length) {
        return sendNumbered(message, length, RequestDeadline.NONE);
    }

    /**
     * Sends a request of a client session with a deadline: an engine time in ns since the epoch, or {@link RequestDeadline#NONE}.
     * A late request uses up its number and has the result DEADLINE_EXCEEDED.
     */
    public boolean sendNumbered(final MutableDirectBuffer message, final int length, final long deadlineNs) {
        return queue.offerNumbered(RequestQueue.NUMBERED, message, length, deadlineNs);
    }

    /**
     * Like {@link #sendNumbered}, but the number of a request that cannot be sent in time is {@link #skip skipped}. So every
     * number gets a result, even if the client has disconnected and later requests are executed.
     */
    public boolean sendOrSkip(final MutableDirectBuffer message, final int length) {
        return sendOrSkip(message, length, RequestDeadline.NONE);
    }

    /** The same with a deadline, see {@link #sendNumbered(MutableDirectBuffer, int, long)}. */
    public boolean sendOrSkip(final MutableDirectBuffer message, final int length, final long deadlineNs) {
        return queue.offerNumbered(RequestQueue.NUMBERED_OR_SKIPPED, message, length, deadlineNs);
    }

    /** Consumes a request number of a client session without any other effect. Returns false if the queue is full. */
    public boolean skip(final long accountId, final int clientSessionId, final long request) {
        final MutableDirectBuffer message = Skip.encode(gatewayId, accountId, clientSessionId, request);
        return sendOrSkip(message, message.capacity());
    }

    /**
     * Like {@link #skip}, but the number is not consumed if the client session has left this gateway by the time that the command
     * arrives, or if the command cannot be sent in time.
     */
    public boolean skipWhileConnected(final long accountId, final int clientSessionId, final long request) {
        final MutableDirectBuffer message = Skip.encodeWhileConnected(gatewayId, accountId, clientSessionId, request);
        return sendNumbered(message, message.capacity());
    }

    /** Returns a correlation id that no other message of this process has. */
    public long nextCorrelationId() {
        return queue.nextCorrelationId();
    }

    /** Id of this gateway. */
    public int gatewayId() {
        return gatewayId;
    }

    /** Whether the session with the leader is active. */
    public boolean isConnected() {
        return connected.getAsBoolean();
    }

    /** Used share of the ring buffer of unsent requests, 0 to 1. At 1 requests fail with BUSY. */
    public double ringUsage() {
        return queue.ringUsage();
    }

    /** Unanswered requests as a share of their limit, 0 to 1. At 1 requests fail with BUSY. */
    public double pendingUsage() {
        return queue.pendingUsage();
    }

    <M> CompletableFuture<Outcome> command(
        final long accountId, final int length, final Codec<M> codec, final Consumer<M> fields) {
        return command(accountId, RequestKind.COMMAND, length, codec, fields);
    }

    <M> CompletableFuture<Outcome> command(
        final long accountId, final RequestKind kind, final int length, final Codec<M> codec, final Consumer<M> fields) {
        final RequestQueue.Encoder encoder = encoder(accountId, codec, fields);
        final CarriedNonce nonce = CarriedNonce.current();
        if (nonce != null && nonce.isSet()) {
            return nonce.send(queue, kind, HEADER + length, encoder);
        }
        return queue.submit(Outcome.class, kind, HEADER + length, encoder);
    }

    <T, M> CompletableFuture<T> query(final long accountId, final Class<T> responseType, final int length, final Codec<M> codec) {
        return query(accountId, responseType, length, codec, _ -> { });
    }

    <T, M> CompletableFuture<T> query(
        final long accountId, final Class<T> responseType, final int length, final Codec<M> codec, final Consumer<M> fields) {
        return queue.submit(responseType, RequestKind.QUERY, HEADER + length, encoder(accountId, codec, fields));
    }

    /** Every command and query begins with the same header. The agent sets its sequence number later. */
    private <M> RequestQueue.Encoder encoder(final long accountId, final Codec<M> codec, final Consumer<M> fields) {
        return (buffer, correlationId) -> {
            new CommandHeaderEncoder().wrap(buffer, HEADER)
                .inSequence(0).correlationId(correlationId).accountId(accountId).gatewayId(gatewayId).clientSessionId(0);
            fields.accept(codec.wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()));
        };
    }

    static void encode(final UUID id, final Id128Encoder field) {
        field.high(id.getMostSignificantBits()).low(id.getLeastSignificantBits());
    }

    /** The method with which a generated encoder begins its message. */
    @FunctionalInterface
    interface Codec<M> {
        M wrapAndApplyHeader(MutableDirectBuffer buffer, int offset, MessageHeaderEncoder header);
    }

    /** Balances of an account, up to date with the given event and report. */
    public record Balances(ResultCode code, long eventSequence, long reportNumber, List<Balance> balances) {
        /** Returns the balance of an asset; zeros if the account has none. */
        public Balance of(final int assetId) {
            return balances.stream().filter(balance -> balance.assetId() == assetId).findFirst()
                .orElse(new Balance(assetId, 0, 0));
        }
    }

    /** Balance of one asset, in minor units. */
    public record Balance(int assetId, long available, long locked) {
    }

    /**
     * Open orders of an account, up to date with the given event and report; {@code more} is true if another page follows.
     * For {@link ClusterRequests#openOrder}, {@code timestampNs} is the engine's time: no command with an earlier deadline is
     * executed after the lookup. It is 0 for other queries.
     */
    public record OrderPage(
        ResultCode code, long eventSequence, long reportNumber, boolean more, List<OpenOrder> orders, long timestampNs) {
    }

    /** An order of a list. All orders of a list have the session of the first. */
    public record ListedOrder(Side side, NewOrder order) {
    }

    /**
     * An open order. {@code stopPriceTicks} of a trailing stop is the current trigger price, {@code orderListId} is 0 for
     * none, and a pending order becomes active when the working order of its list has ended. An order is working if it is
     * in the book: neither pending nor a stop that waits. {@code quoteSetId} is 0 unless it is a quote.
     */
    public record OpenOrder(
        long orderId, int instrumentId, Side side, NewOrder terms, long executedLots, long executedQuote,
        long preventedLots, long remainingLots, long timestampNs, long orderListId, boolean isPending, boolean isWorking,
        int quoteSetId, long updatedNs) {
        /** Creates an order as it is on entry. */
        public OpenOrder(
            final long orderId, final int instrumentId, final Side side, final NewOrder terms, final long executedLots,
            final long executedQuote, final long preventedLots, final long remainingLots, final long timestampNs,
            final long orderListId, final boolean isPending) {
            this(orderId, instrumentId, side, terms, executedLots, executedQuote, preventedLots, remainingLots, timestampNs,
                orderListId, isPending, !isPending && terms.stopPriceTicks() == 0 && terms.trailingDeltaBasisPoints() == 0, 0,
                timestampNs);
        }
    }

    /** A limit, how much of it is in use (-1 if it has no single count), and the highest value that can be set. */
    public record LimitState(int value, int used, int max) {
    }

    /** Sums over all accounts, in minor units. */
    public record AssetTotals(
        ResultCode code, long accountsTotal, long feesCollected, long depositsTotal, long withdrawalsTotal,
        long eventSequence) {
    }

    /** Hash of the engine's state, and the position at which it was calculated. */
    public record StateHash(long stateHash, long eventSequence, long logPosition, long openOrderCount, long accountCount) {
    }
}
