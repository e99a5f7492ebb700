package io.bourse.gateway.business.listings;

import io.bourse.client.Instrument;
import io.bourse.client.perpetual.Mark;
import io.bourse.client.perpetual.PerpetualTerms;
import io.bourse.persistence.query.FuturesHistory;

import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Adds up what a sudden move of mark prices would do to margins, if nothing could be sold on the way. */
public final class StressScenario {
    private final Map<Integer, Tally> tallies = new LinkedHashMap<>();

    public record StressedMarket(
        String market, String markPrice, String stressedPrice, long liquidatedCount, String liquidatedQuantity,
        long bankruptCount, String fundEquity, String fundLoss, String uncoveredLoss) {
    }

    private static final class Tally {
        Instrument instrument;
        Mark mark;
        PerpetualTerms terms;
        long priceTicks;
        long liquidatedCount;
        long liquidatedLots;
        long bankruptCount;
        long deficit;

        long value(final long lots) {
            return lots * priceTicks * instrument.quoteUnitsPerTickLot();
        }

        long loss(final long lots) {
            return lots * (mark.markTicks() - priceTicks) * instrument.quoteUnitsPerTickLot();
        }

        StressedMarket result() {
            final long loss = deficit + loss(mark.fund().lots());
            final long uncovered = Math.max(0, loss - mark.fund().equity());
            return new StressedMarket(instrument.symbol(), instrument.priceText(mark.markTicks()),
                instrument.priceText(priceTicks),
                liquidatedCount, instrument.quantityText(liquidatedLots), bankruptCount,
                    instrument.quoteText(mark.fund().equity()),
                instrument.quoteText(Math.min(loss, Math.max(0, mark.fund().equity()))), instrument.quoteText(uncovered));
        }
    }

    /** Every perpetual must be added before the first margin. */
    public void addMarket(final Instrument instrument, final Mark mark, final PerpetualTerms terms, final long priceTicks) {
        final Tally tally = new Tally();
        tally.instrument = instrument;
        tally.mark = mark;
        tally.terms = terms;
        tally.priceTicks = priceTicks;
        tallies.put(instrument.instrumentId(), tally);
    }

    /** Like the members, it gives a deficit to the positions that have caused it, and the rest by maintenance margin. */
    public void addMargin(final FuturesHistory.Margin margin) {
        final List<FuturesHistory.Held> positions = margin.positions();
        final long equity = margin.balance() + positions.stream().mapToLong(it -> tally(it).value(it.lots()) - it.cost()).sum();
        final long maintenance = positions.stream().mapToLong(this::maintenance).sum();
        if (equity >= maintenance) {
            return;
        }
        final long deficit = Math.max(0, -equity);
        final long losses = positions.stream().mapToLong(this::loss).sum();
        final long caused = Math.min(deficit, losses);
        for (final FuturesHistory.Held it : positions) {
            final Tally tally = tally(it);
            tally.liquidatedCount++;
            tally.liquidatedLots += Math.abs(it.lots());
            tally.bankruptCount += Long.signum(deficit);
            tally.deficit += share(caused, loss(it), losses) + share(deficit - caused, maintenance(it), maintenance);
        }
    }

    public List<StressedMarket> results() {
        return tallies.values().stream().map(Tally::result).toList();
    }

    private Tally tally(final FuturesHistory.Held position) {
        return tallies.get(position.instrumentId());
    }

    private long maintenance(final FuturesHistory.Held position) {
        return tally(position).terms.maintenance(Math.abs(tally(position).value(position.lots())));
    }

    private long loss(final FuturesHistory.Held position) {
        return Math.max(0, tally(position).loss(position.lots()));
    }

    private static long share(final long amount, final long part, final long whole) {
        return part == 0 ? 0 : BigInteger.valueOf(amount).multiply(BigInteger.valueOf(part)).divide(BigInteger.valueOf(whole))
            .longValue();
    }
}
