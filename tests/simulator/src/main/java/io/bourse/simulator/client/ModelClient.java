package io.bourse.simulator.client;

import io.bourse.simulator.host.Host;
import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.truth.Attempts;
import io.bourse.simulator.truth.DrainWitness;
import io.bourse.simulator.truth.Fact;
import io.bourse.simulator.truth.Facts;
import io.bourse.simulator.truth.Witness;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A trading program in a process of its own. Subclasses speak one protocol each. */
public abstract class ModelClient {
    /** The longest sleep of a client that waits for input. */
    static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(100);

    final Surroundings world;
    final Scheduler scheduler;
    final Customer customer;
    final Host host;
    final Witness witness;
    final DrainWitness drains;
    final Portfolio view;
    private boolean isTrading;
    private long nextRequestNs;
    private int hurriedCount;

    ModelClient(final String name, final Customer customer, final Surroundings world, final Market... markets) {
        this.world = world;
        this.customer = customer;
        scheduler = world.scheduler();
        host = new Host(scheduler, name);
        witness = new Witness(world.truth(), world.calm(), scheduler.trace(), name, customer.accountId());
        drains = new DrainWitness(scheduler, world.calm(), world.truth().account(customer.accountId()), witness);
        view = new Portfolio(customer.deposit(), List.of(markets));
    }

    /** From now on, the engine may execute only what this client asks for. */
    public void watchRequests() {
        witness.watchRequests();
    }

    /** Its process. */
    public Host host() {
        return host;
    }

    /** The account for which it trades. */
    public long accountId() {
        return customer.accountId();
    }

    /** Starts its threads. It connects and reads, but sends no requests yet. */
    public abstract void start();

    /** Lets it send new requests, or only finish those that it has begun. */
    public void trade(final boolean isOn) {
        isTrading = isOn;
    }

    /** Makes it send so many requests in a burst. */
    public void hurry(final int count) {
        hurriedCount = count;
        nextRequestNs = scheduler.nowNs();
    }

    /** Describes why it has not recovered; empty if it is connected, waits for nothing, and agrees with the engine. */
    public Optional<Difference> difference() {
        return unfinished().or(witness::unexplainedPosition).map(text -> new Difference("", text))
            .or(() -> view.difference(world.truth(), world.truth().account(customer.accountId())));
    }

    /** Says what it is still waiting for. */
    abstract Optional<String> unfinished();

    /** The next request, if one is due. Requests come in bursts and at leisure. */
    Optional<Request> dueRequest() {
        if (!isTrading || scheduler.nowNs() < nextRequestNs) {
            return Optional.empty();
        }
        final boolean isBurst = hurriedCount > 0 || scheduler.chance(0.25);
        hurriedCount = Math.max(0, hurriedCount - 1);
        nextRequestNs = scheduler.nowNs() + (isBurst ? scheduler.durationNs(0.05, 5) : scheduler.durationNs(100, 1_500));
        final Request request = world.workload().next(view);
        scheduler.trace().count("request " + request.getClass().getSimpleName());
        return Optional.of(request);
    }

    /** Sleeps until there is input, a request is due, or a tick has passed. */
    void idle() {
        final long untilRequestNs = nextRequestNs - scheduler.nowNs();
        host.park(untilRequestNs > 0 ? Math.min(untilRequestNs, TICK_NS) : TICK_NS);
    }

    /** A deadline for a new request, as the time of this client's clock. */
    long newDeadlineMs() {
        return host.timeMs() + TimeUnit.NANOSECONDS.toMillis(scheduler.durationNs(200, 10_000));
    }

    /** The same for half of the requests, and {@link Attempts#NO_DEADLINE} for the others. */
    long optionalDeadlineMs() {
        return scheduler.chance(0.5) ? newDeadlineMs() : Attempts.NO_DEADLINE;
    }

    Attempts.Attempt entry(final Terms order, final long deadlineMs) {
        final Facts terms = new Facts().with(Fact.SELF_TRADE_PREVENTION, customer.defaultPrevention()).plus(order.facts());
        return witness.attempt(Attempts.Effect.ENTRY, terms, terms, deadlineMs);
    }

    Attempts.Attempt cancellation(final Facts order, final long deadlineMs) {
        return witness.attempt(Attempts.Effect.CANCELLATION, order, new Facts(), deadlineMs);
    }

    Attempts.Attempt amendment(final Facts order, final Facts terms, final long deadlineMs) {
        return witness.attempt(Attempts.Effect.AMENDMENT, order, terms, deadlineMs);
    }
}
