package io.bourse.gateway.api.binance;

import io.bourse.gateway.transport.http.RawRequest;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.StrictJson;
import io.netty.handler.codec.http.QueryStringDecoder;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Form-encoded parameters of query and body. If both have one, that of the query is used. */
final class Form {
    /** Times from here on are in microseconds: in milliseconds they would be after the year 5000. */
    private static final long FIRST_MICROSECONDS = 100_000_000_000_000L;
    private static final Pattern WHOLE_NUMBER = Pattern.compile("[0-9]{1,18}");
    private static final Pattern FRACTION = Pattern.compile("[0-9]{1,18}\\.[0-9]{1,3}");
    /** Parameters of every signed request. */
    private static final Set<String> COMMON = Set.of("apiKey", "timestamp", "recvWindow", "signature", "returnRateLimits");

    private final Map<String, String> values = new LinkedHashMap<>();

    private Form() {
    }

    static Form of(final RawRequest request) {
        final Form form = new Form();
        form.add(new String(request.body(), StandardCharsets.ISO_8859_1));
        form.add(request.query());
        return form;
    }

    /** Parameters of a WebSocket message, read from JSON: texts, numbers, flags, and lists of texts. */
    static Form of(final Map<?, ?> params) {
        if (params.size() > Parameters.QUERY_PARAMETERS_MAX) {
            throw tooMany();
        }
        final Form form = new Form();
        params.forEach((name, value) -> {
            if (value != null) {
                form.values.put((String) name, switch (value) {
                    case final StrictJson.NumberText number -> number.text();
                    case final List<?> list -> Json.text(list);
                    default -> value.toString();
                });
            }
        });
        return form;
    }

    /** A copy in which a parameter has this value. */
    Form with(final String name, final String value) {
        final Form copy = new Form();
        copy.values.putAll(values);
        copy.values.put(name, value);
        return copy;
    }

    /** The signed content of a message: all parameters except the signature, sorted by name. */
    byte[] sorted() {
        return new TreeMap<>(values).entrySet().stream().filter(entry -> !"signature".equals(entry.getKey()))
            .map(entry -> entry.getKey() + '=' + entry.getValue()).collect(Collectors.joining("&"))
            .getBytes(StandardCharsets.UTF_8);
    }

    /** A text that is equal for two forms only if they ask for the same public data. */
    String sharedKey() {
        final StringBuilder key = new StringBuilder();
        values.forEach((name, value) -> {
            if (!COMMON.contains(name)) {
                key.append('&').append(name.length()).append(' ').append(value.length()).append(' ').append(name).append(value);
            }
        });
        return key.toString();
    }

    private static RequestError tooMany() {
        return RequestCode.TOO_MANY_PARAMETERS.error("Too many parameters; expected at most '" +
            Parameters.QUERY_PARAMETERS_MAX + "'.");
    }

    private void add(final String text) {
        try {
            new QueryStringDecoder(text, StandardCharsets.UTF_8, false, Parameters.QUERY_PARAMETERS_MAX + 1, true).parameters()
                .forEach((name, all) -> values.put(name, all.getFirst()));
        } catch (final IllegalArgumentException malformed) {
            throw RequestCode.BAD_QUERY.error("The parameters are not form-encoded.");
        }
        if (values.size() > Parameters.QUERY_PARAMETERS_MAX) {
            throw tooMany();
        }
    }

    /** A parameter as text; null when it is missing or empty. */
    String text(final String name) {
        final String value = values.get(name);
        if (value != null && value.indexOf(0) >= 0) {
            throw RequestCode.BAD_ENCODING.error("Illegal characters found in parameter '" + name + "'.");
        }
        return value == null || value.isEmpty() ? null : value;
    }

    String required(final String name) {
        final String value = text(name);
        if (value == null) {
            throw RequestCode.MISSING_FIELD.error(
                "Mandatory parameter '" + name + "' was not sent, was empty/null, or malformed.");
        }
        return value;
    }

    /** A whole number that is not negative. */
    long number(final String name, final long otherwise) {
        final String value = text(name);
        if (value == null) {
            return otherwise;
        }
        if (!WHOLE_NUMBER.matcher(value).matches()) {
            throw RequestCode.BAD_NUMBER.error("Illegal characters found in parameter '" + name +
                "'; legal range is '^[0-9]{1,18}$'.");
        }
        return Long.parseLong(value);
    }

    /** A time since the epoch, sent in milliseconds or microseconds. */
    long timeMs(final String name, final long otherwise) {
        final long time = number(name, otherwise);
        return text(name) != null && time >= FIRST_MICROSECONDS ? time / 1_000 : time;
    }

    /** A number of milliseconds, which may have three decimals; rounded down. */
    long durationMs(final String name, final long otherwise) {
        final String value = text(name);
        return value != null && FRACTION.matcher(value).matches() ?
            Long.parseLong(value.substring(0, value.indexOf('.'))) : number(name, otherwise);
    }

    /** One of the given words; null when the parameter is missing. */
    String choice(final String name, final String... words) {
        final String value = text(name);
        if (value != null && !List.of(words).contains(value)) {
            throw RequestCode.BAD_NUMBER.error("Illegal characters found in parameter '" + name + "'; legal values are " +
                String.join(", ", words) + ".");
        }
        return value;
    }

    /** True or false, in any case, because clients write flags as their languages do. */
    boolean flag(final String name, final boolean otherwise) {
        final String value = text(name);
        if (value != null && !value.matches("(?i)true|false")) {
            throw RequestCode.BAD_NUMBER.error(
                "Illegal characters found in parameter '" + name + "'; legal values are true, false.");
        }
        return value == null ? otherwise : Boolean.parseBoolean(value);
    }

    /** Refuses a parameter that would be ignored. */
    void allowOnly(final Set<String> names) {
        values.forEach((name, value) -> {
            if (!value.isEmpty() && !names.contains(name) && !COMMON.contains(name)) {
                throw RequestCode.UNKNOWN_FIELD.error("Not all sent parameters were read; '" + name + "' is unknown.");
            }
        });
    }

    /** The parameter {@code limit}, clamped to the range from 1 to a maximum. */
    int limit(final int otherwise, final int max) {
        return Math.clamp(number("limit", otherwise), 1, max);
    }

    /** {@code symbols} as a JSON array of texts, or {@code symbol}; empty for none. */
    List<String> symbols() {
        final List<String> symbols = new ArrayList<>();
        if (text("symbol") != null) {
            symbols.add(text("symbol"));
        }
        if (text("symbols") != null) {
            for (final String quoted : text("symbols").replaceAll("[\\[\\]\\s]", "").split(",", -1)) {
                if (!quoted.matches("\"[^\"]+\"")) {
                    throw RequestCode.BAD_NUMBER.error("Illegal characters found in parameter 'symbols'.");
                }
                symbols.add(quoted.substring(1, quoted.length() - 1));
            }
        }
        return symbols;
    }

    /** A mandatory decimal above zero, in the units of a parser. */
    long units(final String name, final ToLongFunction<String> parser) {
        return Field.units(required(name), parser, problem -> RequestCode.BAD_NUMBER.error("The parameter '" + name + "' " +
            problem + "."));
    }
}
