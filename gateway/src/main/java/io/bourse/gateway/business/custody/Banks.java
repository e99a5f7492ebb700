package io.bourse.gateway.business.custody;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Iban;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.business.bank.BankAccount;
import io.bourse.gateway.business.bank.Payees;
import io.bourse.gateway.business.bank.PaymentFile;
import io.bourse.gateway.business.consent.StrictControls;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.transport.identity.UserRequest;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.Refusals;
import io.bourse.gateway.transport.request.TradingCode;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;

/** The rules for the bank account of an asset, and for the batches in which its withdrawals go to the bank. */
public final class Banks {
    private final ClusterRequests cluster;
    private final Registry registry;
    private final StrictControls controls;

    /** Why a withdrawal of a batch needs attention. */
    public enum Warning { REJECTION_WAITS, NO_HOLDER }

    /** A withdrawal of a batch. Its warning may be null. */
    public record Exported(PaymentFile.Payment payment, Warning warning) {
    }

    public Banks(final ClusterRequests cluster, final Registry registry, final StrictControls controls) {
        this.cluster = cluster;
        this.registry = registry;
        this.controls = controls;
    }

    public List<Row.BankTerms> all() {
        return registry.list(Row.BankTerms.class, Index.BANK_TERMS.path());
    }

    /** The terms of an asset, or an error for the client. */
    public Row.BankTerms terms(final Asset asset) {
        return BankAccount.terms(registry, asset);
    }

    /** Replaces the terms of an asset with those of a request. */
    public Row.BankTerms set(final UserRequest call, final Asset asset) {
        if (NetworkTerms.read(registry).all().stream().anyMatch(each -> each.asset().equals(asset.symbol()))) {
            throw TradingCode.INVALID_STATE.error("A wallet moves " + asset.symbol() + ", so it cannot have a bank.");
        }
        final Parameters given = call.parameters();
        final String number = given.required("account_number");
        if (Iban.hasForm(number) && !Iban.isValid(number)) {
            throw AccountCode.BAD_ADDRESS.error("This IBAN has a typing error.");
        }
        final AssetTerms limits = new AssetTerms(cluster, registry, asset);
        final long step = limits.limit().step();
        final long fee = amount(given, asset, "withdrawal_fee", 0);
        final long least = amount(given, asset, "min_withdrawal", fee + step);
        if (least <= fee) {
            throw TradingCode.INVALID_AMOUNT.error("The min_withdrawal must be above the withdrawal_fee.");
        }
        if (fee % step != 0) {
            throw limits.offStep();
        }
        final Row.BankTerms terms = new Row.BankTerms(asset.symbol(), given.required("account_holder"),
            Iban.hasForm(number) ? Iban.plain(number) : number, given.text("bank_code", ""), given.text("instructions", ""),
            amount(given, asset, "min_deposit", 0), least, fee);
        registry.get(Row.BankTerms.class, Index.BANK_TERMS.path(asset.symbol()))
            .ifPresent(was -> call.was("account_number", was.accountNumber()));
        controls.execute(call, new Command.SetBankTerms(asset.assetId(), terms));
        return terms;
    }

    /** Moves the withdrawals that wait into a batch. */
    public void export(final UserRequest call, final Asset asset, final String batch) {
        Refusals.explain(Refusal.NOT_DUE,
            () -> TradingCode.INVALID_STATE.error("Withdrawals are paused after a restore. Compare them with the bank."),
            () -> controls.execute(call, new Command.ExportPayouts(asset.assetId(), batch)));
    }

    /** The open withdrawals of a batch. */
    public List<Exported> batch(final Asset asset, final String batch) {
        // A rejection that is approved between the two queries must not leave its withdrawal in the list without the mark.
        final List<Row.Proposal> proposals = registry.list(Row.Proposal.class, Index.PROPOSAL.path());
        return registry.list(Row.Payout.class, Index.BANK_PAYOUT.path(asset.symbol(), batch)).stream()
            .map(it -> new Exported(new PaymentFile.Payment(Long.toString(it.withdrawalId()), it.memo(), it.address(),
                new BigDecimal(asset.amountText(it.amount() - it.fee()))), warning(it, proposals))).toList();
    }

    /** The payments of a batch, without those whose rejection waits for its approval. */
    public List<PaymentFile.Payment> payable(final Asset asset, final String batch) {
        return batch(asset, batch).stream().filter(it -> it.warning != Warning.REJECTION_WAITS).map(Exported::payment).toList();
    }

    private static Warning warning(final Row.Payout payout, final List<Row.Proposal> proposals) {
        if (proposals.stream().anyMatch(it -> it.rejects(payout.withdrawalId()))) {
            return Warning.REJECTION_WAITS;
        }
        return Payees.isName(payout.memo()) ? null : Warning.NO_HOLDER;
    }

    private static long amount(final Parameters given, final Asset asset, final String name, final long otherwise) {
        return Objects.requireNonNullElse(AssetTerms.amount(given, asset, name), otherwise);
    }
}
