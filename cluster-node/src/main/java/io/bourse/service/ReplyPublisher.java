package io.bourse.service;

import io.aeron.cluster.service.ClientSession;
import io.bourse.accounts.Accounts;
import io.bourse.engine.Account;
import io.bourse.engine.AssetTotals;
import io.bourse.engine.ClientOrderId;
import io.bourse.engine.CommandHeader;
import io.bourse.engine.Engine;
import io.bourse.engine.Instrument;
import io.bourse.engine.Labels;
import io.bourse.engine.Limit;
import io.bourse.engine.Order;
import io.bourse.engine.QuoteSet;
import io.bourse.schema.AssetTotalsReplyEncoder;
import io.bourse.schema.BalancesReplyEncoder;
import io.bourse.schema.EngineTimeEncoder;
import io.bourse.schema.ExchangeKind;
import io.bourse.schema.ExchangeKindReplyEncoder;
import io.bourse.schema.GatewayLogonReplyEncoder;
import io.bourse.schema.LimitReplyEncoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.OrderType;
import io.bourse.schema.OrdersReplyEncoder;
import io.bourse.schema.PriceCheckReplyEncoder;
import io.bourse.schema.ProtectionReplyEncoder;
import io.bourse.schema.ResultCode;
import io.bourse.schema.RulesInForceEncoder;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.SequenceReplyEncoder;
import io.bourse.schema.Side;
import io.bourse.schema.StateHashReplyEncoder;
import io.bourse.schema.TimeInForce;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes replies of the cluster to one gateway. They are read from the engine, sent by egress and never recorded. */
final class ReplyPublisher {
    /** Maximum number of balances in a reply. */
    static final int BALANCES_MAX = Limit.ASSETS.max();
    private static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH;
    /** Maximum number of orders in a page, limited by the length of a message. */
    private static final int ORDERS_PER_PAGE = (Egress.MAX_LENGTH - HEADER_LENGTH - OrdersReplyEncoder.BLOCK_LENGTH -
        OrdersReplyEncoder.OrdersEncoder.sbeHeaderSize()) / OrdersReplyEncoder.OrdersEncoder.sbeBlockLength();
    private static final long OPERATOR = 0;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[Egress.MAX_LENGTH]);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final GatewayLogonReplyEncoder gatewayLogonReply = new GatewayLogonReplyEncoder();
    private final SequenceReplyEncoder sequenceReply = new SequenceReplyEncoder();
    private final BalancesReplyEncoder balancesReply = new BalancesReplyEncoder();
    private final OrdersReplyEncoder ordersReply = new OrdersReplyEncoder();
    private final AssetTotalsReplyEncoder assetTotalsReply = new AssetTotalsReplyEncoder();
    private final StateHashReplyEncoder stateHashReply = new StateHashReplyEncoder();
    private final LimitReplyEncoder limitReply = new LimitReplyEncoder();
    private final PriceCheckReplyEncoder priceReply = new PriceCheckReplyEncoder();
    private final ExchangeKindReplyEncoder kindReply = new ExchangeKindReplyEncoder();
    private final EngineTimeEncoder engineTime = new EngineTimeEncoder();
    private final AssetTotals totals = new AssetTotals();
    private final RulesInForceEncoder rulesInForce = new RulesInForceEncoder();
    private final ProtectionReplyEncoder protectionReply = new ProtectionReplyEncoder();
    private final OrderSearch allOrders;
    private final OrderSearch onlyQuotes;
    private final Engine engine;
    private final EventFrames events;
    private final EventStream stream;
    private final Egress egress;

    @FunctionalInterface
    private interface OrderSearch {
        Order next(long accountId, int instrumentId, long afterOrderId);
    }

    ReplyPublisher(final Engine engine, final EventFrames events, final EventStream stream, final Egress egress) {
        this.engine = engine;
        this.events = events;
        this.stream = stream;
        this.egress = egress;
        allOrders = engine::nextOpenOrder;
        onlyQuotes = engine::nextQuote;
    }

    void gatewayLogon(
        final ClientSession session, final long correlationId, final long gatewayEpoch, final long lastInSequence,
        final ResultCode code) {
        gatewayLogonReply.wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(correlationId)
            .gatewayEpoch(gatewayEpoch)
            .lastInSequence(lastInSequence)
            .eventSequence(events.eventSequence())
            .eventPosition(stream.position())
            .resultCode(code);
        rulesInForce.wrapAndApplyHeader(buffer, appendTime(gatewayLogonReply.limit()), messageHeader)
            .ruleLevel(engine.ruleLevel().code());
        egress.send(session, buffer, rulesInForce.limit());
    }

    void liveFeed(final ClientSession session) {
        egress.subscribe(session, stream.position());
    }

    void sequence(
        final ClientSession session, final long correlationId, final long inSequence, final long lastInSequence) {
        sequenceReply.wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(correlationId)
            .inSequence(inSequence)
            .lastInSequence(lastInSequence);
        egress.send(session, buffer, HEADER_LENGTH + sequenceReply.encodedLength());
    }

    /** Replies with all balances that are not zero. */
    void balances(final ClientSession session, final CommandHeader header) {
        final boolean isKnown = engine.account(header.accountId) != null;
        balancesReply.wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(header.correlationId)
            .accountId(header.accountId)
            .eventSequence(events.eventSequence())
            .resultCode(isKnown ? ResultCode.OK : ResultCode.UNKNOWN_ACCOUNT)
            .reportNumber(reportNumber(header.accountId));
        final int assetCount = isKnown ? engine.assetCount() : 0;
        int count = 0;
        for (int assetId = 1; assetId <= assetCount && count < BALANCES_MAX; assetId++) {
            count += hasBalance(header.accountId, assetId) ? 1 : 0;
        }
        final BalancesReplyEncoder.BalancesEncoder balances = balancesReply.balancesCount(count);
        for (int assetId = 1, written = 0; written < count; assetId++) {
            if (hasBalance(header.accountId, assetId)) {
                balances.next()
                    .available(engine.available(header.accountId, assetId))
                    .locked(engine.locked(header.accountId, assetId))
                    .assetId(assetId);
                written++;
            }
        }
        egress.send(session, buffer, HEADER_LENGTH + balancesReply.encodedLength());
    }

    void order(final ClientSession session, final CommandHeader header, final long orderId, final ClientOrderId clientOrderId) {
        final boolean isKnown = engine.account(header.accountId) != null;
        final Order order = isKnown ? engine.openOrder(header.accountId, orderId, clientOrderId) : null;
        final ResultCode absent = isKnown ? ResultCode.UNKNOWN_ORDER : ResultCode.UNKNOWN_ACCOUNT;
        beginOrders(header, order != null ? ResultCode.OK : absent).more((short) 0);
        final OrdersReplyEncoder.OrdersEncoder orders = ordersReply.ordersCount(order != null ? 1 : 0);
        if (order != null) {
            encode(orders.next(), order);
        }
        egress.send(session, buffer, appendTime(HEADER_LENGTH + ordersReply.encodedLength()));
    }

    void openOrders(
        final ClientSession session, final CommandHeader header, final long afterOrderId, final int instrumentId) {
        page(session, header, afterOrderId, instrumentId, allOrders);
    }

    void quotes(final ClientSession session, final CommandHeader header, final long afterOrderId, final int instrumentId) {
        page(session, header, afterOrderId, instrumentId, onlyQuotes);
    }

    private void page(
        final ClientSession session, final CommandHeader header, final long afterOrderId, final int instrumentId,
        final OrderSearch search) {
        final long accountId = header.accountId;
        final boolean isKnown = engine.account(accountId) != null;
        // Two passes: the group begins with its length, and an order object is valid only until the next one is requested.
        Order order = isKnown ? search.next(accountId, instrumentId, afterOrderId) : null;
        int count = 0;
        while (order != null && count < ORDERS_PER_PAGE) {
            count++;
            order = search.next(accountId, instrumentId, order.orderId());
        }
        beginOrders(header, isKnown ? ResultCode.OK : ResultCode.UNKNOWN_ACCOUNT).more((short) (order != null ? 1 : 0));
        final OrdersReplyEncoder.OrdersEncoder orders = ordersReply.ordersCount(count);
        long after = afterOrderId;
        for (int i = 0; i < count; i++) {
            order = search.next(accountId, instrumentId, after);
            encode(orders.next(), order);
            after = order.orderId();
        }
        egress.send(session, buffer, HEADER_LENGTH + ordersReply.encodedLength());
    }

    void assetTotals(final ClientSession session, final CommandHeader header, final int assetId) {
        final boolean isOperator = header.accountId == OPERATOR;
        final boolean isKnown = isOperator && engine.assetTotals(assetId, totals);
        final ResultCode refusal = isOperator ? ResultCode.UNKNOWN_ASSET : ResultCode.NOT_AUTHORISED;
        assetTotalsReply.wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(header.correlationId)
            .accountsTotal(isKnown ? totals.accountsTotal : 0)
            .feesCollected(isKnown ? totals.feesCollected : 0)
            .depositsTotal(isKnown ? totals.depositsTotal : 0)
            .withdrawalsTotal(isKnown ? totals.withdrawalsTotal : 0)
            .eventSequence(events.eventSequence())
            .resultCode(isKnown ? ResultCode.OK : refusal);
        egress.send(session, buffer, HEADER_LENGTH + assetTotalsReply.encodedLength());
    }

    /** Replies with the hash of the whole state, which has to be traversed. For operators only; others get no reply. */
    void stateHash(final ClientSession session, final CommandHeader header, final Accounts accounts) {
        if (header.accountId != OPERATOR) {
            return;
        }
        stateHashReply.wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(header.correlationId)
            .stateHash(engine.stateHash() + accounts.stateHash())
            .eventSequence(events.eventSequence())
            .logPosition(header.logPosition)
            .openOrderCount(engine.openOrderCount())
            .accountCount(engine.accountCount());
        egress.send(session, buffer, HEADER_LENGTH + stateHashReply.encodedLength());
    }

    void exchangeKind(final ClientSession session, final CommandHeader header) {
        kindReply.wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(header.correlationId)
            .kind(ExchangeKind.get((short) engine.exchangeKind().code()));
        egress.send(session, buffer, HEADER_LENGTH + kindReply.encodedLength());
    }

    void limit(final ClientSession session, final CommandHeader header, final int code) {
        final Limit limit = Limit.of(code);
        limitReply.wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(header.correlationId)
            .value(limit == null ? 0 : engine.limit(limit))
            .used(limit == null ? -1 : engine.used(limit))
            .max(limit == null ? 0 : limit.max());
        egress.send(session, buffer, HEADER_LENGTH + limitReply.encodedLength());
    }

    void priceCheck(final ClientSession session, final CommandHeader header, final int instrumentId, final long priceTicks) {
        final Instrument instrument = engine.instrument(instrumentId);
        priceReply.wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(header.correlationId)
            .resultCode(instrument == null ? ResultCode.UNKNOWN_INSTRUMENT :
                instrument.refusesLimit(priceTicks) ? ResultCode.PRICE_OUTSIDE_BAND : ResultCode.OK);
        egress.send(session, buffer, HEADER_LENGTH + priceReply.encodedLength());
    }

    void protection(final ClientSession session, final CommandHeader header) {
        final QuoteSet first = engine.firstQuoteSet(header.accountId);
        int count = 0;
        for (QuoteSet set = first; set != null; set = set.next()) {
            count++;
        }
        final ProtectionReplyEncoder.QuoteSetsEncoder sets = protectionReply.wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(header.correlationId).reportNumber(reportNumber(header.accountId)).quoteSetsCount(count);
        for (QuoteSet set = first; set != null; set = set.next()) {
            final boolean counts = set.isTriggered() || set.isInWindow(Math.max(header.timestampNs, engine.timestampNs()));
            sets.next().quoteSetId(set.quoteSetId()).isTriggered((short) (set.isTriggered() ? 1 : 0))
                .windowNs(set.windowNs()).maxLots(set.maxLots()).maxFills(set.maxFills()).maxNetLots(set.maxNetLots())
                .lots(counts ? set.lots() : 0).fills(counts ? set.fills() : 0).netLots(counts ? set.netLots() : 0);
        }
        egress.send(session, buffer, protectionReply.limit());
    }

    /** The engine's time follows a reply. Returns the new length. */
    private int appendTime(final int replyLength) {
        return engineTime.wrapAndApplyHeader(buffer, replyLength, messageHeader).timestampNs(engine.timestampNs()).limit();
    }

    private boolean hasBalance(final long accountId, final int assetId) {
        return (engine.available(accountId, assetId) | engine.locked(accountId, assetId)) != 0;
    }

    private OrdersReplyEncoder beginOrders(final CommandHeader header, final ResultCode code) {
        return ordersReply.wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(header.correlationId)
            .accountId(header.accountId)
            .eventSequence(events.eventSequence())
            .resultCode(code)
            .reportNumber(reportNumber(header.accountId));
    }

    private long reportNumber(final long accountId) {
        final Account account = engine.account(accountId);
        return account == null ? 0 : account.reportCount();
    }

    private static void encode(final OrdersReplyEncoder.OrdersEncoder encoder, final Order order) {
        encoder.orderId(order.orderId());
        ClientOrderIds.encode(order.clientOrderId(), encoder.clientOrderId());
        encoder
            .priceTicks(order.priceTicks())
            .quantityLots(order.quantityLots())
            .executedLots(order.executedLots())
            .executedQuote(order.executedQuote())
            .timestampNs(order.timestampNs())
            .instrumentId(order.instrumentId())
            .side(Side.get((short) order.side().code()))
            .orderType(OrderType.get((short) order.orderType().code()))
            .timeInForce(TimeInForce.get((short) order.timeInForce().code()))
            .stopPriceTicks(order.stopPriceTicks())
            .displayLots(order.displayLots())
            .expireTimeNs(order.expireTimeNs())
            .sessionId(order.sessionId())
            .trailingDeltaBasisPoints(order.trailingDeltaBasisPoints())
            .selfTradePrevention(SelfTradePrevention.get((short) order.selfTradePrevention().code()))
            .cancelOnDisconnect((short) (order.isCancelOnDisconnect() ? 1 : 0))
            .preventedLots(order.preventedLots())
            .remainingLots(order.remainingLots())
            .orderListId(order.listId())
            .isPending((short) (order.isPending() ? 1 : order.isWaitingStop() ? 2 : 0))
            .quoteSetId(order.quoteSetId())
            .updatedNs(order.updatedNs());
        for (int slot = 0; slot < Labels.SLOTS; slot++) {
            encoder.labels(slot, OrderEventPublisher.tailField(order, slot));
        }
    }
}
