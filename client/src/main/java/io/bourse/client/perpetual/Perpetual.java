package io.bourse.client.perpetual;

import io.bourse.schema.PerpetualReplyDecoder;

import java.util.ArrayList;
import java.util.List;

/**
 * The terms and the state of a perpetual. The id in its mark is 0 if there is no such market.
 *
 * @param controls null while a member of release 0.10 leads
 */
public record Perpetual(PerpetualTerms terms, Mark mark, int defaultLeverage, List<Observation> sources,
    PerpetualControls controls) {
    /** A perpetual without controls. */
    public Perpetual(final PerpetualTerms terms, final Mark mark, final int defaultLeverage, final List<Observation> sources) {
        this(terms, mark, defaultLeverage, sources, null);
    }

    /** The last price of an index source; zeros before its first. */
    public record Observation(long priceTicks, long timeNs) {
    }

    /** Reads a reply. */
    public static Perpetual of(final PerpetualReplyDecoder reply) {
        final List<Observation> sources = new ArrayList<>();
        reply.sources().forEach(it -> sources.add(new Observation(it.priceTicks(), it.timeNs())));
        return new Perpetual(PerpetualTerms.of(reply.terms()), Mark.of(reply.timestampNs(), reply.state()),
            reply.defaultLeverage(), sources);
    }

    /** A copy with controls. */
    public Perpetual with(final PerpetualControls newControls) {
        return new Perpetual(terms, mark, defaultLeverage, sources, newControls);
    }
}
