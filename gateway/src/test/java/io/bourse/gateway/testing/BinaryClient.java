package io.bourse.gateway.testing;

import io.bourse.client.rest.RestClient;
import io.bourse.trading.LogonEncoder;
import io.bourse.trading.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A minimal binary protocol client with one socket, which handles one message at a time. */
public final class BinaryClient implements AutoCloseable {
    private static final int TIMEOUT_MS = 20_000;
    private static final int RECEIVE_BUFFER = 16 * 1024;
    private static final int HEADER = 10;
    private static final int SCHEMA_ID = 510;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[2048]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final Socket socket;
    private final DataInputStream in;
    private long lastReport;

    /** A decoded message with the field names of the schema. */
    public record Message(String name, Map<String, String> fields) {
        public long number(final String field) {
            return Long.parseLong(fields.get(field));
        }

        public String text(final String field) {
            return fields.get(field);
        }
    }

    public BinaryClient(final int port) throws IOException {
        this(port, null);
    }

    /** Connects to the loopback address from any address of this machine; null for the usual one. */
    public BinaryClient(final int port, final InetAddress from) throws IOException {
        socket = new Socket();
        if (from != null) {
            socket.bind(new InetSocketAddress(from, 0));
        }
        // A small buffer lets the gateway detect a slow reader quickly.
        socket.setReceiveBufferSize(RECEIVE_BUFFER);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        socket.setSoTimeout(TIMEOUT_MS);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(socket.getInputStream());
    }

    /** Logs on with the key of a user. */
    public BinaryClient logOn(final RestClient user, final int sessionId, final long nextReport) throws Exception {
        return logOn(user, sessionId, nextReport, logon -> { });
    }

    public BinaryClient logOn(
        final RestClient user, final int sessionId, final long nextReport, final Consumer<LogonEncoder> change)
        throws Exception {
        final LogonEncoder logon = new LogonEncoder().wrapAndApplyHeader(buffer, 2, header);
        logon.apiKey(user.apiKey()).sessionId(sessionId).timestampNs(System.currentTimeMillis() * 1_000_000L)
            .nextReport(nextReport).heartbeatMs(5_000).disconnectGraceMs(0);
        change.accept(logon);
        final byte[] signed = new byte[LogonEncoder.signatureEncodingOffset()];
        buffer.getBytes(HEADER, signed);
        final Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(user.apiSecret().getBytes(StandardCharsets.US_ASCII), "HmacSHA256"));
        buffer.putBytes(HEADER + signed.length, mac.doFinal(signed));
        flush(LogonEncoder.BLOCK_LENGTH);
        lastReport = Math.max(0, nextReport - 1);
        return this;
    }

    /** Sends a message: the fields that {@code fill} writes, all others 0. */
    public <T> void send(final T encoder, final Consumer<T> fill) throws Exception {
        buffer.setMemory(0, buffer.capacity(), (byte) 0);
        encoder.getClass().getMethod("wrapAndApplyHeader", MutableDirectBuffer.class, int.class, MessageHeaderEncoder.class)
            .invoke(encoder, buffer, 2, header);
        fill.accept(encoder);
        flush((int) encoder.getClass().getMethod("encodedLength").invoke(encoder));
    }

    private void flush(final int blockLength) throws IOException {
        buffer.putShort(0, (short) (8 + blockLength), ByteOrder.LITTLE_ENDIAN);
        socket.getOutputStream().write(buffer.byteArray(), 0, HEADER + blockLength);
    }

    public void sendBytes(final byte... bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    /** Returns the next message other than a heartbeat, or empty if the connection is closed. Fails on a report gap. */
    public Optional<Message> read() throws Exception {
        while (true) {
            final byte[] frame;
            try {
                final byte[] length = new byte[2];
                in.readFully(length);
                frame = new byte[(length[0] & 0xFF) + ((length[1] & 0xFF) << 8)];
                in.readFully(frame);
            } catch (final EOFException | SocketException closed) {
                return Optional.empty();
            }
            final Message message = decode(frame);
            if (message.fields.containsKey("report")) {
                final long report = message.number("report");
                if (lastReport != 0 && report != lastReport + 1) {
                    throw new AssertionError("report " + report + " after " + lastReport);
                }
                lastReport = report;
            }
            if (!"Heartbeat".equals(message.name)) {
                return Optional.of(message);
            }
        }
    }

    /** Skips to the next message with this name. */
    public Message await(final String name) throws Exception {
        return await(message -> message.name.equals(name), name);
    }

    public Message await(final Predicate<Message> wanted, final String what) throws Exception {
        final StringBuilder others = new StringBuilder();
        while (true) {
            final Message message = read().orElseThrow(() -> new AssertionError("closed before " + what + "; came " + others));
            if (wanted.test(message)) {
                return message;
            }
            others.append(message).append('\n');
        }
    }

    /** Expects the next report to follow {@code report}. Used for retransmissions. */
    public void expectAfter(final long report) {
        lastReport = report;
    }

    /** Checks fields of a message, given as {@code name=value name=value}. */
    public static void assertFields(final String expected, final Message message) {
        for (final String pair : expected.split(" ")) {
            final String[] field = pair.split("=");
            assertEquals(field[1], message.text(field[0]), field[0] + " of " + message);
        }
    }

    /** Number of the newest report read. */
    public long lastReport() {
        return lastReport;
    }

    /** Drops the connection without a Logout. */
    @Override
    public void close() throws IOException {
        if (!socket.isClosed()) {
            socket.setSoLinger(true, 0);
            socket.close();
        }
    }

    private static Message decode(final byte[] frame) throws Exception {
        final UnsafeBuffer buffer = new UnsafeBuffer(frame);
        final int templateId = buffer.getShort(2, ByteOrder.LITTLE_ENDIAN);
        if (buffer.getShort(4, ByteOrder.LITTLE_ENDIAN) != SCHEMA_ID) {
            throw new AssertionError("schema: " + Arrays.toString(frame));
        }
        final Object decoder = Class.forName("io.bourse.trading." + name(templateId) + "Decoder")
            .getDeclaredConstructor().newInstance();
        decoder.getClass().getMethod("wrap", org.agrona.DirectBuffer.class, int.class, int.class, int.class)
            .invoke(decoder, buffer, 8, (int) buffer.getShort(0, ByteOrder.LITTLE_ENDIAN), MessageHeaderEncoder.SCHEMA_VERSION);
        final String text = decoder.toString();
        final Map<String, String> fields = new HashMap<>();
        for (final String field : text.substring(text.indexOf("):") + 2).split("\\|")) {
            final int equals = field.indexOf('=');
            fields.put(field.substring(0, equals), field.substring(equals + 1));
        }
        return new Message(name(templateId), fields);
    }

    private static String name(final int templateId) {
        return switch (templateId) {
            case 2 -> "LogonAck";
            case 3 -> "LogonReject";
            case 4 -> "Heartbeat";
            case 5 -> "Logout";
            case 6 -> "MoveRequest";
            case 110 -> "OrderAccepted";
            case 111 -> "Fill";
            case 112 -> "OrderAmended";
            case 113 -> "OrderTriggered";
            case 114 -> "OrderClosed";
            case 115 -> "MatchPrevented";
            case 116 -> "RequestDone";
            case 117 -> "QuoteRejected";
            case 120 -> "RequestRefused";
            case 121 -> "OpenOrder";
            case 122 -> "Balance";
            case 123 -> "Instrument";
            case 124 -> "InstrumentStatus";
            case 125 -> "QueryDone";
            case 126 -> "InstrumentRules";
            case 130 -> "BookBegin";
            case 131 -> "BookLevel";
            case 132 -> "BookChange";
            case 133 -> "PublicTrade";
            case 134 -> "BookOrder";
            case 135 -> "BestPrices";
            case 136 -> "AuctionIndication";
            case 138 -> "ProtectionStatus";
            case 139 -> "ProtectionTriggered";
            case 140 -> "BookCurrent";
            default -> throw new AssertionError("no message has templateId=" + templateId);
        };
    }
}
