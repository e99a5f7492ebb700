package io.bourse.gateway.http.identity;

import io.bourse.accounts.data.Row;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.http.HttpError;
import io.bourse.gateway.http.RawRequest;
import io.bourse.gateway.http.Work;
import io.bourse.gateway.http.Workers;
import io.bourse.gateway.http.identity.Replays.Policy;
import io.bourse.gateway.users.UserSessions;
import io.bourse.gateway.users.Users;
import io.netty.handler.codec.http.HttpHeaders;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Authenticates requests. A method that returns a principal may block; event loops use {@link #submit}. */
public final class Authenticator {
    /** Maximum difference between a timestamp and the gateway's clock. */
    public static final long TIMESTAMP_REACH_MS = 5_000;

    /** Maximum age of the first attempt of a request that is retried. */
    private static final long RETRY_REACH_MS = 60_000;
    private static final int HMAC_LENGTH = 32;
    private static final String BEARER = "Bearer ";
    private static final int HEADER_LENGTH_MAX = 128;
    /** Smaller timestamps are in seconds, not in milliseconds. */
    private static final long SECONDS_BELOW = 100_000_000_000L;
    private static final Users.ApiKey NOBODY = new Users.ApiKey(
        "", Users.Algorithm.HMAC, "nobody".getBytes(StandardCharsets.US_ASCII), Users.KeyTerms.ALL, null, 0);

    private final Users users;
    private final Workers workers;
    private final Identity identity;
    private final LongSupplier clockMs;
    private final Replays replays;
    private final UnknownKeys unknownKeys;
    private final ListenKeys listenKeys;
    private final UserCache<Users.ApiKey> keys;
    private final UserCache<UserSessions.Session> sessions;
    private final UserCache<Users.User> people;

    /** Creates an authenticator with a clock in ms since the epoch. */
    public Authenticator(
        final Users users,
        final ClusterRequests cluster,
        final Workers workers,
        final Identity identity,
        final LongSupplier clockMs) {
        this.replays = new Replays(cluster);
        this.users = users;
        this.workers = workers;
        this.identity = identity;
        this.clockMs = clockMs;
        this.unknownKeys = new UnknownKeys(clockMs);
        this.listenKeys = new ListenKeys(users, clockMs);
        this.keys = new UserCache<>(workers, clockMs);
        this.sessions = new UserCache<>(workers, clockMs);
        this.people = new UserCache<>(workers, clockMs);
    }

    /**
     * Authenticates a request.
     *
     * @param request   to be authenticated
     * @param userId    the user it names, or null; used only for demo users of a demo instance
     * @param isForeign whether it comes from a web page of a foreign origin, which may not name demo users
     */
    public Principal authenticate(final RawRequest request, final String userId, final boolean isForeign) {
        final HttpHeaders headers = request.headers();
        final List<String> authorization = headers.getAll("Authorization");
        final String apiKey = single(headers, "X-API-KEY");
        final String timestamp = single(headers, "X-TIMESTAMP");
        final String signature = single(headers, "X-SIGNATURE");
        final boolean isSigned = apiKey != null || timestamp != null || signature != null;
        if (!authorization.isEmpty()) {
            if (isSigned || authorization.size() > 1 || !authorization.getFirst().startsWith(BEARER)) {
                throw HttpError.notAuthenticated();
            }
            return token(authorization.getFirst().substring(BEARER.length()), request.remoteAddress());
        }
        if (isSigned) {
            return signed(apiKey, signature,
                new RequestSignature(timestamp, request.method(), request.target(), request.body()), request.remoteAddress());
        }
        if (userId == null || isForeign) {
            throw HttpError.notAuthenticated();
        }
        return demoUser(userId, request.isForwarded());
    }

    /**
     * Authenticates a signature. If the request changes something, its signature is accepted only once.
     *
     * @param address of the client
     */
    public Principal signed(final String apiKey, final String signature, final RequestSignature signed, final String address) {
        if (apiKey == null || signature == null || signed.timestamp() == null) {
            throw HttpError.notAuthenticated();
        }
        checkTimestamp(signed.timestamp());
        final Optional<Users.ApiKey> found = find(apiKey, address);
        final boolean isRight = KeySignatures.isSignedBy(found.orElse(NOBODY), signature, signed.head(), signed.body());
        if (!isRight || found.isEmpty()) {
            throw HttpError.notAuthenticated();
        }
        final Principal principal = checked(found.get(), address);
        replays.admit(signed.isSafe() ? Policy.REPEATABLE : Policy.ONCE, principal, Long.parseLong(signed.timestamp()),
            KeySignatures.bytes(found.get(), signature));
        return principal;
    }

    /**
     * Accepts one of all requests with the same bytes, however each of them is signed.
     *
     * @param firstSentMs time of the first attempt, which is a part of those bytes
     * @throws HttpError 409 for all others, 400 if the time is out of range
     */
    public void admitOnce(final Principal caller, final RawRequest request, final long firstSentMs) {
        final long ageMs = clockMs.getAsLong() - firstSentMs;
        if (ageMs > RETRY_REACH_MS || ageMs < -TIMESTAMP_REACH_MS) {
            throw HttpError.badRequest("OUT_OF_RANGE", "The field first_sent must be within the last " + RETRY_REACH_MS + " ms.");
        }
        replays.admit(Policy.ONCE, caller, firstSentMs, request.target().getBytes(StandardCharsets.UTF_8), request.body());
    }

    /** Handles a request for orders, whose signature is accepted in the same trip through the log as its first command. */
    public <T> T inOneTrip(final Supplier<T> handling) {
        return replays.inOneTrip(handling);
    }

    /** Runs an authentication on a virtual thread, within the budget of the client's address. */
    public <T> CompletableFuture<T> submit(final String address, final Callable<T> authentication) {
        return workers.submit(Work.LOGON, RawRequest.network(address), authentication);
    }

    private Optional<Users.ApiKey> find(final String apiKey, final String address) {
        return find(keys, apiKey, address, () -> users.apiKeys().key(apiKey))
            .filter(key -> key.terms().expires() == null || key.terms().expires().toEpochMilli() > clockMs.getAsLong());
    }

    private <V> Optional<V> find(
        final UserCache<V> cache, final String name, final String address, final Supplier<Optional<V>> reader) {
        final String network = RawRequest.network(address);
        if (!cache.has(name) && !unknownKeys.mayTry(network)) {
            throw HttpError.tooMany(
                "TOO_MANY_REQUESTS", "Too many attempts with unknown API keys or sessions.", UnknownKeys.WINDOW_MS / 1_000);
        }
        final Optional<V> found = cache.find(name, reader).join();
        if (found.isEmpty()) {
            unknownKeys.add(network);
        }
        return found;
    }

    private static Principal checked(final Users.ApiKey key, final String address) {
        if (!Networks.contain(key.terms().addresses(), address)) {
            throw HttpError.forbidden("ADDRESS_NOT_ALLOWED", "The API key may not be used from the address " + address + ".");
        }
        return Principal.of(key);
    }

    /**
     * The demo user of an unsigned request, if this is a demo instance.
     *
     * @param isForwarded whether a proxy has forwarded it, perhaps from another machine
     */
    public Principal demoUser(final String userId, final boolean isForwarded) {
        final UUID id = identity == Identity.DEMO ? uuid(userId) : null;
        if (id == null) {
            throw HttpError.notAuthenticated();
        }
        if (isForwarded) {
            throw notThroughProxy();
        }
        final Optional<Users.User> found = people.find(id.toString(), () -> users.user(id)).join();
        return Principal.person(found.filter(Users.User::demo).orElseThrow(HttpError::notAuthenticated), false);
    }

    /** The caller as one of its sub-accounts, with the same permissions; the caller itself for null. 404 for an unknown name. */
    public Principal subAccount(final Principal caller, final String name) {
        if (name == null) {
            return caller;
        }
        final Users.User user = people
            .find(caller.userId() + '/' + name, () -> users.subAccounts().find(caller.user().userId(), name))
            .join().orElseThrow(() -> HttpError.notFound("UNKNOWN_SUB_ACCOUNT", "The caller has no such sub_account."));
        return new Principal(user, caller.scopes(), caller.isFreshLogin(), caller.apiKey());
    }

    /** Authenticates the token of a session. */
    public Principal token(final String token, final String address) {
        final UserSessions.Session session = find(sessions, token, address, () -> users.sessions().find(token))
            .filter(open -> !open.user().blocked() && open.opened().plus(Row.Session.LIFE).toEpochMilli() > clockMs.getAsLong())
            .orElseThrow(HttpError::notAuthenticated);
        return Principal.person(session.user(),
            clockMs.getAsLong() - session.opened().toEpochMilli() < UserSessions.FRESH.toMillis());
    }

    /**
     * Authenticates a signed form of the compatible API, which distinguishes an unknown key from a wrong signature.
     *
     * @param signature hex in any case, or Base64 of Ed25519
     * @param payload   signed bytes
     * @param timestampMs in the signed bytes
     * @param address   of the client
     */
    public Principal signedForm(
        final String apiKey,
        final String signature,
        final byte[] payload,
        final long timestampMs,
        final Policy policy,
        final String address) {
        final Users.ApiKey key = find(apiKey, address).orElseThrow(HttpError::notAuthenticated);
        if (!KeySignatures.isSignedBy(key, signature, payload)) {
            throw HttpError.badRequest("BAD_SIGNATURE", "The signature does not match the request.");
        }
        final Principal principal = checked(key, address);
        replays.admit(policy, principal, timestampMs, KeySignatures.bytes(key, signature));
        return principal;
    }

    /**
     * Authenticates a logon of the binary protocol by Ed25519 or HMAC. A signature is accepted only once.
     *
     * @param signature 64 bytes; an HMAC needs only the first 32
     * @param address   of the client
     */
    public CompletableFuture<Principal> logon(
        final String apiKey, final byte[] signed, final byte[] signature, final long timestampNs, final String address) {
        return submit(address, () -> {
            final Optional<Users.ApiKey> found = find(apiKey, address);
            final Users.ApiKey key = found.orElse(NOBODY);
            final String text = key.algorithm() == Users.Algorithm.HMAC ?
                HexFormat.of().formatHex(signature, 0, HMAC_LENGTH) : Base64.getEncoder().encodeToString(signature);
            if (!KeySignatures.isSignedBy(key, text, signed) || found.isEmpty()) {
                throw HttpError.notAuthenticated();
            }
            final Principal principal = checked(key, address);
            replays.admit(Policy.ONCE, principal, TimeUnit.NANOSECONDS.toMillis(timestampNs), KeySignatures.bytes(key, text));
            return principal;
        });
    }

    /**
     * Authenticates by the secret of an HMAC key itself, as in FIX. Only for connections that are encrypted or local.
     *
     * @param address of the client
     */
    public CompletableFuture<Principal> secret(final String apiKey, final String secret, final String address) {
        return submit(address, () -> {
            final Optional<Users.ApiKey> found = find(apiKey, address);
            final Users.ApiKey key = found.orElse(NOBODY);
            final boolean isRight = MessageDigest.isEqual(key.secret(), secret.getBytes(StandardCharsets.ISO_8859_1));
            if (key.algorithm() != Users.Algorithm.HMAC || !isRight || found.isEmpty()) {
                throw HttpError.notAuthenticated();
            }
            return checked(key, address);
        });
    }

    /** The user of a key whose signature was verified before; fails if the key is no longer valid. */
    public Principal key(final String apiKey, final String address) {
        return checked(find(apiKey, address).orElseThrow(HttpError::notAuthenticated), address);
    }

    /** Creates a listen key for an API key, see {@link ListenKeys}. */
    public String newListenKey(final String apiKey) {
        // Not from the cache: another gateway may have just ended the previous listen key.
        keys.forget(apiKey);
        return listenKeys.create(users.apiKeys().key(apiKey).orElseThrow(HttpError::notAuthenticated));
    }

    /** The user of a listen key; fails if it or its API key is no longer valid. */
    public Principal listener(final String listenKey, final String address) {
        return checked(listenKeys.verify(listenKey, apiKey -> find(apiKey, address)), address);
    }

    /** Ends the listen keys of an API key at all gateways; their streams end within seconds. */
    public void endListenKeys(final String apiKey) {
        users.apiKeys().endListenKeys(apiKey);
        keys.forget(apiKey);
    }

    /** The error for unsigned requests to a demo instance that come through a proxy. */
    public static HttpError notThroughProxy() {
        return HttpError.forbidden("DEMO_BEHIND_PROXY", "This is a demo instance: through a proxy only signed requests are " +
            "accepted. Start the exchange with --identity signed to serve others.");
    }

    /** Removes a key from the cache. A request that has revoked it does not wait for the event. */
    public void forgetKey(final String apiKey) {
        keys.forget(apiKey);
    }

    /** Removes a user with its keys and sessions from the cache. */
    public void forgetUser(final UUID userId) {
        forgetIf(user -> user.userId().equals(userId));
    }

    /** Removes a user and its sub-accounts from the cache. */
    public void forgetFamily(final Users.User master) {
        forgetIf(user -> user.masterAccountId() == master.masterAccountId());
    }

    void forgetIf(final Predicate<Users.User> which) {
        people.forgetIf(which);
        keys.forgetIf(key -> which.test(key.user()));
        sessions.forgetIf(session -> which.test(session.user()));
    }

    private void checkTimestamp(final String timestamp) {
        final long nowMs = clockMs.getAsLong();
        if (timestamp.isEmpty() || timestamp.length() > 15 || !timestamp.chars().allMatch(c -> c >= '0' && c <= '9')) {
            throw HttpError.badTimestamp("The time stamp must be milliseconds since 1970.", nowMs);
        }
        final long timestampMs = Long.parseLong(timestamp);
        if (Math.abs(nowMs - timestampMs) > TIMESTAMP_REACH_MS) {
            throw HttpError.badTimestamp(timestampMs < SECONDS_BELOW ?
                "The time stamp is in seconds; it must be milliseconds since 1970." : "The time stamp is " +
                Math.abs(nowMs - timestampMs) + " ms " + (timestampMs < nowMs ? "behind" : "ahead of") +
                " the server's time; at most " + TIMESTAMP_REACH_MS + " ms are allowed.", nowMs);
        }
    }

    private static String single(final HttpHeaders headers, final String name) {
        final List<String> all = headers.getAll(name);
        if (all.size() > 1 || !all.isEmpty() && all.getFirst().length() > HEADER_LENGTH_MAX) {
            throw HttpError.notAuthenticated();
        }
        return all.isEmpty() ? null : all.getFirst();
    }

    private static UUID uuid(final String text) {
        try {
            final UUID id = UUID.fromString(text);
            return id.toString().equalsIgnoreCase(text) ? id : null;
        } catch (final IllegalArgumentException ex) {
            return null;
        }
    }
}
