package io.bourse.gateway.business.listings;

import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.TradingCode;

import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Who can set the index of a perpetual.
 *
 * @param keys the entries of {@code source_keys} for the sources that have a weight
 */
public record IndexQuorum(List<String> keys, int minSources) {
    static final String WAIVER = "unsafe_single_feeder";

    /** Reads the terms by the names of their fields. */
    public static IndexQuorum of(final UnaryOperator<String> terms) {
        final String[] weights = terms.apply("source_weights").split(",");
        final String[] keys = terms.apply("source_keys").split(",");
        return new IndexQuorum(IntStream.range(0, weights.length).filter(i -> !"0".equals(weights[i]))
            .mapToObj(i -> i < keys.length ? keys[i] : SafeguardFields.ANY_KEY).toList(),
            Integer.parseInt(terms.apply("min_sources")));
    }

    /** Whether a request chooses an index that one key can set. */
    public static boolean isWaivedBy(final Parameters parameters) {
        return Boolean.parseBoolean(parameters.text(WAIVER));
    }

    /** Whether one fresh source gives an index. */
    public boolean isOneSource() {
        return minSources < 2;
    }

    /** Whether one key can report most of the sources that give an index. */
    public boolean hasStrongKey() {
        return keys.contains(SafeguardFields.ANY_KEY) || keys.stream().filter(key -> !SafeguardFields.FIRST_KEY.equals(key))
            .anyMatch(key -> Collections.frequency(keys, key) > Math.max(1, minSources / 2));
    }

    /** Rejects terms under which one key can set the index. */
    public void requireSeveralKeys() {
        if (isOneSource() || hasStrongKey()) {
            throw TradingCode.INVALID_SETTING.error("One feeder key could set this index and liquidate your customers. Choose " +
                "min_sources of 2 or more and a key for each source, such as source_keys=first, or add " + WAIVER + "=true.");
        }
    }
}
