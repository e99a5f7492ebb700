package io.bourse.engine.oracle;

import java.util.Comparator;
import java.util.List;

/** Finds the auction price by trying every limit price in the book, and executes the trades. */
final class NaiveAuctions {
    private final NaiveState state;
    private final NaiveLifecycle lifecycle;
    private final NaiveMatching matching;
    private final NaiveStops stops;

    /** The volume and imbalance at a price. A positive surplus is on the buy side. */
    record Outcome(long price, long lots, long surplus) {
    }

    NaiveAuctions(final NaiveState state, final NaiveLifecycle lifecycle, final NaiveMatching matching, final NaiveStops stops) {
        this.state = state;
        this.lifecycle = lifecycle;
        this.matching = matching;
        this.stops = stops;
    }

    Outcome outcome(final NaiveInstrument instrument) {
        final List<NaiveOrder> book = state.resting(instrument.id);
        final List<Outcome> all = book.stream().map(order -> order.price).distinct().sorted().map(price -> at(book, price))
            .filter(it -> it.lots > 0).toList();
        if (all.isEmpty()) {
            return new Outcome(0, 0, 0);
        }
        final Comparator<Outcome> quality =
            Comparator.comparingLong(Outcome::lots).thenComparingLong(it -> -Math.abs(it.surplus));
        final Outcome best = all.stream().max(quality).orElseThrow();
        final List<Outcome> tied = all.stream().filter(it -> quality.compare(it, best) == 0).toList();
        final long low = tied.stream().filter(it -> it.surplus > 0).mapToLong(Outcome::price).max().orElse(tied.getFirst().price);
        final long high = tied.stream().filter(it -> it.surplus < 0).mapToLong(Outcome::price).min().orElse(tied.getLast().price);
        final long wanted = instrument.bandReference() == 0 ? low + (high - low) / 2 : instrument.bandReference();
        return at(book, Math.clamp(instrument.onStep(true, wanted), low, high));
    }

    private static Outcome at(final List<NaiveOrder> book, final long price) {
        long demand = 0;
        long supply = 0;
        for (final NaiveOrder order : book) {
            demand += order.isBuy() && order.price >= price ? order.remaining : 0;
            supply += !order.isBuy() && order.price <= price ? order.remaining : 0;
        }
        return new Outcome(price, Math.min(demand, supply), demand - supply);
    }

    boolean isFar(final NaiveInstrument instrument) {
        final Outcome outcome = liveOutcome(instrument);
        return outcome.lots > 0 && instrument.isFarFromReference(outcome.price);
    }

    private Outcome liveOutcome(final NaiveInstrument instrument) {
        if (outcome(instrument).lots > 0) {
            while (state.nextDue() != null) {
                lifecycle.expireDue(state.nextDue());
            }
        }
        return outcome(instrument);
    }

    void uncross(final NaiveInstrument instrument) {
        final Outcome outcome = liveOutcome(instrument);
        long left = outcome.lots;
        while (left > 0) {
            final NaiveOrder buy = state.best(instrument.id, true, false);
            final NaiveOrder sell = state.best(instrument.id, false, false);
            final long lots = Math.min(buy.shown, sell.shown);
            final boolean buyPosts = buy.type == NaiveOrder.LIMIT_MAKER;
            final boolean buyMakes = buyPosts == (sell.type == NaiveOrder.LIMIT_MAKER) ? buy.id < sell.id : buyPosts;
            matching.trade(buyMakes ? sell : buy, buyMakes ? buy : sell, outcome.price, lots, instrument);
            if (state.movesMarket(buy, sell)) {
                instrument.average.restart(outcome.price);
            }
            left -= lots;
        }
        matching.protectQuotes();
        stops.collect(instrument);
    }
}
