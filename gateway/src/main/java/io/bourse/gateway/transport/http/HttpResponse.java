package io.bourse.gateway.transport.http;

import io.bourse.gateway.transport.request.Json;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * An HTTP response.
 *
 * @param status      HTTP status code
 * @param contentType of the body
 * @param body        not copied, so it must not be changed afterwards
 * @param headers     in addition to those of every response
 */
public record HttpResponse(int status, String contentType, byte[] body, Map<String, String> headers) {
    private static final String JSON = "application/json";
    private static final Map<String, String> NO_STORE = Map.of("Cache-Control", "no-store");

    /** A response with status 200 and a value that {@link Json} writes. */
    public static HttpResponse ok(final Object value) {
        return json(200, value);
    }

    /** A response with a value that {@link Json} writes. */
    public static HttpResponse json(final int status, final Object value) {
        return new HttpResponse(status, JSON, Json.bytes(value), NO_STORE);
    }

    /** A response with status 200 and this JSON text. */
    public static HttpResponse jsonText(final String text) {
        return jsonBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    /** The same for a text in UTF-8. */
    public static HttpResponse jsonBytes(final byte[] body) {
        return new HttpResponse(200, JSON, body, NO_STORE);
    }

    /** The JSON body, for use as a part of another response. */
    public Object json() {
        return Json.raw(new String(body, StandardCharsets.UTF_8));
    }

    /** Returns a copy with one more header. */
    public HttpResponse with(final String name, final String value) {
        final Map<String, String> all = new LinkedHashMap<>(headers);
        all.put(name, value);
        return withHeaders(all);
    }

    /** Returns a copy with these headers instead. */
    HttpResponse withHeaders(final Map<String, String> newHeaders) {
        return new HttpResponse(status, contentType, body, newHeaders);
    }
}
