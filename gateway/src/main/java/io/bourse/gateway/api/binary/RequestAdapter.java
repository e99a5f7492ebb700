package io.bourse.gateway.api.binary;

import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.limits.TransferLimit;
import io.bourse.trading.AmendOrderDecoder;
import io.bourse.trading.BalancesRequestDecoder;
import io.bourse.trading.CancelAllOrdersDecoder;
import io.bourse.trading.CancelOrderDecoder;
import io.bourse.trading.CancelOrderListDecoder;
import io.bourse.trading.ChangeMarginDecoder;
import io.bourse.trading.HeartbeatDecoder;
import io.bourse.trading.InstrumentsRequestDecoder;
import io.bourse.trading.LogonDecoder;
import io.bourse.trading.LogoutDecoder;
import io.bourse.trading.MarginAction;
import io.bourse.trading.MassCancelDecoder;
import io.bourse.trading.MassQuoteDecoder;
import io.bourse.trading.MessageHeaderDecoder;
import io.bourse.trading.NewOrderDecoder;
import io.bourse.trading.NewOrderListDecoder;
import io.bourse.trading.OpenOrdersRequestDecoder;
import io.bourse.trading.PerpetualsRequestDecoder;
import io.bourse.trading.PositionsRequestDecoder;
import io.bourse.trading.ProtectionRequestDecoder;
import io.bourse.trading.ReplaceOrderDecoder;
import io.bourse.trading.ResetProtectionDecoder;
import io.bourse.trading.RetransmitRequestDecoder;
import io.bourse.trading.SessionCode;
import io.bourse.trading.SubscribeDecoder;
import io.bourse.trading.UnsubscribeDecoder;
import io.bourse.wire.Cancels;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;

/** Decodes the messages that {@link FrameDecoder} has checked. One instance per event loop, for all of its connections. */
final class RequestAdapter {
    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;
    /** Every request begins with its number and the send time. */
    private static final int REQUEST = BLOCK + NewOrderDecoder.requestEncodingOffset();
    private static final int SEND_TIME = BLOCK + NewOrderDecoder.sendTimeNsEncodingOffset();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final LogonDecoder logon = new LogonDecoder();
    private final NewOrderDecoder newOrder = new NewOrderDecoder();
    private final CancelOrderDecoder cancelOrder = new CancelOrderDecoder();
    private final AmendOrderDecoder amendOrder = new AmendOrderDecoder();
    private final ReplaceOrderDecoder replaceOrder = new ReplaceOrderDecoder();
    private final NewOrderListDecoder newList = new NewOrderListDecoder();
    private final CancelOrderListDecoder cancelList = new CancelOrderListDecoder();
    private final MassCancelDecoder massCancel = new MassCancelDecoder();
    private final CancelAllOrdersDecoder cancelAll = new CancelAllOrdersDecoder();
    private final Cancels cancels = new Cancels();
    private final MassQuoteDecoder massQuote = new MassQuoteDecoder();
    private final ResetProtectionDecoder resetProtection = new ResetProtectionDecoder();
    private final ChangeMarginDecoder changeMargin = new ChangeMarginDecoder();
    private final OpenOrdersRequestDecoder openOrders = new OpenOrdersRequestDecoder();
    private final BalancesRequestDecoder balances = new BalancesRequestDecoder();
    private final InstrumentsRequestDecoder instruments = new InstrumentsRequestDecoder();
    private final RetransmitRequestDecoder retransmit = new RetransmitRequestDecoder();
    private final SubscribeDecoder subscribe = new SubscribeDecoder();
    private final UnsubscribeDecoder unsubscribe = new UnsubscribeDecoder();
    private final CommandPublisher commands;
    private final TransferLimit transfers;

    RequestAdapter(final ClusterRequests requests, final Catalogue catalogue, final TransferLimit transfers) {
        this.transfers = transfers;
        commands = new CommandPublisher(requests, catalogue);
    }

    void onMessage(final BinarySession session, final DirectBuffer message) {
        if (header.wrap(message, 0).templateId() == LogonDecoder.TEMPLATE_ID) {
            session.onLogon(logon.wrapAndApplyHeader(message, 0, header));
        } else if (!session.isLoggedOn()) {
            session.logout(SessionCode.NOT_LOGGED_ON);
        } else if (header.templateId() == LogoutDecoder.TEMPLATE_ID) {
            session.logout(SessionCode.LOGGED_OUT);
        } else if (session.takesRequests()) {
            onQueryOrRequest(session, message);
        }
    }

    private void onQueryOrRequest(final BinarySession session, final DirectBuffer message) {
        switch (header.templateId()) {
            case HeartbeatDecoder.TEMPLATE_ID -> {
                // Every frame counts as a sign of life, so there is nothing else to do.
            }
            case OpenOrdersRequestDecoder.TEMPLATE_ID ->
                session.queries().openOrders(openOrders.wrapAndApplyHeader(message, 0, header).queryId());
            case BalancesRequestDecoder.TEMPLATE_ID ->
                session.queries().balances(balances.wrapAndApplyHeader(message, 0, header).queryId());
            case InstrumentsRequestDecoder.TEMPLATE_ID ->
                session.queries().instruments(instruments.wrapAndApplyHeader(message, 0, header).queryId(), false);
            case PerpetualsRequestDecoder.TEMPLATE_ID -> session.queries().instruments(new PerpetualsRequestDecoder()
                .wrapAndApplyHeader(message, 0, header).queryId(), true);
            case PositionsRequestDecoder.TEMPLATE_ID -> session.queries().positions(new PositionsRequestDecoder()
                .wrapAndApplyHeader(message, 0, header).queryId());
            case ProtectionRequestDecoder.TEMPLATE_ID ->
                session.queries().protections(new ProtectionRequestDecoder().wrapAndApplyHeader(message, 0, header).queryId());
            case RetransmitRequestDecoder.TEMPLATE_ID ->
                session.queries().retransmit(retransmit.wrapAndApplyHeader(message, 0, header), session.nextReport());
            case SubscribeDecoder.TEMPLATE_ID ->
                session.queries().subscribe(subscribe.wrapAndApplyHeader(message, 0, header));
            case UnsubscribeDecoder.TEMPLATE_ID ->
                session.subscriptions().unsubscribe(unsubscribe.wrapAndApplyHeader(message, 0, header).instrumentId());
            default -> onRequest(session, message);
        }
    }

    private void onRequest(final BinarySession session, final DirectBuffer message) {
        final RequestGate gate = session.gate();
        final long request = message.getLong(REQUEST, ByteOrder.LITTLE_ENDIAN);
        final long sendTimeNs = message.getLong(SEND_TIME, ByteOrder.LITTLE_ENDIAN);
        if (!gate.mayRequest(request, sendTimeNs, cancels.includesBinary(message, 0), weight(message))) {
            return;
        }
        final long waitSeconds = isTransfer(message) ? transfers.take(session.accountId(), changeMargin.value() > 0) : 0;
        if (waitSeconds > 0) {
            gate.refuse(request, SessionCode.THROTTLED, (int) TimeUnit.SECONDS.toMillis(waitSeconds));
        } else {
            gate.onRequested(request, send(session, message));
        }
    }

    private int weight(final DirectBuffer message) {
        return switch (header.templateId()) {
            case NewOrderListDecoder.TEMPLATE_ID -> newList.wrapAndApplyHeader(message, 0, header).orders().count();
            case MassQuoteDecoder.TEMPLATE_ID -> massQuote.wrapAndApplyHeader(message, 0, header).quotes().count();
            default -> 1;
        };
    }

    private boolean isTransfer(final DirectBuffer message) {
        return header.templateId() == ChangeMarginDecoder.TEMPLATE_ID &&
            changeMargin.wrapAndApplyHeader(message, 0, header).actionRaw() == MarginAction.TRANSFER.value();
    }

    private boolean send(final BinarySession session, final DirectBuffer message) {
        return switch (header.templateId()) {
            case NewOrderDecoder.TEMPLATE_ID -> commands.newOrder(session, newOrder.wrapAndApplyHeader(message, 0, header));
            case CancelOrderDecoder.TEMPLATE_ID ->
                commands.cancelOrder(session, cancelOrder.wrapAndApplyHeader(message, 0, header));
            case AmendOrderDecoder.TEMPLATE_ID -> commands.amendOrder(session, amendOrder.wrapAndApplyHeader(message, 0, header));
            case ReplaceOrderDecoder.TEMPLATE_ID ->
                commands.replaceOrder(session, replaceOrder.wrapAndApplyHeader(message, 0, header));
            case NewOrderListDecoder.TEMPLATE_ID ->
                commands.newOrderList(session, newList.wrapAndApplyHeader(message, 0, header));
            case CancelOrderListDecoder.TEMPLATE_ID ->
                commands.cancelOrderList(session, cancelList.wrapAndApplyHeader(message, 0, header));
            case MassCancelDecoder.TEMPLATE_ID -> commands.massCancel(session, massCancel.wrapAndApplyHeader(message, 0, header));
            case CancelAllOrdersDecoder.TEMPLATE_ID ->
                commands.cancelAllOrders(session, cancelAll.wrapAndApplyHeader(message, 0, header));
            case MassQuoteDecoder.TEMPLATE_ID -> commands.massQuote(session, massQuote.wrapAndApplyHeader(message, 0, header));
            case ResetProtectionDecoder.TEMPLATE_ID ->
                commands.resetProtection(session, resetProtection.wrapAndApplyHeader(message, 0, header));
            case ChangeMarginDecoder.TEMPLATE_ID ->
                commands.changeMargin(session, changeMargin.wrapAndApplyHeader(message, 0, header));
            default -> throw new IllegalStateException("templateId=" + header.templateId());
        };
    }
}
