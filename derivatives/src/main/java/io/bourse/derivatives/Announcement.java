package io.bourse.derivatives;

/** The terms that a perpetual gets at a time, in ns since the epoch. */
public record Announcement(Terms terms, Safeguards safeguards, long effectiveNs) {
}
