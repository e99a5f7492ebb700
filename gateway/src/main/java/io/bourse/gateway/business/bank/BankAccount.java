package io.bourse.gateway.business.bank;

import io.bourse.accounts.data.Iban;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.transport.request.AccountCode;
import org.apache.commons.validator.routines.IBANValidator;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The account through which an asset moves. */
public record BankAccount(Asset asset, String number) {
    private static final Pattern IBAN_START = Pattern.compile("[A-Z]{2}[0-9]{2}");
    /** Shorter ones can be prefixes, branches or the visible part of a masked number. */
    private static final Pattern LONG_NUMBER = Pattern.compile("[1-9][0-9]{4,}");

    /** The account that an operator has entered, or an error for the client. */
    public static BankAccount of(final Registry registry, final Asset asset) {
        return new BankAccount(asset, terms(registry, asset).accountNumber());
    }

    public static Row.BankTerms terms(final Registry registry, final Asset asset) {
        return registry.get(Row.BankTerms.class, Index.BANK_TERMS.path(asset.symbol())).orElseThrow(() ->
            AccountCode.NO_BANK.error("An operator has not entered a bank account for " + asset.symbol() + "."));
    }

    /** Whether a file names another account. A national spelling consists of numbers that are also part of the own account. */
    boolean isOther(final String shown) {
        final String own = Iban.plain(number);
        final String plain = Iban.plain(shown);
        final Optional<String> iban = IBAN_START.matcher(plain).results().map(start -> plain.substring(start.start()))
            .flatMap(rest -> IntStream.rangeClosed(1, rest.length()).mapToObj(length -> rest.substring(0, length)))
            .filter(IBANValidator.getInstance()::isValid).findFirst();
        if (iban.isPresent() && Iban.hasForm(own)) {
            return !iban.get().equals(own);
        }
        return !longNumbers(plain).isEmpty() && !longNumbers(own).isEmpty() && !isPart(plain, own) && !isPart(own, plain);
    }

    private static boolean isPart(final String part, final String whole) {
        final String digits = whole.replaceAll("[^0-9]", "");
        return longNumbers(part).stream().allMatch(digits::contains);
    }

    private static List<String> longNumbers(final String text) {
        return LONG_NUMBER.matcher(text).results().map(MatchResult::group).toList();
    }

    /** Refuses a statement of another account, and a file with several. */
    void require(final long line, final String shown, final String first) {
        if (isOther(shown) || !shown.equals(first)) {
            throw Statement.fault(line, "it is of the account " + shown + ": export only " + number);
        }
    }
}
