package io.bourse.gateway.request;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The rejection of a request in any protocol: a stable code, a reason, and its class, numbered like the statuses of HTTP. Carries
 * no stack trace.
 */
public final class RequestError extends RuntimeException {
    /** Retry-After of 429 and 503, unless the error has its own. */
    private static final int RETRY_AFTER_SECONDS = 1;
    private static final long serialVersionUID = 1L;

    private final int status;
    private final String code;
    private final long retryAfterSeconds;
    private final transient Map<String, Object> details;

    private RequestError(
        final int status, final String code, final String reason, final long retryAfterSeconds,
        final Map<String, Object> details) {
        super(reason, null, false, false);
        this.status = status;
        this.code = code;
        this.retryAfterSeconds = retryAfterSeconds;
        this.details = details;
    }

    /** Any status. */
    public static RequestError of(final int status, final String code, final String reason) {
        return new RequestError(status, code, reason, 0, Map.of());
    }

    /** Any status, with additional fields in the answer. */
    public static RequestError of(
        final int status, final String code, final String reason, final Map<String, Object> details) {
        return new RequestError(status, code, reason, 0, details);
    }

    /** 400. */
    public static RequestError badRequest(final String code, final String reason) {
        return of(400, code, reason);
    }

    /** 401; the same for an unknown key and a wrong signature, so that nobody can find out which keys exist. */
    public static RequestError notAuthenticated() {
        return of(401, "NOT_AUTHENTICATED", "The request needs a valid signature or session.");
    }

    /** 401 for a timestamp too far from the server's time. The answer contains the server's time. */
    public static RequestError badTimestamp(final String reason, final long serverTimeMs) {
        return new RequestError(401, "BAD_TIMESTAMP", reason, 0, Map.of("server_time", serverTimeMs));
    }

    /** 403. */
    public static RequestError forbidden(final String code, final String reason) {
        return of(403, code, reason);
    }

    /** 404. */
    public static RequestError notFound(final String code, final String reason) {
        return of(404, code, reason);
    }

    /** 409. */
    public static RequestError conflict(final String code, final String reason) {
        return of(409, code, reason);
    }

    /** 429 with Retry-After. */
    public static RequestError tooMany(final String code, final String reason) {
        return tooMany(code, reason, RETRY_AFTER_SECONDS);
    }

    /** 429 with this Retry-After. */
    public static RequestError tooMany(final String code, final String reason, final long retryAfterSeconds) {
        return new RequestError(429, code, reason, Math.max(1, retryAfterSeconds), Map.of());
    }

    /** 418 with Retry-After, for clients that continue after 429. */
    public static RequestError banned(final String reason, final long retryAfterSeconds) {
        return new RequestError(418, "BANNED", reason, retryAfterSeconds, Map.of());
    }

    /** 503 with Retry-After. */
    public static RequestError unavailable(final String code, final String reason) {
        return new RequestError(503, code, reason, RETRY_AFTER_SECONDS, Map.of());
    }

    /** The same error with another field in its answer. */
    public RequestError with(final String name, final Object value) {
        final Map<String, Object> all = new LinkedHashMap<>(details);
        all.put(name, value);
        return new RequestError(status, code, getMessage(), retryAfterSeconds, all);
    }

    /** HTTP status. */
    public int status() {
        return status;
    }

    /** Stable error code, for programs. */
    public String code() {
        return code;
    }

    /** Seconds after which the client may retry; 0 if a retry would not help. */
    public long retryAfterSeconds() {
        return retryAfterSeconds;
    }

    /** Additional fields of the answer. */
    public Map<String, Object> details() {
        return details;
    }
}
