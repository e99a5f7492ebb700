package io.bourse.engine;

import io.bourse.engine.book.Side;

/** Checks that depend only on the request, the limits of its instrument and the time. */
final class RequestChecks {
    private RequestChecks() {
    }

    /** Checks 8 to 18; null if all pass. */
    static RejectReason check(final OrderRequest request, final Instrument instrument, final Side side, final long nowNs) {
        final OrderType type = OrderType.of(request.orderType);
        if (type == null) {
            return RejectReason.INVALID_ORDER_TYPE;
        }
        final TimeInForce timeInForce = TimeInForce.of(request.timeInForce);
        if (timeInForce == null || !OrderRules.allowsTimeInForce(request.orderType, request.timeInForce)) {
            return RejectReason.INVALID_TIME_IN_FORCE;
        }
        final RejectReason unsuited = instrument.clearing.checkTerms(request);
        if (unsuited != null) {
            return unsuited;
        }
        if (!isPreventionValid(request)) {
            return RejectReason.INVALID_SELF_TRADE_PREVENTION;
        }
        final int delta = request.trailingDeltaBasisPoints;
        if (delta != 0 && (!type.isStop() || delta < 0 || delta > OrderRules.TRAILING_DELTA_MAX)) {
            return RejectReason.INVALID_TRAILING_DELTA;
        }
        final boolean hasStopPrice = type.isStop() && (delta == 0 || request.stopPriceTicks != 0);
        if (hasStopPrice
            ? request.stopPriceTicks <= 0 || request.stopPriceTicks > instrument.maxPriceTicks : request.stopPriceTicks != 0) {
            return RejectReason.INVALID_STOP_PRICE;
        }
        final long display = request.displayLots;
        if (display != 0 &&
            (display < 0 || display > request.quantityLots || isSlicedTooThin(request.quantityLots, display) ||
                !OrderRules.allowsDisplayQuantity(request.orderType, request.timeInForce))) {
            return RejectReason.INVALID_DISPLAY_QUANTITY;
        }
        if (timeInForce == TimeInForce.GTD ? request.expireTimeNs <= nowNs : request.expireTimeNs != 0) {
            return RejectReason.INVALID_EXPIRY;
        }
        final RejectReason reason = (request.minimumLots | request.pricing | request.pegOffsetLevels) == 0
            ? null : checkInstructions(request, type, timeInForce);
        return reason == null ? checkNumbers(request, type, instrument, side) : reason;
    }

    private static boolean isPreventionValid(final OrderRequest request) {
        if (!OrderRules.allowsAmount(request.selfTradePrevention)) {
            return request.quoteAmount == 0;
        }
        return request.selfTradePrevention == OrderRequest.ALLOW_SELF_TRADES ||
            SelfTradePrevention.of(request.selfTradePrevention) != null;
    }

    private static RejectReason checkInstructions(
        final OrderRequest request, final OrderType type, final TimeInForce timeInForce) {
        final long minimum = request.minimumLots;
        if (minimum != 0 &&
            (minimum < 0 || minimum > request.quantityLots || type != OrderType.LIMIT || timeInForce != TimeInForce.IOC)) {
            return RejectReason.INVALID_MINIMUM_QUANTITY;
        }
        final boolean isPegged = request.isPegged();
        final boolean suitsType = request.pricing == Pricing.FIXED.code() || type == OrderType.LIMIT && isPegged ||
            type == OrderType.LIMIT_MAKER && Pricing.of(request.pricing) != null;
        if (!suitsType || request.pegOffsetLevels < 0 || request.pegOffsetLevels > (isPegged ? OrderRules.PEG_OFFSET_MAX : 0)) {
            return RejectReason.INVALID_PRICING;
        }
        return isPegged && request.priceTicks == 0 ? RejectReason.NO_REFERENCE_PRICE : null;
    }

    /**
     * Whether an iceberg would have too many slices. The quantity must be positive; display quantity 0 means that it is no
     * iceberg.
     */
    static boolean isSlicedTooThin(final long quantityLots, final long displayLots) {
        return displayLots != 0 && (quantityLots - 1) / OrderRules.ICEBERG_SLICES_MAX >= displayLots;
    }

    /** Checks a limit (0: none) and a quantity against the rules of the instrument. */
    static RejectReason checkSize(final long priceTicks, final long quantityLots, final Instrument instrument, final int flags) {
        // A position must be closable, however small it is.
        final boolean mayBeSmall = OrderFlags.onlyReduces(flags);
        if (priceTicks > instrument.maxPriceTicks) {
            return RejectReason.PRICE_ABOVE_MAXIMUM;
        }
        if (quantityLots < instrument.minQuantityLots && !mayBeSmall) {
            return RejectReason.QUANTITY_BELOW_MINIMUM;
        }
        if (quantityLots > instrument.maxQuantityLots) {
            return RejectReason.QUANTITY_ABOVE_MAXIMUM;
        }
        if (isOffStep(priceTicks, instrument.priceStepTicks)) {
            return RejectReason.PRICE_OFF_STEP;
        }
        return isOffStep(quantityLots, instrument.quantityStepLots) && !mayBeSmall ? RejectReason.QUANTITY_OFF_STEP : null;
    }

    /** Most steps are 1 and need no division. */
    static boolean isOffStep(final long value, final long step) {
        return step != 1 && value % step != 0;
    }

    /** Checks a notional: a product of {@link ExactMath}, or an amount. */
    static RejectReason checkNotional(final long notional, final Instrument instrument, final int flags) {
        if (notional < 0) {
            return RejectReason.OVERFLOW;
        }
        if (notional < instrument.minNotional && !OrderFlags.onlyReduces(flags)) {
            return RejectReason.NOTIONAL_BELOW_MINIMUM;
        }
        return notional > instrument.maxNotional ? RejectReason.NOTIONAL_ABOVE_MAXIMUM : null;
    }

    private static RejectReason checkNumbers(
        final OrderRequest request, final OrderType type, final Instrument instrument, final Side side) {
        if (type.hasLimit() ? request.priceTicks <= 0 : request.priceTicks != 0) {
            return RejectReason.INVALID_PRICE;
        }
        final boolean byAmount = type == OrderType.MARKET && request.quoteAmount != 0;
        if (!byAmount && request.quantityLots <= 0) {
            return RejectReason.INVALID_QUANTITY;
        }
        // An amount replaces the quantity, and only buyers can spend an amount of quote.
        if (request.quoteAmount != 0 &&
            (request.quoteAmount < 0 || !byAmount || side != Side.BUY || request.quantityLots != 0)) {
            return RejectReason.INVALID_AMOUNT;
        }
        return byAmount ? null : checkSize(request.priceTicks, request.quantityLots, instrument, request.flags);
    }
}
