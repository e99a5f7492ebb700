package io.bourse.client;

import io.aeron.Aeron;
import io.aeron.CncFileDescriptor;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.bourse.config.ClusterEndpoints;
import io.bourse.media.AgentGroup;
import io.bourse.media.Core;
import io.bourse.media.EmbeddedDriver;
import io.bourse.media.EmbeddedDriver.Waiting;
import io.bourse.media.Inputs;
import io.bourse.media.MediaDriverSettings;
import io.bourse.media.Waiter;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.agrona.concurrent.IdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The connection of a process to Aeron: a client of a running media driver or of an embedded one. An embedded driver and its
 * client share a single thread, which sleeps when there is no work.
 */
public final class AeronConnection implements AutoCloseable {
    /**
     * Exit code of a process that ends because its Aeron client has closed itself, see {@link #onLost}. Start the process
     * again.
     */
    public static final int EXIT_LOST = 3;

    private static final Logger LOGGER = LoggerFactory.getLogger(AeronConnection.class);
    private static final String DIRECTORY_PREFIX = "bourse-aeron-";
    private static final long ABANDONED_AGE_MS = TimeUnit.MINUTES.toMillis(1);
    /** Time without a sign of life after which a media driver in another process is considered dead, in ms. */
    private static final long DRIVER_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(10);
    /** The same for a driver in this process, in ms. Its silence only means that this process was paused. */
    private static final long PAUSE_MS_MAX = TimeUnit.NANOSECONDS.toMillis(MediaDriverSettings.CLIENT_LIVENESS_TIMEOUT_NS);
    /**
     * Sleep of the conductor thread of a client, in ns. This thread only needs to handle new and closed images, because
     * threads that call the client also run the conductor.
     */
    private static final long CONDUCTOR_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** A consumer's write that is due, but is not announced by an event, is delayed by up to this time. */
    private static final long CONSUMER_SLEEP_NS_MAX = TimeUnit.MILLISECONDS.toNanos(20);

    /** Null if the driver belongs to somebody else. */
    private final EmbeddedDriver driver;
    private final Aeron aeron;
    private final AgentGroup agents;
    private final String aeronDirectoryName;
    private volatile boolean isClosing;

    private AeronConnection(final EmbeddedDriver driver, final Aeron aeron, final String aeronDirectoryName) {
        this.driver = driver;
        this.aeron = aeron;
        this.agents = EmbeddedDriver.find(aeronDirectoryName).map(EmbeddedDriver::agents).orElseGet(AgentGroup::polling);
        this.aeronDirectoryName = aeronDirectoryName;
    }

    /**
     * Connects to a media driver.
     *
     * @param aeronDirectory directory of a running media driver; null or blank to embed one with its own directory
     * @param endpoints      of the cluster with which the process communicates
     * @return the connection. Close it after everything that uses it
     * @throws io.aeron.exceptions.AeronException if no media driver answers in the directory
     */
    public static AeronConnection connect(final String aeronDirectory, final ClusterEndpoints endpoints) {
        return connect(aeronDirectory, endpoints, Waiting.PROMPT);
    }

    /** Like {@link #connect(String, ClusterEndpoints)}, with the way in which an embedded driver waits. */
    public static AeronConnection connect(final String aeronDirectory, final ClusterEndpoints endpoints, final Waiting waiting) {
        if (aeronDirectory != null && !aeronDirectory.isBlank()) {
            final Aeron.Context context = new Aeron.Context()
                .aeronDirectoryName(aeronDirectory)
                .driverTimeoutMs(EmbeddedDriver.find(aeronDirectory).isPresent() ? PAUSE_MS_MAX : DRIVER_TIMEOUT_MS)
                .idleSleepDurationNs(CONDUCTOR_SLEEP_NS)
                .errorHandler(AeronConnection::onError);
            return new AeronConnection(null, Aeron.connect(context), aeronDirectory);
        }
        final EmbeddedDriver driver = EmbeddedDriver.launch(driverContext(endpoints), waiting);
        try {
            final Aeron aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .useConductorAgentInvoker(true)
                .clientLock(driver.newClientLock())
                .awaitingIdleStrategy(driver.idleStrategy())
                .driverTimeoutMs(PAUSE_MS_MAX)
                .errorHandler(AeronConnection::onError));
            driver.attach(aeron.conductorAgentInvoker());
            return new AeronConnection(driver, aeron, driver.aeronDirectoryName());
        } catch (final RuntimeException failure) {
            CloseHelper.quietClose(driver);
            throw failure;
        }
    }

    /** Creates an idle strategy for an agent that sends or receives through this connection. */
    public IdleStrategy idleStrategy() {
        return waiter(Core.SHARED);
    }

    /** Like {@link #idleStrategy()}, for an agent that other threads wake alone, or that spins on a core. */
    public Waiter waiter(final Core core) {
        return agents.waiter(Inputs.ofClient(aeron.clientId()), core);
    }

    /** Creates an idle strategy for an agent with scheduled work, which sleeps for at most the supplied ns. */
    public IdleStrategy idleStrategy(final LongSupplier sleepLimitNs) {
        return agents.waiter(Inputs.ofClient(aeron.clientId()), sleepLimitNs);
    }

    /**
     * Creates the idle strategy of a consumer that writes in batches. One that was woken for each event would use several times
     * the processor time, so it pauses after its work, unless it is behind.
     */
    public Waiter batchingWaiter() {
        return agents.waiter(Inputs.ofClient(aeron.clientId()), () -> CONSUMER_SLEEP_NS_MAX)
            .batchingWhile(() -> true, Waiting.BATCHING.pauseNs());
    }

    /** Wakes the agents that use {@link #idleStrategy()} because there is new work. May be called from any thread. */
    public void signal() {
        agents.signal();
    }

    /** The media driver, if this connection has embedded one for itself. */
    public Optional<EmbeddedDriver> ownDriver() {
        return Optional.ofNullable(driver);
    }

    /** The Aeron client. */
    public Aeron aeron() {
        return aeron;
    }

    /**
     * Sets a handler for the case that the client closes itself, because its media driver died or the process was paused for
     * too long, or that the directory of an embedded driver is removed. A client cannot be reopened. The handler runs on a
     * thread of the client and must not block.
     *
     * @throws io.aeron.exceptions.AeronException if the client is already closed
     */
    public void onLost(final Runnable handler) {
        if (driver != null) {
            driver.onRemoved(() -> {
                LOGGER.error("{} was removed, as logind does at a logout; this process must be restarted", aeronDirectoryName);
                handler.run();
            });
        }
        aeron.addCloseHandler(() -> {
            if (!isClosing) {
                LOGGER.error("the client of the media driver in {} has closed itself: its driver died, or this process was " +
                    "paused for too long; components that use it must be restarted", aeronDirectoryName);
                handler.run();
            }
        });
    }

    /** Directory of the media driver, to connect further clients. */
    public String aeronDirectoryName() {
        return aeronDirectoryName;
    }

    @Override
    public void close() {
        isClosing = true;
        CloseHelper.closeAll(AeronConnection::onError, driver == null ? null : driver::detach, aeron, driver);
    }

    private static MediaDriver.Context driverContext(final ClusterEndpoints endpoints) {
        final String name = DIRECTORY_PREFIX + UUID.randomUUID();
        final Path directory = MediaDriverSettings.directory(name, Path.of(System.getProperty("java.io.tmpdir"), name));
        deleteAbandoned(directory.getParent().toFile());
        return MediaDriverSettings.context(directory.toString(), endpoints).errorHandler(AeronConnection::onError);
    }

    /**
     * Deletes the buffers of killed processes, which remain in memory. A process that is only paused still needs its buffers.
     */
    static void deleteAbandoned(final File parent) {
        final File[] candidates = parent.listFiles((folder, name) -> name.startsWith(DIRECTORY_PREFIX));
        if (candidates == null) {
            return;
        }
        for (final File candidate : candidates) {
            try {
                final long ageMs = System.currentTimeMillis() - candidate.lastModified();
                if (ageMs > ABANDONED_AGE_MS && !isInUse(candidate)) {
                    IoUtil.delete(candidate, true);
                    LOGGER.info("deleted abandoned media driver directory {}", candidate);
                }
            } catch (final Exception notOurs) {
                // The directory of another user cannot be opened. Aeron throws this checked exception as an unchecked one.
                LOGGER.warn("left media driver directory {}: {}", candidate, notOurs.toString());
            }
        }
    }

    /** Whether the process of a media driver exists. One in another container has its own process ids, but a heartbeat. */
    private static boolean isInUse(final File directory) throws IOException {
        try (FileChannel file = FileChannel.open(directory.toPath().resolve(CncFileDescriptor.CNC_FILE))) {
            final ByteBuffer header = ByteBuffer.allocate(CncFileDescriptor.META_DATA_LENGTH).order(ByteOrder.nativeOrder());
            file.read(header, 0);
            // A driver that was killed while it started has no version, for which Aeron would wait.
            return header.getInt(CncFileDescriptor.cncVersionOffset(0)) != 0
                && (ProcessHandle.of(header.getLong(CncFileDescriptor.pidOffset(0))).isPresent()
                    || CommonContext.isDriverActive(directory, DRIVER_TIMEOUT_MS, text -> { }));
        } catch (final NoSuchFileException never) {
            return false;
        }
    }

    private static void onError(final Throwable failure) {
        LOGGER.error("aeron", failure);
    }
}
