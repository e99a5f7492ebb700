package io.bourse.gateway.core;

import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.NewOrder;
import io.bourse.client.cluster.OrderResult;
import io.bourse.engine.OrderRules;
import io.bourse.gateway.request.Field;
import io.bourse.gateway.request.OrderField;
import io.bourse.gateway.request.RequestCode;
import io.bourse.gateway.request.RequestError;
import io.bourse.gateway.request.RequestErrors;
import io.bourse.gateway.request.RequestedOrder;
import io.bourse.gateway.request.TradingCode;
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

import static io.bourse.gateway.request.OrderField.DISPLAY_QUANTITY;
import static io.bourse.gateway.request.OrderField.EXPIRE_TIME;
import static io.bourse.gateway.request.OrderField.MINIMUM_QUANTITY;
import static io.bourse.gateway.request.OrderField.PEG_OFFSET;
import static io.bourse.gateway.request.OrderField.PRICE;
import static io.bourse.gateway.request.OrderField.QUANTITY;
import static io.bourse.gateway.request.OrderField.QUOTE_QUANTITY;
import static io.bourse.gateway.request.OrderField.STOP_PRICE;
import static io.bourse.gateway.request.OrderField.TRAILING_DELTA;

/**
 * A validated order of a client, in the units of its instrument. It is checked against the engine's {@link OrderRules} and the
 * limits of its market, because a test order never reaches the engine, and a cancel and replace must fail before its cancel.
 */
public record OrderForm(Instrument instrument, Side side, NewOrder order) {
    private static final long EXPIRE_TIME_MS_MAX = Long.MAX_VALUE / TimeUnit.MILLISECONDS.toNanos(1);
    private static final String CLIENT_ORDER_ID = "[A-Za-z0-9_.:/-]{1," + PackedAscii.CLIENT_ORDER_ID_MAX_LENGTH + "}";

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
        final boolean isByAmount = it.quoteQuantity != null;
        final NewOrder.Entry entry = entry(it, instrument);
        final boolean isPegged = entry.pricing() == Pricing.PRIMARY_PEG || entry.pricing() == Pricing.MARKET_PEG;
        final boolean hasPrice = OrderRules.hasLimit(type.value()) && (!isPegged || it.price != null);
        final long priceTicks = hasPrice ? price(it.price, instrument) : 0;
        final long quantityLots = isByAmount ? 0 : quantity(it, instrument);
        final int trailingDelta = trailingDelta(it.trailingDeltaBasisPoints);
        final long stopPriceTicks = OrderRules.isStop(type.value()) ? stopPrice(it, instrument) : 0;
        final long quoteAmount = !isByAmount ? 0 :
            units(TradingCode.INVALID_QUANTITY, QUOTE_QUANTITY, it.quoteQuantity, instrument.quote()::parseAmount);
        final long displayLots =
            displayLots(it, instrument, OrderRules.allowsDisplayQuantity(type.value(), timeInForce.value()), quantityLots);
        return new OrderForm(instrument, it.side, new NewOrder(type, timeInForce, priceTicks, quantityLots, quoteAmount,
            stopPriceTicks, trailingDelta, displayLots, expireTimeNs(it.expireTimeMs, timeInForce),
            selfTradePrevention(it.selfTradePrevention, isByAmount), 0, false, Objects.requireNonNullElse(it.clientOrderId, ""),
            entry, it.labels, it.flags));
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
        return new OrderForm(instrument, side, new NewOrder(order.type(), order.timeInForce(), order.priceTicks(),
            order.quantityLots(), order.quoteAmount(), order.stopPriceTicks(), order.trailingDeltaBasisPoints(),
            order.displayLots(), order.expireTimeNs(), order.selfTradePrevention(), sessionId, cancelOnDisconnect,
            clientOrderId, order.entry(), order.labels(), order.flags()));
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
        if (clientOrderId != null && !clientOrderId.matches(CLIENT_ORDER_ID)) {
            throw TradingCode.INVALID_CLIENT_ORDER_ID.error("A client order id must have 1 to " +
                PackedAscii.CLIENT_ORDER_ID_MAX_LENGTH + " letters, digits or one of _.:/- and nothing else.");
        }
    }

    /** A price in ticks, up to the maximum of the market. */
    public static long price(final BigDecimal price, final Instrument instrument) {
        final long ticks = units(TradingCode.INVALID_PRICE, PRICE, price, instrument::parsePrice);
        if (ticks > instrument.maxPriceTicks()) {
            throw TradingCode.PRICE_ABOVE_MAXIMUM.error("The %s is above %s.", PRICE,
                instrument.priceText(instrument.maxPriceTicks()));
        }
        return ticks;
    }

    /** A quantity in lots, within the bounds of the market. */
    public static long quantity(final BigDecimal quantity, final Instrument instrument) {
        final long lots = units(TradingCode.INVALID_QUANTITY, QUANTITY, quantity, instrument::parseQuantity);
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
            requireAbsent(QUANTITY, it.quantity, "an order that closes the whole position", null);
            return 0;
        }
        return it.flags.contains(OrderFlag.REDUCE_ONLY) ? units(TradingCode.INVALID_QUANTITY, QUANTITY, it.quantity,
            instrument::parseQuantity) : quantity(it.quantity, instrument);
    }

    private static void rejectOtherTerms(final RequestedOrder it, final OrderType type) {
        final String ofType = "an order of type %s";
        if (!OrderRules.hasLimit(type.value())) {
            requireAbsent(PRICE, it.price, ofType, type);
        }
        if (type != OrderType.MARKET) {
            requireAbsent(QUOTE_QUANTITY, it.quoteQuantity, ofType, type);
        }
        if (it.quoteQuantity != null) {
            requireAbsent(QUANTITY, it.quantity, "a market order by %s", QUOTE_QUANTITY);
        }
        if (!OrderRules.isStop(type.value())) {
            requireAbsent(STOP_PRICE, it.stopPrice, ofType, type);
            requireAbsent(TRAILING_DELTA, it.trailingDeltaBasisPoints, ofType, type);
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
        if (it.stopPrice == null) {
            if (it.trailingDeltaBasisPoints == null) {
                throw RequestCode.MISSING_FIELD.error("A stop needs %s or %s.", STOP_PRICE, TRAILING_DELTA);
            }
            return 0;
        }
        final long ticks = units(TradingCode.INVALID_STOP_PRICE, STOP_PRICE, it.stopPrice, instrument::parsePrice);
        if (ticks > instrument.maxPriceTicks()) {
            throw TradingCode.INVALID_STOP_PRICE.error("The %s is above %s.", STOP_PRICE,
                instrument.priceText(instrument.maxPriceTicks()));
        }
        return ticks;
    }

    /** The engine decides which order types may have these terms. */
    private static NewOrder.Entry entry(final RequestedOrder it, final Instrument instrument) {
        final long offset = Objects.requireNonNullElse(it.pegOffsetLevels, 0L);
        if (offset > OrderRules.PEG_OFFSET_MAX) {
            throw TradingCode.INVALID_PRICING.error("The %s must be 0 to %s price levels.", PEG_OFFSET,
                OrderRules.PEG_OFFSET_MAX);
        }
        final long minimumLots = it.minimumQuantity == null ? 0 :
            units(TradingCode.INVALID_MINIMUM_QUANTITY, MINIMUM_QUANTITY, it.minimumQuantity, instrument::parseQuantity);
        return new NewOrder.Entry(Objects.requireNonNullElse(it.pricing, Pricing.FIXED), (int) offset, minimumLots);
    }

    private static int trailingDelta(final Long basisPoints) {
        if (basisPoints == null) {
            return 0;
        }
        if (basisPoints < 1 || basisPoints > OrderRules.TRAILING_DELTA_MAX) {
            throw TradingCode.INVALID_TRAILING_DELTA.error("The %s must be 1 to %s basis points.", TRAILING_DELTA,
                OrderRules.TRAILING_DELTA_MAX);
        }
        return basisPoints.intValue();
    }

    private static long displayLots(
        final RequestedOrder it, final Instrument instrument, final boolean canRest, final long quantityLots) {
        if (it.displayQuantity == null) {
            return 0;
        }
        if (!canRest) {
            throw TradingCode.INVALID_DISPLAY_QUANTITY.error("Only an order that can rest may have a %s.", DISPLAY_QUANTITY,
                null);
        }
        final long lots =
            units(TradingCode.INVALID_DISPLAY_QUANTITY, DISPLAY_QUANTITY, it.displayQuantity, instrument::parseQuantity);
        if (lots > quantityLots) {
            throw TradingCode.INVALID_DISPLAY_QUANTITY.error("The %s is above the %s.", DISPLAY_QUANTITY, QUANTITY);
        }
        return lots;
    }

    private static long expireTimeNs(final Long timeMs, final TimeInForce timeInForce) {
        if (timeInForce != TimeInForce.GTD) {
            requireAbsent(EXPIRE_TIME, timeMs, "an order that is not %s", TimeInForce.GTD);
            return 0;
        }
        requirePresent(EXPIRE_TIME, timeMs);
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

    private static long units(
        final TradingCode code, final OrderField field, final BigDecimal value, final ToLongFunction<String> parser) {
        requirePresent(field, value);
        return Field.units(value.toPlainString(), parser, problem -> code.error("The %s %s.", field, problem));
    }

    private static void requirePresent(final OrderField field, final Object value) {
        if (value == null) {
            throw RequestCode.MISSING_FIELD.error("The field %s is missing.", field, null);
        }
    }

    private static void requireAbsent(final OrderField field, final Object value, final String kind, final Object cause) {
        if (value != null) {
            throw RequestCode.UNEXPECTED_FIELD.error("The field %s does not apply to " + kind + ".", field, cause);
        }
    }
}
