package io.bourse.deploy.recovery.members;

import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.roles.RemoteMembers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.util.Optional;
import java.util.concurrent.Callable;

/** Restarts the members of a running cluster one after another. */
@Command(
    name = "restart", mixinStandardHelpOptions = true,
    description = "Rolling restart: restarts each member, followers first, and waits until it rejoins, while the exchange " +
        "keeps running. Use it to apply new options, keys or a compatible version; members restart with the programs of the " +
        "invoked ./bourse or, in an installation, with those installed on their hosts.")
public final class RestartCommand implements Callable<Integer> {
    @Mixin
    private TargetOption target;

    @Option(names = "--all",
        description = "Then also persistence, market-data, gateways, PostgreSQL and Redis, one after the other.")
    private boolean isEverything;

    @Parameters(paramLabel = "N", arity = "0..1", description = "Restart only this member, from 0.")
    private Integer member;

    @Override
    public Integer call() {
        if (isEverything && member != null) {
            throw new StartupException("give either --all or the number of a member");
        }
        final Optional<RemoteMembers> remote = target.host().map(RemoteMembers::new);
        if (remote.isPresent()) {
            if (isEverything) {
                throw new StartupException("--all needs --data; in an installation, restart the other roles with systemctl");
            }
            Optional.ofNullable(member).ifPresentOrElse(remote.get()::restart, remote.get()::restartAll);
            return 0;
        }
        final MemberMaintenance care = new MemberMaintenance(target.folder(), new Progress(System.out));
        Optional.ofNullable(member).ifPresentOrElse(care::restart, () -> care.restartAll(isEverything));
        return 0;
    }
}
