package io.bourse.wire;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * The numbers that a client can attach to an order. Bourse stores and shows them, and gives them no meaning; 0 is none. The
 * ordinal is the slot in the engine and in the schema's OrderLabels, so a new one takes the first reserved field.
 */
public enum OrderLabel {
    /** Identifies an order within the client's strategy. */
    STRATEGY_ID("strategyId", "j"),
    /** The kind of that strategy. */
    STRATEGY_TYPE("strategyType", "J");

    private static final OrderLabel[] ALL = values();

    private final String field = name().toLowerCase(Locale.ROOT);
    private final String binanceName;
    private final String binanceLetter;

    OrderLabel(final String binanceName, final String binanceLetter) {
        this.binanceName = binanceName;
        this.binanceLetter = binanceLetter;
    }

    /** Its name in the requests and responses of {@code /api/v3}, and in the binary protocol. */
    public String binanceName() {
        return binanceName;
    }

    /** Its name in the execution reports of that API. */
    public String binanceLetter() {
        return binanceLetter;
    }

    /** Its name in {@code /api/v1}, in FIX and in PostgreSQL. */
    public String field() {
        return field;
    }

    /** The labels that are not 0, in their order. */
    public static Map<OrderLabel, Long> read(final ToLongFunction<OrderLabel> values) {
        Map<OrderLabel, Long> labels = null;
        for (final OrderLabel label : ALL) {
            final long value = values.applyAsLong(label);
            if (value != 0) {
                labels = labels == null ? new EnumMap<>(OrderLabel.class) : labels;
                labels.put(label, value);
            }
        }
        return labels == null ? Map.of() : Collections.unmodifiableMap(labels);
    }
}
