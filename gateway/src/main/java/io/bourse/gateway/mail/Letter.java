package io.bourse.gateway.mail;

import io.bourse.accounts.data.Row.Notice;
import io.bourse.gateway.core.Brand;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.function.UnaryOperator;

/** The words of a notice. Subjects are fixed, and what users have written is only in the plain text, each on one line. */
record Letter(String subject, String text) {
    private static final String IF_NOT_YOU = "\n\nIf this was not you, change your password and contact the exchange at once.";
    private static final String OR_IGNORE =
        "\n\nThe code works once, for an hour. Give it to nobody. If you have not asked for it, ignore this email.";
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** @param code turns the id of a code into the code */
    static Letter of(final Notice notice, final UnaryOperator<String> code, final Brand brand) {
        final Object[] details = notice.details().stream().map(text -> text.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", " ")).toArray();
        final Letter letter = switch (Notice.Kind.valueOf(notice.kind())) {
            case CONFIRM -> new Letter("Confirm your email address",
                "This code confirms your address:\n\n" + code.apply(notice.details().getFirst()) + OR_IGNORE);
            case RESET -> new Letter("Reset your password",
                "This code lets you set a new password:\n\n" + code.apply(notice.details().getFirst()) + OR_IGNORE);
            case MAILBOX -> warning("Your email address has changed",
                details.length == 0 ? "This address was removed from your account." : "Emails now go to %s.", details);
            case LOG_IN -> warning("New login", "Somebody has logged in to your account.\n\nAddress: %s\nProgram: %s", details);
            case KEY -> warning("New API key", "Your account has a new API key.\n\nName: %s\nScopes: %s", details);
            case ADDRESS -> warning("New withdrawal address",
                "Your account has a new address for withdrawals.\n\nAsset: %s\nAddress: %s\nName: %s", details);
            case DEPOSIT -> new Letter("Deposit credited", "%s %s were credited.\n\nReference: %s".formatted(details));
            case WITHDRAWAL -> warning("Withdrawal requested", "A withdrawal of %s %s was requested.\n\nAddress: %s", details);
            case PASSWORD -> warning("Your password has changed",
                "Your account has a new password. Its API keys and passkeys stay valid until you remove them.");
            case ACCOUNT_RESET -> new Letter("Your account was reset", "The exchange has given your account a new password, " +
                "and has removed its authenticator app, its passkeys and this address.\n\nIf you have not asked for this, " +
                "contact the exchange at once.");
            case RECOVERY_CODES -> warning("New recovery codes", "Your account has new recovery codes.");
            case APP_SET -> warning("New authenticator app", "Your account has a new authenticator app.");
            case APP_REMOVED -> warning("Authenticator app removed", "Your account no longer has an authenticator app.");
            case PASSKEY_ADDED -> warning("New passkey", "Your account has a new passkey.\n\nName: %s", details);
            case PASSKEY_REMOVED -> warning("Passkey removed", "A passkey was removed from your account.\n\nName: %s", details);
            case MORE -> warning("More has happened",
                "%s more logins, keys, addresses or payments came while emails were waiting. Your account shows them.", details);
        };
        return new Letter(brand.name() + ": " + letter.subject,
            letter.text + "\n\n" + TIME.format(notice.created()) + "\n\n-- \n" + brand.name() + "\n" +
                brand.support().map(url -> "Support: " + url + "\n").orElse("") +
                brand.terms().map(url -> "Terms: " + url + "\n").orElse(""));
    }

    private static Letter warning(final String subject, final String pattern, final Object... details) {
        return new Letter(subject, pattern.formatted(details) + IF_NOT_YOU);
    }
}
