package io.bourse.gateway.http;

import io.bourse.gateway.request.AccessCode;
import io.bourse.gateway.request.AccountCode;
import io.bourse.gateway.request.ErrorCode;
import io.bourse.gateway.request.RateCode;
import io.bourse.gateway.request.RequestCode;
import io.bourse.gateway.request.RequestError;
import io.bourse.gateway.request.ServerCode;
import io.bourse.gateway.request.TradingCode;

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
        return switch (code) {
            case final TradingCode trading -> status(trading);
            case final RequestCode request -> status(request);
            case final AccessCode access -> status(access);
            case final AccountCode account -> status(account);
            case final RateCode rate -> rate == RateCode.BANNED ? 418 : 429;
            case final ServerCode server -> server == ServerCode.INTERNAL ? 500 : 503;
        };
    }

    private static int status(final TradingCode code) {
        return switch (code) {
            case INVALID_AMOUNT, INVALID_CANCEL, INVALID_CLIENT_ORDER_ID, INVALID_DEFINITION, INVALID_DISPLAY_QUANTITY,
                INVALID_EXPIRY, INVALID_MINIMUM_QUANTITY, INVALID_MODE, INVALID_ORDER_LIST, INVALID_ORDER_TYPE, INVALID_PRICE,
                INVALID_PRICING, INVALID_QUANTITY, INVALID_REPLACE, INVALID_SELF_TRADE_PREVENTION, INVALID_SETTING, INVALID_SIDE,
                INVALID_STOP_PRICE, INVALID_TIMEOUT, INVALID_TIME_IN_FORCE, INVALID_TRAILING_DELTA, MALFORMED,
                NOTIONAL_ABOVE_MAXIMUM, NOTIONAL_BELOW_MINIMUM, OTHER_CLIENT_ORDER_ID, OTHER_STATUS, OVERFLOW,
                PRICE_ABOVE_MAXIMUM, PRICE_OFF_STEP, QUANTITY_ABOVE_MAXIMUM, QUANTITY_BELOW_MINIMUM, QUANTITY_OFF_STEP,
                QUOTE_CROSSED, SBE_UNKNOWN, UNFUNDED_REBATE, UNKNOWN_ASSET, UNKNOWN_INSTRUMENT, UNKNOWN_SESSION, UNKNOWN_SYMBOL ->
                400;
            case ACCOUNT_BLOCKED, NOT_AUTHORISED, SESSION_BLOCKED, UNKNOWN_ACCOUNT -> 403;
            case INVALID_BRACKETS, INVALID_LEVERAGE, INVALID_ORDER_FLAGS, INVALID_PRICE_TIME, MARK_CLAMP_TOO_WIDE,
                NOT_ALLOWED_ON_PERPETUAL -> 400;
            case FUND_IN_DEFICIT, INSUFFICIENT_MARGIN, IN_LIQUIDATION, NO_ISOLATED_POSITION, POSITION_ABOVE_BRACKET,
                POSITION_NOT_EMPTY, REDUCE_ONLY_REJECTED, STALE_INDEX, TOO_MANY_POSITIONS -> 409;
            case UNKNOWN_ORDER, UNKNOWN_WITHDRAWAL -> 404;
            case ORDER_ARCHIVED -> 410;
            case ALREADY_EXECUTED, DEADLINE_EXCEEDED, DUPLICATE_CLIENT_ORDER_ID, DUPLICATE_SYMBOL, IDEMPOTENCY_MISMATCH,
                INSTRUMENT_NOT_TRADING, INVALID_STATE, MAYBE_ENTERED, NOT_ALLOWED_IN_AUCTION, NOT_EXECUTED, NOT_LOWER,
                ORDER_ALREADY_TRADED, ORDER_NOT_AMENDABLE, QUOTE_SET_DISABLED, WRONG_EXCHANGE_KIND -> 409;
            case INSUFFICIENT_BALANCE, LIMIT_REACHED, NO_REFERENCE_PRICE, OPEN_NOTIONAL_ABOVE_LIMIT, POST_ONLY_WOULD_CROSS,
                PRICE_OUTSIDE_BAND, TOO_MANY_OPEN_ORDERS, WOULD_TRIGGER_IMMEDIATELY -> 422;
        };
    }

    private static int status(final RequestCode code) {
        return switch (code) {
            case ALREADY_SUBSCRIBED, BAD_DATA, BAD_ENCODING, BAD_FORWARDED_FOR, BAD_FRAMING, BAD_HOST, BAD_JSON, BAD_NUMBER,
                BAD_PERIOD, BAD_PROXY_HEADER, BAD_QUERY, BAD_REQUEST, BAD_SIGNATURE, BAD_TARGET, BAD_TIME_UNIT, BAD_TYPE,
                BAD_UPGRADE, BAD_WINDOW, DUPLICATE_FIELD, DUPLICATE_HEADER, EMPTY_FIELD, FIELD_TOO_LONG, INVALID_LOGON,
                INVALID_STATE, INVALID_STATUS, MISSING_FIELD, OUT_OF_RANGE, TOO_MANY_PARAMETERS, TOO_MANY_SUBSCRIPTIONS,
                UNEXPECTED_BODY, UNEXPECTED_FIELD, UNKNOWN_FIELD, UNKNOWN_INTERVAL, UNKNOWN_METHOD, UNKNOWN_STREAM -> 400;
            case NOT_FOUND, UNKNOWN_LIMIT, UNKNOWN_SUBSCRIPTION -> 404;
            case METHOD_NOT_ALLOWED -> 405;
            case ARCHIVED -> 409;
            case REPORTS_GONE -> 410;
            case BODY_TOO_LARGE -> 413;
            case TARGET_TOO_LONG -> 414;
            case UNSUPPORTED_ENCODING, UNSUPPORTED_MEDIA_TYPE -> 415;
            case EXPECTATION_FAILED -> 417;
            case UPGRADE_REQUIRED -> 426;
            case HEADERS_TOO_LONG -> 431;
            case ENCODING_NOT_IMPLEMENTED -> 501;
            case VERSION_NOT_SUPPORTED -> 505;
        };
    }

    private static int status(final AccessCode code) {
        return switch (code) {
            case BAD_KEY, BAD_TIMESTAMP, CHALLENGE_EXPIRED, CODE_NEEDED, NOT_AUTHENTICATED, PASSKEY_COPIED, PASSKEY_NEEDED,
                UNKNOWN_LISTEN_KEY, WRONG_CODE, WRONG_PASSKEY, WRONG_RECOVERY_CODE -> 401;
            case ADDRESS_NOT_ALLOWED, DEMO_BEHIND_PROXY, FOREIGN_ORIGIN, FRESH_LOGIN_NEEDED, LEVEL_TOO_LOW, OPERATOR_ONLY,
                SCOPE_MISSING, WALLET_ONLY -> 403;
            case ALREADY_RECEIVED -> 409;
        };
    }

    private static int status(final AccountCode code) {
        return switch (code) {
            case BAD_ADDRESS, BAD_DIRECTION, BAD_FILE, BAD_IDEMPOTENCY_KEY, BAD_MAIL_ADDRESS, BAD_MEMO, BAD_NAME, BAD_PASSWORD,
                BAD_PUBLIC_KEY, BAD_REASON, BAD_USERNAME, CODE_NEEDED, COMMON_PASSWORD, INVALID_OUTCOME, PASSWORD_NEEDED,
                UNKNOWN_SCOPE, WRONG_CODE -> 400;
            case NO_BANK, NO_MAIL_ADDRESS, NO_RESERVES, UNKNOWN_ADDRESS, UNKNOWN_KEY, UNKNOWN_LEVEL, UNKNOWN_NETWORK,
                UNKNOWN_PASSKEY, UNKNOWN_PROPOSAL, UNKNOWN_SESSION, UNKNOWN_SUB_ACCOUNT, UNKNOWN_USER -> 404;
            case ACCOUNT_BLOCKED, ADDRESS_TOO_NEW, APPROVAL_NEEDED, MAIL_OFF, NOT_CANCELLABLE, NOT_ERASABLE, NO_ADDRESS,
                NO_APPROVAL_NEEDED, NO_USERNAME, OTHER_TRANSACTION, PASSKEY_KNOWN, TOO_MANY_ADDRESSES, TOO_MANY_KEYS,
                TOO_MANY_PASSKEYS, USERNAME_TAKEN -> 409;
            case DAILY_LIMIT -> 422;
        };
    }
}
