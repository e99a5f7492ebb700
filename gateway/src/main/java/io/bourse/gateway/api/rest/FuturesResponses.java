package io.bourse.gateway.api.rest;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.perpetual.ControlledPerpetual;
import io.bourse.client.perpetual.FuturesEntry;
import io.bourse.client.perpetual.Holding;
import io.bourse.client.perpetual.Mark;
import io.bourse.client.perpetual.Perpetual;
import io.bourse.client.perpetual.PerpetualControls;
import io.bourse.client.perpetual.PerpetualTerms;
import io.bourse.gateway.business.listings.TermFields;
import io.bourse.gateway.transport.request.OrMissing;
import io.bourse.gateway.transport.request.OrNull;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** The responses about perpetuals that routes and streams share. */
public final class FuturesResponses {
    private FuturesResponses() {
    }

    record Prices(
        String markPrice, String indexPrice, boolean isIndexStale, String fundingRate, String lastFundingRate,
        long nextFundingTime, String openInterest, String fundEquity, long timestamp) {

        static Prices of(final Instrument it, final Mark mark) {
            return new Prices(it.priceText(mark.markTicks()), it.priceText(mark.indexTicks()), mark.isStale(),
                Mark.rateText(mark.nextRate()), Mark.rateText(mark.lastRate()), TimeUnit.NANOSECONDS.toMillis(mark.nextRoundNs()),
                it.quantityText(mark.openInterestLots()), it.quoteText(mark.fund().equity()),
                TimeUnit.NANOSECONDS.toMillis(mark.timestampNs()));
        }
    }

    record Bracket(String notionalFloor, String notionalCap, int maxLeverage, int maintenancePpm, String deduction) {
    }

    record Restrictions(
        boolean isReduceOnly, @OrMissing Long liquidationsResumeTime, @OrMissing Long delistingTime,
        @OrMissing String settlementPrice, boolean isDeficitShared, @OrMissing Map<String, String> announcedTerms,
        @OrMissing Long announcedTermsTime) {
        static Restrictions of(final Instrument instrument, final PerpetualControls it) {
            final PerpetualControls.Change change = it.announced();
            return new Restrictions(it.isReduceOnly(), time(it.reopenedNs()), time(it.delistingNs()),
                it.settlementTicks() == 0 ? null : instrument.priceText(it.settlementTicks()), it.sharesDeficit(),
                change == null ? null : TermFields.texts(instrument, change.terms(), change.safeguards()),
                change == null ? null : time(change.effectiveNs()));
        }

        private static Long time(final long timeNs) {
            return timeNs == 0 ? null : TimeUnit.NANOSECONDS.toMillis(timeNs);
        }
    }

    public record Market(
        String symbol, String base, String quote, String state, @JsonUnwrapped Prices prices, int defaultLeverage,
        List<Bracket> brackets, Map<String, String> terms, Restrictions restrictions) {

        public static Market of(final Instrument it, final ControlledPerpetual controlled) {
            final Perpetual market = controlled.market();
            final PerpetualTerms terms = market.terms();
            final List<Bracket> brackets = IntStream.range(0, terms.brackets().size()).mapToObj(i -> {
                final PerpetualTerms.Bracket bracket = terms.brackets().get(i);
                return new Bracket(it.quoteText(bracket.floor()), it.quoteText(terms.cap(i)), bracket.leverageMax(),
                    bracket.maintenancePpm(), it.quoteText(terms.deduction(i)));
            }).toList();
            return new Market(it.symbol(), it.base().symbol(), it.quote().symbol(), it.state().name(),
                Prices.of(it, market.mark()), market.defaultLeverage(), brackets, TermFields.texts(it, controlled),
                Restrictions.of(it, controlled.controls()));
        }
    }

    record Held(
        String market, String positionQuantity, String entryPrice, String markPrice, String unrealisedProfit, int leverage,
        String marginMode, String isolatedBalance, String maintenanceMargin) {

        static Held of(final Instrument it, final Holding held) {
            return new Held(it.symbol(), it.quantityText(held.lots()), held.entryPriceText(it), it.priceText(held.markTicks()),
                it.quoteText(held.profit(it)), held.leverage(), held.isIsolated() ? "ISOLATED" : "CROSS",
                it.quoteText(held.isolatedBalance()), it.quoteText(held.maintenance()));
        }
    }

    record Entry(
        String ledgerId, long timestamp, String asset, String cause, @OrNull String causeId, String amount, String fee,
        String walletBalance, @OrMissing String quantityChange, @OrMissing String price, @OrMissing Held positionAfter) {

        /** The instrument is null for a transfer. */
        static Entry of(final Asset asset, final Instrument instrument, final FuturesEntry it) {
            final boolean isFill = instrument != null && it.fill().lots() != 0;
            return new Entry(Long.toString(it.eventSequence()), TimeUnit.NANOSECONDS.toMillis(it.timestampNs()), asset.symbol(),
                it.cause().name(), it.referenceId() == 0 ? null : Long.toString(it.referenceId()), asset.amountText(it.amount()),
                asset.amountText(it.fee()), asset.amountText(it.walletBalance()),
                isFill ? instrument.quantityText(it.fill().lots()) : null,
                isFill ? instrument.priceText(it.fill().priceTicks()) : null,
                instrument == null ? null : Held.of(instrument, it.after()));
        }
    }
}
