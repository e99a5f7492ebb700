package io.bourse.gateway.trading.reports;

import io.bourse.client.cluster.ClusterRequests.OrderPage;
import io.bourse.schema.Side;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Follows the open orders of one account through its reports. It completes the reports whose events have no description, and
 * keeps what no description has, such as the time of a trigger. It is not thread-safe.
 *
 * <p>Only the end of its command shows that an order by amount is filled. The tracker therefore holds the newest match of such an
 * order, and the reports behind it, until it knows.
 */
public final class OrderTracker {
    /** The capacity that drops nothing. The engine's limit of open orders per account then bounds the memory. */
    public static final int ALL_OPEN = Integer.MAX_VALUE;

    private record BookSide(int instrumentId, Side side) {
    }

    private final Map<BookSide, Long> tickLots = new HashMap<>();
    private final SequencedMap<Long, OrderState> open = new LinkedHashMap<>();

    /** They have one time, so the size of a log entry bounds them. The first one is a match of the order by amount. */
    private final List<Report> held = new ArrayList<>();
    private final int capacity;
    private final Consumer<Report> listener;

    /** Creates a tracker that drops its oldest orders beyond a capacity. */
    public OrderTracker(final int capacity, final Consumer<Report> listener) {
        this.capacity = capacity;
        this.listener = listener;
    }

    /** Takes the next report as it was parsed. An unknown order keeps the state that the report implies. */
    public void onReport(final Report report) {
        if (isHolding()) {
            decideBy(report);
        }
        final Report complete = report instanceof final OrderReport parsed ? apply(parsed) : report;
        if (isHolding() || isMatchByAmount(complete)) {
            held.add(complete);
        } else {
            listener.accept(complete);
        }
    }

    /** Adds an order that was entered earlier, unless its state before a report is known. Returns whether it was added. */
    public boolean add(final OrderState order, final long report) {
        if (knows(order.orderId(), report)) {
            return false;
        }
        remove(order.orderId());
        put(order);
        return true;
    }

    /** Adds the orders of a response of the engine that it does not know yet. */
    public void add(final OrderPage page) {
        page.orders().forEach(order -> add(OrderState.of(order, page.reportNumber()), Long.MAX_VALUE));
    }

    /** Whether it has an order exactly as that was before one of its reports. */
    public boolean knows(final long orderId, final long report) {
        return order(orderId).filter(order -> order.precedes(report)).isPresent();
    }

    /** The newest known state of an open order. */
    public Optional<OrderState> order(final long orderId) {
        return Optional.ofNullable(open.get(orderId));
    }

    /** The open orders, in the sequence in which they were added. */
    public Stream<OrderState> orders() {
        return open.values().stream();
    }

    /** The sum of limit times open quantity over the working orders of one side that can enlarge a position. */
    public long tickLots(final int instrumentId, final Side side) {
        return tickLots.getOrDefault(new BookSide(instrumentId, side), 0L);
    }

    /** Whether reports wait for the end of their command. */
    public boolean isHolding() {
        return !held.isEmpty();
    }

    /** The number of the first report that waits; {@link Long#MAX_VALUE} for none. */
    public long firstHeld() {
        return isHolding() ? held.getFirst().stamp().number() : Long.MAX_VALUE;
    }

    /** Forgets the reports that wait, because they will be read again. */
    public void dropHeld() {
        held.clear();
    }

    /** The newest command has no more reports. An order by amount that it has not closed is filled. */
    public void onCommandEnd() {
        if (!isHolding()) {
            return;
        }
        final OrderState last = open.get(undecided().orderId());
        remove(undecided().orderId());
        held.replaceAll(report -> isMatchByAmount(report) ? ofFilledOrder((OrderReport) report, last) : report);
        release();
    }

    private static OrderReport ofFilledOrder(final OrderReport match, final OrderState last) {
        return new OrderReport(match.stamp(), match.change(), match.before(),
            match.order() == last ? last.filled() : match.order(), match.change() instanceof OrderChange.Fill);
    }

    private void decideBy(final Report next) {
        if (next instanceof final OrderReport it && it.order().orderId() == undecided().orderId()) {
            // After a prevented match, the fill before it can still be the last one.
            if (!(it.change() instanceof OrderChange.Prevented)) {
                release();
            }
        } else if (followsCommand(next)) {
            onCommandEnd();
        }
    }

    /** Replayed reports have no CommandEnd, and the commands of one log entry share their time. */
    private boolean followsCommand(final Report next) {
        return switch (next) {
            case Report.CommandEnd _, Report.RequestDone _ -> true;
            case OrderReport it when it.order().isByAmount() -> true;
            default -> next.stamp().timeNs() != held.getFirst().stamp().timeNs();
        };
    }

    private OrderState undecided() {
        return ((OrderReport) held.getFirst()).order();
    }

    private void release() {
        final List<Report> reports = List.copyOf(held);
        held.clear();
        reports.forEach(listener);
    }

    private OrderReport apply(final OrderReport parsed) {
        final OrderState known = open.get(parsed.order().orderId());
        final OrderReport report = tellsMore(known, parsed) ? OrderReport.of(parsed.stamp(), parsed.change(), known) : parsed;
        if (report.order().hasEnded()) {
            remove(report.order().orderId());
        } else {
            put(report.order());
        }
        return report;
    }

    private static boolean tellsMore(final OrderState known, final OrderReport parsed) {
        if (known == null || parsed.change() instanceof OrderChange.Accepted) {
            return false;
        }
        if (parsed.isExact()) {
            return known.precedes(parsed.stamp().number()) && !movesTrigger(known, parsed);
        }
        // The report of an end has the executed quantity, which earlier reports cannot imply.
        return !known.isImplied() || !(parsed.change() instanceof OrderChange.Closed);
    }

    private static boolean movesTrigger(final OrderState known, final OrderReport parsed) {
        return parsed.change() instanceof OrderChange.Amended && known.terms().trailingDeltaBasisPoints() == 0 &&
            known.terms().stopPriceTicks() != parsed.order().terms().stopPriceTicks();
    }

    private void put(final OrderState order) {
        final OrderState earlier = open.put(order.orderId(), order);
        count(earlier, -1);
        count(order, 1);
        if (open.size() > capacity) {
            remove(open.firstEntry().getKey());
        }
    }

    private void remove(final long orderId) {
        final OrderState removed = open.remove(orderId);
        count(removed, -1);
    }

    private void count(final OrderState order, final int sign) {
        if (order != null && order.isWorking() && !order.onlyReduces()) {
            tickLots.merge(
                new BookSide(order.instrumentId(), order.side()), sign * order.priceTicks() * order.remainingLots(), Long::sum);
        }
    }

    private static boolean isMatchByAmount(final Report report) {
        return report instanceof final OrderReport it && it.order().isByAmount() &&
            (it.change() instanceof OrderChange.Fill || it.change() instanceof OrderChange.Prevented);
    }
}
