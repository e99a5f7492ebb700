package io.bourse.engine.collection;

/**
 * Hashes of ids and prices chosen by clients. Clients know this source code, so the multipliers depend on the time of the first
 * logon: nobody can prepare values that all fall into one bucket. The hashes are not visible in events or in the state.
 */
public final class Hashing {
    private static final int WORDS = 5;
    private static final long GOLDEN = 0x9E3779B97F4A7C15L;

    private final long[] multipliers = new long[WORDS];

    /** Starts with salt 0. */
    public Hashing() {
        salt(0);
    }

    /** Sets the multipliers. Must be called while no hash is in use. */
    public void salt(final long salt) {
        for (int i = 0; i < WORDS; i++) {
            multipliers[i] = mix(salt + (i + 1) * GOLDEN) | 1;
        }
    }

    /** Hash of one word. */
    public long hash(final long a) {
        return mix(a * multipliers[0]);
    }

    /** Hash of three words. */
    public long hash(final long a, final long b, final long c) {
        final long[] m = multipliers;
        return mix(a * m[0] + b * m[1] + c * m[2]);
    }

    /** Hash of five words. */
    public long hash(final long a, final long b, final long c, final long d, final long e) {
        final long[] m = multipliers;
        return mix(a * m[0] + b * m[1] + c * m[2] + d * m[3] + e * m[4]);
    }

    /** The finalizer of SplitMix64 (Steele, Lea, Flood 2014): every input bit changes half of the output bits. */
    public static long mix(final long value) {
        long z = value;
        z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }

    /**
     * The bucket of a hash in a table that grows by one bucket at a time (linear hashing, Litwin 1980). It is the low bits of the
     * hash, without the highest of them if that bucket does not exist yet. There must be at least two buckets.
     */
    public static int bucket(final long hash, final int bucketCount) {
        final int last = bucketCount - 1;
        final int mask = -1 >>> Integer.numberOfLeadingZeros(last);
        final int bucket = (int) hash & mask;
        // A branch could not be predicted here.
        return bucket & mask >>> (last - bucket >>> Integer.SIZE - 1);
    }

    /** The bucket that holds the elements of another one while that does not exist. */
    public static int parent(final int bucket) {
        return bucket - Integer.highestOneBit(bucket);
    }
}
