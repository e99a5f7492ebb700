package io.bourse.persistence.write;

/** Thrown when events are invalid or contradict the stored rows. No event after them may be written. */
final class InconsistentEventsException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InconsistentEventsException(final String message) {
        super(message);
    }

    InconsistentEventsException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
