package io.bourse.system;

import io.bourse.Figures;
import io.bourse.client.rest.RestClient;
import io.bourse.config.Version;
import io.bourse.deploy.process.LogTail;
import io.bourse.system.ExchangeProcess.CommandResult;
import io.bourse.system.StoredExchange.State;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The folders, backups and stores that earlier releases stored open in this one. */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class ReleasedDataSystemTest {
    private static final String MIGRATIONS = "select count(*) from flyway_schema_history";
    private static final int MIGRATIONS_OF_FORMAT_2 = 5;
    private static final Pattern BACKGROUND_SNAPSHOT = Pattern.compile("wrote the snapshot at .* in the background");

    private Release release;
    private StoredExchange stored;

    @BeforeAll
    static void shortenStarts() {
        QuickStarts.makeCache();
    }

    @Test
    @Tag("old-releases")
    void shouldOpenDataFormat2() throws IOException {
        release = Release.V0_4_0;
        try (ExchangeProcess clean = exchange("clean"); ExchangeProcess restored = exchange("restored");
            ExchangeProcess killed = ExchangeProcess.patientCluster("release-0.4.0-killed", "--no-demo");
            ExchangeProcess empty = exchange("empty")) {
            final State atSnapshot = fill(clean);
            final Path firstBackup = backUp(clean);
            clean.bourse("down", "--data", clean.data().toString()).ok();
            final State atKill = goOnAndKill(clean, killed);
            final Path backup = backup(killed);
            copy(killed, restored);

            interruptMigration(clean);
            assertOpens(clean, atSnapshot);
            assertRefused("follows the rules of an earlier release", present(clean, "book", "SOL_USDC", "--event", "100"));
            present(clean, "check", "members").ok();
            final List<String> ledger = clean.database().texts("select l::text from ledger_view l order by 1");
            present(clean, "rebuild", "postgres").ok();
            assertEquals(ledger, clean.database().texts("select l::text from ledger_view l order by 1"));
            clean.down();
            assertRefused("of a later release", present(clean, "cluster", "restore", "--from", backup.toString()));

            followSteps(killed);
            assertOpens(killed, atKill);
            killed.command("kill", "2").ok();
            killed.command("replace", "2").ok();
            killed.down();

            assertRefused("has events that the backup lacks",
                present(restored, "cluster", "restore", "--from", firstBackup.toString()));
            Shell.run("sh", "-c", "rm -r \"$1\"/member-*", "-", restored.data().toString());
            present(restored, "cluster", "restore", "--from", backup.toString()).ok();
            followSteps(restored);
            assertOpens(restored, atKill);
            restored.down();

            present(empty, "cluster", "restore", "--from", firstBackup.toString()).ok();
            empty.up();
            stored.assertHistory(empty, atSnapshot);
            present(empty, "check", "stores").ok();
        }
    }

    @Test
    @Tag("old-releases")
    void shouldOpenDataFormat3() throws IOException {
        release = Release.V0_8_0;
        try (ExchangeProcess running = exchange("running"); ExchangeProcess clean = exchange("clean");
            ExchangeProcess killed = exchange("killed"); ExchangeProcess restored = exchange("restored")) {
            final State atSnapshot = fill(running);
            earlier(running, "cluster", "down");
            copy(running, clean);
            final State atKill = goOnAndKill(clean, killed);

            assertOpens(clean, atSnapshot);
            clean.down();
            assertOpens(killed, atKill);
            killed.down();
            assertStoreRestores(killed);
            present(restored, "cluster", "restore", "--from", backup(killed).toString()).ok();
            assertOpens(restored, atKill);
            restored.down();

            assertUpgradesOnlyAfterAStop(running, atSnapshot);
        }
    }

    /** The release has snapshot records 11, and users and custody in its log. */
    @Test
    @Tag("releases")
    void shouldOpenRelease09() throws IOException {
        release = Release.V0_9_0;
        try (ExchangeProcess running = exchange("running"); ExchangeProcess killed = exchange("killed");
            ExchangeProcess restored = exchange("restored")) {
            fill(running);
            stored.trade(running);
            final State atKill = stored.read(running);
            backUp(running);
            running.killAll();
            copy(running, killed);

            assertOpens(killed, atKill);
            killed.down();
            assertStoreRestores(running);
            present(restored, "cluster", "restore", "--from", backup(running).toString()).ok();
            assertOpens(restored, atKill);
            restored.down();

            assertUpgradesOnlyAfterAStop(running, atKill);
        }
    }

    /** The release has snapshot records 12, compact events, perpetuals and bank payments. */
    @Test
    @Tag("releases")
    void shouldOpenRelease010() throws IOException {
        release = Release.V0_10_0;
        assertOpensAndUpgrades();
    }

    /** The release has snapshot records 13, background snapshots, packed history, bookings, backstops and their fills. */
    @Test
    @Tag("releases")
    void shouldOpenRelease011() throws IOException {
        release = Release.V0_11_0;
        assertOpensAndUpgrades();
    }

    /** The release has packed events, and its leader hands over when it is stopped. */
    @Test
    @Tag("gate")
    void shouldOpenRelease012AndUpgradeItWhileItRuns() throws IOException {
        release = Release.V0_12_0;
        assertOpensAndUpgrades();
    }

    private void assertOpensAndUpgrades() throws IOException {
        final String format = release.compareTo(Release.V0_12_0) >= 0 ? "packed" : "compact";
        try (ExchangeProcess running = exchange("running"); ExchangeProcess killed = exchange("killed");
            ExchangeProcess restored = exchange("restored")) {
            fill(running);
            assertTrue(earlier(running, "cluster", "event-format").output().contains(format));
            // The log after the snapshot then has an operator's choice of a format, and this release must leave that format.
            earlier(running, "cluster", "event-format", format.equals("packed") ? "compact" : "expanded");
            stored.trade(running);
            final State atKill = stored.read(running);
            backUp(running);
            running.killAll();
            copy(running, killed);

            assertOpens(killed, atKill);
            assertTrue(present(killed, "check", "history").ok().output().contains("verdict: EQUAL"));
            killed.down();
            assertStoreRestores(running);
            present(restored, "cluster", "restore", "--from", backup(running).toString()).ok();
            restored.up();
            stored.assertWhole(restored, atKill);
            StoredPerpetual.assertHaltedAndOpen(restored);
            stored.assertTradesOn(restored);
            restored.down();

            if (release == Release.previous()) {
                assertUpgradesWhileItRuns(running, atKill);
            } else {
                assertUpgradesOnlyAfterAStop(running, atKill);
            }
        }
    }

    private void assertUpgradesWhileItRuns(final ExchangeProcess running, final State before) {
        startEarlier(running);
        for (final String role : List.of("persistence", "market-data", "gateway")) {
            present(running, "cluster", "kill", role).ok();
            present(running, "cluster", "start", role).ok();
        }
        running.awaitReady();
        assertEquals(Version.TEXT, RestClient.anonymous(running.url()).get("/api/v1/health").text("version"));
        stored.assertWhole(running, stored.withoutClearances(running, before));

        interruptUpgrade(running);
        present(running, "cluster", "restart", "--all").ok();
        running.awaitReady();
        stored.assertWhole(running, before);
        assertServesReleasedGateway(running);
        present(running, "snapshot").ok();
        stored.assertTradesOn(running);
        present(running, "check", "members").ok();
    }

    /** The rolling restart refuses, and a member or gateway that is upgraded by hand says why it does not take part. */
    private void assertUpgradesOnlyAfterAStop(final ExchangeProcess running, final State before) {
        final String outdated = "runs version " + release + ", which cannot run beside";
        startEarlier(running);
        assertRefused("the exchange " + outdated, present(running, "cluster", "restart", "--all"));
        present(running, "cluster", "kill", "0").ok();
        running.awaitReady();
        present(running, "cluster", "start", "0").ok();
        awaitInLog(running, "member-0", "its leader " + outdated);
        running.awaitReady();
        present(running, "cluster", "kill", "gateway").ok();
        present(running, "cluster", "start", "gateway").ok();
        awaitInLog(running, "gateway", "the leader runs a release before");

        present(running, "down").ok();
        assertOpens(running, before);
        present(running, "check", "members").ok();
    }

    private static void awaitInLog(final ExchangeProcess exchange, final String role, final String text) {
        Await.until(role + " to say: " + text, Duration.ofSeconds(90),
            () -> LogTail.of(exchange.data().resolve("log/" + role + ".log"), 100).contains(text));
    }

    /** A released gateway has the released event reader, from which it now gets all results. */
    private void assertServesReleasedGateway(final ExchangeProcess exchange) {
        present(exchange, "cluster", "kill", "gateway").ok();
        earlier(exchange, "cluster", "start", "gateway");
        exchange.awaitReady();
        assertEquals(release.version(), RestClient.anonymous(exchange.url()).get("/api/v1/health").text("version"));
        exchange.client(exchange.credentials().path("bob"))
            .post("/api/v1/order?market=SOL_USDC&side=BUY&price=100&quantity=1&time_in_force=IOC", Map.of()).ok();
        present(exchange, "cluster", "kill", "gateway").ok();
        present(exchange, "cluster", "start", "gateway").ok();
        exchange.awaitReady();
    }

    private ExchangeProcess exchange(final String name) {
        return ExchangeProcess.allInOne("release-" + release + "-" + name, "--no-demo");
    }

    /** Leaves a cluster of the earlier release running, with a snapshot of everything. */
    private State fill(final ExchangeProcess exchange) throws IOException {
        startEarlier(exchange);
        // Only a gateway that does not settle them leaves withdrawals pending.
        final Path options = exchange.data().resolve("conf/gateway.conf");
        Files.writeString(options, Files.readString(options).replaceAll("(--auto-settle\\W+)true", "$1false") +
            (release == Release.V0_4_0 ? "" : "\n--address-delay=0\n"));
        earlier(exchange, "cluster", "kill", "gateway");
        earlier(exchange, "cluster", "start", "gateway");
        exchange.awaitReady();
        stored = new StoredExchange(release, exchange);
        final State state = stored.read(exchange);
        earlier(exchange, "snapshot");
        if (hasBackgroundSnapshots()) {
            awaitBackgroundSnapshots(exchange);
        }
        return state;
    }

    private boolean hasBackgroundSnapshots() {
        return release.compareTo(Release.V0_11_0) >= 0;
    }

    private static void awaitBackgroundSnapshots(final ExchangeProcess exchange) {
        for (final String member : List.of("member-0", "member-1", "member-2")) {
            final Path log = exchange.data().resolve("log/" + member + ".log");
            Await.until("a background snapshot of " + member, Duration.ofSeconds(60),
                () -> BACKGROUND_SNAPSHOT.matcher(LogTail.of(log, 100)).find());
        }
    }

    /** Trades on in a copy with the earlier release, so that commands follow the snapshot, takes a backup and kills it. */
    private State goOnAndKill(final ExchangeProcess stopped, final ExchangeProcess exchange) {
        copy(stopped, exchange);
        startEarlier(exchange);
        stored.trade(exchange);
        final State state = stored.read(exchange);
        backUp(exchange);
        exchange.killAll();
        return state;
    }

    private void assertOpens(final ExchangeProcess exchange, final State before) {
        exchange.up();
        stored.assertWhole(exchange, before);
        stored.assertTradesOn(exchange);
    }

    /** Kills everything as soon as the first new table has been committed. */
    private static void interruptMigration(final ExchangeProcess exchange) {
        final CompletableFuture<CommandResult> start = CompletableFuture.supplyAsync(exchange::launch);
        final long[] count = new long[1];
        Await.until("the first migration", Duration.ofSeconds(90), () -> {
            count[0] = exchange.database().number(MIGRATIONS);
            return count[0] > MIGRATIONS_OF_FORMAT_2;
        });
        exchange.killAll();
        assertTrue(start.join().exitCode() != 0, "the start was not interrupted");
        Figures.note("data format 2: killed after migration " + count[0] + " of PostgreSQL, and started again");
    }

    /** Kills the upgrade when it has withdrawn the request that keeps a member running, so that nothing starts that member. */
    private static void interruptUpgrade(final ExchangeProcess exchange) {
        exchange.run(List.of("bash", "-c", """
            bash ./bourse cluster restart --all --data "$1" &
            wanted=("$1"/run/member-*.wanted)
            while ls "${wanted[@]}" > /dev/null; do sleep 0.01; done
            kill -KILL $!
            """, "-", exchange.data().toString())).ok();
    }

    /** Executes the commands in the refusal of the present release, which must have left the folder to the earlier one. */
    private static void followSteps(final ExchangeProcess exchange) {
        final CommandResult refusal = exchange.launch();
        assertRefused("has commands after its newest snapshot", refusal);
        final String steps = refusal.output().lines().filter(line -> line.matches("  (mkdir|target/).*"))
            .collect(Collectors.joining("\n"));
        final CommandResult result = exchange.run(List.of("bash", "-e", "-o", "pipefail", "-c", steps));
        assertEquals(0, result.exitCode(), () -> result.output() + LogTail.of(exchange.data().resolve("log/bourse.log"), 40));
    }

    private static void assertRefused(final String reason, final CommandResult result) {
        assertEquals(1, result.exitCode(), result.output());
        assertTrue(result.output().contains(reason), result.output());
    }

    private Path backUp(final ExchangeProcess exchange) {
        final String onceOrStore = release == Release.V0_4_0 ? "--once" : "--store=" + store(exchange);
        earlier(exchange, "cluster", "backup", onceOrStore, "--to", backup(exchange).toString());
        return backup(exchange);
    }

    private static void assertStoreRestores(final ExchangeProcess exchange) {
        final String said =
            present(exchange, "check", "backups", "--store", store(exchange), "--restore").ok().output();
        assertTrue(said.contains("restored and reconciled the backup"), said);
    }

    private static String store(final ExchangeProcess exchange) {
        return exchange.data().resolveSibling("store").toString();
    }

    private static Path backup(final ExchangeProcess exchange) {
        return exchange.data().resolveSibling("backup");
    }

    private static void copy(final ExchangeProcess from, final ExchangeProcess to) {
        Shell.run("cp", "-a", from.data().toString(), to.data().toString());
    }

    private void startEarlier(final ExchangeProcess exchange) {
        // The default profile of 0.4.0 spins on every core.
        final List<String> words = new ArrayList<>(List.of("cluster", "up", "--no-demo",
            release == Release.V0_4_0 ? "--profile=dev" : "--durability=process",
            "--http-port", Integer.toString(exchange.httpPort()),
            "--cluster-port-base", Integer.toString(exchange.clusterPortBase())));
        if (release == Release.V0_12_0) {
            // The members' stored arguments then have an option that this release lacks.
            words.add("--first-event-format=packed");
        }
        if (hasBackgroundSnapshots()) {
            words.add("--background-snapshots-from=0");
        }
        earlier(exchange, words.toArray(String[]::new));
        exchange.awaitReady();
    }

    private CommandResult earlier(final ExchangeProcess exchange, final String... words) {
        return run(release.tree().resolve("bourse").toString(), exchange, words).ok();
    }

    private static CommandResult present(final ExchangeProcess exchange, final String... words) {
        return run("./bourse", exchange, words);
    }

    private static CommandResult run(final String script, final ExchangeProcess exchange, final String... words) {
        final List<String> command = new ArrayList<>(List.of("bash", script));
        command.addAll(List.of(words));
        command.addAll(List.of("--data", exchange.data().toString()));
        return exchange.run(command);
    }
}
