package io.bourse.media;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.IdleStrategy;

import java.io.UncheckedIOException;
import java.lang.invoke.VarHandle;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A media driver in this process, and the thread that runs it. The thread sleeps until a packet arrives or an agent of its
 * {@link AgentGroup} has done work, and wakes the agents that have input.
 *
 * <p>Passing a message to another thread costs more than handling it. So other agents can share the driver's thread. A
 * client's conductor is {@link #attach attached} to it. In a member, the thread of the consensus module
 * {@link #threadFactory takes over} the driver and also runs the archive. In a gateway, the cluster agent {@link #share shares}
 * a thread with it. These agents must use {@link #idleStrategy} wherever they wait, or the driver stops with them.
 */
public final class EmbeddedDriver implements AutoCloseable {
    /** Longest sleep, in ms. Timers and heartbeats of the agents on this thread are delayed by up to this time. */
    static final long SLEEP_MS_MAX = 16;
    /** A short sleep after work, in ms: for clients that cannot wake the driver, and for what Aeron polls only now and then. */
    private static final long SLEEP_MS_MIN = 2;
    /** After this many short sleeps in vain there are none, until the driver has a command or finds work unannounced. */
    private static final int VAIN_SLEEPS_MAX = 4;
    /** Bytes that a driver moves in a duty cycle for a heartbeat or a status message. Client messages are longer. */
    private static final int HOUSEKEEPING_BYTES_MAX = 48;
    /** Packets that are read from one socket before the other agents of the thread run. */
    private static final int PACKETS_MAX = 64;
    private static final Map<String, EmbeddedDriver> RUNNING = new ConcurrentHashMap<>();

    /** Held by the thread that runs the driver; guards the mutable fields. Fair, so that another thread can take over. */
    private final ReentrantLock runLock = new ReentrantLock(true);
    private final MediaDriver driver;
    private final DriverSockets sockets;
    private final AgentGroup agents;
    private final Waiting waiting;
    private DriverFolder folder;
    private DriverCommands commands;
    private AgentInvoker attached;
    private GuestSockets guest;
    private boolean hasWorked;
    private boolean hasOverslept;
    private int vainSleeps;
    private long bytesSincePause;
    private long behindUntilNs = System.nanoTime();
    private volatile long clockLeadNs;
    private volatile boolean isAsleep;
    private volatile boolean isWoken;
    private volatile boolean isClosed;

    /**
     * How the thread of a driver waits.
     *
     * @param core    on which it spins, or {@link Core#SHARED}
     * @param pauseNs time after a message during which further ones are left to accumulate
     */
    public record Waiting(Core core, long pauseNs) {
        /** Sleeps, and reads each packet when it arrives. */
        public static final Waiting PROMPT = new Waiting(Core.SHARED, 0);
        /** For consumers that write in batches. */
        public static final Waiting BATCHING = new Waiting(Core.SHARED, TimeUnit.MILLISECONDS.toNanos(5));
    }

    private EmbeddedDriver(final MediaDriver.Context context, final DriverSockets sockets, final Waiting waiting) {
        this.sockets = sockets;
        this.waiting = waiting;
        agents = new AgentGroup(this::wake, AgentGroup.SLEEP_NS_MAX, context.initialWindowLength());
        // On a saturated host, each new stream would wait tens of milliseconds for the thread of an executor.
        driver = MediaDriver.launch(context.threadingMode(ThreadingMode.INVOKER).nanoClock(() -> System.nanoTime() + clockLeadNs)
            .asyncExecutorEnabled(false));
    }

    /**
     * Launches a driver whose directory only this user can enter.
     *
     * @param context see {@link MediaDriverSettings#context}
     * @return the driver, to be closed after its clients
     * @throws io.aeron.exceptions.AeronException if a setting is invalid or the directory is in use
     */
    public static EmbeddedDriver launch(final MediaDriver.Context context) {
        return launch(context, Waiting.PROMPT);
    }

    /** Like {@link #launch(MediaDriver.Context)}, with another way to wait. */
    public static EmbeddedDriver launch(final MediaDriver.Context context, final Waiting waiting) {
        final DriverSockets sockets = new DriverSockets(context);
        final EmbeddedDriver launched;
        try {
            launched = new EmbeddedDriver(context, sockets, waiting);
        } catch (final RuntimeException failure) {
            sockets.close();
            throw failure;
        }
        try {
            launched.folder = new DriverFolder(context.aeronDirectory().toPath());
            launched.commands = new DriverCommands(context.cncFile());
        } catch (final UncheckedIOException failure) {
            launched.close();
            throw failure;
        }
        RUNNING.put(launched.aeronDirectoryName(), launched);
        Thread.ofPlatform().name("media-driver").daemon().start(launched::run);
        return launched;
    }

    /** The driver with this directory; empty if it does not run in this process. */
    public static Optional<EmbeddedDriver> find(final String aeronDirectoryName) {
        return Optional.ofNullable(RUNNING.get(aeronDirectoryName));
    }

    /** Directories of the media drivers that run in this process. */
    public static Set<String> directories() {
        return Set.copyOf(RUNNING.keySet());
    }

    /** Directory of the driver's buffers. */
    public String aeronDirectoryName() {
        return driver.aeronDirectoryName();
    }

    /** Sets an action for the case that the directory is removed, after which no further client can connect. */
    public void onRemoved(final Runnable action) {
        folder.onRemoved(action);
    }

    /** The group of the agents that use this driver from threads of their own. */
    public AgentGroup agents() {
        return agents;
    }

    /**
     * Runs an agent after each duty cycle of the driver. Blocks while a thread has taken over the driver.
     *
     * @param agent a started agent that replaces the attached one; null for none
     */
    public void attach(final AgentInvoker agent) {
        sockets.wake();
        runLock.lock();
        attached = agent;
        runLock.unlock();
    }

    /** Stops running the attached agent, so that it can be closed. Blocks while a thread has taken over the driver. */
    public void detach() {
        attach(null);
    }

    /**
     * Makes a thread that takes over the driver until its task ends. The driver then runs inside {@link #idleStrategy}.
     *
     * @param agent a started agent that only this thread runs and closes; null for none. An archive needs this, because it
     *              answers a session only on the thread that accepted it.
     */
    public ThreadFactory threadFactory(final AgentInvoker agent) {
        return task -> new Thread(() -> runLocked(() -> {
            attached = agent;
            try {
                task.run();
            } finally {
                // Closing waits for the driver, which does not run on an interrupted thread.
                Thread.interrupted();
                attached = null;
                CloseHelper.close(agent);
            }
        }));
    }

    /**
     * Makes the driver announce the beginning and the end of its streams now. Aeron does that every 100 ms and has no setting for
     * it, so the driver's clock advances by that time. Its timeouts of several seconds expire that much earlier, which limits
     * this to a few calls in a row. Only the driver's thread may call this.
     */
    public void announceStreams() {
        clockLeadNs += Math.max(Configuration.PUBLICATION_SETUP_TIMEOUT_NS, Configuration.PUBLICATION_HEARTBEAT_TIMEOUT_NS);
    }

    /** Drops the arriving packets of a stream until {@link #resume}. Only the driver's thread may call this. */
    public void pause(final int streamId) {
        sockets.pause(OptionalInt.of(streamId));
    }

    /** Ends a {@link #pause}. Aeron then asks the senders for what was dropped. */
    public void resume() {
        sockets.pause(OptionalInt.empty());
    }

    /** Lets an agent of the attached client run on one thread with the driver and with further sockets. */
    public SharedThread share(final GuestSockets guestSockets) {
        return new SharedThread(guestSockets);
    }

    /** Creates the lock of a client. Its holder may be waiting for the driver, so the driver runs while its own thread waits. */
    public Lock newClientLock() {
        return new ReentrantLock() {
            @Override
            public void lock() {
                if (!runLock.isHeldByCurrentThread()) {
                    super.lock();
                    return;
                }
                while (!tryLock()) {
                    dutyCycle(1);
                }
            }
        };
    }

    /**
     * An idle strategy for any thread. On the driver's thread it runs the driver. On other threads it wakes the driver and
     * sleeps for a millisecond, which suits calls that wait for a response.
     */
    public IdleStrategy idleStrategy() {
        return new IdleStrategy() {
            @Override
            public void idle(final int workCount) {
                // I/O on an interrupted thread would close the sockets and the files of the archive.
                if (runLock.isHeldByCurrentThread() && !Thread.currentThread().isInterrupted()) {
                    dutyCycle(workCount);
                } else if (workCount <= 0) {
                    wake();
                    LockSupport.parkNanos(Waiter.SLEEP_NS_MIN);
                }
            }

            @Override
            public void idle() {
                idle(0);
            }

            @Override
            public void reset() {
                if (runLock.isHeldByCurrentThread()) {
                    hasWorked = true;
                    vainSleeps = 0;
                }
            }
        };
    }

    @Override
    public void close() {
        RUNNING.remove(aeronDirectoryName(), this);
        isClosed = true;
        agents.signal();
        runLocked(() -> CloseHelper.closeAll(folder, driver, sockets, commands));
    }

    private void run() {
        final Runnable cycle = () -> dutyCycle(0);
        while (!isClosed) {
            runLocked(cycle);
        }
    }

    private void runLocked(final Runnable task) {
        runLock.lock();
        try {
            task.run();
        } finally {
            runLock.unlock();
        }
    }

    private void dutyCycle(final int callerWorkCount) {
        if (isClosed) {
            return;
        }
        final int driverBytes = invokeDriver();
        final int workCount = callerWorkCount + invokeAttached();
        final boolean hasControlTraffic = commands.haveMoved();
        agents.dispatch(driver.context().countersManager(), hasControlTraffic);
        bytesSincePause += driverBytes;
        final boolean isWork = workCount > 0 || driverBytes > HOUSEKEEPING_BYTES_MAX;
        hasWorked |= isWork;
        if (hasControlTraffic || isWork && hasOverslept) {
            vainSleeps = 0;
        }
        hasOverslept = false;
        if (workCount > 0 || driverBytes > 0 || waiting.core().spin()) {
            select(0);
        } else {
            sleep();
        }
    }

    private void sleep() {
        if (waiting.pauseNs() > 0 && hasWorked) {
            pauseUnlessBehind();
        }
        final boolean isShort = hasWorked && vainSleeps < VAIN_SLEEPS_MAX;
        isAsleep = true;
        hasOverslept = select(isWoken ? 0 : isShort ? SLEEP_MS_MIN : SLEEP_MS_MAX) == 0 && !isWoken;
        if (hasOverslept) {
            hasWorked = false;
            vainSleeps += isShort ? 1 : 0;
        }
        isAsleep = false;
        isWoken = false;
    }

    /** Flow control delivers a backlog in bursts, so the driver counts as behind for twice the length of a pause after each. */
    private void pauseUnlessBehind() {
        final long nowNs = System.nanoTime();
        if (bytesSincePause >= agents.backlogBytes()) {
            behindUntilNs = nowNs + 2 * waiting.pauseNs();
            bytesSincePause = 0;
        }
        if (nowNs - behindUntilNs >= 0) {
            LockSupport.parkNanos(waiting.pauseNs());
            bytesSincePause = 0;
            hasWorked = false;
        }
    }

    private int select(final long timeoutMs) {
        if (guest == null || !guest.isOpen()) {
            return sockets.select(timeoutMs);
        }
        final int guestWork = guest.serve(timeoutMs);
        return guestWork + sockets.select(0);
    }

    private void wake() {
        VarHandle.fullFence();
        if (!isWoken) {
            isWoken = true;
            if (isAsleep && !runLock.isHeldByCurrentThread()) {
                sockets.wake();
            }
        }
    }

    /**
     * Runs the driver until its sockets are empty, and returns the bytes that it moved. Aeron reads one packet per socket and
     * call. If each small packet were recorded and replicated alone, a backlog would never form a batch and never shrink.
     */
    private int invokeDriver() {
        int total = 0;
        for (int i = 0; i < PACKETS_MAX; i++) {
            final int bytes = driver.sharedAgentInvoker().invoke();
            total += bytes;
            if (bytes == 0 || total <= HOUSEKEEPING_BYTES_MAX || sockets.select(0) == 0) {
                break;
            }
        }
        return total;
    }

    private int invokeAttached() {
        final AgentInvoker agent = attached;
        if (agent == null) {
            return 0;
        }
        // The agent is detached while it runs, because it may wait for the driver. If it throws, it stays detached.
        attached = null;
        final int workCount = agent.invoke();
        attached = agent;
        return workCount;
    }

    /** The thread factory and the idle strategy of an agent that runs the driver between its own duty cycles. */
    public final class SharedThread implements ThreadFactory, WakeableIdleStrategy {
        private final IdleStrategy driverCycle = idleStrategy();
        private final GuestSockets guestSockets;
        /** It is not attached meanwhile, because it would take away the response for which a call of the agent waits. */
        private AgentInvoker conductor;

        private SharedThread(final GuestSockets guestSockets) {
            this.guestSockets = guestSockets;
        }

        @Override
        public Thread newThread(final Runnable task) {
            return guestSockets.newThread(sockets.selector(), () -> runLocked(() -> {
                conductor = attached;
                attached = null;
                guest = guestSockets;
                try {
                    task.run();
                } finally {
                    attached = conductor;
                    guest = null;
                }
            }));
        }

        @Override
        public void idle(final int workCount) {
            final int conductorWork = conductor.invoke();
            driverCycle.idle(workCount + conductorWork);
        }

        @Override
        public void idle() {
            idle(0);
        }

        @Override
        public void reset() {
            driverCycle.reset();
        }

        @Override
        public void wake() {
            EmbeddedDriver.this.wake();
        }
    }
}
