package io.bourse.gateway.identity;

import io.bourse.gateway.request.RequestError;
import io.bourse.gateway.users.Users;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * Names of private streams for published client libraries, which put them into a URL instead of a signature. A listen key
 * consists of an API key, the day, a random text, and a tag of these made with the instance's master key, so every gateway
 * can verify it without stored state. It is valid on its day and the next, as long as its API key is valid.
 * The tag also covers the listen epoch of the API key, so that its owner can end it early.
 */
public final class ListenKeys {
    private static final int API_KEY_LENGTH = 22;
    private static final int DAY_LENGTH = 5;
    private static final int RANDOM_BYTES = 6;
    private static final int TAG_LENGTH = 43;
    private static final Pattern FORM = Pattern.compile("[A-Za-z0-9_-]{22}[0-9]{5}[A-Za-z0-9_-]{51}");

    private final SecureRandom random = new SecureRandom();
    private final Users users;
    private final LongSupplier clockMs;

    ListenKeys(final Users users, final LongSupplier clockMs) {
        this.users = users;
        this.clockMs = clockMs;
    }

    /** Whether a text has the form of a listen key. */
    public static boolean isOne(final String text) {
        return FORM.matcher(text).matches();
    }

    String create(final Users.ApiKey key) {
        final byte[] bytes = new byte[RANDOM_BYTES];
        random.nextBytes(bytes);
        final String content = key.apiKey() + today() + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        return content + tag(content, key);
    }

    /**
     * The API key of a listen key.
     *
     * @throws RequestError 401 if it is invalid, expired or ended
     */
    Users.ApiKey verify(final String listenKey, final Function<String, Optional<Users.ApiKey>> keys) {
        if (isOne(listenKey)) {
            final int tag = listenKey.length() - TAG_LENGTH;
            final long ageDays =
                today() - Long.parseLong(listenKey.substring(API_KEY_LENGTH, API_KEY_LENGTH + DAY_LENGTH));
            final Users.ApiKey key = keys.apply(listenKey.substring(0, API_KEY_LENGTH)).orElse(null);
            if (key != null && (ageDays == 0 || ageDays == 1) && MessageDigest.isEqual(
                tag(listenKey.substring(0, tag), key).getBytes(StandardCharsets.US_ASCII),
                listenKey.substring(tag).getBytes(StandardCharsets.US_ASCII))) {
                return key;
            }
        }
        throw RequestError.of(401, "UNKNOWN_LISTEN_KEY", "This listenKey does not exist.");
    }

    private String tag(final String content, final Users.ApiKey key) {
        return users.tag(content + '/' + key.listenEpoch());
    }

    private long today() {
        return TimeUnit.MILLISECONDS.toDays(clockMs.getAsLong());
    }
}
