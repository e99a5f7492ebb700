package io.bourse.media;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.bourse.config.ClusterEndpoints;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Agents here sleep for hours unless they are woken: a missed notification shows as a test that does not end. */
@Timeout(60)
final class AgentGroupTest {
    private static final long HOURS = TimeUnit.HOURS.toNanos(3);
    private static final ClusterEndpoints LOOPBACK = new ClusterEndpoints(List.of("127.0.0.1"), 9000);
    private static final int ROUNDS = 20_000;

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        CloseHelper.quietCloseAll(resources);
    }

    @Test
    void shouldWakeAnAgentForTheWorkOfAnother() throws InterruptedException {
        final AgentGroup group = new AgentGroup(HOURS, HOURS);
        final AtomicInteger ball = new AtomicInteger();
        final Thread even = player(group, ball, 0);
        final Thread odd = player(group, ball, 1);
        even.join();
        odd.join();
        assertEquals(ROUNDS, ball.get());
    }

    @Test
    void shouldWakeAnAgentThatIsSignalled() throws InterruptedException {
        final AgentGroup group = new AgentGroup(HOURS, HOURS);
        final AtomicBoolean isAsked = new AtomicBoolean();
        final CountDownLatch ended = new CountDownLatch(1);
        final IdleStrategy idle = group.idleStrategy();
        Thread.ofPlatform().daemon().start(() -> {
            while (!isAsked.get()) {
                idle.idle(0);
            }
            ended.countDown();
        });
        isAsked.set(true);
        group.signal();
        ended.await();
    }

    /** Sleeps of a second at least: the messages pass only because packets and publishers wake the driver. */
    @Test
    void shouldWakeTheMediaDriverForPacketsAndForItsPublishers() {
        final MediaDriver.Context context = driverContext();
        final AgentGroup group = new AgentGroup(TimeUnit.SECONDS.toNanos(1), TimeUnit.SECONDS.toNanos(1));
        resources.push(EmbeddedDriver.launch(context, group));
        final Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(context.aeronDirectoryName()));
        resources.push(aeron);
        final IdleStrategy idle = group.idleStrategy();
        final Subscription subscription = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", 1);
        while (subscription.tryResolveChannelEndpointPort() == null) {
            idle.idle(0);
        }
        final Publication publication = aeron.addPublication(subscription.tryResolveChannelEndpointPort(), 1);
        while (!publication.isConnected() || !subscription.isConnected()) {
            idle.idle(0);
        }
        final UnsafeBuffer message = new UnsafeBuffer(new byte[100]);
        final AtomicInteger received = new AtomicInteger();
        final int messages = 500;
        for (int sent = 1; sent <= messages; sent++) {
            while (publication.offer(message) < 0) {
                idle.idle(0);
            }
            group.signal();
            while (received.get() < sent) {
                idle.idle(subscription.poll((buffer, offset, length, header) -> received.incrementAndGet(), 1));
            }
        }
        assertEquals(messages, received.get());
    }

    @Test
    void shouldRunTheDriverInTheWaitsOfAThreadThatTookItOverAndAfterThatThread() throws InterruptedException {
        final EmbeddedDriver driver = EmbeddedDriver.launch(driverContext());
        resources.push(driver);
        final Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())
            .awaitingIdleStrategy(driver.idleStrategy()));
        resources.push(aeron);
        final AtomicReference<Publication> publication = new AtomicReference<>();
        final Thread thread = driver.threadFactory(null).newThread(() -> publication.set(aeron.addPublication("aeron:ipc", 1)));
        thread.start();
        thread.join();
        assertEquals(1, publication.get().streamId());
        assertEquals(2, aeron.addPublication("aeron:ipc", 2).streamId());
    }

    @Test
    void shouldFindADriverOfThisProcessUntilItIsClosed() {
        final String directory = driverContext().aeronDirectoryName();
        try (EmbeddedDriver driver = EmbeddedDriver.launch(driverContext())) {
            assertEquals(Optional.of(driver), EmbeddedDriver.find(directory));
        }
        assertEquals(Optional.empty(), EmbeddedDriver.find(directory));
    }

    @Test
    void shouldHideTheBuffersFromOtherUsers() throws IOException {
        resources.push(EmbeddedDriver.launch(driverContext()));
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("aeron"))));
    }

    private Thread player(final AgentGroup group, final AtomicInteger ball, final int parity) {
        final IdleStrategy idle = group.idleStrategy();
        return Thread.ofPlatform().daemon().start(() -> {
            for (int seen = ball.get(); seen < ROUNDS; seen = ball.get()) {
                final boolean isMine = (seen & 1) == parity;
                if (isMine) {
                    ball.incrementAndGet();
                }
                idle.idle(isMine ? 1 : 0);
            }
            // An agent signals when it runs out of work, and this one ends before that.
            group.signal();
        });
    }

    private MediaDriver.Context driverContext() {
        return MediaDriverSettings.context(folder.resolve("aeron").toString(), LOOPBACK);
    }
}
