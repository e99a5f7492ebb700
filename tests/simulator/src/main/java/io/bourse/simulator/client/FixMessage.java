package io.bourse.simulator.client;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A FIX message as a list of fields. It is written and read without QuickFIX/J, so that the gateway meets another engine. */
final class FixMessage {
    private static final char SEPARATOR = '\u0001';
    private static final String BEGIN = "8=FIX.4.4" + SEPARATOR + "9=";
    private static final int CHECKSUM_LENGTH = 7;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

    private final List<Entry> fields = new ArrayList<>();
    private final String type;

    record Entry(int tag, String value) {
    }

    FixMessage(final String type) {
        this.type = type;
    }

    /** Takes the next message from a connection; null if it is incomplete. */
    static FixMessage take(final Connection connection) {
        final StringBuilder bytes = connection.received();
        final int bodyStart = bytes.indexOf(String.valueOf(SEPARATOR), BEGIN.length()) + 1;
        if (bodyStart == 0) {
            return null;
        }
        final int length = bodyStart + Integer.parseInt(bytes, BEGIN.length(), bodyStart - 1, 10) + CHECKSUM_LENGTH;
        if (bytes.length() < length) {
            return null;
        }
        final String[] parts = connection.take(length).substring(bodyStart).split(String.valueOf(SEPARATOR));
        final FixMessage message = new FixMessage(parts[0].substring("35=".length()));
        Stream.of(parts).skip(1).forEach(part ->
            message.with(Integer.parseInt(part, 0, part.indexOf('='), 10), part.substring(part.indexOf('=') + 1)));
        return message;
    }

    static String time(final long timeMs) {
        return TIME.format(Instant.ofEpochMilli(timeMs));
    }

    String type() {
        return type;
    }

    List<Entry> fields() {
        return fields;
    }

    /** Appends a field, unless its value is null. */
    FixMessage with(final int tag, final Object value) {
        if (value != null) {
            fields.add(new Entry(tag, value.toString()));
        }
        return this;
    }

    /** The first value of a tag; null if there is none. */
    String text(final int tag) {
        for (final Entry field : fields) {
            if (field.tag == tag) {
                return field.value;
            }
        }
        return null;
    }

    /** The first value of a tag as a number; 0 if there is none. */
    int number(final int tag) {
        return text(tag) == null ? 0 : Integer.parseInt(text(tag));
    }

    boolean isSet(final int tag) {
        return "Y".equals(text(tag));
    }

    /** The bytes of this message behind the fields of a header, one character each. */
    String encode(final FixMessage header) {
        final StringBuilder body = new StringBuilder("35=").append(type).append(SEPARATOR);
        Stream.concat(header.fields.stream(), fields.stream())
            .forEach(field -> body.append(field.tag).append('=').append(field.value).append(SEPARATOR));
        final String text = BEGIN + body.length() + SEPARATOR + body;
        return text + "10=" + Integer.toString(1_000 + text.chars().sum() % 256).substring(1) + SEPARATOR;
    }

    @Override
    public String toString() {
        return "35=" + type + fields.stream().map(field -> " " + field.tag + "=" + field.value).collect(Collectors.joining());
    }
}
