package io.bourse.gateway.transport.http;

import io.bourse.gateway.transport.request.StrictJson;

/** Limits of the HTTP server. A request beyond a limit gets an error code, or its connection is closed. */
public final class HttpLimits {
    /** Longest request line in bytes; beyond it 414. */
    public static final int REQUEST_LINE_BYTES_MAX = 4 * 1024;
    /** Longest header section in bytes; beyond it 431. */
    public static final int HEADER_BYTES_MAX = 8 * 1024;
    /** Longest request body in bytes; beyond it 413. */
    public static final int BODY_BYTES_MAX = StrictJson.DATA_LENGTH_MAX;
    /** Unanswered requests of one connection; at the limit no more are read. */
    public static final int PIPELINED_REQUESTS_MAX = 16;
    /** Time from the first byte of a request to the end of its headers. */
    public static final long HEADERS_DEADLINE_MS = 5_000;
    /** Time from the first byte of a request to its last. */
    public static final long REQUEST_DEADLINE_MS = 15_000;
    /** Time without a request after which a connection is closed. */
    public static final long KEEP_ALIVE_DEADLINE_MS = 120_000;
    /** Idle timeout that clients are told. It is shorter than the real one, so that no request meets a closing connection. */
    public static final int KEEP_ALIVE_ANNOUNCED_SECONDS = 115;
    /** Time from a complete request to its response; then 503. */
    public static final long RESPONSE_DEADLINE_MS = 15_000;
    /** Time in which a client takes nothing of a response; then the connection is closed. */
    public static final int WRITE_STALL_SECONDS = 10;
    /** Time after the last response in which input is read and discarded, so that a TCP reset does not overtake the response. */
    public static final long LINGER_MS = 1_000;
    /** Time in which an idle connection may still send a request after a draining gateway has closed its port. */
    public static final long LAST_REQUEST_MS = 250;

    private HttpLimits() {
    }
}
