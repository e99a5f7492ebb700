package io.bourse.wallet;

import io.bourse.wallet.Custodian.Withdrawal;
import io.bourse.wallet.Custodian.Work;
import io.bourse.wallet.chain.Chain;
import io.bourse.wallet.chain.ChainSettings;
import io.bourse.wallet.chain.Problem;
import io.bourse.wallet.store.Holdings;
import io.bourse.wallet.store.Payment;
import io.bourse.wallet.store.Payments;
import io.bourse.wallet.store.Transfer;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/**
 * Makes payments and follows them until they are final. A transaction is signed, stored, recorded by the exchange and only
 * then broadcast. Only the chain decides the outcome.
 */
final class Payer {
    /** Nodes keep a limited number of transactions of one sender. */
    private static final int UNMINED_MAX = 64;
    /** The exchange records 20; the others are left for a cancellation. */
    private static final int RAISES_MAX = 14;
    private static final Duration DAY = Duration.ofDays(1);
    /** The hot wallet may exceed its maximum by a tenth, so that not each deposit causes a payment. */
    private static final BigDecimal SURPLUS_MIN = new BigDecimal("0.1");

    private final Link link;
    private final Payments payments;
    private final Set<String> sent = new HashSet<>();
    private String sentAtBlock;

    Payer(final Link link) {
        this.link = link;
        payments = link.payments();
    }

    void pay(final Work work) {
        final String newestBlock = link.holdings().hash(link.holdings().tip());
        if (!Objects.equals(newestBlock, sentAtBlock)) {
            sent.clear();
            sentAtBlock = newestBlock;
        }
        for (final Payment each : payments.open()) {
            follow(each, each.withdrawalId() == null ? null : work.withdrawals().get(each.withdrawalId()));
        }
        int room = UNMINED_MAX - payments.unmined().size();
        final Set<String> wanted = new HashSet<>();
        for (final Withdrawal each : work.withdrawals().values()) {
            if (each.status().equals("WAITING") && payments.ofWithdrawal(each.id()) == null) {
                wanted.add(each.asset());
                room -= room > 0 && !work.isPaused() && isAllowed(each) && begin(each.order(), each) ? 1 : 0;
            }
        }
        // Sweeps do not wait for room, because the withdrawals may be waiting for them.
        if (room > -UNMINED_MAX) {
            link.chain().chores().forEach(order -> begin(order, null));
            link.settings().assets().keySet().stream().filter(asset -> !wanted.contains(asset)).forEach(this::moveSurplus);
        }
    }

    private boolean isAllowed(final Withdrawal withdrawal) {
        final ChainSettings.Coin coin = link.settings().assets().get(withdrawal.asset());
        if (coin == null) {
            link.warn("withdrawals of " + withdrawal.asset() + " wait, because chains.json lacks this asset");
            return false;
        }
        final BigDecimal before = payments.withdrawnSince(withdrawal.asset(), System.currentTimeMillis() - DAY.toMillis());
        if (before.add(withdrawal.quantity()).compareTo(coin.perDay()) > 0) {
            link.warn("withdrawals of " + withdrawal.asset() + " wait, because they would exceed per_day");
            return false;
        }
        return true;
    }

    private void moveSurplus(final String asset) {
        final BigDecimal most = link.settings().assets().get(asset).hotMax();
        final BigDecimal surplus = most == null ? BigDecimal.ZERO : link.chain().spendable(asset).subtract(most);
        if (surplus.compareTo(link.settings().dust()) > 0 && surplus.compareTo(most.multiply(SURPLUS_MIN)) > 0) {
            begin(new Payment.Order(Transfer.HOT, asset, link.settings().coldAddress(), surplus), null);
        }
    }

    /** @param withdrawal null for a payment of the wallet itself */
    private boolean begin(final Payment.Order order, final Withdrawal withdrawal) {
        final Chain.Signed signed = link.chain().sign(order);
        if (signed == null) {
            link.warn("the hot wallet is short of " + order.asset() + " or of coins for fees: send some to " +
                link.holdings().address(Transfer.HOT));
            return false;
        }
        final long[] id = new long[1];
        link.sql().atomically(() -> {
            id[0] = payments.add(withdrawal == null ? null : withdrawal.id(),
                withdrawal == null ? BigDecimal.ZERO : withdrawal.fee(),
                order, signed.slots().getFirst(), System.currentTimeMillis());
            payments.addVersion(id[0], version(signed, false, withdrawal == null), signed.slots());
        });
        return send(payments.withId(id[0]), withdrawal);
    }

    /** @param withdrawal null unless the exchange has it open */
    private void follow(final Payment payment, final Withdrawal withdrawal) {
        final Holdings.Spend spend = link.holdings().spend(payment.slot());
        if (payment.isDraft() && (spend != null || withdrawal == null)) {
            payments.discardDrafts(payment);
        } else if (spend == null) {
            replaceIfDue(payment, withdrawal);
            send(payments.withId(payment.id()), withdrawal);
        } else if (spend.height() <= link.holdings().finalHeight()) {
            finish(payment, withdrawal, spend.transactionId());
        } else if (withdrawal != null && withdrawal.slot() == null) {
            send(payment, withdrawal);
        }
    }

    private void replaceIfDue(final Payment payment, final Withdrawal withdrawal) {
        final Payment.Version newest = payment.newest();
        final boolean isCancel = withdrawal == null ? payment.withdrawalId() != null && !Payment.SETTLED.equals(payment.outcome())
            : withdrawal.status().equals("CANCELLING");
        final boolean isLate = link.holdings().tip() - newest.height() >= link.settings().replaceAfterBlocks();
        final boolean isFirstCancel = isCancel && !newest.isCancel();
        if (!newest.mayBeSent() || !isLate && !isFirstCancel) {
            return;
        }
        final Chain.Signed signed =
            isFirstCancel || payment.versions().size() <= RAISES_MAX ? link.chain().replace(payment, isCancel) : null;
        if (signed == null) {
            link.warn("the transaction " + newest.transactionId() + " is not mined and its fee cannot be raised: " +
                "see max_fee_rate and the coins for fees");
        } else {
            // A payment that was adopted may share its slot with another.
            payments.addVersion(payment.id(),
                version(signed, isCancel, withdrawal == null || payment.has(signed.transactionId())),
                signed.slots().subList(1, signed.slots().size()));
        }
    }

    /** A restored exchange is told again of what it has forgotten, and its refusal does not take back what was sent. */
    private boolean send(final Payment payment, final Withdrawal withdrawal) {
        final Payment.Version newest = payment.newest();
        try {
            if (withdrawal != null && !withdrawal.transactionIds().contains(newest.transactionId())) {
                link.exchange().noteTransaction(withdrawal, newest.transactionId(), payment.slot());
                payments.allow(newest.transactionId());
            } else if (!newest.mayBeSent()) {
                payments.discardDrafts(payment);
                return false;
            }
        } catch (final Problem.Refused refused) {
            if (!refused.code().equals("INVALID_STATE")) {
                link.warn("withdrawal " + withdrawal.id() + " waits: " + refused.getMessage());
            }
            payments.discardDrafts(payment);
            return false;
        }
        try {
            if (newest.bytes() != null && !sent.contains(newest.transactionId())) {
                link.chain().broadcast(newest.bytes());
                sent.add(newest.transactionId());
            }
        } catch (final Problem.Refused refused) {
            link.warn("the transaction " + newest.transactionId() + " waits: " + refused.getMessage());
        }
        return true;
    }

    private void finish(final Payment payment, final Withdrawal withdrawal, final String transactionId) {
        final Payment.Order order = payment.order();
        final boolean isPaid =
            payment.has(transactionId) && link.holdings().hasPaid(transactionId, order.asset(), order.address());
        try {
            if (withdrawal != null) {
                link.exchange().finish(withdrawal, isPaid, transactionId);
            }
            payments.close(payment, isPaid ? Payment.SETTLED : Payment.REJECTED);
        } catch (final Problem.Refused refused) {
            link.warn("withdrawal " + withdrawal.id() + " cannot be ended: " + refused.getMessage());
        }
    }

    private Payment.Version version(final Chain.Signed signed, final boolean isCancel, final boolean mayBeSent) {
        return new Payment.Version(signed.transactionId(), signed.bytes(), signed.fee(), isCancel, link.holdings().tip(),
            mayBeSent);
    }
}
