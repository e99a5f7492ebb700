package io.bourse.gateway.business.bank;

import io.bourse.client.Asset;

import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The order in which entries lead from each balance in a column to the next. Banks list the entries of a day in either order.
 *
 * @param fault the first entry whose balance does not follow, or null
 */
record RunningBalances(List<Entry> entries, long closing, Entry fault) {
    /** @param shown the balances after some or all entries */
    static RunningBalances of(final List<Entry> entries, final Map<Entry, Long> shown, final Asset asset) {
        final RunningBalances forward = follow(entries, shown);
        if (forward.fault == null) {
            return forward;
        }
        final RunningBalances backward = follow(entries.reversed(), shown);
        if (backward.fault == null) {
            return backward;
        }
        throw Statement.fault(forward.fault.line(), "the bookings add up to " + asset.amountText(forward.closing) +
            ", but the balance is " + asset.amountText(shown.get(forward.fault)) + ": export the statement again without a " +
            "filter and in the bank's order, or leave the column out with --ignore");
    }

    private static RunningBalances follow(final List<Entry> entries, final Map<Entry, Long> shown) {
        final List<Entry> byDay = entries.stream().sorted(Comparator.comparing(Entry::day)).toList();
        boolean isKnown = false;
        long balance = 0;
        for (final Entry entry : byDay) {
            final long expected = balance + entry.amount();
            balance = shown.getOrDefault(entry, expected);
            if (isKnown && balance != expected) {
                return new RunningBalances(byDay, expected, entry);
            }
            isKnown |= shown.containsKey(entry);
        }
        return new RunningBalances(byDay, balance, null);
    }
}
