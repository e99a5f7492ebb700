package io.bourse.deploy.admin.doctor;

import io.bourse.deploy.config.BackupSchedule;
import io.bourse.deploy.config.ConfigOption;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostNames;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.StoreUrl;
import io.bourse.deploy.recovery.store.BackupStore;
import io.bourse.deploy.servers.Stores;
import io.bourse.gateway.transport.request.Networks;
import io.bourse.marketdata.RedisUrl;
import io.bourse.persistence.database.Postgres;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import static io.bourse.deploy.admin.doctor.Report.Level.FAILURE;
import static io.bourse.deploy.admin.doctor.Report.Level.WARNING;

/** The tunnel, TLS, database rights and backups of a host. What is unsafe fails, unless the operator has chosen it. */
final class SafetyChecks {
    private static final String MEND = "run bourse cluster secure DIR with the folder that cluster init wrote";
    private static final String MAY_WRITE = """
        select pg_has_role(datdba, 'member')::int + (select count(*) from pg_class where relnamespace = 'public'::regnamespace
            and relkind in ('r', 'p') and has_table_privilege(oid, 'insert, update, delete, truncate'))
        from pg_database where datname = current_database()""";

    private final HostFile host;
    private final Report report;

    SafetyChecks(final HostFile host, final Report report) {
        this.host = host;
        this.report = report;
    }

    void run() {
        final boolean isInside = HostNames.of(host).stream().allMatch(this::isInside);
        check(isInside, HostFile.UNSAFE_NO_TUNNEL, "tunnel",
            isInside ? "all hosts are in it, or on this machine" : "the configuration has hosts that are in no tunnel");
        if (host.has(HostRole.GATEWAY)) {
            final boolean isOpen = host.takesPlainTextUnasked() || isChosen(HostFile.UNSAFE_PLAIN_TEXT);
            check(!isOpen, HostFile.UNSAFE_PLAIN_TEXT, "plain text",
                "the gateway takes it from " + (isOpen ? "every address" : "this host, the tunnel and its proxies only"));
        }
        values("postgres-url").forEach(url -> checkWay("PostgreSQL", StoreUrl.postgres(url)));
        values("redis-url").forEach(url -> {
            checkWay("Redis", StoreUrl.redis(url));
            final boolean hasPassword = RedisUrl.parse(url).password() != null;
            check(hasPassword, HostFile.UNSAFE_PLAIN_TEXT, "Redis", "it has " + (hasPassword ? "a password" : "no password"));
        });
        Stream.of("exchange-url", "custody-webhook", HostFile.TRACES_URL).forEach(this::checkHttp);
        Stream.of(HostRole.GATEWAY, HostRole.MARKET_DATA).filter(host::has).forEach(this::checkRights);
        checkBackups();
        checkMembers();
    }

    /** Neither is a default, but both let the loss of one host or of power lose acknowledged orders. */
    private void checkMembers() {
        final int count = ConfigOption.operator(host).endpoints().memberCount();
        report.check(count > 1, WARNING, "members", "the cluster has " + count,
            "the loss of that host loses everything since the last backup; install three");
        if (host.has(HostRole.MEMBER) && host.value(HostRole.MEMBER, "durability").filter("process"::equals).isPresent()) {
            report.check(false, WARNING, "members", "the log is not synced to disk", "set durability = power");
        }
    }

    private void checkWay(final String store, final StoreUrl url) {
        final boolean isSafe =
            url.protection() == StoreUrl.Protection.VERIFIED_TLS || url.hosts().stream().allMatch(this::isInside);
        check(isSafe, HostFile.UNSAFE_PLAIN_TEXT, store,
            "the way to " + url + (isSafe ? " is protected" : " has neither the tunnel nor verified TLS"));
    }

    private void checkHttp(final String option) {
        values(option).map(URI::create).filter(url -> "http".equalsIgnoreCase(url.getScheme()) && url.getHost() != null)
            .filter(url -> !isInside(url.getHost().replaceAll("[\\[\\]]", ""))).forEach(url -> report.check(false,
                isChosen(HostFile.UNSAFE_PLAIN_TEXT) ? WARNING : FAILURE, "plain text", option + " leads to " + url.getHost(),
                "write https://, or an address in the tunnel"));
    }

    private void checkRights(final HostRole role) {
        if (host.value(role, "postgres-password-file").isEmpty()) {
            return;
        }
        try (Connection connection = Stores.postgresOf(host, role).open("bourse-doctor");
            Statement statement = connection.createStatement()) {
            final boolean mayWrite = Postgres.number(statement, MAY_WRITE) > 0;
            report.check(!mayWrite, FAILURE, "PostgreSQL",
                "the role of " + role + (mayWrite ? " can change history and the audit log" : " can only read"), MEND);
        } catch (final IOException | SQLException e) {
            report.check(false, FAILURE, "PostgreSQL",
                role + " cannot log in (" + String.valueOf(e.getMessage()).lines().findFirst().orElse("") + ")",
                "check pg_hba.conf, and run bourse cluster database-roles on a host with persistence");
        }
    }

    private void checkBackups() {
        final Path folder = host.path().getParent();
        try {
            final Optional<BackupSchedule> schedule = BackupSchedule.in(folder);
            if (schedule.isPresent()) {
                checkStore(schedule.get(), folder);
                return;
            }
            final Optional<String> other =
                host.value(HostRole.OPERATOR, HostFile.BACKUP_HOST).filter(it -> !it.equals(ConfigOption.operator(host).host()));
            check(other.isPresent(), HostFile.UNSAFE_NO_BACKUPS, "backup", other.map(it -> it + " takes the backups")
                .orElse("no --backup-store is named"));
        } catch (final IOException e) {
            report.check(false, FAILURE, "backup", "the store cannot be used (" + e.getMessage() + ")",
                "check " + folder.resolve(BackupSchedule.FILE) + " and the key");
        }
    }

    private void checkStore(final BackupSchedule schedule, final Path folder) throws IOException {
        final String store = schedule.store();
        final int count =
            new BackupStore(store, schedule.variables(), schedule.keyFile(folder), host.caFile(HostRole.OPERATOR)).times().size();
        final boolean isFolder = !BackupStore.isBucket(store);
        report.check(!isFolder || Files.isWritable(Path.of(store)), FAILURE, "backup", store + " has " + count + " backups",
            "mount that folder, and let the user bourse write to it");
        final Path data = host.has(HostRole.MEMBER) ? host.file(HostRole.MEMBER, "data-dir").getParent() : null;
        if (isFolder && data != null && Files.exists(data) && Files.exists(Path.of(store))
            && Files.getAttribute(data, "unix:dev").equals(Files.getAttribute(Path.of(store), "unix:dev"))) {
            report.check(false, WARNING, "backup", store + " is on the disk of the member", "mount another machine's disk there");
        }
    }

    private void check(final boolean isSafe, final String unsafeOption, final String subject, final String fact) {
        final boolean isChosen = isChosen(unsafeOption);
        report.check(isSafe, isChosen ? WARNING : FAILURE, subject, fact, (isChosen ? unsafeOption + " is set; " : "") + MEND);
    }

    private boolean isChosen(final String option) {
        return values(option).anyMatch("true"::equalsIgnoreCase);
    }

    private boolean isInside(final String name) {
        return HostNames.isLoopback(name) || Networks.isAddress(name) &&
            values(HostFile.TUNNEL).filter(Networks::isNetwork).anyMatch(network -> Networks.contain(List.of(network), name));
    }

    /** The different values that the roles of this host have. */
    private Stream<String> values(final String option) {
        return Stream.of(HostRole.values()).filter(host::has).flatMap(role -> host.value(role, option).stream()).distinct();
    }
}
