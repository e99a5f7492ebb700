package io.bourse.gateway.transport.request;

import java.util.Map;
import java.util.function.Function;

/** The rejection of a term of an order. It keeps the field and the limit, so that each protocol can use its own names. */
public final class OrderError extends RequestError {
    private final String sentence;
    private final OrderField field;
    private final Object limit;

    OrderError(final ErrorCode code, final String sentence, final OrderField field, final Object limit) {
        super(code, sentence.formatted(field, limit), 0, Map.of());
        this.sentence = sentence;
        this.field = field;
        this.limit = limit;
    }

    /** The same rejection with other names for the fields. */
    public RequestError named(final Function<OrderField, String> names) {
        final Object bound = limit instanceof final OrderField other ? names.apply(other) : limit;
        return code().error(sentence.formatted(names.apply(field), bound));
    }
}
