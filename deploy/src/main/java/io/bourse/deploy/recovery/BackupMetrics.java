package io.bourse.deploy.recovery;

import io.bourse.accounts.data.Command;
import io.bourse.client.ClusterOperator;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.servers.RunFile;
import io.bourse.gateway.business.users.Registry;

/** Tells the members about backups. They serve the metrics, because a job that ends has no place for them. */
final class BackupMetrics {
    private BackupMetrics() {
    }

    /** A failure is only shown, because it changes nothing about the backups. */
    static void note(final TargetOption target, final Command command, final Progress progress) {
        try (ClusterOperator members = RunFile.connect(target)) {
            Registry.of(members).execute(command);
        } catch (final RuntimeException unheard) {
            progress.say("The metrics of the members do not show this run: " + unheard.getMessage());
        }
    }
}
