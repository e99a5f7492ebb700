package io.bourse.simulator.truth;

import io.bourse.simulator.host.Scheduler;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Checks what a drain promises to one client with a session. The promises hold while {@link Calm#isPlanned}. */
public final class DrainWitness {
    /** How long after the stated time the orders of an absent client may still be open. It covers an election. */
    public static final long CANCEL_DELAY_NS_MAX = TimeUnit.SECONDS.toNanos(2);
    private static final long NEVER = Long.MAX_VALUE;

    private final Scheduler scheduler;
    private final Calm calm;
    private final TrueAccount account;
    private final Witness witness;
    /** The client order ids of the requests that had no response when the client was sent away. */
    private List<String> unanswered = List.of();
    /** When the time of a client ends that stays away. */
    private long dueNs = NEVER;
    private int checkedCancels;

    /** Creates the checks for the client of an account. */
    public DrainWitness(final Scheduler scheduler, final Calm calm, final TrueAccount account, final Witness witness) {
        this.scheduler = scheduler;
        this.calm = calm;
        this.account = account;
        this.witness = witness;
    }

    /** A gateway has sent the client away. It must not have accepted the requests with these ids, which have no response. */
    public void onSentAway(final Collection<String> ids) {
        unanswered = calm.isPlanned() ? List.copyOf(ids) : List.of();
    }

    /** The client will not log on within the time that it was just given. */
    public void onStaysAway(final long statedNs) {
        dueNs = scheduler.nowNs() + statedNs;
    }

    /** The client is logged on again, and has not resent any request yet. */
    public void onLoggedOn() {
        unanswered.stream().filter(id -> account.named(id).isPresent()).findFirst()
            .ifPresent(id -> witness.fail("was sent away without the response to request " + id + ", which was accepted"));
        unanswered = List.of();
        checkKept();
        dueNs = NEVER;
    }

    /** Checks that cancel on disconnect has not taken an order, except after the time of a client that stays away. */
    public void checkKept() {
        for (; checkedCancels < account.disconnects.size(); checkedCancels++) {
            if (calm.isPlanned() && account.disconnects.get(checkedCancels) < dueNs) {
                witness.fail("has lost an order to cancel on disconnect before its time to move was over");
            }
        }
    }

    /** Checks that a client that stays away has no quote after its time, and no order that was entered with one of the ids. */
    public void checkCancelled(final Set<String> cancelOnDisconnectIds) {
        if (scheduler.nowNs() - CANCEL_DELAY_NS_MAX < dueNs) {
            return;
        }
        account.openOrders.values().stream()
            .filter(order -> order.isQuote() || cancelOnDisconnectIds.contains(order.subject())).findFirst()
            .ifPresent(order -> witness.fail("has stayed away beyond its time, but " + order.subject() + " is still open"));
    }
}
