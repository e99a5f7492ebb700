package io.bourse.deploy;

import io.bourse.config.Principal;
import io.bourse.deploy.config.BackupSchedule;
import io.bourse.deploy.config.ConfigOption;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.config.StoreUrl;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.PostgresServer;
import io.bourse.gateway.business.users.MasterKeyRotation;
import io.bourse.net.Authorities;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the configuration of a multi-host exchange, one folder per host. */
@Command(
    name = "init", mixinStandardHelpOptions = true, sortOptions = false,
    description = "Writes the configuration of an exchange over several hosts: for each host a folder with a readable file, "
        + "the keys that it needs and its part of a WireGuard tunnel. Touches nothing else.")
final class InitCommand implements Callable<Integer> {
    private static final int CONSUMER_HOSTS = 2;

    @Option(names = "--members", split = ",", required = true, paramLabel = "HOST",
        description = "Real names or addresses of the hosts of the members, separated by commas: 1, 3, 5 or 7.")
    private List<String> members;

    @Option(names = "--gateways", split = ",", paramLabel = "HOST",
        description = "Hosts of the gateways. Default: those of the members")
    private List<String> gateways;

    @Option(names = "--consumers", split = ",", paramLabel = "HOST",
        description = "Hosts of persistence and market-data, of which one is active and the others stand by. Default: the " +
            "first two of the members")
    private List<String> consumers;

    @Option(names = "--postgres-url", required = true, paramLabel = "URL",
        description = "jdbc:postgresql://host:port/database. Its host joins the tunnel, unless the URL has " +
            "?sslmode=verify-full, as for a managed database. The database must exist.")
    private String postgresUrl;

    @Option(names = "--postgres-user", defaultValue = PostgresServer.USER, paramLabel = "USER",
        description = "PostgreSQL role that owns the database, and may create roles. Default: ${DEFAULT-VALUE}")
    private String postgresUser;

    @Option(names = "--postgres-password-file", required = true, paramLabel = "FILE",
        description = "File with the role's password.")
    private Path postgresPasswordFile;

    @Option(names = "--postgres-gateway-password-file", paramLabel = "FILE", description = "File with the password of the role "
        + "USER_gateway, which only reads history and users. Default: a new password")
    private Path gatewayPasswordFile;

    @Option(names = "--postgres-reader-password-file", paramLabel = "FILE", description = "File with the password of the role "
        + "USER_reader, which only reads history, for market-data. Default: a new password")
    private Path readerPasswordFile;

    @Option(names = "--redis-url", required = true, paramLabel = "URL",
        description = "redis://[user@]host[:port], whose host joins the tunnel, or rediss:// for TLS. Use a dedicated Redis: " +
            "it may be emptied at any time.")
    private String redisUrl;

    @Mixin
    private SafetyOptions safety = new SafetyOptions();

    @Option(names = "--ca-file", paramLabel = "FILE", description = "CA certificates (PEM) for verifying PostgreSQL and Redis. " +
        "Default: the Java trust store")
    private Path caFile;

    @Option(names = "--http-port", defaultValue = "8080", paramLabel = "PORT",
        description = "TCP port of the gateways. Default: ${DEFAULT-VALUE}")
    private int httpPort;

    @Option(names = "--operator-port", defaultValue = "9070", paramLabel = "PORT",
        description = "TCP port of the operator's page, on the loopback address of each gateway. Default: ${DEFAULT-VALUE}")
    private int operatorPort;

    @Option(names = "--cluster-port-base", defaultValue = "9000", paramLabel = "PORT",
        description = "First UDP port of member 0; each member has 100. Default: ${DEFAULT-VALUE}")
    private int clusterPortBase;

    @Option(names = "--heap", defaultValue = Settings.DEFAULT_HEAP, paramLabel = "SIZE",
        description = "Largest heap of a member. Default: ${DEFAULT-VALUE}")
    private String heap;

    @Option(names = "--data-dir", defaultValue = "/var/lib/bourse", paramLabel = "DIR",
        description = "Where a host keeps the data of its member. Default: ${DEFAULT-VALUE}")
    private Path dataDir;

    @Option(names = "--keys-from", paramLabel = "DIR", description = "Output of an earlier cluster init whose keys, tunnel and "
        + "backup store stay, to add gateways or consumers. Name the new hosts last. Default: new keys")
    private Path earlier;

    @Option(names = "--standby-of", paramLabel = "DIR", description = "Output of cluster init for the first site. These hosts "
        + "are then a second site, which follows it until cluster promote. They need a PostgreSQL and a Redis of their own.")
    private Path firstSite;

    @Option(names = "--out", required = true, paramLabel = "DIR", description = "Folder to make, with a folder for each host.")
    private Path out;

    private Addresses addresses;
    private Optional<BackupSchedule> schedule;

    @Override
    public Integer call() {
        write(safety, false);
        for (final String host : addresses.tunnel().map(Tunnel::hosts).orElseGet(this::hosts)) {
            final Path folder = out.resolve(addresses.outside(host));
            final String roles = Files.exists(HostFile.in(folder)) ?
                String.join(", ", HostFile.read(HostFile.in(folder)).processNames()) : "no role";
            System.out.println("wrote " + folder + ": " + roles
                + (addresses.tunnel().isEmpty() ? "" : ", at " + addresses.inside(host) + " in the tunnel"));
        }
        System.out.println("Run bourse cluster install. Keep a copy of " + out + " offline: it has every key"
            + (schedule.isEmpty() ? "." : ", and no backup can be restored without it."));
        return 0;
    }

    /** @param isAddingTunnel whether the hosts of the earlier output may get other addresses */
    void write(final SafetyOptions chosen, final boolean isAddingTunnel) {
        safety = chosen;
        members = Addresses.hosts("--members", members);
        gateways = gateways == null ? members : Addresses.hosts("--gateways", gateways);
        consumers = consumers == null ? members.subList(0, Math.min(CONSUMER_HOSTS, members.size()))
            : Addresses.hosts("--consumers", consumers);
        if (members.size() % 2 == 0) {
            throw new StartupException(
                "--members must be an odd number of hosts, since a majority of them decides, not " + members.size());
        }
        if (earlier != null && firstSite != null) {
            throw new StartupException("--standby-of takes the keys from there: leave out --keys-from");
        }
        if (Files.exists(out)) {
            throw new StartupException(out + " is there already, and may hold the only copy of a key: choose another name");
        }
        final Secrets keys = new Secrets(out.toAbsolutePath().resolve("keys"));
        final Path keysFrom = earlier == null ? firstSite : earlier;
        try {
            chooseAddresses(keysFrom, isAddingTunnel);
            chooseSchedule(keysFrom);
            Files.createDirectories(keys.folder());
            Files.setPosixFilePermissions(out, PosixFilePermissions.fromString("rwx------"));
            if (keysFrom != null) {
                copyKeys(keysFrom, keys);
            }
            copyPassword(postgresPasswordFile, keys.ownerPasswordFile());
            copyPassword(gatewayPasswordFile, keys.gatewayPasswordFile());
            copyPassword(readerPasswordFile, keys.readerPasswordFile());
            for (final String host : hosts()) {
                write(host, keys);
            }
            if (keysFrom != null) {
                copyRetiredKeys(keysFrom);
            }
            if (addresses.tunnel().isPresent()) {
                addresses.tunnel().get().write(out);
            }
            DataFolder.deleteTree(keys.folder());
        } catch (final IOException | IllegalArgumentException | StartupException e) {
            // A partial configuration is useless and would block the next attempt.
            DataFolder.deleteTree(out);
            throw new StartupException("no configuration was written: " + e.getMessage(), e);
        }
    }

    /** Afterwards, the lists of hosts and the URLs have the addresses that the roles use. */
    private void chooseAddresses(final Path keysFrom, final boolean isAddingTunnel) throws IOException {
        final Optional<Tunnel> existing = keysFrom == null ? Optional.empty() : Tunnel.read(keysFrom);
        final List<String> stores =
            Stream.of(StoreUrl.postgres(postgresUrl), StoreUrl.redis(redisUrl)).flatMap(url -> url.hosts().stream()).toList();
        addresses = new Addresses(safety.tunnel(hosts(), stores, existing), safety);
        if (keysFrom != null && existing.isEmpty() && addresses.tunnel().isPresent() && !isAddingTunnel) {
            throw new StartupException(keysFrom + " has no tunnel: run bourse cluster secure first, or add --unsafe-no-tunnel");
        }
        members = inside("--members", members);
        gateways = inside("--gateways", gateways);
        consumers = inside("--consumers", consumers);
        postgresUrl = addresses.postgresUrl(postgresUrl);
        redisUrl = addresses.redisUrl(redisUrl);
        addresses.trustedProxies();
        inside("--peers", Addresses.hosts("--peers", safety.peers()));
        if (earlier != null && !(isAddingTunnel && existing.isEmpty()) && !members.equals(
            Addresses.hosts("--keys-from", ConfigOption.operator(hostWith(earlier, HostRole.MEMBER)).endpoints().hosts()))) {
            throw new StartupException("the members of a cluster are fixed: use the same --members as in " + earlier);
        }
    }

    private List<String> inside(final String option, final List<String> hosts) {
        return Addresses.hosts(option, hosts.stream().map(addresses::inside).toList());
    }

    private void chooseSchedule(final Path keysFrom) throws IOException {
        final Optional<Path> file = keysFrom == null ? Optional.empty() : kept(keysFrom, BackupSchedule.FILE);
        final Optional<BackupSchedule> existing = file.isEmpty() ? Optional.empty() : BackupSchedule.in(file.get().getParent());
        schedule = safety.schedule(existing.filter(_ -> firstSite == null), gateways.contains(consumers.getFirst()));
        if (firstSite != null && schedule.isPresent() && schedule.map(BackupSchedule::store).equals(
            existing.map(BackupSchedule::store))) {
            throw new StartupException("after a promotion, the log differs from the first site's: name another --backup-store");
        }
    }

    private static void copyKeys(final Path from, final Secrets keys) throws IOException {
        final HostFile member = hostWith(from, HostRole.MEMBER);
        final HostFile gateway = hostWith(from, HostRole.GATEWAY);
        Files.copy(member.file(HostRole.MEMBER, "cluster-key-file"), keys.clusterKeyFile(), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(gateway.file(HostRole.GATEWAY, "master-key-file"), keys.masterKeyFile(), StandardCopyOption.REPLACE_EXISTING);
        for (final Path secret : List.of(keys.gatewayPasswordFile(), keys.readerPasswordFile(), keys.backupKeyFile())) {
            copyPassword(kept(from, "secrets/" + secret.getFileName()).orElse(null), secret);
        }
    }

    /** @param given null to keep the generated one */
    private static void copyPassword(final Path given, final Path copy) throws IOException {
        if (given != null) {
            DataFolder.writeAtomically(copy, Secrets.read(given) + "\n", "rw-------");
        }
    }

    /** A file of that name in the folder of any host. */
    private static Optional<Path> kept(final Path from, final String name) throws IOException {
        try (Stream<Path> folders = Files.list(from)) {
            return folders.sorted().map(folder -> folder.resolve(name)).filter(Files::exists).findFirst();
        }
    }

    /** Older backups need them, so the newest output has every key. */
    private void copyRetiredKeys(final Path from) throws IOException {
        final Path masterKey = hostWith(from, HostRole.GATEWAY).file(HostRole.GATEWAY, "master-key-file");
        for (final Path retired : MasterKeyRotation.retiredBeside(masterKey)) {
            for (final String gateway : gateways) {
                Files.copy(retired, out.resolve(addresses.outside(gateway)).resolve("secrets").resolve(retired.getFileName()));
            }
        }
    }

    private static HostFile hostWith(final Path from, final HostRole role) throws IOException {
        try (Stream<Path> folders = Files.list(from)) {
            return folders.sorted().map(HostFile::in).filter(Files::exists).map(HostFile::read).filter(host -> host.has(role))
                .findFirst().orElseThrow(() -> new StartupException(from + " has no folder of a host with a " + role));
        }
    }

    /** The standby is a client of the first site. */
    private void standby(final HostFileWriter writer, final String host, final Secrets keys) throws IOException {
        final HostFile first = hostWith(firstSite, HostRole.PERSISTENCE);
        final Map<String, String> options = new HashMap<>(first.sections().get(HostFile.ALL));
        options.putAll(first.sections().get(HostRole.PERSISTENCE.toString()));
        if (postgresUrl.equals(options.get("postgres-url")) || ConfigOption.operator(first).endpoints().hosts().contains(host)) {
            throw new StartupException("a second site needs its own members and its own PostgreSQL");
        }
        writer.section(HostRole.STANDBY, "Follows the first site, whose members and PostgreSQL these are.", "-Xmx512m");
        Stream.of("cluster-hosts", "cluster-port-base", "postgres-url", "postgres-user")
            .forEach(option -> writer.set(option, options.get(option)));
        writer.file("postgres-password-file", first.file(HostRole.PERSISTENCE, "postgres-password-file"),
                "secrets/first-site-postgres-password")
            .secret("principal-key-file", key(keys, Principal.ADMIN, List.copyOf(hosts()), host))
            .set("host", host).set("data-dir", dataDir.toAbsolutePath().resolve("standby"));
        if (first.caFile(HostRole.PERSISTENCE) != null) {
            writer.file(HostFile.CA_FILE, first.caFile(HostRole.PERSISTENCE), "first-site-ca.pem");
        }
    }

    private Set<String> hosts() {
        final Set<String> hosts = new LinkedHashSet<>(members);
        hosts.addAll(gateways);
        hosts.addAll(consumers);
        return hosts;
    }

    private void write(final String host, final Secrets keys) throws IOException {
        final Path folder = out.toAbsolutePath().resolve(addresses.outside(host));
        final HostFileWriter writer = new HostFileWriter(folder);
        common(writer, host, keys);
        if (members.contains(host)) {
            writer.section(HostRole.MEMBER, "A member of the cluster.", "-Xmx" + heap)
                .set("member-id", members.indexOf(host))
                .secret("cluster-key-file", keys.clusterKeyFile())
                .set("data-dir", dataDir.toAbsolutePath().resolve("member"));
        }
        if (gateways.contains(host)) {
            writer.section(HostRole.GATEWAY, "REST, WebSocket and the web page; TLS for users is terminated in front of " +
                "it.", "-Xmx1g")
                .set("gateway-id", gateways.indexOf(host) + 1)
                .secret("principal-key-file", key(keys, Principal.GATEWAY, gateways, host))
                .secret("master-key-file", keys.masterKeyFile())
                .set("http-host", addresses.hasProxyOutside() ? "0.0.0.0" : host).set("http-port", httpPort)
                // Hosts with loopback addresses share a machine.
                .set("operator-host", host.startsWith("127.") ? host : Settings.HOST).set("operator-port", operatorPort);
            if (!safety.trustedProxies().isEmpty()) {
                writer.set("trusted-proxies", String.join(",", addresses.trustedProxies()));
            }
        }
        if (consumers.contains(host)) {
            writer.section(HostRole.PERSISTENCE, "Writes PostgreSQL; one instance is active and the others stand by.", "-Xmx512m")
                .secret("principal-key-file", key(keys, Principal.PERSISTENCE, consumers, host))
                .secret(HostFile.GATEWAY_PASSWORD_FILE, keys.gatewayPasswordFile())
                .secret(HostFile.READER_PASSWORD_FILE, keys.readerPasswordFile());
            postgresRole(writer, "", keys.ownerPasswordFile());
            writer.section(HostRole.MARKET_DATA, "Writes Redis; one instance is active and the others stand by.", "-Xmx512m")
                .secret("principal-key-file", key(keys, Principal.MARKET_DATA, consumers, host));
            postgresRole(writer, PostgresServer.READER_SUFFIX, keys.readerPasswordFile());
        }
        if (schedule.isPresent() && host.equals(consumers.getFirst())) {
            schedule.get().write(folder);
            Files.copy(keys.backupKeyFile(), folder.resolve(BackupSchedule.KEY), StandardCopyOption.COPY_ATTRIBUTES);
        }
        if (firstSite != null && host.equals(consumers.getFirst())) {
            standby(writer, host, keys);
        }
        writer.section(HostRole.OPERATOR, "How commands on this host, such as bourse status, reach the exchange.", "")
            .secret("principal-key-file", key(keys, Principal.ADMIN, List.copyOf(hosts()), host))
            .set("host", host);
        writer.write(addresses.outside(host));
    }

    /** Writes the options that several roles share. */
    private void common(final HostFileWriter writer, final String host, final Secrets keys) throws IOException {
        writer.section(HostFile.ALL, "For every role of this host that knows the option.")
            .set("cluster-hosts", String.join(",", members)).set("cluster-port-base", clusterPortBase)
            .set("postgres-url", postgresUrl).set("redis-url", redisUrl);
        writer.set("gateway-urls",
            gateways.stream().map(each -> "http://" + each + ":" + httpPort).collect(Collectors.joining(",")));
        postgresRole(writer, PostgresServer.GATEWAY_SUFFIX, keys.gatewayPasswordFile());
        writer.set(HostFile.METRICS_HOST, host).set(HostFile.UNSAFE_PLAIN_TEXT, safety.isPlainTextAllowed());
        addresses.tunnel().ifPresent(tunnel -> writer.set(HostFile.TUNNEL, tunnel.network()));
        if (safety.isWithoutTunnel()) {
            writer.set(HostFile.UNSAFE_NO_TUNNEL, true);
        }
        schedule.ifPresentOrElse(
            _ -> writer.set(HostFile.BACKUP_HOST, consumers.getFirst()), () -> writer.set(HostFile.UNSAFE_NO_BACKUPS, true));
        if (firstSite != null) {
            writer.set(HostFile.SECOND_SITE, true);
        }
        if (caFile != null) {
            Authorities.read(caFile);
            writer.file(HostFile.CA_FILE, caFile, "ca.pem");
        }
    }

    private void postgresRole(final HostFileWriter writer, final String suffix, final Path password) throws IOException {
        writer.set("postgres-user", postgresUser + suffix).secret("postgres-password-file", password);
    }

    private static Path key(final Secrets keys, final Principal kind, final List<String> hosts, final String host) {
        return keys.principalKeyFile(kind.named(hosts.indexOf(host) + 1));
    }
}
