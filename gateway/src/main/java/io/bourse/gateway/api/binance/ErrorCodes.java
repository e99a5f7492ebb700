package io.bourse.gateway.api.binance;

import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.ServerCode;
import io.bourse.gateway.transport.request.WireCodes;

import java.util.Map;
import java.util.Objects;

/** Writes a rejection with the number and text that its {@link WireCodes} declare. */
final class ErrorCodes {
    /** With error -1007: the exchange's time in ms after which the request is no longer executed. */
    static final String DEADLINE_HEADER = "X-Deadline";
    /** With error -2013: the exchange's time in ms at which the order was looked up. */
    static final String AS_OF_HEADER = "X-As-Of";
    static final String UNKNOWN_OUTCOME = ServerCode.OUTCOME_UNKNOWN.wireCodes().spot().text();

    private ErrorCodes() {
    }

    /** Converts an error. Some codes differ between queries and other requests, and between the products. */
    static HttpResponse response(final RequestError error, final boolean isQuery, final Product product) {
        final WireCodes codes = error.code().wireCodes();
        final WireCodes.BinanceError shown = codes.binanceError(isQuery, product == Product.PERPETUAL);
        final HttpResponse body = HttpResponse.json(codes.binanceStatus(), body(shown, error.getMessage()));
        final HttpResponse response = withDetail(body, DEADLINE_HEADER, error.details().get(RequestErrors.DEADLINE));
        return withDetail(response, AS_OF_HEADER, error.details().get(RequestErrors.AS_OF));
    }

    /** If {@code success} is false, ccxt reads the text as a second error, and takes the class from that one. */
    private static Map<String, Object> body(final WireCodes.BinanceError shown, final String sentence) {
        final String text = Objects.requireNonNullElse(shown.text(), sentence);
        if (shown.general() == null) {
            return Json.object("code", shown.number(), "msg", text);
        }
        final String general = Json.text(Json.object("msg", text, "code", shown.general().number()));
        return Json.object("code", shown.number(), "msg", general, "success", false);
    }

    private static HttpResponse withDetail(final HttpResponse response, final String header, final Object value) {
        return value == null ? response : response.with(header, value.toString());
    }

    /** Some routes of {@code /fapi} report success in the format of an error. */
    static HttpResponse success(final String text) {
        return HttpResponse.ok(Json.object("code", 200, "msg", text));
    }
}
