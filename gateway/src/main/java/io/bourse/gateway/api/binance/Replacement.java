package io.bourse.gateway.api.binance;

import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.ServerCode;

import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** The response to {@code order/cancelReplace}, which has a result for the cancel and one for the new order. */
final class Replacement {
    static final Step NOT_ATTEMPTED = new Step(Result.NOT_ATTEMPTED, null);

    enum Result {
        SUCCESS, FAILURE, NOT_ATTEMPTED, UNKNOWN
    }

    /** One half of the request. It has no response if it was not attempted. */
    record Step(Result result, HttpResponse response) {
        boolean isDone() {
            return result == Result.SUCCESS;
        }

        boolean isUnknown() {
            return result == Result.UNKNOWN;
        }
    }

    private Replacement() {
    }

    static Step attempt(final Supplier<HttpResponse> step) {
        try {
            return new Step(Result.SUCCESS, step.get());
        } catch (final RequestError | CompletionException failure) {
            final boolean isUnknown = RequestErrors.of(failure).code() == ServerCode.OUTCOME_UNKNOWN;
            return new Step(isUnknown ? Result.UNKNOWN : Result.FAILURE, CompatibleApi.errorResponse(failure));
        }
    }

    /** If the outcome of a half is unknown, that is the error of the whole request, so that no client takes it for a failure. */
    static HttpResponse response(final Step cancelled, final Step created) {
        final Map<String, Object> data = Json.object("cancelResult", cancelled.result.name(), "newOrderResult",
            created.result.name(), "cancelResponse", cancelled.response.json(),
            "newOrderResponse", created.response == null ? null : created.response.json());
        if (cancelled.isDone() && created.isDone()) {
            return HttpResponse.ok(data);
        }
        if (cancelled.isUnknown() || created.isUnknown()) {
            // Its headers have the deadline.
            final HttpResponse unknown = cancelled.isUnknown() ? cancelled.response : created.response;
            return new HttpResponse(unknown.status(), unknown.contentType(),
                Json.bytes(Json.text(Json.object("code", -1007, "msg", ErrorCodes.UNKNOWN_OUTCOME, "data", data))),
                unknown.headers());
        }
        return cancelled.isDone() || created.isDone() ?
            HttpResponse.json(409, Json.object("code", -2021, "msg", "Order cancel-replace partially failed.", "data", data)) :
            HttpResponse.json(400, Json.object("code", -2022, "msg", "Order cancel-replace failed.", "data", data));
    }

    /** The response when the order rate has allowed only the cancel. Binance uses the status 429 only for STOP_ON_FAILURE. */
    static HttpResponse withoutRoom(final Step cancelled, final boolean goesOn, final RequestError tooMany) {
        final Step refused = new Step(Result.FAILURE, CompatibleApi.errorResponse(tooMany));
        final HttpResponse response = response(cancelled, cancelled.isDone() || goesOn ? refused : NOT_ATTEMPTED);
        final int status = goesOn || cancelled.isUnknown() ? response.status() : 429;
        return new HttpResponse(status, response.contentType(), response.body(), response.headers())
            .with("Retry-After", Long.toString(tooMany.retryAfterSeconds()));
    }
}
