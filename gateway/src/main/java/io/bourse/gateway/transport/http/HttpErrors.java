package io.bourse.gateway.transport.http;

import io.bourse.gateway.transport.request.ErrorCode;
import io.bourse.gateway.transport.request.RequestError;

import java.util.LinkedHashMap;
import java.util.Map;

/** The HTTP responses to rejected requests. */
public final class HttpErrors {
    private HttpErrors() {
    }

    /** The response to a request that has no route. */
    public static HttpAnswer answer(final RequestError error) {
        return answer(error, null);
    }

    /** @param failureStatus the text of the route's field {@code status}; null for none */
    static HttpAnswer answer(final RequestError error, final String failureStatus) {
        final Map<String, Object> body = new LinkedHashMap<>();
        if (failureStatus != null) {
            body.put("status", failureStatus);
        }
        body.put("code", error.code().name());
        body.put("reason", error.getMessage());
        body.putAll(error.details());
        final HttpAnswer answer = HttpAnswer.json(status(error.code()), body);
        if (error.retryAfterSeconds() > 0) {
            return answer.with("Retry-After", Long.toString(error.retryAfterSeconds()));
        }
        return answer.status() == 401 ? answer.with("WWW-Authenticate", "Bearer") : answer;
    }

    /** The HTTP status of a code. */
    public static int status(final ErrorCode code) {
        return code.wireCodes().httpStatus();
    }
}
