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
import io.bourse.wire.Withdrawals;
import org.agrona.DirectBuffer;

import java.util.concurrent.TimeUnit;

/** Decodes the messages that {@link FrameDecoder} has checked. One instance per event loop, for all of its connections. */
final class RequestAdapter {
    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;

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
    private final Withdrawals withdrawals = new Withdrawals();
    private final MassQuoteDecoder massQuote = new MassQuoteDecoder();
    private final ResetProtectionDecoder resetProtection = new ResetProtectionDecoder();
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
            onRequest(session, message, header.blockLength(), header.version());
        }
    }

    private void onRequest(final BinarySession session, final DirectBuffer message, final int blockLength, final int version) {
        final RequestGate gate = session.gate();
        final boolean isWithdrawal = withdrawals.includesBinary(message, 0);
        switch (header.templateId()) {
            case NewOrderDecoder.TEMPLATE_ID -> {
                newOrder.wrap(message, BLOCK, blockLength, version);
                if (gate.mayRequest(newOrder.request(), newOrder.sendTimeNs(), isWithdrawal)) {
                    gate.onRequested(newOrder.request(), commands.newOrder(session, newOrder));
                }
            }
            case CancelOrderDecoder.TEMPLATE_ID -> {
                cancelOrder.wrap(message, BLOCK, blockLength, version);
                if (gate.mayRequest(cancelOrder.request(), cancelOrder.sendTimeNs(), isWithdrawal)) {
                    gate.onRequested(cancelOrder.request(), commands.cancelOrder(session, cancelOrder));
                }
            }
            case AmendOrderDecoder.TEMPLATE_ID -> {
                amendOrder.wrap(message, BLOCK, blockLength, version);
                if (gate.mayRequest(amendOrder.request(), amendOrder.sendTimeNs(), isWithdrawal)) {
                    gate.onRequested(amendOrder.request(), commands.amendOrder(session, amendOrder));
                }
            }
            case ReplaceOrderDecoder.TEMPLATE_ID -> {
                replaceOrder.wrap(message, BLOCK, blockLength, version);
                if (gate.mayRequest(replaceOrder.request(), replaceOrder.sendTimeNs(), isWithdrawal)) {
                    gate.onRequested(replaceOrder.request(), commands.replaceOrder(session, replaceOrder));
                }
            }
            case NewOrderListDecoder.TEMPLATE_ID -> {
                newList.wrap(message, BLOCK, blockLength, version);
                if (gate.mayRequest(newList.request(), newList.sendTimeNs(), isWithdrawal, newList.orders().count())) {
                    gate.onRequested(newList.request(), commands.newOrderList(session, newList.sbeRewind()));
                }
            }
            case CancelOrderListDecoder.TEMPLATE_ID -> {
                cancelList.wrap(message, BLOCK, blockLength, version);
                if (gate.mayRequest(cancelList.request(), cancelList.sendTimeNs(), isWithdrawal)) {
                    gate.onRequested(cancelList.request(), commands.cancelOrderList(session, cancelList));
                }
            }
            case MassCancelDecoder.TEMPLATE_ID -> {
                massCancel.wrap(message, BLOCK, blockLength, version);
                if (gate.mayRequest(massCancel.request(), massCancel.sendTimeNs(), isWithdrawal)) {
                    gate.onRequested(massCancel.request(), commands.massCancel(session, massCancel));
                }
            }
            case MassQuoteDecoder.TEMPLATE_ID -> {
                massQuote.wrap(message, BLOCK, blockLength, version);
                final int count = massQuote.quotes().count();
                if (gate.mayRequest(massQuote.request(), massQuote.sendTimeNs(), isWithdrawal, count)) {
                    gate.onRequested(massQuote.request(), commands.massQuote(session, massQuote.sbeRewind()));
                }
            }
            case ResetProtectionDecoder.TEMPLATE_ID -> {
                resetProtection.wrap(message, BLOCK, blockLength, version);
                if (gate.mayRequest(resetProtection.request(), resetProtection.sendTimeNs(), isWithdrawal)) {
                    gate.onRequested(resetProtection.request(), commands.resetProtection(session, resetProtection));
                }
            }
            case CancelAllOrdersDecoder.TEMPLATE_ID -> {
                cancelAll.wrap(message, BLOCK, blockLength, version);
                if (gate.mayRequest(cancelAll.request(), cancelAll.sendTimeNs(), isWithdrawal)) {
                    gate.onRequested(cancelAll.request(), commands.cancelAllOrders(session, cancelAll));
                }
            }
            case ChangeMarginDecoder.TEMPLATE_ID -> changeMargin(session, new ChangeMarginDecoder().wrap(message, BLOCK,
                blockLength, version));
            default -> onQuery(session, message);
        }
    }

    private void onQuery(final BinarySession session, final DirectBuffer message) {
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
            default -> session.subscriptions().unsubscribe(unsubscribe.wrapAndApplyHeader(message, 0, header).instrumentId());
        }
    }

    private void changeMargin(final BinarySession session, final ChangeMarginDecoder request) {
        if (!session.gate().mayRequest(request.request(), request.sendTimeNs(), false)) {
            return;
        }
        final long waitSeconds = request.actionRaw() == MarginAction.TRANSFER.value() ?
            transfers.take(session.accountId(), request.value() > 0) : 0;
        if (waitSeconds > 0) {
            session.gate().refuse(request.request(), SessionCode.THROTTLED, (int) TimeUnit.SECONDS.toMillis(waitSeconds));
        } else {
            session.gate().onRequested(request.request(), commands.changeMargin(session, request));
        }
    }
}
