package io.bourse.node;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.NanosecondClusterClock;
import io.aeron.cluster.PriorityHeapTimerServiceSupplier;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.security.AuthorisationService;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.ClusterKey;
import io.bourse.config.Principal;
import io.bourse.config.PrincipalKey;
import io.bourse.media.DedicatedCores;
import io.bourse.media.EgressStreams;
import io.bourse.media.EmbeddedDriver;
import io.bourse.media.Inputs;
import io.bourse.media.MediaDriverSettings;
import io.bourse.media.ShortSlices;
import io.bourse.media.Waiter;
import io.bourse.node.SecurityCounters.Refusal;
import io.bourse.node.election.Counters;
import io.bourse.node.election.Leadership;
import io.bourse.node.memory.MemoryMonitor;
import io.bourse.node.snapshot.BackgroundSnapshots;
import io.bourse.node.snapshot.SnapshotRegistry;
import io.bourse.node.snapshot.WriterPermit;
import io.bourse.service.ApplicationVersion;
import io.bourse.service.DeferredSnapshots;
import io.bourse.service.ExchangeService;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.NoOpLock;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.Collections;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Settings of the Aeron components of a member, derived from its options. */
final class MemberContexts implements AutoCloseable {
    static final int CORES_MAX = 3;
    static final int CLUSTER_ID = PrincipalKey.CLUSTER_ID;

    /**
     * A new leader opens a stream to each session, also to an abandoned one, and every stream slows down the opening of the next.
     * With four times as many, an election on a saturated host can take longer than the followers wait.
     */
    private static final int SESSIONS_MAX = 64;
    /** The sessions beyond this number are reserved for gateways. */
    private static final int SHARED_SESSIONS_MAX = 48;
    private static final int REPLAYS_MAX = 100;
    private static final int RECORDINGS_MAX = 100;
    /** Messages that the consensus module takes in a duty cycle. Each duty cycle costs several system calls. */
    private static final int FRAGMENT_LIMIT = 512;
    /**
     * A follower that is less than half a term behind catches up from the leader's memory; one that is further behind drops out
     * for some seconds. A member has three terms in shared memory. A log keeps the length with which it began.
     */
    private static final int LOG_TERM_LENGTH = 8 * 1024 * 1024;
    private static final long FOLLOWER_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    /** Silence of a gateway after which the cluster closes its session, in ns. */
    static final long SESSION_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);
    /** How long the first members to start wait for missing ones before they go on as a majority, in ns. */
    private static final long STARTUP_CANVASS_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final String LOCAL_CONTROL_CHANNEL = "aeron:ipc?term-length=64k";
    private static final int CONSENSUS_RESPONSE_STREAM_ID = 121;
    private static final int SERVICE_RESPONSE_STREAM_ID = 122;
    private static final int HOUSEKEEPING_RESPONSE_STREAM_ID = 123;
    private static final int SNAPSHOT_RESPONSE_STREAM_ID = 124;
    /** A background snapshot leaves room for one more segment of the log, and for one of the events. */
    private static final int RESERVED_SEGMENTS = 2;
    private static final long QUESTION_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);
    /** Driver timeout of every client of a member's or a backup's own media driver, in ms. */
    static final long DRIVER_TIMEOUT_MS =
        TimeUnit.NANOSECONDS.toMillis(MediaDriverSettings.CLIENT_LIVENESS_TIMEOUT_NS);

    private final NodeOptions options;
    private final DataFolder folder;
    private final ErrorHandler errorHandler;
    private final Runnable terminationHook;
    private final ClusterEndpoints endpoints;
    private final MemberOptions members;
    private final String name;
    private final ClusterKey clusterKey;
    private final MemberCredentials credentials;
    private final SecurityCounters securityCounters;
    private final DedicatedCores cores;

    MemberContexts(
        final NodeOptions options, final DataFolder folder, final ErrorHandler errorHandler,
        final Runnable terminationHook, final SecurityCounters securityCounters) {
        this.options = options;
        this.folder = folder;
        this.errorHandler = errorHandler;
        this.terminationHook = terminationHook;
        this.endpoints = options.endpoints();
        this.members = options.members();
        this.name = Principal.MEMBER.named(options.memberId());
        this.clusterKey = ClusterKey.read(options.clusterKeyFile());
        this.credentials = new MemberCredentials(clusterKey.principal(name));
        this.securityCounters = securityCounters;
        this.cores = DedicatedCores.of(options.cores());
    }

    EmbeddedDriver launchDriver() {
        return EmbeddedDriver.launch(MediaDriverSettings.context(options.aeronDirectoryName(name), endpoints)
            .terminationHook(terminationHook).errorHandler(errorHandler), new EmbeddedDriver.Waiting(cores.at(0), 0));
    }

    @Override
    public void close() {
        cores.close();
    }

    /**
     * Launches the archive, to be closed after the consensus module. It runs on the thread of that module unless it has a
     * core, or syncs its files: packets and heartbeats must not wait for the disk.
     */
    Archive launchArchive(final EmbeddedDriver driver) {
        final Archive.Context context = archive(driver);
        if (members.durability().fileSyncLevel() > 0 || cores.count() == CORES_MAX) {
            return Archive.launch(context.threadingMode(ArchiveThreadingMode.SHARED).threadFactory(ShortSlices.of(Thread::new))
                .idleStrategySupplier(() -> driver.agents().waiter(Inputs.ofClient(context.aeron().clientId()), cores.at(2))));
        }
        return Archive.launch(context.threadingMode(ArchiveThreadingMode.INVOKER));
    }

    private Archive.Context archive(final EmbeddedDriver driver) {
        final int fileSyncLevel = members.durability().fileSyncLevel();
        return withClient(new Archive.Context(), driver, errorHandler)
            .archiveDir(folder.archive())
            .archiveId(options.memberId())
            .controlChannel(endpoints.archiveControlChannel(options.memberId()))
            .localControlChannel(LOCAL_CONTROL_CHANNEL)
            .replicationChannel(replicationChannel())
            .recordingEventsEnabled(false)
            .segmentFileLength(members.housekeeping().segmentLength())
            // With less than one segment of free space no snapshot is started, because its failure would terminate the
            // member.
            .lowStorageSpaceThreshold(members.housekeeping().segmentLength())
            .fileSyncLevel(fileSyncLevel)
            .catalogFileSyncLevel(fileSyncLevel)
            .recordChecksum(Checksums.crc32c())
            .replayChecksum(Checksums.crc32c())
            .maxConcurrentReplays(REPLAYS_MAX)
            .maxConcurrentRecordings(RECORDINGS_MAX)
            .archiveClientContext(new AeronArchive.Context().credentialsSupplier(credentials).idleStrategy(driver.idleStrategy()))
            .authenticatorSupplier(() -> authenticator("archive", Refusal.ARCHIVE_SESSION))
            .authorisationServiceSupplier(() -> counting(Refusal.ARCHIVE_REQUEST, new ArchivePermissions()))
            .errorHandler(errorHandler);
    }

    /** Settings of a client for a single-threaded component. */
    Aeron.Context client(final EmbeddedDriver driver) {
        return client(driver, errorHandler);
    }

    /** Gives an archive its own client. The client that an archive creates by default gives up after a pause of ten seconds. */
    static Archive.Context withClient(
        final Archive.Context archive, final EmbeddedDriver driver, final ErrorHandler errorHandler) {
        final Aeron aeron = Aeron.connect(client(driver, errorHandler));
        return archive
            .aeronDirectoryName(driver.aeronDirectoryName())
            .aeron(aeron)
            .ownsAeronClient(true)
            .errorCounter(aeron.addCounter(AeronCounters.ARCHIVE_ERROR_COUNT_TYPE_ID, "Archive Errors"));
    }

    /** Settings of a client for a single-threaded component. */
    static Aeron.Context client(final EmbeddedDriver driver, final ErrorHandler errorHandler) {
        return new Aeron.Context()
            .aeronDirectoryName(driver.aeronDirectoryName())
            .driverTimeoutMs(DRIVER_TIMEOUT_MS)
            .useConductorAgentInvoker(true)
            .awaitingIdleStrategy(driver.idleStrategy())
            .clientLock(NoOpLock.INSTANCE)
            .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
            .errorHandler(errorHandler);
    }

    ConsensusModule.Context consensusModule(final EmbeddedDriver driver, final Archive archive, final Aeron aeron) {
        securityCounters.publish(aeron);
        return new ConsensusModule.Context()
            .aeron(aeron)
            .aeronDirectoryName(driver.aeronDirectoryName())
            .errorCounter(aeron.addCounter(
                AeronCounters.CLUSTER_CONSENSUS_MODULE_ERROR_COUNT_TYPE_ID, "Cluster Errors " + name))
            .errorHandler(errorHandler)
            .terminationHook(terminationHook)
            .archiveContext(archiveClient(CONSENSUS_RESPONSE_STREAM_ID).idleStrategy(driver.idleStrategy()))
            .clusterId(CLUSTER_ID)
            .clusterMemberId(options.memberId())
            .appVersion(ApplicationVersion.CURRENT)
            .clusterMembers(endpoints.clusterMembers())
            .clusterDir(folder.cluster())
            .ingressChannel("aeron:udp?term-length=64k")
            .logChannel("aeron:udp?term-length=" + Math.min(LOG_TERM_LENGTH, members.housekeeping().segmentLength()))
            .replicationChannel(replicationChannel())
            .threadFactory(ShortSlices.of(driver.threadFactory(archive.invoker())))
            .idleStrategySupplier(() -> new ConsensusIdleStrategy(driver.idleStrategy()))
            .ingressFragmentLimit(FRAGMENT_LIMIT)
            .logFragmentLimit(FRAGMENT_LIMIT)
            .agentRoleName(name + "-consensus")
            .clusterClock(new NanosecondClusterClock())
            .timerServiceSupplier(new PriorityHeapTimerServiceSupplier())
            .authenticatorSupplier(() -> authenticator("ingress", Refusal.INGRESS_SESSION).onlyGatewaysWhile(
                () -> sessionCount(aeron) > SHARED_SESSIONS_MAX))
            .authorisationServiceSupplier(() -> counting(Refusal.CLUSTER_REQUEST, new ClusterPermissions()))
            .maxConcurrentSessions(SESSIONS_MAX)
            .sessionTimeoutNs(SESSION_TIMEOUT_NS)
            .leaderHeartbeatIntervalNs(members.leaderHeartbeatIntervalNs())
            .leaderHeartbeatTimeoutNs(members.leaderHeartbeatTimeoutNs())
            .electionTimeoutNs(members.electionTimeoutNs())
            // Aeron demands twice the time for which a leader may be silent.
            .startupCanvassTimeoutNs(Math.max(STARTUP_CANVASS_TIMEOUT_NS, 2 * members.leaderHeartbeatTimeoutNs()))
            .fileSyncLevel(members.durability().fileSyncLevel());
    }

    /** No response waits for the service of a follower, so it executes the log in batches. */
    ClusteredServiceContainer.Context container(final EmbeddedDriver driver, final Aeron aeron, final ConsensusModule module) {
        final AtomicCounter role = module.context().clusterNodeRoleCounter();
        final Inputs inputs = Inputs.ofClient(aeron.clientId())
            .boundedBy(module.context().logStreamId(), AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID);
        final Waiter waiter = driver.agents().waiter(inputs, cores.at(1))
            .batchingWhile(() -> role.get() != Cluster.Role.LEADER.code(), FOLLOWER_PAUSE_NS);
        return new ClusteredServiceContainer.Context()
            .aeron(aeron)
            .aeronDirectoryName(driver.aeronDirectoryName())
            .errorHandler(errorHandler)
            .terminationHook(terminationHook)
            .archiveContext(archiveClient(SERVICE_RESPONSE_STREAM_ID).idleStrategy(driver.idleStrategy()))
            .clusterId(CLUSTER_ID)
            .appVersion(ApplicationVersion.CURRENT)
            .clusterDir(folder.cluster())
            .threadFactory(ShortSlices.of(Thread::new))
            .idleStrategySupplier(() -> waiter)
            .serviceName(name + "-service");
    }

    /** Reports the state hashes of this member to the others. */
    StateReporter stateReporter(final EmbeddedDriver driver, final BooleanSupplier isFollowing) {
        return new StateReporter(
            name, ExchangeService.HASH_VERSION, isFollowing, () -> Aeron.connect(client(driver)), this::clusterClient);
    }

    /** Its client has a conductor thread, because the thread that uses it blocks while it waits for the writer. */
    BackgroundSnapshots backgroundSnapshots(
        final EmbeddedDriver driver, final SnapshotRegistry registry, final DeferredSnapshots deferred,
        final MemoryMonitor memory, final BooleanSupplier isFollowing) {
        final Supplier<AeronArchive> newClient = () -> AeronArchive.connect(archiveClient(SNAPSHOT_RESPONSE_STREAM_ID)
            .aeron(Aeron.connect(client(driver).useConductorAgentInvoker(false).clientLock(new ReentrantLock())))
            .ownsAeronClient(true)
            .idleStrategy(driver.idleStrategy()));
        final WriterPermit permit = new WriterPermit(name, options.memberId(), folder.path(), memory, deferred);
        return new BackgroundSnapshots(name, folder.path(), (long) RESERVED_SEGMENTS * members.housekeeping().segmentLength(),
            membersOnHost(), registry, deferred, permit, newClient, isFollowing);
    }

    int membersOnHost() {
        return Collections.frequency(endpoints.hosts(), endpoints.host(options.memberId()));
    }

    /** Shortens the elections of a consensus module that has not been launched yet, and hands its leadership over. */
    Leadership leadership(final EmbeddedDriver driver, final ConsensusModule.Context module, final Runnable beginElection) {
        return new Leadership(module, endpoints, driver, beginElection);
    }

    /** Name of the member. */
    String name() {
        return name;
    }

    int memberId() {
        return options.memberId();
    }

    int memberCount() {
        return endpoints.memberCount();
    }

    /** Settings of the client that sends this member's reports to the cluster. */
    AeronCluster.Context clusterClient() {
        return new AeronCluster.Context()
            .ownsAeronClient(false)
            .ingressChannel("aeron:udp?term-length=64k")
            .ingressEndpoints(endpoints.ingressEndpoints())
            .egressChannel("aeron:udp?endpoint=" + endpoints.host(options.memberId()) + ":0")
            .egressStreamId(EgressStreams.newId())
            .idleStrategy(new SleepingMillisIdleStrategy(1))
            .credentialsSupplier(credentials);
    }

    /** Settings of a client that queries another member's archive. */
    AeronArchive.Context archiveClientOf(final int member) {
        return new AeronArchive.Context()
            .ownsAeronClient(false)
            .controlRequestChannel(endpoints.archiveControlChannel(member))
            .controlResponseChannel(replicationChannel())
            .messageTimeoutNs(QUESTION_TIMEOUT_NS)
            .idleStrategy(new SleepingMillisIdleStrategy(1))
            .credentialsSupplier(credentials);
    }

    /** Settings of the client that removes old data from the archive. */
    AeronArchive.Context housekeepingArchiveClient() {
        return archiveClient(HOUSEKEEPING_RESPONSE_STREAM_ID);
    }

    private AeronArchive.Context archiveClient(final int responseStreamId) {
        return new AeronArchive.Context()
            .controlRequestChannel(LOCAL_CONTROL_CHANNEL)
            .controlResponseChannel(LOCAL_CONTROL_CHANNEL)
            .controlResponseStreamId(responseStreamId)
            .credentialsSupplier(credentials)
            .idleStrategy(new SleepingMillisIdleStrategy(1));
    }

    private PrincipalAuthenticator authenticator(final String door, final Refusal refusal) {
        return new PrincipalAuthenticator(name + " " + door, clusterKey, () -> securityCounters.increment(refusal));
    }

    /** The leader has a counter for each session, also for one that is being opened. */
    private static long sessionCount(final Aeron aeron) {
        return Counters.ofType(aeron.countersReader(), AeronCounters.CLUSTER_SESSION_TYPE_ID).count();
    }

    private AuthorisationService counting(final Refusal refusal, final AuthorisationService permissions) {
        return (protocolId, actionId, type, encodedPrincipal) -> {
            final boolean isAllowed = permissions.isAuthorised(protocolId, actionId, type, encodedPrincipal);
            if (!isAllowed) {
                securityCounters.increment(refusal);
            }
            return isAllowed;
        };
    }

    private String replicationChannel() {
        return "aeron:udp?endpoint=" + endpoints.host(options.memberId()) + ":0";
    }
}
