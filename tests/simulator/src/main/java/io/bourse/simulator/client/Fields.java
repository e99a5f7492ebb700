package io.bourse.simulator.client;

import java.util.LinkedHashMap;
import java.util.function.LongFunction;

/** The fields of a request to either REST API, in the order in which they are added. */
final class Fields extends LinkedHashMap<String, Object> {
    private static final long serialVersionUID = 1L;

    /** Adds a field, unless its value is null. */
    Fields with(final String name, final Object value) {
        if (value != null) {
            put(name, value);
        }
        return this;
    }

    /** Adds a number in its spelling, unless it is 0. */
    Fields with(final String name, final long value, final LongFunction<Object> spelling) {
        return with(name, value == 0 ? null : spelling.apply(value));
    }
}
