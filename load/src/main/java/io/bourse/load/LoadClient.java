package io.bourse.load;

/** A client that sends generated load over one protocol of the exchange. Not thread-safe. */
public interface LoadClient extends AutoCloseable {
    /** Receives the responses to requests. */
    interface Listener {
        /**
         * Called when a request is answered.
         *
         * @param requestId  id of the request
         * @param isAccepted false if the request was rejected
         * @param orderId    id of the order if it now rests in the book; otherwise 0
         */
        void onResponse(long requestId, boolean isAccepted, long orderId);
    }

    /**
     * Sends a request without waiting for the response.
     *
     * @param requestId 0, 1, 2 ... in the order of the calls
     * @return false if the request could not be sent now
     */
    boolean send(LoadRequest request, long requestId);

    /**
     * Passes the received answers to the listener. Does not block.
     *
     * @return number of responses or other work items processed
     */
    int poll(Listener listener);

    /** Waits for responses, at most for the given time. */
    void await(long timeoutNs);

    @Override
    void close();
}
