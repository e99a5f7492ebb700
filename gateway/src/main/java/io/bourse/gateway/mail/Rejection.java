package io.bourse.gateway.mail;

import java.util.regex.Pattern;

/** Why a mail server has rejected an email, which decides whether it is sent again and whether operators are alerted. */
enum Rejection {
    /** The recipient will never get it, so it is dropped. */
    PERMANENT,
    /** The recipient cannot get it now. Any user can cause that, so it raises no alert. */
    TEMPORARY,
    /** It is about the sender, its login or its right to relay, which an operator can correct. */
    SENDER;

    /** The codes for logins, policies and the sender's address, and the words of servers without enhanced codes. */
    private static final Pattern ABOUT_SENDER = Pattern.compile(
        "(?is)(53[0-9]|[0-9]{3}[ -][45][.](7[.][0-9]+|1[.][78]))\\b.*|" +
        "[0-9]{3}[ -](?![45][.][12][.]).*(relay|authenticat|sender).*");

    /** The meaning of a server's reply to a recipient. It must no longer contain the address, which a user has chosen. */
    static Rejection ofRecipient(final String reply) {
        if (ABOUT_SENDER.matcher(reply).matches()) {
            return SENDER;
        }
        return reply.startsWith("5") ? PERMANENT : TEMPORARY;
    }
}
