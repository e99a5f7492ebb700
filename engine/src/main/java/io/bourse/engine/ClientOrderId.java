package io.bourse.engine;

import io.bourse.engine.collection.Hashing;

/**
 * The id that a client gives to an order or an order list: up to 36 characters of 7 bits in four words, nine per word, first
 * one lowest, zero-padded. Mutable, so that it can be reused: the receiver of an id copies it and keeps no reference.
 */
public final class ClientOrderId {
    /** The empty id. It cannot be changed. */
    public static final ClientOrderId NONE = new ClientOrderId();

    private long word0;
    private long word1;
    private long word2;
    private long word3;

    /** Sets the words, which need not be valid, and returns this object. Throws IllegalStateException for {@link #NONE}. */
    public ClientOrderId set(final long first, final long second, final long third, final long fourth) {
        if (this == NONE) {
            throw new IllegalStateException("ClientOrderId.NONE cannot be changed");
        }
        word0 = first;
        word1 = second;
        word2 = third;
        word3 = fourth;
        return this;
    }

    /** Copies another id and returns this object. */
    public ClientOrderId set(final ClientOrderId other) {
        // A command copies its id several times, and stores are dearer than loads.
        return this != NONE && isSame(other) ? this : set(other.word0, other.word1, other.word2, other.word3);
    }

    /** Characters 1 to 9. */
    public long word0() {
        return word0;
    }

    /** Characters 10 to 18. */
    public long word1() {
        return word1;
    }

    /** Characters 19 to 27. */
    public long word2() {
        return word2;
    }

    /** Characters 28 to 36. */
    public long word3() {
        return word3;
    }

    /** Whether the client has given no id. */
    public boolean isEmpty() {
        return (word0 | word1 | word2 | word3) == 0;
    }

    boolean isValid() {
        return PackedText.isText(word0, word1, word2, word3);
    }

    long hash(final Hashing hashing, final Account account) {
        return hashing.hash(account.accountId, word0, word1, word2, word3);
    }

    boolean isSame(final ClientOrderId other) {
        return word0 == other.word0 && word1 == other.word1 && word2 == other.word2 && word3 == other.word3;
    }
}
