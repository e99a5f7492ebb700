package io.bourse.system;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A response of a release. In place of a value that is not deterministic it has its type, such as {@code "?NUMBER"}. */
final class RecordedResponse {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final String TYPE = "?";
    private static final String STATUS = "http";
    /** Texts for people, and the length, checksum and number of a FIX message. */
    private static final Set<String> FREE_FIELDS = Set.of("reason", "58", "444", "9", "10", "34", "client");
    private static final String TIME = "\\d{13}|\\d{19}|20\\d\\d-?\\d\\d-?\\d\\d[T-].*";

    private RecordedResponse() {
    }

    /** What the responses of two runs have in common. */
    static JsonNode of(final JsonNode one, final JsonNode other, final boolean isOnlyTypes) {
        if (one.isObject()) {
            assertEquals(one.path(STATUS), other.path(STATUS), () -> "a step depends on timing: " + one + ", then " + other);
            final ObjectNode common = NODES.objectNode();
            one.properties().stream().filter(field -> other.path(field.getKey()).getNodeType() == field.getValue().getNodeType())
                .forEach(field -> common.set(field.getKey(), of(field.getValue(), other.get(field.getKey()),
                    !STATUS.equals(field.getKey()) && (isOnlyTypes || isFree(field.getKey(), one)))));
            return common;
        }
        if (one.isArray() && one.size() == other.size()) {
            final ArrayNode common = NODES.arrayNode();
            for (int i = 0; i < one.size(); i++) {
                common.add(of(one.get(i), other.get(i), isOnlyTypes));
            }
            return common;
        }
        return one.isNull() || !isOnlyTypes && one.equals(other) && !one.asString().matches(TIME) ? one : typeOf(one);
    }

    /** Each field of the recorded response that the actual one lacks, or has with another type or value. It may have more. */
    static List<String> differences(final JsonNode recorded, final JsonNode actual) {
        final List<String> differences = new ArrayList<>();
        compare("", recorded, actual, differences);
        return differences;
    }

    private static void compare(final String path, final JsonNode recorded, final JsonNode actual, final List<String> found) {
        if (path.endsWith("requires") && requiresFewerOptions(recorded.asString(), actual)) {
            return;
        }
        if (recorded.isObject() && actual.isObject()) {
            recorded.properties().forEach(
                field -> compare(path + "/" + field.getKey(), field.getValue(), actual.path(field.getKey()), found));
        } else if (recorded.isArray() && actual.isArray() && recorded.size() == actual.size()) {
            for (int i = 0; i < recorded.size(); i++) {
                compare(path + "/" + i, recorded.get(i), actual.get(i), found);
            }
        } else if (!recorded.equals(typeOf(actual)) && !recorded.toString().equals(actual.toString()) &&
            !isPadded(recorded, actual)) {
            found.add(path + " was " + recorded + ", is " + (actual.isMissingNode() ? "missing" : actual));
        }
    }

    /** Whether a decimal number has only gained the zeros that {@code /api/v3} writes. */
    private static boolean isPadded(final JsonNode recorded, final JsonNode actual) {
        return recorded.isString() && actual.asString().matches("-?\\d+\\.\\d{8,}") &&
            recorded.asString().equals(actual.asString().replaceAll("\\.?0+$", ""));
    }

    /** Whether two runs agree in a field only by chance, as in whether a bar is closed, or in a text that may change. */
    private static boolean isFree(final String name, final JsonNode object) {
        return FREE_FIELDS.contains(name) && object.path(name).isString() || "msg".equals(name) && object.has("reason") ||
            "x".equals(name) && object.path(name).isBoolean();
    }

    private static JsonNode typeOf(final JsonNode value) {
        return NODES.stringNode(TYPE + value.getNodeType());
    }

    /** A command line of a release still works if one of its options has become optional. */
    private static boolean requiresFewerOptions(final String recorded, final JsonNode actual) {
        final List<String> required = List.of(actual.asString().split(" "));
        final List<String> kept = new ArrayList<>(List.of(recorded.split(" ")));
        kept.removeIf(word -> word.startsWith("--") && !required.contains(word));
        return actual.isString() && kept.equals(required);
    }
}
