package io.bourse.wallet.store;

import java.math.BigDecimal;
import java.util.List;

/** The payments of the wallet and the slots that they have reserved. */
public final class Payments {
    private static final String UNMINED = "is_open and slot not in (select slot from spends)";

    private final Sql sql;

    /** Uses the file of a network. */
    public Payments(final Sql sql) {
        this.sql = sql;
    }

    /** Those that are not final, oldest first. */
    public List<Payment> open() {
        return where("is_open order by id");
    }

    /** Those whose slot no block has used. */
    public List<Payment> unmined() {
        return where(UNMINED);
    }

    /** The payment of a withdrawal; null if it has none. */
    public Payment ofWithdrawal(final String withdrawalId) {
        return where("withdrawal_id = ?", withdrawalId).stream().findFirst().orElse(null);
    }

    /** The payment with an id; null if it was discarded. */
    public Payment withId(final long id) {
        return where("id = ?", id).stream().findFirst().orElse(null);
    }

    /** Those that have a slot. Only lost records lead to more than one. */
    public List<Payment> withSlot(final String slot) {
        return where("slot = ?", slot);
    }

    /** Whether an open payment uses a slot. */
    public boolean isReserved(final String slot) {
        return sql.text("select 1 from reserved where slot = ?", slot) != null;
    }

    /** Whether a payment from or to an address is open, or one from it has failed since a time. */
    public boolean isBusy(final long number, final String address, final long failedSinceMs) {
        return sql.text("select 1 from payments where is_open and (sender = ? or address = ?)", number, address) != null ||
            sql.text("select 1 from payments where sender = ? and signed_ms > ? and outcome = 'REJECTED'",
                number, failedSinceMs) != null;
    }

    /** The sum of the withdrawals of an asset that were signed since a time and have not failed. */
    public BigDecimal withdrawnSince(final String asset, final long timeMs) {
        return sql.sum("select quantity from payments where signed_ms > ? and asset = ? and withdrawal_id is not null " +
            "and outcome is not 'REJECTED'", timeMs, asset);
    }

    /** Adds a payment, which needs a version in the same change, and returns its id. */
    public long add(
        final String withdrawalId, final BigDecimal withdrawalFee, final Payment.Order order, final String slot,
        final long signedMs) {
        sql.run("insert into payments values (null, ?, ?, ?, ?, ?, ?, ?, ?, null, 1)", withdrawalId, withdrawalFee,
            order.sender(), order.asset(), order.address(), order.quantity(), slot, signedMs);
        return sql.number(0, "select last_insert_rowid()");
    }

    /** Makes a version the newest. It fails if another payment has reserved one of the slots. */
    public void addVersion(final long paymentId, final Payment.Version it, final List<String> slots) {
        sql.atomically(() -> {
            sql.run("replace into versions values (?, ?, ?, ?, ?, ?, ?)", it.transactionId(), paymentId, it.bytes(), it.fee(),
                it.isCancel(), it.height(), it.mayBeSent());
            for (final String slot : slots) {
                sql.run("delete from reserved where slot = ? and payment_id = ?", slot, paymentId);
                sql.run("insert into reserved values (?, ?)", slot, paymentId);
            }
        });
    }

    /** Records that a version may be broadcast. */
    public void allow(final String transactionId) {
        sql.run("update versions set may_be_sent = 1 where transaction_id = ? and not may_be_sent", transactionId);
    }

    /** Removes the versions that were never allowed, and the payment if it has no others. */
    public void discardDrafts(final Payment payment) {
        sql.run(payment.isDraft() ? "delete from payments where id = ?"
            : "delete from versions where payment_id = ? and not may_be_sent", payment.id());
    }

    /** Ends a payment and frees its slots. */
    public void close(final Payment payment, final String outcome) {
        sql.atomically(() -> {
            sql.run("update payments set outcome = ?, is_open = 0 where id = ?", outcome, payment.id());
            sql.run("delete from reserved where payment_id = ?", payment.id());
        });
    }

    /** Takes back the outcome, which the exchange no longer has. */
    public void reopen(final Payment payment) {
        sql.run("update payments set outcome = null, is_open = 1 where id = ?", payment.id());
    }

    private List<Payment> where(final String condition, final Object... values) {
        return sql.list(row -> new Payment(row.getLong("id"), row.getString("withdrawal_id"),
            new Payment.Order(
                row.getLong("sender"), row.getString("asset"), row.getString("address"), row.getBigDecimal("quantity")),
            row.getString("slot"), row.getString("outcome"), versions(row.getLong("id"))),
            "select * from payments where " + condition, values);
    }

    private List<Payment.Version> versions(final long paymentId) {
        return sql.list(row -> new Payment.Version(row.getString("transaction_id"), row.getString("bytes"),
            row.getBigDecimal("fee"), row.getBoolean("is_cancel"), row.getLong("height"), row.getBoolean("may_be_sent")),
            "select * from versions where payment_id = ? order by rowid", paymentId);
    }
}
