package io.bourse.gateway.api.binance;

import io.bourse.client.Decimals;
import io.bourse.client.Instrument;
import io.bourse.gateway.trading.orders.OrderForm;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.FuturesCode;
import io.bourse.gateway.transport.request.OrderError;
import io.bourse.gateway.transport.request.OrderField;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.RequestedOrder;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.schema.OrderType;
import io.bourse.schema.ResultCode;
import io.bourse.schema.TimeInForce;
import io.bourse.wire.OrderFlag;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parameters of a new order of {@code /fapi}. Some have several names: those of orders, those of algo orders, and those of
 * ccxt, which it sends as well on a WebSocket. Each name is valid in both kinds of requests.
 */
enum FuturesOrderParameters {
    ORDER, ALGO;

    /** The timeInForce of an order that closes a position and ends with it. */
    static final String WITH_POSITION = "GTE_GTC";
    private static final List<String> CLIENT_ID = List.of("newClientOrderId", "clientAlgoId", "clientOrderId");
    private static final List<String> TRIGGER = List.of("triggerPrice", "stopPrice", "stopLossPrice", "takeProfitPrice");
    private static final List<String> ACTIVATION = List.of("activatePrice", "activationPrice", "trailingTriggerPrice");
    private static final List<String> CALLBACK = List.of("callbackRate", "trailingPercent");
    private static final List<String> OTHERS = List.of("symbol", "side", "positionSide", "type", "timeInForce", "quantity",
        "price", "workingType", "priceMatch", "goodTillDate", "postOnly",
        "selfTradePreventionMode", "newOrderRespType", "algoType");

    static Set<String> allowed() {
        final List<String> flags = OrderFlag.ofRequests().stream().map(OrderFlag::binanceName).filter(Objects::nonNull).toList();
        return Stream.of(CLIENT_ID, TRIGGER, ACTIVATION, CALLBACK, OTHERS, flags).flatMap(List::stream)
            .collect(Collectors.toSet());
    }

    OrderForm read(final Form form, final Instrument instrument) {
        final FuturesOrderType type = FuturesOrderType.parse(form.required("type"));
        if ((this == ALGO || form.choice("algoType", "CONDITIONAL") != null) && !type.isConditional()) {
            throw TradingCode.INVALID_ORDER_TYPE.error("An algo order must be a stop.");
        }
        requireOneWay(form);
        final boolean isTrailing = type == FuturesOrderType.TRAILING_STOP_MARKET;
        (isTrailing ? List.of(TRIGGER) : List.of(ACTIVATION, CALLBACK)).forEach(names -> requireAbsent(form, names));
        final String trigger = sentName(form, isTrailing ? ACTIVATION : TRIGGER, within(form, instrument.tickSizeText()));
        final String callback = sentName(form, CALLBACK, within(form, "0.01"));
        final String clientId = sentName(form, CLIENT_ID, (one, other) -> form.text(one).equals(form.text(other)));
        final Map<OrderField, String> names = Map.of(OrderField.PRICE, "price", OrderField.QUANTITY, "quantity",
            OrderField.STOP_PRICE, trigger, OrderField.STP_MODE, "selfTradePreventionMode",
            OrderField.EXPIRE_TIME, "goodTillDate");
        requireOnGrid(form, instrument);
        requireMultiple(form, trigger, instrument.priceText(1), ResultCode.PRICE_OFF_STEP);
        try {
            final RequestedOrder order = RequestedOrder.read(RequestedOrder.side(form.required("side")),
                Objects.requireNonNullElseGet(form.text(clientId), OrderParameters::generatedId),
                term -> form.text(names.get(term)) == null ? null : term.named(names.get(term))
                    .checked(form.text(names.get(term))));
            order.type = type.type;
            if (isTrailing) {
                order.set(OrderField.TRAILING_DELTA, BigDecimal.valueOf(form.units(callback, text -> Decimals.parse(text, 2))));
            }
            order.flags = flags(form, type);
            readTimeInForce(form, order);
            PriceMatch.of(form).applyTo(order);
            return OrderForm.of(order, instrument);
        } catch (final OrderError error) {
            throw error.named(term -> term == OrderField.TRAILING_DELTA ? callback : names.getOrDefault(term, term.toString()));
        }
    }

    static void requireOneWay(final Form form) {
        final String side = form.choice("positionSide", "BOTH", "LONG", "SHORT");
        if (side != null && !"BOTH".equals(side)) {
            throw FuturesCode.HEDGE_MODE.error("Order's position side does not match user's setting. " +
                "This exchange has no hedge mode, so positionSide must be BOTH.");
        }
    }

    /** Binance has one error for too many decimals, and others for a price or a quantity between two steps. */
    static void requireOnGrid(final Form form, final Instrument instrument) {
        requireMultiple(form, "price", instrument.priceText(1), ResultCode.PRICE_OFF_STEP);
        requireMultiple(form, "quantity", instrument.quantityText(1), ResultCode.QUANTITY_OFF_STEP);
    }

    static BigDecimal decimal(final Form form, final String name) {
        return new BigDecimal(Field.decimal(name).checked(form.required(name)));
    }

    static void requireAbsent(final Form form, final List<String> names) {
        for (final String name : names) {
            if (form.text(name) != null) {
                throw notRequired(name);
            }
        }
    }

    private static void requireMultiple(final Form form, final String name, final String unitText, final ResultCode otherwise) {
        if (form.text(name) == null) {
            return;
        }
        final BigDecimal value = decimal(form, name);
        final BigDecimal unit = new BigDecimal(unitText);
        if (value.stripTrailingZeros().scale() > unit.scale()) {
            throw FuturesCode.TOO_PRECISE.error("Precision is over the maximum defined for this asset.");
        }
        if (value.remainder(unit).signum() != 0) {
            throw RequestErrors.of(otherwise);
        }
    }

    /** The first name under which a parameter was sent, or its usual one. The values under the other names must agree. */
    private static String sentName(final Form form, final List<String> names, final BiPredicate<String, String> agree) {
        final List<String> sent = names.stream().filter(name -> form.text(name) != null).toList();
        for (final String other : sent) {
            if (!agree.test(sent.getFirst(), other)) {
                throw RequestCode.UNEXPECTED_FIELD.error(
                    "The parameters '" + sent.getFirst() + "' and '" + other + "' mean the same, but their values differ.");
            }
        }
        return (sent.isEmpty() ? names : sent).getFirst();
    }

    /** ccxt rounds the value under Binance's name, but not the one under its own. */
    private static BiPredicate<String, String> within(final Form form, final String step) {
        return (one, other) -> decimal(form, one).subtract(decimal(form, other)).abs().compareTo(new BigDecimal(step)) < 0;
    }

    private static Set<OrderFlag> flags(final Form form, final FuturesOrderType type) {
        return OrderFlag.where(flag -> isSet(form, flag) && (type.isConditional() || flag.use() != OrderFlag.Use.TRIGGER));
    }

    private static boolean isSet(final Form form, final OrderFlag flag) {
        return switch (flag) {
            case REDUCE_ONLY -> form.flag(flag.binanceName(),
                isSet(form, OrderFlag.ENDS_WITH_POSITION) && !isSet(form, OrderFlag.CLOSE_POSITION));
            case TRIGGER_ON_MARK -> "MARK_PRICE".equals(form.choice("workingType", "MARK_PRICE", "CONTRACT_PRICE"));
            case ENDS_WITH_POSITION -> WITH_POSITION.equals(form.text("timeInForce"));
            default -> flag.binanceName() != null && form.flag(flag.binanceName(), false);
        };
    }

    private static void readTimeInForce(final Form form, final RequestedOrder order) {
        final String name = form.choice("timeInForce", "GTC", "IOC", "FOK", "GTX", "GTD", WITH_POSITION);
        final boolean isPostOnly = "GTX".equals(name);
        if (form.flag("postOnly", isPostOnly) != isPostOnly) {
            throw TradingCode.INVALID_TIME_IN_FORCE.error("The parameter 'postOnly' contradicts the timeInForce.");
        }
        if (!isPostOnly) {
            order.timeInForce = name == null || WITH_POSITION.equals(name) ? null : TimeInForce.valueOf(name);
        } else if (order.type == OrderType.LIMIT) {
            order.type = OrderType.LIMIT_MAKER;
        } else {
            throw TradingCode.INVALID_TIME_IN_FORCE.error("Only a limit order can be GTX.");
        }
    }

    private static RequestError notRequired(final String name) {
        return RequestCode.UNEXPECTED_FIELD.error("Parameter '" + name + "' sent when not required.");
    }
}
