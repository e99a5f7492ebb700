package io.bourse.engine;

import java.util.Objects;

import static io.bourse.engine.RecordReader.require;

/** The records of the parts that other modules have added. Each begins with the id of its part. */
final class ExtensionRecords implements StatePart, StateVisitor {
    private final StatePart[] parts = new StatePart[Extensions.PART_IDS];
    private StateVisitor target;
    private int writingId;

    void add(final int partId, final StatePart part) {
        if (parts[Objects.checkIndex(partId, parts.length)] != null) {
            throw new IllegalArgumentException("partId=" + partId + " is taken");
        }
        parts[partId] = part;
    }

    @Override
    public void write(final RecordKind kind, final StateVisitor visitor) {
        target = visitor;
        for (writingId = 0; writingId < parts.length; writingId++) {
            if (parts[writingId] != null) {
                parts[writingId].write(kind, this);
            }
        }
        target = null;
    }

    @Override
    public void record(final RecordKind kind) {
        target.record(RecordKind.EXTENSION);
        target.field("partId", writingId);
    }

    @Override
    public void field(final String name, final long value) {
        target.field(name, value);
    }

    @Override
    public void read(final RecordKind kind, final RecordReader in) {
        final int partId = in.nextInt();
        require(partId >= 0 && partId < parts.length, "partId=", partId, " is not possible");
        require(parts[partId] != null, "the module with partId=", partId, " was not added to this engine");
        parts[partId].read(kind, in);
    }

    @Override
    public void sample(final long round, final StateVisitor visitor) {
        for (final StatePart part : parts) {
            if (part != null) {
                part.sample(round, visitor);
            }
        }
    }

    @Override
    public void sampleAccount(final Account account, final StateVisitor visitor) {
        for (final StatePart part : parts) {
            if (part != null) {
                part.sampleAccount(account, visitor);
            }
        }
    }

    @Override
    public long recordCount() {
        long count = 0;
        for (final StatePart part : parts) {
            if (part != null) {
                count += part.recordCount();
            }
        }
        return count;
    }

    @Override
    public void onLoaded() {
        for (final StatePart part : parts) {
            if (part != null) {
                part.onLoaded();
            }
        }
    }
}
