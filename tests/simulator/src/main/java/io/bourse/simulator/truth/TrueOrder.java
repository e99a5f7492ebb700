package io.bourse.simulator.truth;

import io.bourse.schema.CloseReason;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An order with all states that it has had. */
public final class TrueOrder {
    private final List<Version> versions = new ArrayList<>();
    private final long accountId;
    private final long firstStopPrice;
    private final int trailingDelta;
    private final boolean isQuote;
    private long triggeredNs;

    /**
     * A state of the order.
     *
     * @param sinceNs the virtual time at which the first member has executed the change
     * @param timeNs  the time of the log
     * @param reason  why the order was closed; null if it was not
     */
    public record Version(Facts facts, long eventSequence, long sinceNs, long timeNs, CloseReason reason) {
    }

    TrueOrder(final long accountId, final long firstStopPrice, final int trailingDelta, final boolean isQuote) {
        this.isQuote = isQuote;
        this.accountId = accountId;
        this.firstStopPrice = firstStopPrice;
        this.trailingDelta = trailingDelta;
    }

    /** The owner. */
    public long accountId() {
        return accountId;
    }

    /** The stop price with which it was entered; 0 for none. */
    public long firstStopPrice() {
        return firstStopPrice;
    }

    /** The distance of a trailing stop in basis points; 0 for none. */
    public int trailingDelta() {
        return trailingDelta;
    }

    /** The time of the log at which its stop was triggered; 0 if it was not. */
    public long triggeredNs() {
        return triggeredNs;
    }

    /** The state in which it was entered. */
    public Version first() {
        return versions.getFirst();
    }

    /** The present state. */
    public Facts now() {
        return versions.getLast().facts;
    }

    /** The state after an event; empty if the order did not exist then. */
    public Optional<Version> after(final long eventSequence) {
        return versions.reversed().stream().filter(version -> version.eventSequence <= eventSequence).findFirst();
    }

    /** The state at a virtual time and all later ones. */
    public List<Facts> since(final long timeNs) {
        final long earlier = versions.stream().filter(version -> version.sinceNs < timeNs).count();
        return versions.stream().skip(Math.max(0, earlier - 1)).map(Version::facts).toList();
    }

    /** The name under which traces show it: its first client order id, or else its order id. */
    public String subject() {
        return first().facts.clientOrderId().isEmpty() ? "order " + now().get(Fact.ORDER_ID) : first().facts.clientOrderId();
    }

    /** Whether it is a side of a quote. */
    public boolean isQuote() {
        return isQuote;
    }

    void add(final Version version) {
        versions.add(version);
    }

    void onTriggered(final long timeNs) {
        triggeredNs = timeNs;
    }
}
