package io.bourse.gateway.trading.orders;

import io.bourse.gateway.transport.request.AccountCode;
import org.apache.commons.codec.digest.DigestUtils;

import java.nio.ByteBuffer;
import java.text.Normalizer;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;

/** Derives exchange-wide ids from the idempotency keys of clients, so that two accounts never share one. */
public final class IdempotencyIds {
    private static final int LENGTH_MAX = 128;
    private static final Pattern INVISIBLE = Pattern.compile("[\\x01-\\x20\\x7f-\\xa0\\xad\\u034f\\u061c\\u1680\\u180e" +
        "\\u2000-\\u200f\\u2028-\\u202f\\u205f-\\u206f\\u3000\\ufe00-\\ufe0f\\ufeff]");
    private static final Pattern DASH = Pattern.compile("[\\u2010-\\u2015\\u2212]");
    private static final Pattern CAPITAL = Pattern.compile("[A-Z]");

    private IdempotencyIds() {
    }

    /** Rejects an idempotency key that is too long. */
    public static String checked(final String name, final String key) {
        if (key.length() > LENGTH_MAX) {
            throw AccountCode.BAD_IDEMPOTENCY_KEY.error("The " + name + " has more than " + LENGTH_MAX + " characters.");
        }
        return key;
    }

    /** A reference without blanks and invisible characters, with one width, one dash, and a to z for A to Z. */
    public static String plain(final String reference) {
        final String visible = INVISIBLE.matcher(Normalizer.normalize(reference, Normalizer.Form.NFKC)).replaceAll("");
        return CAPITAL.matcher(DASH.matcher(visible).replaceAll("-")).replaceAll(match -> match.group().toLowerCase(Locale.ROOT));
    }

    public static UUID of(final String kind, final String owner, final String key) {
        final ByteBuffer bytes = ByteBuffer.wrap(DigestUtils.sha256(kind + '\n' + owner + '\n' + key));
        return new UUID(bytes.getLong(), bytes.getLong());
    }
}
