package io.bourse.load;

import io.bourse.client.rest.RestClient;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.function.Consumer;

/**
 * Writes and reads FIX 4.4 messages as text. It implements only the necessary part of FIX, so that a measurement reflects the
 * gateway rather than the client. Not thread-safe.
 */
public final class FixText {
    private static final char SEPARATOR = 1;
    private static final String CHECKSUM = SEPARATOR + "10=";
    private static final int CHECKSUM_LENGTH = 7;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss.SSS");

    private long timeMs;
    private String time;

    /** The fields of a Logon that resets the sequence numbers. */
    public static String logonFields(final RestClient user) {
        return "98=0|108=300|141=Y|553=" + user.apiKey() + "|554=" + user.apiSecret() + "|";
    }

    /** A whole message. In {@code fields} each field ends with a vertical bar. */
    public String message(final char type, final int msgSeqNum, final String fields) {
        final String body = "35=" + type + "|34=" + msgSeqNum + "|49=1|52=" + now() + "|56=BOURSE|" + fields;
        final String text = ("8=FIX.4.4|9=" + body.length() + "|" + body).replace('|', SEPARATOR);
        int sum = 0;
        for (int i = 0; i < text.length(); i++) {
            sum += text.charAt(i);
        }
        return text + "10=" + Integer.toString(1_000 + sum % 256).substring(1) + SEPARATOR;
    }

    /** Passes on the complete messages at the beginning of a text, and returns their length. */
    public static int split(final String text, final Consumer<String> onMessage) {
        int begin = 0;
        for (int end = text.indexOf(CHECKSUM); end >= 0 && end + CHECKSUM_LENGTH < text.length();
            end = text.indexOf(CHECKSUM, begin)) {
            onMessage.accept(text.substring(begin, end + 1));
            begin = end + CHECKSUM_LENGTH + 1;
        }
        return begin;
    }

    /** The value of a field; empty if the message lacks it. */
    public static String field(final String message, final String tag) {
        final String name = SEPARATOR + tag + "=";
        final int begin = message.indexOf(name);
        return begin < 0 ? "" : message.substring(begin + name.length(), message.indexOf(SEPARATOR, begin + name.length()));
    }

    /** A message with vertical bars between its fields. */
    public static String readable(final String message) {
        return message.replace(SEPARATOR, '|');
    }

    /** The present time as a UTCTimestamp. */
    public String now() {
        final long nowMs = System.currentTimeMillis();
        if (nowMs != timeMs) {
            timeMs = nowMs;
            time = TIME.format(LocalDateTime.ofInstant(Instant.ofEpochMilli(nowMs), ZoneOffset.UTC));
        }
        return time;
    }
}
