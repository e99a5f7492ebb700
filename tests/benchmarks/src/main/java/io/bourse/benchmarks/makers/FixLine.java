package io.bourse.benchmarks.makers;

import io.bourse.client.rest.RestClient;
import io.bourse.load.FixText;
import io.bourse.load.LoadException;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;

/** A FIX connection whose calls block. It logs on with new sequence numbers, and confirms the reports that it has read. */
final class FixLine implements AutoCloseable {
    private static final int TIMEOUT_MS = 120_000;

    private final Deque<String> received = new ArrayDeque<>();
    private final byte[] buffer = new byte[64 * 1024];
    private final FixText fix = new FixText();
    private final Socket socket;
    private String partial = "";
    private int msgSeqNum;
    private long newestExecId;
    private long confirmedExecId;

    FixLine(final String address, final RestClient user) throws IOException {
        final URI gateway = URI.create("fix://" + address);
        socket = new Socket(gateway.getHost(), gateway.getPort());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MS);
        send('A', FixText.logonFields(user));
        await("35", "A");
    }

    void send(final char type, final String fields) throws IOException {
        msgSeqNum++;
        socket.getOutputStream().write(fix.message(type, msgSeqNum, fields).getBytes(StandardCharsets.US_ASCII));
    }

    /** Reads until a message has a value, and returns that message. */
    String await(final String tag, final String value) throws IOException {
        String message = next();
        while (!value.equals(FixText.field(message, tag))) {
            message = next();
        }
        return message;
    }

    /** Waits until the gateway has asked for all reports so far to be confirmed, so that the next logon repeats none. */
    void confirm() throws IOException {
        while (confirmedExecId < newestExecId) {
            next();
        }
    }

    String now() {
        return fix.now();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private String next() throws IOException {
        while (received.isEmpty()) {
            final int length = socket.getInputStream().read(buffer);
            if (length < 0) {
                throw new LoadException("the gateway has closed the FIX connection");
            }
            partial += new String(buffer, 0, length, StandardCharsets.ISO_8859_1);
            partial = partial.substring(FixText.split(partial, received::add));
        }
        final String message = received.remove();
        switch (FixText.field(message, "35")) {
            case "1" -> {
                confirmedExecId = Long.parseLong(FixText.field(message, "112")) - 1;
                send('0', "112=" + FixText.field(message, "112") + "|");
            }
            case "8" -> newestExecId = Long.parseLong(FixText.field(message, "17").split("-")[0]);
            case "3", "5", "9", "j" -> throw new LoadException("the gateway refuses a request: " + FixText.readable(message));
            default -> {
                // The caller looks at the others.
            }
        }
        return message;
    }
}
