package io.bourse.load;

/** Writes generated requests as the HTTP messages of one API. */
public interface RestRequests {
    /** The whole HTTP message, in ASCII. */
    String message(LoadRequest request, long requestId);

    /** Whether the API limits the requests of an address even in a demo. */
    default boolean isLimitedByAddress() {
        return false;
    }

    /** The id of a new order that rests in the book, by the body of its response; otherwise 0. */
    default long restingOrderId(final String body) {
        return 0;
    }
}
