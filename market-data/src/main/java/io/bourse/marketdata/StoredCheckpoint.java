package io.bourse.marketdata;

import io.bourse.client.EventCheckpoint;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The checkpoint stored in Redis with the data: the newest event contained and the minute whose bars are open. It is
 * written atomically with the data and compared before each write, so it both fences off other writers and shows how
 * current the data is.
 *
 * @param event    newest event that the data contains
 * @param minuteMs start of the minute whose bars are open, in ms
 */
record StoredCheckpoint(EventCheckpoint event, long minuteMs) {
    private static final long VERSION = 1;
    /** Only the epoch may be negative. */
    private static final Pattern TEXT = Pattern.compile(
        VERSION + " (?<epoch>-?\\d+) (?<sequence>\\d+) (?<start>\\d+) (?<next>\\d+) (?<hash>\\d+) (?<minute>\\d+)");
    private static final String REBUILDING = "rebuilding ";
    private static final String REQUEST = "rebuild ";

    /** The checkpoint as stored in Redis. */
    String text() {
        return StoredNumbers.text(VERSION, event.epoch(), event.eventSequence(), event.startPosition(),
            event.nextPosition(), Integer.toUnsignedLong(event.chainHash()), minuteMs);
    }

    /** Parses a checkpoint; null if the text is not one or has another version. */
    static StoredCheckpoint parse(final String text) {
        final Matcher stored = TEXT.matcher(text);
        if (!stored.matches()) {
            return null;
        }
        try {
            final EventCheckpoint event = new EventCheckpoint(Long.parseLong(stored.group("epoch")),
                Long.parseLong(stored.group("sequence")), Long.parseLong(stored.group("start")),
                Long.parseLong(stored.group("next")), Integer.parseUnsignedInt(stored.group("hash")));
            return new StoredCheckpoint(event, Long.parseLong(stored.group("minute")));
        } catch (final NumberFormatException tooLarge) {
            return null;
        }
    }

    /** Replaces the checkpoint while a process, identified by the token, rewrites all data. */
    static String rebuildingText(final long token) {
        return REBUILDING + Long.toHexString(token);
    }

    /** Replaces the checkpoint to request a rebuild from the events. */
    static String requestText(final long token) {
        return REQUEST + Long.toHexString(token);
    }

    static boolean isRequest(final String text) {
        return text.startsWith(REQUEST);
    }

    static boolean isRebuilding(final String text) {
        return text.startsWith(REBUILDING);
    }

    /** Whether Redis has lost data that {@code expected} contains. */
    boolean isBehind(final StoredCheckpoint expected) {
        final long sequence = event.eventSequence();
        final long expectedSequence = expected.event.eventSequence();
        return event.epoch() != expected.event.epoch() || sequence < expectedSequence ||
            sequence == expectedSequence && minuteMs < expected.minuteMs;
    }
}
