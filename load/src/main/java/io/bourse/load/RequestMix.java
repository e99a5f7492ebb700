package io.bourse.load;

/** Generates the requests of a load test. */
public interface RequestMix {
    /** Generates the next request. */
    void next(LoadRequest request);

    /** Records a new order that rests in the book, and that later requests may change. */
    default void onResting(final int account, final long orderId) {
    }
}
