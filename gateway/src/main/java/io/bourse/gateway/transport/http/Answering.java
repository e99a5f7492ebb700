package io.bourse.gateway.transport.http;

import java.util.List;
import java.util.function.Function;

/**
 * A handler with the record that it answers with. {@code /openapi.json} follows from that record.
 *
 * @param type    of the answer, or of its elements
 * @param form    whether the answer is one such record or a list
 * @param handler given directly only where an answer has its own status or headers, or is JSON already
 */
public record Answering(Class<? extends Record> type, Form form, Route.Handler handler) implements Route.Handler {
    /** Whether an answer is an object or a list. */
    public enum Form { OBJECT, LIST, OBJECT_OR_LIST }

    /** Answers with one record. */
    public static <A extends Record> Answering one(final Class<A> type, final Function<HttpCall, A> answer) {
        return new Answering(type, Form.OBJECT, call -> HttpAnswer.ok(answer.apply(call)));
    }

    /** Answers with a list of records. */
    public static <A extends Record> Answering many(final Class<A> type, final Function<HttpCall, List<A>> answer) {
        return new Answering(type, Form.LIST, call -> HttpAnswer.ok(answer.apply(call)));
    }

    @Override
    public HttpAnswer handle(final HttpCall call) {
        return handler.handle(call);
    }
}
