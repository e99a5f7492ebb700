package io.bourse.node;

import io.aeron.Aeron;
import io.aeron.archive.Archive;
import io.aeron.archive.client.ArchiveEvent;
import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.ClusterTool;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.DutyCycleTracker;
import io.aeron.exceptions.AeronException;
import io.bourse.config.ClusterKey;
import io.bourse.config.ClusterOptions;
import io.bourse.config.Version;
import io.bourse.engine.EngineLimits;
import io.bourse.media.EmbeddedDriver;
import io.bourse.node.consensus.ConsensusGuard;
import io.bourse.node.election.Leadership;
import io.bourse.node.exit.FolderRefusal;
import io.bourse.node.exit.MemberExit;
import io.bourse.node.exit.NodeException;
import io.bourse.node.memory.MemberMemory;
import io.bourse.node.memory.MemoryMonitor;
import io.bourse.node.pause.TimedService;
import io.bourse.node.recording.ArchiveRepair;
import io.bourse.node.snapshot.BackgroundSnapshots;
import io.bourse.node.snapshot.SnapshotProgress;
import io.bourse.node.snapshot.SnapshotRegistry;
import io.bourse.service.ApplicationVersion;
import io.bourse.service.DamagedSnapshotException;
import io.bourse.service.DeferredSnapshots;
import io.bourse.service.DivergedException;
import io.bourse.service.EventSync;
import io.bourse.service.ExchangeService;
import io.bourse.service.HousekeepingView;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentTerminationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A member of the cluster: media driver, archive, consensus module and the exchange's service, which start and stop together.
 * Several members may run in one JVM. If any part fails, the whole member terminates, and {@link #awaitEnd()} returns the
 * cause. A member is restarted, never repaired while it runs.
 */
public final class ClusterNode implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(ClusterNode.class);
    private static final Pattern CONSUMER_LEFT =
        Pattern.compile("unknown session|response publication is not connected");
    private static final String LOG_ENDED = "log recording stopped";
    private static final Pattern DAMAGED = Pattern.compile("CRC checksum mismatch at position=(\\d+).* recordingId=(\\d+)");

    private final Object lock = new Object();
    /** Held during start and release, so that they do not overlap. */
    private final Object lifecycle = new Object();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final StalledJoinDetector stuckJoin = new StalledJoinDetector();
    private final int memberId;
    private final DataFolder folder;
    private final SecurityCounters securityCounters = new SecurityCounters();
    private MemberContexts contexts;
    private EmbeddedDriver driver;
    private Archive archive;
    private EventSync eventSync;
    private ConsensusGuard guard;
    private Aeron consensusClient;
    private Aeron serviceClient;
    private ConsensusModule consensusModule;
    private ClusteredServiceContainer container;
    private StateReporter reporter;
    private Housekeeping housekeeping;
    private SnapshotRegistry snapshotRegistry;
    private MemoryMonitor memory;
    private volatile Leadership leadership;
    private BackgroundSnapshots backgroundSnapshots;
    private boolean isRunning;
    private boolean isClosing;
    private Throwable failure;

    private ClusterNode(final NodeOptions options, final DataFolder folder) {
        this.memberId = options.memberId();
        this.folder = folder;
    }

    /**
     * Starts a member. It locks its data folder, repairs it after an unclean stop, and joins the other members in the
     * background.
     *
     * @return the running member, which the caller closes
     * @throws IllegalArgumentException if an option is invalid; the message names it
     * @throws NodeException            if the data folder is in use or damaged, or a port is taken
     */
    public static ClusterNode launch(final NodeOptions options) {
        // Read before anything is changed: an invalid key file is an invalid option.
        ClusterKey.read(options.clusterKeyFile());
        final DataFolder folder = DataFolder.open(options.dataDir());
        final ClusterNode node = new ClusterNode(options, folder);
        try {
            node.start(options);
            return node;
        } catch (final Throwable startFailure) {
            node.fail(startFailure);
            node.awaitEnd();
            throw new NodeException(exitOf(startFailure),
                "member " + options.memberId() + " does not start: " + reason(startFailure), startFailure);
        }
    }

    /** Runs a member until it is stopped or fails; the exit code is one of {@link MemberExit}. */
    public static void main(final String[] args) {
        final NodeOptions options;
        final ClusterNode node;
        try {
            options = parse(args);
            if (options.isHelp()) {
                return;
            }
            node = launch(options);
        } catch (final IllegalArgumentException wrong) {
            System.err.println("cluster-node: " + wrong.getMessage());
            System.exit(MemberExit.WRONG_OPTIONS.code());
            return;
        } catch (final NodeException refused) {
            System.err.println("cluster-node: " + refused.getMessage());
            System.exit(refused.exit().code());
            return;
        }
        final Throwable failure = node.runAsProcess();
        if (failure != null) {
            System.err.println("cluster-node: member " + options.memberId() + " has ended: " + reason(failure));
            Runtime.getRuntime().halt(exitOf(failure).code());
        }
    }

    /** Like {@link #awaitEnd()}, for the only member of a process: it ends with the process, or when any thread dies. */
    public Throwable runAsProcess() {
        Thread.setDefaultUncaughtExceptionHandler((thread, death) -> onDeath(death));
        Runtime.getRuntime().addShutdownHook(new Thread(this::leave, "member-" + memberId + "-stop"));
        return awaitEnd();
    }

    /**
     * Parses command-line arguments.
     *
     * @throws IllegalArgumentException if an option is invalid, unknown or missing; the message names it
     */
    public static NodeOptions parse(final String... args) {
        return ClusterOptions.read(new NodeOptions(), args);
    }

    /**
     * Requests a cluster snapshot from the member that runs on a data folder, in any process.
     *
     * @return true if that member is the leader and has begun the snapshot; false if another member must be asked
     */
    public static boolean snapshot(final Path dataDir) {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        return ClusterTool.snapshot(
            dataDir.resolve("cluster").toFile(), new PrintStream(out, true, StandardCharsets.UTF_8));
    }

    /** Id of this member. */
    public int memberId() {
        return memberId;
    }

    /** False once the member is closed or has failed. */
    public boolean isRunning() {
        synchronized (lock) {
            return isRunning;
        }
    }

    /** Whether this member is the leader. */
    public boolean isLeader() {
        synchronized (lock) {
            return isRunning && Cluster.Role.LEADER.code() == consensusModule.context().clusterNodeRoleCounter().get();
        }
    }

    /** Whether this member is active: it takes part in the cluster and no election is in progress. */
    public boolean isActive() {
        synchronized (lock) {
            return isRunning && ConsensusModule.State.ACTIVE.code() ==
                consensusModule.context().moduleStateCounter().get() &&
                ElectionState.CLOSED.code() == consensusModule.context().electionStateCounter().get();
        }
    }

    /** Whether the service receives new log entries, not a replay of old ones. Also true while a snapshot is taken. */
    public boolean isFollowing() {
        synchronized (lock) {
            if (!isRunning || ElectionState.CLOSED.code() != consensusModule.context().electionStateCounter().get()) {
                return false;
            }
            final long state = consensusModule.context().moduleStateCounter().get();
            return ConsensusModule.State.ACTIVE.code() == state || ConsensusModule.State.SNAPSHOT.code() == state;
        }
    }

    /** Log position up to which this member knows entries to be committed. */
    public long commitPosition() {
        synchronized (lock) {
            return isRunning ? consensusModule.context().commitPositionCounter().get() : Aeron.NULL_VALUE;
        }
    }

    /** Which snapshot of this member is complete, and which it is writing. */
    public SnapshotProgress snapshotProgress() {
        return snapshotRegistry.progress();
    }

    /** The memory of this member at its last check. */
    public MemberMemory memory() {
        return memory.latest();
    }

    /** Snapshots begun since this member started. */
    public long snapshotCount() {
        synchronized (lock) {
            return isRunning ? consensusModule.context().snapshotCounter().get() : 0;
        }
    }

    /**
     * Requests a snapshot, which all members take.
     *
     * @return false if this member is not the leader or an earlier request is pending
     */
    public boolean snapshot() {
        synchronized (lock) {
            return isLeader() && ClusterControl.ToggleState.SNAPSHOT.toggle(consensusModule.context().controlToggleCounter());
        }
    }

    /** Folder of the member's media driver. */
    public String aeronDirectoryName() {
        return driver.aeronDirectoryName();
    }

    /**
     * Waits until the member has ended and released everything.
     *
     * @return why it failed; null when it was closed
     */
    public Throwable awaitEnd() {
        try {
            ended.await();
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        synchronized (lock) {
            return failure;
        }
    }

    /** Like {@link #close}, but a leader first hands over if the other members can go on without it. */
    public void leave() {
        if (isRunning()) {
            leadership.prepareToLeave(this::isRunning);
        }
        close();
    }

    /** Stops the member and leaves the data folder clean. Waits until everything is released. */
    @Override
    public void close() {
        end();
        awaitEnd();
    }

    private void start(final NodeOptions options) {
        synchronized (lifecycle) {
            startParts(options);
        }
        LOGGER.info("member {} started in {}, version {}", memberId, folder.path(), Version.TEXT);
    }

    private void startParts(final NodeOptions options) {
        contexts = new MemberContexts(
            options, folder, this::onError, () -> fail(new AgentTerminationException("a component of the member has stopped")),
            securityCounters);
        final HousekeepingView view = new HousekeepingView();
        driver = contexts.launchDriver();
        driver.onRemoved(() -> fail(new NodeException(
            driver.aeronDirectoryName() + " was removed, as logind does at a logout: start the member again")));
        archive = contexts.launchArchive(driver);
        eventSync = new EventSync(archive.context());
        eventSync.start(contexts.name(), view, this::onServiceFailure);
        guard = new ConsensusGuard(folder.path(), this::onConflict, this::onLeaderVersion);
        consensusClient = Aeron.connect(
            contexts.client(driver).awaitingIdleStrategy(guard.withHeartbeats(driver.idleStrategy())));
        final DeferredSnapshots deferred = options.members().deferredSnapshots();
        final ConsensusModule.Context consensus = contexts.consensusModule(driver, archive, consensusClient);
        guard.guard(consensus);
        snapshotRegistry = new SnapshotRegistry(consensus, deferred);
        memory = new MemoryMonitor(contexts.name(), contexts.membersOnHost(), consensusClient);
        backgroundSnapshots = contexts.backgroundSnapshots(driver, snapshotRegistry, deferred, memory, this::isFollowing);
        leadership = contexts.leadership(driver, consensus, guard::beginHandoverElection);
        consensusModule = ConsensusModule.launch(consensus.dutyCycleTracker(new DutyCycleTracker() {
            /** Aeron calls this on the thread of the consensus module, before each of its duty cycles. */
            @Override
            public void reportMeasurement(final long durationNs) {
                pollGuard(consensus.clusterClock().timeNanos());
                snapshotRegistry.poll();
                leadership.poll(guard.ballot(), System.nanoTime());
            }
        }));
        serviceClient = Aeron.connect(contexts.client(driver));
        reporter = contexts.stateReporter(driver, this::isFollowing);
        if (options.endpoints().memberCount() > 1) {
            reporter.start();
        }
        container = ClusteredServiceContainer.launch(contexts.container(driver, serviceClient, consensusModule)
            .clusteredService(new TimedService(contexts.name(), new ExchangeService(
                EngineLimits.defaults(), memberId, options.endpoints().memberCount(), options.members().auditInterval(), reporter,
                options.members().snapshotSchedule(), this::snapshot, deferred, view, eventSync, this::onServiceFailure))));
        synchronized (lock) {
            isRunning = !isClosing;
        }
        housekeeping = new Housekeeping(options.members().housekeeping(), folder, contexts, driver, view, stuckJoin,
            this::onLeftBehind, () -> checkElection(view), this::isFollowing, snapshotRegistry, memory);
        housekeeping.start();
        backgroundSnapshots.start();
    }

    /** Aeron would log an exception and go on unguarded. */
    private void pollGuard(final long nowNs) {
        try {
            guard.poll(nowNs);
        } catch (final RuntimeException failure) {
            throw new AgentTerminationException("the rules of an election cannot be enforced", failure);
        }
    }

    private void checkElection(final HousekeepingView view) {
        final ElectionState state;
        synchronized (lock) {
            state = isRunning ? ElectionState.get(consensusModule.context().electionStateCounter()) : ElectionState.CLOSED;
        }
        if (stuckJoin.isStuck(state, view.eventPosition(), System.nanoTime())) {
            fail(new NodeException(MemberExit.STUCK, "it cannot join the leader's log, whose stream has ended: start it again"));
        }
    }

    private void onError(final Throwable error) {
        if (isClosing()) {
            // The cause of the shutdown was logged before. Errors between parts that are being closed are expected.
            LOGGER.info("member {}, during shutdown: {}", memberId, error.toString());
            return;
        }
        if (error instanceof AeronException event && event.category() == AeronException.Category.WARN) {
            // A consumer may disconnect before its last requests are read.
            final boolean isNoise = error instanceof ArchiveEvent && CONSUMER_LEFT.matcher(error.getMessage()).find();
            // Aeron warns of the end of the log, which a handover intends.
            final boolean isIntended = error.getMessage().contains(ConsensusGuard.HANDOVER_REASON) ||
                leadership != null && leadership.isHandingOver() && error.getMessage().contains(LOG_ENDED);
            LOGGER.atLevel(isNoise || isIntended ? Level.DEBUG : Level.WARN).log("member {}: {}", memberId, error.getMessage());
            stuckJoin.onWarning(error);
            return;
        }
        LOGGER.error("member {}", memberId, error);
        if (isOwnDamage(error)) {
            fail(new NodeException(MemberExit.DAMAGED, "its recorded data is damaged: " + error.getMessage() + repairAdvice(),
                error));
        } else if (stuckJoin.isStuck(error)) {
            fail(new NodeException(MemberExit.STUCK, "it cannot join the leader's log where its own ends, start it again: " +
                error.getMessage(), error));
        } else if (error instanceof Error || error instanceof AgentTerminationException) {
            fail(error);
        }
    }

    private boolean isClosing() {
        synchronized (lock) {
            return isClosing;
        }
    }

    /**
     * Called when an exception has killed a thread because its error handler failed too, for example when Aeron's own error
     * log is on a full disk. Without this, the other threads would wait for it for half a minute.
     */
    private void onDeath(final Throwable death) {
        onError(death);
        fail(death);
    }

    /**
     * Whether the error is about this member's archive. Members copy from one another, so they also receive errors of other
     * archives.
     */
    private boolean isOwnDamage(final Throwable error) {
        final var matcher = DAMAGED.matcher(String.valueOf(error.getMessage()));
        return matcher.find() && ArchiveRepair.isDamaged(
            folder.archive().toPath(), Long.parseLong(matcher.group(2)), Long.parseLong(matcher.group(1)));
    }

    /** A failure of the service terminates the member and is reported as the cause, whatever else fails afterwards. */
    private void onServiceFailure(final Throwable error) {
        LOGGER.error("member {}", memberId, error);
        if (error instanceof DivergedException) {
            final String reason = "its state or events differ from those of the other members, so it must not serve: " +
                error.getMessage() + repairAdvice();
            folder.refuse(MemberExit.DIVERGED, "member " + memberId + " was stopped: " + reason);
            fail(new NodeException(MemberExit.DIVERGED, reason, error));
        } else if (error instanceof DamagedSnapshotException) {
            fail(new NodeException(MemberExit.DAMAGED, error.getMessage() + repairAdvice(), error));
        } else {
            fail(error);
        }
    }

    private void onConflict(final String conflict) {
        final String reason = conflict + ". It has kept them. " + FolderRefusal.CONFLICT_ADVICE;
        folder.refuse(MemberExit.CONFLICT, "member " + memberId + " was stopped: " + reason);
        fail(new NodeException(MemberExit.CONFLICT, reason));
    }

    /** If this member stayed and came to lead, the older members and roles would stop, and there would be no way back. */
    private void onLeaderVersion(final int version) {
        if (ApplicationVersion.isOutdated(version)) {
            fail(new NodeException(MemberExit.WRONG_OPTIONS, "its leader runs " + ApplicationVersion.outdatedAdvice(version)));
        }
    }

    private void onLeftBehind() {
        fail(new NodeException(MemberExit.LEFT_BEHIND, "it was down or behind for so long that the others have removed log that "
            + "it lacks (--log-history-max). ./bourse cluster replace " + memberId + " gives it a copy of their data"));
    }

    private String repairAdvice() {
        return ". If all others are healthy, ./bourse cluster replace " + memberId +
            " moves this member's folder aside and copies all data from them";
    }

    /** Aeron's exceptions name a file, and only their cause says what is wrong with it, such as a full disk. */
    static String reason(final Throwable failure) {
        if (failure instanceof NodeException) {
            return failure.getMessage();
        }
        final String cause = Stream.iterate(failure, Objects::nonNull, Throwable::getCause).toList().getLast().getMessage();
        return cause == null || failure.toString().contains(cause) ? failure.toString() : failure + ": " + cause;
    }

    private static MemberExit exitOf(final Throwable failure) {
        return failure instanceof NodeException known ? known.exit() : MemberExit.FAILED;
    }

    private void fail(final Throwable cause) {
        synchronized (lock) {
            if (failure == null && !isClosing) {
                failure = cause;
            }
        }
        end();
    }

    /** Closes on a separate thread, because the calling thread may be one that the close waits for. */
    private void end() {
        synchronized (lock) {
            if (isClosing) {
                return;
            }
            isClosing = true;
            isRunning = false;
        }
        final Thread thread = new Thread(this::release, "member-" + memberId + "-end");
        thread.start();
    }

    private void release() {
        synchronized (lifecycle) {
            releaseParts();
        }
    }

    private void releaseParts() {
        try {
            CloseHelper.closeAll(
                backgroundSnapshots, reporter, housekeeping, container, serviceClient, consensusModule, securityCounters,
                consensusClient, guard, archive, eventSync, driver, contexts);
            final boolean isClean;
            synchronized (lock) {
                isClean = failure == null;
            }
            if (isClean) {
                if (eventSync != null) {
                    eventSync.sync();
                }
                folder.markClean();
            }
        } catch (final RuntimeException closeFailure) {
            LOGGER.error("member {} did not close cleanly", memberId, closeFailure);
        } finally {
            folder.close();
            LOGGER.info("member {} ended", memberId);
            ended.countDown();
        }
    }
}
