package io.bourse.engine;

import io.bourse.engine.collection.Hashing;

import java.util.Arrays;

import static io.bourse.engine.RecordReader.require;

/** Writes and loads a snapshot in the order of {@link RecordKind}, by asking the part that owns each kind. */
final class EngineState {
    private static final RecordKind[] KINDS = RecordKind.values();

    private final StatePart[] owners = new StatePart[RecordKind.CODE_COUNT];
    private final HeaderRecord header;
    private StatePart[] parts = {};

    EngineState(final HeaderRecord header) {
        this.header = header;
    }

    EngineState add(final StatePart part, final RecordKind... kinds) {
        parts = Arrays.copyOf(parts, parts.length + 1);
        parts[parts.length - 1] = part;
        for (final RecordKind kind : kinds) {
            owners[kind.code()] = part;
        }
        return this;
    }

    void accept(final long timestampNs, final StateVisitor visitor) {
        header.write(timestampNs, visitor);
        for (int i = 1; i < KINDS.length; i++) {
            owners[KINDS[i].code()].write(KINDS[i], visitor);
        }
    }

    /** See {@link Engine#sampleHash}. */
    void sample(final long round, final long timestampNs, final Ledger ledger, final StateVisitor visitor) {
        header.sample(timestampNs, visitor);
        final int count = ledger.accountCount();
        for (final StatePart part : parts) {
            part.sample(round, visitor);
            for (int i = Sampling.ACCOUNTS.first(round, count); i < count; i += Sampling.ACCOUNTS.stride(count)) {
                part.sampleAccount(ledger.accountAt(i + 1), visitor);
            }
        }
    }

    long recordCount() {
        long count = 1;
        for (final StatePart part : parts) {
            count += part.recordCount();
        }
        return count;
    }

    /** Loads all records into an empty engine. An invalid record causes an IllegalStateException that names it. */
    void load(final RecordReader in, final Hashing hashing) {
        final long[] seen = new long[RecordKind.CODE_COUNT];
        int lastCode = in.nextRecord();
        require(lastCode == RecordKind.ENGINE.code(), "the first record is kind=", lastCode, ", not ENGINE");
        header.read(in);
        hashing.salt(in.timestampNs);
        for (int code = in.nextRecord(); code != 0; code = in.nextRecord()) {
            final RecordKind kind = RecordKind.of(code);
            require(kind != null && kind != RecordKind.ENGINE && code >= lastCode,
                "record kind=", code, " is not known, or out of order");
            owners[code].read(kind, in);
            seen[code]++;
            lastCode = code;
        }
        for (int code = 1; code < seen.length; code++) {
            require(!RecordKind.isCounted(code) || seen[code] == in.announced[code],
                "records of kind=" + code + " expected=" + in.announced[code] + " read=" + seen[code]);
        }
        header.finish(in);
        for (final StatePart part : parts) {
            part.onLoaded();
        }
    }
}
