package io.bourse.accounts;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.ExchangeRows.Counters;
import io.bourse.accounts.data.ExchangeRows.Status;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.engine.RejectReason;

import java.time.Instant;
import java.util.List;
import java.util.Objects;

/** What concerns the whole exchange: the import, the pause of withdrawals, ids, keys, backups and the audit log. */
final class Register {
    private static final int ONLY = 1;

    private final Rows rows;
    private Row.Backups backups = Row.Backups.NONE;

    Register(final Rows rows) {
        this.rows = rows;
    }

    boolean isOpen() {
        return status().opened() != null;
    }

    Instant opened() {
        return status().opened();
    }

    boolean areWithdrawalsPaused() {
        return status().withdrawalsPaused() != null;
    }

    /** Several gateways may import at once, and one may begin again: they all send the same rows. */
    void take(final Command.Import command) {
        Refused.require(command.rows().stream().noneMatch(row -> row instanceof Status || row instanceof Counters ||
            row instanceof Row.Level || row instanceof Row.Verification || row instanceof Row.MailCode ||
            row instanceof Row.Notice || !Rows.isPublished(row)), RejectReason.MALFORMED);
        for (final Row row : command.rows()) {
            rows.put(row);
            if (row instanceof final Row.Address address) {
                raise(address.addressId(), 0);
            } else if (row instanceof final Row.AuditEntry entry) {
                raise(0, entry.entryId());
            } else if (rows.hasExpired(row) && row.isHistory()) {
                rows.forget(row);
            }
        }
    }

    void open() {
        rows.put(new Status(ONLY, rows.now(), status().withdrawalsPaused()));
    }

    void onRestored(final Row.Restore restore) {
        raise(restore.skippedId(), restore.skippedId());
        rows.put(restore);
        rows.put(new Status(ONLY, status().opened(), rows.now()));
    }

    void setMasterKeys(final Command.SetMasterKeys it) {
        Refused.require(!it.fingerprints().isEmpty(), RejectReason.MALFORMED);
        final Row.MasterKeys present = rows.get(Row.MasterKeys.class, Index.MASTER_KEYS.path());
        Refused.require(it.former().equals(present == null ? List.of() : present.fingerprints()), Refusal.UNKNOWN);
        rows.put(new Row.MasterKeys(it.fingerprints()));
    }

    /** The member's thread asks for this regularly, and must not allocate. */
    Row.Backups backups() {
        if (backups == Row.Backups.NONE && rows.count(Index.BACKUPS) > 0) {
            backups = rows.get(Row.Backups.class, Index.BACKUPS.path());
        }
        return backups;
    }

    void noteBackup() {
        backups = new Row.Backups(rows.now(), backups().verified(), backups().faultCount());
        rows.put(backups);
    }

    void noteVerification(final Command.NoteVerification it) {
        Refused.require(it.faultCount() >= 0, RejectReason.MALFORMED);
        backups = new Row.Backups(backups().completed(), rows.now(), it.faultCount());
        rows.put(backups);
    }

    void resumeWithdrawals() {
        rows.put(new Status(ONLY, status().opened(), null));
    }

    long nextAddressId() {
        return raise(counters().lastAddressId() + 1, 0).lastAddressId();
    }

    long beginAudit(final Command.BeginAudit it) {
        final long entryId = raise(0, counters().lastEntryId() + 1).lastEntryId();
        rows.put(new Row.AuditEntry(
            entryId, rows.now(), it.userId(), it.apiKey(), it.address(), it.action(), it.subject(), it.request()));
        return entryId;
    }

    void endAudit(final Command.EndAudit it) {
        Refused.require(it.entryId() > 0 && it.entryId() <= counters().lastEntryId(), Refusal.UNKNOWN);
        rows.put(new Row.AuditOutcome(it.entryId(), rows.now(), it.outcome(), it.before()));
    }

    private Counters raise(final long addressId, final long entryId) {
        final Counters before = counters();
        final Counters after = new Counters(Math.max(before.lastAddressId(), addressId), Math.max(before.lastEntryId(), entryId));
        rows.store(after, Codec.encode(after));
        return after;
    }

    private Counters counters() {
        return Objects.requireNonNullElse(rows.get(Counters.class, Index.COUNTERS.path()), new Counters(0, 0));
    }

    private Status status() {
        return Objects.requireNonNullElse(rows.get(Status.class, Index.STATUS.path()), new Status(ONLY, null, null));
    }
}
