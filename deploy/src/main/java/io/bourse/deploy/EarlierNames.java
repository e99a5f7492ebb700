package io.bourse.deploy;

import io.bourse.deploy.admin.doctor.DoctorCommand;
import io.bourse.deploy.admin.history.ReconcileCommand;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.recovery.members.AuditCommand;
import io.bourse.deploy.recovery.members.SnapshotCommand;
import io.bourse.deploy.status.StatusCommand;
import io.bourse.deploy.status.TopCommand;
import picocli.CommandLine.Command;

import java.util.Optional;

/** The names that commands had in earlier releases. They keep working, but the help does not list them. */
final class EarlierNames {
    private EarlierNames() {
    }

    @Command(name = "doctor", hidden = true)
    static final class Doctor extends DoctorCommand {
        @Override
        protected Optional<HostFile> host(final TargetOption target) {
            return target.hostBeforeFolder();
        }
    }

    @Command(name = "reconcile", hidden = true)
    static final class Reconcile extends ReconcileCommand {
    }

    @Command(name = "audit", hidden = true)
    static final class Audit extends AuditCommand {
    }

    @Command(name = "status", hidden = true)
    static final class Status extends StatusCommand {
    }

    @Command(name = "top", hidden = true)
    static final class Top extends TopCommand {
    }

    @Command(name = "snapshot", hidden = true)
    static final class Snapshot extends SnapshotCommand {
    }

    @Command(name = "down", hidden = true)
    static final class Down extends DownCommand {
    }

    @Command(name = "shutdown", hidden = true)
    static final class Shutdown extends DownCommand {
        @Override
        public Integer call() {
            takesSnapshot = true;
            return super.call();
        }
    }
}
