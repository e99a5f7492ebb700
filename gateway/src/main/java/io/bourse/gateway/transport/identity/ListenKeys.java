package io.bourse.gateway.transport.identity;

import io.bourse.accounts.data.Row;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.transport.request.AccessCode;
import io.bourse.gateway.transport.request.RequestError;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Names of private streams for published client libraries, which put them into a URL instead of a signature. A listen key
 * consists of an API key, the day, a random text, and a tag of these made with the instance's master key, so every gateway
 * can verify it without stored state. It is valid on its day and the next, as long as its API key is valid. The members store
 * an extension beyond that.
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

    /** Creates them with a clock in ms since the epoch. */
    public ListenKeys(final Users users, final LongSupplier clockMs) {
        this.users = users;
        this.clockMs = clockMs;
    }

    /** Whether a text has the form of a listen key. */
    public static boolean isOne(final String text) {
        return FORM.matcher(text).matches();
    }

    /** A new listen key of an API key. */
    public String create(final Users.ApiKey key) {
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
    public Users.ApiKey verify(final String listenKey, final Function<String, Optional<Users.ApiKey>> keys) {
        if (isOne(listenKey)) {
            final int tag = listenKey.length() - TAG_LENGTH;
            final Users.ApiKey key = keys.apply(apiKey(listenKey)).orElse(null);
            final boolean isGenuine = key != null && MessageDigest.isEqual(
                tag(listenKey.substring(0, tag), key).getBytes(StandardCharsets.US_ASCII),
                listenKey.substring(tag).getBytes(StandardCharsets.US_ASCII));
            if (isGenuine && isValidOn(today(), listenKey)) {
                return key;
            }
        }
        throw AccessCode.UNKNOWN_LISTEN_KEY.error("This listenKey does not exist.");
    }

    /** Keeps a listen key that has been verified valid until the end of tomorrow. That takes one command a day at most. */
    public void extend(final String listenKey) {
        if (!isValidOn(today() + 1, listenKey)) {
            users.apiKeys().extendListenKeys(apiKey(listenKey), createdDay(listenKey));
        }
    }

    /** Extends the listen keys of an API key that have not expired, for a keepalive that names none. */
    public void extendAll(final String apiKey) {
        if (extensions(today() + 1, apiKey).noneMatch(createdDay -> createdDay < 0)) {
            final long sinceYesterday = -(today() - 1);
            users.apiKeys().extendListenKeys(apiKey,
                extensions(today(), apiKey).filter(createdDay -> createdDay < 0).findAny().orElse(sinceYesterday));
        }
    }

    /** The days of creation whose keys are extended to a day. A negative one stands for all days from its absolute value on. */
    private LongStream extensions(final long day, final String apiKey) {
        return users.apiKeys().listenExtensions(apiKey).stream()
            .filter(it -> TimeUnit.DAYS.toMillis(day) < it.expires().toEpochMilli()).mapToLong(Row.Listening::createdDay);
    }

    private boolean isValidOn(final long day, final String listenKey) {
        final long createdDay = createdDay(listenKey);
        return day <= createdDay + 1 ||
            extensions(day, apiKey(listenKey)).anyMatch(it -> it < 0 ? createdDay >= -it : createdDay == it);
    }

    private static String apiKey(final String listenKey) {
        return listenKey.substring(0, API_KEY_LENGTH);
    }

    private static long createdDay(final String listenKey) {
        return Long.parseLong(listenKey.substring(API_KEY_LENGTH, API_KEY_LENGTH + DAY_LENGTH));
    }

    private String tag(final String content, final Users.ApiKey key) {
        return users.tag(content + '/' + key.listenEpoch());
    }

    private long today() {
        return TimeUnit.MILLISECONDS.toDays(clockMs.getAsLong());
    }
}
