package io.bourse.gateway.business.bank;

import com.ibm.icu.text.Transliterator;
import io.bourse.accounts.data.Iban;
import io.bourse.accounts.data.Row;
import org.apache.commons.validator.routines.IBANValidator;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a payment file can say about those whom it pays. One name or account that a bank refuses would stop a whole batch. */
public final class Payees {
    /** The limit of SEPA, which is half that of the schema. */
    private static final int NAME_LENGTH_MAX = 70;
    /** Banks need accept only the basic Latin characters of EPC217-08. */
    private static final Pattern OTHER_CHARACTERS = Pattern.compile("[^A-Za-z0-9?:().,'+-]+");
    /** The countries of the SEPA schemes, by the codes with which their IBANs begin. */
    private static final Set<String> SEPA = Set.of(("AD AL AT BE BG CH CY CZ DE DK EE ES FI FR GB GI GR HR HU IE IS IT LI LT " +
        "LU LV MC MD ME MK MT NL NO PL PT RO RS SE SI SK SM VA").split(" "));
    /** Those of them outside the European Economic Area. */
    private static final Set<String> OUTSIDE_EEA = Set.of("AD AL CH GB GI MC MD ME MK RS SM VA".split(" "));

    private Payees() {
    }

    /** Loading the rules takes a moment, which only an exchange with a bank account needs to spend. */
    private static final class Rules {
        private static final Transliterator TO_LATIN = Transliterator.getInstance("Any-Latin; Latin-ASCII");
    }

    /** Whether euros go as SEPA payments. Other currencies go as ordinary transfers. */
    static boolean isSepa(final String asset) {
        return "EUR".equals(asset);
    }

    /** Why the number of an account cannot be paid in an asset. */
    public static Optional<PaymentFile.Fault> problem(final String asset, final String number) {
        final String iban = Iban.plain(number);
        if (!IBANValidator.getInstance().isValid(iban)) {
            return Optional.of(PaymentFile.Fault.NO_IBAN);
        }
        final boolean isOutside = isSepa(asset) && !SEPA.contains(iban.substring(0, 2));
        return isOutside ? Optional.of(PaymentFile.Fault.OUTSIDE_SEPA) : Optional.empty();
    }

    /** Whether a SEPA payment from or to this IBAN must have the address of its payer. */
    static boolean isOutsideEea(final String iban) {
        return OUTSIDE_EEA.contains(Iban.plain(iban).substring(0, 2));
    }

    /** Whether an account is one of these, however it is spelt. */
    public static boolean isAmong(final List<Row.BankTerms> accounts, final String number) {
        return accounts.stream().anyMatch(it -> Iban.plain(it.accountNumber()).equals(Iban.plain(number)));
    }

    /** Whether a text, which may be null, has a letter that a bank can read. */
    public static boolean isName(final String holder) {
        return holder != null && name(holder).chars().anyMatch(Character::isLetter);
    }

    /** A part of a postal address in basic Latin characters. It keeps inner slashes, as in 12/3. */
    static String addressPart(final String text) {
        return Stream.of(text.split("/")).map(Payees::name).filter(part -> !part.isEmpty()).collect(Collectors.joining("/"));
    }

    /** A name in basic Latin characters. It has no slashes, for whose places SEPA has further rules. */
    static synchronized String name(final String holder) {
        final String latin = OTHER_CHARACTERS.matcher(Rules.TO_LATIN.transliterate(holder).replace('&', '+')).replaceAll(" ")
            .strip();
        return latin.substring(0, Math.min(NAME_LENGTH_MAX, latin.length())).strip();
    }
}
