package io.bourse.gateway.transport.limits;

import io.bourse.gateway.transport.request.RateCode;
import io.bourse.gateway.transport.request.RequestError;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Limits new users per hour, of one address and in total, because the engine keeps every account for ever. */
public final class SignUpLimit {
    /** The total limit, as a multiple of the limit of one address. */
    static final int ADDRESSES = 100;

    private static final long WINDOW_MS = 60 * 60_000L;

    private final Map<String, Integer> countByNetwork = new HashMap<>();
    private final int perAddressMax;
    private final LongSupplier clockMs;
    private long windowBeganMs;
    private int count;

    /**
     * @param perAddressMax new users of one address in an hour
     * @param clockMs       clock in ms
     */
    public SignUpLimit(final int perAddressMax, final LongSupplier clockMs) {
        this.perAddressMax = perAddressMax;
        this.clockMs = clockMs;
    }

    /**
     * Counts a new user.
     *
     * @throws RequestError 429 if there are too many
     */
    public synchronized void onSignUp(final String network) {
        final long nowMs = clockMs.getAsLong();
        if (nowMs - windowBeganMs >= WINDOW_MS) {
            countByNetwork.clear();
            count = 0;
            windowBeganMs = nowMs;
        }
        final int ofNetwork = countByNetwork.getOrDefault(network, 0);
        if (ofNetwork >= perAddressMax || count >= (long) perAddressMax * ADDRESSES) {
            throw RateCode.TOO_MANY_SIGN_UPS.error("Too many sign-ups from this address in the last hour.",
                TimeUnit.MILLISECONDS.toSeconds(windowBeganMs + WINDOW_MS - nowMs + 999));
        }
        countByNetwork.put(network, ofNetwork + 1);
        count++;
    }
}
