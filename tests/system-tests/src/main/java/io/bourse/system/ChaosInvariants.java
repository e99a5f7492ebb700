package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.deploy.metrics.MemberCounters;
import io.bourse.node.ClusterNode;
import io.bourse.node.MemberOptions;
import io.bourse.node.recording.ClusterAudit;
import io.bourse.node.recording.OracleAudit;
import io.bourse.system.Attempt.Outcome;
import io.bourse.system.Observed.StoredTrade;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks the invariants of docs/contribute/fault-injection.md that are visible from outside: inexpensive ones after every fault,
 * all at the end.
 */
final class ChaosInvariants {
    private static final String MARKET = "SOL_USDC";
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    /** Snapshot writers run at a low priority, and get little time while another test runs beside the campaign. */
    private static final Duration SNAPSHOT_PATIENCE = Duration.ofMinutes(3);
    private static final long AUDIT_INTERVAL = Long.parseLong(MemberOptions.AUDIT_INTERVAL);

    private final ChaosExchange exchange;
    private final RestClient operator;
    private final List<ChaosTrader> traders;
    private final List<MarketWatch> watches;
    private final List<String> notes;
    private long newestEventSequence;
    private long newestLogPosition;

    ChaosInvariants(
        final ChaosExchange exchange, final RestClient operator, final List<ChaosTrader> traders, final List<MarketWatch> watches,
        final List<String> notes) {
        this.exchange = exchange;
        this.operator = operator;
        this.traders = traders;
        this.watches = watches;
        this.notes = notes;
    }

    /**
     * Checks that can run while orders flow: conservation of every asset, sequences, and the observations of readers and
     * traders.
     */
    List<String> quick() {
        final List<String> violations = new ArrayList<>();
        traders.forEach(trader -> violations.addAll(trader.complaints));
        watches.forEach(watch -> violations.addAll(watch.violations()));
        final JsonNode state = answered("/api/v1/admin/state");
        if (state.path("event_sequence").asLong() < newestEventSequence ||
            state.path("log_position").asLong() < newestLogPosition) {
            violations.add("I13 sequences went backwards: event " + newestEventSequence + " position " + newestLogPosition +
                ", then " + state);
        }
        newestEventSequence = state.path("event_sequence").asLong();
        newestLogPosition = state.path("log_position").asLong();
        for (final String asset : List.of("SOL", "USDC")) {
            final JsonNode totals = answered("/api/v1/admin/totals?asset=" + asset);
            final BigDecimal held = number(totals, "accounts_total").add(number(totals, "fees_collected"));
            final BigDecimal paid = number(totals, "deposits_total").subtract(number(totals, "withdrawals_total"));
            if (held.compareTo(paid) != 0) {
                violations.add("I3 asset " + asset + " does not add up: " + totals);
            }
        }
        return violations;
    }

    /** Reads the data of all traders. The exchange must have no pending requests and faults. */
    Observed observe() {
        return new ExchangeObserver(operator, exchange.database()).observe(traders.stream().map(trader -> trader.user).toList());
    }

    /** Compares the responses that the traders got with the engine and with PostgreSQL. */
    List<String> atRest(final Observed observed) {
        final List<String> violations = new ArrayList<>();
        final List<Attempt> orders = traders.stream().flatMap(trader -> trader.orders().stream()).toList();
        final List<Attempt> cancels = traders.stream().flatMap(trader -> trader.cancels.stream()).toList();
        violations.addAll(ExchangeChecker.violations(observed, orders, cancels));
        traders.forEach(trader -> violations.addAll(trader.differences(observed.trades())));
        violations.addAll(disorder(orders));
        return violations;
    }

    /** I11: if an order was answered before another one was sent, it must have the lower order id. */
    static List<String> disorder(final List<Attempt> orders) {
        final List<Attempt> bySent = orders.stream().filter(order -> order.outcome() == Outcome.ACKNOWLEDGED)
            .sorted(Comparator.comparingLong(Attempt::sentNs)).toList();
        final List<Attempt> byAnswered = bySent.stream().sorted(Comparator.comparingLong(Attempt::answeredNs)).toList();
        final List<String> violations = new ArrayList<>();
        Attempt highest = null;
        int answered = 0;
        for (final Attempt order : bySent) {
            while (answered < byAnswered.size() && byAnswered.get(answered).answeredNs() < order.sentNs()) {
                final Attempt earlier = byAnswered.get(answered++);
                highest = highest == null || earlier.orderId() > highest.orderId() ? earlier : highest;
            }
            if (highest != null && highest.orderId() > order.orderId()) {
                violations.add("I11 " + highest + " was answered before " + order + " was sent, but has a higher id");
            }
        }
        return violations;
    }

    /** I9, I10: checks the depth at every gateway, the books of the readers, the published trades and the bars. */
    List<String> publicData(final Observed observed) {
        final List<String> violations = new ArrayList<>();
        final Map<String, Long> expected = new HashMap<>();
        observed.orders().stream().filter(order -> order.isOpen() && order.instrumentId() == market(observed)).forEach(order ->
            expected.merge((order.isBuy() ? "bid " : "ask ") + order.priceTicks(), order.quantityLots() - order.executedLots(),
                Long::sum));
        final Map<Long, String> stored = new HashMap<>();
        for (final StoredTrade trade : observed.trades()) {
            if (trade.instrumentId() == market(observed)) {
                stored.put(trade.tradeId(), Scaled.text(trade.priceTicks(), 2) + " x " + Scaled.text(trade.quantityLots(), 3));
            }
        }
        for (int i = 0; i < watches.size(); i++) {
            final MarketWatch watch = watches.get(i);
            final RestClient reader = RestClient.anonymous(exchange.gatewayUrl(ChaosExchange.GATEWAYS.get(i)));
            violations.addAll(awaitAgreement(expected, watch, reader));
            watch.trades().forEach((tradeId, told) -> {
                if (!sameTrade(told, stored.get(tradeId))) {
                    violations.add("I8 trade " + tradeId + " was reported as " + told + ", stored as " + stored.get(tradeId));
                }
            });
            violations.addAll(watch.violations());
            notes.add(watch.summary());
        }
        violations.addAll(bars(observed));
        return violations;
    }

    private static List<String> awaitAgreement(
        final Map<String, Long> expected, final MarketWatch watch, final RestClient reader) {
        final List<String> differences = new ArrayList<>();
        try {
            Await.until("depth, kept book and open orders to agree", PATIENCE, () -> {
                differences.clear();
                final JsonNode depth = reader.get("/api/v1/depth?symbol=" + MARKET + "&limit=1000").ok().json();
                final Map<String, Long> shown = new HashMap<>();
                depth.path("bids").forEach(level -> shown.put(
                    "bid " + Scaled.units(level.get(0).asString(), 2), Scaled.units(level.get(1).asString(), 3)));
                depth.path("asks").forEach(level -> shown.put(
                    "ask " + Scaled.units(level.get(0).asString(), 2), Scaled.units(level.get(1).asString(), 3)));
                if (!shown.equals(expected)) {
                    differences.add("I9 depth is " + shown + ", open orders sum to " + expected);
                }
                if (!watch.isJoined()) {
                    differences.add("I9 the WebSocket reader is not connected");
                } else {
                    watch.book().differences(depth).forEach(difference -> differences.add("I9 " + difference));
                }
                return differences.isEmpty();
            });
        } catch (final AssertionError late) {
            return differences.isEmpty() ? List.of("I9 " + late.getMessage()) : differences;
        }
        return List.of();
    }

    /** Compares the total volume of all bars with the sum of the trades. */
    private List<String> bars(final Observed observed) {
        final BigDecimal traded = BigDecimal.valueOf(observed.trades().stream()
            .filter(trade -> trade.instrumentId() == market(observed)).mapToLong(StoredTrade::quantityLots).sum(), 3);
        final BigDecimal[] shown = {BigDecimal.ZERO};
        try {
            Await.until("the bars to hold every trade", PATIENCE, () -> {
                BigDecimal sum = BigDecimal.ZERO;
                // Use monthly bars: if a clock was set forward, there are trades in future minutes.
                for (final JsonNode bar : RestClient.anonymous(exchange.gatewayUrl("g1"))
                    .get("/api/v1/klines?symbol=" + MARKET + "&interval=1M&startTime=0").ok().json()) {
                    sum = sum.add(new BigDecimal(bar.path("volume").asString("0")));
                }
                shown[0] = sum;
                return sum.compareTo(traded) == 0;
            });
        } catch (final AssertionError late) {
            return List.of("I10 bars hold a volume of " + shown[0] + ", the trades sum to " + traded);
        }
        return List.of();
    }

    /** Takes a snapshot on every member at the same log position. Returns this position. */
    long snapshot() {
        final long before = ChaosExchange.MEMBERS.stream().flatMap(member -> exchange.counters(member).stream())
            .mapToLong(MemberCounters::commitPosition).max().orElse(0);
        Await.until("a snapshot of all members", PATIENCE, () -> {
            final String leader = exchange.leader().orElseThrow();
            return ClusterNode.snapshot(exchange.memberFolder(leader));
        });
        return Await.value("the same newest snapshot at all members", SNAPSHOT_PATIENCE, () -> {
            final List<Long> positions =
                ChaosExchange.MEMBERS.stream().map(member -> exchange.snapshots(member).completePosition()).distinct().toList();
            return positions.size() == 1 && positions.getFirst() > before ? positions.getFirst() : null;
        });
    }

    /**
     * After a graceful stop, checks that all members have recorded identical data and that replaying their log reproduces
     * it, with the engine (I2) and with the oracle (I7).
     */
    List<String> ofMembersAtRest(final boolean isSpotOnly) {
        final List<Path> folders = ChaosExchange.MEMBERS.stream().map(exchange::memberFolder).toList();
        final List<String> violations = new ArrayList<>();
        ClusterAudit.run(folders, AUDIT_INTERVAL, false, notes::add).forEach(each -> violations.add("I2 " + each));
        if (isSpotOnly) {
            OracleAudit.run(folders, AUDIT_INTERVAL, notes::add).forEach(each -> violations.add("I7 " + each));
        }
        return violations;
    }

    /** I16: checks that the exchange has left nothing behind. */
    List<String> leaks() {
        final List<String> violations = new ArrayList<>();
        for (final ChaosProcess process : exchange.all()) {
            if (process.isAlive()) {
                violations.add("I16 " + process.name() + " lives on");
            }
        }
        final long self = ProcessHandle.current().pid();
        ProcessHandle.allProcesses().filter(process -> process.pid() != self && process.pid() != 1)
            .filter(process -> process.info().command()
                .filter(command -> command.matches(".*(java|postgres|redis-.*|valkey-.*)")).isPresent())
            .forEach(process -> violations.add("I16 process left: " + process.pid() + " " + process.info().commandLine()));
        try (Stream<Path> left = Files.list(Path.of("/dev/shm"))) {
            final List<String> names = left.map(path -> path.getFileName().toString()).sorted().toList();
            names.stream().filter(name -> name.startsWith("chaos-"))
                .forEach(name -> violations.add("I16 left after an orderly shutdown of a member: /dev/shm/" + name));
            notes.add("left in shared memory by killed processes: " +
                names.stream().filter(name -> name.startsWith("bourse-aeron-")).count() + " folders");
        } catch (final IOException ex) {
            violations.add("I16 /dev/shm: " + ex);
        }
        return violations;
    }

    private JsonNode answered(final String path) {
        return Await.value("an answer to " + path, PATIENCE, () -> operator.get(path).ok().json());
    }

    private static boolean sameTrade(final String told, final String stored) {
        if (stored == null) {
            return false;
        }
        final String[] one = told.split(" x ");
        final String[] other = stored.split(" x ");
        return new BigDecimal(one[0]).compareTo(new BigDecimal(other[0])) == 0 &&
            new BigDecimal(one[1]).compareTo(new BigDecimal(other[1])) == 0;
    }

    /** Id of SOL_USDC, which the demonstration creates first. */
    private static int market(final Observed observed) {
        return observed.markets().keySet().stream().min(Integer::compare).orElseThrow();
    }

    private static BigDecimal number(final JsonNode row, final String field) {
        return new BigDecimal(row.path(field).asString());
    }
}
