package io.bourse.system;

import io.aeron.CncFileDescriptor;
import io.aeron.cluster.service.Cluster;
import io.bourse.client.ClusterOperator;
import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.ClusterKey;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.demo.DemoCredentials;
import io.bourse.deploy.demo.DemoSetup;
import io.bourse.deploy.local.OperatorAccount;
import io.bourse.deploy.metrics.MemberCounters;
import io.bourse.deploy.servers.ServerBinaries;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.node.snapshot.SnapshotProgress;
import io.bourse.persistence.Persistence;
import io.bourse.wallet.WalletFolder;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;

/**
 * An exchange with a host each for three members, two gateways, market-data, persistence, PostgreSQL, Redis and the wallet. As
 * in an installation, each process is started with an argument file, and a supervisor restarts it one second after it ends.
 */
final class ChaosExchange implements AutoCloseable {
    static final List<String> MEMBERS = List.of("m0", "m1", "m2");
    static final List<String> GATEWAYS = List.of("g1", "g2");
    static final String MARKET_DATA = "md";
    static final String PERSISTENCE = "ps";
    static final String POSTGRES = "pg";
    static final String REDIS = "rd";
    static final String WALLET = "wl";

    private static final List<String> ADDRESSES = List.of("m0 198.18.0.10", "m1 198.18.0.11", "m2 198.18.0.12",
        "g1 198.18.0.20", "g2 198.18.0.21", "md 198.18.0.30", "ps 198.18.0.31", "pg 198.18.0.40", "rd 198.18.0.41",
        "wl 198.18.0.50");
    private static final int CLUSTER_PORT_BASE = 9000;
    private static final int HTTP_PORT = 8080;
    private static final int BINARY_PORT = 9080;
    private static final int POSTGRES_PORT = 5432;
    private static final int REDIS_PORT = 6379;
    private static final String USER = "bourse";
    private static final long RESTART_DELAY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration PATIENCE = Duration.ofSeconds(240);
    private static final String MEMBER_DISK = "1g";
    private static final String POSTGRES_DISK = "4g";
    private static final String WALLET_DISK = "256m";
    /** Total size of the in-memory file system for all disk images. */
    private static final String IMAGES = "8g";

    private final Path folder;
    private final Secrets secrets;
    private final String durability;
    private final int leaderTimeoutMs;
    private final Map<String, Path> patches;
    private final boolean canLosePower;
    private final Map<String, ChaosDisk> disks = new LinkedHashMap<>();
    private final ChaosNetwork network = new ChaosNetwork();
    private final Map<String, ChaosProcess> processes = new ConcurrentSkipListMap<>();
    private final ServerBinaries binaries = new ServerBinaries();
    private Users.NewKey custodian;
    private RestClient secondOperator;
    private Thread supervisor;
    private volatile boolean isSupervised;

    /**
     * @param folder  folder for logs, data and configuration
     * @param leaderTimeoutMs leader timeout of the members
     * @param patches folders with replacement classes by host, for planted defects
     * @param canLosePower whether the disks can lose power
     */
    ChaosExchange(
        final Path folder, final String durability, final int leaderTimeoutMs, final Map<String, Path> patches,
        final boolean canLosePower) {
        this.folder = folder;
        this.secrets = new Secrets(folder.resolve("secrets"));
        this.durability = durability;
        this.leaderTimeoutMs = leaderTimeoutMs;
        this.patches = Map.copyOf(patches);
        this.canLosePower = canLosePower;
    }

    ChaosNetwork network() {
        return network;
    }

    ChaosProcess process(final String host) {
        return processes.get(host);
    }

    List<ChaosProcess> all() {
        return List.copyOf(processes.values());
    }

    Path folder() {
        return folder;
    }

    static Path aeronFolder(final String member) {
        return Path.of("/dev/shm", "chaos-" + member);
    }

    Path memberFolder(final String member) {
        return folder.resolve(member);
    }

    static String url(final String address) {
        return "http://" + address + ":" + HTTP_PORT;
    }

    String gatewayUrl(final String gateway) {
        return url(network.address(gateway));
    }

    Database database() {
        return new Database(databaseUrl(), secrets.postgresPasswordFile());
    }

    String redisAddress() {
        return network.address(REDIS);
    }

    int redisPort() {
        return REDIS_PORT;
    }

    String redisPassword() {
        return Secrets.read(secrets.redisPasswordFile());
    }

    /** Starts all processes and waits until all gateways serve requests. */
    void start() throws IOException {
        ADDRESSES.forEach(line -> network.add(line.substring(0, 2), line.substring(3)));
        makeFolders();
        define();
        processes.get(POSTGRES).start();
        processes.get(REDIS).start();
        MEMBERS.forEach(member -> processes.get(member).start());
        Await.until("PostgreSQL to answer", PATIENCE, () -> {
            createDatabase();
            return true;
        });
        for (final String host : List.of(PERSISTENCE, MARKET_DATA, "g1", "g2")) {
            processes.get(host).start();
        }
        isSupervised = true;
        supervisor = Thread.ofPlatform().daemon().name("supervisor").start(this::supervise);
        GATEWAYS.forEach(gateway -> Await.until("gateway " + gateway + " to serve", PATIENCE, () -> isServing(gateway)));
    }

    /** Creates the markets and the operator. The clients of the result use the first gateway. */
    DemoSetup setUp() throws IOException, InterruptedException {
        final DemoCredentials credentials = DemoCredentials.open(folder.resolve("demo-credentials.json"));
        try (ClusterOperator members = ClusterOperator.connect(
            new ClusterEndpoints(MEMBERS.stream().map(network::address).toList(), CLUSTER_PORT_BASE),
            ClusterKey.readOrCreate(secrets.clusterKeyFile()).principal("admin-1"))) {
            final Users users = new Users(Registry.of(members), secrets.masterKeyFile(), Duration.ZERO);
            credentials.put(DemoSetup.OPERATOR,
                OperatorAccount.credential(OperatorAccount.newKey(users, Users.KeyTerms.ALL)));
            final UUID secondId = UUID.randomUUID();
            users.create(secondId, null, null, Users.Role.OPERATOR);
            final Users.NewKey key = users.apiKeys().createKey(secondId, Users.KeyTerms.ALL, null);
            secondOperator = RestClient.signed(gatewayUrl("g1"), secondId.toString(), key.apiKey(), key.apiSecret());
            custodian = OperatorAccount.newKey(users, OperatorAccount.CUSTODIAN);
            credentials.put(DemoSetup.FEEDER,
                OperatorAccount.credential(OperatorAccount.newKey(users, OperatorAccount.FEEDER)));
        }
        final DemoSetup setup = new DemoSetup(RestClient.anonymous(gatewayUrl("g1")), credentials);
        setup.runWith(secondOperator);
        return setup;
    }

    /** Another operator, after {@link #setUp}, for the requests that need the consent of two. */
    RestClient secondOperator() {
        return secondOperator;
    }

    /** A client with the key of the custodian, after {@link #setUp}. */
    RestClient custodian() {
        return RestClient.signed(gatewayUrl("g1"), OperatorAccount.USER_ID.toString(), custodian.apiKey(), custodian.apiSecret());
    }

    /** Starts the wallet, after {@link #setUp}, with the text of its {@code chains.json}. It asks only the first gateway. */
    void startWallet(final String chains) throws IOException {
        final Path wallet = folder.resolve("wallet");
        addDisk(WALLET, wallet, "ext4", WALLET_DISK);
        Files.writeString(Files.createFile(wallet.resolve(WalletFolder.CHAINS)), chains, StandardOpenOption.SYNC);
        new WalletFolder(wallet, secrets.walletPassphraseFile()).createKeys();
        final Path apiSecret = secrets.folder().resolve("wallet-api-secret");
        DataFolder.writeAtomically(apiSecret, custodian.apiSecret() + "\n", "rw-------");
        java(WALLET, "io.bourse.wallet.Wallet", "--wallet-dir=" + wallet, "--passphrase-file=" + secrets.walletPassphraseFile(),
            "--exchange-url=" + gatewayUrl("g1"), "--api-key=" + custodian.apiKey(), "--api-secret-file=" + apiSecret);
        processes.get(WALLET).start();
    }

    /** Addresses of the gateways for the binary protocol. */
    List<String> binaryAddresses() {
        return GATEWAYS.stream().map(gateway -> network.address(gateway) + ":" + BINARY_PORT).toList();
    }

    boolean isServing(final String gateway) {
        return RestClient.anonymous(gatewayUrl(gateway)).get("/api/v1/health").status() == 200;
    }

    /** Counters of a running member. Stale counters of a previous process are ignored. */
    Optional<MemberCounters> counters(final String member) {
        final Path aeron = aeronFolder(member);
        try {
            final ChaosProcess process = processes.get(member);
            final boolean isOwn = process.isAlive() &&
                ((FileTime) Files.getAttribute(aeron.resolve(CncFileDescriptor.CNC_FILE), "unix:ctime")).toMillis() >=
                    process.startedMs();
            return isOwn ? MemberCounters.read(aeron) : Optional.empty();
        } catch (final IOException notThere) {
            return Optional.empty();
        }
    }

    /** The current leader. If two members claim to lead, the one with the higher commit position. */
    Optional<String> leader() {
        String leader = null;
        long position = -1;
        for (final String member : MEMBERS) {
            final Optional<MemberCounters> counters = counters(member);
            if (counters.isPresent() && counters.get().role() == Cluster.Role.LEADER && !counters.get().inElection() &&
                counters.get().commitPosition() > position) {
                leader = member;
                position = counters.get().commitPosition();
            }
        }
        return Optional.ofNullable(leader);
    }

    /** Describes the first problem found; empty if everything is well. */
    String ailment() {
        for (final ChaosProcess process : processes.values()) {
            if (!process.isAlive()) {
                return process.name() + " does not run";
            }
        }
        long newest = 0;
        for (final String member : MEMBERS) {
            final Optional<MemberCounters> counters = counters(member);
            if (counters.isEmpty() || counters.get().inElection()) {
                return member + " is in an election";
            }
            newest = Math.max(newest, counters.get().commitPosition());
        }
        for (final String member : MEMBERS) {
            final MemberCounters counters = counters(member).orElse(null);
            if (counters == null || newest - counters.commitPosition() > 64 * 1024 || counters.eventPosition() < 0) {
                return member + " is behind: " + counters + ", newest " + newest;
            }
        }
        if (leader().isEmpty()) {
            return "there is no leader";
        }
        for (final String gateway : GATEWAYS) {
            final Response health = RestClient.anonymous(gatewayUrl(gateway)).get("/api/v1/health");
            if (health.status() != 200) {
                return gateway + " says " + health;
            }
        }
        // The gateways' health tolerates a few seconds without persistence, which its start may take.
        final long writers = database().number(
            "select count(*) from pg_stat_activity where application_name = '" + Persistence.APPLICATION_NAME + "'");
        return writers == 0 ? PERSISTENCE + " is not connected to PostgreSQL" : "";
    }

    /** Stops all processes gracefully. Returns those that did not stop in time. */
    List<String> stop() {
        isSupervised = false;
        final List<String> late = new ArrayList<>();
        for (final String host : List.of(WALLET, "g1", "g2", MARKET_DATA, PERSISTENCE, "m0", "m1", "m2", REDIS, POSTGRES)) {
            if (processes.containsKey(host) && !processes.get(host).stop(host.equals(POSTGRES) ? "INT" : "TERM")) {
                late.add(host);
            }
        }
        return late;
    }

    /** Kills all remaining processes. The namespaces end with this process. */
    @Override
    public void close() {
        isSupervised = false;
        if (supervisor != null) {
            supervisor.interrupt();
        }
        processes.values().forEach(ChaosProcess::holdDown);
    }

    /** The disk of a member, PostgreSQL or the wallet; null for other hosts. */
    ChaosDisk disk(final String host) {
        return disks.get(host);
    }

    private void supervise() {
        try {
            while (isSupervised) {
                final long nowNs = System.nanoTime();
                processes.values().forEach(process -> process.superviseAt(nowNs, RESTART_DELAY_NS));
                TimeUnit.MILLISECONDS.sleep(50);
            }
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }

    private void makeFolders() throws IOException {
        for (final String name : List.of("log", "conf", "secrets", "redis")) {
            Files.createDirectories(folder.resolve(name));
        }
        if (canLosePower) {
            ChaosDisk.inMemory(folder.resolve("images"), IMAGES);
        }
        for (final String member : MEMBERS) {
            addDisk(member, memberFolder(member), member.equals("m1") ? "xfs" : "ext4", MEMBER_DISK);
        }
        initialisePostgres();
    }

    private void addDisk(final String host, final Path mountPoint, final String kind, final String size) {
        disks.put(host, canLosePower ?
            ChaosDisk.withPower(mountPoint, kind, size, folder.resolve("images").resolve(host)) :
            ChaosDisk.inMemory(mountPoint, size));
    }

    private void initialisePostgres() throws IOException {
        final Path data = folder.resolve("postgres");
        addDisk(POSTGRES, data, "ext4", POSTGRES_DISK);
        Shell.run("unshare", "-U", binaries.postgres().resolve("bin/initdb").toString(), "-D", data.toString(),
            "--username=" + USER, "--pwfile=" + secrets.postgresPasswordFile(), "--auth=scram-sha-256", "--encoding=UTF8",
            "--locale=C");
        Files.writeString(data.resolve("pg_hba.conf"), "host all all 198.18.0.0/15 scram-sha-256\n");
    }

    private void define() throws IOException {
        define(POSTGRES, List.of("unshare", "-U", binaries.postgres().resolve("bin/postgres").toString(), "-D",
            folder.resolve("postgres").toString(), "-p", Integer.toString(POSTGRES_PORT), "-c",
            "listen_addresses=" + network.address(POSTGRES), "-c", "unix_socket_directories=", "-c", "max_connections=60",
            "-c", "shared_buffers=48MB", "-c", "fsync=on", "-c", "synchronous_commit=on", "-c", "jit=off",
            "-c", "log_min_duration_statement=1000"));
        define(REDIS, List.of(binaries.redisServer().toString(), "--bind", network.address(REDIS), "--port",
            Integer.toString(REDIS_PORT), "--save", "", "--appendonly", "no", "--requirepass", redisPassword(), "--dir",
            folder.resolve("redis").toString()));
        for (final String member : MEMBERS) {
            java(member, "io.bourse.node.ClusterNode", "--member-id=" + member.substring(1),
                "--data-dir=" + memberFolder(member), "--aeron-dir=" + aeronFolder(member),
                "--cluster-key-file=" + secrets.clusterKeyFile(), "--durability=" + durability,
                "--leader-timeout=" + leaderTimeoutMs, "--background-snapshots-from=0");
        }
        for (final String gateway : GATEWAYS) {
            final String gatewayId = gateway.substring(1);
            java(gateway, "io.bourse.gateway.Gateway", "--gateway-id=" + gatewayId, principalKey("gw-" + gatewayId),
                "--http-host=" + network.address(gateway), "--http-port=" + HTTP_PORT, "--binary-port=" + BINARY_PORT,
                "--unsafe-plain-text=true",
                "--identity=signed", "--address-delay=0", "--custody-webhook-secret-file=" + secrets.webhookSecretFile(),
                "--custody-webhook=http://" + ChaosNetwork.CLIENT_ADDRESS + ":" + ChaosWallet.PORT + "/",
                "--master-key-file=" + secrets.masterKeyFile(), redisOption(),
                postgresUrl(), postgresUser(), postgresPassword(), "--connections-per-address=500", "--sign-ups-per-hour=1000",
                "--request-weight-per-minute=10000000", "--orders-per-10-seconds=1000000");
        }
        java(MARKET_DATA, "io.bourse.marketdata.MarketData", redisOption(), principalKey("md-1"));
        java(PERSISTENCE, "io.bourse.persistence.Persistence", postgresUrl(), postgresUser(), postgresPassword(),
            principalKey("persist-1"));
    }

    private void java(final String host, final String mainClass, final String... options) throws IOException {
        final List<String> lines = new ArrayList<>(List.of(options));
        lines.add("--cluster-hosts=" + String.join(",", MEMBERS.stream().map(network::address).toList()));
        lines.add("--cluster-port-base=" + CLUSTER_PORT_BASE);
        final Path file = folder.resolve("conf").resolve(host + ".conf");
        Files.write(file, lines);
        final String classPath = System.getProperty("java.class.path");
        final List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        // Hosts use the AOT cache and the compilers of this process.
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(option -> option.matches("-XX:(AOTCache|TieredStopAtLevel)=.*|-Xlog:(aot|cds)=off")).forEach(command::add);
        command.addAll(List.of(
            "@" + Path.of(System.getProperty("bourse.root", "."), "jvm.options"), "-XX:+UseSerialGC", "-Xmx256m",
            "-XX:ErrorFile=" + folder.resolve("log/hs_err_" + host + "_%p.log"),
            "-Dlogback.configurationFile=bourse-role-logback.xml", "-cp",
            patches.containsKey(host) ? patches.get(host) + ":" + classPath : classPath, mainClass, "@" + file));
        define(host, command);
    }

    private void define(final String host, final List<String> command) {
        processes.put(host, new ChaosProcess(host, command, folder.resolve("log").resolve(host + ".log")));
    }

    /** Creates the database, in place of any earlier one. */
    void createDatabase() throws java.sql.SQLException {
        try (java.sql.Connection connection = new Database(databaseUrl().replaceFirst("/bourse$", "/postgres"),
            secrets.postgresPasswordFile()).connect(); java.sql.Statement statement = connection.createStatement()) {
            statement.execute("drop database if exists bourse with (force)");
            statement.execute("create database bourse");
        }
    }

    private String databaseUrl() {
        return "jdbc:postgresql://" + network.address(POSTGRES) + ":" + POSTGRES_PORT + "/bourse";
    }

    private String redisOption() {
        return "--redis-url=redis://:" + redisPassword() + "@" + network.address(REDIS) + ":" + REDIS_PORT;
    }

    private String postgresUrl() {
        return "--postgres-url=" + databaseUrl();
    }

    private static String postgresUser() {
        return "--postgres-user=" + USER;
    }

    private String postgresPassword() {
        return "--postgres-password-file=" + secrets.postgresPasswordFile();
    }

    private String principalKey(final String principal) {
        return "--principal-key-file=" + secrets.principalKeyFile(principal);
    }

    SnapshotProgress snapshots(final String member) {
        return counters(member).flatMap(MemberCounters::snapshots)
            .orElse(new SnapshotProgress(SnapshotProgress.NONE, SnapshotProgress.NONE, SnapshotProgress.NONE));
    }
}
