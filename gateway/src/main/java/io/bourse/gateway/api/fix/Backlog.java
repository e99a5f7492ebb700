package io.bourse.gateway.api.fix;

import io.bourse.wire.Cancels;

import java.util.ArrayDeque;
import java.util.Deque;

/** The received messages that wait for their turn. The connection reads ahead, so that a cancel among them is noticed. */
final class Backlog {
    /** Characters at which reading stops. */
    private static final int LENGTH_MAX = 2 * 1024 * 1024;

    private record Waiting(String text, boolean isCancel) {
    }

    private final Deque<Waiting> messages = new ArrayDeque<>();
    private int length;
    private int cancelCount;

    void add(final String text) {
        final Waiting message = new Waiting(text, Cancels.includesFix(text));
        messages.add(message);
        length += text.length();
        cancelCount += message.isCancel ? 1 : 0;
    }

    String remove() {
        final Waiting message = messages.remove();
        length -= message.text.length();
        cancelCount -= message.isCancel ? 1 : 0;
        return message.text;
    }

    boolean isEmpty() {
        return messages.isEmpty();
    }

    boolean isFull() {
        return length >= LENGTH_MAX;
    }

    boolean hasCancel() {
        return cancelCount > 0;
    }

    boolean isCancelNext() {
        return messages.element().isCancel;
    }
}
