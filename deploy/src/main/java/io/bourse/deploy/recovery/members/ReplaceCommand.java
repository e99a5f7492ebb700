package io.bourse.deploy.recovery.members;

import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.roles.RemoteMembers;
import io.bourse.node.ClusterNode;
import io.bourse.node.NodeOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Replaces a member whose disk is lost or whose folder is unusable. Works also after the other members have purged old log
 * entries.
 */
@Command(
    name = "replace", mixinStandardHelpOptions = true,
    description = "Replaces a damaged or lost data folder: stops a member, copies snapshot, log and events from the running " +
        "members, moves the old folder aside and starts the member. All other members must be healthy. In a multi-host " +
        "installation, prepare a new host by running this there without N, as the member's user; then start the member.")
public final class ReplaceCommand implements Callable<Integer> {
    private static final int NONE = -1;

    @Mixin
    private TargetOption target;

    @Option(names = "--timeout", paramLabel = "SECONDS", defaultValue = "600",
        description = "Time limit for the copy. Default: ${DEFAULT-VALUE}")
    private int timeoutSeconds;

    @Parameters(paramLabel = "N", arity = "0..1", defaultValue = "" + NONE,
        description = "Number of the member, from 0; omit it on the host of a member that is not running.")
    private int member;

    @Override
    public Integer call() {
        final Progress progress = new Progress(System.out);
        final Optional<HostFile> host = target.host();
        final int timeoutMs = Math.clamp(1_000L * timeoutSeconds, 1, Integer.MAX_VALUE);
        if (member == NONE) {
            final HostFile own = host.filter(file -> file.has(HostRole.MEMBER)).orElseThrow(
                () -> new StartupException("specify the member's number, as shown by ./bourse status"));
            final int ownId = memberOptions(own).memberId();
            if (new RemoteMembers(own).state(ownId).isPresent()) {
                throw new StartupException("member " + ownId + " runs; stop it first, or run bourse cluster replace " + ownId);
            }
            prepareHere(own, progress, Duration.ofMillis(timeoutMs)).run();
            progress.step("start the member now");
        } else if (host.isPresent()) {
            new RemoteMembers(host.get()).replace(member, timeoutMs);
        } else {
            new LocalReplacement(target.folder(), member, progress).run(Duration.ofMillis(timeoutMs));
        }
        return 0;
    }

    /** Checks the other members and prepares the replacement of this host's member, which may still run. */
    static FolderReplacement prepareHere(final HostFile host, final Progress progress, final Duration timeout) {
        final NodeOptions options = memberOptions(host);
        FolderReplacement.requireNoConflict(options.memberId(), options.dataDir());
        final RemoteMembers members = new RemoteMembers(host);
        members.requireOthersActive(options.memberId());
        members.awaitLeader();
        final FolderReplacement replacement =
            new FolderReplacement(options.memberId(), options.dataDir(), MemberCopy.of(host, progress), timeout, progress);
        replacement.prepare(SnapshotWait.request(host));
        members.requireOthersActive(options.memberId());
        return replacement;
    }

    private static NodeOptions memberOptions(final HostFile host) {
        try {
            return ClusterNode.parse(host.arguments(HostRole.MEMBER));
        } catch (final IllegalArgumentException e) {
            throw new StartupException("the member was not replaced: " + e.getMessage(), e);
        }
    }
}
