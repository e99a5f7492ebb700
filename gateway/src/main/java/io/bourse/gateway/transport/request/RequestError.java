package io.bourse.gateway.transport.request;

import java.util.LinkedHashMap;
import java.util.Map;

/** The rejection of a request in any protocol. {@link ErrorCode#error} creates one. It has no stack trace. */
public sealed class RequestError extends RuntimeException permits OrderError {
    private static final long serialVersionUID = 1L;

    private final ErrorCode code;
    private final long retryAfterSeconds;
    private final transient Map<String, Object> details;

    RequestError(final ErrorCode code, final String reason, final long retryAfterSeconds, final Map<String, Object> details) {
        super(reason, null, false, false);
        this.code = code;
        this.retryAfterSeconds = retryAfterSeconds;
        this.details = details;
    }

    /** It is the same for an unknown key and a wrong signature, so that nobody can find out which keys exist. */
    public static RequestError notAuthenticated() {
        return AccessCode.NOT_AUTHENTICATED.error("The request needs a valid signature or session.");
    }

    /** For a timestamp too far from the server's time. The response contains the server's time. */
    public static RequestError badTimestamp(final String reason, final long serverTimeMs) {
        return AccessCode.BAD_TIMESTAMP.error(reason).with(Map.of("server_time", serverTimeMs));
    }

    /** The same error with more fields in its response. */
    public RequestError with(final Map<String, Object> more) {
        final Map<String, Object> all = new LinkedHashMap<>(details);
        all.putAll(more);
        return new RequestError(code, getMessage(), retryAfterSeconds, all);
    }

    /** Stable error code, for programs. */
    public ErrorCode code() {
        return code;
    }

    /** Whether the cause is an outage that will pass, and neither the request nor a defect. */
    public boolean isUnavailable() {
        return code instanceof ServerCode && code != ServerCode.INTERNAL;
    }

    /** Seconds after which the client may retry; 0 if a retry would not help. */
    public long retryAfterSeconds() {
        return isUnavailable() || code instanceof RateCode ? Math.max(1, retryAfterSeconds) : 0;
    }

    /** Additional fields of the response. */
    public Map<String, Object> details() {
        return details;
    }
}
