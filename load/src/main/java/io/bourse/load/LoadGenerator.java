package io.bourse.load;

import org.HdrHistogram.Histogram;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Sends requests through a {@link LoadClient} on the calling thread. With a rate it is an open loop: each request has a scheduled
 * time, and its latency is measured from that time even if it is sent late. Without a rate it keeps a fixed number of
 * requests pending, which measures the maximum throughput.
 */
public final class LoadGenerator {
    /** Receives each response on the sending thread. */
    public interface Observer {
        /**
         * Called when a request is answered.
         *
         * @param dueNs      scheduled time of the request, as {@link System#nanoTime}
         * @param answeredNs arrival of the response, as {@link System#nanoTime}
         * @param isAccepted false if the request was rejected
         */
        void onResponse(long dueNs, long answeredNs, boolean isAccepted);
    }

    /** Maximum number of pending requests; a power of two. An open loop that reaches it waits. */
    static final int IN_FLIGHT_MAX = 1 << 16;

    private static final long LATENCY_NS_MAX = TimeUnit.MINUTES.toNanos(10);
    private static final long ANSWER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    /** Longest time between polls of the client, which sends heartbeats. */
    private static final long IDLE_POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int WINDOW_COUNT = 10;
    private static final int BURST = 64;
    private static final int NO_ACCOUNT = -1;

    private final LoadRequest request = new LoadRequest();
    private final LoadClient.Listener listener = this::onResponse;
    private final long[] beginNs = new long[IN_FLIGHT_MAX];
    private final int[] accounts = new int[IN_FLIGHT_MAX];
    private final boolean[] isNewOrder = new boolean[IN_FLIGHT_MAX];
    private final LoadClient client;
    private final RequestMix mix;
    private final Observer observer;
    private Histogram latencyNs = new Histogram(LATENCY_NS_MAX, 3);
    private List<Histogram> windowsNs = List.of();
    private long startNs;
    private long windowNs;
    private boolean isRequestPending;
    private long requestId;
    private long sent;
    private long answered;
    private long accepted;
    private long lastResponseNs;
    private volatile boolean isStopped;

    /** Creates a generator. The caller must close the client. */
    public LoadGenerator(final LoadClient client, final RequestMix mix) {
        this(client, mix, (dueNs, answeredNs, isAccepted) -> { });
    }

    /** Creates a generator with an observer of the responses. */
    public LoadGenerator(final LoadClient client, final RequestMix mix, final Observer observer) {
        this.client = client;
        this.mix = mix;
        this.observer = observer;
        Arrays.fill(accounts, NO_ACCOUNT);
    }

    /**
     * Sends requests at a fixed rate and waits for all answers.
     *
     * @throws LoadException if no response arrives for 30 s
     */
    public LoadResult atRate(final int perSecond, final long durationNs) {
        windowNs = durationNs / WINDOW_COUNT + 1;
        begin(WINDOW_COUNT);
        final long total = (long) (perSecond * (durationNs / 1e9));
        final double intervalNs = 1e9 / perSecond;
        while (answered < total && !isStopped) {
            int work = 0;
            final long nowNs = System.nanoTime();
            for (int i = 0; i < BURST && sent < total && sent - answered < IN_FLIGHT_MAX; i++) {
                final long intendedNs = startNs + (long) (sent * intervalNs);
                if (intendedNs > nowNs || !send(intendedNs)) {
                    break;
                }
                work++;
            }
            work += client.poll(listener);
            if (work == 0) {
                final long nextNs = sent < total ? startNs + (long) (sent * intervalNs) : Long.MAX_VALUE;
                waitForResponses(nextNs);
            }
        }
        return result(perSecond);
    }

    /**
     * Keeps a fixed number of requests pending for the given time, then waits for the remaining answers.
     *
     * @param window number of pending requests, 1 to {@value #IN_FLIGHT_MAX}
     * @throws LoadException if no response arrives for 30 s
     */
    public LoadResult withWindow(final int window, final long durationNs) {
        begin(0);
        long nowNs = startNs;
        while (nowNs - startNs < durationNs || answered < sent) {
            int work = 0;
            while (nowNs - startNs < durationNs && sent - answered < window && send(System.nanoTime())) {
                work++;
            }
            work += client.poll(listener);
            if (work == 0) {
                waitForResponses(Long.MAX_VALUE);
            }
            nowNs = System.nanoTime();
        }
        return result(0);
    }

    /** Makes {@link #atRate} return without waiting for further responses. Any thread may call it. */
    public void stop() {
        isStopped = true;
    }

    /** Keeps the session open between two measurements. To be called at least once a second. */
    public void keepAlive() {
        client.poll(listener);
    }

    private void begin(final int windowCount) {
        windowsNs = Stream.generate(() -> new Histogram(LATENCY_NS_MAX, 2)).limit(windowCount).toList();
        latencyNs = new Histogram(LATENCY_NS_MAX, 3);
        sent = 0;
        answered = 0;
        accepted = 0;
        startNs = System.nanoTime();
        lastResponseNs = startNs;
    }

    private boolean send(final long intendedNs) {
        final int slot = (int) requestId & (IN_FLIGHT_MAX - 1);
        if (accounts[slot] != NO_ACCOUNT) {
            return false;
        }
        if (!isRequestPending) {
            mix.next(request);
        }
        // If the client does not accept the request, it is sent again later.
        isRequestPending = !client.send(request, requestId);
        if (isRequestPending) {
            return false;
        }
        accounts[slot] = request.account;
        isNewOrder[slot] = request.kind == LoadRequest.Kind.NEW_ORDER;
        beginNs[slot] = intendedNs;
        requestId++;
        sent++;
        return true;
    }

    private void waitForResponses(final long nextNs) {
        final long nowNs = System.nanoTime();
        if (sent > answered && nowNs - lastResponseNs > ANSWER_TIMEOUT_NS) {
            throw new LoadException("no response to " + (sent - answered) + " requests within " +
                TimeUnit.NANOSECONDS.toSeconds(ANSWER_TIMEOUT_NS) + " s; is the exchange up?");
        }
        final long timeoutNs = nextNs == Long.MAX_VALUE ? TimeUnit.MILLISECONDS.toNanos(1) : nextNs - nowNs;
        if (sent == answered) {
            // No answer can come, and a selector would take several sleeps to be as punctual.
            LockSupport.parkNanos(Math.min(timeoutNs, IDLE_POLL_NS));
        } else if (timeoutNs > 0) {
            client.await(timeoutNs);
        }
    }

    private void onResponse(final long id, final boolean isAccepted, final long orderId) {
        final int slot = (int) id & (IN_FLIGHT_MAX - 1);
        lastResponseNs = System.nanoTime();
        final long elapsedNs = Math.clamp(lastResponseNs - beginNs[slot], 0, LATENCY_NS_MAX);
        latencyNs.recordValue(elapsedNs);
        if (!windowsNs.isEmpty()) {
            windowsNs.get((int) ((beginNs[slot] - startNs) / windowNs)).recordValue(elapsedNs);
        }
        answered++;
        accepted += isAccepted ? 1 : 0;
        observer.onResponse(beginNs[slot], lastResponseNs, isAccepted);
        if (orderId != 0 && isNewOrder[slot]) {
            mix.onResting(accounts[slot], orderId);
        }
        accounts[slot] = NO_ACCOUNT;
    }

    private LoadResult result(final int wantedRate) {
        return new LoadResult(wantedRate, sent, answered, accepted, (lastResponseNs - startNs) / 1e9, latencyNs, windowsNs);
    }
}
