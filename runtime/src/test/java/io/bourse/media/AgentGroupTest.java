package io.bourse.media;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.bourse.config.ClusterEndpoints;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** Missed notifications show as a test that does not end in time. */
@Timeout(60)
final class AgentGroupTest {
    private static final long HOURS = TimeUnit.HOURS.toNanos(3);
    private static final ClusterEndpoints LOOPBACK = new ClusterEndpoints(List.of("127.0.0.1"), 9000);
    private static final int ROUNDS = 20_000;
    private static final UnsafeBuffer MESSAGE = new UnsafeBuffer(new byte[1_000]);

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        CloseHelper.quietCloseAll(resources);
    }

    @Test
    void shouldWakeAnAgentThatIsSignalled() throws InterruptedException {
        final AgentGroup group = new AgentGroup(() -> { }, HOURS, 0);
        final AtomicInteger ball = new AtomicInteger();
        final Thread even = player(group, ball, 0);
        final Thread odd = player(group, ball, 1);
        even.join();
        odd.join();
        assertEquals(ROUNDS, ball.get());
    }

    /** With sleeps or whole pauses, these messages would take five minutes. Each is a quarter of the window. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldWakeTheMediaDriverForItsPublishersAndAnAgentForItsPackets(final boolean isBatching) {
        final EmbeddedDriver driver =
            EmbeddedDriver.launch(driverContext().mtuLength(2_048).initialWindowLength(4 * MESSAGE.capacity()));
        resources.push(driver);
        final Aeron aeron = connect(driver);
        final IdleStrategy idle = driver.agents().waiter(Inputs.ofClient(aeron.clientId()))
            .batchingWhile(() -> isBatching, TimeUnit.MILLISECONDS.toNanos(20));
        final Subscription subscription = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", 1);
        while (subscription.tryResolveChannelEndpointPort() == null) {
            idle.idle(0);
        }
        final Publication publication = aeron.addPublication(subscription.tryResolveChannelEndpointPort(), 1);
        final AtomicInteger received = new AtomicInteger();
        for (int sent = 1; sent <= ROUNDS; sent++) {
            while (publication.offer(MESSAGE) < 0) {
                idle.idle(0);
            }
            idle.idle(1);
            while (received.get() < sent) {
                idle.idle(subscription.poll((buffer, offset, length, header) -> received.incrementAndGet(), 1));
            }
        }
        assertEquals(ROUNDS, received.get());
    }

    @Test
    void shouldCountAsInputOnlyTheMessagesOfAClientAndRoomInItsFullPublications() {
        final EmbeddedDriver driver = EmbeddedDriver.launch(driverContext());
        resources.push(driver);
        final Aeron sending = connect(driver);
        final Aeron receiving = connect(driver);
        final CountersReader counters = sending.countersReader();
        final Subscription subscription = receiving.addSubscription("aeron:ipc", 1);
        final Publication publication = sending.addPublication("aeron:ipc?term-length=64k", 1);
        await(() -> subscription.isConnected() && publication.availableWindow() > 0);
        final Inputs ofSender = Inputs.ofClient(sending.clientId());
        final Inputs ofReceiver = Inputs.ofClient(receiving.clientId());
        ofSender.find(counters);
        ofReceiver.find(counters);
        assertFalse(ofReceiver.haveArrived(counters));

        await(() -> publication.offer(MESSAGE) == Publication.BACK_PRESSURED);
        await(() -> ofReceiver.haveArrived(counters));
        assertFalse(ofSender.haveArrived(counters));

        await(() -> counters.getCounterValue(counters.findByTypeIdAndRegistrationId(
            AeronCounters.DRIVER_PUBLISHER_POS_TYPE_ID, publication.registrationId())) == publication.position());
        subscription.poll((buffer, offset, length, header) -> { }, Integer.MAX_VALUE);
        await(() -> ofSender.haveArrived(counters));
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
        final IdleStrategy idle = group.waiter(Inputs.ofAllClients());
        return Thread.ofPlatform().daemon().start(() -> {
            for (int seen = ball.get(); seen < ROUNDS; seen = ball.get()) {
                final boolean isMine = (seen & 1) == parity;
                if (isMine) {
                    ball.incrementAndGet();
                    group.signal();
                }
                idle.idle(isMine ? 1 : 0);
            }
        });
    }

    private Aeron connect(final EmbeddedDriver driver) {
        final Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
        resources.push(aeron);
        return aeron;
    }

    private static void await(final BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertFalse(Thread.currentThread().isInterrupted());
            LockSupport.parkNanos(Waiter.SLEEP_NS_MIN);
        }
    }

    private MediaDriver.Context driverContext() {
        return MediaDriverSettings.context(folder.resolve("aeron").toString(), LOOPBACK);
    }
}
