package io.bourse.simulator.market;

import io.bourse.engine.RecordKind;
import io.bourse.engine.StateSource;
import io.bourse.engine.StateVisitor;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** A snapshot in memory, which can be loaded once. */
final class StoredState implements StateVisitor, StateSource {
    private final Deque<Deque<Long>> records = new ArrayDeque<>();
    private Deque<Long> fields;

    @Override
    public void record(final RecordKind kind) {
        records.add(new ArrayDeque<>(List.of((long) kind.code())));
    }

    @Override
    public void field(final String name, final long value) {
        records.getLast().add(value);
    }

    @Override
    public int nextRecord() {
        fields = records.poll();
        return fields == null ? 0 : (int) nextField();
    }

    @Override
    public long nextField() {
        return fields.remove();
    }

    @Override
    public int remainingFields() {
        return fields.size();
    }
}
