package io.bourse.wallet;

import io.bourse.wallet.Custodian.Withdrawal;
import io.bourse.wallet.chain.Problem;
import io.bourse.wallet.store.Payment;
import io.bourse.wallet.store.Payments;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Brings the records up to what the exchange and the chain know, as after their loss. Until then nothing is paid. */
final class Matching {
    private static final int PAGE = 1_000;

    private final Link link;
    private final Payments payments;

    Matching(final Link link) {
        this.link = link;
        payments = link.payments();
    }

    /** @throws Problem if coins have left for which there is no reason */
    void match(final Collection<Withdrawal> open) {
        open.forEach(withdrawal -> adopt(withdrawal, System.currentTimeMillis()));
        for (List<String> page = unmatched(); !page.isEmpty(); page = unmatched()) {
            page.forEach(this::explain);
        }
    }

    private List<String> unmatched() {
        return link.sql().list(row -> row.getString(1), "select distinct transaction_id from transfers " +
            "indexed by transfers_unmatched where sender >= 0 and receiver = -1 and not is_matched limit " + PAGE);
    }

    private void explain(final String transactionId) {
        if (!isSigned(transactionId)) {
            findPayment(transactionId);
        }
        final String elsewhere = link.sql().text("select address from transfers where transaction_id = ? and sender >= 0 " +
            "and receiver = -1 and address is not ?", transactionId, link.settings().coldAddress());
        if (!isSigned(transactionId) && elsewhere != null && !link.settings().accepted().contains(transactionId)) {
            throw new Problem("the transaction " + transactionId + " has paid " + elsewhere + ", and no withdrawal has it: " +
                "find out who made it, and settle its withdrawal with this transaction_id or add it to \"accepted\"");
        }
        link.sql().run("update transfers set is_matched = 1 where transaction_id = ?", transactionId);
    }

    /** After a restore the exchange may lack the slot or a version too. The chain shows which slots a transaction has used. */
    private void findPayment(final String transactionId) {
        final List<String> slots =
            link.sql().list(row -> row.getString(1), "select slot from spends where transaction_id = ?", transactionId);
        for (final Withdrawal each : link.exchange().withdrawalsOf(transactionId)) {
            adopt(each.slot() != null || slots.isEmpty() ? each : each.withSlot(slots.getFirst()), each.requestedMs());
        }
        slots.stream().flatMap(slot -> payments.withSlot(slot).stream())
            .filter(payment -> !isSigned(transactionId) && paysExactly(transactionId, payment.order())).findFirst()
            .ifPresent(payment -> payments.addVersion(payment.id(),
                new Payment.Version(transactionId, null, payment.newest().fee(), false, link.holdings().tip(), true), List.of()));
    }

    private boolean paysExactly(final String transactionId, final Payment.Order order) {
        final String left = "from transfers where transaction_id = ? and sender >= 0 and receiver = -1";
        return link.sql().sum("select quantity " + left, transactionId).compareTo(order.quantity()) == 0 && link.sql().text(
            "select 1 " + left + " and (asset != ? or address != ?)", transactionId, order.asset(), order.address()) == null;
    }

    private boolean isSigned(final String transactionId) {
        return link.sql().text("select 1 from versions where transaction_id = ? and may_be_sent", transactionId) != null;
    }

    private void adopt(final Withdrawal withdrawal, final long signedMs) {
        final Payment known = payments.ofWithdrawal(withdrawal.id());
        if (known != null && known.outcome() != null && !known.outcome().equals(withdrawal.status())) {
            payments.reopen(known);
        }
        if (withdrawal.slot() == null) {
            return;
        }
        if (known != null && !known.slot().equals(withdrawal.slot()) && !known.isDraft()) {
            throw new Problem("withdrawal " + withdrawal.id() + " has transactions with " + known.slot() + " and with " +
                withdrawal.slot() + ": does a second wallet run?");
        }
        link.sql().atomically(() -> {
            withdrawal.transactionIds().forEach(payments::allow);
            // A draft from old records must not compete with what was sent after them.
            Stream.concat(payments.withSlot(withdrawal.slot()).stream(),
                Stream.ofNullable(payments.ofWithdrawal(withdrawal.id())))
                .filter(Payment::isDraft).toList().forEach(payments::discardDrafts);
            final Payment own = payments.ofWithdrawal(withdrawal.id());
            final long id = own != null ? own.id()
                : payments.add(withdrawal.id(), withdrawal.fee(), withdrawal.order(), withdrawal.slot(), signedMs);
            for (final String each : withdrawal.transactionIds()) {
                if (own == null || !own.has(each)) {
                    final BigDecimal fee = own == null ? BigDecimal.ZERO : own.newest().fee();
                    payments.addVersion(id, new Payment.Version(each, null, fee, false, link.holdings().tip(), true),
                        payments.isReserved(withdrawal.slot()) ? List.of() : List.of(withdrawal.slot()));
                }
            }
        });
    }
}
