package io.bourse.deploy.maintenance;

import io.bourse.config.ClusterOptions;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.StandbyOptions;
import io.bourse.deploy.maintenance.StandbyFolder.Reach;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.roles.MemberState;
import io.bourse.deploy.roles.RemoteMembers;
import io.bourse.deploy.servers.Stores;
import io.bourse.node.BackupNode;
import io.bourse.persistence.admin.DatabaseExport;
import io.bourse.persistence.admin.ExportHeader;
import io.bourse.persistence.query.History;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CountDownLatch;

/**
 * The role that follows the first site. After a promotion it stops every member of that site that takes part in a cluster
 * again, because two sites would pay the same withdrawals.
 */
public final class StandbyProcess {
    private static final Logger LOGGER = LoggerFactory.getLogger(StandbyProcess.class);
    private static final long LOOK_MS = 500;
    private static final long COPY_LOOK_MS = 100;
    private static final long EXPORT_LOOK_MS = 10_000;
    /** After a promotion persistence applies the events since the export. */
    private static final Duration EXPORT_AGE_MAX = Duration.ofDays(1);
    private static final int MARKS_MAX = 1_000;

    /** The leader of the first site had committed this position, which includes all that it had at this time. */
    private record Mark(Instant time, long logPosition) {
    }

    private final Queue<Mark> uncopied = new ArrayBlockingQueue<>(MARKS_MAX);
    private final Counter stops = Counter.builder("bourse.standby.stops")
        .description("Members of the first site that ran after the promotion").register(Metrics.globalRegistry);
    private final StandbyOptions options;
    private final StandbyFolder folder;
    private final RemoteMembers firstSite;
    private Mark recorded;
    private volatile Mark newest;
    private volatile Instant completeUntil = Instant.EPOCH;

    public StandbyProcess(final HostFile host) {
        options = ClusterOptions.read(new StandbyOptions(), host.arguments(HostRole.STANDBY));
        folder = new StandbyFolder(options.dataDir());
        firstSite = new RemoteMembers(options);
    }

    /**
     * Holds back a role of a second site until it is promoted. Persistence also needs the restored database. Both happen on
     * another process's command, perhaps never, so this polls without a limit.
     */
    public static void awaitPromotion(final HostFile host, final HostRole role) throws IOException, InterruptedException {
        LOGGER.info("waits for bourse cluster promote, because {} says {} = true", host.path(), HostFile.SECOND_SITE);
        final RemoteMembers members = new RemoteMembers(host);
        while (members.states().noneMatch(MemberState::isActive)) {
            Thread.sleep(LOOK_MS);
        }
        if (role == HostRole.PERSISTENCE) {
            try (History history = new History(Stores.of(host).postgres(), InstantSource.system())) {
                while (!holdsEvents(history)) {
                    Thread.sleep(LOOK_MS);
                }
            }
        }
    }

    /** Runs until the process is stopped. */
    public void run() throws IOException, InterruptedException {
        Files.createDirectories(folder.root());
        completeUntil = folder.reach().map(Reach::completeUntil).orElse(completeUntil);
        Gauge.builder("bourse.standby.behind.seconds",
            () -> isPromoted() ? 0 : Duration.between(completeUntil, Instant.now()).toMillis() / 1_000.0)
            .description("Age of the newest state of the first site that the copy has").register(Metrics.globalRegistry);
        for (int i = 0; i < options.endpoints().memberCount(); i++) {
            final int member = i;
            repeat("standby-member-" + member, LOOK_MS, () -> look(member));
        }
        if (!isPromoted()) {
            follow();
        }
        LOGGER.info("this site is promoted; members of the first site are stopped if they come back");
        new CountDownLatch(1).await();
    }

    private void follow() throws IOException, InterruptedException {
        try (FileChannel lock = folder.backup().openLock()) {
            lock.lock();
            try (BackupNode copy =
                MemberCopy.of(options, options.host(), new Progress(System.out)).launch(folder.root(), false)) {
                Runtime.getRuntime().addShutdownHook(new Thread(copy::close, "standby-stop"));
                repeat("standby-export", EXPORT_LOOK_MS, this::export);
                while (!isPromoted()) {
                    if (copy.hasEnded()) {
                        throw new StartupException("the copy has ended: " + copy.awaitEnd());
                    }
                    recordReach(copy);
                    Thread.sleep(COPY_LOOK_MS);
                }
            }
        }
    }

    private void recordReach(final BackupNode copy) throws IOException {
        final Instant before = completeUntil;
        final long copied = copy.logPosition();
        while (copy.isComplete() && !uncopied.isEmpty() && uncopied.peek().logPosition <= copied) {
            completeUntil = uncopied.remove().time;
        }
        final Mark mark = newest;
        if (mark != null && !completeUntil.equals(Instant.EPOCH) && (!completeUntil.equals(before) || mark != recorded)) {
            recorded = mark;
            folder.write(new Reach(completeUntil, mark.time, Math.max(0, mark.logPosition - copied)));
        }
    }

    private void look(final int member) {
        final Instant time = Instant.now();
        final Optional<MemberState> state = firstSite.state(member).filter(MemberState::isActive);
        if (state.isPresent() && isPromoted()) {
            stops.increment();
            LOGGER.error("member {} of the first site runs beside this one, and is stopped; disable the roles there", member);
            firstSite.stop(member);
        } else if (state.filter(MemberState::isLeader).isPresent()) {
            newest = new Mark(time, state.get().logPosition());
            uncopied.offer(newest);
        }
    }

    /** An export counts only when the copy of the log has passed it. */
    private void export() {
        final Path database = folder.backup().database();
        final Path export = folder.root().resolve("export.new");
        try {
            if (isPromoted() || ExportHeader.of(database).filter(it -> it.time().plus(EXPORT_AGE_MAX).isAfter(Instant.now()))
                .isPresent()) {
                return;
            }
            Files.deleteIfExists(export);
            final ExportHeader header = DatabaseExport.write(options.postgres(), export);
            final Instant end = Instant.now();
            if (Processes.await(() -> completeUntil.isAfter(end), EXPORT_AGE_MAX.toMillis())) {
                Files.move(export, database, StandardCopyOption.ATOMIC_MOVE);
                LOGGER.info("copied PostgreSQL of the first site at event {}", header.eventSequence());
            }
        } catch (final IOException | SQLException e) {
            throw new StartupException("cannot copy PostgreSQL of the first site: " + e.getMessage(), e);
        }
    }

    private boolean isPromoted() {
        return Files.exists(folder.promoted());
    }

    private static boolean holdsEvents(final History history) {
        try {
            return history.appliedEventSequence() > 0;
        } catch (final RuntimeException noTables) {
            return false;
        }
    }

    private static void repeat(final String name, final long pauseMs, final Runnable work) {
        Thread.ofPlatform().daemon().name(name).start(() -> {
            do {
                try {
                    work.run();
                } catch (final RuntimeException e) {
                    LOGGER.error("{} tries again: {}", name, e.getMessage());
                }
            } while (Processes.pause(pauseMs));
        });
    }
}
