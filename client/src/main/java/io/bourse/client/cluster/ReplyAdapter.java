package io.bourse.client.cluster;

import io.bourse.client.AccountsReply;
import io.bourse.client.cluster.ClusterRequests.AssetTotals;
import io.bourse.client.cluster.ClusterRequests.Balance;
import io.bourse.client.cluster.ClusterRequests.Balances;
import io.bourse.client.cluster.ClusterRequests.OpenOrder;
import io.bourse.client.cluster.ClusterRequests.OrderPage;
import io.bourse.client.cluster.ClusterRequests.StateHash;
import io.bourse.client.perpetual.ControlledPerpetual;
import io.bourse.client.perpetual.DetailedAccount;
import io.bourse.client.perpetual.FuturesAccount;
import io.bourse.client.perpetual.MarginsAtRisk;
import io.bourse.client.perpetual.OrderPreview;
import io.bourse.client.perpetual.Perpetual;
import io.bourse.client.perpetual.PerpetualControls;
import io.bourse.schema.AccountsReplyDecoder;
import io.bourse.schema.AssetTotalsReplyDecoder;
import io.bourse.schema.AtRiskReplyDecoder;
import io.bourse.schema.BalancesReplyDecoder;
import io.bourse.schema.EngineTimeDecoder;
import io.bourse.schema.ExchangeKindReplyDecoder;
import io.bourse.schema.GatewayLogonReplyDecoder;
import io.bourse.schema.LimitReplyDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.OrderPreviewReplyDecoder;
import io.bourse.schema.OrdersReplyDecoder;
import io.bourse.schema.PerpetualControlsDecoder;
import io.bourse.schema.PerpetualReplyDecoder;
import io.bourse.schema.PositionCoursesDecoder;
import io.bourse.schema.PositionsReplyDecoder;
import io.bourse.schema.PriceCheckReplyDecoder;
import io.bourse.schema.ProtectionReplyDecoder;
import io.bourse.schema.SequenceReplyDecoder;
import io.bourse.schema.StateHashReplyDecoder;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.OrderLabel;
import io.bourse.wire.PackedAscii;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;

/** Decodes the replies of the cluster to this gateway's session. */
final class ReplyAdapter {
    /** The length of the EngineTime message that follows some replies. */
    private static final int TIME_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH + EngineTimeDecoder.BLOCK_LENGTH;

    /** Receives the decoded replies. */
    interface Listener {
        void onLogonReply(GatewayLogonReplyDecoder reply, long engineTimeNs);

        /** The reply to a logon lacks the rules in force, which every leader since release 0.12 appends. */
        void onOutdatedLeader();

        void onSequenceReply(SequenceReplyDecoder reply);

        void onResponse(long correlationId, Object response);
    }

    /** Whether a message is a reply; other messages contain events. */
    static boolean isReply(final int templateId) {
        return templateId >= GatewayLogonReplyDecoder.TEMPLATE_ID && templateId <= PriceCheckReplyDecoder.TEMPLATE_ID ||
            templateId >= PositionsReplyDecoder.TEMPLATE_ID && templateId <= AtRiskReplyDecoder.TEMPLATE_ID ||
            templateId == ProtectionReplyDecoder.TEMPLATE_ID || templateId == OrderPreviewReplyDecoder.TEMPLATE_ID;
    }

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GatewayLogonReplyDecoder logonReply = new GatewayLogonReplyDecoder();
    private final SequenceReplyDecoder sequenceReply = new SequenceReplyDecoder();
    private final BalancesReplyDecoder balancesReply = new BalancesReplyDecoder();
    private final OrdersReplyDecoder ordersReply = new OrdersReplyDecoder();
    private final AssetTotalsReplyDecoder assetTotalsReply = new AssetTotalsReplyDecoder();
    private final StateHashReplyDecoder stateHashReply = new StateHashReplyDecoder();
    private final ExchangeKindReplyDecoder kindReply = new ExchangeKindReplyDecoder();
    private final LimitReplyDecoder limitReply = new LimitReplyDecoder();
    private final PriceCheckReplyDecoder priceReply = new PriceCheckReplyDecoder();
    private final AccountsReplyDecoder accountsReply = new AccountsReplyDecoder();
    private final PositionsReplyDecoder positionsReply = new PositionsReplyDecoder();
    private final PerpetualReplyDecoder perpetualReply = new PerpetualReplyDecoder();
    private final AtRiskReplyDecoder atRiskReply = new AtRiskReplyDecoder();
    private final EngineTimeDecoder engineTime = new EngineTimeDecoder();
    private final ProtectionReplyDecoder protectionReply = new ProtectionReplyDecoder();
    private final OrderPreviewReplyDecoder previewReply = new OrderPreviewReplyDecoder();
    private final Listener listener;

    ReplyAdapter(final Listener listener) {
        this.listener = listener;
    }

    void onReply(final int templateId, final DirectBuffer buffer, final int offset, final int length) {
        switch (templateId) {
            case GatewayLogonReplyDecoder.TEMPLATE_ID ->
                onLogon(logonReply.wrapAndApplyHeader(buffer, offset, header), offset + length);
            case SequenceReplyDecoder.TEMPLATE_ID ->
                listener.onSequenceReply(sequenceReply.wrapAndApplyHeader(buffer, offset, header));
            case BalancesReplyDecoder.TEMPLATE_ID ->
                onBalances(balancesReply.wrapAndApplyHeader(buffer, offset, header));
            case OrdersReplyDecoder.TEMPLATE_ID ->
                onOrders(ordersReply.wrapAndApplyHeader(buffer, offset, header), offset + length);
            case AssetTotalsReplyDecoder.TEMPLATE_ID ->
                onAssetTotals(assetTotalsReply.wrapAndApplyHeader(buffer, offset, header));
            case StateHashReplyDecoder.TEMPLATE_ID ->
                onStateHash(stateHashReply.wrapAndApplyHeader(buffer, offset, header));
            case ExchangeKindReplyDecoder.TEMPLATE_ID ->
                listener.onResponse(kindReply.wrapAndApplyHeader(buffer, offset, header).correlationId(), kindReply.kind());
            case AccountsReplyDecoder.TEMPLATE_ID -> listener.onResponse(
                accountsReply.wrapAndApplyHeader(buffer, offset, header).correlationId(), AccountsReply.of(accountsReply));
            case LimitReplyDecoder.TEMPLATE_ID -> listener.onResponse(
                limitReply.wrapAndApplyHeader(buffer, offset, header).correlationId(),
                new ClusterRequests.LimitState(limitReply.value(), limitReply.used(), limitReply.max()));
            case PriceCheckReplyDecoder.TEMPLATE_ID ->
                listener.onResponse(priceReply.wrapAndApplyHeader(buffer, offset, header).correlationId(),
                    priceReply.resultCode());
            case PositionsReplyDecoder.TEMPLATE_ID -> onPositions(positionsReply.wrapAndApplyHeader(buffer, offset, header));
            case PerpetualReplyDecoder.TEMPLATE_ID -> onPerpetual(perpetualReply.wrapAndApplyHeader(buffer, offset, header));
            case AtRiskReplyDecoder.TEMPLATE_ID -> listener.onResponse(
                atRiskReply.wrapAndApplyHeader(buffer, offset, header).correlationId(), MarginsAtRisk.of(atRiskReply));
            case ProtectionReplyDecoder.TEMPLATE_ID -> listener.onResponse(
                protectionReply.wrapAndApplyHeader(buffer, offset, header).correlationId(), Protections.of(protectionReply));
            case OrderPreviewReplyDecoder.TEMPLATE_ID -> listener.onResponse(
                previewReply.wrapAndApplyHeader(buffer, offset, header).correlationId(), OrderPreview.of(previewReply));
            default -> throw new IllegalArgumentException("no reply has templateId=" + templateId);
        }
    }

    private void onLogon(final GatewayLogonReplyDecoder reply, final int end) {
        if (reply.limit() + TIME_LENGTH < end) {
            listener.onLogonReply(reply, engineTimeNs(reply.buffer(), reply.limit(), end));
        } else {
            listener.onOutdatedLeader();
        }
    }

    private void onPositions(final PositionsReplyDecoder reply) {
        final FuturesAccount account = FuturesAccount.of(reply);
        listener.onResponse(reply.correlationId(),
            DetailedAccount.of(account, new PositionCoursesDecoder().wrapAndApplyHeader(reply.buffer(), reply.limit(), header)));
    }

    private void onPerpetual(final PerpetualReplyDecoder reply) {
        final Perpetual market = Perpetual.of(reply);
        final PerpetualControls controls =
            PerpetualControls.of(new PerpetualControlsDecoder().wrapAndApplyHeader(reply.buffer(), reply.limit(), header));
        listener.onResponse(reply.correlationId(), new ControlledPerpetual(market, controls));
    }

    private void onBalances(final BalancesReplyDecoder reply) {
        final List<Balance> balances = new ArrayList<>();
        reply.balances().forEach(it -> balances.add(new Balance(it.assetId(), it.available(), it.locked())));
        listener.onResponse(reply.correlationId(),
            new Balances(reply.resultCode(), reply.eventSequence(), reply.reportNumber(), List.copyOf(balances)));
    }

    /** Reads the EngineTime message that may follow a reply; 0 without one. */
    private long engineTimeNs(final DirectBuffer buffer, final int offset, final int end) {
        return offset < end ? engineTime.wrapAndApplyHeader(buffer, offset, header).timestampNs() : 0;
    }

    private void onOrders(final OrdersReplyDecoder reply, final int end) {
        final List<OpenOrder> orders = new ArrayList<>();
        reply.orders().forEach(it -> orders.add(order(it)));
        listener.onResponse(reply.correlationId(), new OrderPage(reply.resultCode(), reply.eventSequence(), reply.reportNumber(),
            reply.more() == 1, List.copyOf(orders), engineTimeNs(reply.buffer(), reply.limit(), end)));
    }

    private static OpenOrder order(final OrdersReplyDecoder.OrdersDecoder group) {
        // The group has all fields of this version: the cluster is never older than this gateway.
        final NewOrder terms = new NewOrder(
            group.orderType(), group.timeInForce(), group.priceTicks(), group.quantityLots(), 0, group.stopPriceTicks(),
            group.trailingDeltaBasisPoints(), group.displayLots(), group.expireTimeNs(), group.selfTradePrevention(),
            group.sessionId(), group.cancelOnDisconnect() == 1, PackedAscii.unpack(group.clientOrderId()),
            NewOrder.Entry.NONE, OrderLabel.read(label -> group.labels(label.ordinal())),
            OrderFlag.of(group.labels(OrderFlag.SLOT)));
        return new OpenOrder(
            group.orderId(), group.instrumentId(), group.side(), terms, group.executedLots(), group.executedQuote(),
            group.preventedLots(), group.remainingLots(), group.timestampNs(), group.orderListId(), group.isPending() == 1,
            group.isPending() == 0, group.quoteSetId(), group.updatedNs());
    }

    private void onAssetTotals(final AssetTotalsReplyDecoder reply) {
        listener.onResponse(reply.correlationId(), new AssetTotals(reply.resultCode(), reply.accountsTotal(),
            reply.feesCollected(), reply.depositsTotal(), reply.withdrawalsTotal(), reply.eventSequence()));
    }

    private void onStateHash(final StateHashReplyDecoder reply) {
        listener.onResponse(reply.correlationId(), new StateHash(reply.stateHash(), reply.eventSequence(),
            reply.logPosition(), reply.openOrderCount(), reply.accountCount()));
    }
}
