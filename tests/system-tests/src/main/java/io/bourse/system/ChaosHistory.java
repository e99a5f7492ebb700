package io.bourse.system;

import io.bourse.client.rest.RestClient;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The operations of the traders and their outcomes, in the format of Jepsen histories and as readable lines. */
final class ChaosHistory {
    private static final int ORDERS_MAX = 40;
    private static final Pattern CLIENT_ORDER_ID = Pattern.compile("\\bt\\d+-\\d+\\b|(?<=clientOrderId=)\\d+\\b");
    private static final Pattern ORDER_ID = Pattern.compile("orderId=(\\d+)");

    private ChaosHistory() {
    }

    /** Formats an operation as a JSON object. */
    static String json(final Attempt attempt, final long startNs) {
        return RestClient.JSON.createObjectNode().put("process", attempt.accountId())
            .put("type", switch (attempt.outcome()) {
                case ACKNOWLEDGED -> "ok";
                case REJECTED -> "fail";
                case UNKNOWN -> "info";
            })
            .put("f", attempt.isBuy() ? "buy" : "sell")
            .put("value", attempt.clientOrderId()).put("price", attempt.priceTicks()).put("quantity", attempt.quantityLots())
            .put("order_id", attempt.orderId()).put("sent", attempt.sentNs() - startNs)
            .put("time", attempt.answeredNs() - startNs).toString();
    }

    /** History of the orders that a violation mentions, with the faults during that time. */
    static List<String> of(
        final String violation, final List<Attempt> attempts, final List<FaultRecord> faults, final long startNs) {
        final Set<String> ids = new HashSet<>(CLIENT_ORDER_ID.matcher(violation).results().map(MatchResult::group).toList());
        final List<Long> numbers = ORDER_ID.matcher(violation).results().map(it -> Long.valueOf(it.group(1))).toList();
        attempts.stream().filter(it -> numbers.contains(it.orderId())).forEach(it -> ids.add(it.clientOrderId()));
        return lines(attempts.stream().filter(it -> ids.contains(it.clientOrderId())).limit(ORDERS_MAX).toList(), faults,
            startNs);
    }

    /** Lists attempts and the faults during them, in chronological order. */
    private static List<String> lines(final List<Attempt> attempts, final List<FaultRecord> faults, final long startNs) {
        record Line(long atNs, String text) {
        }

        final List<Line> lines = new ArrayList<>();
        for (final Attempt attempt : attempts) {
            lines.add(new Line(attempt.sentNs(), "sent     " + attempt.clientOrderId() + " by account " + attempt.accountId()));
            lines.add(new Line(attempt.answeredNs(), "answered " + attempt.clientOrderId() + " " + attempt.outcome() + " " +
                attempt.response()));
            faults.stream().filter(fault -> fault.beganNs() < attempt.answeredNs() && fault.wellNs() > attempt.sentNs())
                .forEach(fault -> lines.add(new Line(fault.beganNs(), "fault    " + fault.number() + " " + fault.kind().text() +
                    " " + fault.text())));
        }
        return lines.stream().distinct().sorted(Comparator.comparingLong(Line::atNs))
            .map(line -> String.format("%10.3f s  %s", (line.atNs() - startNs) / 1e9, line.text())).toList();
    }
}
