package io.bourse.engine;

/** Reads the fields of snapshot records. Invalid values cause an IllegalStateException that describes them. */
public final class RecordReader {
    /** What the first record says, beginning with the number of records of each kind. */
    final long[] announced = new long[RecordKind.CODE_COUNT];
    long timestampNs;
    long usedTransferIdCount;
    /** Highest ids, including those that were removed. */
    int lastAssetId;
    int lastInstrumentId;

    private final StateSource source;
    private final Ledger ledger;
    private int kindCode;

    RecordReader(final StateSource source, final Ledger ledger) {
        this.source = source;
        this.ledger = ledger;
    }

    int nextRecord() {
        require(kindCode == 0 || source.remainingFields() == 0, "fields left in record kind=", kindCode, "");
        kindCode = source.nextRecord();
        return kindCode;
    }

    void readCounts(final RecordKind... kinds) {
        for (final RecordKind kind : kinds) {
            announced[kind.code()] = next();
        }
    }

    /** The next field. */
    public long next() {
        return source.nextField();
    }

    /** The account whose id is the next field. */
    public Account nextAccount() {
        final long accountId = next();
        final Account account = ledger.account(accountId);
        require(account != null, "accountId=", accountId, " is not known");
        return account;
    }

    /** The number of fields that are not read yet. */
    public int remainingFields() {
        return source.remainingFields();
    }

    /** The next field, which must fit. */
    public int nextInt() {
        final long value = source.nextField();
        require(value == (int) value, "field value=", value, " is not an int");
        return (int) value;
    }

    /** Takes the message in parts, so that frequent checks build it only on failure. */
    static void require(final boolean condition, final String before, final long number, final String after) {
        if (!condition) {
            throw new IllegalStateException("snapshot: " + before + number + after);
        }
    }

    static void require(final boolean condition, final String otherwise) {
        if (!condition) {
            throw new IllegalStateException("snapshot: " + otherwise);
        }
    }
}
