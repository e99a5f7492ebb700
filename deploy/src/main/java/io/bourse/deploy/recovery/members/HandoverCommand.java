package io.bourse.deploy.recovery.members;

import io.aeron.cluster.service.Cluster;
import io.bourse.config.Principal;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.metrics.MemberCounters;
import io.bourse.deploy.process.PidFile;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.roles.RemoteMembers;
import io.bourse.node.election.HandoverOutcome;
import io.bourse.node.election.HandoverToggle;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/** Moves the leadership to a follower, while all members keep running. */
@Command(
    name = "handover", mixinStandardHelpOptions = true,
    description = "Lets the leader finish the commands that it has accepted, and pass its role to a follower. No request fails. "
        + "If no follower is ready, the command gives the reason and changes nothing.")
public final class HandoverCommand implements Callable<Integer> {
    @Mixin
    private TargetOption target;

    @Option(names = "--to", paramLabel = "N",
        description = "Number of the member that takes over, from 0. Default: the follower that is furthest ahead")
    private Integer successor;

    /** The members of an exchange, on this machine or in an installation. */
    private interface Members {
        int count();

        /** The member that leads now. Throws {@link StartupException} if there is none. */
        int leader();

        /** Throws {@link StartupException} with the reason unless the successor leads afterwards. */
        void handOver(int leader, OptionalInt successorId);
    }

    @Override
    public Integer call() {
        final Progress progress = new Progress(System.out);
        final Members members = target.host().<Members>map(host -> new Installed(new RemoteMembers(host)))
            .orElseGet(() -> new Local(target.folder()));
        final int leader = members.leader();
        final OptionalInt successorId = successor == null ? OptionalInt.empty() : OptionalInt.of(successor);
        if (successorId.stream().anyMatch(id -> id < 0 || id >= members.count())) {
            throw new StartupException("there is no member " + successor + ": valid ids are 0 to " + (members.count() - 1));
        }
        if (successorId.equals(OptionalInt.of(leader))) {
            progress.step("member " + leader + " leads already");
            return 0;
        }
        members.handOver(leader, successorId);
        progress.step("member " + leader + " has handed over to member " + members.leader());
        return 0;
    }

    private record Installed(RemoteMembers members) implements Members {
        @Override
        public int count() {
            return members.count();
        }

        @Override
        public int leader() {
            return members.awaitLeader();
        }

        @Override
        public void handOver(final int leader, final OptionalInt successorId) {
            members.handOver(leader, successorId);
        }
    }

    private record Local(DataFolder folder) implements Members {
        @Override
        public int count() {
            return folder.members().orElse(0);
        }

        @Override
        public int leader() {
            return IntStream.range(0, count()).filter(this::isRunning)
                .filter(member -> MemberCounters.read(folder.aeron(Principal.MEMBER.named(member)))
                    .filter(counters -> counters.role() == Cluster.Role.LEADER).isPresent())
                .findFirst().orElseThrow(
                    () -> new StartupException("no member leads; see ./bourse status --data " + folder.root()));
        }

        @Override
        public void handOver(final int leader, final OptionalInt successorId) {
            final HandoverOutcome outcome =
                HandoverToggle.request(folder.aeron(Principal.MEMBER.named(leader)), successorId, () -> isRunning(leader));
            if (outcome != HandoverOutcome.DONE) {
                throw new StartupException("member " + leader + ": " + outcome.text());
            }
        }

        /** The counters of a member outlive its process. */
        private boolean isRunning(final int member) {
            return folder.pidFile(Principal.MEMBER.named(member)).process().isPresent() ||
                folder.pidFile(PidFile.ALL_IN_ONE).process().isPresent();
        }
    }
}
