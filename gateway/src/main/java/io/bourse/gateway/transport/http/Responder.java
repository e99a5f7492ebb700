package io.bourse.gateway.transport.http;

import java.util.List;
import java.util.function.Function;

/**
 * A handler with the record that it responds with. {@code /openapi.json} follows from that record.
 *
 * @param type    of the response, or of its elements
 * @param form    whether the response is one such record or a list
 * @param handler given directly only where a response has its own status or headers, or is JSON already
 */
public record Responder(Class<? extends Record> type, Form form, Route.Handler handler) implements Route.Handler {
    /** Whether a response is an object or a list. */
    public enum Form { OBJECT, LIST, OBJECT_OR_LIST }

    /** Responds with one record. */
    public static <A extends Record> Responder one(final Class<A> type, final Function<HttpCall, A> response) {
        return new Responder(type, Form.OBJECT, call -> HttpResponse.ok(response.apply(call)));
    }

    /** Responds with a list of records. */
    public static <A extends Record> Responder many(final Class<A> type, final Function<HttpCall, List<A>> response) {
        return new Responder(type, Form.LIST, call -> HttpResponse.ok(response.apply(call)));
    }

    @Override
    public HttpResponse handle(final HttpCall call) {
        return handler.handle(call);
    }
}
