package io.bourse.gateway.api.binary;

/** Times at which the newest requests of a connection were sent and received. Used by one thread. */
final class RequestTimes {
    /** Requests that are remembered; older ones get their responses without times. */
    private static final int CAPACITY = 256;
    private static final int WORDS = 3;

    private final long[] words = new long[CAPACITY * WORDS];

    void put(final long request, final long sendTimeNs, final long receivedTimeNs) {
        final int index = index(request);
        words[index] = request;
        words[index + 1] = sendTimeNs;
        words[index + 2] = receivedTimeNs;
    }

    /** Time of sending as the client has stated it; 0 if it is not known. */
    long sendTimeNs(final long request) {
        return words[index(request)] == request ? words[index(request) + 1] : 0;
    }

    /** Time of receipt at the gateway, ns since the epoch; 0 if it is not known. */
    long receivedTimeNs(final long request) {
        return words[index(request)] == request ? words[index(request) + 2] : 0;
    }

    private static int index(final long request) {
        return (int) (request & CAPACITY - 1) * WORDS;
    }
}
