package io.bourse.client.trading;

import io.bourse.trading.AmendOrderBatchEncoder;
import io.bourse.trading.AmendOrderEncoder;
import io.bourse.trading.BookDepth;
import io.bourse.trading.CancelOrderBatchEncoder;
import io.bourse.trading.CancelOrderEncoder;
import io.bourse.trading.CancelOrderListEncoder;
import io.bourse.trading.ChangeMarginEncoder;
import io.bourse.trading.GroupSizeEncodingDecoder;
import io.bourse.trading.MarginAction;
import io.bourse.trading.MassCancelEncoder;
import io.bourse.trading.MassQuoteEncoder;
import io.bourse.trading.MessageHeaderEncoder;
import io.bourse.trading.NewOrderBatchEncoder;
import io.bourse.trading.NewOrderEncoder;
import io.bourse.trading.NewOrderListEncoder;
import io.bourse.trading.OrderType;
import io.bourse.trading.ReplaceOrderEncoder;
import io.bourse.trading.ResetProtectionEncoder;
import io.bourse.trading.Side;
import io.bourse.trading.TimeInForce;
import io.bourse.wire.Cancels;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.OffsetEpochNanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.nio.channels.Selector;
import java.util.concurrent.TimeUnit;

/**
 * A client of the binary protocol, docs/clients/binary-protocol.md. It stays connected to one of several gateways. Each request
 * is executed at most once and each report is delivered exactly once, across all connection losses.
 *
 * <pre>{@code
 * try (TradingClient client = new TradingClient(configuration)) {
 *     while (isRunning) {
 *         client.poll(listener);                 // connects, sends, receives
 *         if (client.isLoggedOn() && wantsToBuy) {
 *             client.newOrder().instrumentId(1).side(Side.BUY).price(15025).quantity(10);
 *             final long request = client.send();   // above 0: sent, listener.onRequestDone reports the outcome
 *         }
 *     }
 * }
 * }</pre>
 *
 * <p>The client is used by one thread, which must call {@link #poll} continuously, at least once per heartbeat interval. Only
 * {@link #poll} reads and writes the socket. It never blocks, except to resolve the host name of a gateway. The client does
 * not allocate memory while it is connected, except in the TLS implementation of the JDK and to move to another gateway.
 *
 * <p>When a gateway drains before a planned stop, the client logs on at the next one while it still trades through the first.
 * It accepts requests all the time, and no order is cancelled, even without a grace period.
 *
 * <p>If the connection is lost, unanswered requests are sent again through the next gateway, unless they were executed.
 * Without a deadline they are then executed however late that is. To prevent this, set {@code deadlineNs} in a request, or a
 * default with {@link TradingClientConfiguration#withRequestTimeoutMs}. The exchange rejects a request that is late by its own
 * clock: {@link TradingListener#onRequestDone} then reports the code {@value #DEADLINE_EXCEEDED}.
 */
public final class TradingClient implements AutoCloseable {
    /**
     * Returned by {@link #send} when {@value #UNANSWERED_MAX} requests are unanswered; fewer with mass quotes or lists.
     * Call {@link #poll}, then try again.
     */
    public static final long BACK_PRESSURED = -1;
    /** Returned by {@link #send} before the client is logged on, see {@link TradingListener#onLoggedOn}. */
    public static final long NOT_LOGGED_ON = -2;
    /** Reserved for a request that the gateway does not know. Every gateway that this client accepts knows all of them. */
    public static final long NOT_SUPPORTED = -3;
    /** The code in the RequestDone of a request that has reached the exchange after its deadline. */
    public static final int DEADLINE_EXCEEDED = 75;
    /** Maximum number of unanswered requests, apart from the {@link #WITHDRAWAL_RESERVE}. */
    public static final int UNANSWERED_MAX = 1_024;
    /** Further requests that may be unanswered if they are cancels, so that a client can always remove its orders. */
    public static final int WITHDRAWAL_RESERVE = 16;
    /** Maximum number of quotes in a mass quote. */
    public static final int QUOTES_MAX = 15;
    /** Maximum number of orders, amends or cancels in a batch. */
    public static final int BATCH_MAX = 100;

    private static final int HEADER = FrameChannel.LENGTH_FIELD;
    private static final int BLOCK = HEADER + MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int LISTED_ORDERS_MAX = 3;
    /** Every request begins with its number and the send time. */
    private static final int REQUEST_NUMBER = BLOCK + NewOrderEncoder.requestEncodingOffset();
    private static final int SEND_TIME = BLOCK + NewOrderEncoder.sendTimeNsEncodingOffset();
    private static final int REQUEST_LENGTH_MAX = BLOCK + NewOrderBatchEncoder.BLOCK_LENGTH +
        GroupSizeEncodingDecoder.ENCODED_LENGTH + BATCH_MAX * NewOrderBatchEncoder.OrdersEncoder.sbeBlockLength();
    /** Room for the maximum number of unanswered orders, in bytes. */
    private static final int UNANSWERED_LENGTH_MAX = UNANSWERED_MAX * (BLOCK + NewOrderEncoder.BLOCK_LENGTH);
    /** Room for the reserve, in bytes. A full mass quote is the longest cancel. */
    private static final int RESERVE_LENGTH = WITHDRAWAL_RESERVE * 640;
    /** Room for all unanswered requests and some other messages, in bytes. */
    private static final int SEND_CAPACITY = UNANSWERED_LENGTH_MAX + RESERVE_LENGTH + 64 * 128;

    static {
        // Agrona would fail with an IllegalAccessError that does not say what to do.
        if (!Object.class.getModule().isExported("jdk.internal.misc", UnsafeBuffer.class.getModule())) {
            throw new IllegalStateException("start the JVM with --add-opens java.base/jdk.internal.misc=ALL-UNNAMED");
        }
    }

    private final EpochNanoClock clock = new OffsetEpochNanoClock();
    private final UnansweredRequests unanswered =
        new UnansweredRequests(UNANSWERED_MAX, UNANSWERED_LENGTH_MAX, WITHDRAWAL_RESERVE, RESERVE_LENGTH);
    private final Subscriptions subscriptions = new Subscriptions();
    private final UnsafeBuffer requestFrame = new UnsafeBuffer(new byte[REQUEST_LENGTH_MAX]);
    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    private final NewOrderEncoder newOrder = new NewOrderEncoder();
    private final CancelOrderEncoder cancelOrder = new CancelOrderEncoder();
    private final AmendOrderEncoder amendOrder = new AmendOrderEncoder();
    private final ReplaceOrderEncoder replaceOrder = new ReplaceOrderEncoder();
    private final MassCancelEncoder massCancel = new MassCancelEncoder();
    private final MassQuoteEncoder massQuote = new MassQuoteEncoder();
    private final ResetProtectionEncoder resetProtection = new ResetProtectionEncoder();
    private final ChangeMarginEncoder changeMargin = new ChangeMarginEncoder();
    private final NewOrderListEncoder newOrderList = new NewOrderListEncoder();
    private final CancelOrderListEncoder cancelOrderList = new CancelOrderListEncoder();
    private final NewOrderBatchEncoder newOrderBatch = new NewOrderBatchEncoder();
    private final CancelOrderBatchEncoder cancelOrderBatch = new CancelOrderBatchEncoder();
    private final AmendOrderBatchEncoder amendOrderBatch = new AmendOrderBatchEncoder();
    private final GroupSizeEncodingDecoder group = new GroupSizeEncodingDecoder();
    private final Cancels cancels = new Cancels();
    private final FrameChannel channel = new FrameChannel(SEND_CAPACITY);
    private final TradingSession session;
    private final GatewayConnection connection;
    private final long requestTimeoutNs;
    private int requestLength;
    /** Of the group of the prepared request; 0 if it has none. */
    private int entryCountMax;
    /** Where the prepared request has its deadline in the frame. */
    private int deadlineOffset;

    /** Creates a client. {@link #poll} connects it. */
    public TradingClient(final TradingClientConfiguration configuration) {
        session = new TradingSession(configuration, channel, unanswered, subscriptions);
        connection = new GatewayConnection(configuration, channel, session);
        requestTimeoutNs = TimeUnit.MILLISECONDS.toNanos(configuration.requestTimeoutMs());
    }

    // ---- requests

    /**
     * Prepares an order: LIMIT, good till cancelled, all other fields 0. Set at least instrument, side, price and quantity,
     * then call {@link #send}.
     */
    public NewOrderEncoder newOrder() {
        prepare(NewOrderEncoder.BLOCK_LENGTH, NewOrderEncoder.deadlineNsEncodingOffset());
        return newOrder.wrapAndApplyHeader(requestFrame, HEADER, headerEncoder)
            .side(Side.NULL_VAL).orderType(OrderType.LIMIT).timeInForce(TimeInForce.GTC);
    }

    /** Prepares the cancellation of an order. Set its order id or client order id, then call {@link #send}. */
    public CancelOrderEncoder cancelOrder() {
        prepare(CancelOrderEncoder.BLOCK_LENGTH, CancelOrderEncoder.deadlineNsEncodingOffset());
        return cancelOrder.wrapAndApplyHeader(requestFrame, HEADER, headerEncoder);
    }

    /**
     * Prepares a change of the price and total quantity of an order. Set both and one id of the order, then call
     * {@link #send}.
     */
    public AmendOrderEncoder amendOrder() {
        prepare(AmendOrderEncoder.BLOCK_LENGTH, AmendOrderEncoder.deadlineNsEncodingOffset());
        return amendOrder.wrapAndApplyHeader(requestFrame, HEADER, headerEncoder);
    }

    /**
     * Prepares the replacement of an order by a new one on the same instrument and side: LIMIT, good till cancelled. Set one
     * id of the old order and the price and quantity of the new one, then call {@link #send}.
     */
    public ReplaceOrderEncoder replaceOrder() {
        prepare(ReplaceOrderEncoder.BLOCK_LENGTH, ReplaceOrderEncoder.deadlineNsEncodingOffset());
        return replaceOrder.wrapAndApplyHeader(requestFrame, HEADER, headerEncoder)
            .orderType(OrderType.LIMIT).timeInForce(TimeInForce.GTC);
    }

    /**
     * Prepares the cancellation of all orders. To cancel fewer, set instrument, side or {@code onlySession}. Then call
     * {@link #send}.
     */
    public MassCancelEncoder massCancel() {
        prepare(MassCancelEncoder.BLOCK_LENGTH, MassCancelEncoder.deadlineNsEncodingOffset());
        return massCancel.wrapAndApplyHeader(requestFrame, HEADER, headerEncoder).side(Side.NULL_VAL);
    }

    /**
     * Prepares quotes on up to {@value #QUOTES_MAX} instruments, which replace those of the same quote set and instruments. Set
     * the quote set, then the number of quotes, then each quote, and call {@link #send}:
     *
     * <pre>{@code
     * client.massQuote().quoteSetId(1).quotesCount(1).next()
     *     .instrumentId(1).bidPrice(15020).bidQuantity(10).askPrice(15030).askQuantity(10);
     * }</pre>
     *
     * <p>The quote set must have been set up with {@link #resetProtection}. A quantity of 0 cancels a side.
     */
    public MassQuoteEncoder massQuote() {
        prepare(MassQuoteEncoder.BLOCK_LENGTH, MassQuoteEncoder.deadlineNsEncodingOffset(),
            QUOTES_MAX, MassQuoteEncoder.QuotesEncoder.sbeBlockLength());
        return massQuote.wrapAndApplyHeader(requestFrame, HEADER, headerEncoder);
    }

    /**
     * Prepares the limits of a quote set. They must be set before its first quote, and again after a fill has reached one of
     * them: all quotes of the set have then been cancelled, and new ones are refused. Set the quote set, the window and the
     * limits, then call {@link #send}.
     */
    public ResetProtectionEncoder resetProtection() {
        prepare(ResetProtectionEncoder.BLOCK_LENGTH, ResetProtectionEncoder.deadlineNsEncodingOffset());
        return resetProtection.wrapAndApplyHeader(requestFrame, HEADER, headerEncoder);
    }

    /** Prepares a change of the leverage, the margin mode or the money of a perpetual. */
    public ChangeMarginEncoder changeMargin() {
        prepare(ChangeMarginEncoder.BLOCK_LENGTH, ChangeMarginEncoder.deadlineNsEncodingOffset());
        return changeMargin.wrapAndApplyHeader(requestFrame, HEADER, headerEncoder).action(MarginAction.NULL_VAL);
    }

    /**
     * Prepares orders that depend on each other: two for OCO and OTO, three for OTOCO. All are entered, or none. Set at least
     * side, type, time in force and quantity of each, then call {@link #send}. A profit target with a stop:
     *
     * <pre>{@code
     * var orders = client.newOrderList().instrumentId(1).listType(OrderListType.OCO).ordersCount(2);
     * orders.next().side(SELL).orderType(LIMIT_MAKER).timeInForce(GTC).quantity(10).price(16000);
     * orders.next().side(SELL).orderType(STOP_LOSS).timeInForce(GTC).quantity(10).stopPrice(14000);
     * }</pre>
     */
    public NewOrderListEncoder newOrderList() {
        prepare(NewOrderListEncoder.BLOCK_LENGTH, NewOrderListEncoder.deadlineNsEncodingOffset(),
            LISTED_ORDERS_MAX, NewOrderListEncoder.OrdersEncoder.sbeBlockLength());
        return newOrderList.wrapAndApplyHeader(requestFrame, HEADER, headerEncoder);
    }

    /** Prepares the cancellation of a list. Set the {@code orderListId} of its orders, then call {@link #send}. */
    public CancelOrderListEncoder cancelOrderList() {
        prepare(CancelOrderListEncoder.BLOCK_LENGTH, CancelOrderListEncoder.deadlineNsEncodingOffset());
        return cancelOrderList.wrapAndApplyHeader(requestFrame, HEADER, headerEncoder);
    }

    /**
     * Prepares 1 to {@value #BATCH_MAX} independent orders in one message. Set their count, then at least instrument, side,
     * type, time in force and quantity of each. Each order is a request with its own outcome: {@link #send} returns the number of
     * the first, and the others have the following numbers.
     */
    public NewOrderBatchEncoder newOrderBatch() {
        prepare(NewOrderBatchEncoder.BLOCK_LENGTH, NewOrderBatchEncoder.deadlineNsEncodingOffset(),
            BATCH_MAX, NewOrderBatchEncoder.OrdersEncoder.sbeBlockLength());
        return newOrderBatch.wrapAndApplyHeader(requestFrame, HEADER, headerEncoder);
    }

    /** Prepares 1 to {@value #BATCH_MAX} cancels in one message. They are numbered as in {@link #newOrderBatch}. */
    public CancelOrderBatchEncoder cancelOrderBatch() {
        prepare(CancelOrderBatchEncoder.BLOCK_LENGTH, CancelOrderBatchEncoder.deadlineNsEncodingOffset(),
            BATCH_MAX, CancelOrderBatchEncoder.CancelsEncoder.sbeBlockLength());
        return cancelOrderBatch.wrapAndApplyHeader(requestFrame, HEADER, headerEncoder);
    }

    /**
     * Prepares 1 to {@value #BATCH_MAX} amends in one message. They are numbered as in {@link #newOrderBatch}. Set their count,
     * then price, quantity and one id of each order.
     */
    public AmendOrderBatchEncoder amendOrderBatch() {
        prepare(AmendOrderBatchEncoder.BLOCK_LENGTH, AmendOrderBatchEncoder.deadlineNsEncodingOffset(),
            BATCH_MAX, AmendOrderBatchEncoder.AmendsEncoder.sbeBlockLength());
        return amendOrderBatch.wrapAndApplyHeader(requestFrame, HEADER, headerEncoder);
    }

    /**
     * Sends the prepared request. The next {@link #poll} writes it to the socket. Its outcome is reported by
     * {@link TradingListener#onRequestDone} or {@link TradingListener#onRequestNotExecuted}.
     *
     * @return the request number, above 0; else {@link #BACK_PRESSURED} or {@link #NOT_LOGGED_ON}, and the request remains
     *         prepared. A default deadline counts from the first call
     * @throws IllegalStateException if no request is prepared, or its group has no entries or too many
     */
    public long send() {
        if (requestLength == 0) {
            throw new IllegalStateException("prepare a request first, for example with newOrder()");
        }
        if (entryCountMax > 0) {
            if (group.numInGroup() < 1 || group.numInGroup() > entryCountMax) {
                throw new IllegalStateException("set the count of the request's entries to a number from 1 to " + entryCountMax);
            }
            setLength(group.offset() - BLOCK + group.encodedLength() + group.numInGroup() * group.blockLength());
        }
        final long nowNs = clock.nanoTime();
        final boolean isCancel = cancels.includesBinary(requestFrame, HEADER);
        if (requestTimeoutNs > 0 && deadlineNs() == 0 && !isCancel) {
            requestFrame.putLong(deadlineOffset, nowNs + requestTimeoutNs, ByteOrder.LITTLE_ENDIAN);
        }
        if (!isLoggedOn()) {
            return NOT_LOGGED_ON;
        }
        final long request = session.nextRequest();
        requestFrame.putLong(REQUEST_NUMBER, request, ByteOrder.LITTLE_ENDIAN);
        requestFrame.putLong(SEND_TIME, nowNs, ByteOrder.LITTLE_ENDIAN);
        if (!session.send(requestFrame, requestLength, isCancel)) {
            return BACK_PRESSURED;
        }
        requestLength = 0;
        return request;
    }

    /**
     * Sends a query as soon as the client is logged on. If the connection is lost before the response is complete, the query is
     * repeated.
     */
    public void query(final Query query) {
        session.query(query);
    }

    /**
     * Subscribes to the book and the trades of an instrument. After a loss of the connection, the missed updates follow,
     * or else a new snapshot. An earlier subscription to the instrument is replaced.
     *
     * @param instrumentId see {@link TradingListener#onInstrument}
     * @param depth        BEST for {@link TradingListener#onBestPrices} alone; LEVELS adds {@link TradingListener#onBookLevel}
     *                     and {@link TradingListener#onBookChange}; ORDERS adds {@link TradingListener#onBookOrder}
     */
    public void subscribe(final int instrumentId, final BookDepth depth) {
        subscriptions.add(instrumentId, depth);
    }

    /** Ends a subscription. Some more messages may still arrive. */
    public void unsubscribe(final int instrumentId) {
        subscriptions.remove(instrumentId);
    }

    // ---- state

    /** Whether the client is logged on and accepts requests. */
    public boolean isLoggedOn() {
        return connection.isLoggedOn();
    }

    /**
     * Whether the client has stopped for good: after {@link #close}, when another program has taken over the session, when
     * the next report is no longer retained, or when every gateway has refused the logon for a lasting reason, such as a wrong
     * key. Unanswered requests may still be executed.
     */
    public boolean isClosed() {
        return connection.isClosed();
    }

    /** Number of unanswered requests, up to {@link #UNANSWERED_MAX} and the {@link #WITHDRAWAL_RESERVE}. */
    public int unanswered() {
        return unanswered.count();
    }

    /**
     * Number of the next report. To continue there after a restart, store it together with the results of the earlier
     * reports, see {@link TradingClientConfiguration}. Before the first logon it is 0 if only new reports were requested.
     */
    public long nextReport() {
        return session.nextReport();
    }

    /** Logs out. Cancel-on-disconnect orders are cancelled after the grace period. */
    @Override
    public void close() {
        connection.close();
    }

    /**
     * Makes a selector report when this client has data to read, also after reconnects. One thread can then serve many clients
     * without polling the idle ones. It must still {@link #poll} a client after sending, and several times per heartbeat
     * interval.
     *
     * @param attachment of the selection keys
     * @throws IllegalStateException if the client has been polled before
     */
    public void register(final Selector selector, final Object attachment) {
        channel.register(selector, attachment);
    }

    /**
     * Performs all work that does not block: connects, logs on, sends requests and heartbeats, and passes received messages
     * to the listener. Exceptions of the listener are rethrown; the message counts as delivered.
     *
     * @return the number of messages received; 0 if there was no work
     */
    public int poll(final TradingListener listener) {
        return connection.poll(listener);
    }

    private long deadlineNs() {
        return requestFrame.getLong(deadlineOffset, ByteOrder.LITTLE_ENDIAN);
    }

    private void prepare(final int blockLength, final int deadlineInBlock) {
        prepare(blockLength, deadlineInBlock, 0, 0);
    }

    private void prepare(final int blockLength, final int deadlineInBlock, final int countMax, final int entryLength) {
        deadlineOffset = BLOCK + deadlineInBlock;
        entryCountMax = countMax;
        group.wrap(requestFrame, BLOCK + blockLength);
        requestFrame.setMemory(0, group.offset() + group.encodedLength() + countMax * entryLength, (byte) 0);
        setLength(blockLength);
    }

    /** Sets the length of the prepared request, without its header. */
    private void setLength(final int length) {
        requestLength = BLOCK + length;
        requestFrame.putShort(0, (short) (requestLength - HEADER), ByteOrder.LITTLE_ENDIAN);
    }
}
