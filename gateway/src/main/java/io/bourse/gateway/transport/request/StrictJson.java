package io.bourse.gateway.transport.request;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Parses exactly one JSON object. Refuses a second document, duplicate names, invalid UTF-8, lone surrogates, and excessive
 * depth or length. Numbers keep their original text, so that no decimal is converted to a double.
 */
public final class StrictJson {
    /** Deepest nesting. */
    public static final int DEPTH_MAX = 16;
    /** Longest text. */
    public static final int TEXT_LENGTH_MAX = 256;
    /** Longest text in requests with binary data. A bank statement may fill the whole body. */
    public static final int DATA_LENGTH_MAX = 64 * 1024;
    /** Longest number. */
    public static final int NUMBER_LENGTH_MAX = 40;
    /** Longest name. */
    public static final int NAME_LENGTH_MAX = 64;
    /** Most tokens of one document, enough for a request with the maximum number of orders. */
    public static final int TOKENS_MAX = 3_000;

    private static final JsonFactory FACTORY = factory(TEXT_LENGTH_MAX);
    private static final JsonFactory DATA_FACTORY = factory(DATA_LENGTH_MAX);

    /** A number in its original text. */
    public record NumberText(String text) {
    }

    private StrictJson() {
    }

    private static JsonFactory factory(final int textLengthMax) {
        return JsonFactory.builderWithJackson2Defaults()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(StreamReadConstraints.builder()
                .maxNestingDepth(DEPTH_MAX)
                .maxStringLength(textLengthMax)
                .maxNumberLength(NUMBER_LENGTH_MAX)
                .maxNameLength(NAME_LENGTH_MAX)
                .maxDocumentLength(DATA_LENGTH_MAX)
                .maxTokenCount(TOKENS_MAX)
                .build())
            .build();
    }

    /**
     * Parses an object. Its values are String, {@link NumberText}, Boolean, null, List or Map.
     *
     * @param hasData whether texts may have up to {@link #DATA_LENGTH_MAX} characters
     * @throws RequestError 400 for anything that is not exactly one JSON object within the limits
     */
    static Map<String, Object> object(final byte[] utf8, final boolean hasData) {
        return object(utf8Text(utf8), hasData ? DATA_FACTORY : FACTORY);
    }

    /** Parses an object from a text. */
    public static Map<String, Object> object(final String text) {
        return object(text, FACTORY);
    }

    private static Map<String, Object> object(final String text, final JsonFactory factory) {
        if (text.isBlank()) {
            throw bad("The body is empty; a JSON object is expected.");
        }
        try (JsonParser parser = factory.createParser(ObjectReadContext.empty(), text)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw bad("The body must be a JSON object.");
            }
            final Map<String, Object> object = readObject(parser);
            if (parser.nextToken() != null) {
                throw bad("Unexpected content after the JSON object.");
            }
            return object;
        } catch (final StreamConstraintsException ex) {
            throw bad("The JSON exceeds a limit on depth, length or number of values.");
        } catch (final JacksonException ex) {
            throw bad("Not well-formed JSON near line " + line(ex) + ", column " + column(ex) + ".");
        }
    }

    /**
     * Decodes UTF-8.
     *
     * @throws RequestError if the bytes are not valid UTF-8
     */
    public static String utf8Text(final byte[] utf8) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(utf8)).toString();
        } catch (final CharacterCodingException ex) {
            throw RequestCode.BAD_ENCODING.error("The text is not valid UTF-8.");
        }
    }

    private static Map<String, Object> readObject(final JsonParser parser) {
        final Map<String, Object> object = new LinkedHashMap<>();
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            final String name = checked(parser.currentName());
            parser.nextToken();
            object.put(name, readValue(parser));
        }
        return object;
    }

    private static List<Object> readArray(final JsonParser parser) {
        final List<Object> array = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            array.add(readValue(parser));
        }
        return array;
    }

    private static Object readValue(final JsonParser parser) {
        return switch (parser.currentToken()) {
            case VALUE_STRING -> checked(parser.getString());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> new NumberText(parser.getString());
            case VALUE_TRUE -> Boolean.TRUE;
            case VALUE_FALSE -> Boolean.FALSE;
            case VALUE_NULL -> null;
            case START_OBJECT -> readObject(parser);
            case START_ARRAY -> readArray(parser);
            default -> throw bad("Not well-formed JSON.");
        };
    }

    private static String checked(final String text) {
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            if (Character.getType(text.codePointAt(i)) == Character.SURROGATE) {
                throw RequestCode.BAD_ENCODING.error("A string contains an unpaired surrogate.");
            }
        }
        return text;
    }

    private static int line(final JacksonException ex) {
        return ex.getLocation() == null ? 1 : ex.getLocation().getLineNr();
    }

    private static int column(final JacksonException ex) {
        return ex.getLocation() == null ? 1 : ex.getLocation().getColumnNr();
    }

    private static RequestError bad(final String reason) {
        return RequestCode.BAD_JSON.error(reason);
    }
}
