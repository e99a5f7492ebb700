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

    /** A report, with the state of its order after it, and the virtual time at which it came into being. */
    public record Report(Facts facts, long sinceNs) {
    }

    /** The holding of an asset. */
    public record Balance(long available, long locked) {
    }

    /** The number of the newest report. */
    public long newestReport() {
        return reports.size();
    }

    /** The report with a number from 1 to {@link #newestReport}. */
    public Report report(final long number) {
        return reports.get((int) number - 1);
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
