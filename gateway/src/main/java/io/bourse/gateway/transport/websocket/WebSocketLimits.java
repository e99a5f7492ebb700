package io.bourse.gateway.transport.websocket;

/** Limits of a WebSocket. A connection that exceeds one is closed with a reason, unless noted otherwise. */
public final class WebSocketLimits {
    /** Longest frame, and longest message of several frames, in bytes; beyond it close code 1009. */
    public static final int MESSAGE_BYTES_MAX = 64 * 1024;
    /** Frames of one message. */
    public static final int FRAGMENTS_MAX = 16;
    /** Time from the first frame of a message to its last. */
    public static final long MESSAGE_DEADLINE_MS = 5_000;
    /** Sustained frames per second, including pings. */
    public static final int FRAMES_PER_SECOND = 50;
    /** Maximum burst of frames. */
    public static final int FRAMES_BURST = 200;
    /** Subscriptions of one connection; beyond it SUBSCRIBE gets an error. */
    public static final int SUBSCRIPTIONS_MAX = 1_024;
    /** Messages that wait until the one before them is complete; beyond it no more are read. */
    public static final int MESSAGES_WAITING_MAX = 64;
    /** Interval at which the key or session of a reader of private reports is checked. */
    public static final long PRINCIPAL_CHECK_MS = 5_000;
    /** Private streams are closed after this time without the cluster. It is longer than an election. */
    static final int CUT_OFF_SECONDS = 15;
    /** Time without input after which a client is pinged; after twice this time it is closed. */
    public static final long PING_AFTER_MS = 30_000;
    /** Bytes that wait for a slow reader; beyond it close code 1008. */
    public static final int PENDING_BYTES_MAX = 1024 * 1024;
    /** Time in which a reader accepts no data; beyond it close code 1008. */
    public static final long STALL_MS = 30_000;
    /** Time after which a connection is cut that does not close by itself. */
    public static final long CLOSE_MS = 1_000;
    /** Time in which messages are still executed after a draining gateway has announced its stop. */
    public static final long LAST_MESSAGES_MS = 1_000;
    /** Bytes of updates after which an event loop flushes its readers and turns to other work. */
    public static final int BATCH_BYTES = 32 * 1024;
    /** Updates that wait for one event loop. */
    public static final int UPDATES_MAX = 16 * 1024;

    private WebSocketLimits() {
    }
}
