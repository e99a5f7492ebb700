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
    public static HttpResponse response(final RequestError error) {
        return response(error, null);
    }

    /** @param failureStatus the text of the route's field {@code status}; null for none */
    static HttpResponse response(final RequestError error, final String failureStatus) {
        final Map<String, Object> body = new LinkedHashMap<>();
        if (failureStatus != null) {
            body.put("status", failureStatus);
        }
        body.put("code", error.code().name());
        body.put("reason", error.getMessage());
        body.putAll(error.details());
        final HttpResponse response = HttpResponse.json(status(error.code()), body);
        if (error.retryAfterSeconds() > 0) {
            return response.with("Retry-After", Long.toString(error.retryAfterSeconds()));
        }
        return response.status() == 401 ? response.with("WWW-Authenticate", "Bearer") : response;
    }

    /** The HTTP status of a code. */
    public static int status(final ErrorCode code) {
        return code.wireCodes().httpStatus();
    }
}
