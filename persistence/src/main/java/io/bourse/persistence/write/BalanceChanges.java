package io.bourse.persistence.write;

import io.bourse.persistence.database.Layout;
import io.bourse.persistence.jooq.Routines;
import io.bourse.persistence.write.LedgerRows.Entry;
import io.bourse.schema.BalanceChangedDecoder;
import io.bourse.schema.OrderRecordDecoder;
import org.jooq.DSLContext;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Balance changes of a batch of events: ledger entries, which add up to zero, and the last value of each balance. */
final class BalanceChanges {
    private static final Comparator<BalanceKey> KEY_ORDER =
        Comparator.comparingLong(BalanceKey::accountId).thenComparingInt(BalanceKey::assetId);

    private final Map<BalanceKey, List<Entry>> entries = new HashMap<>();
    private final LedgerRows ledger = new LedgerRows();
    private final Custody custody;

    BalanceChanges(final Custody custody) {
        this.custody = custody;
    }

    void clear() {
        entries.clear();
    }

    void onChanged(final BalanceChangedDecoder event, final long eventSequence, final long timestampNs) {
        final Entry entry = new Entry(eventSequence, event.availableDelta(), event.lockedDelta(), event.available(),
            event.locked(), event.cause().name(), event.referenceId(), event.instrumentId(), timestampNs);
        add(new BalanceKey(event.accountId(), event.assetId()), entry);
        if (Custody.isConcerned(event.cause())) {
            final long delta = -(entry.availableDelta() + entry.lockedDelta());
            add(new BalanceKey(Layout.CUSTODY_ACCOUNT_ID, event.assetId()), new Entry(eventSequence, delta, 0,
                custody.add(event.assetId(), delta), 0, entry.cause(), entry.referenceId(), entry.instrumentId(), timestampNs));
        }
    }

    void onReservation(final OrderRecordDecoder order, final long eventSequence, final long timestampNs) {
        add(new BalanceKey(order.accountId(), order.assetId()), new Entry(eventSequence, -order.lockedDelta(),
            order.lockedDelta(), order.available(), order.locked(), order.cause().name(), order.orderId(), order.instrumentId(),
            timestampNs));
    }

    void write(final Connection connection, final DSLContext dsl) throws SQLException {
        if (entries.isEmpty()) {
            return;
        }
        // In the order of the indexes, so that PostgreSQL finds their pages in its caches.
        final List<BalanceKey> keys = entries.keySet().stream().sorted(KEY_ORDER).toList();
        ledger.clear();
        keys.forEach(key -> ledger.add(key.accountId, key.assetId, entries.get(key)));
        ledger.write(connection);
        final List<Entry> newest = keys.stream().map(key -> entries.get(key).getLast()).toList();
        Routines.setBalances(dsl.configuration(), keys.stream().map(BalanceKey::accountId).toArray(Long[]::new),
            keys.stream().map(BalanceKey::assetId).toArray(Integer[]::new),
            newest.stream().map(Entry::available).toArray(Long[]::new), newest.stream().map(Entry::locked).toArray(Long[]::new),
            newest.stream().map(Entry::eventSequence).toArray(Long[]::new));
    }

    private void add(final BalanceKey key, final Entry entry) {
        final List<Entry> ofBalance = entries.computeIfAbsent(key, absent -> new ArrayList<>());
        final Entry earlier = ofBalance.isEmpty() ? null : ofBalance.getLast();
        if (earlier != null && (earlier.available() + entry.availableDelta() != entry.available() ||
            earlier.locked() + entry.lockedDelta() != entry.locked())) {
            throw new InconsistentEventsException(
                "the ledger does not add up: " + key + " " + earlier + " is followed by " + entry);
        }
        ofBalance.add(entry);
    }

    private record BalanceKey(long accountId, int assetId) {
    }
}
