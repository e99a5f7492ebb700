package io.bourse.deploy.doctor;

import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Row;
import io.bourse.client.ClusterOperator;
import io.bourse.deploy.config.ConfigOption;
import io.bourse.deploy.config.HostFile;
import io.bourse.gateway.users.RefusedException;
import io.bourse.gateway.users.Registry;

import java.io.UncheckedIOException;

import static io.bourse.deploy.doctor.Report.Level.WARNING;

/** What keeps one operator of a running exchange from acting alone. */
final class ControlChecks {
    private final HostFile host;
    private final Report report;

    ControlChecks(final HostFile host, final Report report) {
        this.host = host;
        this.report = report;
    }

    void run() {
        try (ClusterOperator members = ConfigOption.connect(ConfigOption.operator(host))) {
            final Registry registry = Registry.of(members);
            final boolean isStrict = registry.hasStrictControls();
            report.check(isStrict, WARNING, "controls", "strict controls are " + (isStrict ? "on" : "off"),
                "one operator can take money or an account; turn them on with POST /api/v1/admin/controls?is_strict=true");
            for (final Row.Proposal each : registry.list(Row.Proposal.class, Index.PROPOSAL.path())) {
                report.check(false, WARNING, "controls", "an operator has proposed " + each.request(),
                    "send the same request, or DELETE /api/v1/admin/proposals/" + each.proposalId());
            }
        } catch (final IllegalArgumentException | IllegalStateException | UncheckedIOException | RefusedException e) {
            report.check(false, WARNING, "controls", "they cannot be read (" + e.getMessage() + ")",
                "try again when the exchange runs, on a host with the key of an operator's tools");
        }
    }
}
