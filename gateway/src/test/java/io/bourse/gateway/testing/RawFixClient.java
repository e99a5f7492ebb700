package io.bourse.gateway.testing;

import io.bourse.client.rest.RestClient;
import quickfix.InvalidMessage;
import quickfix.Message;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A FIX client without a session layer, for what an engine would not send, or only after a long time. */
public final class RawFixClient implements AutoCloseable {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss.SSS");
    private static final int PATIENCE_MS = 20_000;

    private final Socket socket;
    private final InputStream input;
    private final RestClient user;
    private int nextNumber;

    /** Connects with the SenderCompID 7. Its first message has this MsgSeqNum. */
    public RawFixClient(final int port, final RestClient user, final int nextNumber) throws IOException {
        socket = new Socket("127.0.0.1", port);
        socket.setSoTimeout(PATIENCE_MS);
        socket.setTcpNoDelay(true);
        input = new BufferedInputStream(socket.getInputStream());
        this.user = user;
        this.nextNumber = nextNumber;
    }

    /** A timestamp of FIX at a distance from now. */
    public static String time(final long offsetMs) {
        return TIME.format(LocalDateTime.now(ZoneOffset.UTC).plusNanos(offsetMs * 1_000_000));
    }

    /** Sends a Logon with further fields, and returns the response. */
    public Message logOn(final String fields) throws IOException, InvalidMessage {
        send("A", "98=0 108=30 553=" + user.apiKey() + " 554=" + user.apiSecret() + " " + fields);
        return await("35=A");
    }

    /** Sets the MsgSeqNum of the next message. */
    public void continueWith(final int msgSeqNum) {
        nextNumber = msgSeqNum;
    }

    /** Sends a message with fields as in {@code 11=a 55=BTC_USD}. Orders and cancels get their TransactTime. */
    public void send(final String type, final String fields) throws IOException {
        send("FIX.4.4", time(0), type, fields);
    }

    /** The same with a BeginString and a SendingTime. */
    public void send(final String version, final String time, final String type, final String fields) throws IOException {
        write(encode(version, time, type, fields));
    }

    /** Sends messages of one type in one packet, so that the gateway reads them all before it has a response to the first. */
    public void sendTogether(final String type, final String... fieldsOfEach) throws IOException {
        write(Stream.of(fieldsOfEach).map(fields -> encode("FIX.4.4", time(0), type, fields)).collect(Collectors.joining()));
    }

    /** Closes its half of the connection, without a Logout. */
    public void endOutput() throws IOException {
        socket.shutdownOutput();
    }

    private void write(final String messages) throws IOException {
        socket.getOutputStream().write(messages.getBytes(StandardCharsets.ISO_8859_1));
    }

    private String encode(final String version, final String time, final String type, final String fields) {
        final String body = ("35=" + type + " 34=" + nextNumber++ + " 49=7 52=" + time + " 56=BOURSE " + fields +
            ("DFGqK".contains(type) ? " 60=" + time : "")).strip().replaceAll(" (?=[0-9]+=)", "\u0001") + "\u0001";
        final String text = "8=" + version + "\u00019=" + body.length() + "\u0001" + body;
        return text + "10=%03d\u0001".formatted(text.chars().sum() % 256);
    }

    /** Skips to the next message with these fields. */
    public Message await(final String fields) throws InvalidMessage {
        final StringBuilder others = new StringBuilder();
        try {
            while (true) {
                final String text = read();
                final Message message = new Message(text, false);
                if (FixClient.hasAll(message, fields)) {
                    return message;
                }
                others.append('\n').append(text.replace('\u0001', ' '));
            }
        } catch (final IOException failure) {
            throw new AssertionError("no " + fields + " but" + others, failure);
        }
    }

    /** Confirms the reports up to this one, and logs out, so that the gateway stores that. */
    public void confirmAndLogOut(final Message report) throws IOException, InvalidMessage {
        long next = 0;
        while (next <= Long.parseLong(FixClient.text(report, 17))) {
            next = Long.parseLong(FixClient.text(await("35=1"), 112));
            send("0", "112=" + next);
        }
        send("5", "");
        await("35=5");
        input.readAllBytes();
    }

    private String read() throws IOException {
        final StringBuilder text = new StringBuilder();
        while (text.length() < 8 || !text.substring(text.length() - 8).startsWith("\u000110=")) {
            final int next = input.read();
            if (next < 0) {
                throw new IOException("the gateway has closed the connection");
            }
            text.append((char) next);
        }
        return text.toString();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
