package io.bourse.gateway.transport.identity;

import io.bourse.accounts.data.Row;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.business.users.UserSessions;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.transport.identity.Replays.Policy;
import io.bourse.gateway.transport.limits.UnknownKeys;
import io.bourse.gateway.transport.limits.Work;
import io.bourse.gateway.transport.limits.Workers;
import io.bourse.gateway.transport.request.AccessCode;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Networks;
import io.bourse.gateway.transport.request.RateCode;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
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
     * Authenticates a signature. If the request changes something, its signature is accepted only once.
     *
     * @param address of the client
     */
    public Principal signed(final String apiKey, final String signature, final RequestSignature signed, final String address) {
        if (apiKey == null || signature == null || signed.timestamp() == null) {
            throw RequestError.notAuthenticated();
        }
        checkTimestamp(signed.timestamp());
        final Optional<Users.ApiKey> found = find(apiKey, address);
        final boolean isRight = KeySignatures.isSignedBy(found.orElse(NOBODY), signature, signed.head(), signed.body());
        if (!isRight || found.isEmpty()) {
            throw RequestError.notAuthenticated();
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
     * @throws RequestError 409 for all others, 400 if the time is out of range
     */
    public void admitOnce(final Principal caller, final long firstSentMs, final byte[]... content) {
        final long ageMs = clockMs.getAsLong() - firstSentMs;
        if (ageMs > RETRY_REACH_MS || ageMs < -TIMESTAMP_REACH_MS) {
            throw RequestCode.OUT_OF_RANGE.error("The field first_sent must be within the last " + RETRY_REACH_MS + " ms.");
        }
        replays.admit(Policy.ONCE, caller, firstSentMs, content);
    }

    /** Handles a request for orders, whose signature is accepted in the same trip through the log as its first command. */
    public <T> T inOneTrip(final Supplier<T> handling) {
        return replays.inOneTrip(handling);
    }

    /** Runs an authentication on a virtual thread, within the budget of the client's address. */
    public <T> CompletableFuture<T> submit(final String address, final Callable<T> authentication) {
        return workers.submit(Work.LOGON, Networks.keyOf(address), authentication);
    }

    private Optional<Users.ApiKey> find(final String apiKey, final String address) {
        return find(keys, apiKey, address, () -> users.apiKeys().key(apiKey))
            .filter(key -> key.terms().expires() == null || key.terms().expires().toEpochMilli() > clockMs.getAsLong());
    }

    private <V> Optional<V> find(
        final UserCache<V> cache, final String name, final String address, final Supplier<Optional<V>> reader) {
        final String network = Networks.keyOf(address);
        if (!cache.has(name) && !unknownKeys.mayTry(network)) {
            throw RateCode.TOO_MANY_REQUESTS.error(
                "Too many attempts with unknown API keys or sessions.", UnknownKeys.WINDOW_MS / 1_000);
        }
        final Optional<V> found = cache.find(name, reader).join();
        if (found.isEmpty()) {
            unknownKeys.add(network);
        }
        return found;
    }

    private static Principal checked(final Users.ApiKey key, final String address) {
        if (!Networks.contain(key.terms().addresses(), address)) {
            throw AccessCode.ADDRESS_NOT_ALLOWED.error("The API key may not be used from the address " + address + ".");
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
            throw RequestError.notAuthenticated();
        }
        if (isForwarded) {
            throw notThroughProxy();
        }
        final Optional<Users.User> found = people.find(id.toString(), () -> users.user(id)).join();
        return Principal.person(found.filter(Users.User::demo).orElseThrow(RequestError::notAuthenticated), false);
    }

    /** The caller as one of its sub-accounts, with the same permissions; the caller itself for null. 404 for an unknown name. */
    public Principal subAccount(final Principal caller, final String name) {
        if (name == null) {
            return caller;
        }
        final Users.User user = people
            .find(caller.userId() + '/' + name, () -> users.subAccounts().find(caller.user().userId(), name))
            .join().orElseThrow(() -> AccountCode.UNKNOWN_SUB_ACCOUNT.error("The caller has no such sub_account."));
        return new Principal(user, caller.scopes(), caller.isFreshLogin(), caller.apiKey());
    }

    /** Authenticates the token of a session. */
    public Principal token(final String token, final String address) {
        final UserSessions.Session session = find(sessions, token, address, () -> users.sessions().find(token))
            .filter(open -> !open.user().blocked() && open.opened().plus(Row.Session.LIFE).toEpochMilli() > clockMs.getAsLong())
            .orElseThrow(RequestError::notAuthenticated);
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
        final Users.ApiKey key = find(apiKey, address).orElseThrow(RequestError::notAuthenticated);
        if (!KeySignatures.isSignedBy(key, signature, payload)) {
            throw RequestCode.BAD_SIGNATURE.error("The signature does not match the request.");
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
                throw RequestError.notAuthenticated();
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
                throw RequestError.notAuthenticated();
            }
            return checked(key, address);
        });
    }

    /** The user of a key whose signature was verified before; fails if the key is no longer valid. */
    public Principal key(final String apiKey, final String address) {
        return checked(find(apiKey, address).orElseThrow(RequestError::notAuthenticated), address);
    }

    /** Creates a listen key for an API key, see {@link ListenKeys}. */
    public String newListenKey(final String apiKey) {
        // Not from the cache: another gateway may have just ended the previous listen key.
        keys.forget(apiKey);
        return listenKeys.create(users.apiKeys().key(apiKey).orElseThrow(RequestError::notAuthenticated));
    }

    /** The user of a listen key; fails if it or its API key is no longer valid. */
    public Principal listener(final String listenKey, final String address) {
        return checked(listenKeys.verify(listenKey, apiKey -> find(apiKey, address)), address);
    }

    /** Extends a listen key that {@link #listener} has accepted, at all gateways. */
    public void extendListenKey(final String listenKey) {
        listenKeys.extend(listenKey);
    }

    /** Extends all listen keys of an API key. */
    public void extendListenKeys(final String apiKey) {
        listenKeys.extendAll(apiKey);
    }

    /** Ends the listen keys of an API key at all gateways; their streams end within seconds. */
    public void endListenKeys(final String apiKey) {
        users.apiKeys().endListenKeys(apiKey);
        keys.forget(apiKey);
    }

    /** The error for unsigned requests to a demo instance that come through a proxy. */
    public static RequestError notThroughProxy() {
        return AccessCode.DEMO_BEHIND_PROXY.error("This is a demo instance: through a proxy only signed requests are " +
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
            throw RequestError.badTimestamp("The time stamp must be milliseconds since 1970.", nowMs);
        }
        final long timestampMs = Long.parseLong(timestamp);
        if (Math.abs(nowMs - timestampMs) > TIMESTAMP_REACH_MS) {
            throw RequestError.badTimestamp(timestampMs < SECONDS_BELOW ?
                "The time stamp is in seconds; it must be milliseconds since 1970." : "The time stamp is " +
                Math.abs(nowMs - timestampMs) + " ms " + (timestampMs < nowMs ? "behind" : "ahead of") +
                " the server's time; at most " + TIMESTAMP_REACH_MS + " ms are allowed.", nowMs);
        }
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
