package io.bourse.node;

import io.bourse.config.Durability;
import io.bourse.service.DeferredSnapshots;
import io.bourse.service.SnapshotSchedule;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.util.List;
import java.util.concurrent.TimeUnit;

import static io.bourse.config.ClusterOptions.requireRange;

/** Options that must be the same on all members of a cluster. They are given to each member or to the command that starts all. */
public final class MemberOptions {
    /** Default of {@code --audit-interval}, in events. */
    public static final String AUDIT_INTERVAL = "10000";

    private static final long MEGABYTE = 1024 * 1024;
    private static final long SNAPSHOT_LOG_MEGABYTES_MAX = 65_536;

    @Option(
        names = "--durability", defaultValue = "power", paramLabel = "power|process",
        description = "power: a command is committed when a majority of members has it on disk, and survives the loss of all " +
            "power; process: when a majority has it in memory, and survives a crash of all processes (default: " +
            "${DEFAULT-VALUE}).")
    private Durability durability;

    @Option(
        names = "--leader-timeout", defaultValue = "600", paramLabel = "MS",
        description = "Time without a leader heartbeat before an election, 250 to 10000 ms, the same for all members; the " +
            "heartbeat interval is a tenth of it (default: ${DEFAULT-VALUE}).")
    private int leaderTimeoutMs;

    @Option(
        names = "--election-timeout", paramLabel = "MS",
        description = "Longest wait for the votes of a majority before an election is repeated, 50 to 10000 ms, the same for all "
            + "members. It must exceed a round trip between members and two disk syncs (default: half of --leader-timeout).")
    private Integer electionTimeoutMs;

    @Option(
        names = "--snapshot-interval", defaultValue = "3600", paramLabel = "SECONDS",
        description = "Seconds of log after which the next entry triggers a snapshot, 10 to 604800; 0: never by time. The same " +
            "on all members (default: ${DEFAULT-VALUE}).")
    private long snapshotIntervalSeconds;

    @Option(
        names = "--audit-interval", defaultValue = AUDIT_INTERVAL, paramLabel = "EVENTS",
        description = "Number of events between comparisons of the members' hashes, 10 to 1000000000, the same on all members " +
            "(default: ${DEFAULT-VALUE}).")
    private long auditInterval;

    @Option(
        names = "--snapshot-log-length", defaultValue = "256", paramLabel = "MEGABYTES",
        description = "Length of log after which a snapshot is due, 1 to 65536; 0: never by length. The same on all members "
            + "(default: ${DEFAULT-VALUE}).")
    private long snapshotLogMegabytes;

    @Option(
        names = "--background-snapshots-from", defaultValue = "2000", paramLabel = "RECORDS",
        description = "Size of the state from which a second process writes the snapshots while trading continues, 0 to "
            + "1000000000. An account, a balance and an order are one record each (default: ${DEFAULT-VALUE}).")
    private long backgroundRecordCount;

    @Mixin
    private HousekeepingOptions housekeeping = new HousekeepingOptions();

    @Spec(Spec.Target.SELF)
    private CommandSpec own;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    /** The options of this class that were given on the command line, as arguments. */
    public List<String> given() {
        return command.commandLine().getParseResult().matchedOptions().stream()
            .filter(option -> own.optionsMap().containsKey(option.longestName()))
            .map(option -> option.longestName().equals("--durability") ? "--durability=" + durability :
                option.longestName() + "=" + option.originalStringValues().getLast()).distinct().toList();
    }

    /** Durability of the log. */
    Durability durability() {
        return durability;
    }

    /** Interval of the leader's heartbeats, in ns. */
    long leaderHeartbeatIntervalNs() {
        return leaderHeartbeatTimeoutNs() / 10;
    }

    /** Silence of the leader after which the others elect a new one, in ns. */
    long leaderHeartbeatTimeoutNs() {
        return TimeUnit.MILLISECONDS.toNanos(leaderTimeoutMs);
    }

    /** How long an election waits for votes, in ns. */
    long electionTimeoutNs() {
        return electionTimeoutMs == null ? leaderHeartbeatTimeoutNs() / 2 : TimeUnit.MILLISECONDS.toNanos(electionTimeoutMs);
    }

    /** Schedule of snapshots; each service needs its own instance. */
    SnapshotSchedule snapshotSchedule() {
        return new SnapshotSchedule(TimeUnit.SECONDS.toNanos(snapshotIntervalSeconds), snapshotLogMegabytes * MEGABYTE);
    }

    /** Each service needs its own instance. */
    DeferredSnapshots deferredSnapshots() {
        return new DeferredSnapshots(backgroundRecordCount);
    }

    /** Options for retention and disk space. */
    HousekeepingOptions housekeeping() {
        return housekeeping;
    }

    /** Number of events between two hashes that members compare. */
    public long auditInterval() {
        return auditInterval;
    }

    /**
     * Checks the ranges of the options.
     *
     * @throws IllegalArgumentException if an option is out of range or contradicts another; the message names it
     */
    public void validate() {
        requireRange("--leader-timeout", leaderTimeoutMs, 250, 10_000, " ms");
        if (electionTimeoutMs != null) {
            requireRange("--election-timeout", electionTimeoutMs, 50, 10_000, " ms");
        }
        if (snapshotIntervalSeconds != 0) {
            requireRange("--snapshot-interval", snapshotIntervalSeconds, 10, 604_800, " seconds, or 0 for never");
        }
        requireRange("--audit-interval", auditInterval, 10, 1_000_000_000, " events");
        requireRange("--snapshot-log-length", snapshotLogMegabytes, 0, SNAPSHOT_LOG_MEGABYTES_MAX, " megabytes");
        requireRange("--background-snapshots-from", backgroundRecordCount, 0, 1_000_000_000, " records");
        housekeeping.validate();
    }
}
