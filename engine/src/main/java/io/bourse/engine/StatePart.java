package io.bourse.engine;

/** A part of the state that writes and reads its own records of a snapshot. */
public interface StatePart {
    /** Writes all of its records of a kind, in an order that depends only on the state. */
    void write(RecordKind kind, StateVisitor visitor);

    /** Reads all fields of one record, and throws an IllegalStateException if they are invalid. */
    void read(RecordKind kind, RecordReader in);

    /** Checks and derives what needs all records. */
    default void onLoaded() {
    }

    /**
     * Writes a bounded part of what belongs to no account, for {@link Engine#sampleHash}. It depends only on the round and on
     * what a snapshot holds, and consecutive rounds take turns. It must neither allocate nor change anything.
     */
    default void sample(final long round, final StateVisitor visitor) {
    }

    /** Like {@link #sample}, for what belongs to one account. */
    default void sampleAccount(final Account account, final StateVisitor visitor) {
    }

    /** About the number of its records, in constant time. It depends only on what a snapshot holds. */
    default long recordCount() {
        return 0;
    }
}
