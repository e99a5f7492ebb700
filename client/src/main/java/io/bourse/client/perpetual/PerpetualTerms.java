package io.bourse.client.perpetual;

import io.bourse.schema.PerpetualTermsDecoder;
import io.bourse.schema.PerpetualTermsEncoder;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The configuration of a perpetual, with a value for every term and a weight for each index source. */
public record PerpetualTerms(Map<PerpetualTerm, Long> values, List<Integer> weights, List<Bracket> brackets) {
    /** The leverage and the maintenance rate of positions whose notional is at least the floor. */
    public record Bracket(long floor, int leverageMax, int maintenancePpm) {
    }

    static PerpetualTerms of(final PerpetualTermsDecoder it) {
        return new PerpetualTerms(
            Stream.of(PerpetualTerm.values()).collect(Collectors.toUnmodifiableMap(term -> term, term ->
            it.values(term.ordinal()))),
            IntStream.range(0, PerpetualTermsDecoder.weightsLength()).mapToObj(it::weights).toList(),
            IntStream.range(0, it.bracketCount()).mapToObj(i -> new Bracket(it.floors(i), it.leverages(i), it.maintenancePpms(i)))
                .toList());
    }

    /** Writes the terms. There is room for 8 weights and 16 brackets. */
    public void encode(final PerpetualTermsEncoder to) {
        to.buffer().setMemory(to.offset(), to.encodedLength(), (byte) 0);
        values.forEach((term, value) -> to.values(term.ordinal(), value));
        for (int i = 0; i < weights.size(); i++) {
            to.weights(i, weights.get(i));
        }
        to.bracketCount(brackets.size());
        for (int i = 0; i < brackets.size(); i++) {
            to.floors(i, brackets.get(i).floor).leverages(i, brackets.get(i).leverageMax).maintenancePpms(i, brackets.get(i)
                .maintenancePpm);
        }
    }

    /** The notional at which a bracket ends. */
    public long cap(final int index) {
        return index + 1 < brackets.size() ? brackets.get(index + 1).floor : values.get(PerpetualTerm.MAX_POSITION_NOTIONAL);
    }

    /** The amount by which the maintenance margin of a bracket is less than notional x rate. */
    public long deduction(final int index) {
        return IntStream.rangeClosed(1, index).mapToLong(i -> BigDecimal.valueOf(brackets.get(i).floor, 6)
            .multiply(BigDecimal.valueOf(brackets.get(i).maintenancePpm - brackets.get(i - 1).maintenancePpm)).longValue()).sum();
    }

    /** The maintenance margin of a notional, in minor units. */
    public long maintenance(final long notional) {
        final int index = (int) brackets.stream().skip(1).filter(bracket -> bracket.floor <= notional).count();
        return BigDecimal.valueOf(notional, 6).multiply(BigDecimal.valueOf(brackets.get(index).maintenancePpm))
            .setScale(0, RoundingMode.CEILING).longValue() - deduction(index);
    }

    /** The largest exposure that a leverage allows. */
    public long notionalMax(final int leverage) {
        return IntStream.range(0, brackets.size()).filter(i -> brackets.get(i).leverageMax >= leverage).mapToLong(this::cap).max()
            .orElse(0);
    }
}
