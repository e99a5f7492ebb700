package io.bourse.simulator.client;

import io.bourse.gateway.transport.request.OrderField;
import io.bourse.schema.MarginAction;
import io.bourse.schema.Pricing;
import io.bourse.simulator.truth.Attempts;
import io.bourse.simulator.truth.Fact;
import io.bourse.simulator.truth.Facts;
import io.bourse.wire.OrderFlag;
import quickfix.field.Account;
import quickfix.field.AccountType;
import quickfix.field.BidPx;
import quickfix.field.BidSize;
import quickfix.field.BidType;
import quickfix.field.ClOrdID;
import quickfix.field.ClearingBusinessDate;
import quickfix.field.ExecInst;
import quickfix.field.ExpireTime;
import quickfix.field.ListExecInst;
import quickfix.field.ListID;
import quickfix.field.ListSeqNo;
import quickfix.field.MDEntryType;
import quickfix.field.MDReqID;
import quickfix.field.MDUpdateType;
import quickfix.field.MarketDepth;
import quickfix.field.MassStatusReqID;
import quickfix.field.MassStatusReqType;
import quickfix.field.MsgType;
import quickfix.field.NoMDEntryTypes;
import quickfix.field.NoOrders;
import quickfix.field.NoQuoteEntries;
import quickfix.field.NoQuoteSets;
import quickfix.field.NoRelatedSym;
import quickfix.field.OfferPx;
import quickfix.field.OfferSize;
import quickfix.field.OrdType;
import quickfix.field.OrderID;
import quickfix.field.OrigClOrdID;
import quickfix.field.PegOffsetType;
import quickfix.field.PegOffsetValue;
import quickfix.field.PosReqID;
import quickfix.field.PosReqType;
import quickfix.field.QuoteCancelType;
import quickfix.field.QuoteEntryID;
import quickfix.field.QuoteID;
import quickfix.field.QuoteSetID;
import quickfix.field.QuoteStatusReqID;
import quickfix.field.Side;
import quickfix.field.SubscriptionRequestType;
import quickfix.field.Symbol;
import quickfix.field.TargetStrategyParameters;
import quickfix.field.TimeInForce;
import quickfix.field.TotNoOrders;
import quickfix.field.TotNoQuoteEntries;
import quickfix.field.TransactTime;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.bourse.gateway.transport.request.OrderField.EXPIRE_TIME;
import static io.bourse.gateway.transport.request.OrderField.TRAILING_DELTA;

/** Writes requests as FIX messages. */
final class FixRequests {
    private static final int PROTECTION_WINDOW_MS = 20_001;
    private static final int PROTECTION_FILLS = 20_003;
    private static final int SELF_TRADE_PREVENTION = 20_004;
    private static final int DEADLINE = 20_006;
    private static final int PROTECTION_NET_LOTS = 20_008;
    private static final int MARGIN_ACTION = 20_103;
    private static final int MARGIN_VALUE = 20_104;

    private FixRequests() {
    }

    /** Puts the deadline before the other fields, where it is in no repeating group. */
    static FixMessage withDeadline(final FixMessage message, final long deadlineMs) {
        if (deadlineMs != Attempts.NO_DEADLINE) {
            message.fields().addFirst(new FixMessage.Entry(DEADLINE, FixMessage.time(deadlineMs)));
        }
        return message;
    }

    static FixMessage order(final Terms order) {
        return withTerms(new FixMessage(MsgType.NEW_ORDER_SINGLE).with(ClOrdID.FIELD, order.clientOrderId), order);
    }

    /** Without an instruction, the orders are independent. */
    static FixMessage list(final String listId, final String instruction, final List<Terms> orders) {
        final FixMessage message = new FixMessage(MsgType.NEW_ORDER_LIST).with(ListID.FIELD, listId).with(BidType.FIELD, 3)
            .with(ListExecInst.FIELD, instruction).with(TotNoOrders.FIELD, orders.size()).with(NoOrders.FIELD, orders.size());
        for (int i = 0; i < orders.size(); i++) {
            withTerms(message.with(ClOrdID.FIELD, orders.get(i).clientOrderId).with(ListSeqNo.FIELD, i + 1), orders.get(i));
        }
        return message;
    }

    /** A cancel, a replace or a status request, without its further fields. */
    static FixMessage about(final String type, final String requestId, final Facts order) {
        final FixMessage message = new FixMessage(type).with(ClOrdID.FIELD, requestId)
            .with(OrderID.FIELD, order.get(Fact.ORDER_ID)).with(Symbol.FIELD, Market.of(order))
            .with(Side.FIELD, order.isBuy() ? Side.BUY : Side.SELL);
        return MsgType.ORDER_STATUS_REQUEST.equals(type) ? message :
            message.with(OrigClOrdID.FIELD, order.clientOrderId().isEmpty() ? "NONE" : order.clientOrderId());
    }

    static FixMessage protection(final String quoteId, final Request.Protect limits) {
        return quoteSet(new FixMessage(MsgType.MASS_QUOTE).with(QuoteID.FIELD, quoteId).with(PROTECTION_WINDOW_MS, 10_000)
            .with(PROTECTION_FILLS, limits.maxFills()).with(PROTECTION_NET_LOTS, limits.maxNetLots()));
    }

    static FixMessage quoteCancel(final String quoteId, final Market market) {
        return new FixMessage(MsgType.QUOTE_CANCEL).with(QuoteID.FIELD, quoteId).with(QuoteCancelType.FIELD, 1)
            .with(NoQuoteEntries.FIELD, 1).with(Symbol.FIELD, market);
    }

    static FixMessage massStatus(final String id) {
        return new FixMessage(MsgType.ORDER_MASS_STATUS_REQUEST).with(MassStatusReqID.FIELD, id).with(MassStatusReqType.FIELD, 7);
    }

    static FixMessage protectionStatus(final String id) {
        return new FixMessage(MsgType.QUOTE_STATUS_REQUEST).with(QuoteStatusReqID.FIELD, id).with(Symbol.FIELD, "[N/A]");
    }

    static FixMessage quote(final String quoteId, final Request.Quote quote) {
        return quoteSet(new FixMessage(MsgType.MASS_QUOTE).with(QuoteID.FIELD, quoteId)).with(Symbol.FIELD, quote.market())
            .with(BidPx.FIELD, Market.price(quote.bidPrice())).with(OfferPx.FIELD, Market.price(quote.askPrice()))
            .with(BidSize.FIELD, Market.quantity(quote.quantity())).with(OfferSize.FIELD, Market.quantity(quote.quantity()));
    }

    static FixMessage margin(final String id, final Request.Margin change) {
        return new FixMessage("UM").with(ClOrdID.FIELD, id).with(Symbol.FIELD, Market.PERPETUAL).with(MARGIN_ACTION,
            change.action()).with(MARGIN_VALUE, change.action() == MarginAction.ADJUST_ISOLATED ? Market.amount(change.value()) :
            change.value());
    }

    static FixMessage positions(final String time) {
        return new FixMessage(MsgType.REQUEST_FOR_POSITIONS).with(PosReqID.FIELD, "positions").with(PosReqType.FIELD, 0)
            .with(SubscriptionRequestType.FIELD, 1).with(Account.FIELD, "own").with(AccountType.FIELD, 1)
            .with(ClearingBusinessDate.FIELD, time.substring(0, time.indexOf('-'))).with(TransactTime.FIELD, time);
    }

    static FixMessage subscription(final Market market) {
        return new FixMessage(MsgType.MARKET_DATA_REQUEST).with(MDReqID.FIELD, market).with(SubscriptionRequestType.FIELD, 1)
            .with(MarketDepth.FIELD, 0).with(MDUpdateType.FIELD, 1).with(NoMDEntryTypes.FIELD, 2).with(MDEntryType.FIELD, 0)
            .with(MDEntryType.FIELD, 1).with(NoRelatedSym.FIELD, 1).with(Symbol.FIELD, market);
    }

    private static FixMessage quoteSet(final FixMessage message) {
        return message.with(NoQuoteSets.FIELD, 1).with(QuoteSetID.FIELD, 1).with(TotNoQuoteEntries.FIELD, 1)
            .with(NoQuoteEntries.FIELD, 1).with(QuoteEntryID.FIELD, 1);
    }

    private static FixMessage withTerms(final FixMessage message, final Terms order) {
        final boolean isBuy = order.side == io.bourse.schema.Side.BUY;
        final String instructions = instructions(order, isBuy);
        message.with(Symbol.FIELD, order.market).with(Side.FIELD, isBuy ? Side.BUY : Side.SELL)
            .with(OrdType.FIELD, type(order)).with(TimeInForce.FIELD, timeInForce(order))
            .with(ExecInst.FIELD, instructions.isEmpty() ? null : instructions)
            .with(ExpireTime.FIELD, order.get(EXPIRE_TIME) == 0 ? null : FixMessage.time(order.get(EXPIRE_TIME)))
            .with(PegOffsetValue.FIELD, order.spelled(TRAILING_DELTA))
            .with(PegOffsetType.FIELD, order.get(TRAILING_DELTA) == 0 ? null : PegOffsetType.BASIS_POINTS)
            .with(TargetStrategyParameters.FIELD, order.labels.isEmpty() ? null : order.labels.keySet().stream()
                .map(label -> label.field() + ":" + order.labels.get(label)).collect(Collectors.joining(" ")))
            .with(SELF_TRADE_PREVENTION, order.selfTradePrevention);
        OrderField.WITH_FIX_TAG.forEach(term -> message.with(term.fixTag(), order.spelled(term)));
        order.flags.stream().filter(flag -> flag.fixTag() != 0).forEach(flag -> message.with(flag.fixTag(), "Y"));
        return message;
    }

    private static String instructions(final Terms order, final boolean isBuy) {
        final String pricing = switch (order.pricing) {
            case PRIMARY_PEG -> "R";
            case MARKET_PEG -> "P";
            case SLIDE -> isBuy ? "9" : "0";
            default -> "";
        };
        return Stream.of(order.type == io.bourse.schema.OrderType.LIMIT_MAKER ? "6" : "", pricing,
            order.get(TRAILING_DELTA) == 0 ? "" : "a", order.cancelsOnDisconnect ? "Q" : "",
            order.flags.contains(OrderFlag.REDUCE_ONLY) ? "E" : "")
            .filter(each -> !each.isEmpty()).collect(Collectors.joining(" "));
    }

    private static char type(final Terms order) {
        return switch (order.type) {
            case MARKET -> OrdType.MARKET;
            case STOP_LOSS -> '3';
            case STOP_LOSS_LIMIT -> '4';
            case TAKE_PROFIT, TAKE_PROFIT_LIMIT -> 'J';
            default -> order.pricing == Pricing.PRIMARY_PEG || order.pricing == Pricing.MARKET_PEG ? 'P' : OrdType.LIMIT;
        };
    }

    private static char timeInForce(final Terms order) {
        return switch (order.timeInForce) {
            case GTC -> TimeInForce.GOOD_TILL_CANCEL;
            case IOC -> TimeInForce.IMMEDIATE_OR_CANCEL;
            case FOK -> TimeInForce.FILL_OR_KILL;
            case GTD -> TimeInForce.GOOD_TILL_DATE;
            default -> TimeInForce.DAY;
        };
    }
}
