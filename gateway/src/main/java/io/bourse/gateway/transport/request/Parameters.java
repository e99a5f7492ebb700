package io.bourse.gateway.transport.request;

import java.io.ByteArrayOutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** The fields of a request, from its path, its query and its JSON body. Fields that the route does not know are refused. */
public final class Parameters {
    /** Query parameters of one request. */
    public static final int QUERY_PARAMETERS_MAX = 32;

    private final Map<String, String> values = new LinkedHashMap<>();
    private final Map<String, List<Parameters>> objects = new HashMap<>();
    private final Set<String> pathNames;

    /** Begins with the values in the path of the request. */
    public Parameters(final Map<String, String> pathValues) {
        values.putAll(pathValues);
        pathNames = pathValues.keySet();
    }

    /** Fields in the order of their names, as a query with its question mark; empty for none. */
    public static String asQuery(final Map<String, String> fields) {
        return fields.isEmpty() ? "" : new TreeMap<>(fields).entrySet().stream()
            .map(field -> field.getKey() + '=' + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8))
            .collect(Collectors.joining("&", "?", ""));
    }

    /** The fields of the query and the body as one query, except one of them. It would also show secrets. */
    public String asQueryWithout(final String name) {
        final Map<String, String> given = new HashMap<>(values);
        given.keySet().removeAll(pathNames);
        given.remove(name);
        return asQuery(given);
    }

    /** Adds the fields of a query; 400 for one that is unknown or malformed. */
    public void addQuery(final String query, final Map<String, Field> fields) {
        if (query.isEmpty()) {
            return;
        }
        final String[] pairs = query.split("&", QUERY_PARAMETERS_MAX + 1);
        if (pairs.length > QUERY_PARAMETERS_MAX) {
            throw RequestCode.BAD_QUERY.error("The query has more than " + QUERY_PARAMETERS_MAX + " parameters.");
        }
        for (final String pair : pairs) {
            final int equal = pair.indexOf('=');
            if (equal <= 0) {
                throw RequestCode.BAD_QUERY.error("The query must be of the form name=value&name=value.");
            }
            final Field field = known(decoded(pair.substring(0, equal)), fields);
            add(field, field.checked(decoded(pair.substring(equal + 1))));
        }
    }

    /** The same for a JSON body. */
    public void addBody(final byte[] body, final Map<String, Field> fields) {
        boolean hasData = false;
        for (final Field field : fields.values()) {
            hasData |= field.kind() == Field.Kind.DATA;
        }
        addObject(StrictJson.object(body, hasData), fields);
    }

    private void addObject(final Map<?, ?> object, final Map<String, Field> fields) {
        object.forEach((name, value) -> {
            final Field field = known((String) name, fields);
            if (field.kind() == Field.Kind.OBJECTS && value != null) {
                addObjects(field, value);
            } else if (value != null) {
                add(field, field.textOf(value));
            }
        });
    }

    private void addObjects(final Field field, final Object value) {
        if (!(value instanceof final List<?> list)) {
            throw field.wrongType();
        }
        final List<Parameters> each = new ArrayList<>();
        for (final Object element : list) {
            if (!(element instanceof final Map<?, ?> object)) {
                throw field.wrongType();
            }
            final Parameters parameters = new Parameters(Map.of());
            parameters.addObject(object, field.parts());
            each.add(parameters);
        }
        objects.put(field.name(), each);
        add(field, Json.text(each.stream().map(parameters -> parameters.values).toList()));
    }

    /** The text of a field, or null. */
    public String text(final String name) {
        return values.get(name);
    }

    /** The text of a field, or a default. */
    public String text(final String name, final String otherwise) {
        return values.getOrDefault(name, otherwise);
    }

    /**
     * The text of a field.
     *
     * @throws RequestError 400 if it is missing
     */
    public String required(final String name) {
        final String text = values.get(name);
        if (text == null) {
            throw RequestCode.MISSING_FIELD.error("The field " + name + " is missing.");
        }
        return text;
    }

    /**
     * Binary data.
     *
     * @throws RequestError 400 if it is missing or not in Base64url
     */
    public byte[] data(final String name) {
        try {
            return Base64.getUrlDecoder().decode(required(name));
        } catch (final IllegalArgumentException ex) {
            throw RequestCode.BAD_DATA.error("The field " + name + " must be in Base64url.");
        }
    }

    /**
     * The objects of a list.
     *
     * @throws RequestError 400 if it is missing
     */
    public List<Parameters> objects(final String name) {
        required(name);
        return objects.get(name);
    }

    /** Like {@link #objects}, but empty if it is missing. */
    public List<Parameters> optionalObjects(final String name) {
        return objects.getOrDefault(name, List.of());
    }

    /** The number of orders or quotes in the request: those of its list, else 1. */
    public int orderCount() {
        return objects.isEmpty() ? 1 : objects.values().stream().mapToInt(List::size).sum();
    }

    /** All fields except secrets and binary data. */
    public Map<String, String> shown(final Map<String, Field> fields) {
        final Map<String, String> shown = new LinkedHashMap<>(values);
        shown.keySet().removeIf(name -> fields.containsKey(name) &&
            (fields.get(name).kind() == Field.Kind.SECRET || fields.get(name).kind() == Field.Kind.DATA));
        return shown;
    }

    /** A required decimal field above zero, in the units of the parser. Another value is rejected with the code. */
    public long units(final ErrorCode code, final String name, final ToLongFunction<String> parser) {
        return Field.units(required(name), parser, problem -> code.error("The " + name + " " + problem + "."));
    }

    /** An integer field, or a default. */
    public long number(final String name, final long otherwise) {
        final String text = values.get(name);
        return text == null ? otherwise : Long.parseLong(text);
    }

    /**
     * An integer field from 1 to a maximum, or a default.
     *
     * @throws RequestError 400 if it is out of bounds
     */
    public int count(final String name, final int otherwise, final int max) {
        final long number = number(name, otherwise);
        if (number < 1 || number > max) {
            throw RequestCode.OUT_OF_RANGE.error("The field " + name + " must be 1 to " + max + ".");
        }
        return (int) number;
    }

    private void add(final Field field, final String text) {
        if (values.putIfAbsent(field.name(), text) != null) {
            throw RequestCode.DUPLICATE_FIELD.error("The field " + field.name() + " is given twice.");
        }
    }

    private static Field known(final String name, final Map<String, Field> fields) {
        final Field field = fields.get(name);
        if (field == null) {
            throw RequestCode.UNKNOWN_FIELD.error("Unknown field; valid fields are: " + String.join(", ", fields.keySet()) + ".");
        }
        return field;
    }

    private static String decoded(final String text) {
        if (text.indexOf('%') < 0 && text.indexOf('+') < 0) {
            return StrictJson.utf8Text(text.getBytes(StandardCharsets.ISO_8859_1));
        }
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length());
        for (int i = 0; i < text.length(); i++) {
            final char c = text.charAt(i);
            if (c == '+') {
                bytes.write(' ');
            } else if (c != '%') {
                bytes.write(c);
            } else {
                bytes.write(hex(text, i + 1) << 4 | hex(text, i + 2));
                i += 2;
            }
        }
        return StrictJson.utf8Text(bytes.toByteArray());
    }

    private static int hex(final String text, final int index) {
        final int digit = index < text.length() && text.charAt(index) < 128 ? Character.digit(text.charAt(index), 16) : -1;
        if (digit < 0) {
            throw RequestCode.BAD_QUERY.error("A percent sign in the query is not followed by two hex digits.");
        }
        return digit;
    }
}
