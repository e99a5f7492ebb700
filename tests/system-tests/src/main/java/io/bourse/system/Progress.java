package io.bourse.system;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Times at which the orders of all traders were sent and acknowledged. */
final class Progress {
    private final List<Order> orders = new ArrayList<>();

    private record Order(long accountId, long sentNs, long answeredNs) {
    }

    synchronized void onAcknowledged(final long accountId, final long sentNs, final long answeredNs) {
        orders.add(new Order(accountId, sentNs, answeredNs));
    }

    synchronized long acknowledgements() {
        return orders.size();
    }

    /** Time of the first acknowledgement of an order sent after a moment; the moment itself if there is none yet. */
    synchronized long firstResponseToOneSentAfter(final long momentNs) {
        return responsesNs(it -> it.sentNs > momentNs).min().orElse(momentNs);
    }

    /** Time from {@code fromNs} until every trader had an order acknowledged again; 0 if one had none until {@code toNs}. */
    synchronized long lastServedAgainNs(final long fromNs, final long toNs, final int traders) {
        final Map<Long, Long> first = orders.stream().filter(it -> it.answeredNs > fromNs && it.answeredNs <= toNs)
            .collect(Collectors.toMap(Order::accountId, it -> it.answeredNs - fromNs, Math::min));
        return first.size() < traders ? 0 : Collections.max(first.values());
    }

    /** Longest time without an acknowledgement that overlaps the interval. */
    synchronized long longestGapNs(final long fromNs, final long toNs) {
        long previous = responsesNs(it -> it.answeredNs < fromNs).max().orElse(fromNs);
        long longest = 0;
        for (final long answeredNs : responsesNs(it -> it.answeredNs >= fromNs && it.answeredNs <= toNs).sorted().toArray()) {
            longest = Math.max(longest, answeredNs - previous);
            previous = answeredNs;
        }
        return Math.max(longest, toNs - previous);
    }

    /** Number of acknowledgements in each second after the start. */
    synchronized int[] perSecond(final long startNs, final int seconds) {
        final int[] counts = new int[seconds];
        responsesNs(it -> it.answeredNs >= startNs).map(ns -> TimeUnit.NANOSECONDS.toSeconds(ns - startNs))
            .filter(second -> second < seconds).forEach(second -> counts[(int) second]++);
        return counts;
    }

    /** Quantile of the time from sending to acknowledgement, in ms. */
    synchronized double latencyMs(final double quantile) {
        final long[] all = orders.stream().mapToLong(it -> it.answeredNs - it.sentNs).sorted().toArray();
        return all.length == 0 ? 0 : all[Math.min(all.length - 1, (int) (quantile * all.length))] / 1e6;
    }

    private LongStream responsesNs(final Predicate<Order> condition) {
        return orders.stream().filter(condition).mapToLong(Order::answeredNs);
    }
}
