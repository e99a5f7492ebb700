package io.bourse.engine;

/**
 * A time before which {@link DueWork} has nothing to do, so that a command reads one number instead of all deadlines. Whoever
 * sets a deadline includes it here. It may ring too early, so it is not part of the state.
 */
final class Alarm {
    /** Engine time, ns. */
    long dueNs;

    void include(final long deadlineNs) {
        dueNs = Math.min(dueNs, deadlineNs);
    }
}
