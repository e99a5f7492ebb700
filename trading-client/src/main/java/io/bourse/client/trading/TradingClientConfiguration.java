package io.bourse.client.trading;

import java.util.List;
import javax.net.ssl.SSLContext;

/**
 * Configuration of a {@link TradingClient}.
 *
 * @param gateways          addresses such as {@code 127.0.0.1:9080} or {@code tls://gateway.example:9080}, at least one; tried in
 *                          turn
 * @param apiKey            API key with the scope TRADE, from {@code POST /api/v1/keys}
 * @param apiSecret         secret of that key; for an Ed25519 key, the private key as PEM text
 * @param sessionId         1 and up: identifies the session within the account. Programs that run at the same time need
 *                          different ones; an account has at most 16
 * @param nextReport        number of the first report to send: {@link TradingClient#nextReport} of the program's last run, 1
 *                          for all reports since the account was created, 0 for new reports only
 * @param heartbeatMs       500 to 30,000: a connection without messages for twice this time is closed
 * @param disconnectGraceMs 0 to 300,000: time from the loss of the connection to the cancellation of cancel-on-disconnect
 *                          orders
 * @param sslContext        decides which certificates are trusted; null for the default of the JVM. A certificate must name the
 *                          host of its address
 * @param requestTimeoutMs  0 or more: a request without a deadline of its own is rejected if it reaches the exchange later than
 *                          this after {@link TradingClient#send}. It does not apply to cancels. 0 means no default deadline
 */
public record TradingClientConfiguration(
    List<String> gateways, String apiKey, String apiSecret, int sessionId, long nextReport, int heartbeatMs,
    int disconnectGraceMs, SSLContext sslContext, int requestTimeoutMs) {
    /** Default heartbeat interval, in ms. */
    public static final int DEFAULT_HEARTBEAT_MS = 2_000;
    /** Default grace period, in ms: enough to log on at another gateway. */
    public static final int DEFAULT_DISCONNECT_GRACE_MS = 10_000;

    static final String TLS_PREFIX = "tls://";

    private static final int API_KEY_LENGTH = 22;

    /**
     * Validates the values. The gateway validates key, secret and report number.
     *
     * @throws IllegalArgumentException if a value is out of range, an address has no port, or a private key is invalid
     */
    public TradingClientConfiguration {
        gateways = List.copyOf(gateways);
        require(!gateways.isEmpty(), "gateways: name at least one, such as 127.0.0.1:9080");
        for (final String gateway : gateways) {
            require(gateway.matches(".+:\\d{1,5}"), "gateway " + gateway + ": write host:port, such as 127.0.0.1:9080");
            require(sslContext == null || gateway.startsWith(TLS_PREFIX), "gateway " + gateway + ": write tls://host:port");
        }
        require(apiKey.length() == API_KEY_LENGTH, "apiKey has " + API_KEY_LENGTH + " characters, not " + apiKey.length());
        require(!apiSecret.isEmpty(), "apiSecret is empty");
        LogonSignature.of(apiSecret, new byte[0]);
        require(sessionId >= 1, "sessionId must be at least 1, not " + sessionId);
        require(nextReport >= 0, "nextReport must be at least 0, not " + nextReport);
        require(heartbeatMs >= 500 && heartbeatMs <= 30_000, "heartbeatMs must be 500 to 30,000, not " + heartbeatMs);
        require(disconnectGraceMs >= 0 && disconnectGraceMs <= 300_000,
            "disconnectGraceMs must be 0 to 300,000, not " + disconnectGraceMs);
        require(requestTimeoutMs >= 0, "requestTimeoutMs must be at least 0, not " + requestTimeoutMs);
    }

    /** Gives requests no default deadline. */
    public TradingClientConfiguration(
        final List<String> gateways, final String apiKey, final String apiSecret, final int sessionId, final long nextReport,
        final int heartbeatMs, final int disconnectGraceMs, final SSLContext sslContext) {
        this(gateways, apiKey, apiSecret, sessionId, nextReport, heartbeatMs, disconnectGraceMs, sslContext, 0);
    }

    /** Uses {@link #DEFAULT_HEARTBEAT_MS} and {@link #DEFAULT_DISCONNECT_GRACE_MS}. */
    public TradingClientConfiguration(
        final List<String> gateways, final String apiKey, final String apiSecret, final int sessionId, final long nextReport) {
        this(gateways, apiKey, apiSecret, sessionId, nextReport, DEFAULT_HEARTBEAT_MS, DEFAULT_DISCONNECT_GRACE_MS, null);
    }

    /** Returns a copy with another {@link #requestTimeoutMs}. */
    public TradingClientConfiguration withRequestTimeoutMs(final int timeoutMs) {
        return new TradingClientConfiguration(
            gateways, apiKey, apiSecret, sessionId, nextReport, heartbeatMs, disconnectGraceMs, sslContext, timeoutMs);
    }

    /** Returns a copy with another {@link #heartbeatMs}. */
    public TradingClientConfiguration withHeartbeatMs(final int intervalMs) {
        return new TradingClientConfiguration(
            gateways, apiKey, apiSecret, sessionId, nextReport, intervalMs, disconnectGraceMs, sslContext, requestTimeoutMs);
    }

    /** Returns a copy with another {@link #disconnectGraceMs}. */
    public TradingClientConfiguration withDisconnectGraceMs(final int graceMs) {
        return new TradingClientConfiguration(
            gateways, apiKey, apiSecret, sessionId, nextReport, heartbeatMs, graceMs, sslContext, requestTimeoutMs);
    }

    /** Returns a copy with another {@link #sslContext}. */
    public TradingClientConfiguration withSslContext(final SSLContext context) {
        return new TradingClientConfiguration(
            gateways, apiKey, apiSecret, sessionId, nextReport, heartbeatMs, disconnectGraceMs, context, requestTimeoutMs);
    }

    /** Does not contain the secret. */
    @Override
    public String toString() {
        return "session " + sessionId + " of key " + apiKey + " at " + gateways;
    }

    private static void require(final boolean isTrue, final String otherwise) {
        if (!isTrue) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
