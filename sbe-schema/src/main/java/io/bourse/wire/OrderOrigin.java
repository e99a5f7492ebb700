package io.bourse.wire;

/** The values of the field {@code cancelOnDisconnect} in the commands for new orders. Any other one is an ordinary order. */
public final class OrderOrigin {
    /** The order of a session, which is cancelled when that ends. */
    public static final short SESSION = 1;
    /** An order without a session, whose sender retries it by sending it again. A member of 0.12 ignores this value. */
    public static final short RETRYING_CLIENT = 2;

    private OrderOrigin() {
    }
}
