package io.bourse.gateway.api.rest;

import io.bourse.gateway.transport.request.Json;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What a field of responses means.
 *
 * @param type    as explained in {@code openapi.properties}
 * @param unit    empty for none
 * @param example as JSON, but without quotation marks around texts; empty for none
 * @param meaning a sentence without its full stop
 */
record ResponseField(String type, String unit, String example, String meaning) {
    private static final String DECIMAL = "^-?[0-9]+([.][0-9]+)?$";

    /** Parses a line {@code type | unit | example | meaning}. */
    static ResponseField parse(final String text) {
        final String[] parts = text.split("[|]", -1);
        if (parts.length != 4) {
            throw new IllegalStateException("not of the form type | unit | example | meaning: " + text);
        }
        return new ResponseField(parts[0].trim(), parts[1].trim(), parts[2].trim(), parts[3].trim());
    }

    String description() {
        final String ofUnit = "time".equals(type) ? "ms since 1970" : unit;
        return meaning + '.' + (ofUnit.isEmpty() ? "" : " Unit: " + ofUnit + '.');
    }

    /** The JSON schema of its values. */
    Map<String, Object> schema(final boolean isNullable) {
        final Map<String, Object> schema = switch (type) {
            case "text" -> Json.object("type", "string");
            case "id" -> Json.object("type", "string", "pattern", "^[0-9]+$");
            case "decimal" -> Json.object("type", "string", "pattern", DECIMAL);
            case "integer", "time" -> Json.object("type", "integer", "format", "int64");
            case "flag" -> Json.object("type", "boolean");
            case "object" -> Json.object("type", "object");
            case "levels" -> Json.object("type", "array", "items", Json.object("type", "array", "minItems", 2, "maxItems", 2,
                "items", Json.object("type", "string", "pattern", DECIMAL)));
            default -> Json.object("type", "string", "enum", new ArrayList<Object>(List.of(type.split(" "))));
        };
        final boolean isText = "string".equals(schema.get("type"));
        if (isNullable) {
            schema.put("type", List.of(schema.get("type"), "null"));
            if (schema.get("enum") instanceof final List<?> words) {
                final List<Object> all = new ArrayList<>(words);
                all.add(null);
                schema.put("enum", all);
            }
        }
        schema.put("description", description());
        if (!example.isEmpty()) {
            schema.put("examples", List.of(isText ? example : Json.raw(example)));
        }
        return schema;
    }
}
