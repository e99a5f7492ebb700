package io.bourse.gateway.transport.cache;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An encoded response. If it shows the present time, one copy in each millisecond gets the new digits. Thread-safe. */
final class Body {
    /** The digits of a time in ms from 2001 to 2286. A time in microseconds begins with the same. */
    private static final int TIME_DIGITS = 13;

    private record ClockField(int index, long offsetMs) {
    }

    private record Stamped(byte[] bytes, long timeMs) {
    }

    private final List<ClockField> clockFields = new ArrayList<>();
    private final long expiryMs;
    private final Topics topics;
    private volatile Stamped newest;

    /** @param offsetsByField the fields that show the present time, plus an offset in ms */
    Body(final byte[] bytes, final Map<String, Long> offsetsByField, final long expiryMs, final Topics topics) {
        this.expiryMs = expiryMs;
        this.topics = topics;
        newest = new Stamped(bytes, 0);
        final String json = offsetsByField.isEmpty() ? "" : new String(bytes, StandardCharsets.ISO_8859_1);
        offsetsByField.forEach((field, offsetMs) -> {
            final String label = '"' + field + "\":";
            for (int index = json.indexOf(label); index >= 0; index = json.indexOf(label, index + 1)) {
                clockFields.add(new ClockField(index + label.length(), offsetMs));
            }
        });
    }

    /** The bytes at a time. They must not be changed. */
    byte[] at(final long nowMs) {
        final Stamped known = newest;
        if (clockFields.isEmpty() || known.timeMs == nowMs) {
            return known.bytes;
        }
        final byte[] bytes = known.bytes.clone();
        for (final ClockField field : clockFields) {
            long rest = nowMs + field.offsetMs;
            for (int i = TIME_DIGITS - 1; i >= 0; i--, rest /= 10) {
                bytes[field.index + i] = (byte) ('0' + rest % 10);
            }
        }
        newest = new Stamped(bytes, nowMs);
        return bytes;
    }

    boolean isExpired(final long nowMs) {
        return nowMs >= expiryMs;
    }

    Topics topics() {
        return topics;
    }

    int length() {
        return newest.bytes.length;
    }
}
