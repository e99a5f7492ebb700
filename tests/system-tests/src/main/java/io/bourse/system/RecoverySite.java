package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.servers.ServerBinaries;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A site of an installation: three hosts with members, a spare host for a gateway, and a host with PostgreSQL and Redis. */
final class RecoverySite {
    static final int MEMBER_COUNT = 3;
    static final Duration PATIENCE = Duration.ofSeconds(180);

    private static final List<HostRole> SERVICES = List.of(HostRole.GATEWAY, HostRole.PERSISTENCE, HostRole.MARKET_DATA);
    private static final String USER = "bourse";

    private final ServerBinaries binaries = new ServerBinaries();
    private final String name;
    private final int number;
    private final Path folder;
    private final List<RecoveryHost> hosts;
    private final String storeAddress;
    private final Path passwordFile;
    private final ChaosProcess postgres;
    private final ChaosProcess redis;
    private Path hostsFolder;
    private int initCount;

    /** @param number 1 or 2 */
    RecoverySite(final int number, final ChaosNetwork network, final Path folder) {
        this.number = number;
        this.folder = folder;
        name = "site" + number;
        hosts = IntStream.rangeClosed(0, MEMBER_COUNT)
            .mapToObj(i -> new RecoveryHost("s" + number + "h" + i, "198.18.0." + number + i, folder)).toList();
        hosts.forEach(host -> network.add(host.name(), host.address()));
        storeAddress = "198.18.0." + number + "9";
        network.add(name, storeAddress);
        passwordFile = new Secrets(folder).postgresPasswordFile();
        postgres = new ChaosProcess(name, "postgres", List.of("unshare", "-U", program("postgres"), "-D", postgresFolder(), "-c",
            "listen_addresses=" + storeAddress, "-c", "unix_socket_directories=", "-c", "fsync=off", "-c", "jit=off"),
            folder.resolve("log/" + name + "-postgres.log"));
        redis = new ChaosProcess(name, "redis", List.of(binaries.redisServer().toString(), "--bind", storeAddress, "--save", "",
            "--protected-mode", "no", "--dir", folder.toString()), folder.resolve("log/" + name + "-redis.log"));
    }

    String name() {
        return name;
    }

    /** The hosts of the members, and then the spare one. */
    List<RecoveryHost> hosts() {
        return hosts;
    }

    /** It has a gateway and the consumers, and at a second site the standby. */
    RecoveryHost first() {
        return hosts.getFirst();
    }

    /** The output of the latest {@code cluster init}. */
    Path hostsFolder() {
        return hostsFolder;
    }

    Database database() {
        return new Database(url("bourse"), passwordFile);
    }

    List<String> gatewayUrls() {
        return hostsWith(HostRole.GATEWAY).stream().map(host -> ChaosExchange.url(host.address())).toList();
    }

    List<RecoveryHost> hostsWith(final HostRole role) {
        return hosts.stream().filter(RecoveryHost::isInstalled).filter(host -> host.config().has(role)).toList();
    }

    /**
     * Installs empty hosts and stores, and starts the members.
     *
     * @param firstSite the site that this one follows; null for none
     */
    void install(final RecoverySite firstSite) throws IOException {
        hosts.forEach(RecoveryHost::erase);
        emptyStores();
        init(hosts.subList(0, 1), firstSite == null ? List.of() : List.of("--standby-of", firstSite.hostsFolder.toString()));
        for (final RecoveryHost host : hosts.subList(0, MEMBER_COUNT)) {
            host.install(hostsFolder);
        }
        start(HostRole.MEMBER);
        start(HostRole.STANDBY);
    }

    /** Writes a new output of {@code cluster init}. */
    void init(final List<RecoveryHost> gateways, final List<String> options) throws IOException {
        initCount++;
        final Path out = folder.resolve(name + "-hosts-" + initCount);
        final List<String> words = new ArrayList<>(List.of("cluster", "init", "--members",
            addresses(hosts.subList(0, MEMBER_COUNT)), "--gateways", addresses(gateways), "--consumers", first().address(),
            "--postgres-url", url("bourse"), "--postgres-password-file", passwordFile.toString(), "--redis-url",
            "redis://" + storeAddress, "--cluster-port-base", Integer.toString(8_000 + 1_000 * number), "--heap", "256m",
            "--data-dir", RecoveryHost.DATA_DIR, "--out", out.toString(),
            "--unsafe-no-tunnel", "--unsafe-plain-text", "--unsafe-no-backups"));
        words.addAll(options);
        first().require(words.toArray(String[]::new));
        hostsFolder = out;
    }

    /** Replaces PostgreSQL and Redis by empty ones. */
    void emptyStores() throws IOException {
        if (Files.notExists(Path.of(postgresFolder()))) {
            Shell.run("unshare", "-U", program("initdb"), "-D", postgresFolder(), "--username=" + USER,
                "--pwfile=" + passwordFile, "--auth=scram-sha-256", "--encoding=UTF8", "--locale=C", "--no-sync");
            Files.writeString(Path.of(postgresFolder(), "pg_hba.conf"), "host all all 198.18.0.0/15 scram-sha-256\n");
        }
        redis.kill();
        redis.start();
        postgres.start();
        Await.until("PostgreSQL of " + name, PATIENCE, () -> {
            try (Connection connection = new Database(url("postgres"), passwordFile).connect();
                Statement statement = connection.createStatement()) {
                statement.execute("drop database if exists bourse with (force)");
                statement.execute("create database bourse");
                return true;
            }
        });
    }

    void start(final HostRole role) {
        hostsWith(role).forEach(host -> host.start(role.toString()));
    }

    void stop(final HostRole role) {
        hosts.forEach(host -> host.stop(role.toString()));
    }

    /** Starts the gateways and the consumers. */
    void startServices() {
        SERVICES.forEach(this::start);
    }

    void stopServices() {
        SERVICES.forEach(this::stop);
    }

    /** Every process of the site dies at once. */
    void lose() {
        hosts.forEach(RecoveryHost::killAll);
        postgres.stop("QUIT");
        redis.kill();
    }

    void awaitServing() {
        for (final String url : gatewayUrls()) {
            Await.until(url + " to be healthy", PATIENCE, () -> RestClient.anonymous(url).get("/api/v1/health").ok().isOk());
        }
    }

    private String url(final String database) {
        return "jdbc:postgresql://" + storeAddress + ":5432/" + database;
    }

    private String postgresFolder() {
        return folder.resolve(name + "-postgres").toString();
    }

    private String program(final String program) {
        return binaries.postgres().resolve("bin").resolve(program).toString();
    }

    private static String addresses(final List<RecoveryHost> some) {
        return some.stream().map(RecoveryHost::address).collect(Collectors.joining(","));
    }
}
