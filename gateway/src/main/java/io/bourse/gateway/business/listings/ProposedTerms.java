package io.bourse.gateway.business.listings;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.perpetual.PerpetualTerm;
import io.bourse.client.perpetual.PerpetualTerms;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The terms that a new perpetual gets unless its operator gives others. */
public final class ProposedTerms {
    /** The largest value of a position that the members allow. */
    public static final long VALUE_MAX = 1L << 55;
    public static final int PPM = 1_000_000;
    private static final int BASIS_POINT_PPM = 100;
    private static final int IMPACT_QUOTE_UNITS = 200;
    /** With rates in whole basis points, floors that are multiples of this have whole deductions. */
    private static final long FLOOR_STEP = 10_000;

    private ProposedTerms() {
    }

    public static PerpetualTerms of(
        final Instrument instrument, final long interestLots, final long notionalMax, final List<Integer> weights,
        final List<PerpetualTerms.Bracket> brackets) {
        final int leverage = brackets.getFirst().leverageMax();
        final long rateBasisPoints = brackets.getFirst().maintenancePpm() / BASIS_POINT_PPM;
        final Map<PerpetualTerm, Long> values = new EnumMap<>(PerpetualTerm.class);
        for (final PerpetualTerm term : PerpetualTerm.values()) {
            values.put(term, switch (term) {
                case MAX_POSITION_NOTIONAL -> notionalMax;
                case MAX_OPEN_INTEREST -> interestLots;
                case MARK_CLAMP_BPS, FUND_SALE_BPS -> rateBasisPoints / 16;
                case MIN_SOURCES -> weights.stream().filter(weight -> weight > 0).count() / 2 + 1;
                case RESUME_MS -> 5_000L;
                case FUNDING_HOURS -> 8L;
                case IMPACT_NOTIONAL -> units(instrument.quote(), IMPACT_QUOTE_UNITS * leverage);
                case LIQUIDATION_FEE_PPM -> Math.min(100, rateBasisPoints / 2) * BASIS_POINT_PPM;
                case FUND_MAX_QUANTITY -> Math.ceilDiv(interestLots, 50);
                case FUND_SALE_PPM -> PPM / 4L;
                case FUND_SALE_MAX_QUANTITY -> Math.ceilDiv(interestLots, 500);
                case FUND_SALE_ALL_QUANTITY -> Math.ceilDiv(interestLots, 5_000);
            });
        }
        return new PerpetualTerms(values, weights, brackets);
    }

    /**
     * Each bracket is three to five times as large as the one before and has half its leverage. Maintenance is half the initial
     * margin.
     */
    public static List<PerpetualTerms.Bracket> brackets(final long notionalMax, final int leverageMax) {
        final List<PerpetualTerms.Bracket> brackets = new ArrayList<>();
        long floor = notionalMax;
        for (int halvings = Integer.SIZE - 1 - Integer.numberOfLeadingZeros(leverageMax); halvings >= 0; halvings--) {
            final int leverage = leverageMax >> halvings;
            floor = halvings == 0 ? 0 : round(floor / 3) / FLOOR_STEP * FLOOR_STEP;
            if (floor > 0 || halvings == 0) {
                brackets.addFirst(new PerpetualTerms.Bracket(floor, leverage,
                    PPM / BASIS_POINT_PPM / (2 * leverage) * BASIS_POINT_PPM));
            }
        }
        return brackets;
    }

    public static long round(final long value) {
        return BigDecimal.valueOf(value).round(new MathContext(1, RoundingMode.DOWN)).longValue();
    }

    public static long units(final Asset asset, final long whole) {
        return BigDecimal.valueOf(whole, -asset.decimals()).min(BigDecimal.valueOf(VALUE_MAX)).longValue();
    }
}
