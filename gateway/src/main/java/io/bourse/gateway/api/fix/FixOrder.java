package io.bourse.gateway.api.fix;

import io.bourse.client.Decimals;
import io.bourse.client.Instrument;
import io.bourse.gateway.trading.reports.OrderState;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.OrderType;
import io.bourse.schema.Side;
import quickfix.field.OrdStatus;
import quickfix.field.OrdType;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** An order as a connection has last reported it, with what only that connection knows of it. Used by one thread. */
final class FixOrder {
    private static final int AVERAGE_DECIMALS = 8;

    final long orderId;
    final Instrument instrument;
    OrderState state;

    /** Newest ClOrdID; empty for none. A replace gives one to a quote, although the exchange keeps none. */
    String clientOrderId;

    /** QuoteID of the MassQuote of this connection that has last changed it; null for none. */
    String quoteId;

    /** From the requests of this connection. */
    References references = References.NONE;

    /** Its list, if that was entered on this connection; else null. */
    FixList list;

    FixOrder(final OrderState state, final Instrument instrument) {
        this.state = state;
        this.instrument = instrument;
        orderId = state.orderId();
        clientOrderId = state.clientOrderId();
    }

    /** 0 unless it is a side of a quote. */
    int quoteSetId() {
        return state.entry().quoteSetId();
    }

    /** Executed quantity at the time when this quantity remained, which may be less than now. */
    long executedLots(final long remainingLots) {
        return state.netLots() == 0 ? state.executedLots() : state.netLots() - remainingLots;
    }

    /** AvgPx; 0 when nothing was traded. */
    String averagePrice() {
        if (state.executedLots() == 0) {
            return "0";
        }
        final BigDecimal quantity = BigDecimal.valueOf(state.executedLots(), instrument.base().decimals())
            .multiply(BigDecimal.valueOf(instrument.lotBaseUnits()));
        return Decimals.format(BigDecimal.valueOf(state.executedQuote(), instrument.quote().decimals())
            .divide(quantity, AVERAGE_DECIMALS, RoundingMode.HALF_UP));
    }

    boolean isPostOnly() {
        return state.type() == OrderType.LIMIT_MAKER;
    }

    boolean hasEnded() {
        return state.hasEnded();
    }

    /** OrdStatus. */
    char status() {
        return switch (state.status()) {
            case NEW -> OrdStatus.NEW;
            case PARTIALLY_FILLED -> OrdStatus.PARTIALLY_FILLED;
            case FILLED -> OrdStatus.FILLED;
            case CANCELLED -> OrdStatus.CANCELED;
            default -> OrdStatus.EXPIRED;
        };
    }

    /** OrdStatus at the time when this quantity remained and the order had not been closed. */
    char statusAt(final long remainingLots) {
        if (remainingLots == 0 && state.status() == OrderStatus.FILLED) {
            return OrdStatus.FILLED;
        }
        return executedLots(remainingLots) == 0 ? OrdStatus.NEW : OrdStatus.PARTIALLY_FILLED;
    }

    /** OrdType. */
    char fixType() {
        return switch (state.type()) {
            case MARKET -> OrdType.MARKET;
            case STOP_LOSS -> OrdType.STOP;
            case STOP_LOSS_LIMIT -> OrdType.STOP_LIMIT;
            case TAKE_PROFIT, TAKE_PROFIT_LIMIT -> OrdType.MARKET_IF_TOUCHED;
            default -> OrdType.LIMIT;
        };
    }

    /** TimeInForce. */
    char fixTimeInForce() {
        return switch (state.terms().timeInForce()) {
            case GTC -> quickfix.field.TimeInForce.GOOD_TILL_CANCEL;
            case IOC -> quickfix.field.TimeInForce.IMMEDIATE_OR_CANCEL;
            case FOK -> quickfix.field.TimeInForce.FILL_OR_KILL;
            case GTD -> quickfix.field.TimeInForce.GOOD_TILL_DATE;
            default -> quickfix.field.TimeInForce.DAY;
        };
    }

    /** Side. */
    char fixSide() {
        return state.side() == Side.BUY ? quickfix.field.Side.BUY : quickfix.field.Side.SELL;
    }
}
