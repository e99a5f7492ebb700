package io.bourse.simulator.client;

import io.bourse.schema.OrderStatus;
import io.bourse.simulator.truth.Book;
import io.bourse.simulator.truth.Fact;
import io.bourse.simulator.truth.Facts;
import io.bourse.simulator.truth.ReportKind;
import io.bourse.simulator.truth.Witness;
import quickfix.field.ClOrdID;
import quickfix.field.CommCurrency;
import quickfix.field.Commission;
import quickfix.field.CumQty;
import quickfix.field.ExecID;
import quickfix.field.ExecType;
import quickfix.field.LastLiquidityInd;
import quickfix.field.LastPx;
import quickfix.field.LastQty;
import quickfix.field.LeavesQty;
import quickfix.field.MDEntryPx;
import quickfix.field.MDEntrySize;
import quickfix.field.MDEntryType;
import quickfix.field.MDReqID;
import quickfix.field.OrdStatus;
import quickfix.field.OrderID;
import quickfix.field.OrderQty;
import quickfix.field.OrigClOrdID;
import quickfix.field.Price;
import quickfix.field.SecondaryExecID;
import quickfix.field.Side;
import quickfix.field.Symbol;
import quickfix.field.Text;

import java.util.Objects;

/** Builds a view from ExecutionReports and market data. */
final class FixReports {
    private final Portfolio view;
    private final Witness witness;
    private long newestExecId;

    FixReports(final Portfolio view, final Witness witness) {
        this.view = view;
        this.witness = witness;
    }

    /** An ExecutionReport about a change of an order. One whose ExecID is known is checked too, but changes nothing. */
    void onChange(final FixMessage report) {
        final long execId = Long.parseLong(report.text(ExecID.FIELD));
        final Facts told = facts(report).with(Fact.REPORT, kind(report));
        final boolean isFill = told.get(Fact.REPORT) == ReportKind.FILL;
        if (isFill) {
            told.with(Fact.LAST_PRICE, Market.ticks(report.text(LastPx.FIELD)))
                .with(Fact.LAST_QUANTITY, Market.lots(report.text(LastQty.FIELD)))
                .with(Fact.TRADE_ID, Long.parseLong(report.text(SecondaryExecID.FIELD)))
                .with(Fact.FEE, Market.units(report.text(Commission.FIELD)))
                .with(Fact.IS_MAKER, report.number(LastLiquidityInd.FIELD) == LastLiquidityInd.ADDED_LIQUIDITY);
        }
        witness.onReport(execId, told);
        if (execId <= newestExecId) {
            return;
        }
        newestExecId = execId;
        view.onOrder(told.with(Fact.STATUS, status(report)));
        if (isFill) {
            view.onFill(told, Market.ASSETS.indexOf(report.text(CommCurrency.FIELD)) + 1);
        }
    }

    /** An ExecutionReport with the state of an order. It may be as old as the reports that came before it. */
    void onStatus(final FixMessage report) {
        witness.onOrder(facts(report), 0);
    }

    /** A snapshot or an update of a book. An entry ends with its size, or begins with a deletion and ends with its price. */
    void onMarketData(final FixMessage message, final boolean isSnapshot) {
        final Market market = Market.of(message.text(MDReqID.FIELD));
        final Book book = isSnapshot ? view.newBook(market) : view.book(market);
        boolean isBid = false;
        long price = 0;
        for (final FixMessage.Entry field : message.fields()) {
            switch (field.tag()) {
                case MDEntryType.FIELD -> isBid = "0".equals(field.value());
                case MDEntryPx.FIELD -> price = Market.ticks(field.value());
                case MDEntrySize.FIELD -> book.put(isBid, price, Market.lots(field.value()));
                default -> {
                    // The size of a deleted level is 0, so the action is not needed.
                }
            }
        }
    }

    /** FIX has one status for both kinds of expiry, and reports no open quantity for an order that has ended. */
    private static Facts facts(final FixMessage report) {
        final OrderStatus status = status(report);
        final boolean isCancelled = status == OrderStatus.CANCELLED;
        final String clientOrderId = isCancelled && report.text(OrigClOrdID.FIELD) != null ?
            report.text(OrigClOrdID.FIELD) : report.text(ClOrdID.FIELD);
        return new Facts().with(Fact.ORDER_ID, Long.parseLong(report.text(OrderID.FIELD)))
            .with(Fact.CLIENT_ORDER_ID, "NONE".equals(clientOrderId) ? null : clientOrderId)
            .with(Fact.MARKET, Market.of(report.text(Symbol.FIELD)).id())
            .with(Fact.SIDE, report.text(Side.FIELD).charAt(0) == Side.BUY ? io.bourse.schema.Side.BUY :
            io.bourse.schema.Side.SELL)
            .with(Fact.PRICE, Market.ticks(Objects.requireNonNullElse(report.text(Price.FIELD), "0")))
            .with(Fact.NET_QUANTITY, Market.lots(report.text(OrderQty.FIELD)))
            .with(Fact.EXECUTED, Market.lots(report.text(CumQty.FIELD)))
            .with(Fact.REMAINING, isCancelled || status == OrderStatus.EXPIRED ? null : Market.lots(report.text(LeavesQty.FIELD)))
            .with(Fact.STATUS, status == OrderStatus.EXPIRED ? null : status);
    }

    private static OrderStatus status(final FixMessage report) {
        return switch (report.text(OrdStatus.FIELD).charAt(0)) {
            case OrdStatus.NEW -> OrderStatus.NEW;
            case OrdStatus.PARTIALLY_FILLED -> OrderStatus.PARTIALLY_FILLED;
            case OrdStatus.FILLED -> OrderStatus.FILLED;
            case OrdStatus.CANCELED -> OrderStatus.CANCELLED;
            case OrdStatus.EXPIRED -> OrderStatus.EXPIRED;
            default -> OrderStatus.REJECTED;
        };
    }

    private static ReportKind kind(final FixMessage report) {
        return switch (report.text(ExecType.FIELD).charAt(0)) {
            case ExecType.NEW -> ReportKind.ACCEPTED;
            case ExecType.TRADE -> ReportKind.FILL;
            case ExecType.REPLACED -> ReportKind.AMENDED;
            case ExecType.RESTATED -> "TRIGGERED".equals(report.text(Text.FIELD)) ? ReportKind.TRIGGERED : ReportKind.PREVENTED;
            default -> ReportKind.CLOSED;
        };
    }
}
