package io.bourse.embedded;

import io.bourse.engine.Engine;
import io.bourse.engine.RecordKind;
import io.bourse.engine.StateSource;
import io.bourse.engine.StateVisitor;
import org.agrona.collections.LongArrayList;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** The engine's records in a stream. Each is its kind, its number of fields and those fields, and the kind 0 ends them. */
final class SavedState {
    /** No record of the engine comes near this, so a larger count is damage. */
    private static final int FIELDS_MAX = 1 << 16;

    private SavedState() {
    }

    static void write(final Engine engine, final DataOutputStream out) throws IOException {
        final Writer writer = new Writer(out);
        try {
            engine.accept(writer);
            writer.endRecord();
        } catch (final UncheckedIOException failure) {
            throw failure.getCause();
        }
        out.writeInt(0);
    }

    static void read(final Engine engine, final DataInputStream in) throws IOException {
        try {
            engine.load(new Reader(in));
        } catch (final UncheckedIOException failure) {
            throw failure.getCause();
        } catch (final RuntimeException invalid) {
            throw new IOException("the saved state is damaged or of a later release: " + invalid.getMessage(), invalid);
        }
    }

    private static final class Writer implements StateVisitor {
        private final LongArrayList fields = new LongArrayList();
        private final DataOutputStream out;
        private RecordKind kind;

        Writer(final DataOutputStream out) {
            this.out = out;
        }

        @Override
        public void record(final RecordKind next) {
            endRecord();
            kind = next;
        }

        @Override
        public void field(final String name, final long value) {
            fields.addLong(value);
        }

        void endRecord() {
            if (kind == null) {
                return;
            }
            try {
                out.writeInt(kind.code());
                out.writeInt(fields.size());
                for (int i = 0; i < fields.size(); i++) {
                    out.writeLong(fields.getLong(i));
                }
            } catch (final IOException failure) {
                throw new UncheckedIOException(failure);
            }
            fields.clear();
        }
    }

    private static final class Reader implements StateSource {
        private final LongArrayList fields = new LongArrayList();
        private final DataInputStream in;
        private int position;

        Reader(final DataInputStream in) {
            this.in = in;
        }

        @Override
        public int nextRecord() {
            fields.clear();
            position = 0;
            try {
                final int kind = in.readInt();
                final int count = kind == 0 ? 0 : in.readInt();
                if (count > FIELDS_MAX) {
                    throw new IllegalStateException("a record has " + count + " fields");
                }
                for (int i = 0; i < count; i++) {
                    fields.addLong(in.readLong());
                }
                return kind;
            } catch (final IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }

        @Override
        public long nextField() {
            if (position == fields.size()) {
                throw new IllegalStateException("a record has too few fields");
            }
            position++;
            return fields.getLong(position - 1);
        }

        @Override
        public int remainingFields() {
            return fields.size() - position;
        }
    }
}
