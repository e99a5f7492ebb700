package io.bourse.gateway.business.mail;

import java.util.regex.Pattern;

/** Why a mail server has rejected an email, which decides whether it is sent again and whether operators are alerted. */
enum Rejection {
    /** The recipient will never get it, so it is dropped. */
    PERMANENT,
    /** The recipient cannot get it now. Any user can cause that, so it raises no alert. */
    TEMPORARY,
    /** It is about the sender, its greeting, its login or the server itself, which an operator can correct. */
    SENDER;

    /** The codes for logins, policies and the sender's address, and the words of servers without telling codes. */
    private static final Pattern ABOUT_SENDER = Pattern.compile(
        "(?is)(53[0-9]|[0-9]{3}[ -][45][.](7[.][0-9]+|1[.][78]))\\b.*|.*sender address rejected.*|" +
        "[0-9]{3}[ -](?![45][.][12][.]).*(relay|authenticat|sender|helo|ehlo|client host|reverse dns|spam|bl[ao]cklist).*");
    /** The enhanced codes for an address, a mailbox or its domain (RFC 3463), and the plain codes for them. */
    private static final Pattern NO_SUCH_RECIPIENT = Pattern.compile(
        "(?s)5[0-9]{2}[ -]5[.]([12][.][0-9]+|4[.][14])\\b.*|55[01236](?![ -]5[.][1-9]).*");
    private static final Pattern NAMES_RECIPIENT = Pattern.compile("(?is).*(recipient address|mailbox).*");

    /** The meaning of a server's reply to a recipient. It must no longer contain the address, which a user has chosen. */
    static Rejection ofRecipient(final String reply) {
        if (ABOUT_SENDER.matcher(reply).matches()) {
            return SENDER;
        }
        if (NO_SUCH_RECIPIENT.matcher(reply).matches()) {
            return PERMANENT;
        }
        // Servers put off their objections to the greeting until the recipient is named, so an unclear reply drops nothing.
        return reply.startsWith("4") || NAMES_RECIPIENT.matcher(reply).matches() ? TEMPORARY : SENDER;
    }
}
