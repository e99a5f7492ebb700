package io.bourse.accounts;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.PaymentRows.Fingerprints;
import io.bourse.accounts.data.PaymentRows.RecentReference;
import io.bourse.accounts.data.PaymentRows.Reference;
import io.bourse.accounts.data.PaymentRows.Spelling;
import io.bourse.accounts.data.Row;
import io.bourse.engine.collection.Hashing;

import java.util.List;
import java.util.stream.Stream;

/**
 * The references of payments, each of which is paid once. The newest are kept with their account and spelling. Of an older one
 * only a fingerprint is left, which is enough to refuse it.
 */
class References {
    /** One whole reference is kept for so many accounts that the engine allows. */
    private static final int ACCOUNTS_PER_REFERENCE = 20;
    /** More than one for each payment, so that the number of whole references follows a limit that was lowered. */
    private static final int EVICTIONS_MAX = 2;
    /** The fingerprints are spread over so many rows, which keeps each of them short. */
    private static final int BUCKET_COUNT = 1 << 16;

    private final Rows rows;
    private final Owners owners;

    References(final Rows rows, final Owners owners) {
        this.rows = rows;
        this.owners = owners;
    }

    /** The accepted spelling of a reference; null if it is new, or so old that only its fingerprint is left. */
    Spelling spelling(final Command.Pay it, final String asset) {
        return rows.get(Spelling.class, spellingPath(it.isOfFees(), asset, it.plain()));
    }

    /** Whether a reference has a fingerprint, because it was paid long ago in some spelling to some user. */
    boolean wasPaidLongAgo(final Command.Pay it, final String asset) {
        final long fingerprint = fingerprint(spellingPath(it.isOfFees(), asset, it.plain()));
        return bucket(fingerprint).values().contains(fingerprint);
    }

    /** Whether a deposit was ever credited under this plain reference. */
    boolean wasDeposited(final String asset, final String plain) {
        final byte[] path = spellingPath(false, asset, plain);
        final long fingerprint = fingerprint(path);
        return rows.get(Spelling.class, path) != null || bucket(fingerprint).values().contains(fingerprint);
    }

    /** Reserves the reference for its account and its spelling. */
    void bind(final Command.Pay it, final String asset, final long accountId) {
        if (spelling(it, asset) == null) {
            rows.put(new Spelling(Command.Pay.kind(it.isOfFees()), asset, it.plain(), it.reference()));
        }
        if (rows.get(Reference.class, Index.REFERENCE.path(it.idempotencyId())) != null) {
            return;
        }
        rows.put(new Reference(it.idempotencyId(), accountId));
        addRecent(it, asset);
    }

    void addRecent(final Command.Pay it, final String asset) {
        final RecentReference last = rows.last(RecentReference.class, Index.RECENT_REFERENCE);
        final long number = last == null ? 1 : last.number() + 1;
        rows.put(new RecentReference(number, it.idempotencyId(), it.isOfFees(), asset, it.plain()));
        final long keptCount = Math.max(1, owners.accountsMax() / ACCOUNTS_PER_REFERENCE);
        for (int i = 0; i < EVICTIONS_MAX; i++) {
            final RecentReference oldest = rows.first(RecentReference.class, Index.RECENT_REFERENCE.path());
            if (number - oldest.number() >= keptCount) {
                evict(oldest);
            }
        }
    }

    private void evict(final RecentReference it) {
        final byte[] spellingPath = spellingPath(it.isOfFees(), it.asset(), it.plain());
        rows.list(Row.class, Index.REFERENCE.path(it.idempotencyId())).forEach(rows::forget);
        rows.list(Row.class, spellingPath).forEach(rows::forget);
        rows.forget(it);
        final long fingerprint = fingerprint(spellingPath);
        final Fingerprints bucket = bucket(fingerprint);
        final List<Long> values = Stream.concat(bucket.values().stream(), Stream.of(fingerprint)).distinct().toList();
        rows.put(new Fingerprints(bucket.number(), values));
    }

    private Fingerprints bucket(final long fingerprint) {
        final long number = Math.floorMod(fingerprint, BUCKET_COUNT);
        final Fingerprints held = rows.get(Fingerprints.class, Index.FINGERPRINTS.path(number));
        return held == null ? new Fingerprints(number, List.of()) : held;
    }

    /** It is part of the state. If those of two references collide, the second is refused and no money moves. */
    private static long fingerprint(final byte[] spellingPath) {
        long hash = 0;
        for (final byte each : spellingPath) {
            hash = Hashing.mix(hash + each + 1);
        }
        return hash;
    }

    private static byte[] spellingPath(final boolean isOfFees, final String asset, final String plain) {
        return Index.SPELLING.path(Command.Pay.kind(isOfFees), asset, plain);
    }
}
