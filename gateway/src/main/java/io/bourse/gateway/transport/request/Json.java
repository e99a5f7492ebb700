package io.bourse.gateway.transport.request;

import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.RawValue;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes JSON; {@link StrictJson} reads it. The component {@code userId} of a record is the field {@code user_id}. */
public final class Json {
    private static final ObjectMapper MAPPER =
        JsonMapper.builderWithJackson2Defaults().propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE).build();

    private Json() {
    }

    /** An object of alternating names and values, in this order. */
    public static Map<String, Object> object(final Object... namesAndValues) {
        final Map<String, Object> object = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            object.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return object;
    }

    /** The fields that are written for a record. */
    public static List<BeanPropertyDefinition> properties(final Class<?> type) {
        final ClassIntrospector introspector = MAPPER.serializationConfig().classIntrospectorInstance();
        final JavaType javaType = MAPPER.constructType(type);
        return introspector.introspectForSerialization(javaType, introspector.introspectClassAnnotations(javaType))
            .findProperties().stream().filter(BeanPropertyDefinition::couldSerialize).toList();
    }

    /** The fields of a map, a record or a tree as another type; fails for a field that the type lacks. */
    public static <T> T convert(final Object value, final Class<T> type) {
        return MAPPER.convertValue(value, type);
    }

    /** A JSON text to be inserted unchanged. */
    public static Object raw(final String json) {
        return new RawValue(json);
    }

    /** Parses JSON that Bourse has written; {@link StrictJson} is for requests. */
    public static JsonNode tree(final String json) {
        return MAPPER.readTree(json);
    }

    /** The same into a type; fails for a field that the type lacks. */
    public static <T> T read(final String json, final Class<T> type) {
        return MAPPER.readValue(json, type);
    }

    /** Writes records, maps, lists, texts, numbers and flags as JSON. */
    public static byte[] bytes(final Object value) {
        return MAPPER.writeValueAsBytes(value);
    }

    /** Writes records, maps, lists, texts, numbers and flags as JSON. */
    public static String text(final Object value) {
        return MAPPER.writeValueAsString(value);
    }

    /** The fields of a record, with the names that they have in JSON. */
    public static Map<String, Object> fields(final Record value) {
        final Map<String, Object> fields = object();
        final Map<?, ?> named = convert(value, Map.class);
        named.forEach((name, each) -> fields.put(name.toString(), each));
        return fields;
    }
}
