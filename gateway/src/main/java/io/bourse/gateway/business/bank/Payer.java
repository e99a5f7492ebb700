package io.bourse.gateway.business.bank;

import io.bourse.accounts.data.Iban;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.gateway.business.bank.PaymentFile.Fault;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Parameters;

import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The account from which the withdrawals of an asset are paid, and which payments its bank would refuse.
 *
 * @param address     null if no operator has entered one
 * @param ownAccounts those of all assets
 */
public record Payer(Row.BankTerms terms, Row.PostalAddress address, List<Row.BankTerms> ownAccounts) {
    private static final int STREET_LENGTH_MAX = 70;
    private static final int NUMBER_LENGTH_MAX = 16;
    private static final int TOWN_LENGTH_MAX = 35;

    /** Asks the cluster. An asset without a bank account is an error for the client. */
    public static Payer of(final Registry registry, final Asset asset) {
        return new Payer(BankAccount.terms(registry, asset),
            registry.get(Row.PostalAddress.class, Index.POSTAL_ADDRESS.path(asset.symbol())).orElse(null),
            registry.list(Row.BankTerms.class, Index.BANK_TERMS.path()));
    }

    /** The address in a request, if it has any part of one. */
    public static Optional<Row.PostalAddress> addressIn(final Parameters given, final Asset asset) {
        if (Stream.of("street", "building_number", "post_code", "town", "country").allMatch(it -> given.text(it) == null)) {
            return Optional.empty();
        }
        final String country = given.text("country", "").strip().toUpperCase(Locale.ROOT);
        if (Stream.of("street", "town").anyMatch(it -> given.text(it) == null) ||
            !Locale.getISOCountries(Locale.IsoCountryCode.PART1_ALPHA2).contains(country)) {
            throw AccountCode.BAD_ADDRESS.error("A postal address needs a street, a town, and a country such as DE.");
        }
        return Optional.of(new Row.PostalAddress(asset.symbol(), part(given, "street", STREET_LENGTH_MAX),
            part(given, "building_number", NUMBER_LENGTH_MAX), part(given, "post_code", NUMBER_LENGTH_MAX),
            part(given, "town", TOWN_LENGTH_MAX), country));
    }

    private static String part(final Parameters given, final String name, final int lengthMax) {
        final String text = given.text(name, "");
        final String written = Payees.addressPart(text);
        if (!text.isEmpty() && (written.chars().noneMatch(Character::isLetterOrDigit) ||
            Math.max(text.length(), written.length()) > lengthMax)) {
            throw AccountCode.BAD_ADDRESS.error(
                "The " + name + " must have 1 to " + lengthMax + " characters that a bank can read.");
        }
        return text.strip();
    }

    /** Empty if the symbol of the asset is no code of ISO 4217. */
    Optional<Currency> currency() {
        return Currency.getAvailableCurrencies().stream()
            .filter(it -> it.getCurrencyCode().equals(terms.asset()) && it.getDefaultFractionDigits() >= 0).findFirst();
    }

    /** Why the bank would refuse a payment in any format. Only of currencies with IBANs is it known what banks demand. */
    public Optional<Fault> fault(final PaymentFile.Payment payment) {
        if (Payees.isAmong(ownAccounts, payment.accountNumber())) {
            return Optional.of(Fault.OWN_ACCOUNT);
        }
        return currency().filter(_ -> Iban.isValid(terms.accountNumber()))
            .flatMap(currency -> Payees.problem(terms.asset(), payment.accountNumber()).or(() -> fault(payment, currency)));
    }

    private Optional<Fault> fault(final PaymentFile.Payment payment, final Currency currency) {
        if (!Payees.isName(payment.holder())) {
            return Optional.of(Fault.NO_HOLDER);
        }
        if (payment.amount().stripTrailingZeros().scale() > currency.getDefaultFractionDigits()) {
            return Optional.of(Fault.TOO_MANY_DECIMALS);
        }
        final boolean needsAddress = Payees.isSepa(terms.asset()) &&
            Stream.of(terms.accountNumber(), payment.accountNumber()).anyMatch(Payees::isOutsideEea);
        return needsAddress && address == null ? Optional.of(Fault.NO_PAYER_ADDRESS) : Optional.empty();
    }
}
