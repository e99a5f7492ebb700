package io.bourse.wallet.store;

import io.bourse.accounts.data.PaymentState;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** The payments of the wallet and the slots that they have reserved. */
public final class Payments {
    /** A sweep can fail once by chance, or lose its nonce to one that lost records no longer have. Each failure may cost gas. */
    private static final int FAILURES_MAX = 3;
    private static final String UNMINED = "is_open and slot not in (select slot from spends)";

    private final Sql sql;

    /** Uses the file of a network. */
    public Payments(final Sql sql) {
        this.sql = sql;
    }

    /** The batches that are not final, oldest first. */
    public List<Batch> open() {
        return batches("is_open");
    }

    /** The batches whose slot no block has used, oldest first. */
    public List<Batch> unmined() {
        return batches(UNMINED);
    }

    /** The payment of a withdrawal; null if it has none. */
    public Payment ofWithdrawal(final String withdrawalId) {
        return where("withdrawal_id = ?", withdrawalId).stream().findFirst().orElse(null);
    }

    /** The open payments with a slot, of which there must be one. */
    public Batch batch(final String slot) {
        return batches("is_open and slot = ?", slot).getFirst();
    }

    /** All payments, open or not, whose slot a transaction has used. */
    public List<Payment> withSlotOf(final String transactionId) {
        return where("slot in (select slot from spends where transaction_id = ?)", transactionId);
    }

    /** The payments that a transaction was signed to make. */
    public List<Payment> madeBy(final String transactionId) {
        return where("id in (select payment_id from versions where transaction_id = ? and not is_cancel)", transactionId);
    }

    /** Whether an open payment uses a slot. */
    public boolean isReserved(final String slot) {
        return sql.text("select 1 from reserved where slot = ?", slot) != null;
    }

    /** Whether a payment from or to an address is open, or too many from it have failed since a time. */
    public boolean isBusy(final long number, final String address, final long failedSinceMs) {
        return sql.text("select 1 from payments where is_open and (sender = ? or address = ?)", number, address) != null ||
            sql.number(0, "select count(*) from payments where sender = ? and signed_ms > ? and outcome = 'REJECTED'",
                number, failedSinceMs) >= FAILURES_MAX;
    }

    /** The sum of the withdrawals of an asset that were signed since a time and have not failed. */
    public BigDecimal withdrawnSince(final String asset, final long timeMs) {
        return sql.sum("select quantity from payments where signed_ms > ? and asset = ? and withdrawal_id is not null " +
            "and outcome is not 'REJECTED'", timeMs, asset);
    }

    /** Adds a payment with its first version, reserves its slot, and returns its id. */
    public long add(
        final String withdrawalId, final BigDecimal withdrawalFee, final Payment.Order order, final String slot,
        final long signedMs, final Payment.Version version) {
        final long id = sql.number(0, "select max(id) from payments") + 1;
        sql.atomically(() -> {
            sql.run("insert into payments values (?, ?, ?, ?, ?, ?, ?, ?, ?, null, 1)", id, withdrawalId, withdrawalFee,
                order.sender(), order.asset(), order.address(), order.quantity(), slot, signedMs);
            addVersion(id, version);
            reserveOwnSlot(id);
        });
        return id;
    }

    /** Makes a version the newest. */
    public void addVersion(final long paymentId, final Payment.Version it) {
        sql.run("replace into versions values (?, ?, ?, ?, ?, ?)", it.transactionId(), paymentId, it.bytes(), it.fee(),
            it.isCancel(), it.height());
    }

    /** Reserves slots for a batch. It fails if another batch has one of them. */
    public void reserve(final String batchSlot, final List<String> slots) {
        for (final String slot : slots) {
            sql.run("delete from reserved where slot = ? and batch_slot = ?", slot, batchSlot);
            sql.run("insert into reserved values (?, ?)", slot, batchSlot);
        }
    }

    /** Records how the exchange has ended a payment. It stays open until the chain agrees. */
    public void setState(final long paymentId, final PaymentState ended) {
        sql.run("update payments set outcome = ? where id = ?", ended.name(), paymentId);
    }

    /** Ends a payment. The last one of a batch frees its slots. */
    public void close(final long paymentId, final PaymentState ended) {
        sql.atomically(() -> {
            sql.run("update payments set outcome = ?, is_open = 0 where id = ?", ended.name(), paymentId);
            freeSlots();
        });
    }

    /** Takes back the outcome, which the exchange no longer has. */
    public void reopen(final Payment payment) {
        sql.atomically(() -> {
            sql.run("update payments set outcome = null, is_open = 1 where id = ?", payment.id());
            reserveOwnSlot(payment.id());
        });
    }

    /** Forgets a batch that moves only the wallet's own coins. */
    public void discard(final Batch batch) {
        sql.atomically(() -> {
            sql.run("delete from payments where slot = ? and withdrawal_id is null", batch.slot());
            freeSlots();
        });
    }

    private void reserveOwnSlot(final long paymentId) {
        sql.run("replace into reserved select slot, slot from payments where id = ?", paymentId);
    }

    private void freeSlots() {
        sql.run("delete from reserved where not exists (select 1 from payments where slot = batch_slot and is_open)");
    }

    private List<Batch> batches(final String condition, final Object... values) {
        return where(condition + " order by id", values).stream()
            .collect(Collectors.groupingBy(Payment::slot, LinkedHashMap::new, Collectors.toList())).entrySet().stream()
            .map(each -> new Batch(each.getKey(), each.getValue())).toList();
    }

    private List<Payment> where(final String condition, final Object... values) {
        return sql.list(row -> new Payment(row.getLong("id"), row.getString("withdrawal_id"),
            new Payment.Order(
                row.getLong("sender"), row.getString("asset"), row.getString("address"), row.getBigDecimal("quantity")),
            row.getString("slot"), PaymentState.valueOf(row.getString("state")), versions(row.getLong("id"))),
            "select *, coalesce(outcome, 'PAYING') as state from payments where " + condition, values);
    }

    private List<Payment.Version> versions(final long paymentId) {
        return sql.list(row -> new Payment.Version(row.getString("transaction_id"), row.getString("bytes"),
            row.getBigDecimal("fee"), row.getBoolean("is_cancel"), row.getLong("height")),
            "select * from versions where payment_id = ? order by rowid", paymentId);
    }
}
