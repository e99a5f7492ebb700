package io.bourse.gateway.transport.request;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.regex.Pattern;

/** Rewrites the times in a message for published client libraries, whose clients may ask for microseconds. */
public final class Microseconds {
    private static final long PER_MS = 1_000;
    private static final Pattern TIMES = Pattern.compile("[ETOC]|time|.+(Time|Since)");
    private static final int BAR_LENGTH = 12;
    private static final int BAR_CLOSE_INDEX = 6;

    private Microseconds() {
    }

    /**
     * Reads the unit that a header or parameter names; null is the default, milliseconds.
     *
     * @throws RequestError if it is no unit
     */
    public static boolean areWanted(final String name, final String unit) {
        if (unit == null || "MILLISECOND".equalsIgnoreCase(unit)) {
            return false;
        }
        if (!"MICROSECOND".equalsIgnoreCase(unit)) {
            throw RequestCode.BAD_TIME_UNIT.error(name + " must be MILLISECOND or MICROSECOND.");
        }
        return true;
    }

    /** A message whose times are in milliseconds, with the same times in microseconds. */
    public static JsonNode of(final String json) {
        final JsonNode message = Json.tree(json);
        convert(message);
        return message;
    }

    private static void convert(final JsonNode node) {
        node.forEach(Microseconds::convert);
        if (node instanceof final ArrayNode bar && bar.size() == BAR_LENGTH && bar.get(0).isNumber()) {
            bar.set(0, bar.get(0).asLong() * PER_MS);
            bar.set(BAR_CLOSE_INDEX, (bar.get(BAR_CLOSE_INDEX).asLong() + 1) * PER_MS - 1);
        } else if (node instanceof final ObjectNode object) {
            for (final var member : List.copyOf(object.properties())) {
                // 0 and -1 stand for no time.
                if (member.getValue().isNumber() && member.getValue().asLong() > 0 && isTime(object, member.getKey())) {
                    object.put(member.getKey(), member.getValue().asLong() * PER_MS);
                }
            }
            if (object.get("k") instanceof final ObjectNode bar) {
                bar.put("t", bar.path("t").asLong() * PER_MS).put("T", bar.path("T").asLong() + PER_MS - 1);
            }
        }
    }

    private static boolean isTime(final ObjectNode object, final String name) {
        return TIMES.matcher(name).matches() || "u".equals(name) && "outboundAccountPosition".equals(object.path("e").asString());
    }
}
