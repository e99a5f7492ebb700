package io.bourse.deploy;

import io.bourse.config.Principal;
import io.bourse.deploy.config.ConfigOption;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.PostgresServer;
import io.bourse.gateway.business.users.MasterKeyRotation;
import io.bourse.net.Authorities;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the configuration of a multi-host exchange, one folder per host. */
@Command(
    name = "init", mixinStandardHelpOptions = true, sortOptions = false,
    description = "Writes the configuration of an exchange over several hosts: for each host a folder with a readable file and "
        + "the keys that it needs, to be copied to /etc/bourse there. Touches nothing else.")
final class InitCommand implements Callable<Integer> {
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?");
    private static final int CONSUMER_HOSTS = 2;

    @Option(names = "--members", split = ",", required = true, paramLabel = "HOST",
        description = "Names or addresses of the hosts of the members, separated by commas: 1, 3, 5 or 7.")
    private List<String> members;

    @Option(names = "--gateways", split = ",", paramLabel = "HOST",
        description = "Hosts of the gateways. Default: those of the members")
    private List<String> gateways;

    @Option(names = "--consumers", split = ",", paramLabel = "HOST",
        description = "Hosts of persistence and market-data, of which one is active and the others stand by. Default: the " +
            "first two of the members")
    private List<String> consumers;

    @Option(names = "--postgres-url", required = true, paramLabel = "URL",
        description = "jdbc:postgresql://host:port/database, preferably with ?sslmode=verify-full. The database must exist.")
    private String postgresUrl;

    @Option(names = "--postgres-user", defaultValue = PostgresServer.USER, paramLabel = "USER",
        description = "PostgreSQL role that owns the database. Default: ${DEFAULT-VALUE}")
    private String postgresUser;

    @Option(names = "--postgres-password-file", required = true, paramLabel = "FILE",
        description = "File with the role's password.")
    private Path postgresPasswordFile;

    @Option(names = "--postgres-gateway-password-file", paramLabel = "FILE", description = "File with the password of the role "
        + "USER_gateway, which cannot change history. Then only persistence gets the owner's password. Default: one role for all")
    private Path gatewayPasswordFile;

    @Option(names = "--postgres-reader-password-file", paramLabel = "FILE", description = "File with the password of the role "
        + "USER_reader, which only reads history, for market-data. Default: the role of the gateways")
    private Path readerPasswordFile;

    @Option(names = "--redis-url", required = true, paramLabel = "URL",
        description = "redis://[user@]host[:port], or rediss:// for TLS. Use a dedicated Redis: it may be emptied at any time.")
    private String redisUrl;

    @Option(names = "--redis-password-file", paramLabel = "FILE", description = "File with the Redis password. Default: none")
    private Path redisPasswordFile;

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

    @Option(names = "--keys-from", paramLabel = "DIR", description = "Output of an earlier cluster init whose keys stay valid, "
        + "to add gateways or consumers. Name the new hosts last. Default: new keys")
    private Path earlier;

    @Option(names = "--standby-of", paramLabel = "DIR", description = "Output of cluster init for the first site. These hosts "
        + "are then a second site, which follows it until cluster promote. They need a PostgreSQL and a Redis of their own.")
    private Path firstSite;

    @Option(names = "--wireguard", split = ",", paramLabel = "ADDRESS=HOST", description = "Also writes a WireGuard tunnel: "
        + "for each address in it, the host outside. It needs the addresses of all roles, and may have others. Default: none")
    private Map<String, String> tunnel;

    @Option(names = "--trusted-proxies", paramLabel = "NETWORKS", description = "Load balancers in front of the gateways, which "
        + "name the client in X-Forwarded-For, separated by commas. Default: none")
    private String trustedProxies;

    @Option(names = "--out", required = true, paramLabel = "DIR", description = "Folder to make, with a folder for each host.")
    private Path out;

    @Override
    public Integer call() {
        gateways = gateways == null ? members : gateways;
        consumers = consumers == null ? members.subList(0, Math.min(CONSUMER_HOSTS, members.size())) : consumers;
        requireHosts("--members", members);
        requireHosts("--gateways", gateways);
        requireHosts("--consumers", consumers);
        if (members.size() % 2 == 0) {
            throw new StartupException(
                "--members must be an odd number of hosts, since a majority of them decides, not " + members.size());
        }
        if (earlier != null && firstSite != null) {
            throw new StartupException("--standby-of takes the keys from there: leave out --keys-from");
        }
        if (tunnel != null) {
            requireHosts("--wireguard", List.copyOf(tunnel.values()));
            new Tunnel(tunnel).require(hosts());
        }
        if (Files.exists(out)) {
            throw new StartupException(out + " is there already, and may hold the only copy of a key: choose another name");
        }
        final Secrets keys = new Secrets(out.toAbsolutePath().resolve("keys"));
        try {
            Files.createDirectories(keys.folder());
            Files.setPosixFilePermissions(out, PosixFilePermissions.fromString("rwx------"));
            final Path keysFrom = earlier == null ? firstSite : earlier;
            if (keysFrom != null) {
                copyKeys(keysFrom, keys);
            }
            for (final String host : hosts()) {
                write(host, keys);
            }
            if (keysFrom != null) {
                copyRetiredKeys(keysFrom);
            }
            if (tunnel != null) {
                new Tunnel(tunnel).write(out, keysFrom);
            }
            DataFolder.deleteTree(keys.folder());
        } catch (final IOException | IllegalArgumentException | StartupException e) {
            // A partial configuration is useless and would block the next attempt.
            DataFolder.deleteTree(out);
            throw new StartupException("no configuration was written: " + e.getMessage(), e);
        }
        System.out.println("Run bourse cluster install, or copy each folder to /etc/bourse of its host. Keep " + out
            + " in a safe place: it has every key.");
        return 0;
    }

    private void copyKeys(final Path from, final Secrets keys) throws IOException {
        final HostFile member = hostWith(from, HostRole.MEMBER);
        final HostFile gateway = hostWith(from, HostRole.GATEWAY);
        if (firstSite == null && !ConfigOption.operator(member).endpoints().hosts().equals(members)) {
            throw new StartupException("the members of a cluster are fixed: use the same --members as in " + earlier);
        }
        Files.copy(member.file(HostRole.MEMBER, "cluster-key-file"), keys.clusterKeyFile(), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(gateway.file(HostRole.GATEWAY, "master-key-file"), keys.masterKeyFile(), StandardCopyOption.REPLACE_EXISTING);
    }

    /** Older backups need them, so the newest output has every key. */
    private void copyRetiredKeys(final Path from) throws IOException {
        final Path masterKey = hostWith(from, HostRole.GATEWAY).file(HostRole.GATEWAY, "master-key-file");
        for (final Path retired : MasterKeyRotation.retiredBeside(masterKey)) {
            for (final String gateway : gateways) {
                Files.copy(retired, out.resolve(gateway).resolve("secrets").resolve(retired.getFileName()));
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
        final HostFileWriter writer = new HostFileWriter(out.toAbsolutePath().resolve(host));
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
                .set("http-host", host).set("http-port", httpPort)
                // Hosts with loopback addresses share a machine.
                .set("operator-host", host.startsWith("127.") ? host : Settings.HOST).set("operator-port", operatorPort);
            if (trustedProxies != null) {
                writer.set("trusted-proxies", trustedProxies);
            }
        }
        if (consumers.contains(host)) {
            writer.section(HostRole.PERSISTENCE, "Writes PostgreSQL; one instance is active and the others stand by.", "-Xmx512m")
                .secret("principal-key-file", key(keys, Principal.PERSISTENCE, consumers, host));
            if (gatewayPasswordFile != null) {
                postgresRole(writer, postgresUser, postgresPasswordFile, keys.postgresPasswordFile());
            }
            writer.section(HostRole.MARKET_DATA, "Writes Redis; one instance is active and the others stand by.", "-Xmx512m")
                .secret("principal-key-file", key(keys, Principal.MARKET_DATA, consumers, host));
            if (readerPasswordFile != null) {
                postgresRole(writer, postgresUser + PostgresServer.READER_SUFFIX, readerPasswordFile, keys.readerPasswordFile());
            }
        }
        if (firstSite != null && host.equals(consumers.getFirst())) {
            standby(writer, host, keys);
        }
        writer.section(HostRole.OPERATOR, "How commands on this host, such as bourse status, reach the exchange.", "")
            .secret("principal-key-file", key(keys, Principal.ADMIN, List.copyOf(hosts()), host))
            .set("host", host);
        writer.write(host);
        System.out.println("wrote " + out.resolve(host) + ": " + String.join(", ", writer.roles()));
    }

    /** Writes the options that several roles share. */
    private void common(final HostFileWriter writer, final String host, final Secrets keys) throws IOException {
        writer.section(HostFile.ALL, "For every role of this host that knows the option.")
            .set("cluster-hosts", String.join(",", members)).set("cluster-port-base", clusterPortBase)
            .set("postgres-url", postgresUrl)
            .set("redis-url", redisPasswordFile == null ? redisUrl : withPassword(redisUrl, Secrets.read(redisPasswordFile)));
        writer.set("gateway-urls",
            gateways.stream().map(each -> "http://" + each + ":" + httpPort).collect(Collectors.joining(",")));
        if (gatewayPasswordFile == null) {
            postgresRole(writer, postgresUser, postgresPasswordFile, keys.postgresPasswordFile());
        } else {
            postgresRole(writer, postgresUser + PostgresServer.GATEWAY_SUFFIX, gatewayPasswordFile, keys.gatewayPasswordFile());
        }
        writer.set(HostFile.METRICS_HOST, host);
        if (firstSite != null) {
            writer.set(HostFile.SECOND_SITE, true);
        }
        if (caFile != null) {
            Authorities.read(caFile);
            writer.file(HostFile.CA_FILE, caFile, "ca.pem");
        }
    }

    private static void postgresRole(final HostFileWriter writer, final String user, final Path password, final Path copy)
        throws IOException {
        DataFolder.writeAtomically(copy, Secrets.read(password) + "\n", "rw-------");
        writer.set("postgres-user", user).secret("postgres-password-file", copy);
    }

    private static Path key(final Secrets keys, final Principal kind, final List<String> hosts, final String host) {
        return keys.principalKeyFile(kind.named(hosts.indexOf(host) + 1));
    }

    private static String withPassword(final String url, final String password) {
        final int begin = url.indexOf("://") + "://".length();
        final int at = url.indexOf('@');
        final String user = at < 0 ? "" : url.substring(begin, at);
        final String encoded = URLEncoder.encode(password, StandardCharsets.UTF_8).replace("+", "%20");
        return url.substring(0, begin) + user + ":" + encoded + "@" + url.substring(at < 0 ? begin : at + 1);
    }

    private static void requireHosts(final String option, final List<String> hosts) {
        for (final String host : hosts) {
            if (!HOST.matcher(host).matches()) {
                throw new StartupException(option + " must be names or addresses of hosts, not '" + host + "'");
            }
        }
        if (new HashSet<>(hosts).size() < hosts.size()) {
            throw new StartupException(option + " names a host twice");
        }
    }
}
