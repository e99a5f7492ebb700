package io.bourse.gateway.business.bank;

import com.ibm.icu.text.Transliterator;
import io.bourse.accounts.data.Iban;
import org.apache.commons.validator.routines.IBANValidator;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** What a payment file can say about those whom it pays. One name or account that a bank refuses would stop a whole batch. */
public final class Payees {
    /** The limit of SEPA, which is half that of the schema. */
    private static final int NAME_LENGTH_MAX = 70;
    /** Banks need accept only the basic Latin characters of EPC217-08. */
    private static final Pattern OTHER_CHARACTERS = Pattern.compile("[^A-Za-z0-9?:().,'+-]+");
    /** The countries of the SEPA schemes, by the codes with which their IBANs begin. */
    private static final Set<String> SEPA = Set.of(("AD AL AT BE BG CH CY CZ DE DK EE ES FI FR GB GI GR HR HU IE IS IT LI LT " +
        "LU LV MC MD ME MK MT NL NO PL PT RO RS SE SI SK SM VA").split(" "));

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

    /** Why an account cannot be paid in an asset, as the end of a sentence that begins with "It has". */
    public static Optional<String> problem(final String asset, final String number) {
        final String iban = Iban.plain(number);
        if (!IBANValidator.getInstance().isValid(iban)) {
            return Optional.of("no IBAN");
        }
        final boolean isOutside = isSepa(asset) && !SEPA.contains(iban.substring(0, 2));
        return isOutside ? Optional.of("an IBAN outside the SEPA area") : Optional.empty();
    }

    /** Whether a text, which may be null, has a letter or digit that a bank can read. */
    public static boolean isName(final String holder) {
        return holder != null && name(holder).chars().anyMatch(Character::isLetterOrDigit);
    }

    /** A name in basic Latin characters. It has no slashes, for whose places SEPA has further rules. */
    static synchronized String name(final String holder) {
        final String latin = OTHER_CHARACTERS.matcher(Rules.TO_LATIN.transliterate(holder).replace('&', '+')).replaceAll(" ")
            .strip();
        return latin.substring(0, Math.min(NAME_LENGTH_MAX, latin.length())).strip();
    }
}
