package io.bourse.gateway.business.custody;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Iban;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.business.bank.BankAccount;
import io.bourse.gateway.business.bank.Payees;
import io.bourse.gateway.business.bank.Payer;
import io.bourse.gateway.business.consent.StrictControls;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.transport.identity.UserRequest;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.TradingCode;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The rules for the bank account of an asset. */
public final class Banks {
    private final ClusterRequests cluster;
    private final Registry registry;
    private final StrictControls controls;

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

    public Optional<Row.PostalAddress> address(final String asset) {
        return registry.get(Row.PostalAddress.class, Index.POSTAL_ADDRESS.path(asset));
    }

    /** Replaces the terms of an asset with those of a request. Without a postal address, the present one stays. */
    public Row.BankTerms set(final UserRequest call, final Asset asset) {
        if (NetworkTerms.read(registry).all().stream().anyMatch(each -> each.asset().equals(asset.symbol()))) {
            throw TradingCode.INVALID_STATE.error("A wallet moves " + asset.symbol() + ", so it cannot have a bank.");
        }
        final Parameters given = call.parameters();
        final String number = given.required("account_number");
        if (Iban.hasForm(number) && !Iban.isValid(number)) {
            throw AccountCode.BAD_ADDRESS.error("This IBAN has a typing error.");
        }
        if (number.codePoints().noneMatch(Character::isLetterOrDigit)) {
            throw AccountCode.BAD_ADDRESS.error("The account_number must have letters or digits.");
        }
        if (!Payees.isName(given.required("account_holder"))) {
            throw AccountCode.BAD_NAME.error("The account_holder must have letters that a bank can read.");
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
        final Command.SetBankTerms command = new Command.SetBankTerms(asset.assetId(), terms);
        Payer.addressIn(given, asset).ifPresentOrElse(
            address -> controls.execute(call, new Command.SetBank(command, address)), () -> controls.execute(call, command));
        return terms;
    }

    private static long amount(final Parameters given, final Asset asset, final String name, final long otherwise) {
        return Objects.requireNonNullElse(AssetTerms.amount(given, asset, name), otherwise);
    }
}
