package io.bourse.deploy.status;

import io.aeron.cluster.service.Cluster;
import io.bourse.client.rest.RestClient;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.metrics.MemberCounters;
import io.bourse.deploy.process.HealthCheck;
import io.bourse.deploy.process.PidFile;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.roles.RoleProcess;
import io.bourse.deploy.servers.PostgresServer;
import io.bourse.deploy.servers.RunFile;
import io.bourse.node.exit.FolderRefusal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Shows the processes of an exchange and their state. Exit code 0 if the exchange serves requests, 1 otherwise. */
@Command(
    name = "status", mixinStandardHelpOptions = true,
    description =
    "Shows processes, the leader, consumer lag and wallets. Exit code 1 unless the gateway is ready or, in a multi-host " +
        "installation, every member and gateway is healthy. It is also 1 if the members have conflicting histories.")
public final class StatusCommand implements Callable<Integer> {
    /** JSON field that says whether everything is well. */
    static final String SERVING = "serving";
    /** JSON field with a sentence for each sign that the members have different histories. */
    static final String FAULTS = "faults";

    private static final String BINARY_ADDRESS = "binaryAddress";
    private static final String FIX_ADDRESS = "fixAddress";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final long MEGABYTE = 1024 * 1024;
    private static final long LOOK_INTERVAL_MS = 500;

    @Mixin
    private TargetOption target;

    @Option(names = "--wait", paramLabel = "SECONDS", defaultValue = "0",
        description = "Maximum time to wait for a healthy status (exit code 0). Default: ${DEFAULT-VALUE}")
    private int waitSeconds;

    @Option(names = "--json", description = "Print JSON.")
    private boolean asJson;

    @Override
    public Integer call() {
        final Optional<HostFile> host = target.host();
        if (host.isPresent()) {
            try (InstallationStatus installation = new InstallationStatus(host.get())) {
                return show(installation::collect, InstallationStatus::print);
            }
        }
        return show(() -> collect(target.folder()), StatusCommand::print);
    }

    private int show(final Supplier<ObjectNode> source, final BiConsumer<ObjectNode, PrintStream> printer) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(waitSeconds);
        ObjectNode status = source.get();
        while (!status.path(SERVING).asBoolean() && System.nanoTime() - deadlineNs < 0 && Processes.pause(LOOK_INTERVAL_MS)) {
            status = source.get();
        }
        if (asJson) {
            System.out.println(status.toPrettyString());
        } else {
            printer.accept(status, System.out);
        }
        return status.path(SERVING).asBoolean() ? 0 : 1;
    }

    /** Prints the status of a data folder. */
    public static void show(final DataFolder folder) {
        print(collect(folder), System.out);
    }

    /** Collects the status of a data folder once. */
    public static ObjectNode collect(final DataFolder folder) {
        final ObjectNode status = JSON.createObjectNode().put("data", folder.root().toString());
        final Optional<JsonNode> run = RunFile.read(folder);
        final ArrayNode processes = status.putArray("processes");
        final ArrayNode ends = status.putArray("ended");
        long bytes = 0;
        boolean anyRuns = false;
        for (final RoleProcess role : RoleProcess.all(folder)) {
            final Optional<ProcessHandle> process = role.process();
            anyRuns |= process.isPresent();
            final long resident = process.map(Processes::residentBytes).orElse(0L);
            bytes += resident;
            addProcess(processes, role.name(), process, resident);
            role.end().ifPresent(end -> ends.add(end.text()));
        }
        bytes += addServers(processes, folder);
        addMembers(status, folder, anyRuns);
        status.put("running", anyRuns).put("memoryMegabytes", bytes / MEGABYTE);
        run.ifPresent(node -> status.set("run", node));
        final boolean isReady = anyRuns && run.isPresent();
        final HealthCheck.Health health =
            isReady ? HealthCheck.of(run.get().path("httpUrl").asString()) : new HealthCheck.Health(0, "");
        final List<String> faults = faults(folder);
        faults.forEach(status.putArray(FAULTS)::add);
        status.put(SERVING, health.isServing() && faults.isEmpty());
        status.set("health", health.json());
        if (isReady) {
            addGateways(status, folder, run.get(), health);
        }
        if (health.isServing() && hasNetworks(run.orElseThrow())) {
            WalletStatus.read(() -> RunFile.connect(folder))
                .ifPresent(wallets -> status.set("wallets", WalletStatus.json(wallets)));
        }
        return status;
    }

    /** Asking the gateway first saves most exchanges the time to connect to the members. */
    private static boolean hasNetworks(final JsonNode run) {
        try {
            final RestClient.Response networks = RestClient.anonymous(run.path("httpUrl").asString()).get("/api/v1/networks");
            return networks.isOk() && !networks.json().isEmpty();
        } catch (final UncheckedIOException unanswered) {
            return false;
        }
    }

    private static void addProcess(
        final ArrayNode processes, final String name, final Optional<ProcessHandle> process, final long resident) {
        final ObjectNode entry = processes.addObject().put("role", name).put("state", process.isPresent() ? "runs" : "dead");
        process.ifPresent(running -> entry.put("pid", running.pid()).put("memoryMegabytes", resident / MEGABYTE));
    }

    private static long addServers(final ArrayNode processes, final DataFolder folder) {
        final Optional<ProcessHandle> postgres = PostgresServer.running(folder.postgres());
        final Optional<ProcessHandle> redis = folder.pidFile("redis").process();
        final long postgresBytes = postgres.map(Processes::treeResidentBytes).orElse(0L);
        final long redisBytes = redis.map(Processes::residentBytes).orElse(0L);
        if (Files.exists(folder.postgres())) {
            addProcess(processes, "postgresql", postgres, postgresBytes);
            addProcess(processes, "redis", redis, redisBytes);
        }
        return postgresBytes + redisBytes;
    }

    private static void addMembers(final ObjectNode status, final DataFolder folder, final boolean anyRuns) {
        final ArrayNode members = status.putArray("members");
        long eventPosition = -1;
        for (int i = 0; anyRuns && i < folder.members().orElse(0); i++) {
            final Optional<MemberCounters> counters = counters(folder, i);
            final ObjectNode member = members.addObject().put("member", i)
                .put("role", counters.map(each -> each.inElection() ? "ELECTION" : each.role().name()).orElse("DOWN"));
            counters.ifPresent(each -> member.put("term", each.leadershipTermId())
                .put("commitPosition", each.commitPosition()).put("eventPosition", each.eventPosition())
                .put("refusals", each.refusals()));
            counters.filter(each -> each.stateHashPosition() >= 0).ifPresent(each -> member
                .put("stateHash", String.format("%016x", each.stateHash())).put("stateHashPosition", each.stateHashPosition()));
            FolderRefusal.of(folder.member(i)).ifPresent(refusal -> member.put("refused", refusal.reason()));
            final MemberSnapshots snapshots = MemberSnapshots.of(folder.member(i));
            snapshots.newestPosition().ifPresent(position -> member.put("snapshotPosition", position));
            if (counters.filter(each -> each.role() == Cluster.Role.LEADER).isPresent()) {
                status.put("leader", i);
            }
            eventPosition = Math.max(eventPosition, counters.map(MemberCounters::eventPosition).orElse(-1L));
        }
        final long newest = eventPosition;
        if (newest >= 0) {
            final ObjectNode lag = status.putObject("lagBytes");
            ReaderPositions.of(folder).forEach((reader, position) -> lag.put(reader, Math.max(0, newest - position)));
        }
    }

    private static Optional<MemberCounters> counters(final DataFolder folder, final int member) {
        final boolean isAlive = new RoleProcess(folder, "member-" + member).process().isPresent()
            || folder.pidFile(PidFile.ALL_IN_ONE).process().isPresent();
        return isAlive ? MemberCounters.read(folder.aeron("member-" + member)) : Optional.empty();
    }

    /** The signs that the members have different histories. */
    private static List<String> faults(final DataFolder folder) {
        final List<String> unequal = EventPositions.faults(active(folder), () -> active(folder));
        return Stream.concat(unequal.stream(), IntStream.range(0, folder.members().orElse(0))
            .filter(id -> FolderRefusal.of(folder.member(id)).filter(FolderRefusal::isConflict).isPresent())
            .mapToObj(id -> "FAULT: member " + id + " has committed entries that the other members lack")).toList();
    }

    /** The members of the newest term. One that is paused may still call itself the leader of an earlier one. */
    private static List<EventPositions.Member> active(final DataFolder folder) {
        final List<Optional<MemberCounters>> all =
            IntStream.range(0, folder.members().orElse(0)).mapToObj(id -> counters(folder, id)).toList();
        final long term = all.stream().flatMap(Optional::stream).mapToLong(MemberCounters::leadershipTermId).max().orElse(0);
        return IntStream.range(0, all.size()).boxed().flatMap(id -> all.get(id).stream()
            .filter(it -> it.leadershipTermId() == term && !it.inElection() && it.eventPosition() >= 0)
            .map(it -> new EventPositions.Member(id, it.role() == Cluster.Role.LEADER, it.commitPosition(), it.eventPosition())))
            .toList();
    }

    /** The run file has the addresses of the first gateway. Only a cluster can have more. */
    private static void addGateways(
        final ObjectNode status, final DataFolder folder, final JsonNode run, final HealthCheck.Health firstHealth) {
        final ArrayNode gateways = status.putArray("gateways");
        addGateway(gateways, run.path("httpUrl").asString(), firstHealth)
            .put(BINARY_ADDRESS, run.path(BINARY_ADDRESS).asString("-")).put(FIX_ADDRESS, run.path(FIX_ADDRESS).asString("-"));
        if (run.path("mode").asString().equals("cluster")) {
            final Settings settings = Settings.ofRunningCluster(folder);
            for (int number = 2; number <= settings.gateways(); number++) {
                addGateway(gateways, settings.httpUrl(number), HealthCheck.of(settings.httpUrl(number)))
                    .put(BINARY_ADDRESS, settings.binaryAddress(number)).put(FIX_ADDRESS, settings.fixAddress(number));
            }
        }
    }

    private static ObjectNode addGateway(final ArrayNode gateways, final String httpUrl, final HealthCheck.Health health) {
        final ObjectNode gateway = gateways.addObject();
        gateway.put("gateway", gateways.size()).put("httpUrl", httpUrl).put(SERVING, health.isServing());
        return gateway.set("health", health.json());
    }

    private static String addresses(final JsonNode status, final String field) {
        return String.join(", ", status.path("gateways").findValuesAsString(field));
    }

    private static void print(final ObjectNode status, final PrintStream out) {
        if (!status.path("running").asBoolean()) {
            out.println("nothing runs on " + status.path("data").asString());
            return;
        }
        out.printf("%-14s %-6s %8s %8s%n", "process", "state", "pid", "memory");
        for (final JsonNode process : status.path("processes")) {
            out.printf("%-14s %-6s %8s %8s%n", process.path("role").asString(), process.path("state").asString(),
                process.path("pid").asString("-"),
                process.has("memoryMegabytes") ? process.path("memoryMegabytes").asString() + " MB" : "-");
        }
        out.printf("%-14s %-6s %8s %8s%n%n", "total", "", "", status.path("memoryMegabytes").asString() + " MB");
        status.path("ended").forEach(end -> out.println(end.asString() + "\n"));
        final String row = "%-8s %-10s %6s %16s %16s %16s %9s   %s%n";
        out.printf(row, "member", "role", "term", "log position", "snapshot at", "event position", "refusals",
            "state hash @ log position");
        for (final JsonNode member : status.path("members")) {
            out.printf(row, member.path("member").asString(), member.path("role").asString(),
                member.path("term").asString("-"), member.path("commitPosition").asString("-"),
                member.path("snapshotPosition").asString("-"), member.path("eventPosition").asString("-"),
                member.path("refusals").asString("-"),
                member.has("stateHash") ? member.path("stateHash").asString() + " @ " + member.path("stateHashPosition") : "-");
        }
        status.path(FAULTS).forEach(fault -> out.println(fault.asString()));
        for (final JsonNode member : status.path("members")) {
            if (member.has("refused")) {
                out.println(member.path("refused").asString());
            }
        }
        out.println();
        status.path("lagBytes").properties().forEach(
            lag -> out.printf(Locale.ROOT, "%-12s %s bytes of events behind%n", lag.getKey(), lag.getValue().asString()));
        final JsonNode run = status.path("run");
        if (run.isMissingNode()) {
            out.println("not ready yet");
            return;
        }
        out.println("gateway      " + run.path("httpUrl").asString()
            + (status.path("gateways").path(0).path(SERVING).asBoolean() ? " serves: " : " does not serve: ")
            + status.path("health"));
        for (final JsonNode gateway : status.path("gateways")) {
            if (gateway.path("gateway").asInt() > 1) {
                out.println("gateway-" + gateway.path("gateway").asString() + "    " + gateway.path("httpUrl").asString()
                    + (gateway.path("serving").asBoolean() ? " serves" : " does not serve"));
            }
        }
        out.println("binary       " + addresses(status, BINARY_ADDRESS));
        out.println("FIX          " + addresses(status, FIX_ADDRESS));
        out.println("PostgreSQL   " + run.path("postgresUrl").asString());
        out.println("Redis        " + run.path("redisUrl").asString().replaceFirst("//.*@", "//"));
        out.println("cluster      UDP ports from " + run.path("clusterPortBase").asString() + " on " + Settings.HOST);
        WalletStatus.print(status.path("wallets"), out);
    }
}
