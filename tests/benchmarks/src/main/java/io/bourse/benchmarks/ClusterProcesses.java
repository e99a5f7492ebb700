package io.bourse.benchmarks;

import io.bourse.client.rest.RestClient;
import io.bourse.config.ClusterEndpoints;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.process.JvmCommand;
import io.bourse.deploy.process.Processes;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The processes of one subject, on loopback, with a folder that is deleted on close. */
final class ClusterProcesses implements AutoCloseable {
    static final String LOAD_GENERATOR = "load generator";

    private static final int HTTP_PORT = 18_080;
    private static final int PORT_BASE = 19_000;
    private static final String HOST = "127.0.0.1";
    private static final int READY_TIMEOUT_SECONDS = 200;
    private static final int STOP_TIMEOUT_SECONDS = 10;
    /** With fewer, two spinning threads leave too little to the other threads of the order path, the consumers and the load. */
    private static final int CORES_FOR_SPINNING_GATEWAY = 4;

    private final Map<String, ProcessHandle> processes = new LinkedHashMap<>();
    /** Ctrl-C does not reach the processes of {@code cluster up}. */
    private final Thread stopAtExit = new Thread(this::stop, "bench-stop");
    private final ClusterSubject subject;
    private final String durability;
    private final Path folder;
    private final List<String> jvmOptions;

    private ClusterProcesses(final ClusterSubject subject, final String durability, final Path folder,
        final List<String> jvmOptions) {
        this.subject = subject;
        this.durability = durability;
        this.folder = folder;
        this.jvmOptions = jvmOptions;
    }

    /**
     * Starts the processes. The members may still be electing a leader when this method returns.
     *
     * @throws BenchException if a process does not start
     */
    static ClusterProcesses start(final ClusterSubject subject, final String durability, final List<String> jvmOptions)
        throws IOException {
        final ClusterProcesses started = new ClusterProcesses(subject, durability, Files.createTempDirectory("bourse-bench-"),
            jvmOptions);
        Runtime.getRuntime().addShutdownHook(started.stopAtExit);
        try {
            started.start();
            return started;
        } catch (final IOException | RuntimeException e) {
            started.close();
            throw e;
        }
    }

    ClusterEndpoints endpoints() {
        return new ClusterEndpoints(Collections.nCopies(subject.memberCount(), HOST), PORT_BASE);
    }

    JsonNode health() {
        return RestClient.anonymous("http://" + HOST + ":" + HTTP_PORT).get("/api/v1/health").json();
    }

    /** A member has a child process only while it writes a snapshot. */
    boolean isWritingSnapshot() {
        return processes.entrySet().stream().filter(each -> each.getKey().startsWith("member-"))
            .anyMatch(each -> each.getValue().children().findAny().isPresent());
    }

    void signal(final String role, final String name) {
        Processes.signal(processes.get(role), name);
    }

    /** File with the key of the cluster. */
    Path keyFile() {
        return subject.hasGateway() ? data().resolve("secrets/cluster-key") : folder.resolve("cluster-key");
    }

    /** The processor time of each role with its child processes, and that of the load generator. */
    Map<String, ProcessorTime> processorTimes() {
        final Map<String, List<ProcessHandle>> roles = new LinkedHashMap<>();
        processes.forEach((name, process) -> {
            final List<ProcessHandle> own = roles.computeIfAbsent(name.replaceAll("-\\d+$", "s"), _ -> new ArrayList<>());
            own.add(process);
            // The infra process is the parent of PostgreSQL and Redis, which count as infra, and of roles that it has restarted.
            process.descendants().filter(child -> !processes.containsValue(child)).forEach(own::add);
        });
        roles.put(LOAD_GENERATOR, List.of(ProcessHandle.current()));
        final Map<String, ProcessorTime> times = new LinkedHashMap<>();
        roles.forEach((role, own) -> times.put(role, ProcessorTime.read(own)));
        return times;
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(stopAtExit);
        stop();
    }

    private void stop() {
        if (subject.hasGateway()) {
            cluster("down");
        }
        processes.values().forEach(ProcessHandle::destroy);
        processes.values().forEach(process -> {
            try {
                process.onExit().get(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            } catch (final Exception late) {
                process.destroyForcibly();
            }
        });
        DataFolder.deleteTree(folder);
    }

    /** Data folder of the exchange, which accepts only a new folder or its own. */
    Path data() {
        return folder.resolve("data");
    }

    private void start() throws IOException {
        if (subject.hasGateway()) {
            cluster("up", "--no-demo", "--http-port=" + HTTP_PORT, "--cluster-port-base=" + PORT_BASE,
                "--durability", durability, "--members", Integer.toString(subject.memberCount()));
            if (subject.isSpinning()) {
                restartWith("member-0", "--cores=0");
                if (Runtime.getRuntime().availableProcessors() >= CORES_FOR_SPINNING_GATEWAY) {
                    restartWith("gateway", "--cores=1");
                }
                cluster("up");
            }
            if (subject == ClusterSubject.LOOPS) {
                restartWith("gateway", "--event-loops=4");
                cluster("up");
            }
            readPidFiles();
            if (!subject.hasPersistence()) {
                cluster("kill", "persistence");
            }
            return;
        }
        for (int member = 0; member < subject.memberCount(); member++) {
            final String name = "member-" + member;
            final List<String> arguments = new ArrayList<>(List.of(
                "--member-id", Integer.toString(member), "--cluster-hosts", String.join(",", endpoints().hosts()),
                "--cluster-port-base", Integer.toString(PORT_BASE), "--data-dir", folder.resolve(name).toString(),
                "--cluster-key-file", keyFile().toString(), "--durability", durability));
            if (subject.isSpinning()) {
                arguments.add("--cores=0");
            }
            processes.put(name, launch(name, subject.isEcho() ? "io.bourse.node.EchoMember" : "io.bourse.node.ClusterNode",
                arguments).toHandle());
        }
    }

    private void restartWith(final String role, final String option) throws IOException {
        cluster("kill", role);
        Files.writeString(data().resolve("conf/" + role + ".conf"), option + "\n", StandardOpenOption.APPEND);
        cluster("start", role);
    }

    private void readPidFiles() throws IOException {
        try (Stream<Path> files = Files.list(data().resolve("run"))) {
            for (final Path file : files.filter(path -> path.toString().endsWith(".pid")).sorted().toList()) {
                final long pid = Long.parseLong(Files.readString(file).strip().split("\\s+")[0]);
                final String name = file.getFileName().toString().replace(".pid", "");
                // Redis is a child of the infra process.
                if (!name.equals("redis")) {
                    processes.put(name, ProcessHandle.of(pid).orElseThrow());
                }
            }
        }
    }

    private void cluster(final String... words) {
        final Process process = launch("command", "io.bourse.deploy.Bourse",
            Stream.of(List.of("cluster"), List.of(words), List.of("--data=" + data())).flatMap(List::stream).toList());
        try {
            if (!process.waitFor(READY_TIMEOUT_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
                process.destroyForcibly();
                throw new BenchException("the exchange did not start or stop: " +
                    Files.readString(folder.resolve("command.log")).strip());
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BenchException("interrupted", e);
        }
    }

    private Process launch(final String name, final String mainClass, final List<String> arguments) {
        final List<String> command = JvmCommand.common();
        command.addAll(jvmOptions);
        command.addAll(JvmCommand.member("3g"));
        command.add(mainClass);
        command.addAll(arguments);
        try {
            return new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(folder.resolve(name + ".log").toFile()).start();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot start " + mainClass + ": " + e.getMessage(), e);
        }
    }
}
