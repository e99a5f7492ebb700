package io.bourse.engine;

/**
 * Keeps the end of each common table for those who hold little of it, so that a few users cannot take it from all others
 * (docs/clients/limits.md).
 */
class Shares {
    /** In a table that costs no money, a family that has fewer entries holds little. A FIX connection needs two sessions. */
    static final int FEW = 4;

    /** One in this many places of a table is kept for families that hold little. */
    private static final int RESERVE_DIVISOR = 8;
    /** One in this many places of a table that costs no money is kept for families that have money. */
    private static final int FUNDED_DIVISOR = 4;
    /** A family holds little if it has less than its limit divided by this, or nothing. */
    private static final int LITTLE_DIVISOR = 1_000;

    /** Whether a family may add an entry to a table whose entries need money. The caller checks the limit of the family. */
    boolean allows(final long count, final int limit, final long ofFamily, final int familyLimit) {
        return count < limit - limit / RESERVE_DIVISOR || count < limit && ofFamily < Math.max(1, familyLimit / LITTLE_DIVISOR);
    }

    /** Whether the family of an account may add an entry to a table that costs no money. */
    boolean allowsFree(final int count, final int limit, final Account account, final boolean holdsLittle) {
        final int ceiling = holdsLittle ? limit : limit - limit / RESERVE_DIVISOR;
        return count < ceiling - limit / FUNDED_DIVISOR || count < ceiling && account.familyHasMoney();
    }
}
