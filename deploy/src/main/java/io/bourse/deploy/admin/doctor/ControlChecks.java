package io.bourse.deploy.admin.doctor;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Row;
import io.bourse.client.ClusterOperator;
import io.bourse.client.Instrument;
import io.bourse.gateway.business.listings.PriceProtection;
import io.bourse.gateway.business.users.RefusedException;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.business.users.WrongMasterKeyException;
import io.bourse.persistence.database.Postgres;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import static io.bourse.deploy.admin.doctor.Report.Level.FAILURE;
import static io.bourse.deploy.admin.doctor.Report.Level.WARNING;

/** What only a running exchange can tell: its master key, backups and spot markets, and what keeps one operator in check. */
final class ControlChecks {
    private static final Duration BACKUP_AGE_MAX = Duration.ofHours(25);
    /** The timers of a new installation take and verify its first backup within this time. */
    private static final Duration FIRST_BACKUP_DELAY = Duration.ofHours(1);
    private static final Duration VERIFICATION_AGE_MAX = Duration.ofDays(8);

    private final Supplier<ClusterOperator> connector;
    private final DatabaseChecks.Source stores;
    private final Report report;

    ControlChecks(final Supplier<ClusterOperator> connector, final DatabaseChecks.Source stores, final Report report) {
        this.connector = connector;
        this.stores = stores;
        this.report = report;
    }

    void run(final Optional<Path> masterKeyFile, final boolean hasScheduledBackups) {
        try (ClusterOperator members = connector.get()) {
            final Registry registry = Registry.of(members);
            masterKeyFile.ifPresent(file -> checkMasterKey(registry, file));
            final Row.Backups backups = registry.get(Row.Backups.class, Index.BACKUPS.path()).orElse(Row.Backups.NONE);
            if (hasScheduledBackups && backups.verified().equals(Instant.EPOCH) && isNew(registry)) {
                report.remind("backup", "the first one is taken and verified in the first hour of the exchange");
            } else {
                checkBackups(backups);
            }
            final boolean isStrict = registry.hasStrictControls();
            report.check(isStrict, FAILURE, "controls", "strict controls are " + (isStrict ? "on" : "off"),
                "one operator can take money or an account; run " + Report.api("controls", "\"is_strict\":true"));
            checkThresholds();
            for (final Row.Proposal each : registry.list(Row.Proposal.class, Index.PROPOSAL.path())) {
                report.check(false, WARNING, "controls", "an operator has proposed " + each.request(),
                    "send the same request, or DELETE /api/v1/admin/proposals/" + each.proposalId());
            }
            checkMarkets(registry);
        } catch (final IllegalArgumentException | IllegalStateException | UncheckedIOException | RefusedException e) {
            report.check(false, WARNING, "controls", "they cannot be read (" + e.getMessage() + ")",
                "try again when the exchange runs, on a host with the key of an operator's tools");
        }
    }

    private void checkMasterKey(final Registry registry, final Path file) {
        try {
            final String fingerprint = new Users(registry, file, Duration.ZERO).checkMasterKey();
            report.check(true, FAILURE, "master key", "fingerprint " + fingerprint, "");
        } catch (final WrongMasterKeyException wrong) {
            report.check(false, FAILURE, "master key", file.toString(), wrong.getMessage());
        }
    }

    private static boolean isNew(final Registry registry) {
        return registry.get(Row.Status.class, Index.STATUS.path()).map(Row.Status::opened)
            .filter(opened -> opened.plus(FIRST_BACKUP_DELAY).isBefore(Instant.now())).isEmpty();
    }

    private void checkBackups(final Row.Backups backups) {
        final Instant now = Instant.now();
        report.check(backups.completed().plus(BACKUP_AGE_MAX).isAfter(now), WARNING, "backup",
            "a backup was " + when("completed", backups.completed()), "see docs/operate/backup.md#schedule");
        report.check(backups.verified().plus(VERIFICATION_AGE_MAX).isAfter(now), WARNING, "backup",
            "the store was " + when("verified", backups.verified()), "run bourse check backups");
        if (backups.faultCount() > 0) {
            report.check(false, WARNING, "backup", "that verification has found " + backups.faultCount() + " faults",
                "take a backup, and verify again");
        }
    }

    private static String when(final String done, final Instant time) {
        return time.equals(Instant.EPOCH) ? "never " + done : "last " + done + " at " + time.truncatedTo(ChronoUnit.SECONDS);
    }

    private void checkMarkets(final Registry registry) {
        try (Connection connection = stores.get().postgres().open("bourse-doctor");
            Statement statement = connection.createStatement();
            ResultSet markets = statement.executeQuery("select * from instruments where state <> 'DELISTED' order by symbol")) {
            while (markets.next()) {
                final String symbol = markets.getString("symbol");
                if (!symbol.endsWith(Instrument.PERPETUAL_SUFFIX)) {
                    checkProtection(symbol, markets.getInt("price_range_basis_points"),
                        markets.getInt("price_band_basis_points"));
                    checkFees(registry, symbol, markets.getInt("instrument_id"));
                }
            }
        } catch (final IOException | SQLException e) {
            report.check(false, WARNING, "markets", "they cannot be read", "try again on a host with a gateway");
        }
    }

    private void checkProtection(final String symbol, final int rangeBasisPoints, final int bandBasisPoints) {
        final List<String> mended = new ArrayList<>();
        if (!PriceProtection.isGivenBy(rangeBasisPoints)) {
            mended.add('"' + PriceProtection.RANGE + "\":" + PriceProtection.RANGE_BASIS_POINTS);
        }
        if (!PriceProtection.isGivenBy(bandBasisPoints)) {
            mended.add('"' + PriceProtection.BAND + "\":" + PriceProtection.BAND_BASIS_POINTS);
        }
        if (!mended.isEmpty()) {
            report.check(false, FAILURE, "markets", "one order can trade at any price in " + symbol,
                "run " + Report.api("markets/" + symbol + "/rules", String.join(",", mended)));
        }
    }

    private void checkFees(final Registry registry, final String symbol, final int instrumentId) {
        if (registry.execute(new Command.MoveFeesToQuote(instrumentId, true)).wereUnsafe()) {
            report.check(false, FAILURE, "markets", symbol + " rounds the fees of buyers up to a large part of their purchase",
                "run " + Report.api("markets/" + symbol + "/fees-in-quote", ""));
        }
    }

    /** Only the database lists the assets. */
    private void checkThresholds() {
        try (Connection connection = stores.get().postgres().open("bourse-doctor");
            Statement statement = connection.createStatement()) {
            final List<String> open = Postgres.texts(statement, "select symbol from assets where symbol not in " +
                "(select asset from withdrawal_limits where approval_above is not null) order by 1");
            if (open.isEmpty()) {
                report.check(true, FAILURE, "controls", "every asset has a threshold for withdrawals", "");
            }
            open.forEach(asset -> report.check(false, FAILURE, "controls", "any sum of " + asset + " can leave without approval",
                "choose a threshold, and run " +
                    Report.api("assets/" + asset + "/withdrawal-limit", "\"approval_above\":\"0\"")));
        } catch (final IOException | SQLException e) {
            report.check(false, WARNING, "controls", "the thresholds cannot be read", "try again on a host with a gateway");
        }
    }
}
