package io.bourse.gateway.business.bank;

import io.bourse.gateway.business.sheets.Heading;

import java.text.Normalizer;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The words with which banks describe a movement. They are compared in small letters, without accents and punctuation. */
enum BankWords {
    IN("c|cr|crdt|credit(o|ed)?|kredit|h|haben|in|incoming|inflow|income|received|deposit|(zahlungs)?eingang|gutschrift|bij|" +
        "bijschrijving(en)?|abono|ingreso|entrata|accredito|收入|贷"),
    OUT("d|dr|db|dbit|debit(o|ed)?|debet|s|soll|out|outgoing|outflow|expense|sent|withdrawal|(zahlungs)?ausgang|belastung|" +
        "lastschrift|abbuchung|auszahlung|af|afschrijving(en)?|cargo|gasto|uscita|addebito|uttag|支出|借"),
    /** Kinds of movements that have no direction of their own. */
    TRANSFER("(sepa |bank |wire |instant |echtzeit ?|credit |faster )*(transfer|uberweisung|ueberweisung|payment)|sepa|" +
        "top ?up|dauerauftrag|overboeking|virement|fpi|bgc"),
    BOOKED("book|booked|completed?|posted|settled|cleared|executed|(umsatz )?gebucht|ausgefuhrt|abgeschlossen|geboekt"),
    PENDING("pdng|pending|reserved|processing|scheduled|on hold|authori[sz]ed|(not |un)booked|offen|ausstehend|" +
        "(umsatz )?vorgemerkt|vormerkung|in bearbeitung|gereserveerd|in behandeling|varaus|reservert|reserveret|reserverat|" +
        "en attente|pendiente"),
    REVERTED("reverted|reversed|returned|recalled|refunded|rejected|declined|failed|cancell?ed|storniert|abgelehnt"),
    REVERSAL("storn\\w+|r(u|ue)ck(ruf|uberweisung|ueberweisung|buchung|gabe|zahlung|lastschrift)|retoure?|erstattung|reversal|" +
        "recall(ed)?|return(ed)?|refund|chargeback|terug(betaling|boeking)|冲正|退款"),
    /** What the file of a batch asks the bank to write on a payment. */
    PAYOUT("withdrawal \\d+"),
    OPENING("((opening|beginning|starting|previous) balance|balance brought forward|(letzter|alter) (kontostand|saldo)|" +
        "anfangs(saldo|bestand)|beginsaldo)( as of| vom| am)?[ \\d]*"),
    CLOSING("((closing |ending |final )?balance( carried forward)?|(neuer )?(kontostand|saldo)|(end|schluss)(saldo|bestand)|" +
        "eindsaldo)( as of| vom| am)?[ \\d]*"),
    TOTAL("(grand |sub)?totals?( \\w+)?|summe( \\w+)?|gesamt|totaal|合计");

    private static final Pattern MARKS = Pattern.compile("\\p{M}");
    private static final Pattern OTHER = Pattern.compile("[^\\p{L}0-9]+");
    private static final Pattern CURRENCY = Pattern.compile("\\p{Sc}|(?<!\\p{L})[A-Z]{3}(?!\\p{L})");
    private static final Set<String> CURRENCIES =
        Currency.getAvailableCurrencies().stream().map(Currency::getCurrencyCode).collect(Collectors.toSet());
    /** A longer cell is none of these words. */
    private static final int LENGTH_MAX = 60;

    private final Pattern words;

    BankWords(final String words) {
        this.words = Pattern.compile("(?<![^ ])(" + words + ")(?![^ ])");
    }

    /** Whether a text is one of these words and nothing else. */
    boolean is(final String text) {
        return !text.isEmpty() && text.length() <= LENGTH_MAX && words.matcher(plain(text)).matches();
    }

    boolean isIn(final String text) {
        return words.matcher(plain(text)).find();
    }

    static String plain(final String text) {
        final String letters = MARKS.matcher(Normalizer.normalize(text, Normalizer.Form.NFKD)).replaceAll("");
        return OTHER.matcher(letters.toLowerCase(Locale.ROOT)).replaceAll(" ").strip();
    }

    /** The currencies whose codes or signs a text has. */
    static List<String> currenciesIn(final String text) {
        return CURRENCY.matcher(text).results().map(each -> Heading.currencyOf(each.group()))
            .filter(code -> code.length() == 1 || CURRENCIES.contains(code)).toList();
    }
}
