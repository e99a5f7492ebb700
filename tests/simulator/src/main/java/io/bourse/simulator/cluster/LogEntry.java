package io.bourse.simulator.cluster;

/** An entry of the replicated log, with the time of the leader that has appended it. */
sealed interface LogEntry {
    long timeNs();

    record NewTerm(long timeNs, long termId, int leaderId, int leaderVersion) implements LogEntry {
    }

    record SessionOpened(long timeNs, long sessionId, String principal) implements LogEntry {
    }

    record SessionClosed(long timeNs, long sessionId) implements LogEntry {
    }

    record SessionMessage(long timeNs, long sessionId, byte[] bytes) implements LogEntry {
    }

    record TimerFired(long timeNs, long correlationId) implements LogEntry {
    }

    record SnapshotTaken(long timeNs) implements LogEntry {
    }
}
