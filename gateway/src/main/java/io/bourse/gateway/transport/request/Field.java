package io.bourse.gateway.transport.request;

import io.bourse.client.Decimals;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;

/**
 * A field that a route accepts in its query or its JSON body.
 *
 * @param name of the field
 * @param kind of its value
 * @param parts fields of the objects of a list, by name; else empty
 */
public record Field(String name, Kind kind, Map<String, Field> parts) {
    /** A label in any language. Invisible characters could disguise it. */
    public static final String VISIBLE_NAME = "[^\\p{C}\\p{Zl}\\p{Zp}]{0,64}";
    private static final int INTEGER_LENGTH_MAX = 19;
    private static final Pattern PLAIN_DECIMAL = Pattern.compile("-?[0-9]+(?:\\.[0-9]+)?");
    private static final Set<Kind> NUMBERS = EnumSet.of(Kind.DECIMAL, Kind.INTEGER, Kind.ID);

    /** Format of a value. */
    public enum Kind {
        /** A JSON string. */
        TEXT,
        /** A JSON string that is kept out of the audit log. */
        SECRET,
        /** Binary data in Base64url, up to {@link StrictJson#DATA_LENGTH_MAX} characters, kept out of the audit log. */
        DATA,
        /** A plain decimal number, as a JSON string or number. */
        DECIMAL,
        /** A whole number, as a JSON string or number. */
        INTEGER,
        /** An identifier, as a JSON string or whole number. */
        ID,
        /** true or false. */
        FLAG,
        /** A JSON array of objects; only in a body. */
        OBJECTS
    }

    private Field(final String name, final Kind kind) {
        this(name, kind, Map.of());
    }

    /** A {@link Kind#TEXT}. */
    public static Field text(final String name) {
        return new Field(name, Kind.TEXT);
    }

    /** A {@link Kind#SECRET}. */
    public static Field secret(final String name) {
        return new Field(name, Kind.SECRET);
    }

    /** A {@link Kind#DATA}. */
    public static Field data(final String name) {
        return new Field(name, Kind.DATA);
    }

    /** A {@link Kind#DECIMAL}. */
    public static Field decimal(final String name) {
        return new Field(name, Kind.DECIMAL);
    }

    /** A {@link Kind#INTEGER}. */
    public static Field integer(final String name) {
        return new Field(name, Kind.INTEGER);
    }

    /** A {@link Kind#ID}. */
    public static Field id(final String name) {
        return new Field(name, Kind.ID);
    }

    /** A {@link Kind#FLAG}. */
    public static Field flag(final String name) {
        return new Field(name, Kind.FLAG);
    }

    /** A {@link Kind#OBJECTS}. */
    public static Field objects(final String name, final Field... parts) {
        final Map<String, Field> byName = new LinkedHashMap<>();
        for (final Field part : parts) {
            byName.put(part.name(), part);
        }
        return new Field(name, Kind.OBJECTS, byName);
    }

    /**
     * Converts a decimal number above zero into whole units.
     *
     * @param parser    throws a {@link NumberFormatException} if that is not exact
     * @param rejection gets the rest of a sentence that begins with the field
     */
    public static long units(
        final String text, final ToLongFunction<String> parser, final Function<String, RequestError> rejection) {
        final long units;
        try {
            units = parser.applyAsLong(text);
        } catch (final NumberFormatException ex) {
            throw rejection.apply("is not possible: " + ex.getMessage());
        }
        if (units <= 0) {
            throw rejection.apply("must be above zero");
        }
        return units;
    }

    /** Converts a JSON value to text; 400 if it is not of this kind. */
    String textOf(final Object value) {
        return switch (value) {
            case final String text when isTooLong(text) -> throw tooLong(RequestCode.BAD_JSON);
            case final String text when kind != Kind.FLAG -> checked(text);
            case final StrictJson.NumberText number when NUMBERS.contains(kind) -> checked(number.text());
            case final Boolean flag when kind == Kind.FLAG -> flag.toString();
            default -> throw wrongType();
        };
    }

    /** Checks the text of a value; 400 if it is not of this kind. */
    public String checked(final String text) {
        switch (kind) {
            case DECIMAL -> checkDecimal(text);
            case INTEGER -> checkInteger(text);
            case OBJECTS -> throw wrongType();
            case FLAG -> {
                if (!"true".equals(text) && !"false".equals(text)) {
                    throw wrongType();
                }
            }
            default -> {
                if (text.isEmpty()) {
                    throw RequestCode.EMPTY_FIELD.error("The field " + name + " is empty.");
                }
                if (isTooLong(text)) {
                    throw tooLong(RequestCode.FIELD_TOO_LONG);
                }
                if (text.indexOf(0) >= 0) {
                    // PostgreSQL cannot store it.
                    throw RequestCode.BAD_ENCODING.error("The field " + name + " contains a NUL character.");
                }
            }
        }
        return text;
    }

    private boolean isTooLong(final String text) {
        return kind != Kind.DATA && text.length() > StrictJson.TEXT_LENGTH_MAX;
    }

    private RequestError tooLong(final RequestCode code) {
        return code.error("The field " + name + " is longer than " + StrictJson.TEXT_LENGTH_MAX + " characters.");
    }

    private void checkDecimal(final String text) {
        if (text.length() > Decimals.MAX_TEXT_LENGTH) {
            throw RequestCode.BAD_NUMBER.error(
                "The field " + name + " is longer than " + Decimals.MAX_TEXT_LENGTH + " characters.");
        }
        if (!PLAIN_DECIMAL.matcher(text).matches()) {
            throw RequestCode.BAD_NUMBER.error(
                "The field " + name + " must be a plain decimal number, without exponent or other characters.");
        }
    }

    private void checkInteger(final String text) {
        if (text.isEmpty() || text.length() > INTEGER_LENGTH_MAX || !text.chars().allMatch(c -> c >= '0' && c <= '9')) {
            throw RequestCode.BAD_NUMBER.error("The field " + name + " must be a whole number that is not negative.");
        }
        try {
            Long.parseLong(text);
        } catch (final NumberFormatException ex) {
            throw RequestCode.BAD_NUMBER.error("The field " + name + " is too large.");
        }
    }

    RequestError wrongType() {
        return RequestCode.BAD_TYPE.error("The field " + name + " has a value of the wrong type.");
    }
}
