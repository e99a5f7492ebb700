package io.bourse.system;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import static io.bourse.client.rest.RestClient.JSON;

/** The FIX steps of a {@link Program}: {@code send 35=D 11=a ...}, and {@code await} with a field such as {@code 150=F}. */
final class FixProgram implements AutoCloseable {
    private static final String SOH = "\u0001";
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss");

    private final List<List<String>> unread = new ArrayList<>();
    private final Socket socket;
    private final InputStream in;
    private int sequenceNumber;

    FixProgram(final int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout((int) Program.PATIENCE.toMillis());
        in = new BufferedInputStream(socket.getInputStream());
    }

    JsonNode run(final String step) throws IOException {
        final String[] words = step.split(" ", 2);
        if ("send".equals(words[0])) {
            send(words[1]);
            return JSON.nullNode();
        }
        while (unread.stream().noneMatch(fields -> fields.contains(words[1]))) {
            unread.add(read(words[1]));
        }
        final List<String> fields = unread.stream().filter(each -> each.contains(words[1])).findFirst().orElseThrow();
        unread.remove(fields);
        final ObjectNode message = JSON.createObjectNode();
        for (final String field : fields) {
            final String[] pair = field.split("=", 2);
            String tag = pair[0];
            // The entries of a group repeat their tags.
            while (message.has(tag)) {
                tag += "'";
            }
            message.put(tag, pair[1]);
        }
        return message;
    }

    private void send(final String fields) throws IOException {
        final String header = " 49=1 56=BOURSE 34=" + ++sequenceNumber + " 52=" + TIME.format(LocalDateTime.now(ZoneOffset.UTC));
        final String body = (fields.replaceFirst("35=\\w+", "$0" + header) + " ").replace(" ", SOH);
        final String message = "8=FIX.4.4" + SOH + "9=" + body.length() + SOH + body;
        final String checksum = String.format(Locale.ROOT, "10=%03d", message.chars().sum() % 256);
        socket.getOutputStream().write((message + checksum + SOH).getBytes(StandardCharsets.US_ASCII));
    }

    private List<String> read(final String awaited) throws IOException {
        final List<String> fields = new ArrayList<>();
        final StringBuilder field = new StringBuilder();
        while (fields.isEmpty() || !fields.getLast().startsWith("10=")) {
            final int next = in.read();
            if (next < 0) {
                throw new EOFException("no " + awaited + " in " + unread);
            } else if (next == SOH.charAt(0)) {
                fields.add(field.toString());
                field.setLength(0);
            } else {
                field.append((char) next);
            }
        }
        return fields;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
