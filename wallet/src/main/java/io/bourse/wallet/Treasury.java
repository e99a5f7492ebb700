package io.bourse.wallet;

import io.bourse.accounts.data.WaitReason;
import io.bourse.wallet.Custodian.Withdrawal;
import io.bourse.wallet.Custodian.Work;
import io.bourse.wallet.chain.Chain;
import io.bourse.wallet.chain.ChainSettings;
import io.bourse.wallet.chain.Problem;
import io.bourse.wallet.chain.Signing;
import io.bourse.wallet.store.Batch;
import io.bourse.wallet.store.Holdings;
import io.bourse.wallet.store.Payment;
import io.bourse.wallet.store.Payments;
import io.bourse.wallet.store.Records;
import io.bourse.wallet.store.Sql;
import io.bourse.wallet.store.Transfer;

import java.math.BigDecimal;
import java.util.List;

/** Moves the wallet's own coins: to the hot address, where withdrawals need them, and the surplus to the cold address. */
final class Treasury {
    /** These have a limit of their own, so that they never take the room of withdrawals. */
    private static final int UNMINED_MAX = 64;
    /** The hot wallet may exceed its maximum by a tenth, so that not each deposit causes a payment. */
    private static final BigDecimal SURPLUS_MIN = new BigDecimal("0.1");

    private final ChainSettings settings;
    private final Sql sql;
    private final Holdings holdings;
    private final Payments payments;
    private final Chain chain;
    private final Broadcaster broadcaster;
    private final Findings findings;

    Treasury(
        final ChainSettings settings, final Records records, final Chain chain, final Broadcaster broadcaster,
        final Findings findings) {
        this.settings = settings;
        this.chain = chain;
        this.broadcaster = broadcaster;
        this.findings = findings;
        sql = records.sql();
        holdings = records.holdings();
        payments = records.payments();
    }

    /**
     * @param assets   those that may be moved
     * @param unfunded the withdrawals for which the hot wallet has too little
     */
    void move(final Work work, final List<String> assets, final List<Withdrawal> unfunded) {
        try {
            final long room = UNMINED_MAX - payments.unmined().stream().filter(batch -> !batch.hasWithdrawals()).count();
            chain.upkeep(assets, !unfunded.isEmpty()).stream().limit(Math.max(0, room)).forEach(order -> begin(order, work));
        } catch (final Problem.Refused refused) {
            findings.warn("sweeps wait: " + refused.getMessage());
        }
        assets.forEach(asset -> moveSurplus(asset, work));
        unfunded.forEach(this::explain);
    }

    /** What the withdrawals that are not signed yet will need stays in the hot wallet. */
    private void moveSurplus(final String asset, final Work work) {
        final BigDecimal most = settings.assets().get(asset).hotMax();
        if (most == null) {
            return;
        }
        final BigDecimal needed = work.withdrawals().values().stream().filter(each -> each.asset().equals(asset))
            .filter(each -> !each.state().isSigned()).map(Withdrawal::quantity).reduce(BigDecimal.ZERO, BigDecimal::add);
        final BigDecimal surplus = chain.spendable(asset).subtract(most).subtract(needed);
        if (surplus.compareTo(settings.dust().max(most.multiply(SURPLUS_MIN))) > 0) {
            begin(new Payment.Order(Transfer.HOT, asset, chain.spelling(settings.coldAddress()).orElseThrow(), surplus), work);
        }
    }

    private void begin(final Payment.Order order, final Work work) {
        final String payment = "the payment of " + order.asset() + " to " + order.address();
        try {
            switch (chain.sign(List.of(order))) {
                case final Signing.Signed signed -> broadcaster.send(store(order, signed), work, false);
                case final Signing.Impossible impossible -> findings.warn(payment + " waits: " + impossible.reason());
                default -> findings.warn(payment + " waits for coins for its fee: send some to " +
                    holdings.address(Transfer.HOT));
            }
        } catch (final Problem.Refused refused) {
            findings.warn(payment + " waits: " + refused.getMessage());
        }
    }

    private Batch store(final Payment.Order order, final Signing.Signed signed) {
        final String slot = signed.slots().getFirst();
        sql.atomically(() -> {
            payments.reserve(slot, signed.slots());
            payments.add(null, BigDecimal.ZERO, order, slot, System.currentTimeMillis(),
                new Payment.Version(signed.transactionId(), signed.bytes(), signed.fee(), false, holdings.tip()));
        });
        return payments.batch(slot);
    }

    /** Coins that are on their way to the hot address are no problem for the operator. */
    private void explain(final Withdrawal withdrawal) {
        final boolean areMoving = !payments.open().isEmpty() || holdings.hasRecentTransfers();
        if (areMoving && holdings.total(withdrawal.asset()).compareTo(withdrawal.quantity()) > 0) {
            findings.waits(withdrawal.id(), WaitReason.MOVING_COINS);
            return;
        }
        findings.waits(withdrawal.id(), WaitReason.FUNDS);
        findings.warn("the hot wallet is short of " + withdrawal.asset() + " or of coins for fees: send some to " +
            holdings.address(Transfer.HOT));
    }
}
