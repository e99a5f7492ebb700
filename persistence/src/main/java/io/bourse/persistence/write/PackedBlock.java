package io.bourse.persistence.write;

/**
 * Records of one account, which the SQL function {@code unpack} reads. docs/contribute/formats.md describes the encoding.
 *
 * @param firstId     the lowest value of the first field
 * @param lastId      its highest value
 * @param timestampNs the lowest value of the second field
 */
record PackedBlock(long firstId, long lastId, long timestampNs, String layout, String words, byte[] records) {
    /** Fewer records get a row each, which is faster to read and hardly larger. */
    static final int RECORDS_MIN = 3;
    /** A longer block would often exceed 2 KB, and PostgreSQL would compress it. The SQL functions rely on this number. */
    static final int RECORDS_MAX = 48;
    static final PackedBlock EMPTY = new PackedBlock(0, 0, 0, "", "", new byte[0]);

    /** Adds this block to the rows of a table of blocks. */
    void addTo(final CopyRows rows, final long accountId, final int part) {
        rows.add(new Object[] {accountId, firstId, lastId, timestampNs, part, layout, words, records});
    }
}
