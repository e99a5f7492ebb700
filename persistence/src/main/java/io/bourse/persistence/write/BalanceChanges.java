package io.bourse.persistence.write;

import io.bourse.persistence.database.Layout;
import io.bourse.persistence.jooq.Routines;
import io.bourse.persistence.write.EntryBlocks.Series;
import io.bourse.schema.BalanceChangedDecoder;
import io.bourse.schema.OrderRecordDecoder;
import org.jooq.DSLContext;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Balance changes of a batch of events: ledger entries, which add up to zero, and the last value of each balance. */
final class BalanceChanges {
    private static final Comparator<Series> KEY_ORDER =
        Comparator.comparingLong(Series::accountId).thenComparingInt(Series::part);

    private final Map<Series, List<LedgerEntry>> entries = new HashMap<>();
    private final Custody custody;

    BalanceChanges(final Custody custody) {
        this.custody = custody;
    }

    void clear() {
        entries.clear();
    }

    void onChanged(final BalanceChangedDecoder event, final long eventSequence, final long timestampNs) {
        final LedgerEntry entry = new LedgerEntry(eventSequence, event.availableDelta(), event.lockedDelta(), event.available(),
            event.locked(), event.cause().name(), event.referenceId(), event.instrumentId(), timestampNs);
        add(new Series(event.accountId(), event.assetId()), entry);
        if (Custody.isConcerned(event.cause())) {
            final long delta = -(entry.availableDelta() + entry.lockedDelta());
            add(new Series(Layout.CUSTODY_ACCOUNT_ID, event.assetId()), new LedgerEntry(eventSequence, delta, 0,
                custody.add(event.assetId(), delta), 0, entry.cause(), entry.referenceId(), entry.instrumentId(), timestampNs));
        }
    }

    void onReservation(final OrderRecordDecoder order, final long eventSequence, final long timestampNs) {
        add(new Series(order.accountId(), order.assetId()), new LedgerEntry(eventSequence, -order.lockedDelta(),
            order.lockedDelta(), order.available(), order.locked(), order.cause().name(), order.orderId(), order.instrumentId(),
            timestampNs));
    }

    void write(final DSLContext dsl, final EntryBlocks ledger) {
        if (entries.isEmpty()) {
            return;
        }
        // In the order of the indexes, so that PostgreSQL finds their pages in its caches.
        final List<Series> keys = entries.keySet().stream().sorted(KEY_ORDER).toList();
        keys.forEach(key -> ledger.add(key, entries.get(key)));
        final List<LedgerEntry> newest = keys.stream().map(key -> entries.get(key).getLast()).toList();
        Routines.setBalances(dsl.configuration(), keys.stream().map(Series::accountId).toArray(Long[]::new),
            keys.stream().map(Series::part).toArray(Integer[]::new),
            newest.stream().map(LedgerEntry::available).toArray(Long[]::new),
            newest.stream().map(LedgerEntry::locked).toArray(Long[]::new),
            newest.stream().map(LedgerEntry::eventSequence).toArray(Long[]::new));
    }

    private void add(final Series key, final LedgerEntry entry) {
        final List<LedgerEntry> ofBalance = entries.computeIfAbsent(key, absent -> new ArrayList<>());
        final LedgerEntry earlier = ofBalance.isEmpty() ? null : ofBalance.getLast();
        if (earlier != null && (earlier.available() + entry.availableDelta() != entry.available() ||
            earlier.locked() + entry.lockedDelta() != entry.locked())) {
            throw new InconsistentEventsException(
                "the ledger does not add up: " + key + " " + earlier + " is followed by " + entry);
        }
        ofBalance.add(entry);
    }
}
