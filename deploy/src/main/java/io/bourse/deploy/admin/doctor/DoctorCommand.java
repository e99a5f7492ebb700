package io.bourse.deploy.admin.doctor;

import io.bourse.deploy.config.ConfigOption;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.KeptItem;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.RunFile;
import io.bourse.deploy.servers.Stores;
import io.bourse.gateway.transport.identity.Identity;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Checks a host, before its roles start or while they run. */
@Command(name = "setup", mixinStandardHelpOptions = true,
    description = "Checks this host and says what to do: options, names, ports and MTU to the members, disk, memory, "
        + "PostgreSQL, the clock, Redis, certificates, the tunnel, database rights, the nodes of the wallet, the master key, "
        + "backups, the strict controls and the terms of perpetuals. "
        + "It lists what you must keep besides the backups, and changes nothing.",
    footer = "%nThe exit code is 1 if a check fails, and otherwise 0.")
public final class DoctorCommand implements Callable<Integer> {
    @Mixin
    private TargetOption target;

    private final Report report = new Report(System.out);

    @Override
    public Integer call() {
        try {
            target.host().ifPresentOrElse(this::checkInstallation, () -> checkFolder(target.folder()));
        } catch (final IllegalArgumentException wrong) {
            throw new StartupException(wrong.getMessage(), wrong);
        }
        return report.end() ? 0 : 1;
    }

    private void checkInstallation(final HostFile host) {
        for (final HostRole role : HostRole.values()) {
            if (host.has(role)) {
                role.check(host.arguments(role));
            }
        }
        final NetworkChecks network = new NetworkChecks(host, report);
        network.run();
        final MachineChecks machine = new MachineChecks(report);
        if (host.has(HostRole.MEMBER)) {
            machine.checkDisk(host.file(HostRole.MEMBER, "data-dir"));
            machine.checkPrivate(host.file(HostRole.MEMBER, "data-dir"));
        }
        if (host.has(HostRole.WALLET)) {
            machine.checkPrivate(host.file(HostRole.WALLET, "wallet-dir"));
        }
        machine.checkSharedMemory();
        machine.checkMembers(host, network.hasReachedMember());
        new ServiceChecks(report).run(host);
        new SafetyChecks(host, report).run();
        if (network.hasReachedMember()) {
            new ControlChecks(() -> ConfigOption.connect(ConfigOption.operator(host)), () -> Stores.of(host), report)
                .run(Optional.of(HostRole.GATEWAY).filter(host::has).map(role -> host.file(role, "master-key-file")),
                    host.value(HostRole.OPERATOR, HostFile.BACKUP_HOST).isPresent());
        }
        new PerpetualChecks(report, false).run(() -> ConfigOption.operator(host).gatewayUrls());
        KeptItem.outsideBackupOfInstallation().stream().filter(item -> item.isOn(host)).forEach(item ->
            report.remind("keep", "no backup has " + item.title() + "; keep a copy from " + item.placeInInstallation()));
    }

    private void checkFolder(final DataFolder folder) {
        final MachineChecks machine = new MachineChecks(report);
        machine.checkDisk(folder.member(0));
        machine.checkPrivate(folder.root());
        machine.checkSharedMemory();
        final Optional<JsonNode> run = RunFile.read(folder);
        if (run.isEmpty()) {
            report.remind("exchange", "it does not run, so its members and stores were not checked");
            return;
        }
        machine.checkMembers(folder);
        new ServiceChecks(report).run(folder);
        // A demo holds only play money.
        final boolean isDemo = folder.identity().equals(Optional.of(Identity.DEMO));
        if (!isDemo) {
            new ControlChecks(() -> RunFile.connect(folder), () -> Stores.of(folder), report).run(Optional.empty(), false);
        }
        new PerpetualChecks(report, isDemo).run(() -> List.of(run.get().path("httpUrl").asString()));
        KeptItem.outsideBackupOf(folder).forEach(item -> report.remind("keep", "no backup has " + item.title()));
    }
}
