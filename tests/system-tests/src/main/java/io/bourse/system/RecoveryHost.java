package io.bourse.system;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;

/** A host of an installation in a campaign. It runs the commands of the manual, and restarts its roles as systemd does. */
final class RecoveryHost {
    /** In place of the data folder in the output of {@code cluster init}, because all hosts share one file system. */
    static final String DATA_DIR = "/data-of-this-host";

    private static final long RESTART_DELAY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(5);
    /** With these limits, log, events and snapshots are purged within a minute. */
    private static final String MEMBER_OPTIONS = """
        [member]
        snapshot-log-length = 8
        background-snapshots-from = 0
        log-history = 32
        event-history = 0
        segment-length = 4
        housekeeping-interval = 1
        durability = process
        leader-timeout = 3000
        """;
    private static final String GATEWAY_OPTIONS = "[gateway]\nsign-ups-per-hour = 1000000\n";

    private final Map<String, ChaosProcess> roles = new ConcurrentSkipListMap<>();
    private final String name;
    private final String address;
    private final Path folder;
    private final Path logs;

    RecoveryHost(final String name, final String address, final Path campaignFolder) {
        this.name = name;
        this.address = address;
        folder = campaignFolder.resolve(name);
        logs = campaignFolder.resolve("log");
    }

    String name() {
        return name;
    }

    String address() {
        return address;
    }

    Path data() {
        return folder.resolve("data");
    }

    Path secrets() {
        return folder.resolve("etc/secrets");
    }

    HostFile config() {
        return HostFile.read(HostFile.in(folder.resolve("etc")));
    }

    boolean isInstalled() {
        return Files.exists(folder.resolve("etc"));
    }

    /** Does what {@code cluster install} does through ssh. */
    void install(final Path hostsFolder) throws IOException {
        Files.createDirectories(data());
        Shell.run("cp", "-r", hostsFolder.resolve(address).toString(), folder.resolve("etc").toString());
        final Path file = HostFile.in(folder.resolve("etc"));
        Files.writeString(file, Files.readString(file).replace(DATA_DIR, data().toString())
            .replace("[member]\n", MEMBER_OPTIONS).replace("[gateway]\n", GATEWAY_OPTIONS));
    }

    /** Does what {@code cluster install --keys} does. */
    void installKeys(final Path hostsFolder) {
        Shell.run("cp", "-rf", hostsFolder.resolve(address).resolve("secrets") + "/.", secrets().toString());
    }

    /** The host is lost, and an empty one takes its address. */
    void erase() {
        killAll();
        DataFolder.deleteTree(folder);
    }

    void start(final String role) {
        final ChaosProcess process = roles.computeIfAbsent(role, _ -> process(role, List.of("run", role), true));
        process.hold(false);
        process.start();
    }

    void stop(final String role) {
        if (roles.containsKey(role)) {
            roles.get(role).stop("TERM");
        }
    }

    void killAll() {
        roles.values().forEach(ChaosProcess::holdDown);
    }

    void supervise() {
        roles.values().forEach(process -> process.superviseAt(System.nanoTime(), RESTART_DELAY_NS));
    }

    /** Runs a command of {@code bourse}, and kills it after a time. The exit code is -1 then. */
    Shell.Result run(final Duration limit, final List<String> words) throws IOException {
        final Path output = logs.resolve(name + "-command.log");
        Files.deleteIfExists(output);
        final ChaosProcess command = process("command", words, !words.contains("init"));
        command.start();
        for (final long startNs = System.nanoTime(); command.isAlive() && System.nanoTime() - startNs < limit.toNanos();) {
            Await.pause(TimeUnit.MILLISECONDS.toNanos(10));
        }
        final int exitCode = command.exitCode();
        command.kill();
        final String said = Files.readString(output);
        Files.writeString(logs.resolve("commands.log"), "$ " + name + ": " + String.join(" ", words) + "\n" + said +
            (exitCode < 0 ? "killed" : "exit code " + exitCode) + "\n\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        return new Shell.Result(exitCode, said);
    }

    Shell.Result run(final String... words) throws IOException {
        return run(COMMAND_LIMIT, List.of(words));
    }

    /** Runs a command that must succeed, and returns its output. */
    String require(final String... words) throws IOException {
        final Shell.Result result = run(words);
        if (result.exitCode() != 0) {
            throw new AssertionError("bourse " + String.join(" ", words) + " on " + name + " has failed: " + result);
        }
        return result.output();
    }

    private ChaosProcess process(final String kind, final List<String> words, final boolean hasConfig) {
        final List<String> command = new ArrayList<>(List.of("bash", System.getProperty("bourse.root", ".") + "/bourse"));
        command.addAll(words);
        if (hasConfig) {
            command.add("--config=" + HostFile.in(folder.resolve("etc")));
        }
        final ChaosProcess process = new ChaosProcess(name, kind, command, logs.resolve(name + "-" + kind + ".log"));
        process.environment("BOURSE_SKIP_BUILD", "1");
        process.environment("BOURSE_JAVA_HOME", System.getProperty("java.home"));
        return process;
    }
}
