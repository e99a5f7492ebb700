package io.bourse.gateway.api.binary;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.InstrumentRule;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.Protections;
import io.bourse.gateway.trading.ClientSessions;
import io.bourse.gateway.trading.books.Subscriptions;
import io.bourse.gateway.trading.reports.Frame;
import io.bourse.gateway.trading.reports.OrderNumber;
import io.bourse.trading.BalanceEncoder;
import io.bourse.trading.BookBeginEncoder;
import io.bourse.trading.BookCurrentEncoder;
import io.bourse.trading.FillDecoder;
import io.bourse.trading.HeartbeatEncoder;
import io.bourse.trading.InstrumentEncoder;
import io.bourse.trading.InstrumentRulesEncoder;
import io.bourse.trading.InstrumentState;
import io.bourse.trading.InstrumentStatusEncoder;
import io.bourse.trading.LogonAckEncoder;
import io.bourse.trading.LogonRejectEncoder;
import io.bourse.trading.LogoutEncoder;
import io.bourse.trading.MessageHeaderDecoder;
import io.bourse.trading.MoveRequestEncoder;
import io.bourse.trading.OpenOrderEncoder;
import io.bourse.trading.OrderType;
import io.bourse.trading.ProtectionStatusEncoder;
import io.bourse.trading.ProtectionTriggeredEncoder;
import io.bourse.trading.QueryDoneEncoder;
import io.bourse.trading.RequestRefusedEncoder;
import io.bourse.trading.SessionCode;
import io.bourse.trading.Side;
import io.bourse.trading.TimeInForce;
import io.bourse.wire.LabelFields;
import io.bourse.wire.OrderFlag;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;

import java.util.Map;

/**
 * The output of one connection: encodes the messages that the gateway itself creates, and collects all frames in batches. Runs on
 * the event loop of the connection.
 */
final class ResponsePublisher implements Subscriptions.Output {
    private static final int BATCH_LENGTH = 4 * 1024;
    /** Unsent bytes at which a client counts as too slow. Only responses get there: reports and market data wait for room. */
    private static final int BACKLOG_MAX = 1024 * 1024;

    private final Frame frame = new Frame();
    private final LogonAckEncoder logonAck = new LogonAckEncoder();
    private final LogonRejectEncoder logonReject = new LogonRejectEncoder();
    private final HeartbeatEncoder heartbeat = new HeartbeatEncoder();
    private final LogoutEncoder logout = new LogoutEncoder();
    private final RequestRefusedEncoder refused = new RequestRefusedEncoder();
    private final OpenOrderEncoder openOrder = new OpenOrderEncoder();
    private final BalanceEncoder balance = new BalanceEncoder();
    private final InstrumentEncoder instrument = new InstrumentEncoder();
    private final InstrumentStatusEncoder instrumentStatus = new InstrumentStatusEncoder();
    private final InstrumentRulesEncoder instrumentRules = new InstrumentRulesEncoder();
    private final QueryDoneEncoder queryDone = new QueryDoneEncoder();
    private final BookBeginEncoder bookBegin = new BookBeginEncoder();
    private final ProtectionTriggeredEncoder protectionTriggered = new ProtectionTriggeredEncoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FillDecoder fill = new FillDecoder();
    private final ChannelHandlerContext context;
    private ByteBuf batch;
    private long flushedNs;
    private boolean isClosed;
    /** A client of an earlier version may fail on a message that it does not know and has not asked for. */
    private boolean takesNotices;

    ResponsePublisher(final ChannelHandlerContext context) {
        this.context = context;
    }

    /** Runs a task on the event loop, unless the connection is closed by then, and sends what it writes. For any thread. */
    @Override
    public void execute(final Runnable task) {
        context.executor().execute(() -> {
            if (!isClosed) {
                task.run();
                flush();
            }
        });
    }

    /** Whether reports and market data may be written now. */
    @Override
    public boolean hasRoom() {
        return !isClosed && context.channel().isWritable();
    }

    boolean isOverflowing() {
        return context.channel().bytesBeforeWritable() > BACKLOG_MAX;
    }

    /** When something was sent last, by {@link System#nanoTime}. */
    long flushedNs() {
        return flushedNs;
    }

    /** Adds the first bytes of {@link #frame} to the batch. */
    @Override
    public void write(final int length) {
        if (isClosed) {
            return;
        }
        if (batch != null && batch.writableBytes() < length) {
            endBatch();
        }
        if (batch == null) {
            batch = context.alloc().directBuffer(BATCH_LENGTH, BATCH_LENGTH);
        }
        batch.writeBytes(frame.bytes(), 0, length);
    }

    /** Sends the batch. For a client that is behind, it is filled first: each small message would hold a whole buffer. */
    void flush() {
        if (batch != null) {
            flushedNs = System.nanoTime();
            if (isClosed || hasRoom()) {
                endBatch();
            }
            context.flush();
        }
    }

    /** Sends what has been written and closes the connection. Later messages are dropped. */
    void close() {
        isClosed = true;
        flush();
        ClientSessions.closeSoon(context);
    }

    private void endBatch() {
        final ByteBuf full = batch;
        batch = null;
        context.write(full, context.voidPromise());
    }

    /** A frame to write into, until the next message. */
    @Override
    public Frame frame() {
        return frame;
    }

    void onLogon(final int clientVersion) {
        takesNotices = clientVersion >= FillDecoder.triggersProtectionSinceVersion();
    }

    /** Adds the report in {@link #frame}, and the message that follows from it. */
    void report(final int length) {
        write(length);
        if (!takesNotices || header.wrap(frame.buffer(), Frame.BODY).templateId() != FillDecoder.TEMPLATE_ID) {
            return;
        }
        if (fill.wrapAndApplyHeader(frame.buffer(), Frame.BODY, header).triggersProtection() == 1) {
            protectionTriggered(fill.report(), fill.timeNs(), fill.quoteSetId());
        }
    }

    private void protectionTriggered(final long fillReport, final long timeNs, final int quoteSetId) {
        protectionTriggered.wrapAndApplyHeader(frame.begin(ProtectionTriggeredEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .fillReport(fillReport).timeNs(timeNs).quoteSetId(quoteSetId);
        write(frame.length());
    }

    void protection(final long queryId, final Protections.Status set) {
        new ProtectionStatusEncoder()
            .wrapAndApplyHeader(frame.begin(ProtectionStatusEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .queryId(queryId).quoteSetId(set.quoteSetId()).isTriggered((short) (set.isTriggered() ? 1 : 0))
            .windowNs(set.limits().windowNs()).maxQuantity(set.limits().maxLots()).maxFills(set.limits().maxFills())
            .maxNetQuantity(set.limits().maxNetLots()).quantity(set.lots()).fills(set.fills()).netQuantity(set.netLots());
        write(frame.length());
    }

    @Override
    public void onCurrent(final int instrumentId, final long updateId) {
        if (takesNotices) {
            new BookCurrentEncoder().wrapAndApplyHeader(frame.begin(BookCurrentEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
                .updateId(updateId).instrumentId(instrumentId);
            write(frame.length());
        }
    }

    void logonAck(
        final long lastRequest, final long nextReport, final long newestReport,
        final long accountId, final int requestsPerSecond, final long retainedSinceNs) {
        logonAck.wrapAndApplyHeader(frame.begin(LogonAckEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .lastRequest(lastRequest).nextReport(nextReport).newestReport(newestReport).accountId(accountId)
            .requestsPerSecond(requestsPerSecond).retainedSinceNs(retainedSinceNs);
        write(frame.length());
    }

    void logonReject(final int code, final long oldestReport) {
        logonReject.wrapAndApplyHeader(frame.begin(LogonRejectEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .oldestReport(oldestReport).code(code);
        write(frame.length());
    }

    void heartbeat(final long newestReport) {
        heartbeat.wrapAndApplyHeader(frame.begin(HeartbeatEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .newestReport(newestReport);
        write(frame.length());
    }

    void logout(final SessionCode code) {
        logout.wrapAndApplyHeader(frame.begin(LogoutEncoder.BLOCK_LENGTH), Frame.BODY, frame.header()).code(code);
        write(frame.length());
    }

    void moveRequest(final int remainingMs, final int graceMs) {
        new MoveRequestEncoder().wrapAndApplyHeader(frame.begin(MoveRequestEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .remainingMs(remainingMs).graceMs(graceMs);
        write(frame.length());
    }

    void refused(final long request, final long sendTimeNs, final SessionCode code, final int retryAfterMs) {
        refused.wrapAndApplyHeader(frame.begin(RequestRefusedEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .request(request).sendTimeNs(sendTimeNs).retryAfterMs(retryAfterMs).code(code.value());
        write(frame.length());
    }

    void openOrder(final long queryId, final ClusterRequests.OpenOrder order) {
        openOrder.wrapAndApplyHeader(frame.begin(OpenOrderEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .queryId(queryId)
            .timeNs(order.timestampNs())
            .orderId(order.orderId())
            .clientOrderId(OrderNumber.parse(order.terms().clientOrderId()))
            .price(order.terms().priceTicks())
            .quantity(order.terms().quantityLots())
            .remaining(order.remainingLots())
            .executed(order.executedLots())
            .stopPrice(order.terms().stopPriceTicks())
            .instrumentId(order.instrumentId())
            .sessionId((int) order.terms().sessionId())
            .side(Side.get(order.side().value()))
            .orderType(OrderType.get(order.terms().type().value()))
            .timeInForce(TimeInForce.get(order.terms().timeInForce().value()))
            .cancelOnDisconnect((short) (order.terms().cancelOnDisconnect() ? 1 : 0))
            .orderListId(order.orderListId())
            .isPending((short) (order.isPending() ? 1 : 0))
            .displayQuantity(order.terms().displayLots())
            .quoteSetId(order.quoteSetId())
            .flags((short) OrderFlag.bits(order.terms().flags()));
        LabelFields.OPEN_ORDER.write(openOrder.buffer(), openOrder.offset(), order.terms().labels());
        write(frame.length());
    }

    /** The asset is null if it was defined a moment ago and is not known here yet. */
    void balance(final long queryId, final ClusterRequests.Balance of, final Asset asset) {
        balance.wrapAndApplyHeader(frame.begin(BalanceEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .queryId(queryId)
            .available(of.available())
            .locked(of.locked())
            .assetId(of.assetId())
            .decimals(asset == null ? 0 : asset.decimals())
            .symbol(asset == null ? "" : asset.symbol());
        write(frame.length());
    }

    void instrument(final long queryId, final Instrument of) {
        instrument.wrapAndApplyHeader(frame.begin(InstrumentEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .queryId(queryId)
            .tickSize(of.tickQuoteUnits())
            .lotSize(of.lotBaseUnits())
            .quotePerTickLot(of.quoteUnitsPerTickLot())
            .minQuantity(of.minQuantityLots())
            .maxQuantity(of.maxQuantityLots())
            .maxPrice(of.maxPriceTicks())
            .minNotional(of.minNotional())
            .maxNotional(of.maxNotional())
            .instrumentId(of.instrumentId())
            .baseAssetId(of.base().assetId())
            .quoteAssetId(of.quote().assetId())
            .baseDecimals(of.base().decimals())
            .quoteDecimals(of.quote().decimals())
            .makerFeePpm(of.makerFeePpm())
            .takerFeePpm(of.takerFeePpm())
            .state(InstrumentState.get(of.state().value()))
            .priceStep(of.priceStepTicks())
            .quantityStep(of.quantityStepLots())
            .symbol(of.symbol());
        write(frame.length());
        rules(of);
    }

    /** Writes the current rules, and the announced ones if there are any. */
    void rules(final Instrument of) {
        rules(of.instrumentId(), 0, of.rules());
        if (of.announcement() != null) {
            rules(of.instrumentId(), of.announcement().effectiveNs(), of.announcement().rules());
        }
    }

    private void rules(final int instrumentId, final long effectiveNs, final Map<InstrumentRule, Long> rules) {
        instrumentRules.wrapAndApplyHeader(frame.begin(InstrumentRulesEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .effectiveNs(effectiveNs)
            .priceStep(rules.get(InstrumentRule.PRICE_STEP_TICKS))
            .quantityStep(rules.get(InstrumentRule.QUANTITY_STEP_LOTS))
            .minQuantity(rules.get(InstrumentRule.MIN_QUANTITY_LOTS))
            .maxQuantity(rules.get(InstrumentRule.MAX_QUANTITY_LOTS))
            .minNotional(rules.get(InstrumentRule.MIN_NOTIONAL))
            .maxNotional(rules.get(InstrumentRule.MAX_NOTIONAL))
            .makerFeePpm(rules.get(InstrumentRule.MAKER_FEE_PPM))
            .takerFeePpm(rules.get(InstrumentRule.TAKER_FEE_PPM))
            .priceRangeBasisPoints(rules.get(InstrumentRule.PRICE_RANGE_BASIS_POINTS))
            .priceBandBasisPoints(rules.get(InstrumentRule.PRICE_BAND_BASIS_POINTS))
            .priceBandMode(rules.get(InstrumentRule.PRICE_BAND_MODE))
            .referenceWindowMs(rules.get(InstrumentRule.REFERENCE_WINDOW_MS))
            .interruptionMs(rules.get(InstrumentRule.INTERRUPTION_MS))
            .instrumentId(instrumentId);
        write(frame.length());
    }

    void instrumentStatus(final long timeNs, final int instrumentId, final InstrumentState state) {
        instrumentStatus.wrapAndApplyHeader(frame.begin(InstrumentStatusEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .timeNs(timeNs).instrumentId(instrumentId).state(state);
        write(frame.length());
    }

    void queryDone(final long queryId, final long newestReport, final int count, final int code) {
        queryDone.wrapAndApplyHeader(frame.begin(QueryDoneEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .queryId(queryId).newestReport(newestReport).count(count).code(code);
        write(frame.length());
    }

    @Override
    public void onBusy(final int instrumentId) {
        noBook(instrumentId, SessionCode.BUSY.value());
    }

    void noBook(final int instrumentId, final int code) {
        bookBegin.wrapAndApplyHeader(frame.begin(BookBeginEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .updateId(0).instrumentId(instrumentId).levelCount(0).code(code);
        write(frame.length());
    }
}
