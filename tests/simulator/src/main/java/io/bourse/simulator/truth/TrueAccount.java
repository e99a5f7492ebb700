package io.bourse.simulator.truth;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The orders, balances and numbered reports of an account. */
public final class TrueAccount {
    final List<Report> reports = new ArrayList<>();
    final Map<Long, TrueOrder> openOrders = new TreeMap<>();
    /** The orders by every client order id that they have had. */
    final Map<String, TrueOrder> named = new HashMap<>();
    final Map<Integer, Balance> balances = new TreeMap<>();
    /** The virtual times at which cancel on disconnect has closed an order. */
    final List<Long> disconnects = new ArrayList<>();
    Position position = new Position(0, 0, 0, 0);
    long transferred;

    /** A report, with the state of its order after it, and the virtual time at which it came into being. */
    public record Report(Facts facts, long sinceNs) {
    }

    /** The holding of an asset. */
    public record Balance(long available, long locked) {
    }

    /** The position in the perpetual, and the money of the futures wallet and of an isolated position. */
    public record Position(long lots, long cost, long wallet, long isolated) {
        /** Both kinds of money. */
        public long money() {
            return wallet + isolated;
        }
    }

    /** The present position. */
    public Position position() {
        return position;
    }

    /** What its client has transferred to the futures wallet, less what it has taken back. */
    public long transferred() {
        return transferred;
    }

    /** The number of the newest report. */
    public long newestReport() {
        return reports.size();
    }

    /** The report with a number from 1 to {@link #newestReport}. */
    public Report report(final long number) {
        return reports.get((int) number - 1);
    }

    /** The event that has entered its newest order; 0 for none. */
    public long newestEntry() {
        return reports.reversed().stream().map(Report::facts).filter(facts -> facts.get(Fact.REPORT) == ReportKind.ACCEPTED)
            .mapToLong(facts -> facts.number(Fact.EVENT_SEQUENCE)).findFirst().orElse(0);
    }

    /** The open orders by id. */
    public Map<Long, TrueOrder> openOrders() {
        return Collections.unmodifiableMap(openOrders);
    }

    /** The order that has or had a client order id. */
    public Optional<TrueOrder> named(final String clientOrderId) {
        return Optional.ofNullable(named.get(clientOrderId));
    }

    /** The balances by asset id. */
    public Map<Integer, Balance> balances() {
        return Collections.unmodifiableMap(balances);
    }
}
