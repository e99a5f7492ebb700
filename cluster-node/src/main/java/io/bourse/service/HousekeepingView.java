package io.bourse.service;

/**
 * What a member's housekeeping needs to know from the log: the end of the events, the position up to which consumers have
 * confirmed them, and the members that are short of disk space. This is not replicated state: it only decides what this
 * member removes. After a restart, the position of a consumer is unknown until it reports. Written by the service thread,
 * read by any thread.
 */
public final class HousekeepingView {
    /** Position of a consumer that has not reported since the member started. */
    public static final long UNKNOWN = -1;

    private volatile long eventPosition;
    private volatile long marketDataPosition = UNKNOWN;
    private volatile long persistencePosition = UNKNOWN;
    private volatile long lowStorageMembers;

    /** Position after the newest event of the log processed so far. */
    public long eventPosition() {
        return eventPosition;
    }

    /** Position before which no consumer needs events; {@link #UNKNOWN} until market-data and persistence have both reported. */
    public long confirmedPosition() {
        return Math.min(marketDataPosition, persistencePosition);
    }

    /** Position before which persistence has stored all events; {@link #UNKNOWN} until it has reported. */
    public long storedPosition() {
        return persistencePosition;
    }

    /** Whether the log says that a member's disk is nearly full. */
    public boolean isStorageLow(final int memberId) {
        return (lowStorageMembers & 1L << memberId) != 0;
    }

    /** A restore replaces the consumers' stores by older ones, so what they have confirmed before it no longer holds. */
    void forgetConsumers() {
        marketDataPosition = UNKNOWN;
        persistencePosition = UNKNOWN;
    }

    void lowStorageMembers(final long members) {
        lowStorageMembers = members;
    }

    void eventPosition(final long position) {
        eventPosition = position;
    }

    void marketDataPosition(final long position) {
        marketDataPosition = position;
    }

    void persistencePosition(final long position) {
        persistencePosition = position;
    }
}
