package io.bourse.gateway.business.custody;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Iban;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.PaymentRows.Address;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Result;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.gateway.business.bank.Payees;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Refusals;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/** Checks and saves the addresses and bank accounts to which a customer can withdraw. */
public final class WithdrawalAddresses {
    private final Registry registry;
    private final Custody custody;
    private final Duration addressDelay;

    public WithdrawalAddresses(
        final Registry registry, final Custody custody, final Duration addressDelay) {
        this.registry = registry;
        this.custody = custody;
        this.addressDelay = addressDelay;
    }

    /** The network and the memo may be null. */
    public Address add(
        final UUID userId, final Asset asset, final String given, final String name, final String networkName,
        final String memo) {
        final Optional<Row.BankTerms> bank = given.startsWith(Address.OF_USER) ? Optional.empty()
            : registry.get(Row.BankTerms.class, Index.BANK_TERMS.path(asset.symbol()));
        final boolean needsIban = bank.map(Row.BankTerms::accountNumber).filter(Iban::hasForm).isPresent();
        if (needsIban && !Iban.isValid(given)) {
            throw AccountCode.BAD_ADDRESS.error("This is no IBAN, or it has a typing error.");
        }
        if (needsIban) {
            Payees.problem(asset.symbol(), given).ifPresent(problem -> {
                throw AccountCode.BAD_ADDRESS.error("This account cannot be paid, because " + problem.text() + ".");
            });
        }
        final String address = needsIban ? Iban.plain(given) : AddressFormat.withoutBlanksOfIban(given);
        if (!address.matches("[!-~]{1,128}")) {
            throw AccountCode.BAD_ADDRESS.error("An address must have 1 to 128 ASCII characters without spaces.");
        }
        if (networkName == null && Payees.isAmong(registry.list(Row.BankTerms.class, Index.BANK_TERMS.path()), address)) {
            throw AccountCode.BAD_ADDRESS.error("This is an account of the exchange: enter your own.");
        }
        if (!name.matches(Field.VISIBLE_NAME)) {
            throw AccountCode.BAD_ADDRESS.error("The name of an address must have at most 64 visible characters.");
        }
        final Row.Network network = address.startsWith(Address.OF_USER) && networkName == null ? null
            : custody.network(asset, networkName);
        final String memoForm =
            network == null ? bank.map(_ -> Field.VISIBLE_NAME).orElse("") : network.hasMemo() ? "[ -~]{1,64}" : "";
        if (memo != null && !memo.matches(memoForm)) {
            throw AccountCode.BAD_MEMO.error("Only some networks have a memo, of up to 64 ASCII characters. " +
                "For a bank account, it is the name of the holder.");
        }
        if ((needsIban || bank.isPresent() && memo != null) && !Payees.isName(memo)) {
            throw AccountCode.BAD_MEMO.error("Give the name of the holder as the memo, in letters that a bank can read.");
        }
        final Command.AddAddress add = new Command.AddAddress(userId, asset.assetId(),
            network == null ? address : AddressFormat.canonical(network, address), name, addressDelay.toMillis(),
            network == null ? null : network.network(), memo);
        final Result.Created added = Refusals.explain(Refusal.TOO_MANY, () -> AccountCode.TOO_MANY_ADDRESSES.error(
            "A user can have at most " + Address.PER_USER_MAX + " addresses; remove one first."),
            () -> registry.execute(add));
        return registry.get(Address.class, Index.ADDRESS.path(userId, added.id()))
            .orElseThrow(() -> Refusals.of(Refusal.UNKNOWN_ADDRESS));
    }
}
