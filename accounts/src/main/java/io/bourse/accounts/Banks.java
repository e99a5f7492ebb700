package io.bourse.accounts;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.NetworkRows.Payout;
import io.bourse.accounts.data.PaymentRows.BankTerms;
import io.bourse.accounts.data.PaymentStep;
import io.bourse.accounts.data.Refusal;
import io.bourse.engine.RejectReason;

import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The terms of the assets that move through a bank, and the batches in which operators pay their withdrawals. */
final class Banks {
    private final Rows rows;
    private final Owners owners;
    private final Register register;
    private final Assets assets;
    private final Clearances clearances;

    Banks(final Rows rows, final Owners owners, final Register register, final Assets assets, final Clearances clearances) {
        this.rows = rows;
        this.owners = owners;
        this.register = register;
        this.assets = assets;
        this.clearances = clearances;
    }

    void setTerms(final Command.SetBankTerms it) {
        final BankTerms terms = it.terms();
        Refused.require(terms.asset().equals(owners.symbol(it.assetId())), RejectReason.MALFORMED);
        Refused.require(terms.minDeposit() >= 0, RejectReason.INVALID_AMOUNT);
        Refused.require(terms.withdrawalFee() >= 0, RejectReason.INVALID_AMOUNT);
        Refused.require(terms.minWithdrawal() > terms.withdrawalFee(), RejectReason.INVALID_AMOUNT);
        assets.requireStep(terms.asset(), terms.withdrawalFee());
        rows.put(terms);
    }

    void set(final Command.SetBank it) {
        Refused.require(it.address().asset().equals(it.terms().terms().asset()), RejectReason.MALFORMED);
        setTerms(it.terms());
        rows.put(it.address());
    }

    void export(final Command.ExportBatch it) {
        final String asset = owners.symbol(it.assetId());
        export(asset, it.batch(), it.withdrawalIds().stream().distinct()
            .map(id -> rows.get(Payout.class, Index.BANK_PAYOUT.path(asset, Payout.NO_BATCH, id))).filter(Objects::nonNull));
    }

    void exportAll(final Command.ExportPayouts it) {
        final String asset = owners.symbol(it.assetId());
        export(asset, it.batch(), rows.from(Index.BANK_PAYOUT.path(asset, Payout.NO_BATCH), null)
            .map(entry -> Codec.decode(entry.getValue(), Payout.class)));
    }

    /** A withdrawal is in at most one batch, and a batch never grows. So a repeated request cannot have anything paid twice. */
    private void export(final String asset, final String batch, final Stream<Payout> waiting) {
        Networks.requireShort(Stream.of(batch));
        Refused.require(!batch.equals(Payout.NO_BATCH), RejectReason.MALFORMED);
        Refused.require(!register.areWithdrawalsPaused(), Refusal.NOT_DUE);
        if (rows.first(Payout.class, Index.BANK_PAYOUT.path(asset, batch)) != null) {
            return;
        }
        final Predicate<Long> mayPay = clearances.allowing(Clearances.Act.PAY);
        waiting.filter(payout -> mayPay.test(payout.withdrawalId())).limit(Payout.PER_BATCH_MAX).toList()
            .forEach(payout -> rows.put(payout.with(PaymentStep.EXPORT.target(), batch, List.of(), null)));
    }
}
