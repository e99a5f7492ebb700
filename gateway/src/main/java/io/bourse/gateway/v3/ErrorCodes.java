package io.bourse.gateway.v3;

import io.bourse.gateway.http.HttpAnswer;
import io.bourse.gateway.http.HttpErrors;
import io.bourse.gateway.request.AccessCode;
import io.bourse.gateway.request.AccountCode;
import io.bourse.gateway.request.ErrorCode;
import io.bourse.gateway.request.Json;
import io.bourse.gateway.request.RateCode;
import io.bourse.gateway.request.RequestCode;
import io.bourse.gateway.request.RequestError;
import io.bourse.gateway.request.RequestErrors;
import io.bourse.gateway.request.ServerCode;
import io.bourse.gateway.request.TradingCode;

/** Error codes and texts that published client libraries recognize. */
final class ErrorCodes {
    /** With error -1007: the exchange's time in ms after which the request is no longer executed. */
    static final String DEADLINE_HEADER = "X-Deadline";
    /** With error -2013: the exchange's time in ms at which the order was looked up. */
    static final String AS_OF_HEADER = "X-As-Of";
    static final String UNKNOWN_OUTCOME =
        "Timeout waiting for response from backend server. Send status unknown; execution status unknown.";
    private static final String DISABLED = "This action is disabled on this account.";
    private static final String DUPLICATE = "Duplicate order sent.";

    private ErrorCodes() {
    }

    /** Converts an error. Some codes differ between queries and other requests. */
    static HttpAnswer answer(final RequestError error, final boolean isQuery) {
        final HttpAnswer answer = withDetail(body(error, isQuery), DEADLINE_HEADER, error.details().get(RequestErrors.DEADLINE));
        return withDetail(answer, AS_OF_HEADER, error.details().get(RequestErrors.AS_OF));
    }

    /** The futures API has other numbers for a few errors. */
    static HttpAnswer answer(final RequestError error, final boolean isQuery, final Product product) {
        if (product == Product.SPOT) {
            return answer(error, isQuery);
        }
        return switch (error.code()) {
            case TradingCode.POST_ONLY_WOULD_CROSS ->
                of(400, -5022, "Due to the order could not be executed as maker, the Post Only order will be rejected.");
            case TradingCode.WOULD_TRIGGER_IMMEDIATELY -> of(400, -2021, "Order would immediately trigger.");
            case TradingCode.NOTIONAL_BELOW_MINIMUM -> of(400, -4164, error.getMessage());
            case TradingCode.DUPLICATE_CLIENT_ORDER_ID -> of(400, -4116, "ClientOrderId is duplicated.");
            default -> answer(error, isQuery);
        };
    }

    private static HttpAnswer withDetail(final HttpAnswer answer, final String header, final Object value) {
        return value == null ? answer : answer.with(header, value.toString());
    }

    private static HttpAnswer body(final RequestError error, final boolean isQuery) {
        final String reason = error.getMessage();
        return switch (error.code()) {
            case final TradingCode code -> body(code, reason, isQuery);
            case final RequestCode code -> body(code, reason);
            case final AccessCode code -> body(code, reason);
            case final AccountCode code -> body(code, reason);
            case final RateCode code -> body(code, reason);
            case final ServerCode code -> body(code);
        };
    }

    private static HttpAnswer body(final TradingCode code, final String reason, final boolean isQuery) {
        return switch (code) {
            case INVALID_DISPLAY_QUANTITY -> filter("ICEBERG_PARTS");
            case INVALID_QUANTITY, QUANTITY_ABOVE_MAXIMUM, QUANTITY_BELOW_MINIMUM, QUANTITY_OFF_STEP -> filter("LOT_SIZE");
            case TOO_MANY_OPEN_ORDERS -> filter("MAX_NUM_ORDERS");
            case NOTIONAL_ABOVE_MAXIMUM, NOTIONAL_BELOW_MINIMUM -> filter("NOTIONAL");
            case PRICE_OUTSIDE_BAND -> filter("PERCENT_PRICE");
            case INVALID_PRICE, INVALID_STOP_PRICE, PRICE_ABOVE_MAXIMUM, PRICE_OFF_STEP -> filter("PRICE_FILTER");
            case INVALID_TRAILING_DELTA -> filter("TRAILING_DELTA");
            case UNKNOWN_ORDER -> isQuery ? of(400, -2013, "Order does not exist.") : of(400, -2011, "Unknown order sent.");
            case DEADLINE_EXCEEDED -> of(400, -1021, "Timestamp for this request is outside of the recvWindow.");
            case INVALID_CLIENT_ORDER_ID -> of(400, -1100, reason);
            case INVALID_TIME_IN_FORCE -> of(400, -1115, "Invalid timeInForce.");
            case INVALID_ORDER_TYPE -> of(400, -1116, "Invalid orderType.");
            case INVALID_SIDE -> of(400, -1117, "Invalid side.");
            case UNKNOWN_SYMBOL -> of(400, -1121, "Invalid symbol.");
            case OTHER_STATUS -> of(400, -1220, reason);
            case INSUFFICIENT_BALANCE -> of(400, -2010, "Account has insufficient balance for requested action.");
            case INSTRUMENT_NOT_TRADING -> of(400, -2010, "Market is closed.");
            case POST_ONLY_WOULD_CROSS -> of(400, -2010, "Order would immediately match and take.");
            case WOULD_TRIGGER_IMMEDIATELY -> of(400, -2010, "Order would trigger immediately.");
            case ACCOUNT_BLOCKED -> of(400, -2010, DISABLED);
            case DUPLICATE_CLIENT_ORDER_ID -> of(400, -2010, DUPLICATE);
            case ORDER_ALREADY_TRADED -> of(400, -2011, OrderEndpoints.restricted().getMessage());
            case ORDER_ARCHIVED -> of(400, -2026, reason);
            case NOT_LOWER -> of(400, -2038, reason);
            case OTHER_CLIENT_ORDER_ID -> of(400, -2039, reason);
            case UNKNOWN_ASSET -> of(400, -4018, reason);
            case INSUFFICIENT_MARGIN -> of(400, -2019, "Margin is insufficient.");
            case REDUCE_ONLY_REJECTED -> of(400, -2022, "ReduceOnly Order is rejected.");
            case IN_LIQUIDATION -> of(400, -2023, "User in liquidation mode now.");
            case POSITION_ABOVE_BRACKET -> of(400, -2027, "Exceeded the maximum allowable position at current leverage.");
            case INVALID_LEVERAGE -> of(400, -4028, reason);
            case POSITION_NOT_EMPTY -> of(400, -4048, reason);
            case NO_ISOLATED_POSITION -> of(400, -4049, reason);
            case INVALID_ORDER_FLAGS, NOT_ALLOWED_ON_PERPETUAL -> of(400, -1106, reason);
            case FUND_IN_DEFICIT, INVALID_BRACKETS, INVALID_PRICE_TIME, MARK_CLAMP_TOO_WIDE, STALE_INDEX, TOO_MANY_POSITIONS ->
                of(400, -2010, reason);
            case ALREADY_EXECUTED, DUPLICATE_SYMBOL, IDEMPOTENCY_MISMATCH, INVALID_AMOUNT, INVALID_CANCEL, INVALID_DEFINITION,
                INVALID_EXPIRY, INVALID_MINIMUM_QUANTITY, INVALID_MODE, INVALID_ORDER_LIST, INVALID_PRICING, INVALID_REPLACE,
                INVALID_SELF_TRADE_PREVENTION, INVALID_SETTING, INVALID_STATE, INVALID_TIMEOUT, LIMIT_REACHED, MALFORMED,
                MAYBE_ENTERED, NOT_ALLOWED_IN_AUCTION, NOT_AUTHORISED, NOT_EXECUTED, NO_REFERENCE_PRICE,
                OPEN_NOTIONAL_ABOVE_LIMIT, ORDER_NOT_AMENDABLE, OVERFLOW, QUOTE_CROSSED, QUOTE_SET_DISABLED, SBE_UNKNOWN,
                SESSION_BLOCKED, UNFUNDED_REBATE, UNKNOWN_ACCOUNT, UNKNOWN_INSTRUMENT, UNKNOWN_SESSION, UNKNOWN_WITHDRAWAL,
                WRONG_EXCHANGE_KIND -> of(400, -2010, reason);
        };
    }

    private static HttpAnswer body(final RequestCode code, final String reason) {
        return switch (code) {
            case BAD_SIGNATURE -> of(400, -1022, "Signature for this request is not valid.");
            case BAD_ENCODING, BAD_JSON, BAD_NUMBER, BAD_QUERY, BAD_TYPE, EMPTY_FIELD -> of(400, -1100, reason);
            case DUPLICATE_FIELD, TOO_MANY_PARAMETERS -> of(400, -1101, reason);
            case MISSING_FIELD -> of(400, -1102, reason);
            case UNKNOWN_FIELD -> of(400, -1104, reason);
            case UNEXPECTED_FIELD -> of(400, -1106, reason);
            case UNKNOWN_INTERVAL -> of(400, -1120, "Invalid interval.");
            case BAD_TIME_UNIT, OUT_OF_RANGE -> of(400, -1130, reason);
            case BAD_WINDOW -> of(400, -1131, reason);
            case ALREADY_SUBSCRIBED -> of(400, -2035, reason);
            case NOT_FOUND -> of(404, -1000, reason);
            case ENCODING_NOT_IMPLEMENTED, VERSION_NOT_SUPPORTED -> internal(code);
            case ARCHIVED, BAD_DATA, BAD_FORWARDED_FOR, BAD_FRAMING, BAD_HOST, BAD_PERIOD, BAD_PROXY_HEADER, BAD_REQUEST,
                BAD_TARGET, BAD_UPGRADE, BODY_TOO_LARGE, DUPLICATE_HEADER, EXPECTATION_FAILED, FIELD_TOO_LONG, HEADERS_TOO_LONG,
                INVALID_LOGON, INVALID_STATE, INVALID_STATUS, METHOD_NOT_ALLOWED, REPORTS_GONE, TARGET_TOO_LONG,
                TOO_MANY_SUBSCRIPTIONS, UNEXPECTED_BODY, UNKNOWN_LIMIT, UNKNOWN_METHOD, UNKNOWN_STREAM, UNKNOWN_SUBSCRIPTION,
                UNSUPPORTED_ENCODING, UNSUPPORTED_MEDIA_TYPE, UPGRADE_REQUIRED -> of(400, -2010, reason);
        };
    }

    private static HttpAnswer body(final AccessCode code, final String reason) {
        return switch (code) {
            case BAD_TIMESTAMP -> of(400, -1021, reason);
            case UNKNOWN_LISTEN_KEY -> of(400, -1125, reason);
            case LEVEL_TOO_LOW -> of(400, -2010, DISABLED);
            case ALREADY_RECEIVED -> of(400, -2010, DUPLICATE);
            case BAD_KEY -> of(401, -2014, reason);
            case ADDRESS_NOT_ALLOWED, NOT_AUTHENTICATED -> of(401, -2015, "Invalid API-key, IP, or permissions for action.");
            case CHALLENGE_EXPIRED, CODE_NEEDED, DEMO_BEHIND_PROXY, FOREIGN_ORIGIN, FRESH_LOGIN_NEEDED, OPERATOR_ONLY,
                PASSKEY_COPIED, PASSKEY_NEEDED, SCOPE_MISSING, WALLET_ONLY, WRONG_CODE, WRONG_PASSKEY, WRONG_RECOVERY_CODE ->
                of(400, -2010, reason);
        };
    }

    private static HttpAnswer body(final AccountCode code, final String reason) {
        return switch (code) {
            case ACCOUNT_BLOCKED -> of(400, -2010, DISABLED);
            case BAD_ADDRESS -> of(400, -4007, reason);
            case UNKNOWN_NETWORK -> of(400, -4018, reason);
            case ADDRESS_TOO_NEW, UNKNOWN_ADDRESS -> of(400, -4035, reason);
            case APPROVAL_NEEDED, BAD_DIRECTION, BAD_FILE, BAD_IDEMPOTENCY_KEY, BAD_MAIL_ADDRESS, BAD_MEMO, BAD_NAME,
                BAD_PASSWORD, BAD_PUBLIC_KEY, BAD_REASON, BAD_USERNAME, CODE_NEEDED, COMMON_PASSWORD, DAILY_LIMIT,
                INVALID_OUTCOME, MAIL_OFF, NOT_CANCELLABLE, NOT_ERASABLE, NO_ADDRESS, NO_APPROVAL_NEEDED, NO_BANK,
                NO_MAIL_ADDRESS, NO_RESERVES, NO_USERNAME, OTHER_TRANSACTION, PASSKEY_KNOWN, PASSWORD_NEEDED, TOO_MANY_ADDRESSES,
                TOO_MANY_KEYS, TOO_MANY_PASSKEYS, UNKNOWN_KEY, UNKNOWN_LEVEL, UNKNOWN_PASSKEY, UNKNOWN_PROPOSAL, UNKNOWN_SCOPE,
                UNKNOWN_SESSION, UNKNOWN_SUB_ACCOUNT, UNKNOWN_USER, USERNAME_TAKEN, WRONG_CODE -> of(400, -2010, reason);
        };
    }

    private static HttpAnswer body(final RateCode code, final String reason) {
        return switch (code) {
            case BANNED -> of(418, -1003, reason);
            case TOO_MANY_REQUESTS -> of(429, -1003, reason);
            case TOO_MANY_ORDERS -> of(429, -1015, reason);
            case TOO_MANY_LOGINS, TOO_MANY_MAILS, TOO_MANY_SIGN_UPS, TOO_MANY_TRANSFERS -> of(400, -2010, reason);
        };
    }

    private static HttpAnswer body(final ServerCode code) {
        return switch (code) {
            case OUTCOME_UNKNOWN -> of(503, -1007, UNKNOWN_OUTCOME);
            case BUSY -> of(503, -1008, "Server is currently overloaded with other requests. Please try again in a few minutes.");
            case DATABASE_UNAVAILABLE, INTERNAL, MARKET_DATA_UNAVAILABLE, NOT_READY, NO_FREE_ADDRESS, NO_LEADER,
                RESERVES_UNAVAILABLE, STALE, STARTING, STOPPING, STORAGE_LOW, UNHEALTHY, WRONG_EXCHANGE_KIND -> internal(code);
        };
    }

    private static HttpAnswer internal(final ErrorCode code) {
        return of(HttpErrors.status(code), -1001, "Internal error; unable to process your request. Please try again.");
    }

    private static HttpAnswer filter(final String name) {
        return of(400, -1013, "Filter failure: " + name);
    }

    static HttpAnswer of(final int status, final int code, final String text) {
        return HttpAnswer.json(status, Json.object("code", code, "msg", text));
    }
}
