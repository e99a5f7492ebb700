package io.bourse.gateway.api.fix;

import io.bourse.client.Instrument;
import io.bourse.client.cluster.NewOrder;
import io.bourse.gateway.trading.orders.OrderForm;
import io.bourse.gateway.transport.request.OrderField;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestedOrder;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.schema.OrderType;
import io.bourse.schema.Pricing;
import io.bourse.schema.Side;
import io.bourse.wire.OrderFlag;
import quickfix.FieldNotFound;
import quickfix.field.CashOrderQty;
import quickfix.field.ClOrdID;
import quickfix.field.ExecInst;
import quickfix.field.ExpireDate;
import quickfix.field.ExpireTime;
import quickfix.field.MaxFloor;
import quickfix.field.MinQty;
import quickfix.field.OrdType;
import quickfix.field.PegOffsetType;
import quickfix.field.PegOffsetValue;
import quickfix.field.Price;
import quickfix.field.StopPx;
import quickfix.field.TargetStrategyParameters;
import quickfix.field.TimeInForce;

import java.math.BigDecimal;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Reads the terms of an order. Each field is honoured, known to be only a description, or refused with a {@link RequestError}.
 */
final class OrderTerms {
    /** Of an order; FIX 4.4 has none for self-trade prevention. */
    static final int PREVENTION_MODE = 20_004;

    /** Whether all values of an ExecInst are honoured. */
    private static final Predicate<String> IS_HONOURED = Pattern.compile("[690aERPQ ]*").asMatchPredicate();
    private static final char STAY_ON_BID_SIDE = '9';
    private static final char STAY_ON_OFFER_SIDE = '0';

    private OrderTerms() {
    }

    static OrderForm read(final Fields order, final Instrument instrument) throws FieldNotFound {
        StandardFields.checkOrder(order);
        checkValues(order);
        final OrderForm form = OrderForm.of(terms(order), instrument);
        return has(order, ExecInst.CANCEL_ON_SYSTEM_FAILURE) ? form.cancelledOnDisconnect() : form;
    }

    private static void checkValues(final Fields order) {
        References.check(order);
        if (order.getOptionalString(ExecInst.FIELD).filter(IS_HONOURED.negate()).isPresent()) {
            throw RequestCode.UNEXPECTED_FIELD.error("ExecInst (18) may have only 0, 6, 9, a, E, P, Q and R.");
        }
    }

    /** A cancel must name the market and the side of its order. */
    static void checkCancel(final Incoming cancel, final Instrument instrument, final FixOrder order) throws FieldNotFound {
        if (instrument.instrumentId() != order.instrument.instrumentId()) {
            throw TradingCode.INVALID_CANCEL.error("The order has another Symbol (55).");
        }
        if (RequestFields.side(cancel) != order.state.side()) {
            throw TradingCode.INVALID_CANCEL.error("The order has another Side (54).");
        }
    }

    /** A replace changes only Price and OrderQty. Other terms that it has must be those of the order. */
    static void checkReplace(final Incoming replace, final Instrument instrument, final FixOrder order) throws FieldNotFound {
        checkValues(replace);
        requireSame(instrument.instrumentId() == order.instrument.instrumentId(), "Symbol (55)");
        requireSame(RequestFields.side(replace) == order.state.side(), "Side (54)");
        if (order.hasEnded()) {
            return;
        }
        final NewOrder terms = order.state.terms();
        final char type = replace.getChar(OrdType.FIELD);
        final boolean isTrailing = terms.trailingDeltaBasisPoints() != 0;
        requireSame(type == OrdType.LIMIT || type == order.fixType() || isTrailing && type == OrdType.PEGGED, "OrdType (40)");
        requireSame(!replace.isSetField(TimeInForce.FIELD) || replace.getChar(TimeInForce.FIELD) == order.fixTimeInForce(),
            "TimeInForce (59)");
        requireSame(expireTimeMs(replace) == 0 || TimeUnit.MILLISECONDS.toNanos(expireTimeMs(replace)) == terms.expireTimeNs(),
            "ExpireTime (126)");
        requireSame(!replace.isSetField(MaxFloor.FIELD) ||
            order.instrument.parseQuantity(RequestFields.decimal(replace, MaxFloor.FIELD)) == terms.displayLots(),
                "MaxFloor (111)");
        requireSame(!replace.isSetField(StopPx.FIELD) ||
            order.instrument.parsePrice(RequestFields.decimal(replace, StopPx.FIELD)) == terms.stopPriceTicks(), "StopPx (99)");
        requireSame(!replace.isSetField(TargetStrategyParameters.FIELD) || FixLabels.read(replace).equals(terms.labels()),
            "TargetStrategyParameters (848)");
        requireSame(replace.getOptionalString(PREVENTION_MODE).map(terms.selfTradePrevention().name()::equalsIgnoreCase)
            .orElse(true), "the self-trade prevention (20004)");
        requireSame(replace.getOptionalString(ExecInst.FIELD).orElse("").chars().allMatch(each -> has(order, each)),
            "ExecInst (18)");
        requireSame(!replace.isSetField(PegOffsetValue.FIELD) ||
            isTrailing && replace.getString(PegOffsetValue.FIELD).equals(Integer.toString(terms.trailingDeltaBasisPoints())),
            "PegOffsetValue (211)");
        requireSame(!replace.isSetField(PegOffsetValue.FIELD) ||
            "1".equals(replace.getOptionalString(PegOffsetType.FIELD).orElse("1")), "PegOffsetType (836)");
        for (final int tag : List.of(MinQty.FIELD, CashOrderQty.FIELD)) {
            requireSame(!replace.isSetField(tag), "the field " + tag);
        }
    }

    /** Whether a replace may repeat an instruction. A sliding order has become a post-only order at its entry. */
    private static boolean has(final FixOrder order, final int instruction) {
        final NewOrder terms = order.state.terms();
        return switch (instruction) {
            case ExecInst.PARTICIPATE_DONT_INITIATE -> order.isPostOnly();
            case STAY_ON_BID_SIDE -> order.isPostOnly() && order.state.side() == Side.BUY;
            case STAY_ON_OFFER_SIDE -> order.isPostOnly() && order.state.side() == Side.SELL;
            case ExecInst.CANCEL_ON_SYSTEM_FAILURE -> terms.cancelOnDisconnect();
            case FuturesMessages.REDUCE_ONLY -> terms.flags().contains(OrderFlag.REDUCE_ONLY);
            case ExecInst.TRAILING_STOP_PEG -> terms.trailingDeltaBasisPoints() != 0;
            default -> instruction == ' ';
        };
    }

    private static void requireSame(final boolean isSame, final String name) {
        if (!isSame) {
            throw TradingCode.INVALID_REPLACE.error("A replace cannot change or set " + name + ".");
        }
    }

    /** By ExpireTime, or the end of ExpireDate in UTC; 0 for none. */
    private static long expireTimeMs(final Fields order) throws FieldNotFound {
        if (!order.isSetField(ExpireDate.FIELD)) {
            return order.isSetField(ExpireTime.FIELD) ?
                Math.max(1, order.getUtcTimeStamp(ExpireTime.FIELD).toInstant(ZoneOffset.UTC).toEpochMilli()) : 0;
        }
        if (order.isSetField(ExpireTime.FIELD)) {
            throw TradingCode.INVALID_EXPIRY.error("Send either ExpireTime (126) or ExpireDate (432).");
        }
        return Math.max(1,
            RequestFields.date(order, ExpireDate.FIELD).plusDays(1).atStartOfDay(ZoneOffset.UTC).toInstant().toEpochMilli());
    }

    private static RequestedOrder terms(final Fields message) throws FieldNotFound {
        final RequestedOrder order = new RequestedOrder();
        order.labels = FixLabels.read(message);
        order.flags = FuturesMessages.flags(message);
        final char type = message.getChar(OrdType.FIELD);
        final boolean isTrailing = has(message, ExecInst.TRAILING_STOP_PEG);
        order.type = type(message, isTrailing);
        if (has(message, ExecInst.PARTICIPATE_DONT_INITIATE) && order.type != OrderType.LIMIT_MAKER ||
            (has(message, ExecInst.PRIMARY_PEG) || has(message, ExecInst.MARKET_PEG)) && (type != OrdType.PEGGED || isTrailing)) {
            throw RequestCode.UNEXPECTED_FIELD.error("ExecInst (18) 6 is for a limit order, and P and R for a pegged one.");
        }
        if (isTrailing) {
            if (message.getInt(PegOffsetType.FIELD) != PegOffsetType.BASIS_POINTS) {
                throw TradingCode.INVALID_TRAILING_DELTA.error("PegOffsetType (836) of a trailing order must be 1.");
            }
            set(order, OrderField.TRAILING_DELTA, message.getString(PegOffsetValue.FIELD));
        } else if (message.isSetField(PegOffsetValue.FIELD)) {
            set(order, OrderField.PEG_OFFSET, message.getString(PegOffsetValue.FIELD));
        }
        if (has(message, STAY_ON_BID_SIDE) || has(message, STAY_ON_OFFER_SIDE)) {
            if (type != OrdType.LIMIT ||
                has(message, RequestFields.side(message) == Side.BUY ? STAY_ON_OFFER_SIDE : STAY_ON_BID_SIDE)) {
                throw TradingCode.INVALID_PRICING.error("ExecInst (18) 9 is for a limit buy, and 0 for a limit sell.");
            }
            order.pricing = Pricing.SLIDE;
        } else if (type == OrdType.PEGGED && !isTrailing) {
            order.pricing = peg(message);
        }
        // In FIX an order without TimeInForce is a day order. A market order never rests.
        final char timeInForce =
            message.isSetField(TimeInForce.FIELD) ? message.getChar(TimeInForce.FIELD) : TimeInForce.DAY;
        if (type != OrdType.MARKET || timeInForce != TimeInForce.DAY) {
            order.timeInForce = switch (timeInForce) {
                case TimeInForce.DAY -> io.bourse.schema.TimeInForce.DAY;
                case TimeInForce.GOOD_TILL_CANCEL -> io.bourse.schema.TimeInForce.GTC;
                case TimeInForce.IMMEDIATE_OR_CANCEL -> io.bourse.schema.TimeInForce.IOC;
                case TimeInForce.FILL_OR_KILL -> io.bourse.schema.TimeInForce.FOK;
                case TimeInForce.GOOD_TILL_DATE -> io.bourse.schema.TimeInForce.GTD;
                default -> throw TradingCode.INVALID_TIME_IN_FORCE.error("TimeInForce (59) must be 0, 1, 3, 4 or 6.");
            };
        }
        order.set(OrderField.EXPIRE_TIME, expireTimeMs(message) == 0 ? null : BigDecimal.valueOf(expireTimeMs(message)));
        for (final OrderField term : OrderField.WITH_FIX_TAG) {
            if (message.isSetField(term.fixTag())) {
                set(order, term, RequestFields.decimal(message, term.fixTag()));
            }
        }
        order.side = RequestFields.side(message);
        order.clientOrderId = message.getString(ClOrdID.FIELD);
        order.selfTradePrevention = message.getOptionalString(PREVENTION_MODE)
            .map(mode -> RequestedOrder.preventionMode(checked(OrderField.STP_MODE, mode))).orElse(null);
        return order;
    }

    private static void set(final RequestedOrder order, final OrderField term, final String text) {
        order.set(term, new BigDecimal(checked(term, text)));
    }

    private static String checked(final OrderField term, final String text) {
        return term.named(term.toString()).checked(text);
    }

    private static Pricing peg(final Fields message) throws FieldNotFound {
        final String instructions = message.getString(ExecInst.FIELD);
        final boolean isPrimary = instructions.indexOf(ExecInst.PRIMARY_PEG) >= 0;
        if (isPrimary == instructions.indexOf(ExecInst.MARKET_PEG) >= 0) {
            throw TradingCode.INVALID_PRICING.error("ExecInst (18) of a pegged order must have either R or P.");
        }
        if (message.isSetField(PegOffsetValue.FIELD) && message.getInt(PegOffsetType.FIELD) != PegOffsetType.PRICE_TIER_LEVEL) {
            throw TradingCode.INVALID_PRICING.error("PegOffsetType (836) must be 3.");
        }
        return isPrimary ? Pricing.PRIMARY_PEG : Pricing.MARKET_PEG;
    }

    private static OrderType type(final Fields order, final boolean isTrailing) throws FieldNotFound {
        final OrderType limit = has(order, ExecInst.PARTICIPATE_DONT_INITIATE) ? OrderType.LIMIT_MAKER : OrderType.LIMIT;
        final boolean hasPrice = order.isSetField(Price.FIELD);
        final OrderType trailing = hasPrice ? OrderType.STOP_LOSS_LIMIT : OrderType.STOP_LOSS;
        return switch (order.getChar(OrdType.FIELD)) {
            case OrdType.MARKET -> OrderType.MARKET;
            case OrdType.LIMIT -> limit;
            case OrdType.PEGGED -> isTrailing ? trailing : limit;
            case OrdType.STOP -> OrderType.STOP_LOSS;
            case OrdType.STOP_LIMIT -> OrderType.STOP_LOSS_LIMIT;
            case OrdType.MARKET_IF_TOUCHED -> hasPrice ? OrderType.TAKE_PROFIT_LIMIT : OrderType.TAKE_PROFIT;
            default -> throw TradingCode.INVALID_ORDER_TYPE.error("OrdType (40) must be 1, 2, 3, 4, J or P.");
        };
    }

    private static boolean has(final Fields order, final char instruction) {
        return order.getOptionalString(ExecInst.FIELD).orElse("").indexOf(instruction) >= 0;
    }
}
