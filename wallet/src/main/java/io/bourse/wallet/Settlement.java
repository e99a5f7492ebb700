package io.bourse.wallet;

import io.bourse.accounts.data.PaymentState;
import io.bourse.accounts.data.WaitReason;
import io.bourse.wallet.Custodian.Work;
import io.bourse.wallet.chain.Chain;
import io.bourse.wallet.chain.Problem;
import io.bourse.wallet.store.Batch;
import io.bourse.wallet.store.Holdings;
import io.bourse.wallet.store.Holdings.Spend;
import io.bourse.wallet.store.Payment;
import io.bourse.wallet.store.Payments;
import io.bourse.wallet.store.Records;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/** Ends the payments whose slot a final transaction has used. Only evidence from the chain settles or refunds one. */
final class Settlement {
    private final Holdings holdings;
    private final Payments payments;
    private final Chain chain;
    private final Custodian exchange;
    private final Scanner scanner;
    private final Attribution attribution;
    private final Findings findings;

    Settlement(
        final Records records, final Chain chain, final Custodian exchange, final Scanner scanner, final Attribution attribution,
        final Findings findings) {
        this.chain = chain;
        this.exchange = exchange;
        this.scanner = scanner;
        this.attribution = attribution;
        this.findings = findings;
        holdings = records.holdings();
        payments = records.payments();
    }

    /** @param assets those whose transfers the holdings have */
    void settle(final Work work, final List<String> assets) {
        for (final Batch batch : payments.open()) {
            final Spend spend = holdings.spend(batch.slot());
            if (spend != null) {
                batch.payments().forEach(payment -> settle(payment, spend, work, assets));
            }
        }
    }

    private void settle(final Payment payment, final Spend spend, final Work work, final List<String> assets) {
        final String id = payment.withdrawalId();
        try {
            // A restored exchange learns that it is signed, before an operator can reject it.
            if (work.withdrawals().containsKey(id) && work.withdrawals().get(id).state() == PaymentState.WAITING &&
                !work.arePaymentsPaused() && spend.height() > holdings.finalHeight()) {
                exchange.record(work, id, payment.newest().transactionId(), payment.slot());
            }
            if (spend.height() > holdings.finalHeight()) {
                findings.waits(id, WaitReason.CONFIRMATIONS);
                return;
            }
            if (!assets.contains(payment.order().asset())) {
                findings.waits(id, WaitReason.ASSET_CLOSED);
                return;
            }
            findings.waits(id, WaitReason.EVIDENCE);
            outcome(payment, spend).ifPresent(outcome -> end(payment, outcome, spend.transactionId(), work));
        } catch (final Problem.Refused refused) {
            findings.waits(id, WaitReason.EXCHANGE);
            findings.warn("the payment in " + spend.transactionId() + " cannot be ended: " + refused.getMessage());
        }
    }

    /** Empty while the chain proves neither that the payment was made nor that it was not. */
    private Optional<PaymentState> outcome(final Payment payment, final Spend spend) {
        final String transactionId = spend.transactionId();
        if (hasPaid(payment, transactionId)) {
            return Optional.of(PaymentState.SETTLED);
        }
        if (payment.has(transactionId) && !payment.isMadeBy(transactionId)) {
            return Optional.of(PaymentState.REJECTED);
        }
        // It has failed, or a transaction of which nothing is known has taken its slot. The node may also have left out a log.
        scanner.reread(spend.height(), false);
        if (hasPaid(payment, transactionId)) {
            return Optional.of(PaymentState.SETTLED);
        }
        if (!attribution.unexplained(transactionId).isEmpty()) {
            return Optional.empty();
        }
        final Payment.Order order = payment.order();
        final BigDecimal missing = holdings.balance(order.sender(), order.asset())
            .subtract(chain.balance(List.of(order.sender()), order.asset(), holdings.tip()));
        if (!chain.isAtTip()) {
            return Optional.empty();
        }
        if (payment.withdrawalId() != null && missing.compareTo(order.quantity()) >= 0) {
            findings.warn("the transaction " + transactionId + " shows no payment, but the hot address lacks its " +
                order.asset() + ", so withdrawal " + payment.withdrawalId() + " is not refunded");
            return Optional.empty();
        }
        return Optional.of(PaymentState.REJECTED);
    }

    /** A transaction that was signed for a payment and has moved coins has made it, however the node spells the recipient. */
    private boolean hasPaid(final Payment payment, final String transactionId) {
        final Payment.Order order = payment.order();
        final boolean hasMovedCoins = holdings.outgoing(transactionId).stream().anyMatch(it -> it.asset().equals(order.asset()));
        return payment.isMadeBy(transactionId) &&
            (hasMovedCoins || holdings.hasPaid(transactionId, order.asset(), order.address()));
    }

    private void end(final Payment payment, final PaymentState outcome, final String transactionId, final Work work) {
        if (work.withdrawals().containsKey(payment.withdrawalId())) {
            exchange.end(payment.withdrawalId(), outcome, transactionId);
            work.withdrawals().remove(payment.withdrawalId());
            findings.ended(payment.withdrawalId());
        }
        payments.close(payment.id(), outcome);
    }
}
