package io.bourse.client.perpetual;

import io.bourse.schema.PerpetualSafeguardsDecoder;
import io.bourse.schema.PerpetualSafeguardsEncoder;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A value for every safeguard, and for up to 8 index sources the id of the only key that may report it. The id 0 stands for any
 * key, and -1 for the first one that reports the source and has no other one.
 */
public record PerpetualSafeguards(Map<PerpetualSafeguard, Long> values, List<Long> keyIds) {
    /** Safeguards that bind no source to a key. The values are in the order of {@link PerpetualSafeguard}. */
    public static PerpetualSafeguards withoutKeys(final long[] values) {
        return new PerpetualSafeguards(byName(safeguard -> values[safeguard.ordinal()]), List.of());
    }

    static PerpetualSafeguards of(final PerpetualSafeguardsDecoder it) {
        return new PerpetualSafeguards(byName(safeguard -> it.values(safeguard.ordinal())),
            IntStream.range(0, PerpetualSafeguardsDecoder.keyIdsLength()).mapToObj(it::keyIds).toList());
    }

    /** Writes the safeguards. */
    public void encode(final PerpetualSafeguardsEncoder to) {
        to.buffer().setMemory(to.offset(), to.encodedLength(), (byte) 0);
        values.forEach((safeguard, value) -> to.values(safeguard.ordinal(), value));
        for (int i = 0; i < keyIds.size(); i++) {
            to.keyIds(i, keyIds.get(i));
        }
    }

    private static Map<PerpetualSafeguard, Long> byName(final Function<PerpetualSafeguard, Long> value) {
        return Stream.of(PerpetualSafeguard.values()).collect(Collectors.toUnmodifiableMap(it -> it, value));
    }
}
