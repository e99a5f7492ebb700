package io.bourse.gateway.api.fix;

import io.bourse.client.Asset;
import io.bourse.client.Decimals;
import io.bourse.client.Instrument;
import io.bourse.client.cluster.MarginChange;
import io.bourse.client.perpetual.FuturesAccount;
import io.bourse.client.perpetual.FuturesEntry;
import io.bourse.client.perpetual.Holding;
import io.bourse.client.perpetual.Mark;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.schema.MarginAction;
import io.bourse.trading.InstrumentState;
import io.bourse.wire.OrderFlag;
import quickfix.FieldNotFound;
import quickfix.UtcTimestampPrecision;
import quickfix.field.Account;
import quickfix.field.AccountType;
import quickfix.field.CashOutstanding;
import quickfix.field.ClOrdID;
import quickfix.field.ClearingBusinessDate;
import quickfix.field.CollInquiryID;
import quickfix.field.CollRptID;
import quickfix.field.CollStatus;
import quickfix.field.Currency;
import quickfix.field.ExecInst;
import quickfix.field.LongQty;
import quickfix.field.MarginExcess;
import quickfix.field.MsgType;
import quickfix.field.NoPosAmt;
import quickfix.field.NoPositions;
import quickfix.field.PosAmt;
import quickfix.field.PosAmtType;
import quickfix.field.PosMaintRptID;
import quickfix.field.PosReqID;
import quickfix.field.PosReqResult;
import quickfix.field.PosReqStatus;
import quickfix.field.PosType;
import quickfix.field.PriorSettlPrice;
import quickfix.field.SettlPrice;
import quickfix.field.SettlPriceType;
import quickfix.field.ShortQty;
import quickfix.field.Symbol;
import quickfix.field.Text;
import quickfix.field.TotNumReports;
import quickfix.field.TotalNetValue;
import quickfix.field.TotalNumPosReports;
import quickfix.field.UnsolicitedIndicator;
import quickfix.field.converter.UtcTimestampConverter;

import java.util.Set;

/** Reads and writes what FIX messages say about perpetuals. */
final class FuturesMessages {
    static final String MARGIN_CHANGE_REQUEST = "UM";
    static final String MARGIN_CHANGE_ACK = "UA";
    /** The ExecInst "do not increase". */
    static final char REDUCE_ONLY = 'E';

    private FuturesMessages() {
    }

    static Set<OrderFlag> flags(final Fields order) {
        return OrderFlag.where(flag -> flag == OrderFlag.REDUCE_ONLY ?
            order.getOptionalString(ExecInst.FIELD).orElse("").indexOf(REDUCE_ONLY) >= 0 :
            order.isSetField(flag.fixTag()) && "Y".equals(RequestFields.choice(order, flag.fixTag(), "N", "Y")));
    }

    static void writeFlags(final Set<OrderFlag> flags, final Fields report) {
        for (final OrderFlag flag : flags) {
            if (flag == OrderFlag.REDUCE_ONLY) {
                report.setChar(ExecInst.FIELD, REDUCE_ONLY);
            } else {
                report.setBoolean(flag.fixTag(), true);
            }
        }
    }

    static MarginChange change(final Incoming request, final Instrument instrument) throws FieldNotFound {
        if (!instrument.isPerpetual()) {
            throw TradingCode.UNKNOWN_SYMBOL.error("The Symbol (55) must be that of a perpetual.");
        }
        RequestFields.choice(request, FuturesField.MARGIN_ACTION.tag(), "TRANSFER", "SET_LEVERAGE", "USE_CROSS", "USE_ISOLATED",
            "ADJUST_ISOLATED");
        final MarginAction action = MarginAction.valueOf(request.getString(FuturesField.MARGIN_ACTION.tag()));
        final int valueTag = FuturesField.MARGIN_VALUE.tag();
        return MarginChange.in(instrument, action, switch (action) {
            case TRANSFER, ADJUST_ISOLATED -> instrument.quote().parseAmount(RequestFields.decimal(request, valueTag));
            case SET_LEVERAGE -> Decimals.parse(RequestFields.decimal(request, valueTag), 0);
            default -> Long.parseLong(RequestFields.choice(request, valueTag, "0"));
        });
    }

    static Outgoing changed(final Incoming request) {
        return QueryResponses.response(MARGIN_CHANGE_ACK, request, ClOrdID.FIELD, Symbol.FIELD);
    }

    static Outgoing positionsAck(final Incoming request, final long eventSequence, final int count) {
        final Outgoing ack = aboutPositions(MsgType.REQUEST_FOR_POSITIONS_ACK, request, Long.toString(eventSequence));
        ack.setInt(PosReqStatus.FIELD, PosReqStatus.COMPLETED);
        ack.setInt(TotalNumPosReports.FIELD, count);
        return ack;
    }

    static Outgoing position(
        final Incoming request, final long eventSequence, final Instrument instrument, final FuturesAccount.Position position) {
        final Outgoing report = position(request, eventSequence, instrument, position.holding());
        report.setString(FuturesField.LIQUIDATION_PX.tag(), position.liquidationPriceText(instrument));
        return report;
    }

    static Outgoing update(final Incoming request, final Instrument instrument, final FuturesEntry entry) {
        final Outgoing report = position(request, entry.eventSequence(), instrument, entry.after());
        report.setBoolean(UnsolicitedIndicator.FIELD, true);
        report.setString(Text.FIELD, entry.cause().name());
        addAmount(report, "CASH", instrument.quoteText(entry.amount() - entry.fee()));
        return report;
    }

    static Outgoing wallet(
        final Incoming request, final long eventSequence, final Asset asset, final FuturesAccount.Wallet wallet,
        final int count) {
        final Outgoing report = QueryResponses.response(MsgType.COLLATERAL_REPORT, request, CollInquiryID.FIELD);
        report.setString(CollRptID.FIELD, eventSequence + "-" + asset.assetId());
        report.setInt(CollStatus.FIELD, CollStatus.ASSIGNED);
        report.setInt(TotNumReports.FIELD, count);
        report.setString(Currency.FIELD, asset.symbol());
        report.setString(CashOutstanding.FIELD, asset.amountText(wallet.balance()));
        report.setString(TotalNetValue.FIELD, asset.amountText(wallet.equity()));
        report.setString(MarginExcess.FIELD, asset.amountText(wallet.available()));
        return report;
    }

    static Outgoing status(final Incoming request, final Instrument instrument, final Mark mark) {
        final Outgoing status = QueryResponses.securityStatus(request, InstrumentState.get(instrument.state().value()));
        status.setString(FuturesField.MARK_PX.tag(), instrument.priceText(mark.markTicks()));
        status.setString(FuturesField.INDEX_PX.tag(), instrument.priceText(mark.indexTicks()));
        status.setString(FuturesField.FUNDING_RATE.tag(), Mark.rateText(mark.nextRate()));
        status.setString(FuturesField.NEXT_FUNDING_TIME.tag(),
            UtcTimestampConverter.convert(Responses.time(mark.nextRoundNs()), UtcTimestampPrecision.SECONDS));
        status.setBoolean(FuturesField.INDEX_STALE.tag(), mark.isStale());
        return status;
    }

    private static Outgoing position(
        final Incoming request, final long eventSequence, final Instrument instrument, final Holding held) {
        final Outgoing report = aboutPositions(MsgType.POSITION_REPORT, request, eventSequence + "-" + held.instrumentId());
        Responses.copy(request, report, ClearingBusinessDate.FIELD);
        report.setString(Symbol.FIELD, instrument.symbol());
        report.setString(SettlPrice.FIELD, instrument.priceText(held.markTicks()));
        report.setInt(SettlPriceType.FIELD, SettlPriceType.THEORETICAL);
        report.setString(PriorSettlPrice.FIELD, held.entryPriceText(instrument));
        report.setInt(FuturesField.LEVERAGE.tag(), held.leverage());
        report.setString(FuturesField.MAINTENANCE_MARGIN.tag(), instrument.quoteText(held.maintenance()));
        if (held.isIsolated()) {
            report.setString(FuturesField.ISOLATED_BALANCE.tag(), instrument.quoteText(held.isolatedBalance()));
        }
        final Fields quantity = report.addEntry(NoPositions.FIELD, PosType.FIELD, LongQty.FIELD, ShortQty.FIELD);
        quantity.setString(PosType.FIELD, "TOT");
        quantity.setString(LongQty.FIELD, instrument.quantityText(Math.max(0, held.lots())));
        quantity.setString(ShortQty.FIELD, instrument.quantityText(Math.max(0, -held.lots())));
        addAmount(report, "FMTM", instrument.quoteText(held.profit(instrument)));
        return report;
    }

    private static Outgoing aboutPositions(final String type, final Incoming request, final String id) {
        final Outgoing response = QueryResponses.response(type, request, PosReqID.FIELD, Account.FIELD, AccountType.FIELD);
        response.setString(PosMaintRptID.FIELD, id);
        response.setInt(PosReqResult.FIELD, PosReqResult.VALID_REQUEST);
        return response;
    }

    private static void addAmount(final Outgoing report, final String type, final String amount) {
        final Fields entry = report.addEntry(NoPosAmt.FIELD, PosAmtType.FIELD, PosAmt.FIELD);
        entry.setString(PosAmtType.FIELD, type);
        entry.setString(PosAmt.FIELD, amount);
    }
}
