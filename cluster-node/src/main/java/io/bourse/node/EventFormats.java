package io.bourse.node;

import io.bourse.schema.EventFormat;

import java.util.Locale;

/** The names of the event formats in commands and options. */
public final class EventFormats {
    private EventFormats() {
    }

    /**
     * The format of a name, or NULL_VAL for null.
     *
     * @param source the option or parameter that has the name
     * @throws IllegalArgumentException if there is no such format
     */
    public static EventFormat parse(final String source, final String name) {
        return switch (name) {
            case null -> EventFormat.NULL_VAL;
            case "packed" -> EventFormat.PACKED;
            case "compact" -> EventFormat.COMPACT;
            case "expanded" -> EventFormat.EXPANDED;
            default -> throw new IllegalArgumentException(source + " must be packed, compact or expanded, not " + name + ".");
        };
    }

    public static String name(final EventFormat format) {
        return format.name().toLowerCase(Locale.ROOT);
    }
}
