package io.bourse.persistence.write;

/** The price and total quantity of an order after an amend. */
record Amendment(long orderId, long eventSequence, long priceTicks, long quantityLots, long timestampNs)
    implements EntryBlocks.Entry {

    @Override
    public void putFields(final BlockEncoder encoder) {
        encoder.put(orderId).put(timestampNs).put(eventSequence).put(priceTicks).put(quantityLots);
    }

    @Override
    public void addTo(final CopyRows rows, final EntryBlocks.Series account) {
        rows.row().putLong(orderId).putLong(eventSequence).putLong(priceTicks).putLong(quantityLots).putLong(timestampNs);
    }
}
