package io.bourse.gateway.business.mail;

import io.bourse.accounts.data.UserRows.Notice;
import io.bourse.accounts.data.UserRows.Preference.Language;
import io.bourse.gateway.transport.http.Brand;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** The words of a notice. Subjects are fixed, and what users have written is only in the plain text, each on one line. */
record Letter(String subject, String text) {
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);
    /** Among the details of a paid withdrawal. The amount that was left follows it. */
    private static final int FEE_INDEX = 3;

    /** Who gets a letter. */
    record Reader(String username, Language language) {
    }

    /** @param code turns the id of a code into the code */
    static Letter of(final Notice notice, final Reader reader, final UnaryOperator<String> code, final Brand brand) {
        final ResourceBundle words =
            ResourceBundle.getBundle("io.bourse.gateway.business.mail.letters", Locale.of(reader.language.name()));
        final Object[] details = notice.details().stream()
            .map(text -> text.isEmpty() ? "-" : text.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", " ")).toArray();
        final Notice.Kind kind = Notice.Kind.valueOf(notice.kind());
        final boolean hasFee = kind == Notice.Kind.PAID && details.length > FEE_INDEX;
        final String pattern = words.getString(
            kind == Notice.Kind.MAILBOX && details.length == 0 ? "removed" : hasFee ? "paidWithFee" : kind.name());
        final String text = switch (kind) {
            case CONFIRM, RESET -> {
                final String secret = code.apply(notice.details().getFirst());
                yield brand.site().map(site -> words.getString(kind + ".link") + "\n\n" + link(site, kind, reader, secret))
                    .orElse(pattern + "\n\n" + secret) + "\n\n" + words.getString("orIgnore");
            }
            case DEPOSIT, PAID, REJECTED, CANCELLED, CORRECTION, TOO_SMALL, REVERSED, WITHDRAWAL -> {
                // A German reader would take 1.500 for fifteen hundred.
                (hasFee ? IntStream.of(0, FEE_INDEX, FEE_INDEX + 1) : IntStream.of(0))
                    .forEach(i -> details[i] = notice.details().get(i).replace(".", words.getString("decimalMark")));
                yield pattern.formatted(details) + (kind == Notice.Kind.WITHDRAWAL ? "\n\n" + words.getString("ifNotYou") : "");
            }
            case ACCOUNT_RESET, MARGIN_CALL, LIQUIDATION, DELEVERAGING -> pattern.formatted(details);
            case MAILBOX, LOG_IN, KEY, ADDRESS, MORE, PASSWORD, RECOVERY_CODES, APP_SET, APP_REMOVED, PASSKEY_ADDED,
                PASSKEY_REMOVED -> pattern.formatted(details) + "\n\n" + words.getString("ifNotYou");
        };
        return new Letter(brand.name() + ": " + words.getString(kind + ".subject"),
            text + "\n\n" + TIME.format(notice.created()) + "\n\n-- \n" + brand.name() + "\n" +
                brand.support().map(url -> words.getString("support") + " " + url + "\n").orElse("") +
                brand.terms().map(url -> words.getString("terms") + " " + url + "\n").orElse(""));
    }

    /** The code is in the fragment, which a browser sends to no server, so it appears in no log. */
    private static String link(final URI site, final Notice.Kind kind, final Reader reader, final String code) {
        return site.toString().replaceFirst("/$", "") + "/#/" + kind.name().toLowerCase(Locale.ROOT) + "?user=" +
            URLEncoder.encode(reader.username, StandardCharsets.UTF_8) + "&code=" + code;
    }
}
