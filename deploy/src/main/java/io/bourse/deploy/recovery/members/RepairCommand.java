package io.bourse.deploy.recovery.members;

import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.roles.RemoteMembers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.time.Duration;
import java.util.concurrent.Callable;

/** The earlier name of {@link ReplaceCommand}, which refuses a member that seems to be well. */
@Command(
    name = "repair", hidden = true, mixinStandardHelpOptions = true,
    description = "Like cluster replace, but only for a member that has refused its data.")
public final class RepairCommand implements Callable<Integer> {
    private static final Duration COPY_TIMEOUT = Duration.ofMinutes(10);

    @Mixin
    private TargetOption target;

    @Parameters(paramLabel = "N", description = "Number of the member, from 0.")
    private int memberId;

    @Override
    public Integer call() {
        if (target.host().isPresent()) {
            new RemoteMembers(target.host().get()).repair(memberId);
            return 0;
        }
        final LocalReplacement replacement = new LocalReplacement(target.folder(), memberId, new Progress(System.out));
        replacement.requireStopped();
        replacement.run(COPY_TIMEOUT);
        return 0;
    }
}
