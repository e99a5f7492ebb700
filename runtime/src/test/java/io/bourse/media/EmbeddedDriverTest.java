package io.bourse.media;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.driver.CongestionControlSupplier;
import io.aeron.driver.DefaultCongestionControlSupplier;
import io.aeron.driver.media.PortManager;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.media.WildcardPortManager;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.exceptions.RegistrationException;
import io.aeron.status.ChannelEndpointStatus;
import io.bourse.config.ClusterEndpoints;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(60)
class EmbeddedDriverTest {
    private static final int PACKETS = 10;
    private static final int MTU = 1_024;
    private static final long HALF_A_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(EmbeddedDriver.SLEEP_MS_MAX) / 2;

    @TempDir
    private Path temporary;

    @Test
    void shouldReadAllWaitingPacketsInOneDutyCycle() throws Exception {
        try (EmbeddedDriver sender = launch("sender"); EmbeddedDriver receiver = launch("receiver");
            Aeron sending = connect(sender); Aeron receiving = connect(receiver)) {
            final Subscription subscription = receiving.addSubscription("aeron:udp?endpoint=127.0.0.1:0", 1);
            await(() -> subscription.resolvedEndpoint() != null);
            final Publication publication =
                sending.addPublication("aeron:udp?mtu=" + MTU + "|endpoint=" + subscription.resolvedEndpoint(), 1);
            await(() -> subscription.isConnected() && publication.availableWindow() > 0);

            // The receiver runs only when this task lets it.
            final FutureTask<Integer> firstBatch = new FutureTask<>(() -> {
                for (int i = 0; i < PACKETS; i++) {
                    await(() -> publication.offer(new UnsafeBuffer(new byte[publication.maxPayloadLength()])) > 0);
                }
                await(() -> sending.countersReader().getCounterValue(SystemCounterDescriptor.BYTES_SENT.id()) >= PACKETS * MTU);
                int count = 0;
                while (count == 0) {
                    receiver.idleStrategy().idle();
                    count = subscription.poll((buffer, offset, length, header) -> { }, PACKETS);
                }
                return count;
            });
            receiver.threadFactory(null).newThread(firstBatch).start();

            assertEquals(PACKETS, firstBatch.get());
        }
    }

    /** Such a client is in another process. With long sleeps alone, hardly any of its messages would be sent sooner. */
    @Test
    void shouldLookSoonForTheNextMessageOfAClientThatCannotWakeIt() {
        try (EmbeddedDriver driver = launch("driver"); Aeron aeron = connect(driver)) {
            final Subscription subscription = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", 1);
            await(() -> subscription.resolvedEndpoint() != null);
            final Publication publication = aeron.addPublication("aeron:udp?endpoint=" + subscription.resolvedEndpoint(), 1);
            int promptCount = 0;
            for (int i = 0; i < 200; i++) {
                await(() -> publication.offer(new UnsafeBuffer(new byte[100])) > 0);
                final long sentNs = System.nanoTime();
                await(() -> subscription.poll((buffer, offset, length, header) -> { }, 1) > 0);
                promptCount += System.nanoTime() - sentNs < HALF_A_SLEEP_NS ? 1 : 0;
            }
            assertTrue(promptCount > 40, promptCount + " of 200");
        }
    }

    /** The socket stands for the copy that a starting child process holds. It closes when the driver tries again. */
    @Test
    void shouldWaitBrieflyForAPortThatIsStillTaken() throws Exception {
        final DatagramSocket copy = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        final String channel = "aeron:udp?endpoint=127.0.0.1:" + copy.getLocalPort();
        final AtomicInteger attemptsLeft = new AtomicInteger(Integer.MAX_VALUE);
        final PortManager ports = new WildcardPortManager(WildcardPortManager.EMPTY_PORT_RANGE, false) {
            @Override
            public InetSocketAddress getManagedPort(final UdpChannel udpChannel, final InetSocketAddress address) {
                if (attemptsLeft.decrementAndGet() == 0) {
                    copy.close();
                }
                return address;
            }
        };
        try (EmbeddedDriver driver = EmbeddedDriver.launch(
            MediaDriverSettings.context(temporary.resolve("driver").toString(), true).receiverPortManager(ports));
            Aeron aeron = connect(driver)) {
            assertThrows(RegistrationException.class, () -> aeron.addSubscription(channel, 1));

            attemptsLeft.set(2);
            final Subscription subscription = aeron.addSubscription(channel, 1);
            aeron.addPublication(channel, 1);
            await(subscription::isConnected);
            assertEquals(ChannelEndpointStatus.ACTIVE, subscription.channelStatus());
        }
    }

    @Test
    void shouldReceiveAStreamWhoseFirstImageCouldNotBeCreated() {
        final AtomicInteger attempts = new AtomicInteger();
        final CongestionControlSupplier failingOnce = (id, channel, stream, session, term, mtu, control, source, clock, context,
            counters) -> {
            if (attempts.incrementAndGet() == 1) {
                throw new IllegalStateException("no room for an image");
            }
            return new DefaultCongestionControlSupplier()
                .newInstance(id, channel, stream, session, term, mtu, control, source, clock, context, counters);
        };
        try (EmbeddedDriver driver = EmbeddedDriver.launch(
            MediaDriverSettings.context(temporary.resolve("driver").toString(), true).congestControlSupplier(failingOnce));
            Aeron aeron = connect(driver)) {
            final Subscription subscription = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", 1);
            await(() -> subscription.resolvedEndpoint() != null);

            aeron.addPublication("aeron:udp?endpoint=" + subscription.resolvedEndpoint(), 1);

            await(subscription::isConnected);
            assertEquals(2, attempts.get());
        }
    }

    private EmbeddedDriver launch(final String name) {
        return EmbeddedDriver.launch(
            MediaDriverSettings.context(temporary.resolve(name).toString(), new ClusterEndpoints(List.of("127.0.0.1"), 9_000)));
    }

    private static Aeron connect(final EmbeddedDriver driver) {
        return Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
    }

    private static void await(final BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertFalse(Thread.currentThread().isInterrupted());
            LockSupport.parkNanos(Waiter.SLEEP_NS_MIN);
        }
    }
}
