package io.bourse.engine;

/** Numbers that a client attaches to an order. The engine keeps and reports them, and gives them no meaning. 0 is none. */
public final class Labels {
    /** Number of labels of an order. */
    public static final int SLOTS = 4;

    private final long[] values = new long[SLOTS];
    /** A bit for each slot that has a label. */
    private int used;

    Labels() {
    }

    /** The label in a slot, from 0. */
    public long get(final int slot) {
        return values[slot];
    }

    /** Sets the label in a slot, from 0. */
    public void set(final int slot, final long value) {
        values[slot] = value;
        used = value == 0 ? used & ~(1 << slot) : used | 1 << slot;
    }

    /** Whether all slots are 0. */
    public boolean isEmpty() {
        return used == 0;
    }

    void set(final Labels other) {
        if ((used | other.used) != 0) {
            for (int slot = 0; slot < SLOTS; slot++) {
                set(slot, other.values[slot]);
            }
        }
    }
}
