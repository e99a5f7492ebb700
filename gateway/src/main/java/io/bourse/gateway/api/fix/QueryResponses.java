package io.bourse.gateway.api.fix;

import io.bourse.client.Instrument;
import io.bourse.gateway.transport.request.RateCode;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.ServerCode;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.persistence.query.History.OwnTradeRow;
import io.bourse.trading.InstrumentState;
import quickfix.field.AvgPx;
import quickfix.field.CommCurrency;
import quickfix.field.CommType;
import quickfix.field.Commission;
import quickfix.field.CumQty;
import quickfix.field.Currency;
import quickfix.field.ExecID;
import quickfix.field.ExecType;
import quickfix.field.GrossTradeAmt;
import quickfix.field.LastFragment;
import quickfix.field.LastPx;
import quickfix.field.LastQty;
import quickfix.field.LeavesQty;
import quickfix.field.MDReqID;
import quickfix.field.MDReqRejReason;
import quickfix.field.MassStatusReqID;
import quickfix.field.MinTradeVol;
import quickfix.field.MsgType;
import quickfix.field.NoRelatedSym;
import quickfix.field.NoSides;
import quickfix.field.OrdStatus;
import quickfix.field.OrderID;
import quickfix.field.PreviouslyReported;
import quickfix.field.QuoteStatusReqID;
import quickfix.field.RoundLot;
import quickfix.field.SecondaryExecID;
import quickfix.field.SecurityReqID;
import quickfix.field.SecurityRequestResult;
import quickfix.field.SecurityResponseID;
import quickfix.field.SecurityStatusReqID;
import quickfix.field.SecurityTradingStatus;
import quickfix.field.Side;
import quickfix.field.Symbol;
import quickfix.field.Text;
import quickfix.field.TotNoRelatedSym;
import quickfix.field.TotNumReports;
import quickfix.field.TradeDate;
import quickfix.field.TradeReportID;
import quickfix.field.TradeRequestID;
import quickfix.field.TradeRequestResult;
import quickfix.field.TradeRequestStatus;
import quickfix.field.TradeRequestType;
import quickfix.field.TransactTime;

import java.util.List;

/** Creates the messages that response {@link Queries}. */
final class QueryResponses {
    /** Values of SecurityTradingStatus. */
    private static final int HALTED = 2;
    private static final int READY = 17;
    private static final int NOT_AVAILABLE = 18;
    private static final int NOT_TRADED_HERE = 19;
    private static final int UNKNOWN = 20;
    private static final int PRE_OPEN = 21;

    private QueryResponses() {
    }

    /** The reject of a request, in the message that FIX has for it. */
    static Outgoing refusal(final Incoming request, final RequestError reason) {
        final boolean isUnknown = reason.code() == TradingCode.UNKNOWN_SYMBOL;
        final Outgoing response;
        switch (request.type()) {
            case MsgType.MARKET_DATA_REQUEST -> {
                response = response(MsgType.MARKET_DATA_REQUEST_REJECT, request, MDReqID.FIELD);
                final boolean isOverloaded = reason.code() == RequestCode.TOO_MANY_SUBSCRIPTIONS ||
                    reason.code() instanceof RateCode || reason.code() instanceof ServerCode;
                if (isUnknown || isOverloaded) {
                    response.setChar(MDReqRejReason.FIELD,
                        isUnknown ? MDReqRejReason.UNKNOWN_SYMBOL : MDReqRejReason.INSUFFICIENT_BANDWIDTH);
                }
            }
            case MsgType.TRADE_CAPTURE_REPORT_REQUEST -> {
                response = tradesAck(request, TradeRequestStatus.REJECTED);
                response.setInt(TradeRequestResult.FIELD,
                    isUnknown ? TradeRequestResult.INVALID_OR_UNKNOWN_INSTRUMENT : TradeRequestResult.OTHER);
            }
            case final String type when isUnknown && MsgType.SECURITY_STATUS_REQUEST.equals(type) -> {
                response = response(MsgType.SECURITY_STATUS, request, SecurityStatusReqID.FIELD, Symbol.FIELD);
                response.setInt(SecurityTradingStatus.FIELD, UNKNOWN);
            }
            default -> response = Responses.refusal(request.msgSeqNumText(),
                request.type(), request.getOptionalString(MassStatusReqID.FIELD)
                    .or(() -> request.getOptionalString(SecurityReqID.FIELD))
                    .or(() -> request.getOptionalString(QuoteStatusReqID.FIELD))
                    .or(() -> request.getOptionalString(SecurityStatusReqID.FIELD)).orElse(""), reason);
        }
        response.setString(Text.FIELD, Responses.text(reason));
        return response;
    }

    /** A message that repeats some fields of its request. */
    static Outgoing response(final String type, final Incoming request, final int... tags) {
        final Outgoing response = new Outgoing(type);
        for (final int tag : tags) {
            Responses.copy(request, response, tag);
        }
        return response;
    }

    static Outgoing securityStatus(final Incoming request, final InstrumentState state) {
        final Outgoing response = response(MsgType.SECURITY_STATUS, request, SecurityStatusReqID.FIELD, Symbol.FIELD);
        response.setInt(SecurityTradingStatus.FIELD, switch (state) {
            case TRADING -> READY;
            case HALT, CANCEL_ONLY -> HALTED;
            case PRE_OPEN, AUCTION -> PRE_OPEN;
            case DELISTED -> NOT_TRADED_HERE;
            default -> NOT_AVAILABLE;
        });
        response.setString(Text.FIELD, state.name());
        return response;
    }

    /** A fragment of a SecurityList. FIX 4.4 has no field for the step of prices, so that is in the text. */
    static Outgoing securityList(final Incoming request, final List<Instrument> all, final int from, final int to) {
        final Outgoing response = response(MsgType.SECURITY_LIST, request, SecurityReqID.FIELD);
        response.setString(SecurityResponseID.FIELD, request.getOptionalString(SecurityReqID.FIELD).orElseThrow() + "-" + from);
        response.setInt(SecurityRequestResult.FIELD, SecurityRequestResult.VALID_REQUEST);
        response.setInt(TotNoRelatedSym.FIELD, all.size());
        response.setBoolean(LastFragment.FIELD, to == all.size());
        for (final Instrument instrument : all.subList(from, to)) {
            final Fields entry = response.addEntry(
                NoRelatedSym.FIELD, Symbol.FIELD, Currency.FIELD, RoundLot.FIELD, MinTradeVol.FIELD, Text.FIELD);
            entry.setString(Symbol.FIELD, instrument.symbol());
            entry.setString(Currency.FIELD, instrument.quote().symbol());
            entry.setString(RoundLot.FIELD, instrument.quantityText(instrument.quantityStepLots()));
            entry.setString(MinTradeVol.FIELD, instrument.quantityText(instrument.minQuantityLots()));
            entry.setString(Text.FIELD, "tick_size " + instrument.priceText(instrument.priceStepTicks()));
        }
        return response;
    }

    static Outgoing massStatus(final Incoming request, final FixOrder order) {
        final Outgoing response = Responses.status(order, FixSession.NO_REPORT);
        Responses.copy(request, response, MassStatusReqID.FIELD);
        return response;
    }

    /** The only report of a mass status without orders. */
    static Outgoing noOrders(final Incoming request) {
        final Outgoing response = response(MsgType.EXECUTION_REPORT, request, MassStatusReqID.FIELD);
        response.setString(OrderID.FIELD, Responses.NO_ORDER);
        response.setString(ExecID.FIELD, FixSession.NO_REPORT);
        response.setChar(ExecType.FIELD, ExecType.ORDER_STATUS);
        response.setChar(OrdStatus.FIELD, OrdStatus.REJECTED);
        response.setString(Symbol.FIELD, request.getOptionalString(Symbol.FIELD).orElse("[N/A]"));
        response.setChar(Side.FIELD, Side.UNDISCLOSED);
        for (final int tag : new int[] {TotNumReports.FIELD, LeavesQty.FIELD, CumQty.FIELD, AvgPx.FIELD}) {
            response.setInt(tag, 0);
        }
        return response;
    }

    static Outgoing tradesAck(final Incoming request, final int status) {
        final Outgoing response =
            response(MsgType.TRADE_CAPTURE_REPORT_REQUEST_ACK, request, TradeRequestID.FIELD, TradeRequestType.FIELD);
        response.setInt(TradeRequestResult.FIELD, TradeRequestResult.SUCCESSFUL);
        response.setInt(TradeRequestStatus.FIELD, status);
        return response;
    }

    /** A TradeCaptureReport with the account's side of a trade. */
    static Outgoing trade(final Incoming request, final Instrument instrument, final OwnTradeRow trade) {
        final Outgoing report = response(MsgType.TRADE_CAPTURE_REPORT, request, TradeRequestID.FIELD);
        final char side = trade.isBuyer() ? Side.BUY : Side.SELL;
        report.setString(TradeReportID.FIELD, instrument.symbol() + "-" + trade.tradeId() + "-" + side);
        report.setString(SecondaryExecID.FIELD, Long.toString(trade.tradeId()));
        report.setBoolean(PreviouslyReported.FIELD, true);
        report.setString(Symbol.FIELD, instrument.symbol());
        report.setString(LastQty.FIELD, instrument.quantityText(trade.quantityLots()));
        report.setString(LastPx.FIELD, instrument.priceText(trade.priceTicks()));
        report.setString(TradeDate.FIELD, UtcTimes.date(trade.timestampNs()));
        report.setString(TransactTime.FIELD, UtcTimes.timestamp(trade.timestampNs()));
        final Fields entry = report.addEntry(
            NoSides.FIELD, Side.FIELD, OrderID.FIELD, Commission.FIELD, CommType.FIELD, CommCurrency.FIELD, GrossTradeAmt.FIELD);
        entry.setChar(Side.FIELD, side);
        entry.setString(OrderID.FIELD, Long.toString(trade.orderId()));
        Responses.setFee(entry, instrument.feeAsset(trade.feeAssetId(), trade.isBuyer()), trade.fee());
        entry.setString(GrossTradeAmt.FIELD, instrument.quoteText(trade.quoteAmount()));
        return report;
    }
}
