package io.bourse.gateway.transport.limits;

import io.bourse.gateway.transport.request.RateCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.ServerCode;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the request weight of each client address per minute. An address that continues after refusals is banned for a
 * while. Cancels, probes and requests of operators are counted separately, so that they pass when the rest is refused.
 */
public final class RequestWeights {
    /** Maximum weight of one address in a minute at {@code /api/v3}. */
    public static final int WEIGHT_MAX = 6_000;
    /** Requests in a minute that are refused with 429; after that the address is banned. */
    static final int REFUSALS_MAX = 1_000;
    /** Duration of a ban. */
    static final long BAN_MS = 2 * 60_000;
    /** Maximum number of addresses in a minute; further ones are refused until the next. */
    static final int NETWORKS_MAX = 100_000;

    private static final long MINUTE_MS = 60_000;

    private final Map<String, Use> useByNetwork = new HashMap<>();
    private final Map<String, Long> banEndMsByNetwork = new HashMap<>();
    private final LongSupplier clockMs;
    private final int weightMax;
    private long minute;

    /** Creates a limit of weight per address and minute, with a clock in ms. */
    public RequestWeights(final int weightMax, final LongSupplier clockMs) {
        this.weightMax = weightMax;
        this.clockMs = clockMs;
    }

    /**
     * Adds a request and returns the weight that the address has used.
     *
     * @throws RequestError 429 if the limit is exceeded, 418 if the address is banned
     */
    public synchronized long use(final Work work, final String client, final int weight) {
        final String network = work == Work.CANCEL || work == Work.OPERATOR || work == Work.PROBE ? work + " " + client : client;
        final long nowMs = clockMs.getAsLong();
        if (nowMs / MINUTE_MS != minute) {
            minute = nowMs / MINUTE_MS;
            useByNetwork.clear();
            banEndMsByNetwork.values().removeIf(endMs -> endMs <= nowMs);
        }
        final long banEndMs = banEndMsByNetwork.getOrDefault(network, 0L);
        if (banEndMs > nowMs) {
            throw banned(banEndMs, nowMs);
        }
        if (useByNetwork.size() >= NETWORKS_MAX && !useByNetwork.containsKey(network)) {
            throw ServerCode.BUSY.error("The gateway is busy; nothing was done.");
        }
        final Use use = useByNetwork.computeIfAbsent(network, key -> new Use());
        if (use.weight + weight > weightMax) {
            use.refusals++;
            if (use.refusals > REFUSALS_MAX) {
                banEndMsByNetwork.put(network, nowMs + BAN_MS);
                throw banned(nowMs + BAN_MS, nowMs);
            }
            throw RateCode.TOO_MANY_REQUESTS.error("Too much request weight used; current limit is " + weightMax +
                " request weight per 1 MINUTE. Please use WebSocket Streams for live updates to avoid polling the API.",
                TimeUnit.MILLISECONDS.toSeconds(MINUTE_MS - nowMs % MINUTE_MS) + 1);
        }
        use.weight += weight;
        return use.weight;
    }

    private static RequestError banned(final long endMs, final long nowMs) {
        return RateCode.BANNED.error("Way too much request weight used; IP banned until " + endMs +
            ". Please use WebSocket Streams for live updates to avoid bans.",
            TimeUnit.MILLISECONDS.toSeconds(endMs - nowMs) + 1);
    }

    private static final class Use {
        private long weight;
        private int refusals;
    }
}
