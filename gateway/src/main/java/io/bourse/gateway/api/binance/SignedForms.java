package io.bourse.gateway.api.binance;

import io.bourse.client.cluster.RequestDeadline;
import io.bourse.gateway.business.users.Users.Scope;
import io.bourse.gateway.transport.http.RawRequest;
import io.bourse.gateway.transport.identity.Authenticator;
import io.bourse.gateway.transport.identity.Principal;
import io.bourse.gateway.transport.identity.Replays.Policy;
import io.bourse.gateway.transport.request.AccessCode;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Authenticates signed forms. The signature covers query and body as sent, without the signature itself. */
final class SignedForms {
    private static final long WINDOW_MS = 5_000;
    private static final long WINDOW_MS_MAX = 60_000;
    private static final long AHEAD_MS_MAX = 1_000;
    private static final Pattern API_KEY = Pattern.compile("[A-Za-z0-9_-]{1,128}");

    private final Authenticator authenticator;
    private final LongSupplier clockMs;

    SignedForms(final Authenticator authenticator, final LongSupplier clockMs) {
        this.authenticator = authenticator;
        this.clockMs = clockMs;
    }

    /**
     * Authenticates a form.
     *
     * @param payload signed bytes
     * @param address of the client
     */
    Principal authenticate(
        final String apiKey, final Form form, final byte[] payload, final Policy policy, final String address,
        final Scope scope) {
        checked(apiKey);
        checkTimestamp(form);
        final Principal principal =
            authenticator.signedForm(apiKey, form.required("signature"), payload, form.timeMs("timestamp", 0), policy, address);
        return checked(principal, scope);
    }

    /** Checks the format of an API key. */
    static String checked(final String apiKey) {
        if (apiKey == null || !API_KEY.matcher(apiKey).matches()) {
            throw AccessCode.BAD_KEY.error("API-key format invalid.");
        }
        return apiKey;
    }

    /** Checks that a key may be used for this. Operators are refused: they have no orders and balances. */
    static Principal checked(final Principal principal, final Scope scope) {
        if (!principal.scopes().contains(scope) || principal.isOperator()) {
            throw RequestError.notAuthenticated();
        }
        return principal;
    }

    /** The signed content of a request: query and body as sent, without the signature itself. */
    static byte[] payload(final RawRequest request) {
        return (unsigned(request.query()) + unsigned(new String(request.body(), StandardCharsets.ISO_8859_1)))
            .getBytes(StandardCharsets.ISO_8859_1);
    }

    /**
     * Makes the members reject the commands of this request after {@code timestamp + recvWindow}, unless they are cancels. A
     * message on a connection that has logged on may have no timestamp; it then has only the gateway's timeout.
     */
    static void limitToWindow(final Form form) {
        if (form.text("timestamp") != null) {
            RequestDeadline.current().limit(TimeUnit.MILLISECONDS.toNanos(form.timeMs("timestamp", 0) + windowMs(form)));
        }
    }

    private static long windowMs(final Form form) {
        final long windowMs = form.durationMs("recvWindow", WINDOW_MS);
        if (windowMs > WINDOW_MS_MAX) {
            throw RequestCode.BAD_WINDOW.error("'recvWindow' must be less than " + WINDOW_MS_MAX + ".");
        }
        return windowMs;
    }

    private void checkTimestamp(final Form form) {
        form.required("timestamp");
        final long aheadMs = form.timeMs("timestamp", 0) - clockMs.getAsLong();
        final long windowMs = windowMs(form);
        if (aheadMs >= AHEAD_MS_MAX) {
            throw RequestError.badTimestamp(
                "Timestamp for this request was " + AHEAD_MS_MAX + "ms ahead of the server's time.", clockMs.getAsLong());
        }
        if (-aheadMs > windowMs) {
            throw RequestError.badTimestamp("Timestamp for this request is outside of the recvWindow.", clockMs.getAsLong());
        }
    }

    private static String unsigned(final String form) {
        return Arrays.stream(form.split("&")).filter(pair -> !pair.startsWith("signature=")).collect(Collectors.joining("&"));
    }
}
