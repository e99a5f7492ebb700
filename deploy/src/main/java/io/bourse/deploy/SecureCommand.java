package io.bourse.deploy;

import io.bourse.deploy.config.BackupSchedule;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.process.StartupException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Mends an installation that exists. It lets {@code cluster init} write the same hosts again, and appends the options that
 * differ to their files, so that the operator's own lines stay.
 */
@Command(name = "secure", mixinStandardHelpOptions = true, sortOptions = false,
    description = "Adds what an installation lacks of the tunnel, verified TLS to the stores, the database roles and the "
        + "schedule of backups. It appends options to the files in DIR and, by ssh, to those of the hosts, and restarts no role.")
final class SecureCommand implements Callable<Integer> {
    private static final String BEGIN = "# Added by bourse cluster secure.";
    private static final String END = "# End of what bourse cluster secure has added.";
    private static final Set<String> OPTIONS = Set.of("cluster-hosts", "gateway-urls", "host", "http-host", "trusted-proxies",
        "postgres-url", "postgres-user", "postgres-password-file", "redis-url", HostFile.GATEWAY_PASSWORD_FILE,
        HostFile.READER_PASSWORD_FILE, HostFile.CA_FILE, HostFile.METRICS_HOST, HostFile.TUNNEL, HostFile.BACKUP_HOST,
        HostFile.UNSAFE_NO_TUNNEL, HostFile.UNSAFE_PLAIN_TEXT, HostFile.UNSAFE_NO_BACKUPS);
    /** Where every host had the password of the database's owner. */
    private static final String SHARED_PASSWORD = "secrets/postgres-password";
    /** No file of the host is replaced, because it may be the only copy of a key. */
    private static final String AMENDMENT = """
        umask 077; new=$(mktemp -d); tar -C "$new" -x; chown -R bourse: "$new"
        file=/etc/bourse/bourse.conf; key=secrets/backup-key
        if [ -e "$new/$key" ] && [ -e /etc/bourse/$key ] && ! cmp -s "$new/$key" /etc/bourse/$key; then
          rm -r "$new"; echo this host has a backup key already: copy /etc/bourse/$key into its folder; exit 1
        fi
        tar -C "$new" -c --exclude=./bourse.conf --exclude=./wireguard.conf . | tar -C /etc/bourse -x --skip-old-files
        { sed "/^%1$s/,/^%2$s/d" $file; echo; sed -n "/^%1$s/,/^%2$s/p" "$new/bourse.conf"; } > $file.new
        chown bourse: $file.new; mv $file.new $file; rm -r "$new"
        """.formatted(BEGIN, END);

    @Mixin
    private Installer installer;

    @Mixin
    private SafetyOptions safety = new SafetyOptions();

    @Option(names = "--postgres-url", paramLabel = "URL", description = "As for cluster init. Default: the present one")
    private String postgresUrl;

    @Option(names = "--redis-url", paramLabel = "URL", description = "As for cluster init. Default: the present one")
    private String redisUrl;

    @Option(names = "--ca-file", paramLabel = "FILE", description = "As for cluster init, for hosts that have none.")
    private Path caFile;

    @Option(names = "--no-install", description = "Changes only DIR, as for the secrets of the chart.")
    private boolean isOnlyWriting;

    @Override
    public Integer call() throws IOException, InterruptedException {
        final Path scratch = Files.createTempDirectory("bourse-secure");
        try {
            final List<HostFile> hosts = installer.folders().stream().map(HostFile::in).map(HostFile::read).toList();
            final Path safe = scratch.resolve("hosts");
            // A second site has to get its addresses from the tunnel of the first.
            CommandLine.populateCommand(new InitCommand(), arguments(hosts, safe))
                .write(safety, !hosts.getFirst().isSecondSite());
            amend(safe);
        } catch (final IllegalArgumentException wrong) {
            throw new StartupException(wrong.getMessage(), wrong);
        } finally {
            DataFolder.deleteTree(scratch);
        }
        if (!isOnlyWriting) {
            installer.prepare(it -> installer.require(it, "configuration", AMENDMENT, "tar", "-C", it.toString(), "-c", "."));
            for (final Path folder : installer.folders()) {
                installer.require(folder, "removal of the shared password", "rm -f /etc/bourse/" + SHARED_PASSWORD);
            }
        }
        System.out.println("Restart persistence, and then the gateways and market-data. If the tunnel is new, stop all roles on "
            + "all hosts instead, start them again, and give the load balancer and Prometheus the addresses in the tunnel. Keep "
            + "a new copy of " + installer.output() + " offline.");
        return 0;
    }

    private String[] arguments(final List<HostFile> hosts, final Path out) {
        final HostFile writer = with(hosts, HostRole.PERSISTENCE, "principal-key-file").getFirst();
        final List<HostFile> gateways = with(hosts, HostRole.GATEWAY, "gateway-id");
        if (safety.trustedProxies().isEmpty()) {
            gateways.getFirst().value(HostRole.GATEWAY, "trusted-proxies")
                .ifPresent(proxies -> safety.trustedProxies().addAll(List.of(proxies.split(","))));
        }
        final List<String> arguments = new ArrayList<>(List.of("--keys-from", installer.output().toString(), "--out", "" + out,
            "--members", written(writer, HostRole.PERSISTENCE, "cluster-hosts"), "--gateways", addresses(gateways),
            "--consumers", addresses(with(hosts, HostRole.PERSISTENCE, "principal-key-file")),
            "--http-port", written(gateways.getFirst(), HostRole.GATEWAY, "http-port"),
            "--postgres-url", Objects.requireNonNullElse(postgresUrl, written(writer, HostRole.PERSISTENCE, "postgres-url")),
            "--postgres-user", written(writer, HostRole.PERSISTENCE, "postgres-user"),
            "--postgres-password-file", writer.file(HostRole.PERSISTENCE, "postgres-password-file").toString(),
            "--redis-url", Objects.requireNonNullElse(redisUrl, written(writer, HostRole.MARKET_DATA, "redis-url"))));
        if (caFile != null) {
            arguments.addAll(List.of("--ca-file", caFile.toString()));
        }
        return arguments.toArray(String[]::new);
    }

    /** The hosts of a role, in the order of the number in one of its options. */
    private List<HostFile> with(final List<HostFile> hosts, final HostRole role, final String option) {
        final List<HostFile> found = hosts.stream().filter(host -> host.has(role))
            .sorted(Comparator.comparing(host -> Integer.valueOf(written(host, role, option).replaceAll("\\D", "")))).toList();
        if (found.isEmpty()) {
            throw new StartupException(installer.output() + " has no folder of a host with " + role);
        }
        return found;
    }

    private static String addresses(final List<HostFile> hosts) {
        return hosts.stream().map(host -> written(host, HostRole.OPERATOR, "host")).collect(Collectors.joining(","));
    }

    /** The value as it is in the file, without the authorities that {@link HostFile#value} adds to URLs. */
    private static String written(final HostFile host, final HostRole role, final String option) {
        return Stream.of(role.toString(), HostFile.ALL).map(name -> host.sections().getOrDefault(name, Map.of()).get(option))
            .filter(Objects::nonNull).findFirst().orElseThrow(() -> new StartupException(host.path() + " lacks " + option));
    }

    private void amend(final Path safe) throws IOException {
        final Map<String, Path> present = new HashMap<>();
        for (final Path folder : installer.allFolders()) {
            present.put(Addresses.hosts("DIR", List.of(Installer.hostOf(folder))).getFirst(), folder);
        }
        try (Stream<Path> folders = Files.list(safe)) {
            for (final Path from : folders.toList()) {
                final String name = Addresses.hosts("DIR", List.of(from.getFileName().toString())).getFirst();
                final Path to = present.getOrDefault(name, installer.output().resolve(name));
                copyNewFiles(from, to);
                if (Files.exists(HostFile.in(from))) {
                    append(HostFile.read(HostFile.in(from)), HostFile.read(HostFile.in(to)));
                    Files.deleteIfExists(to.resolve(SHARED_PASSWORD));
                }
            }
        }
    }

    private static void copyNewFiles(final Path from, final Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (final Path file : files.toList()) {
                final Path copy = to.resolve(from.relativize(file));
                if (Files.notExists(copy) || file.endsWith(Tunnel.FILE) || file.endsWith(BackupSchedule.FILE)) {
                    Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }

    private static void append(final HostFile safe, final HostFile present) throws IOException {
        final StringBuilder lines = new StringBuilder();
        safe.sections().forEach((section, values) -> {
            final Map<String, String> before = present.sections().getOrDefault(section, Map.of());
            final String changes = values.keySet().stream()
                .filter(option -> OPTIONS.contains(option) && !values.get(option).equals(before.get(option)))
                .map(option -> option + " = " + values.get(option) + "\n").collect(Collectors.joining());
            lines.append(changes.isEmpty() ? "" : "[" + section + "]\n" + changes);
        });
        if (!lines.isEmpty()) {
            DataFolder.writeAtomically(
                present.path(), Files.readString(present.path()) + "\n" + BEGIN + "\n" + lines + END + "\n", "rw-------");
        }
    }
}
