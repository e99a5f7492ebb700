package io.bourse.media;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BackgroundResolverTest {
    private static final InetAddress OLD = InetAddress.ofLiteral("192.0.2.1");
    private static final InetAddress NEW = InetAddress.ofLiteral("192.0.2.2");

    private volatile CompletableFuture<InetAddress> response = completedFuture(OLD);
    private final BackgroundResolver resolver = new BackgroundResolver(name -> response.join()).keep(List.of("member"));

    @Test
    void shouldNotWaitForASilentServerAndTakeItsLateAnswer() {
        response = new CompletableFuture<>();

        assertEquals(OLD, resolve("member"));
        assertNull(resolve("gateway"));

        response.complete(NEW);
        while (!NEW.equals(resolve("member")) || !NEW.equals(resolve("gateway"))) {
            assertFalse(Thread.currentThread().isInterrupted(), "the new address was not taken");
        }
    }

    @Test
    void shouldKeepTheAddressOfAMemberAmongAnyNumberOfUnknownNames() {
        response = completedFuture(null);

        IntStream.range(0, 2 * BackgroundResolver.NAMES_MAX).forEach(i -> assertNull(resolve("unknown-" + i)));

        assertEquals(OLD, resolve("member"));
    }

    private InetAddress resolve(final String name) {
        return resolver.resolve(name, "endpoint", true);
    }
}
