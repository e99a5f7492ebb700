package io.bourse.persistence.write;

/** A change of a balance, and the balance after it. */
record LedgerEntry(
    long eventSequence, long availableDelta, long lockedDelta, long available, long locked, String cause, long referenceId,
    int instrumentId, long timestampNs) implements EntryBlocks.Entry {

    @Override
    public void putFields(final BlockEncoder encoder) {
        encoder.put(eventSequence).put(timestampNs).put(availableDelta + lockedDelta).put(lockedDelta).put(available + locked)
            .put(locked).putWord(cause).put(referenceId).put(instrumentId);
    }

    @Override
    public void addTo(final CopyRows rows, final EntryBlocks.Series balance) {
        rows.row().putLong(eventSequence).putLong(balance.accountId()).putInt(balance.part()).putLong(availableDelta)
            .putLong(lockedDelta).putLong(available).putLong(locked).putAscii(cause).putLong(referenceId).putInt(instrumentId)
            .putLong(timestampNs);
    }
}
