package io.bourse.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Searches the logs of all processes for unexpected lines. Warnings and errors that are explained by faults of the campaign
 * are listed here with these faults. Every other warning or error is a finding.
 */
final class LogLines {
    private static final Pattern TROUBLE = Pattern.compile(" (WARN|ERROR) |^\\S*(Exception|Error)\\b|Exception in thread|" +
        "cluster-node: |FATAL|PANIC|SIGSEGV|SIGBUS|LEAK:|OutOfMemory");
    /** Lines of our processes below the level WARN, whatever text they contain. */
    private static final Pattern QUIET = Pattern.compile("^[\\d-]+ [\\d:.]+ (INFO|DEBUG) ");

    /** An expected line. It is always expected, or only after certain kinds of fault. */
    private record Expected(Pattern line, Set<FaultKind> by) {
        private Expected(final String line, final FaultKind... by) {
            this(Pattern.compile(line), by.length == 0 ? EnumSet.allOf(FaultKind.class) : EnumSet.copyOf(List.of(by)));
        }
    }

    private static final FaultKind[] MEMBER_AWAY =
        Stream.of(FaultKind.values()).filter(FaultKind::takesMemberAway).toArray(FaultKind[]::new);
    private static final List<Expected> EXPECTED = List.of(
        // First line of an error, which only names the source. The following line of the stack trace is checked separately.
        new Expected("ERROR \\[.+] \\S+ (member \\d|[a-z-]+)$"),
        // Elections, as reported by Aeron.
        new Expected("leader heartbeat timeout|inactive follower quorum|quorum position went backwards"),
        // Members whose logs end at different positions, such as after a power loss. A member that requests the log again
        // has left its previous catchup.
        new Expected("followerLogAwait|followerCatchupAwait|log replication has not progressed"),
        // The same timeout, if the copy was complete but a slow host had not ended it yet. The member tries again.
        new Expected("log replication failed to stop", MEMBER_AWAY),
        new Expected("failed to join (catchup|live) log|no connection established for replayChannel=.*replayStreamId=100,",
            MEMBER_AWAY),
        // The leader cannot report such a replay to a member that has given up waiting for it.
        new Expected("response publication is closed: .*state=DONE.*channel='aeron:udp", MEMBER_AWAY),
        new Expected("Truncating Cluster Log|unexpected vote request|unexpected recording stop during catchup"),
        new Expected("(no|lost) (catchup|log) (progress|image)|log channel image unavailable|follower is lagging"),
        // Aeron's further reasons to begin an election again, each about a member that has gone or has a newer term.
        new Expected("unexpected (new leadership term event|commit position from new leader|image close during catchup)|" +
            "log disconnected from leader|potential new election in progress|new leader detected due to commit position|" +
            "timeout awaiting commit position|failed to send catchup position|ready follower failed to notify leader|" +
            "replay already stopped for catchup|replay no longer relevant", MEMBER_AWAY),
        // If a follower is killed twice within seconds, the leader still has the replay of its first run. The follower
        // retries.
        new Expected("existing publication has clashing sessionId=.*alias=catchup|failed to create replay publication: .*clash"),
        new Expected("no session with the cluster .*retrying"),
        // A member is cut off while a consumer uses its archive. The consumer goes to another one.
        new Expected("controlSessionId=.* terminated: failed to (establish initial connection|send response for)", MEMBER_AWAY),
        // During an election, a reader of events leaves a member again before the replay that it has asked for is connected.
        new Expected("no connection established for replayChannel=.*replayStreamId=721,", MEMBER_AWAY),
        new Expected("the outcome \\w+ of audit entry \\d+ could not be written: .*ClusterUnavailableException", MEMBER_AWAY),
        // A gateway whose first question meets an election asks again.
        new Expected("the kind of the exchange is not known yet"),
        new Expected("cut off an incomplete frame at the end"),
        new Expected("Redis does not respond, retrying|it lost data, everything is written again"),
        new Expected("nobody writes to Redis behind"),
        new Expected("health: \\w+ cannot be read|closing (connection|WebSocket) of"),
        new Expected("lost the event stream, resuming at its live position", FaultKind.PAUSE_GATEWAY,
            FaultKind.ISOLATE_GATEWAY),
        // After a pause of more than ten seconds the Aeron components of a process time out, and the process ends.
        new Expected("service interval exceeded|ConductorServiceTimeoutException|DriverTimeoutException|" +
            "ClientTimeoutException|has closed itself: its driver died|AgentTerminationException|unexpected Aeron close",
            FaultKind.PAUSE_LEADER, FaultKind.PAUSE_FOLLOWER, FaultKind.PAUSE_GATEWAY, FaultKind.PAUSE_MARKET_DATA,
            FaultKind.PAUSE_PERSISTENCE),
        new Expected("WARN .*deleted abandoned|left media driver directory"),
        new Expected("log recording stopped: eos=true"),
        // Clients of servers that have ended.
        new Expected("Failed to validate connection|marked as broken because of|unexpected postmaster exit|" +
            "An I/O error occurred while sending to the backend|JdbcUtils Connection error: ",
            FaultKind.POSTGRES_KILL, FaultKind.POSTGRES_PAUSE, FaultKind.KILL_EVERYTHING, FaultKind.POWER_LOSS,
            FaultKind.POSTGRES_FAILOVER, FaultKind.POSTGRES_RESTORE, FaultKind.POSTGRES_DROP),
        // Clients between the drop of the database and its migration.
        new Expected("database \"bourse\" does not exist|relation \"\\w+\" does not exist", FaultKind.POSTGRES_DROP),
        new Expected("Unable to send PING command|Command execution timeout for command: .PING", FaultKind.REDIS_KILL,
            FaultKind.REDIS_PAUSE, FaultKind.KILL_EVERYTHING, FaultKind.POWER_LOSS),
        // Processes that were paused for half a minute: messages of these processes and of their peers.
        new Expected("terminating connection due to idle-in-transaction timeout", FaultKind.PAUSE_PERSISTENCE),
        new Expected("Thread starvation or clock leap detected", FaultKind.PAUSE_GATEWAY, FaultKind.PAUSE_PERSISTENCE),
        // A client was paused or killed between the challenge of a member and its response.
        new Expected("rejected a session: .* did not respond in|failed to establish initial connection: state=REJECTED",
            FaultKind.PAUSE_GATEWAY, FaultKind.PAUSE_MARKET_DATA, FaultKind.PAUSE_PERSISTENCE, FaultKind.KILL_GATEWAY,
            FaultKind.KILL_MARKET_DATA, FaultKind.KILL_PERSISTENCE, FaultKind.KILL_IN_TRANSACTION),
        // PostgreSQL during and after a shutdown or crash.
        new Expected("terminating (connection|autovacuum|background) .*(administrator command|synchronization was lost|crash)"),
        new Expected("the database system is (shutting down|starting up|in recovery|not yet accepting)"),
        // The wallet begins its round again. A gateway that was paused finds its requests too old, or executes one late.
        new Expected("CHAIN: the exchange (does not respond|responds with 503)"),
        new Expected("CHAIN: the exchange responds with 40\\d BAD_TIMESTAMP|cannot be ended: the exchange responds with 404",
            FaultKind.PAUSE_GATEWAY, FaultKind.PAUSE_WALLET),
        new Expected("a round has failed$|SQLITE_IOERR", FaultKind.POWER_LOSS),
        // A member without a leader or an archive postpones the maintenance of its disk.
        new Expected("nothing was removed, retrying|could not check or report the free disk space"),
        new Expected("bytes are free on the disk of|percent of --storage-refusal", FaultKind.DISK_FULL),
        new Expected("Input/output error", FaultKind.DISK_ERROR, FaultKind.POWER_LOSS),
        // Messages of a member between the loss of its disk and its end.
        new Expected("recording of events has stopped|event stream is gone|log recording stopped: eos=false|" +
            "response publication is closed|local archive is not connected|unexpected termination|" +
            "service terminate: logPosition|a component of the member has stopped|rules of an election cannot be enforced",
            FaultKind.POWER_LOSS, FaultKind.DISK_FULL, FaultKind.DISK_ERROR),
        new Expected("was not written: its writer has ended with exit code 137", FaultKind.KILL_IN_SNAPSHOT),
        // A member cannot tell these deaths from a lack of memory.
        new Expected("it has died twice while its snapshot writer ran", MEMBER_AWAY),
        // A snapshot writer reads its classes from the member's disk, which loses power a moment before the processes end.
        new Expected("main class io.bourse.node.snapshot.SnapshotWriter|thread \"main\" java.lang.NoClassDefFoundError|" +
            "was not written: its writer has ended with exit code 1;", FaultKind.POWER_LOSS),
        // With libfiu preloaded, a JVM often fails to start a process, even while no fault is enabled.
        new Expected("was not written: Cannot run program .* error: 16 ", FaultKind.DISK_ERROR),
        // A member whose disk has gone finds no room on it either.
        new Expected("was not written: the disk has no room", FaultKind.DISK_FULL, FaultKind.POWER_LOSS),
        new Expected("low storage threshold=", FaultKind.DISK_FULL),
        new Expected("No space left on device|fault occurred in an unsafe memory access|" +
            "fault occurred in a recent unsafe memory access", FaultKind.DISK_FULL, FaultKind.POWER_LOSS),
        new Expected("is damaged; if the other members are healthy", FaultKind.FLIPPED_BYTE));
    private static final int KINDS_MAX = 30;

    private LogLines() {
    }

    /** Returns one line per kind of unexpected line, with an example and the number of occurrences. */
    static List<String> unexpected(final Path logFolder, final Set<FaultKind> faults) {
        final List<Pattern> expected = EXPECTED.stream().filter(known -> faults.isEmpty() ||
            known.by().stream().anyMatch(faults::contains)).map(Expected::line).toList();
        final Map<String, String> examples = new LinkedHashMap<>();
        final Map<String, Integer> counts = new LinkedHashMap<>();
        try (var files = Files.list(logFolder)) {
            for (final Path file : files.filter(path -> path.toString().endsWith(".log")).sorted().toList()) {
                for (final String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
                    if (TROUBLE.matcher(line).find() && !QUIET.matcher(line).find() &&
                        expected.stream().noneMatch(known -> known.matcher(line).find())) {
                        final String kind = file.getFileName().toString().replaceAll("\\d", "") + " " + kind(line);
                        examples.putIfAbsent(kind, file.getFileName() + ": " + line.substring(0, Math.min(300, line.length())));
                        counts.merge(kind, 1, Integer::sum);
                    }
                }
            }
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        return examples.entrySet().stream().limit(KINDS_MAX)
            .map(entry -> "unexpected log line (" + counts.get(entry.getKey()) + " times): " + entry.getValue()).toList();
    }

    private static String kind(final String line) {
        return line.replaceAll("^[\\d :.,-]+", "").replaceAll("\\d+", "#").replaceAll("[0-9a-f]{8,}", "#");
    }
}
