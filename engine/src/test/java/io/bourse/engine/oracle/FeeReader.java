package io.bourse.engine.oracle;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks from events that an order's total fee in each asset is rate x amount, rounded up. */
final class FeeReader {
    private static final BigInteger MILLION = BigInteger.valueOf(1_000_000);

    private static final class Known {
        long account;
        boolean hasRebates;
        /** Fees less amount x rate, in millionths: in the base and in the quote asset. */
        final BigInteger[] surplus = {BigInteger.ZERO, BigInteger.ZERO};
    }

    private final Map<Long, Known> orders = new HashMap<>();
    private final Map<Long, Long> tiers = new HashMap<>();
    /** Maker and taker rate by instrument and tier. */
    private final Map<List<Long>, long[]> rates = new HashMap<>();

    void read(final EventLog log, final NaiveState state) {
        int i = 0;
        while (i < log.length()) {
            final EventKind kind = EventKind.VALUES[(int) log.at(i++)];
            switch (kind) {
                case INSTRUMENT -> {
                    for (long tier = 0; tier < NaiveInstrument.TIERS; tier++) {
                        rates.put(List.of(log.at(i), tier), new long[] {log.at(i + 13), log.at(i + 14)});
                    }
                }
                case FEE_RATES -> rates.put(List.of(log.at(i), log.at(i + 1)), new long[] {log.at(i + 2), log.at(i + 3)});
                case ACCOUNT_CHANGED -> tiers.put(log.at(i), log.at(i + 3));
                case ACCEPTED -> orders.computeIfAbsent(log.at(i), id -> new Known()).account = log.at(i + 1);
                case TRADE -> {
                    for (int role = 0; role < 2; role++) {
                        if (!state.ordersWithWaivedFees.contains(log.at(i + 2 + role))) {
                            pay(log, i, role, state.instrument(log.at(i)));
                        }
                    }
                    if (state.hasRulesOf9() && -log.at(i + 7) > log.at(i + 8)) {
                        throw new AssertionError("trade " + log.at(i + 1) + " pays out more than it takes in");
                    }
                }
                default -> { }
            }
            i += kind.fieldCount();
        }
    }

    /** Role 0 is the maker, 1 the taker. */
    private void pay(final EventLog log, final int i, final int role, final NaiveInstrument instrument) {
        final long orderId = log.at(i + 2 + role);
        final Known order = orders.get(orderId);
        final long ppm = rates.get(List.of(log.at(i), tiers.getOrDefault(order.account, 0L)))[role];
        final int asset = log.at(i + 17 + role) == instrument.base ? 0 : 1;
        final BigInteger amount = asset == 0 ? instrument.baseOf(log.at(i + 5)) : BigInteger.valueOf(log.at(i + 6));
        order.surplus[asset] = order.surplus[asset].add(BigInteger.valueOf(log.at(i + 7 + role)).multiply(MILLION))
            .subtract(amount.multiply(BigInteger.valueOf(ppm)));
        // An order pays more than its rate if the taker's fee does not fund a rebate.
        order.hasRebates |= ppm < 0;
        if (order.surplus[asset].signum() < 0 || !order.hasRebates && order.surplus[asset].compareTo(MILLION) >= 0) {
            throw new AssertionError("fees of order " + orderId + " differ from its rate by " + order.surplus[asset] + " ppm");
        }
    }
}
