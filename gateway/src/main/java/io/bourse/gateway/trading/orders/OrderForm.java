package io.bourse.gateway.trading.orders;

import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.NewOrder;
import io.bourse.client.cluster.NewOrderBuilder;
import io.bourse.client.cluster.OrderResult;
import io.bourse.engine.OrderRules;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrderField;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.RequestedOrder;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.schema.OrderType;
import io.bourse.schema.Pricing;
import io.bourse.schema.ResultCode;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.PackedAscii;

import java.math.BigDecimal;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;

import static io.bourse.gateway.transport.request.OrderField.DISPLAY_QUANTITY;
import static io.bourse.gateway.transport.request.OrderField.EXPIRE_TIME;
import static io.bourse.gateway.transport.request.OrderField.MINIMUM_QUANTITY;
import static io.bourse.gateway.transport.request.OrderField.PEG_OFFSET;
import static io.bourse.gateway.transport.request.OrderField.PRICE;
import static io.bourse.gateway.transport.request.OrderField.QUANTITY;
import static io.bourse.gateway.transport.request.OrderField.QUOTE_QUANTITY;
import static io.bourse.gateway.transport.request.OrderField.STOP_PRICE;
import static io.bourse.gateway.transport.request.OrderField.TRAILING_DELTA;

/**
 * A validated order of a client, in the units of its instrument. It is checked against the engine's {@link OrderRules} and the
 * limits of its market, because a test order never reaches the engine, and a cancel and replace must fail before its cancel.
 */
public record OrderForm(Instrument instrument, Side side, NewOrder order) {
    private static final long EXPIRE_TIME_MS_MAX = Long.MAX_VALUE / TimeUnit.MILLISECONDS.toNanos(1);
    private static final Pattern CLIENT_ORDER_ID =
        Pattern.compile("[A-Za-z0-9_.:/-]{1," + PackedAscii.CLIENT_ORDER_ID_MAX_LENGTH + "}");

    /**
     * Converts an order into the units of its instrument.
     *
     * @throws RequestError if its terms are invalid
     */
    public static OrderForm of(final RequestedOrder it, final Instrument instrument) {
        checkClientOrderId(it.clientOrderId);
        final OrderType type = Objects.requireNonNullElse(it.type, OrderType.LIMIT);
        final TimeInForce timeInForce = timeInForce(it.timeInForce, type);
        rejectOtherTerms(it, type);
        if (!it.flags.isEmpty() && !instrument.isPerpetual()) {
            throw RequestErrors.of(ResultCode.INVALID_ORDER_FLAGS);
        }
        final boolean isByAmount = it.has(QUOTE_QUANTITY);
        final NewOrder.Entry entry = entry(it, instrument);
        final boolean isPegged = entry.pricing() == Pricing.PRIMARY_PEG || entry.pricing() == Pricing.MARKET_PEG;
        final boolean hasPrice = OrderRules.hasLimit(type.value()) && (!isPegged || it.has(PRICE));
        final long priceTicks = hasPrice ? price(it.get(PRICE), instrument) : 0;
        final long quantityLots = isByAmount ? 0 : quantity(it, instrument);
        final int trailingDelta = trailingDelta(it);
        final long stopPriceTicks = OrderRules.isStop(type.value()) ? stopPrice(it, instrument) : 0;
        final long quoteAmount = optional(it, QUOTE_QUANTITY, instrument);
        final long displayLots =
            displayLots(it, instrument, OrderRules.allowsDisplayQuantity(type.value(), timeInForce.value()), quantityLots);
        return new OrderForm(instrument, it.side, new NewOrderBuilder(type, timeInForce).priceTicks(priceTicks)
            .quantityLots(quantityLots).quoteAmount(quoteAmount).stopPriceTicks(stopPriceTicks)
            .trailingDeltaBasisPoints(trailingDelta).displayLots(displayLots).expireTimeNs(expireTimeNs(it, timeInForce))
            .selfTradePrevention(selfTradePrevention(it.selfTradePrevention, isByAmount))
            .clientOrderId(Objects.requireNonNullElse(it.clientOrderId, "")).entry(entry).labels(it.labels).flags(it.flags)
            .build());
    }

    /** The order as it was entered, with the mode of self-trade prevention that the engine has given it. */
    public NewOrder entered(final OrderResult result) {
        if (result.selfTradePrevention() != null) {
            return order.withSelfTradePrevention(result.selfTradePrevention());
        }
        final boolean isAllowed = order.selfTradePrevention() == SelfTradePrevention.ALLOW;
        return isAllowed ? order.withSelfTradePrevention(SelfTradePrevention.NONE) : order;
    }

    /** The same order with another client order id. */
    OrderForm named(final String clientOrderId) {
        return with(clientOrderId, order.sessionId(), order.cancelOnDisconnect());
    }

    /** The same order, to be cancelled when its session is disconnected. */
    public OrderForm cancelledOnDisconnect() {
        return cancelledWithSession(order.sessionId());
    }

    /** The same order, to be cancelled when this session is disconnected. */
    public OrderForm cancelledWithSession(final long sessionId) {
        return with(order.clientOrderId(), sessionId, true);
    }

    private OrderForm with(final String clientOrderId, final long sessionId, final boolean cancelOnDisconnect) {
        return new OrderForm(instrument, side, new NewOrderBuilder(order).sessionId(sessionId)
            .cancelOnDisconnect(cancelOnDisconnect).clientOrderId(clientOrderId).build());
    }

    /** This order as part of a list. It is rejected if it has terms that lists do not support. */
    public ClusterRequests.ListedOrder listed() {
        if (!order.entry().equals(NewOrder.Entry.NONE)) {
            throw RequestCode.UNEXPECTED_FIELD.error("An order of a list cannot be pegged, slide or have a minimum quantity.");
        }
        return new ClusterRequests.ListedOrder(side, order);
    }

    /** Checks the format of a client order id; null is valid. */
    public static void checkClientOrderId(final String clientOrderId) {
        if (clientOrderId != null && !CLIENT_ORDER_ID.matcher(clientOrderId).matches()) {
            throw TradingCode.INVALID_CLIENT_ORDER_ID.error("A client order id must have 1 to " +
                PackedAscii.CLIENT_ORDER_ID_MAX_LENGTH + " letters, digits or one of _.:/- and nothing else.");
        }
    }

    /** A price in ticks, up to the maximum of the market. */
    public static long price(final BigDecimal price, final Instrument instrument) {
        final long ticks = units(PRICE, price, instrument);
        if (ticks > instrument.maxPriceTicks()) {
            throw TradingCode.PRICE_ABOVE_MAXIMUM.error("The %s is above %s.", PRICE,
                instrument.priceText(instrument.maxPriceTicks()));
        }
        return ticks;
    }

    /** A quantity in lots, within the bounds of the market. */
    public static long quantity(final BigDecimal quantity, final Instrument instrument) {
        final long lots = units(QUANTITY, quantity, instrument);
        if (lots < instrument.minQuantityLots()) {
            throw TradingCode.QUANTITY_BELOW_MINIMUM.error("The %s is below %s.", QUANTITY,
                instrument.quantityText(instrument.minQuantityLots()));
        }
        if (lots > instrument.maxQuantityLots()) {
            throw TradingCode.QUANTITY_ABOVE_MAXIMUM.error("The %s is above %s.", QUANTITY,
                instrument.quantityText(instrument.maxQuantityLots()));
        }
        return lots;
    }

    private static long quantity(final RequestedOrder it, final Instrument instrument) {
        if (it.flags.contains(OrderFlag.CLOSE_POSITION)) {
            requireAbsent(it, QUANTITY, "an order that closes the whole position", null);
            return 0;
        }
        return it.flags.contains(OrderFlag.REDUCE_ONLY) ?
            units(QUANTITY, it.get(QUANTITY), instrument) : quantity(it.get(QUANTITY), instrument);
    }

    private static void rejectOtherTerms(final RequestedOrder it, final OrderType type) {
        final String ofType = "an order of type %s";
        if (!OrderRules.hasLimit(type.value())) {
            requireAbsent(it, PRICE, ofType, type);
        }
        if (type != OrderType.MARKET) {
            requireAbsent(it, QUOTE_QUANTITY, ofType, type);
        }
        if (it.has(QUOTE_QUANTITY)) {
            requireAbsent(it, QUANTITY, "a market order by %s", QUOTE_QUANTITY);
        }
        if (!OrderRules.isStop(type.value())) {
            requireAbsent(it, STOP_PRICE, ofType, type);
            requireAbsent(it, TRAILING_DELTA, ofType, type);
        }
    }

    private static TimeInForce timeInForce(final TimeInForce given, final OrderType type) {
        if (given == null) {
            return type == OrderType.MARKET ? TimeInForce.IOC : TimeInForce.GTC;
        }
        if (OrderRules.allowsTimeInForce(type.value(), given.value())) {
            return given;
        }
        if (type == OrderType.MARKET) {
            throw TradingCode.INVALID_TIME_IN_FORCE.error("A market order must be IOC.");
        }
        throw TradingCode.INVALID_TIME_IN_FORCE.error("An order of type " + type + " must be GTC, GTD or DAY.");
    }

    /** The trigger price, or the optional activation price of a trailing stop. */
    private static long stopPrice(final RequestedOrder it, final Instrument instrument) {
        if (!it.has(STOP_PRICE)) {
            if (!it.has(TRAILING_DELTA)) {
                throw RequestCode.MISSING_FIELD.error("A stop needs %s or %s.", STOP_PRICE, TRAILING_DELTA);
            }
            return 0;
        }
        final long ticks = units(STOP_PRICE, it.get(STOP_PRICE), instrument);
        if (ticks > instrument.maxPriceTicks()) {
            throw TradingCode.INVALID_STOP_PRICE.error("The %s is above %s.", STOP_PRICE,
                instrument.priceText(instrument.maxPriceTicks()));
        }
        return ticks;
    }

    /** The engine decides which order types may have these terms. */
    private static NewOrder.Entry entry(final RequestedOrder it, final Instrument instrument) {
        final long offset = optional(it, PEG_OFFSET, instrument);
        if (offset > OrderRules.PEG_OFFSET_MAX) {
            throw TradingCode.INVALID_PRICING.error("The %s must be 0 to %s price levels.", PEG_OFFSET,
                OrderRules.PEG_OFFSET_MAX);
        }
        final long minimumLots = optional(it, MINIMUM_QUANTITY, instrument);
        return new NewOrder.Entry(Objects.requireNonNullElse(it.pricing, Pricing.FIXED), (int) offset, minimumLots);
    }

    private static int trailingDelta(final RequestedOrder it) {
        if (!it.has(TRAILING_DELTA)) {
            return 0;
        }
        final long basisPoints = it.get(TRAILING_DELTA).longValueExact();
        if (basisPoints < 1 || basisPoints > OrderRules.TRAILING_DELTA_MAX) {
            throw TradingCode.INVALID_TRAILING_DELTA.error("The %s must be 1 to %s basis points.", TRAILING_DELTA,
                OrderRules.TRAILING_DELTA_MAX);
        }
        return (int) basisPoints;
    }

    private static long displayLots(
        final RequestedOrder it, final Instrument instrument, final boolean canRest, final long quantityLots) {
        if (!it.has(DISPLAY_QUANTITY)) {
            return 0;
        }
        if (!canRest) {
            throw TradingCode.INVALID_DISPLAY_QUANTITY.error("Only an order that can rest may have a %s.", DISPLAY_QUANTITY,
                null);
        }
        final long lots = units(DISPLAY_QUANTITY, it.get(DISPLAY_QUANTITY), instrument);
        if (lots > quantityLots) {
            throw TradingCode.INVALID_DISPLAY_QUANTITY.error("The %s is above the %s.", DISPLAY_QUANTITY, QUANTITY);
        }
        return lots;
    }

    private static long expireTimeNs(final RequestedOrder it, final TimeInForce timeInForce) {
        if (timeInForce != TimeInForce.GTD) {
            requireAbsent(it, EXPIRE_TIME, "an order that is not %s", TimeInForce.GTD);
            return 0;
        }
        requirePresent(EXPIRE_TIME, it.get(EXPIRE_TIME));
        final long timeMs = it.get(EXPIRE_TIME).longValueExact();
        if (timeMs < 1 || timeMs > EXPIRE_TIME_MS_MAX) {
            throw TradingCode.INVALID_EXPIRY.error("The %s must be a future time in milliseconds since 1970.", EXPIRE_TIME, null);
        }
        return TimeUnit.MILLISECONDS.toNanos(timeMs);
    }

    private static SelfTradePrevention selfTradePrevention(final SelfTradePrevention mode, final boolean isByAmount) {
        if (mode == null) {
            // The engine then takes the default of the account.
            return SelfTradePrevention.NONE;
        }
        if (isByAmount && !OrderRules.allowsAmount(mode.value())) {
            throw TradingCode.INVALID_SELF_TRADE_PREVENTION.error("DECREMENT is not possible for an order by %s.",
                QUOTE_QUANTITY, null);
        }
        return mode == SelfTradePrevention.NONE ? SelfTradePrevention.ALLOW : mode;
    }

    private static long optional(final RequestedOrder it, final OrderField field, final Instrument instrument) {
        return it.has(field) ? units(field, it.get(field), instrument) : 0;
    }

    private static long units(final OrderField field, final BigDecimal value, final Instrument instrument) {
        requirePresent(field, value);
        return switch (field.unit()) {
            case TICKS -> positive(field, value, instrument::parsePrice);
            case LOTS -> positive(field, value, instrument::parseQuantity);
            case QUOTE_AMOUNT -> positive(field, value, instrument.quote()::parseAmount);
            case INTEGER -> value.longValueExact();
            case WORD -> throw new IllegalArgumentException(field + " is not a number");
        };
    }

    private static long positive(final OrderField field, final BigDecimal value, final ToLongFunction<String> parser) {
        return Field.units(value.toPlainString(), parser, problem -> field.rejection().error("The %s %s.", field, problem));
    }

    private static void requirePresent(final OrderField field, final Object value) {
        if (value == null) {
            throw RequestCode.MISSING_FIELD.error("The field %s is missing.", field, null);
        }
    }

    private static void requireAbsent(final RequestedOrder it, final OrderField field, final String kind, final Object cause) {
        if (it.has(field)) {
            throw RequestCode.UNEXPECTED_FIELD.error("The field %s does not apply to " + kind + ".", field, cause);
        }
    }
}
