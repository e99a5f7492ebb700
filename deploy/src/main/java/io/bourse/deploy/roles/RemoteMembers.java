package io.bourse.deploy.roles;

import io.bourse.client.ClientOptions;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.Principal;
import io.bourse.config.PrincipalKey;
import io.bourse.deploy.config.ConfigOption;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.node.DiskSpace;
import io.bourse.node.recording.RecordingTransfer;
import io.bourse.service.ApplicationVersion;
import org.agrona.SemanticVersion;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Maintenance of the members of an installation through their control ports. Failures throw {@link StartupException}. */
public final class RemoteMembers {
    /** Time limit for a command and for the start that follows it. */
    private static final int TIMEOUT_MS = 600_000;
    /** Time in which an election that is in progress should end. */
    private static final long ELECTION_TIMEOUT_MS = 60_000;
    /** Time in which a member that is restarting should take part again. It does not respond while it warms up. */
    private static final long START_TIMEOUT_MS = 90_000;

    private final Progress progress = new Progress(System.out);
    private final ClusterEndpoints endpoints;
    private final PrincipalKey key;

    public RemoteMembers(final HostFile host) {
        this(() -> ConfigOption.operator(host));
    }

    /** The members that the options name. */
    public RemoteMembers(final ClientOptions options) {
        this(() -> options);
    }

    /** @param key of an {@code admin-N} */
    public RemoteMembers(final ClusterEndpoints endpoints, final PrincipalKey key) {
        this.endpoints = endpoints;
        this.key = key;
    }

    private RemoteMembers(final Supplier<ClientOptions> source) {
        try {
            final ClientOptions options = source.get();
            endpoints = options.endpoints();
            key = PrincipalKey.read(options.principalKeyFile(), Principal.ADMIN.prefix());
        } catch (final IllegalArgumentException e) {
            throw new StartupException(e.getMessage(), e);
        }
    }

    /** The states of all members that answer. They are asked at the same time. */
    public Stream<MemberState> states() {
        return members().boxed().gather(Gatherers.mapConcurrent(endpoints.memberCount(), this::state)).flatMap(Optional::stream);
    }

    /** The states of all members, by id. It waits for those that are restarting. */
    public List<MemberState> allStates() {
        return members().mapToObj(this::awaitState).toList();
    }

    /** Whether a majority of the members refuses the key. */
    public boolean isKeyRefused() {
        return members().filter(this::refusesKey).count() > endpoints.memberCount() / 2;
    }

    /** Stops a member until its process is restarted. */
    public void stop(final int member) {
        call(member, ControlPort.Action.STOP, TIMEOUT_MS, MemberState::read);
    }

    /** The state of a member; empty if it does not answer. */
    public Optional<MemberState> state(final int member) {
        try {
            return Optional.of(ControlPort.call(endpoints, member, key, ControlPort.Action.STATE,
                ControlPort.HANDSHAKE_TIMEOUT_MS, ControlPort.Content.NONE, MemberState::read));
        } catch (final IOException noResponse) {
            return Optional.empty();
        }
    }

    /** Restarts every member, the leader last. */
    public void restartAll() {
        final List<Integer> waiting = new ArrayList<>(members().boxed().toList());
        while (!waiting.isEmpty()) {
            final int leader = awaitLeader(member -> true);
            final Integer next = waiting.stream().filter(member -> member != leader).findFirst().orElse(leader);
            restart(next);
            waiting.remove(next);
        }
    }

    /** Restarts a member, which may upgrade it. Older members end under a newer leader, so the leader must be the last. */
    public void restart(final int member) {
        final boolean isLeader = members().anyMatch(id -> id == member && state(id).filter(MemberState::isLeader).isPresent());
        members().forEach(other -> state(other).filter(MemberState::isActive).map(MemberState::version).ifPresent(running -> {
            if (!ApplicationVersion.canFollow(ApplicationVersion.parse(running))) {
                throw new StartupException("the members run version " + running + ", which cannot run beside "
                    + SemanticVersion.toString(ApplicationVersion.CURRENT) + " of this host; see docs/operate/upgrade.md");
            }
            if (isLeader && other != member && ApplicationVersion.isBehind(ApplicationVersion.parse(running))) {
                throw new StartupException("member " + member + " leads and is upgraded last: member " + other
                    + " still runs version " + running + "; install the new version on its host and restart it first");
            }
        }));
        maintain(member, ControlPort.Action.RESTART, TIMEOUT_MS);
    }

    /** Gives all members the same folder, which they keep for {@link #restore}. */
    public void send(final Path folder) throws IOException {
        final long length = DiskSpace.lengthOf(folder);
        for (final int member : members().toArray()) {
            DiskSpace.require("member " + member, awaitState(member).freeBytes(), length, "the backup");
        }
        members().forEach(member -> {
            call(member, ControlPort.Action.RECEIVE_BACKUP, TIMEOUT_MS, out -> RecordingTransfer.sendFolder(folder, out),
                MemberState::read);
            progress.step("member " + member + " has received the backup");
        });
    }

    /**
     * Restarts all members with the folder that was sent. They keep their old folders under another name. No member starts with
     * the new folder while another runs with its old one, because that one would win the election.
     */
    public void restore() {
        try {
            members().forEach(this::stop);
            restore(members().boxed().toList());
        } catch (final StartupException e) {
            throw new StartupException("the restore is incomplete; repeat it before you start a gateway: " + e.getMessage(), e);
        }
    }

    /** Starts those members of a second site that have no data yet with the folder that was sent, and waits for a leader. */
    public void startRemaining() {
        restore(members().filter(member -> !awaitState(member).hasData()).boxed().toList());
        awaitLeader();
    }

    private void restore(final List<Integer> stopped) {
        final List<MemberState> before =
            stopped.stream().map(member -> call(member, ControlPort.Action.RESTORE, TIMEOUT_MS, MemberState::read)).toList();
        IntStream.range(0, stopped.size()).forEach(i -> awaitRestart(stopped.get(i), before.get(i)));
    }

    public void replace(final int member, final int timeoutMs) {
        maintain(member, ControlPort.Action.REPLACE, timeoutMs);
    }

    /** Number of members. */
    public int count() {
        return endpoints.memberCount();
    }

    /** Lets the leader hand over to a member, or to any. */
    public void handOver(final int leader, final OptionalInt successorId) {
        call(leader, ControlPort.Action.HANDOVER, TIMEOUT_MS, out -> out.writeInt(successorId.orElse(-1)), MemberState::read);
    }

    /** Terminates the leader without any cleanup, and waits until it is back. */
    public void killLeader() {
        final int leader = awaitLeader(member -> true);
        requireOthersActive(leader);
        final MemberState killed = call(leader, ControlPort.Action.KILL, TIMEOUT_MS, MemberState::read);
        final long killedMs = progress.elapsedMs();
        progress.step("killed member " + leader + ", the leader");
        final int next = awaitLeader(state -> state.startedMs() != killed.startedMs());
        progress.step("member " + next + " leads after " + (progress.elapsedMs() - killedMs) + " ms");
        awaitRestart(leader, killed);
    }

    /** Copies the recordings of every member into a folder of its own. Returns these folders by member id. */
    public List<Path> copyRecordings(final Path parent) {
        return members().mapToObj(member -> call(member, ControlPort.Action.RECORDINGS, TIMEOUT_MS, in -> {
            final Path folder = parent.resolve(Principal.MEMBER.named(member));
            RecordingTransfer.receive(in, folder);
            progress.step("copied the recordings of member " + member + " from " + endpoints.host(member));
            return folder;
        })).toList();
    }

    /** Checks that the cluster does not need a member, its votes, or the log entries that it has acknowledged. */
    public void requireOthersActive(final int member) {
        members().filter(other -> other != member).forEach(other -> {
            if (!awaitStart(other, MemberState::isActive)) {
                throw new StartupException("member " + member + " was not changed, because member " + other + " at "
                    + endpoints.controlAddress(other) + " is not active; start or repair that one first");
            }
        });
    }

    private void maintain(final int member, final ControlPort.Action action, final int timeoutMs) {
        if (action == ControlPort.Action.REPLACE && endpoints.memberCount() == 1) {
            throw new StartupException("a cluster of one member has no other copy of its data: restore a backup");
        }
        requireOthersActive(member);
        final MemberState before = awaitState(member);
        try {
            awaitRestart(member, call(member, action, timeoutMs, MemberState::read));
        } catch (final StartupException refused) {
            if (!refused.getMessage().endsWith(ControlPort.BUSY)) {
                throw refused;
            }
            progress.step("member " + member + " still executes an earlier command");
            awaitRestart(member, before);
            awaitRestart(member, call(member, action, timeoutMs, MemberState::read));
        }
    }

    private MemberState awaitState(final int member) {
        requireMember(member);
        awaitStart(member, state -> true);
        return call(member, ControlPort.Action.STATE, ControlPort.HANDSHAKE_TIMEOUT_MS, MemberState::read);
    }

    /** Returns whether the member has reached the state in time. */
    private boolean awaitStart(final int member, final Predicate<MemberState> condition) {
        final BooleanSupplier isReached = () -> state(member).filter(condition).isPresent();
        if (isReached.getAsBoolean()) {
            return true;
        }
        progress.step("waiting up to " + START_TIMEOUT_MS / 1000 + " s for member " + member + ", which may be starting");
        return Processes.await(isReached, START_TIMEOUT_MS);
    }

    private boolean refusesKey(final int member) {
        try {
            return ControlPort.call(endpoints, member, key, ControlPort.Action.STATE, ControlPort.HANDSHAKE_TIMEOUT_MS,
                ControlPort.Content.NONE, _ -> false);
        } catch (final IOException noResponse) {
            return false;
        } catch (final StartupException refusal) {
            return true;
        }
    }

    private void awaitRestart(final int member, final MemberState before) {
        progress.step("member " + member + " has stopped; waiting for its supervisor to start it");
        final long wanted = states().mapToLong(MemberState::logPosition).max().orElse(0);
        final boolean isBack = Processes.await(() -> state(member).filter(now -> now.startedMs() != before.startedMs()
            && (!now.damage().isEmpty() || now.isActive() && now.logPosition() >= wanted)).isPresent(), TIMEOUT_MS);
        final MemberState after = state(member).filter(now -> isBack && now.damage().isEmpty()).orElseThrow(() ->
            new StartupException("member " + member + " has not rejoined; see its log on " + endpoints.host(member)));
        progress.step("member " + member + " is active with version " + after.version());
    }

    /** Waits for the end of an election, as after the leader was stopped, and returns the leader. */
    public int awaitLeader() {
        return awaitLeader(state -> true);
    }

    private int awaitLeader(final Predicate<MemberState> condition) {
        final int[] leader = {-1};
        if (!Processes.await(() -> {
            leader[0] = members().filter(member -> state(member).filter(MemberState::isLeader).filter(condition).isPresent())
                .findFirst().orElse(-1);
            return leader[0] >= 0;
        }, ELECTION_TIMEOUT_MS)) {
            throw new StartupException("no member leads; see bourse status, and docs/operate/runbooks.md#lost-quorum");
        }
        return leader[0];
    }

    private <T> T call(
        final int member, final ControlPort.Action action, final int timeoutMs, final ControlPort.ResultReader<T> result) {
        return call(member, action, timeoutMs, ControlPort.Content.NONE, result);
    }

    private <T> T call(
        final int member, final ControlPort.Action action, final int timeoutMs, final ControlPort.Content content,
        final ControlPort.ResultReader<T> result) {
        requireMember(member);
        try {
            return ControlPort.call(endpoints, member, key, action, timeoutMs, content, result);
        } catch (final IOException e) {
            throw new StartupException("no complete response from member " + member + " at " + endpoints.controlAddress(member)
                + " (" + e + "); see its log, and check that this TCP port is open", e);
        }
    }

    private void requireMember(final int member) {
        if (member < 0 || member >= endpoints.memberCount()) {
            throw new StartupException("there is no member " + member + ": valid ids are 0 to " + (endpoints.memberCount() - 1));
        }
    }

    private IntStream members() {
        return IntStream.range(0, endpoints.memberCount());
    }
}
