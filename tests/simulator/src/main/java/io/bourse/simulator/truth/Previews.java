package io.bourse.simulator.truth;

import io.bourse.schema.BalanceCause;
import io.bourse.schema.BalanceChangedDecoder;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.OrderType;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares the preview of a spot order with what the order that followed it has locked and paid. */
public final class Previews {
    /** By order id. */
    private final Map<Long, Long> firstLocks = new HashMap<>();
    /** By order id, the number of updates that its book had before it. */
    private final Map<Long, Integer> metBooks = new HashMap<>();
    private final Truth truth;

    /** The state of an account and a book before a preview was asked for. */
    public record Moment(TrueAccount account, int reportCount, int bookUpdateCount) {
    }

    /** The response, in lots and minor units. */
    public record Told(long lotsMax, long cost, long fee) {
    }

    Previews(final Truth truth) {
        this.truth = truth;
    }

    /** The present moment. */
    public Moment now(final long accountId, final int instrumentId) {
        final TrueAccount account = truth.account(accountId);
        return new Moment(account, account.reports.size(), truth.bookUpdateCount(instrumentId));
    }

    /** Says in what an order that was entered differs from its preview. The text continues a sentence about the client. */
    public Optional<String> difference(final Moment asked, final Told told, final TrueOrder order) {
        final Facts entered = order.first().facts();
        final long orderId = entered.number(Fact.ORDER_ID);
        final boolean hasOpenCost = entered.isBuy() && entered.number(Fact.PRICE) == 0 && entered.number(Fact.QUOTE_AMOUNT) == 0;
        if (!hasOpenCost) {
            return unless(told.cost == firstLocks.get(orderId), told, "has locked " + firstLocks.get(orderId));
        }
        final List<Facts> since = asked.account.reports.stream().skip(asked.reportCount).map(TrueAccount.Report::facts).toList();
        final boolean isUndisturbed = asked.bookUpdateCount == metBooks.get(orderId) && since.stream()
            .allMatch(it -> it.number(Fact.ORDER_ID) == orderId && it.get(Fact.REPORT) != ReportKind.PREVENTED);
        if (!isUndisturbed || !entered.get(Fact.TYPE).toString().equals(OrderType.MARKET.name()) ||
            told.lotsMax < entered.number(Fact.QUANTITY)) {
            return Optional.empty();
        }
        // What icebergs hide can only make it cheaper.
        final long paid = order.now().number(Fact.EXECUTED_QUOTE);
        final long fee = since.stream().mapToLong(it -> it.number(Fact.FEE)).sum();
        return unless(order.now().get(Fact.STATUS) == OrderStatus.FILLED && paid <= told.cost && fee == told.fee, told,
            "is " + order.now().get(Fact.STATUS) + " for " + paid + " and a fee of " + fee + ", although nothing came between");
    }

    void onAccepted(final long orderId, final int instrumentId) {
        metBooks.put(orderId, truth.bookUpdateCount(instrumentId));
    }

    void onBalance(final BalanceChangedDecoder event) {
        if (event.cause() == BalanceCause.ORDER_LOCKED) {
            firstLocks.putIfAbsent(event.referenceId(), event.lockedDelta());
        }
    }

    private static Optional<String> unless(final boolean isAsTold, final Told told, final String outcome) {
        return isAsTold ? Optional.empty() : Optional.of("has got the preview " + told + " for an order that " + outcome);
    }
}
