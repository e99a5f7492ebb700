package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.deploy.demo.DemoSetup;
import io.bourse.deploy.demo.TwoOperators;
import io.bourse.system.Attempt.Outcome;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One chaos run: starts a new exchange and traders, injects faults one after the other, and finally checks every invariant. */
final class ChaosCampaign {
    /** Parameters of a run. Without {@code anvil} it has no chain and no wallet. */
    record Plan(
        long seed, int faults, int minutes, List<FaultKind> kinds, String durability, int leaderTimeoutMs, Load load,
        Path folder, Map<String, Path> patches, String commit, boolean endsAtViolation, String anvil) {
    }

    /** Number and rate of the traders, and the number of orders to be acknowledged between faults. */
    record Load(
        int traders, int requestsPerSecond, int binaryTraders, int binaryRequestsPerSecond, int acknowledgedPerFault,
        boolean hasPerpetual) {
    }

    /** The leader since a point in time; empty if there was none. */
    record Leadership(long sinceNs, String leader) {
    }

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    /** Maximum recovery time for I14. On a slow machine it is twice the time of the start. */
    private static final Duration WELL_WITHIN = Duration.ofSeconds(60);
    private static final long SLOW_RECOVERY_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int FIRST_ACKNOWLEDGEMENTS = 100;

    private final Plan plan;
    private final Consumer<String> out;
    private final Random random;
    private final long startNs = System.nanoTime();
    private final Instant startedAt = Instant.now();
    private final ChaosExchange exchange;
    private final Progress progress = new Progress();
    private final List<ChaosTrader> traders = new ArrayList<>();
    private final List<Thread> traderThreads = new ArrayList<>();
    private final List<MarketWatch> watches = new ArrayList<>();
    private final List<FaultRecord> faults = new ArrayList<>();
    private final List<Leadership> leaderships = new CopyOnWriteArrayList<>();
    private final Set<String> violations = new LinkedHashSet<>();
    private final List<String> notes = new ArrayList<>();
    private ChaosFaults injector;
    private ChaosInvariants invariants;
    private ChaosChain chain;
    private Optional<ChaosFutures> futures = Optional.empty();
    private ChaosCustomers customers;
    private Thread customerThread;
    private volatile boolean isWatchingLeader = true;
    /** Start of the traders. */
    private long flowNs = startNs;
    private Duration wellWithin = WELL_WITHIN;
    private String lastAilment = "";

    ChaosCampaign(final Plan plan, final Consumer<String> out) {
        this.plan = plan;
        this.out = out;
        this.random = new Random(plan.seed());
        this.exchange = new ChaosExchange(plan.folder(), plan.durability(), plan.leaderTimeoutMs(), plan.patches(),
            plan.kinds().contains(FaultKind.POWER_LOSS));
    }

    /** Executes the run. It always produces a report and leaves no processes behind. */
    ChaosReport run() throws IOException {
        try {
            begin();
            try {
                injectAll();
            } finally {
                stopTraders();
            }
            end();
        } catch (final IOException | InterruptedException | RuntimeException | AssertionError ex) {
            violate("the run was aborted: " + ex + cause(ex));
            explainAbort();
        } finally {
            isWatchingLeader = false;
            watches.forEach(MarketWatch::stop);
            exchange.close();
            CloseHelper.closeAll(customers, chain);
        }
        final ChaosReport report = report();
        write(report);
        return report;
    }

    /** A wait often ends in vain because a process has refused to go on, and has said why in its log. */
    private void explainAbort() {
        if (Files.isDirectory(plan.folder().resolve("log"))) {
            unexpectedLogLines(plan.kinds().toArray(FaultKind[]::new)).forEach(this::violate);
        }
    }

    private void begin() throws IOException, InterruptedException {
        exchange.start();
        final Duration start = Duration.ofNanos(System.nanoTime() - startNs);
        wellWithin = start.multipliedBy(2).compareTo(WELL_WITHIN) > 0 ? start.multipliedBy(2) : WELL_WITHIN;
        notes.add("first start took " + start.toMillis() + " ms, " + wellWithin.toSeconds() + " s allowed after a fault");
        say("exchange serves, setting up " + plan.load().traders() + " traders and " + plan.load().binaryTraders() +
            " of the binary protocol");
        final DemoSetup setup = exchange.setUp();
        final RestClient operator = setup.client(DemoSetup.OPERATOR);
        final TwoOperators operators = new TwoOperators(operator, exchange.secondOperator());
        if (plan.load().hasPerpetual()) {
            futures = Optional.of(new ChaosFutures(setup, exchange.secondOperator(), plan.seed()));
        }
        if (plan.anvil() != null) {
            chain = new ChaosChain(plan.anvil(), plan.folder().resolve("log/anvil.log"), operators);
            chain.open(exchange);
        }
        injector = new ChaosFaults(exchange, random, plan.kinds());
        Thread.ofPlatform().daemon().name("leader-watch").start(this::watchLeader);
        flowNs = System.nanoTime();
        startTraders(operator);
        customers =
            new ChaosCustomers(ChaosExchange.GATEWAYS.stream().map(exchange::gatewayUrl).toList(), operators,
                exchange.custodian(), chain, plan.seed());
        customerThread = Thread.ofPlatform().daemon().name("customers").start(customers);
        for (final String gateway : ChaosExchange.GATEWAYS) {
            final MarketWatch watch = new MarketWatch(exchange.gatewayUrl(gateway));
            watches.add(watch);
            Thread.ofPlatform().daemon().name("watch-" + gateway).start(watch);
        }
        invariants = new ChaosInvariants(exchange, operator, traders, watches, notes);
        awaitAcknowledgements(FIRST_ACKNOWLEDGEMENTS);
        Await.until("readers of both gateways", PATIENCE, () -> watches.stream().allMatch(MarketWatch::isJoined));
        say("orders flow");
    }

    private void startTraders(final RestClient operator) {
        final Load load = plan.load();
        final List<RestClient> users = new ArrayList<>();
        for (int i = 0; i < load.traders() + load.binaryTraders(); i++) {
            users.add(DemoSetup.allowSelfTrades(RestClient.anonymous(exchange.gatewayUrl("g1")).newUser()));
        }
        final Map<String, Long> accounts = new HashMap<>();
        Await.until("the accounts of all traders in PostgreSQL", PATIENCE, () -> {
            accounts.putAll(exchange.database().accountsByUser());
            return users.stream().allMatch(user -> accounts.containsKey(user.userId()));
        });
        final int instrumentId = exchange.database().markets().keySet().stream().min(Integer::compare).orElseThrow();
        for (final RestClient user : users) {
            for (final Map.Entry<String, String> amount : Map.of("SOL", "50000", "USDC", "5000000").entrySet()) {
                operator.post("/api/v1/admin/users/" + user.userId() + "/deposit", Map.of("asset", amount.getKey(),
                    "quantity", amount.getValue(), "reference", "first " + amount.getKey() + " of " + user.userId())).ok();
            }
            final String name = "t" + traders.size();
            final long accountId = accounts.get(user.userId());
            final long seed = plan.seed() + traders.size();
            final List<String> addresses = new ArrayList<>(exchange.binaryAddresses());
            Collections.rotate(addresses, traders.size());
            traders.add(traders.size() < load.traders() ?
                new Trader(ChaosExchange.GATEWAYS.stream().map(gateway -> user.at(exchange.gatewayUrl(gateway))).toList(), name,
                    accountId, seed, Math.max(1, load.requestsPerSecond() / load.traders()), progress) :
                new BinaryTrader(user, addresses, accountId, instrumentId, seed,
                    Math.max(1, load.binaryRequestsPerSecond() / load.binaryTraders()), progress));
        }
        traders.forEach(trader ->
            traderThreads.add(Thread.ofPlatform().daemon().name("trader-" + traderThreads.size()).start(trader)));
    }

    private void injectAll() {
        final long deadlineNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(plan.minutes());
        final List<FaultKind> deck = new ArrayList<>();
        while (faults.size() < plan.faults() && !isDecided() && System.nanoTime() - deadlineNs < 0) {
            if (deck.isEmpty()) {
                deck.addAll(plan.kinds());
                Collections.shuffle(deck, random);
            }
            final FaultKind kind = deck.removeLast();
            awaitAcknowledgements(plan.load().acknowledgedPerFault());
            if (!injectOne(kind)) {
                return;
            }
        }
    }

    /** Injects one fault. Returns false if the exchange does not recover; the run then ends. */
    private boolean injectOne(final FaultKind kind) {
        final long beganNs = System.nanoTime();
        final ChaosFaults.Injected injected = injector.inject(kind);
        final long height = chain == null ? 0 : chain.height();
        if (injected.holdMs() > 0) {
            Await.pause(TimeUnit.MILLISECONDS.toNanos(injected.holdMs()));
        }
        final long healingNs = injected.holdMs() > 0 ? System.nanoTime() : beganNs;
        injected.healing().run();
        final FaultRecord.ColdStart coldStart = kind.isColdStart() ? awaitColdStart(kind, beganNs) : null;
        final long acknowledged = progress.acknowledgements();
        final String[] ailment = {""};
        final Duration patience = kind.needsReplay() ? wellWithin.plusNanos((beganNs - flowNs) / 2) : wellWithin;
        boolean isWell = true;
        try {
            Await.until("all roles to be healthy", patience, () -> {
                ailment[0] = "no answer";
                ailment[0] = ailment(height);
                noteAilment(ailment[0], healingNs);
                return isDecidedByLogs(kind) || ailment[0].isEmpty() && progress.acknowledgements() > acknowledged + 5;
            });
        } catch (final AssertionError late) {
            isWell = false;
        }
        final long wellNs = System.nanoTime();
        // The effects of healing may be delayed.
        Await.pause(TimeUnit.MILLISECONDS.toNanos(500L + random.nextInt(1000)));
        final long endNs = System.nanoTime();
        final boolean isUndone = injected.holdMs() > 0;
        final FaultRecord fault = new FaultRecord(faults.size() + 1, kind, injected.text(), beganNs, healingNs, wellNs,
            ms(progress.longestGapNs(beganNs, isUndone ? healingNs : endNs)),
            isUndone ? ms(progress.longestGapNs(healingNs, endNs)) : 0,
            ms(progress.lastServedAgainNs(beganNs, endNs, traders.size())), coldStart);
        faults.add(fault);
        say(String.format("%3d %-20s %-70s gap %6d ms%s, recovered after %6d ms%s", fault.number(), kind.text(), fault.text(),
            fault.gapMs(), isUndone ? String.format(", healing %6d ms", fault.healGapMs()) : "", fault.wellAfterMs(),
            coldStart == null ? "" : ", leader " + coldStart.leaderMs() + " ms after the last start, gateways " +
                coldStart.gatewaysMs() + " ms later"));
        if (!isWell) {
            violate("I14 not recovered " + patience.toSeconds() + " s after fault " + fault.number() + " " + kind.text() + " " +
                fault.text() + ": " + (ailment[0].isEmpty() ? "no orders are acknowledged" : ailment[0]));
            return false;
        }
        check(invariants::quick);
        check(customers::quick);
        check(injector::violations);
        return true;
    }

    /** Empty if all is well, and the wallet has worked since this block. */
    private String ailment(final long height) {
        final String ailment = exchange.ailment();
        return ailment.isEmpty() && chain != null ? chain.ailment(height) : ailment;
    }

    private boolean isDecided() {
        return plan.endsAtViolation() && !violations.isEmpty();
    }

    private boolean isDecidedByLogs(final FaultKind current) {
        if (plan.endsAtViolation() && violations.isEmpty()) {
            unexpectedLogLines(current).forEach(this::violate);
        }
        return isDecided();
    }

    private void check(final Supplier<List<String>> check) {
        if (!isDecided()) {
            check.get().forEach(this::violate);
        }
    }

    /** I15: the lines that neither the completed faults nor the current ones explain. */
    private List<String> unexpectedLogLines(final FaultKind... current) {
        final Set<FaultKind> kinds =
            Stream.concat(faults.stream().map(FaultRecord::kind), Stream.of(current)).collect(Collectors.toSet());
        return LogLines.unexpected(plan.folder().resolve("log"), kinds).stream().map(line -> "I15 " + line).toList();
    }

    /** Notes what a slow recovery is waiting for, for the report. */
    private void noteAilment(final String ailment, final long sinceNs) {
        final String kind = ailment.replaceAll("[0-9]{2,}", "N");
        if (!kind.equals(lastAilment) && System.nanoTime() - sinceNs > SLOW_RECOVERY_NS) {
            notes.add(String.format("fault %d, %.1f s after it was undone: %s", faults.size() + 1,
                (System.nanoTime() - sinceNs) / 1e9, ailment.isEmpty() ? "well" : ailment));
        }
        lastAilment = kind;
    }

    /** Returns null if the cold start does not complete. The subsequent checks report the cause. */
    private FaultRecord.ColdStart awaitColdStart(final FaultKind kind, final long beganNs) {
        try {
            Await.until("all members started again", wellWithin, () -> ChaosExchange.MEMBERS.stream().allMatch(
                member -> exchange.process(member).startedNs() - beganNs > 0));
            final long startedNs = ChaosExchange.MEMBERS.stream().mapToLong(
                member -> exchange.process(member).startedNs()).max().orElseThrow();
            Await.until("a leader", wellWithin, () -> exchange.leader().isPresent() || isDecidedByLogs(kind));
            if (isDecided()) {
                return null;
            }
            final long leaderNs = System.nanoTime();
            Await.until("all gateways", wellWithin, () -> ChaosExchange.GATEWAYS.stream().allMatch(exchange::isServing));
            return new FaultRecord.ColdStart(ms(leaderNs - startedNs), ms(System.nanoTime() - leaderNs));
        } catch (final AssertionError late) {
            return null;
        }
    }

    private void end() {
        say("traders have stopped; checking everything");
        exchange.network().heal();
        if (isDecided() || violations.stream().anyMatch(violation -> violation.startsWith("I14"))) {
            return;
        }
        Await.until("all roles to be healthy", PATIENCE, () -> exchange.ailment().isEmpty());
        check(invariants::quick);
        Await.until("the last answer to a customer", PATIENCE, () -> !customerThread.isAlive());
        check(() -> customers.atRest(injector.clockLead()));
        notes.add(customers.summary());
        futures.ifPresent(it -> check(() -> it.atRest(exchange.database(), notes)));
        final Observed observed = invariants.observe();
        check(() -> invariants.atRest(observed));
        check(() -> invariants.publicData(observed));
        check(customers::revokedKeys);
        if (isDecided()) {
            return;
        }
        final long position = invariants.snapshot();
        notes.add("snapshots of all members at log position " + position);
        watches.forEach(MarketWatch::stop);
        exchange.stop().forEach(late -> violate("I16 " + late + " did not stop within 20 s"));
        say("replaying the log through the engine and the oracle; after 300,000 orders this takes tens of minutes");
        invariants.ofMembersAtRest(futures.isEmpty()).forEach(this::violate);
        invariants.leaks().forEach(this::violate);
        unexpectedLogLines().forEach(this::violate);
    }

    private void stopTraders() {
        customers.stop();
        futures.ifPresent(ChaosFutures::stop);
        traders.forEach(isDecided() ? ChaosTrader::abandon : ChaosTrader::stop);
        for (final Thread thread : traderThreads) {
            try {
                thread.join(40_000);
                if (thread.isAlive()) {
                    violate("I14 " + thread.getName() + " receives no answer");
                }
            } catch (final InterruptedException ex) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void awaitAcknowledgements(final int more) {
        final long goal = progress.acknowledgements() + more;
        Await.until(goal + " acknowledged orders", PATIENCE, () -> progress.acknowledgements() >= goal);
    }

    private void watchLeader() {
        String last = "";
        while (isWatchingLeader) {
            final String leader = exchange.leader().orElse("");
            if (!leader.equals(last)) {
                last = leader;
                leaderships.add(new Leadership(System.nanoTime(), leader));
            }
            Await.pause(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    private ChaosReport report() {
        final List<Attempt> orders = attempts();
        final Map<Outcome, Long> counts = new HashMap<>();
        orders.forEach(order -> counts.merge(order.outcome(), 1L, Long::sum));
        final long acknowledged = counts.getOrDefault(Outcome.ACKNOWLEDGED, 0L);
        if (!isDecided() && faults.size() < plan.faults()) {
            violate("only " + faults.size() + " of " + plan.faults() + " faults were injected");
        }
        if (!isDecided() && acknowledged < (long) plan.load().acknowledgedPerFault() * plan.faults()) {
            violate("only " + acknowledged + " orders were acknowledged: too few for a valid run");
        }
        final long cancels = traders.stream().flatMap(trader -> trader.cancels.stream())
            .filter(cancel -> cancel.outcome() == Outcome.ACKNOWLEDGED).count();
        final long trades = watches.stream().mapToLong(watch -> watch.trades().size()).max().orElse(0);
        for (final ChaosProcess process : exchange.all()) {
            notes.add(process.name() + " was started " + process.startCount() + " times");
        }
        return new ChaosReport(plan.seed(), plan.commit(), plan.durability(), plan.leaderTimeoutMs(), startedAt.toString(),
            TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs), loadAverage(), List.copyOf(faults), orders.size(),
            acknowledged, counts.getOrDefault(Outcome.REJECTED, 0L), counts.getOrDefault(Outcome.UNKNOWN, 0L), cancels, trades,
            progress.latencyMs(0.5), progress.latencyMs(0.99), List.copyOf(violations), List.copyOf(notes));
    }

    private void write(final ChaosReport report) throws IOException {
        Files.writeString(plan.folder().resolve("report.json"), report.toJson().toPrettyString() + "\n");
        Files.writeString(plan.folder().resolve("timeline.html"),
            TimelinePage.of(report, progress, leaderships, flowNs));
        Files.write(plan.folder().resolve("history.jsonl"),
            attempts().stream().map(attempt -> ChaosHistory.json(attempt, startNs)).toList());
        if (!violations.isEmpty()) {
            keepMembers();
        }
    }

    /** Copies the disks of the members after a failed run. The originals disappear with their namespace. */
    private void keepMembers() {
        for (final String member : ChaosExchange.MEMBERS) {
            final Shell.Result copied = Shell.attempt("cp", "-r", "--sparse=always",
                exchange.memberFolder(member).toString(), plan.folder().resolve("kept-" + member).toString());
            if (copied.exitCode() != 0) {
                say("cannot keep " + member + ": " + copied.output());
            }
        }
    }

    List<String> shortestHistory(final String violation) {
        return ChaosHistory.of(violation, attempts(), faults, startNs);
    }

    private List<Attempt> attempts() {
        final List<Attempt> attempts = new ArrayList<>();
        traders.forEach(trader -> attempts.addAll(List.copyOf(trader.orders())));
        return attempts;
    }

    private void violate(final String violation) {
        if (violations.add(violation)) {
            say("VIOLATION " + violation);
        }
    }

    private void say(final String text) {
        out.accept(String.format("%7.1f s  %s", (System.nanoTime() - startNs) / 1e9, text));
    }

    private static long ms(final long ns) {
        return TimeUnit.NANOSECONDS.toMillis(ns);
    }

    private static String loadAverage() {
        try {
            return Files.readString(Path.of("/proc/loadavg")).trim();
        } catch (final IOException ex) {
            return "unknown";
        }
    }

    private static String cause(final Throwable thrown) {
        final StringBuilder text = new StringBuilder();
        for (final StackTraceElement element : thrown.getStackTrace()) {
            if (element.getClassName().startsWith("io.bourse")) {
                text.append(" at ").append(element);
            }
        }
        return Optional.ofNullable(thrown.getCause()).map(cause -> " because of " + cause).orElse("") + text;
    }
}
