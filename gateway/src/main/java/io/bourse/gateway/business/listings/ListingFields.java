package io.bourse.gateway.business.listings;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.InstrumentRule;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.schema.InstrumentState;

import java.util.concurrent.TimeUnit;

/** Reads the fields that define an asset or a market. */
public final class ListingFields {
    public static final int PPM_MAX = 1_000_000;
    static final int BASIS_POINTS_MAX = 1_000_000;
    static final int DURATION_MS_MAX = 3_600_000;
    private static final int REBATE_PPM_MAX = 100_000;

    private ListingFields() {
    }

    public static String symbol(final Parameters parameters, final String pattern) {
        final String symbol = parameters.required("symbol");
        if (!symbol.matches(pattern)) {
            throw TradingCode.INVALID_DEFINITION.error("The symbol must match " + pattern + ".");
        }
        return symbol;
    }

    public static InstrumentState instrumentState(final String text) {
        for (final InstrumentState state : InstrumentState.values()) {
            if (state != InstrumentState.NULL_VAL && state != InstrumentState.SBE_UNKNOWN && state.name().equals(text)) {
                return state;
            }
        }
        throw RequestCode.INVALID_STATE.error(
            "The state must be PRE_OPEN, TRADING, HALT, CANCEL_ONLY, CLOSED, AUCTION or DELISTED.");
    }

    public static long steps(
        final Parameters parameters, final String name, final Asset asset, final long step, final long otherwise) {
        if (parameters.text(name) == null) {
            return otherwise;
        }
        final long units = amount(parameters, name, null, asset);
        if (units % step != 0) {
            throw TradingCode.INVALID_DEFINITION.error("The field " + name + " must be a multiple of its step.");
        }
        return units / step;
    }

    public static long amount(final Parameters parameters, final String name, final String otherwise, final Asset asset) {
        try {
            return asset.parseAmount(otherwise == null ? parameters.required(name) : parameters.text(name, otherwise));
        } catch (final NumberFormatException ex) {
            throw TradingCode.INVALID_DEFINITION.error("The field " + name + " is invalid: " + ex.getMessage() + ".");
        }
    }

    /** Parts per million; negative for a rebate. */
    public static int makerFeePpm(final Parameters parameters) {
        final String text = parameters.text("maker_fee_ppm", "0");
        if (!text.matches("-?[0-9]{1,7}") || Integer.parseInt(text) < -REBATE_PPM_MAX || Integer.parseInt(text) > PPM_MAX) {
            throw RequestCode.OUT_OF_RANGE.error(
                "The field maker_fee_ppm must be a whole number, -" + REBATE_PPM_MAX + " to " + PPM_MAX + ".");
        }
        return Integer.parseInt(text);
    }

    public static int bounded(final Parameters parameters, final String name, final int max) {
        final long number = parameters.number(name, 0);
        if (number > max) {
            throw RequestCode.OUT_OF_RANGE.error("The field " + name + " must be 0 to " + max + ".");
        }
        return (int)number;
    }

    public static long effectiveNs(final Parameters parameters) {
        final long effectiveNs = TimeUnit.MILLISECONDS.toNanos(parameters.number("effective_time", 0));
        if (effectiveNs == Long.MAX_VALUE) {
            throw RequestCode.OUT_OF_RANGE.error("The field effective_time must be milliseconds since 1970.");
        }
        return effectiveNs;
    }

    public static long rule(final InstrumentRule rule, final Parameters parameters, final Instrument instrument) {
        final String name = rule.field();
        return switch (rule) {
            case PRICE_STEP_TICKS -> parameters.units(TradingCode.INVALID_DEFINITION, name, instrument::parsePrice);
            case QUANTITY_STEP_LOTS, MIN_QUANTITY_LOTS, MAX_QUANTITY_LOTS ->
                parameters.units(TradingCode.INVALID_DEFINITION, name, instrument::parseQuantity);
            case MIN_NOTIONAL, MAX_NOTIONAL -> amount(parameters, name, null, instrument.quote());
            case MAKER_FEE_PPM -> makerFeePpm(parameters);
            case TAKER_FEE_PPM -> bounded(parameters, name, PPM_MAX);
            case PRICE_RANGE_BASIS_POINTS, PRICE_BAND_BASIS_POINTS -> bounded(parameters, name, BASIS_POINTS_MAX);
            case PRICE_BAND_MODE -> isBandExpiring(parameters) ? 1 : 0;
            case REFERENCE_WINDOW_MS, INTERRUPTION_MS -> bounded(parameters, name, DURATION_MS_MAX);
        };
    }

    static boolean isBandExpiring(final Parameters parameters) {
        return switch (parameters.text("price_band_mode", "REJECT")) {
            case "REJECT" -> false;
            case "EXPIRE" -> true;
            default -> throw TradingCode.INVALID_DEFINITION.error("The price_band_mode must be REJECT or EXPIRE.");
        };
    }
}
