package io.bourse.simulator.truth;

import io.bourse.schema.OrderStatus;
import io.bourse.simulator.host.Trace;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/** Checks what one client is told, at the moment at which it is told. The client itself never reads the truth. */
public final class Witness {
    /** How late a report may be while it is {@link Calm}. It is less than any timeout of a store. */
    private static final long REPORT_DELAY_NS_MAX = TimeUnit.MILLISECONDS.toNanos(900);
    /** The reports that every protocol sends. */
    private static final Set<ReportKind> ALWAYS_SENT = EnumSet.of(ReportKind.ACCEPTED, ReportKind.FILL, ReportKind.CLOSED);
    /** The clients have valid keys and enough money, and send only well-formed requests for markets that exist. */
    private static final Pattern NEVER_TRUE =
        Pattern.compile("UNKNOWN_(INSTRUMENT|SYMBOL|ASSET|ACCOUNT|FIELD|SESSION)|INTERNAL|" +
        "NOT_AUTHENTICATED|MALFORMED|INSUFFICIENT_BALANCE|MISSING_FIELD|UNEXPECTED_FIELD|NUMBER_TOO_LOW|REPORTS_GONE");

    private final Truth truth;
    private final TrueAccount account;
    private final Calm calm;
    private final Trace trace;
    private final String client;
    private final long accountId;
    private long newestReport;
    private long filledLots;

    /** Creates the witness of a client of an account. */
    public Witness(final Truth truth, final Calm calm, final Trace trace, final String client, final long accountId) {
        this.truth = truth;
        this.account = truth.account(accountId);
        this.calm = calm;
        this.trace = trace;
        this.client = client;
        this.accountId = accountId;
    }

    /** Says that all requests of the account will be recorded, so that the engine may execute no others. */
    public void watchRequests() {
        truth.attempts().watch(accountId);
    }

    /** Records a request before it is sent, see {@link Attempts#add}. */
    public Attempts.Attempt attempt(final Attempts.Effect effect, final Facts order, final Facts terms, final long deadlineMs) {
        final long knownReport = newestReport;
        return truth.attempts().add(effect, subject(order), terms, deadlineMs, () -> preventedAfter(knownReport, order));
    }

    private long preventedAfter(final long number, final Facts order) {
        return LongStream.rangeClosed(number + 1, account.newestReport()).mapToObj(each -> account.report(each).facts())
            .filter(report -> report.get(Fact.REPORT) == ReportKind.PREVENTED)
            .filter(report -> report.number(Fact.ORDER_ID) == order.number(Fact.ORDER_ID))
            .mapToLong(report -> report.number(Fact.LAST_QUANTITY)).sum();
    }

    /** The client has subscribed anew, and has read the state instead of the reports so far. */
    public void skipReports() {
        skipReportsThrough(account.newestReport());
    }

    /** The client has asked for the reports after this one. */
    public void skipReportsThrough(final long number) {
        newestReport = number;
        filledLots = LongStream.rangeClosed(1, number).map(each -> truth.positionChange(account.report(each).facts())).sum();
    }

    /** Says if the fills that the client has received or has chosen to skip do not add up to its position. */
    public Optional<String> unexplainedPosition() {
        return filledLots == account.position().lots() ? Optional.empty() :
            Optional.of("has fills that add up to " + filledLots + " lots, but a position of " + account.position().lots());
    }

    /** The client has received a report with a number. No report may be left out before it. */
    public void onReport(final long number, final Facts told) {
        trace.note(subject(told), () -> "receives report " + number + ": " + told);
        trace.count("report " + told.get(Fact.REPORT));
        if (number > account.newestReport()) {
            fail(told, "has received report " + number + ", which does not exist");
            return;
        }
        final List<String> wrong = told.contradictions(account.report(number).facts());
        if (!wrong.isEmpty()) {
            fail(told, "has received a wrong report " + number + ": " + String.join("; ", wrong));
        }
        if (nextDueReport() < number) {
            fail(account.report(nextDueReport()).facts(), "has received report " + number + " without report " + nextDueReport());
        }
        filledLots += number > newestReport ? truth.positionChange(told) : 0;
        newestReport = Math.max(newestReport, number);
    }

    /** The client has received a report in a protocol that does not number them. */
    public void onUnnumberedReport(final Facts told) {
        final LongPredicate matches = number -> told.contradictions(account.report(number).facts()).isEmpty();
        final OptionalLong number = LongStream.concat(LongStream.rangeClosed(newestReport + 1, account.newestReport()),
            LongStream.iterate(newestReport, each -> each > 0, each -> each - 1)).filter(matches).findFirst();
        if (number.isPresent()) {
            onReport(number.getAsLong(), told);
        } else if (isLastFill(told)) {
            onUnnumberedReport(told.plus(new Facts().with(Fact.STATUS, OrderStatus.PARTIALLY_FILLED)));
        } else {
            fail(told, "has received a report of something that never happened: " + told);
        }
    }

    /** An order by amount can end with a prevented trade. A protocol that does not report it calls the last fill FILLED. */
    private boolean isLastFill(final Facts told) {
        return told.get(Fact.STATUS) == OrderStatus.FILLED && order(told).map(TrueOrder::now)
            .filter(now -> now.get(Fact.STATUS) == OrderStatus.FILLED).filter(now -> now.number(Fact.QUOTE_AMOUNT) > 0)
            .filter(now -> now.number(Fact.EXECUTED) == told.number(Fact.EXECUTED)).isPresent();
    }

    /** A response has described an order. That must have been true at some time since the request was sent. */
    public void onOrder(final Facts told, final long sentNs) {
        trace.note(subject(told), () -> "is told: " + told);
        final List<Facts> states = order(told).map(order -> order.since(sentNs)).orElse(List.of());
        if (states.isEmpty()) {
            fail(told, "was told of an order that does not exist: " + told);
        } else if (states.stream().noneMatch(state -> told.contradictions(state).isEmpty())) {
            fail(told, "was told of a state that the order did not have: " + told.contradictions(states.getLast()));
        }
    }

    /** A response has said that an order is not open. It must not have been open all the time since the request was sent. */
    public void onNotOpen(final Facts order, final long sentNs) {
        if (order(order).filter(found -> found.first().sinceNs() < sentNs && found.now().isOpen()).isPresent()) {
            fail(order, "was told that order " + subject(order) + " is unknown or has ended, but it is open");
        }
    }

    /** A request has been rejected with a code. */
    public void onRejected(final String code) {
        trace.count("rejection " + code);
        if (NEVER_TRUE.matcher(code).matches()) {
            fail("has received the rejection " + code + ", which is not true");
        }
    }

    /** The client has built the book of a market up to an update. */
    public void onBook(final int instrumentId, final long updateId, final Book book) {
        if (!truth.hadBook(instrumentId, updateId, book)) {
            fail("has a book of market " + instrumentId + " that the engine did not have after update " + updateId + ": " + book);
        }
    }

    /** Checks that no report is overdue on a connection that has been able to receive reports since a virtual time. */
    public void checkReportsArrive(final long connectedNs) {
        final long number = nextDueReport();
        if (number > account.newestReport()) {
            return;
        }
        if (calm.unexcusedNs(Math.max(connectedNs, account.report(number).sinceNs())) > REPORT_DELAY_NS_MAX) {
            fail(account.report(number).facts(), "has waited " + TimeUnit.NANOSECONDS.toMillis(REPORT_DELAY_NS_MAX) +
                " ms for report " + number + ", although only a store may have a fault");
        }
    }

    /** Checks that a request without a response or a disconnect is not older than a limit. */
    public void checkResponseArrives(final String request, final long sentNs, final long limitNs) {
        if (calm.unexcusedNs(sentNs) > limitNs) {
            fail("has had neither a response nor a disconnect for " + TimeUnit.NANOSECONDS.toMillis(limitNs) + " ms after " +
                request + ", although only a store may have a fault");
        }
    }

    /** Records a step of the client that concerns no single order. */
    public void note(final String text) {
        trace.note(client, text);
    }

    /** The same with a text that is made only if somebody reads it. */
    public void note(final Supplier<String> text) {
        trace.note(client, text);
    }

    /** Records a violation that concerns no single order. The text continues a sentence that begins with the client. */
    public void fail(final String text) {
        trace.violation(client, "The client " + client + " " + text + ".");
    }

    private void fail(final Facts order, final String text) {
        trace.violation(subject(order), "The client " + client + " " + text + ".");
    }

    private long nextDueReport() {
        long number = newestReport + 1;
        while (number <= account.newestReport() && !ALWAYS_SENT.contains(account.report(number).facts().get(Fact.REPORT))) {
            number++;
        }
        return number;
    }

    private Optional<TrueOrder> order(final Facts told) {
        return told.has(Fact.ORDER_ID) ? truth.order(told.number(Fact.ORDER_ID)) : Optional.empty();
    }

    private String subject(final Facts told) {
        return order(told).map(TrueOrder::subject).orElse(told.clientOrderId().isEmpty() ? client : told.clientOrderId());
    }
}
