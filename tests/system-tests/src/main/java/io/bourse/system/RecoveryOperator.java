package io.bourse.system;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostRole;
import io.bourse.system.RecoveryUsers.Loss;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Follows the runbooks on two sites. Some commands are killed halfway, and must then succeed when they are run again. */
final class RecoveryOperator {
    private static final String TIME = "\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z";
    private static final Pattern SPAN = Pattern.compile("(?m)^  (" + TIME + ")(?: to (" + TIME + "))?$");
    private static final Pattern REACH = Pattern.compile("every command until (" + TIME + ")");
    private static final double KILLED_SHARE = 0.5;
    private static final long FIRST_GUESS_MS = 3_000;
    /** Longer than the members keep their log, see {@link RecoveryHost}. */
    private static final Duration ABSENCE = Duration.ofSeconds(25);
    private static final int FAULTY = 4;

    /** How long each kind of command took the last time. */
    private final Map<String, Long> durationsMs = new HashMap<>();
    private final Random random;
    private final Path folder;
    private volatile RecoverySite active;
    private RecoverySite second;
    private int storeNumber;
    private int killCount;
    /** When the last complete backup into the present store began; null if it has none. */
    private Instant backupBegan;

    RecoveryOperator(final RecoverySite active, final RecoverySite second, final Random random, final Path folder) {
        this.active = active;
        this.second = second;
        this.random = random;
        this.folder = folder;
    }

    RecoverySite active() {
        return active;
    }

    int killCount() {
        return killCount;
    }

    /** Returns what the procedure was allowed to lose. */
    Optional<Loss> follow(final Procedure procedure) throws IOException {
        switch (procedure) {
            case BACKUP -> backUp();
            case VERIFY -> verify();
            case REPAIR_STORE -> repairStore();
            case ROTATE_KEY -> rotateKey();
            case REPLACE_MEMBER -> run(active.first(), "cluster", "replace", "" + random.nextInt(RecoverySite.MEMBER_COUNT));
            case REPLACE_HOST -> replaceHost(active.hosts().get(random.nextInt(RecoverySite.MEMBER_COUNT)));
            case ADD_GATEWAY -> addGateway();
            case ROLLING_RESTART -> restartAll();
            case STANDBY_AWAY -> keepStandbyAway();
            case SWITCH_SITES -> switchSites();
            case RESTORE, RESTORE_TO_TIME -> {
                return Optional.of(restore(procedure == Procedure.RESTORE_TO_TIME));
            }
            case PROMOTE -> {
                return Optional.of(promote());
            }
            default -> throw new IllegalArgumentException(procedure.text());
        }
        return Optional.empty();
    }

    /** A scheduled job may have its folder from the last run, an older one, or none. */
    private void backUp() throws IOException {
        final Path copy = folder.resolve("backups-" + storeNumber).resolve("copy-" + random.nextInt(2));
        if (random.nextInt(4) == 0) {
            DataFolder.deleteTree(copy);
        }
        final Instant began = Instant.now();
        run(active.first(), "cluster", "backup", "--to", copy.toString(), "--store", store(), "--unsafe-unencrypted",
            "--full-after", random.nextInt(3) == 0 ? "0" : "3000000");
        backupBegan = began;
    }

    private void verify() throws IOException {
        requireBackup();
        run(active.first(), "check", "backups", "--store", store(), "--restore", "--work-dir", folder.toString());
    }

    private void repairStore() throws IOException {
        requireBackup();
        try (Stream<Path> chunks = Files.list(Path.of(store(), "chunks"))) {
            for (final Path chunk : chunks.sorted().toList()) {
                Files.write(chunk, new byte[random.nextInt(100)]);
            }
        }
        final Shell.Result found = active.first().run("check", "backups", "--store", store());
        if (found.exitCode() != FAULTY) {
            throw new AssertionError("the verification has not found the damage: " + found);
        }
        backUp();
        run(active.first(), "check", "backups", "--store", store(), "--remove-damaged");
    }

    private Loss restore(final boolean isToTime) throws IOException {
        requireBackup();
        final Instant until = isToTime ? restorableTime() : null;
        active.stopServices();
        final Loss loss = new Loss(isToTime ? until : backupBegan, System.nanoTime(), isToTime);
        active.emptyStores();
        final Stream<String> words = Stream.of("cluster", "restore", "--from", store(), "--work-dir", folder.toString());
        run(active.first(), Stream.concat(words, isToTime ? Stream.of("--until=" + until) : Stream.of()).toArray(String[]::new));
        addRetiredKeys();
        // The members purge every second, and must wait for the restored consumers.
        Await.pause(TimeUnit.SECONDS.toNanos(3));
        active.startServices();
        beginNewStore();
        return loss;
    }

    private Instant restorableTime() throws IOException {
        backUp();
        final List<MatchResult> spans =
            SPAN.matcher(active.first().require("check", "backups", "--store", store())).results().toList();
        final MatchResult span = spans.get(random.nextInt(spans.size()));
        final Instant from = Instant.parse(span.group(1));
        final Duration length = span.group(2) == null ? Duration.ZERO : Duration.between(from, Instant.parse(span.group(2)));
        return from.plusNanos((long) (length.toNanos() * random.nextDouble()));
    }

    /** The backup may be older than a rotation. */
    private void addRetiredKeys() {
        for (final RecoverySite site : List.of(active, second)) {
            for (final RecoveryHost host : site.hostsWith(HostRole.GATEWAY)) {
                Shell.run("sh", "-ec", "cd $0; for f in master-key.until-*; do [ ! -e $f ] || cat $f >> master-key; done",
                    site.hostsFolder().resolve(host.address()).resolve("secrets").toString());
                host.installKeys(site.hostsFolder());
            }
        }
    }

    private void rotateKey() throws IOException {
        final List<String> words = List.of("operator", "rotate-master-key", "--hosts", active.hostsFolder().toString(),
            "--hosts", second.hostsFolder().toString());
        run(active.first(), words.toArray(String[]::new));
        installKeys();
        restart(HostRole.GATEWAY);
        run(active.first(), Stream.concat(words.stream(), Stream.of("--finish")).toArray(String[]::new));
        installKeys();
    }

    private void installKeys() {
        for (final RecoverySite site : List.of(active, second)) {
            site.hostsWith(HostRole.GATEWAY).forEach(host -> host.installKeys(site.hostsFolder()));
        }
    }

    private void replaceHost(final RecoveryHost host) throws IOException {
        host.erase();
        host.install(active.hostsFolder());
        run(host, "cluster", "replace");
        active.start(HostRole.MEMBER);
        active.startServices();
        host.require("status", "--wait", "120");
    }

    private void addGateway() throws IOException {
        final RecoveryHost spare = active.hosts().getLast();
        spare.erase();
        active.init(List.of(active.first(), spare), List.of("--keys-from", active.hostsFolder().toString()));
        spare.install(active.hostsFolder());
        spare.start(HostRole.GATEWAY.toString());
    }

    private void restartAll() throws IOException {
        run(active.first(), "cluster", "restart");
        List.of(HostRole.PERSISTENCE, HostRole.GATEWAY, HostRole.MARKET_DATA).forEach(this::restart);
    }

    private void restart(final HostRole role) {
        for (final RecoveryHost host : active.hostsWith(role)) {
            host.stop(role.toString());
            host.start(role.toString());
            active.awaitServing();
        }
    }

    private void keepStandbyAway() {
        second.stop(HostRole.STANDBY);
        Await.pause(ABSENCE.toNanos());
        second.start(HostRole.STANDBY);
        awaitCopy();
    }

    private Loss promote() throws IOException {
        awaitCopy();
        active.lose();
        final long endNs = System.nanoTime();
        return new Loss(takeOver(), endNs, false);
    }

    private void switchSites() throws IOException {
        active.stop(HostRole.GATEWAY);
        awaitCopy();
        active.stopServices();
        active.stop(HostRole.MEMBER);
        takeOver();
    }

    /** Promotes the second site, and makes the other one follow it. Returns the time until which nothing is lost. */
    private Instant takeOver() throws IOException {
        second.startServices();
        final Instant reach = reach(run(second.first(), "cluster", "promote"));
        final RecoverySite former = active;
        active = second;
        second = former;
        active.stop(HostRole.STANDBY);
        second.install(active);
        beginNewStore();
        return reach;
    }

    private void awaitCopy() {
        final Instant now = Instant.now();
        Await.until("the standby to catch up", RecoverySite.PATIENCE,
            () -> reach(second.first().require("cluster", "promote", "--dry-run")).isAfter(now));
    }

    private static Instant reach(final String output) {
        return Instant.parse(REACH.matcher(output).results().findFirst().orElseThrow().group(1));
    }

    private void requireBackup() throws IOException {
        if (backupBegan == null) {
            backUp();
        }
    }

    private void beginNewStore() {
        DataFolder.deleteTree(folder.resolve("backups-" + storeNumber));
        storeNumber++;
        backupBegan = null;
    }

    private String store() {
        return folder.resolve("backups-" + storeNumber).resolve("store").toString();
    }

    /** Runs a command that must succeed, perhaps after an attempt that was killed. Returns its output. */
    private String run(final RecoveryHost host, final String... words) throws IOException {
        final String kind = String.join(" ", Stream.of(words).filter(word -> word.matches("[a-z-]+")).toList());
        final long killMs = (long) (durationsMs.getOrDefault(kind, FIRST_GUESS_MS) * random.nextDouble(0.2, 1));
        if (random.nextDouble() < KILLED_SHARE) {
            final Shell.Result first = host.run(Duration.ofMillis(killMs), List.of(words));
            if (first.exitCode() == 0) {
                return first.output();
            }
            if (first.exitCode() > 0) {
                throw new AssertionError("bourse " + String.join(" ", words) + " has failed: " + first);
            }
            killCount++;
        }
        final long startNs = System.nanoTime();
        final Shell.Result result = host.run(words);
        durationsMs.put(kind, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
        final boolean wasFinished = kind.endsWith("--finish") && result.output().contains("or it is finished");
        if (result.exitCode() != 0 && !wasFinished) {
            throw new AssertionError("bourse " + String.join(" ", words) + " has failed: " + result);
        }
        return result.output();
    }
}
