package io.bourse.engine;

/** Visits the state in its defined order. Snapshot, hash and dump are visitors. All fields are longs. */
public interface StateVisitor {
    /** Starts a record of this kind; its fields follow. */
    void record(RecordKind kind);

    /** The next field of the record. Names are not stored: the format is defined by the order and number of fields. */
    void field(String name, long value);
}
