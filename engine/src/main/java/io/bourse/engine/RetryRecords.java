package io.bourse.engine;

import static io.bourse.engine.RecordReader.require;

/** Writes and reads the requests that may be retried, oldest first. */
final class RetryRecords implements StatePart {
    private final Retries retries;

    RetryRecords(final Retries retries) {
        this.retries = retries;
    }

    @Override
    public void write(final RecordKind kind, final StateVisitor visitor) {
        for (Retries.Entry it = retries.oldest(); it != null; it = it.link.next()) {
            visitor.record(RecordKind.RECENT_ORDER);
            visitor.field("accountId", it.account.accountId);
            visitor.field("requestKey", it.requestKey);
            visitor.field("orderId", it.orderId);
            visitor.field("acceptedNs", it.acceptedNs);
        }
    }

    @Override
    public void read(final RecordKind kind, final RecordReader in) {
        final Account account = in.nextAccount();
        final long key = in.next();
        final long orderId = in.next();
        final long acceptedNs = in.next();
        require(key != Retries.NO_KEY && orderId > 0 && acceptedNs >= 0 && acceptedNs <= in.timestampNs,
            "a recent order of accountId=", account.accountId, " is not possible");
        retries.add(account, key, orderId, acceptedNs);
    }

    @Override
    public long recordCount() {
        return retries.size();
    }
}
