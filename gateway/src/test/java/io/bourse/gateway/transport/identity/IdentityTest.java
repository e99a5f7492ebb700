package io.bourse.gateway.transport.identity;

import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.transport.limits.Workers;
import io.bourse.gateway.transport.request.Networks;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class IdentityTest {
    private static final byte[] SECRET = "key".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NO_BODY = {};

    @Test
    void shouldSignTimestampMethodTargetAndBody() {
        // printf '1\nGET\n/a?b=c\n' | openssl dgst -sha256 -hmac key
        final String signature = "5260a20894ad0b5f3ec088d3424327bde9ef9d272a4f6c1682c9e28eed7eadb4";
        final Users.ApiKey key = key(Users.Algorithm.HMAC, SECRET);
        assertTrue(isSigned(key, signature, "1", "GET", "/a?b=c", NO_BODY));
        assertTrue(isSigned(key, signature.toUpperCase(Locale.ROOT), "1", "GET", "/a?b=c", NO_BODY));
        assertFalse(isSigned(key, signature, "1", "GET", "/a?b=d", NO_BODY));
        assertFalse(isSigned(key, signature, "1", "POST", "/a?b=c", NO_BODY));
        assertFalse(isSigned(key, signature, "2", "GET", "/a?b=c", NO_BODY));
        assertFalse(isSigned(key, signature, "1", "GET", "/a?b=c", SECRET));
        assertFalse(isSigned(key(Users.Algorithm.HMAC, new byte[1]), signature, "1", "GET", "/a?b=c", NO_BODY));
    }

    @Test
    void shouldCheckSignaturesOfPublicKeys() throws Exception {
        final KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        final String base64 = Base64.getMimeEncoder().encodeToString(pair.getPublic().getEncoded());
        final Users.ApiKey key = key(Users.Algorithm.ED25519,
            KeySignatures.publicKey("-----BEGIN PUBLIC KEY-----\n" + base64 + "\n-----END PUBLIC KEY-----\n"));
        final Signature signer = Signature.getInstance("Ed25519");
        signer.initSign(pair.getPrivate());
        signer.update("1\nGET\n/a\n".getBytes(StandardCharsets.US_ASCII));
        final String signature = Base64.getEncoder().encodeToString(signer.sign());
        assertTrue(isSigned(key, signature, "1", "GET", "/a", NO_BODY));
        assertFalse(isSigned(key, signature, "1", "GET", "/b", NO_BODY));
        assertFalse(isSigned(key, signature.substring(4), "1", "GET", "/a", NO_BODY));
        assertFalse(isSigned(key, "no Base64!", "1", "GET", "/a", NO_BODY));
        assertNull(KeySignatures.publicKey("bm8ga2V5"));
        assertNull(KeySignatures.publicKey(Base64.getEncoder().encodeToString(
            KeyPairGenerator.getInstance("EC").generateKeyPair().getPublic().getEncoded())));
    }

    private static Users.ApiKey key(final Users.Algorithm algorithm, final byte[] secret) {
        return new Users.ApiKey("key", algorithm, secret, Users.KeyTerms.ALL, null, 0);
    }

    private static boolean isSigned(
        final Users.ApiKey key, final String signature, final String timestamp, final String method, final String target,
        final byte[] body) {
        return KeySignatures.isSignedBy(key, signature, new RequestSignature(timestamp, method, target, body).head(), body);
    }

    @Test
    void shouldKnowWhichAddressesAreInANetwork() {
        for (final String network : List.of("192.0.2.7", "192.0.2.0/24", "192.0.2.6/31", "0.0.0.0/0", "192.0.2.7/32")) {
            assertTrue(Networks.isNetwork(network), network);
            assertTrue(Networks.contain(List.of("10.0.0.0/8", network), "192.0.2.7"), network);
        }
        for (final String network : List.of("192.0.2.8", "192.0.3.0/24", "192.0.2.8/31", "128.0.0.0/2", "2001:db8::/32")) {
            assertFalse(Networks.contain(List.of(network), network.startsWith("128") ? "64.0.0.1" : "192.0.2.7"), network);
        }
        assertTrue(Networks.contain(List.of("2001:db8::/33"), "2001:db8:7fff:0:0:0:0:1"));
        assertFalse(Networks.contain(List.of("2001:db8::/33"), "2001:db8:8000:0:0:0:0:1"));
        assertTrue(Networks.contain(List.of(), "192.0.2.7"));
        for (final String wrong : List.of("", "host.example", "192.0.2.0/33", "192.0.2.0/", "192.0.2", "192.0.2.0/-1")) {
            assertFalse(Networks.isNetwork(wrong), wrong);
        }
    }

    @Test
    void shouldLetAKeyCountWhileThereIsNoAnswerForABoundedTime() throws Exception {
        final AtomicLong clockMs = new AtomicLong(1_000_000);
        try (Workers workers = new Workers()) {
            final UserCache<String> cache = new UserCache<>(workers, clockMs::get);
            assertEquals(Optional.of("good"), get(cache.find("key", () -> Optional.of("good"))));

            final CountDownLatch silence = new CountDownLatch(1);
            final Supplier<Optional<String>> silent = () -> {
                awaitQuietly(silence);
                return Optional.empty();
            };
            clockMs.addAndGet(UserCache.HELD_MAX_MS - 1);
            assertEquals(Optional.of("good"), get(cache.find("key", silent)));
            clockMs.addAndGet(1);
            final CompletableFuture<Optional<String>> tooOld = cache.find("key", silent);
            final CompletableFuture<Optional<String>> unknown = cache.find("other", silent);
            assertFalse(tooOld.isDone());
            silence.countDown();
            assertEquals(Optional.empty(), get(tooOld));
            assertEquals(Optional.empty(), get(unknown));
            assertEquals(Optional.empty(), get(cache.find("key", Optional::empty)));
        }
    }

    @Test
    void shouldNotLetAKeyCountThatIsGone() throws Exception {
        final AtomicLong clockMs = new AtomicLong(1_000_000);
        try (Workers workers = new Workers()) {
            final UserCache<String> cache = new UserCache<>(workers, clockMs::get);
            get(cache.find("key", () -> Optional.of("good")));
            clockMs.addAndGet(UserCache.AGE_MAX_MS);
            assertEquals(Optional.of("good"), get(cache.find("key", () -> {
                throw new IllegalStateException("no leader");
            })));
            TestExchange.await(() -> get(cache.find("key", Optional::empty)).isEmpty());
            assertEquals(Optional.empty(), get(cache.find("key", Optional::empty)));

            get(cache.find("revoked", () -> Optional.of("good")));
            clockMs.addAndGet(UserCache.AGE_MAX_MS);
            final CountDownLatch silence = new CountDownLatch(1);
            final CompletableFuture<Optional<String>> before = cache.find("revoked", () -> {
                awaitQuietly(silence);
                return Optional.of("good");
            });
            cache.forget("revoked");
            silence.countDown();
            get(before);
            assertEquals(Optional.empty(), get(cache.find("revoked", Optional::empty)), "what was read before the revocation");
        }
    }

    private static <V> V get(final CompletableFuture<V> future) throws Exception {
        return future.get(10, TimeUnit.SECONDS);
    }

    private static void awaitQuietly(final CountDownLatch latch) {
        try {
            latch.await();
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }
}
