package io.bourse.gateway.business.listings;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.cluster.OperatorRequests;
import io.bourse.client.perpetual.PerpetualTerm;
import io.bourse.client.perpetual.PerpetualTerms;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.wire.PackedAscii;

import java.util.List;

import static io.bourse.gateway.business.listings.ProposedTerms.PPM;
import static io.bourse.gateway.business.listings.ProposedTerms.VALUE_MAX;
import static io.bourse.gateway.business.listings.ProposedTerms.round;
import static io.bourse.gateway.business.listings.ProposedTerms.units;

/** A new perpetual. What the request leaves out is proposed from today's price and the highest leverage. */
public record PerpetualListing(OperatorRequests.InstrumentDefinition definition, Instrument instrument, PerpetualTerms terms) {
    public static final Field[] FIELDS = TermFields.with(Field.text("base"), Field.text("quote"), Field.decimal("tick_size"),
        Field.decimal("step_size"), Field.decimal("price"), Field.integer("max_leverage"), Field.decimal("max_price"),
        Field.decimal("min_quantity"), Field.decimal("max_quantity"), Field.decimal("min_notional"),
        Field.decimal("maker_fee_ppm"), Field.integer("taker_fee_ppm"), Field.integer("price_range_bps"),
        Field.integer("price_band_bps"), Field.text("state"), PriceProtection.waiver());

    /** The limits of the members, within which the proposal stays. */
    private static final long LOTS_MAX = 1L << 36;
    private static final long TICKS_MAX = 1L << 40;
    private static final int LEVERAGE_MAX = 200;
    private static final int RANGE_BASIS_POINTS = 500;
    private static final int BAND_BASIS_POINTS = 1_000;
    private static final String MIN_NOTIONAL = "5";
    private static final int PRICE_HEADROOM = 20;
    private static final long OPEN_INTEREST_QUOTE_UNITS = 50_000_000;

    public static PerpetualListing of(final Parameters parameters, final Asset base, final Asset quote) {
        final String symbol = base.symbol() + '_' + quote.symbol() + Instrument.PERPETUAL_SUFFIX;
        if (symbol.length() > PackedAscii.SYMBOL_MAX_LENGTH) {
            throw TradingCode.INVALID_DEFINITION.error("The symbol " + symbol + " would have more than 18 characters.");
        }
        final long tick = parameters.units(TradingCode.INVALID_DEFINITION, "tick_size", quote::parseAmount);
        final long lot = parameters.units(TradingCode.INVALID_DEFINITION, "step_size", base::parseAmount);
        final long unit = SpotListing.unitsPerTickLot(tick, lot, base.decimals());
        final long priceTicks = Math.ceilDiv(parameters.units(TradingCode.INVALID_DEFINITION, "price", quote::parseAmount), tick);
        final long maxTicks = ListingFields.steps(parameters, "max_price", quote, tick, PRICE_HEADROOM * Math.min(priceTicks,
            TICKS_MAX / PRICE_HEADROOM));
        if (maxTicks < priceTicks) {
            throw TradingCode.INVALID_DEFINITION.error("The price must not exceed max_price or 2^40 ticks.");
        }
        final long lotsMax = Math.min(LOTS_MAX, VALUE_MAX / maxTicks / unit);
        final long usualLots = round(Math.min(lotsMax, units(quote, OPEN_INTEREST_QUOTE_UNITS) / priceTicks / unit));
        final long interestLots = ListingFields.steps(parameters, PerpetualTerm.MAX_OPEN_INTEREST.field(), base, lot, usualLots);
        if (interestLots < 1 || interestLots > lotsMax) {
            throw TradingCode.OVERFLOW.error("With this max_price, max_open_interest must be 1 to " + lotsMax +
                " times the step_size.");
        }
        final int bandBasisPoints = PriceProtection.width(parameters, PriceProtection.BAND, BAND_BASIS_POINTS);
        final OperatorRequests.InstrumentDefinition definition = new OperatorRequests.InstrumentDefinition(
            symbol, base.assetId(), quote.assetId(), tick, lot, ListingFields.steps(parameters, "min_quantity", base, lot, 1),
            ListingFields.steps(parameters, "max_quantity", base, lot, Math.ceilDiv(interestLots, 4)), maxTicks,
            ListingFields.amount(parameters, "min_notional", MIN_NOTIONAL, quote), VALUE_MAX,
            ListingFields.makerFeePpm(parameters),
            ListingFields.bounded(parameters, "taker_fee_ppm", PPM),
            parameters.count("price_range_bps", RANGE_BASIS_POINTS, 10_000),
            ListingFields.instrumentState(parameters.text("state", "TRADING")),
            new OperatorRequests.PriceBand(bandBasisPoints, false, 0, 0));
        final Instrument instrument = SpotListing.market(definition, base, quote);
        final PerpetualTerms proposed = propose(parameters, instrument, interestLots, priceTicks * unit);
        return new PerpetualListing(definition, instrument, TermFields.read(parameters, instrument, proposed));
    }

    private static PerpetualTerms propose(
        final Parameters parameters, final Instrument instrument, final long interestLots, final long lotValue) {
        final long notionalMax = TermFields.value(parameters, instrument, PerpetualTerm.MAX_POSITION_NOTIONAL,
            round(Math.ceilDiv(interestLots, 5) * lotValue));
        final List<PerpetualTerms.Bracket> brackets = TermFields.brackets(parameters, instrument,
            ProposedTerms.brackets(notionalMax, parameters.count("max_leverage", 20, LEVERAGE_MAX)));
        final int leverage = brackets.getFirst().leverageMax();
        if (leverage != parameters.number("max_leverage", leverage)) {
            throw TradingCode.INVALID_BRACKETS.error("The max_leverage differs from that of the first bracket.");
        }
        final List<Integer> weights = TermFields.weights(parameters, List.of(1, 1, 1));
        return ProposedTerms.of(instrument, interestLots, notionalMax, weights, brackets);
    }
}
