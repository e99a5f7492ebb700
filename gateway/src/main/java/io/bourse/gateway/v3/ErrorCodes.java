package io.bourse.gateway.v3;

import io.bourse.gateway.http.HttpAnswer;
import io.bourse.gateway.request.Json;
import io.bourse.gateway.request.RequestError;
import io.bourse.gateway.request.RequestErrors;

/** Error codes and texts that published client libraries recognize. */
final class ErrorCodes {
    /** With error -1007: the exchange's time in ms after which the request is no longer executed. */
    static final String DEADLINE_HEADER = "X-Deadline";
    /** With error -2013: the exchange's time in ms at which the order was looked up. */
    static final String AS_OF_HEADER = "X-As-Of";
    static final String UNKNOWN_OUTCOME =
        "Timeout waiting for response from backend server. Send status unknown; execution status unknown.";

    private ErrorCodes() {
    }

    /** Converts an error. Some codes differ between queries and other requests. */
    static HttpAnswer answer(final RequestError error, final boolean isQuery) {
        final HttpAnswer answer = withDetail(body(error, isQuery), DEADLINE_HEADER, error.details().get(RequestErrors.DEADLINE));
        return withDetail(answer, AS_OF_HEADER, error.details().get(RequestErrors.AS_OF));
    }

    private static HttpAnswer withDetail(final HttpAnswer answer, final String header, final Object value) {
        return value == null ? answer : answer.with(header, value.toString());
    }

    private static HttpAnswer body(final RequestError error, final boolean isQuery) {
        final String reason = error.getMessage();
        return switch (error.code()) {
            case "UNKNOWN_SYMBOL" -> of(400, -1121, "Invalid symbol.");
            case "UNKNOWN_INTERVAL" -> of(400, -1120, "Invalid interval.");
            case "MISSING_FIELD" -> of(400, -1102, reason);
            case "UNKNOWN_FIELD" -> of(400, -1104, reason);
            case "OTHER_STATUS" -> of(400, -1220, reason);
            case "ALREADY_SUBSCRIBED" -> of(400, -2035, reason);
            case "OTHER_CLIENT_ORDER_ID" -> of(400, -2039, reason);
            case "UNEXPECTED_FIELD" -> of(400, -1106, reason);
            case "TOO_MANY_PARAMETERS", "DUPLICATE_FIELD" -> of(400, -1101, reason);
            case "BAD_ENCODING", "BAD_JSON", "BAD_NUMBER", "BAD_QUERY", "BAD_TYPE", "EMPTY_FIELD", "INVALID_CLIENT_ORDER_ID" ->
                of(400, -1100, reason);
            case "OUT_OF_RANGE" -> of(400, -1130, reason);
            case "INVALID_TIME_IN_FORCE" -> of(400, -1115, "Invalid timeInForce.");
            case "INVALID_ORDER_TYPE" -> of(400, -1116, "Invalid orderType.");
            case "INVALID_SIDE" -> of(400, -1117, "Invalid side.");
            case "BAD_TIMESTAMP" -> of(400, -1021, reason);
            case "DEADLINE_EXCEEDED" -> of(400, -1021, "Timestamp for this request is outside of the recvWindow.");
            case "BAD_TIME_UNIT" -> of(400, -1130, reason);
            case "BAD_WINDOW" -> of(400, -1131, reason);
            case "BAD_SIGNATURE" -> of(400, -1022, "Signature for this request is not valid.");
            case "BAD_KEY" -> of(401, -2014, reason);
            case "NOT_AUTHENTICATED", "ADDRESS_NOT_ALLOWED" -> of(401, -2015, "Invalid API-key, IP, or permissions for action.");
            case "UNKNOWN_ORDER" -> isQuery ? of(400, -2013, "Order does not exist.") : of(400, -2011, "Unknown order sent.");
            case "TOO_MANY_REQUESTS" -> of(429, -1003, reason);
            case "BANNED" -> of(418, -1003, reason);
            case "TOO_MANY_ORDERS" -> of(429, -1015, reason);
            case "UNKNOWN_LISTEN_KEY" -> of(400, -1125, reason);
            case "OUTCOME_UNKNOWN" -> of(503, -1007, UNKNOWN_OUTCOME);
            case "BUSY" -> of(503, -1008,
                "Server is currently overloaded with other requests. Please try again in a few minutes.");
            default -> error.status() >= 500 ? of(error.status(), -1001, "Internal error; unable to process your request. " +
                "Please try again.") : ofOrder(error);
        };
    }

    private static HttpAnswer ofOrder(final RequestError error) {
        return switch (error.code()) {
            case "INVALID_PRICE", "INVALID_STOP_PRICE", "PRICE_ABOVE_MAXIMUM", "PRICE_OFF_STEP" -> filter("PRICE_FILTER");
            case "INVALID_QUANTITY", "QUANTITY_BELOW_MINIMUM", "QUANTITY_ABOVE_MAXIMUM", "QUANTITY_OFF_STEP" ->
                filter("LOT_SIZE");
            case "NOTIONAL_BELOW_MINIMUM", "NOTIONAL_ABOVE_MAXIMUM" -> filter("NOTIONAL");
            case "PRICE_OUTSIDE_BAND" -> filter("PERCENT_PRICE");
            case "INVALID_DISPLAY_QUANTITY" -> filter("ICEBERG_PARTS");
            case "INVALID_TRAILING_DELTA" -> filter("TRAILING_DELTA");
            case "TOO_MANY_OPEN_ORDERS" -> filter("MAX_NUM_ORDERS");
            case "INSUFFICIENT_BALANCE" -> of(400, -2010, "Account has insufficient balance for requested action.");
            case "POST_ONLY_WOULD_CROSS" -> of(400, -2010, "Order would immediately match and take.");
            case "WOULD_TRIGGER_IMMEDIATELY" -> of(400, -2010, "Order would trigger immediately.");
            case "DUPLICATE_CLIENT_ORDER_ID", "ALREADY_RECEIVED" -> of(400, -2010, "Duplicate order sent.");
            case "INSTRUMENT_NOT_TRADING" -> of(400, -2010, "Market is closed.");
            case "ACCOUNT_BLOCKED", "LEVEL_TOO_LOW" -> of(400, -2010, "This action is disabled on this account.");
            case "ORDER_ALREADY_TRADED" -> of(400, -2011, OrderEndpoints.restricted().getMessage());
            case "NOT_LOWER" -> of(400, -2038, error.getMessage());
            case "UNKNOWN_ADDRESS", "ADDRESS_TOO_NEW" -> of(400, -4035, error.getMessage());
            case "BAD_ADDRESS" -> of(400, -4007, error.getMessage());
            case "UNKNOWN_NETWORK", "UNKNOWN_ASSET" -> of(400, -4018, error.getMessage());
            case "NOT_FOUND" -> of(404, -1000, error.getMessage());
            default -> of(400, -2010, error.getMessage());
        };
    }

    private static HttpAnswer filter(final String name) {
        return of(400, -1013, "Filter failure: " + name);
    }

    private static HttpAnswer of(final int status, final int code, final String text) {
        return HttpAnswer.json(status, Json.object("code", code, "msg", text));
    }
}
