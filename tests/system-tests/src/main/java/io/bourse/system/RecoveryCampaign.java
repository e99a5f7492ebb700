package io.bourse.system;

import io.bourse.client.ClusterOperator;
import io.bourse.config.Principal;
import io.bourse.config.PrincipalKey;
import io.bourse.deploy.config.ConfigOption;
import io.bourse.deploy.config.OperatorOptions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Ages an installation with two sites, and runs the procedures of the manual in random order under load. */
final class RecoveryCampaign {
    /** Commands that the members reject fill about 2 MB of log and 300 KB of events per second. */
    private static final List<byte[]> FILLER = Collections.nCopies(200, new byte[1_000]);
    private static final long FILLER_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long SUPERVISION_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long LOAD_NS = TimeUnit.SECONDS.toNanos(1);

    private final long startNs = System.nanoTime();
    private final Random random;
    private final Path folder;
    private final Consumer<String> out;
    private final List<RecoverySite> sites;
    private final RecoveryUsers users;
    private final RecoveryOperator operator;
    private volatile boolean isRunning = true;

    RecoveryCampaign(final long seed, final Path folder, final Consumer<String> out) throws IOException {
        this.folder = folder;
        this.out = out;
        random = new Random(seed);
        Files.createDirectories(folder.resolve("log"));
        final ChaosNetwork network = new ChaosNetwork();
        sites = List.of(new RecoverySite(1, network, folder), new RecoverySite(2, network, folder));
        users = new RecoveryUsers(seed);
        operator = new RecoveryOperator(sites.getFirst(), sites.getLast(), random, folder);
    }

    /** The campaign ends at its first violation. */
    record Result(int procedureCount, int killCount, long orderCount, List<String> violations) {
    }

    /** The processes end with the namespaces. */
    Result run(final int count, final List<Procedure> kinds) throws InterruptedException {
        String step = "the start";
        int doneCount = 0;
        try {
            begin();
            final List<Procedure> deck = new ArrayList<>();
            for (int number = 1; number <= count; number++) {
                if (deck.isEmpty()) {
                    // Most procedures are interesting only after several backups.
                    deck.addAll(kinds);
                    deck.addAll(kinds.stream().filter(Procedure.BACKUP::equals).flatMap(it -> Stream.of(it, it)).toList());
                    Collections.shuffle(deck, random);
                }
                step = number + " " + deck.getLast().text();
                follow(deck.removeLast());
                doneCount++;
                say(step + " at " + operator.active().name());
            }
            return new Result(doneCount, operator.killCount(), users.orderCount(), List.of());
        } catch (final IOException | RuntimeException | AssertionError failure) {
            final String cause = failure.getCause() == null ? "" : ", because of " + failure.getCause();
            return new Result(doneCount, operator.killCount(), users.orderCount(), List.of(step + ": " + failure + cause));
        } finally {
            isRunning = false;
            sites.forEach(RecoverySite::lose);
        }
    }

    private void begin() throws IOException, InterruptedException {
        Thread.ofPlatform().daemon().name("supervisor").start(this::supervise);
        final RecoverySite first = sites.getFirst();
        first.install(null);
        first.startServices();
        first.awaitServing();
        users.setUp(first, folder);
        Thread.ofPlatform().daemon().name("filler").start(this::fill);
        sites.getLast().install(first);
        final Path archive = first.first().data().resolve("member/archive");
        Await.until("the purge of the first log and events", RecoverySite.PATIENCE,
            () -> Stream.of("0-0.rec", "1-0.rec").noneMatch(file -> Files.exists(archive.resolve(file))));
        say("the members have purged their first log and events");
    }

    private void follow(final Procedure procedure) throws IOException, InterruptedException {
        users.start(sites.stream().flatMap(site -> Stream.of(site.first(), site.hosts().getLast()))
            .map(host -> ChaosExchange.url(host.address())).toList());
        Await.pause(LOAD_NS);
        final Optional<RecoveryUsers.Loss> loss = operator.follow(procedure);
        operator.active().awaitServing();
        Await.pause(LOAD_NS);
        users.stop();
        loss.ifPresent(users::onLoss);
        users.check(operator.active(), procedure == Procedure.ROTATE_KEY);
        operator.active().first().require("check", "stores");
    }

    private void supervise() {
        while (isRunning) {
            sites.forEach(site -> site.hosts().forEach(RecoveryHost::supervise));
            Await.pause(SUPERVISION_PAUSE_NS);
        }
    }

    private void fill() {
        while (isRunning) {
            try {
                final OperatorOptions options = ConfigOption.operator(operator.active().first().config());
                final PrincipalKey key = PrincipalKey.read(options.principalKeyFile(), Principal.ADMIN.prefix());
                try (ClusterOperator members = ClusterOperator.connect(options.endpoints(), key)) {
                    while (isRunning) {
                        members.changeAccounts(FILLER);
                        Await.pause(FILLER_PAUSE_NS);
                    }
                }
            } catch (final RuntimeException noLeader) {
                Await.pause(FILLER_PAUSE_NS);
            }
        }
    }

    private void say(final String text) {
        out.accept(String.format("%7.1f s  %s", (System.nanoTime() - startNs) / 1e9, text));
    }
}
