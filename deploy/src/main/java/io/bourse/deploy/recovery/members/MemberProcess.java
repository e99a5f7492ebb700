package io.bourse.deploy.recovery.members;

import io.bourse.config.ClusterKey;
import io.bourse.config.FileSync;
import io.bourse.config.Principal;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.roles.ControlPort;
import io.bourse.deploy.roles.MemberState;
import io.bourse.deploy.roles.RemoteMembers;
import io.bourse.node.ClusterNode;
import io.bourse.node.DiskSpace;
import io.bourse.node.NodeOptions;
import io.bourse.node.election.HandoverOutcome;
import io.bourse.node.election.HandoverToggle;
import io.bourse.node.exit.MemberExit;
import io.bourse.node.exit.NodeException;
import io.bourse.node.recording.RecordingTransfer;
import io.bourse.service.ApplicationVersion;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import org.agrona.SemanticVersion;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * The process of a member of an installation: the member and its {@link ControlPort}. If the member refuses its data, the process
 * keeps running, so that an operator can see the reason and repair it from another host.
 */
public final class MemberProcess {
    /** Longest time for copying the data of the other members. */
    private static final Duration COPY_TIMEOUT = Duration.ofHours(6);
    private static final long START_TIMEOUT_MS = 60_000;
    /** Time in which the response to the last command is sent. */
    private static final long EXIT_DELAY_MS = 100;
    /** The exit code after SIGKILL. */
    private static final int KILLED = 137;
    private static final Logger LOGGER = LoggerFactory.getLogger(MemberProcess.class);

    private final long startedMs = System.currentTimeMillis();
    private final AtomicBoolean isEnding = new AtomicBoolean();
    private final CompletableFuture<MemberExit> exit = new CompletableFuture<>();
    private final HostFile host;
    private final NodeOptions options;
    /** Null while the member does not run. */
    private volatile ClusterNode node;
    private volatile String damage = "";
    private volatile boolean isInConflict;
    private volatile boolean isStopped;

    public MemberProcess(final HostFile host) {
        this.host = host;
        options = ClusterNode.parse(host.arguments(HostRole.MEMBER));
        // An empty cluster at a second site would take sign-ups and orders.
        isStopped = host.isSecondSite() && Files.notExists(options.dataDir());
    }

    /** Runs the member and returns the exit code of the process. */
    public int run() {
        Gauge.builder("bourse.member.needs.repair", () -> damage.isEmpty() || isInConflict ? 0 : 1)
            .description("1 if the member has found its data damaged and waits for a repair").register(Metrics.globalRegistry);
        Gauge.builder("bourse.member.conflict", () -> isInConflict ? 1 : 0)
            .description("1 if the member has stopped because its leader lacks committed entries")
            .register(Metrics.globalRegistry);
        final ClusterKey key = ClusterKey.read(options.clusterKeyFile());
        try (ControlPort _ = new ControlPort(options.endpoints(), options.memberId(), key, this::onCommand)) {
            Thread.ofVirtual().name("cluster-key").start(() -> endIfRefused(key));
            final Throwable failure = isStopped ? null : runMember();
            if (failure != null) {
                final int code = (failure instanceof NodeException known ? known.exit() : MemberExit.FAILED).code();
                final String reason = failure instanceof NodeException ? failure.getMessage() : failure.toString();
                LOGGER.error("member {} has stopped: {}", options.memberId(), reason);
                if (code == MemberExit.WRONG_OPTIONS.code() || !MemberExit.needsOperator(code)) {
                    return code;
                }
                isInConflict = code == MemberExit.CONFLICT.code();
                damage = reason;
            }
            return exit.join().code();
        } catch (final IOException e) {
            throw new StartupException("cannot listen at " + options.endpoints().controlAddress(options.memberId()) + " ("
                + e.getMessage() + "): check cluster-hosts, and that the member is not running already", e);
        }
    }

    /** Aeron lets a member with another key vote, and as the leader it would refuse every client. */
    private void endIfRefused(final ClusterKey key) {
        if (new RemoteMembers(options.endpoints(), key.principal(Principal.ADMIN.named(1))).isKeyRefused()) {
            LOGGER.error("most members do not accept the cluster key in {}: copy the file of another member",
                options.clusterKeyFile());
            Runtime.getRuntime().halt(MemberExit.WRONG_OPTIONS.code());
        }
    }

    private Throwable runMember() {
        try {
            node = ClusterNode.launch(options);
            return node.runAsProcess();
        } catch (final NodeException refused) {
            return refused;
        }
    }

    private ControlPort.Content onCommand(final ControlPort.Action action, final DataInputStream content) throws IOException {
        final MemberState state = state();
        switch (action) {
            case RECORDINGS -> {
                return out -> RecordingTransfer.send(options.memberId(), options.dataDir(), out);
            }
            case RESTART -> restartAfter(() -> { });
            case REPLACE -> restartAfter(ReplaceCommand.prepareHere(host, new Progress(System.out), COPY_TIMEOUT)::run);
            case RECEIVE_BACKUP -> receiveBackup(content);
            case STOP -> stop();
            case RESTORE -> restore();
            case HANDOVER -> handOver(content.readInt());
            case KILL -> afterResponse(() -> Runtime.getRuntime().halt(KILLED));
            default -> {
                // Only the state is requested.
            }
        }
        return state::write;
    }

    private MemberState state() throws IOException {
        final ClusterNode member = node;
        final boolean isActive = member != null && member.isFollowing();
        return new MemberState(SemanticVersion.toString(ApplicationVersion.CURRENT), startedMs, isActive,
            isActive && member.isLeader(), member == null ? -1 : member.commitPosition(), damage,
            Files.exists(options.dataDir()), DiskSpace.free(options.dataDir()),
            Optional.ofNullable(member).map(ClusterNode::snapshotProgress), Optional.ofNullable(member).map(ClusterNode::memory));
    }

    private synchronized void receiveBackup(final DataInputStream content) throws IOException {
        final Path draft = received().resolveSibling(received().getFileName() + ".new");
        DataFolder.deleteTree(received());
        DataFolder.deleteTree(draft);
        try {
            RecordingTransfer.receive(content, draft);
            // The member will treat these files as durable.
            try (Stream<Path> files = Files.walk(draft)) {
                for (final Path file : files.toList()) {
                    FileSync.sync(file);
                }
            }
            Files.move(draft, received());
        } finally {
            DataFolder.deleteTree(draft);
        }
    }

    /** Stops the member. The process stays, so that its supervisor starts no other. */
    private void stop() {
        if (!awaitStart()) {
            throw new StartupException("it is starting; try again later");
        }
        final ClusterNode member = node;
        isStopped = true;
        node = null;
        if (member != null) {
            member.leave();
        }
    }

    /** @param successorId negative for any follower */
    private void handOver(final int successorId) {
        final ClusterNode member = node;
        final HandoverOutcome outcome = member == null ? HandoverOutcome.NOT_LEADER : HandoverToggle.request(
            Path.of(member.aeronDirectoryName()), successorId < 0 ? OptionalInt.empty() : OptionalInt.of(successorId),
            member::isRunning);
        if (outcome != HandoverOutcome.DONE) {
            throw new StartupException(outcome.text());
        }
    }

    /** Replaces the folder by the backup that was received. */
    private synchronized void restore() {
        if (!isStopped || !Files.exists(received())) {
            throw new StartupException("it has restarted during the restore; run the command again");
        }
        restartAfter(() -> {
            try {
                FolderReplacement.putAside(options.dataDir()).ifPresent(old -> LOGGER.info("kept the old folder as {}", old));
                FileSync.sync(Files.move(received(), options.dataDir()).getParent());
            } catch (final IOException e) {
                throw new StartupException("cannot replace " + options.dataDir() + ": " + e, e);
            }
        });
    }

    /** A command that is repeated after an interruption may find the member starting. Returns false if that takes too long. */
    private boolean awaitStart() {
        return Processes.await(() -> node != null || !damage.isEmpty() || isStopped, START_TIMEOUT_MS);
    }

    private Path received() {
        return options.dataDir().resolveSibling(options.dataDir().getFileName() + ".incoming");
    }

    /** Stops the member, does the work, and ends the process. Its supervisor then starts the installed version. */
    private void restartAfter(final Runnable work) {
        if (!awaitStart()) {
            throw new StartupException("it is starting; try again later");
        }
        if (!isEnding.compareAndSet(false, true)) {
            throw new StartupException(ControlPort.BUSY);
        }
        try {
            stop();
            work.run();
        } finally {
            afterResponse(() -> exit.complete(MemberExit.RESTART));
        }
    }

    private static void afterResponse(final Runnable action) {
        CompletableFuture.delayedExecutor(EXIT_DELAY_MS, TimeUnit.MILLISECONDS).execute(action);
    }
}
