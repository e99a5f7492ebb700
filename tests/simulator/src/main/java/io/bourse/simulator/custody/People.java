package io.bourse.simulator.custody;

import io.bourse.client.cluster.ClusterUnavailableException;
import io.bourse.gateway.business.users.RefusedException;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.simulator.host.Host;
import io.bourse.simulator.host.Scheduler;

import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Runs what customers and operators do, one action at a time. An action that is rejected or unanswered is not repeated. */
final class People {
    private static final long CARE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(8);
    /** The manual tells operators to compare the withdrawals with the wallet before they end the pause after a restore. */
    private static final long RESTORE_PAUSE_NS = TimeUnit.SECONDS.toNanos(5);

    final Customers customers;
    final Promises promises;
    final Operator operator;
    final BankDesk bank;
    final StatementDesk statements;
    private final ArrayDeque<Runnable> asked = new ArrayDeque<>();
    private final World world;
    private final Scheduler scheduler;
    private final Host host;
    private Mood mood = Mood.QUIET;
    private long caredNs;
    private boolean isActing;
    private boolean isHeld;
    private boolean wasRestored;

    /** Customers act only while busy, and the operator repairs only while caring. */
    enum Mood { QUIET, BUSY, CARING }

    People(final World world) {
        this.world = world;
        scheduler = world.scheduler;
        customers = new Customers(world);
        promises = new Promises(world, customers);
        operator = new Operator(world, customers, promises);
        bank = new BankDesk(world);
        statements = new StatementDesk(world);
        host = new Host(scheduler, "people");
        host.threads().start(this::run);
    }

    void ask(final Runnable action) {
        asked.add(action);
    }

    void become(final Mood next) {
        mood = next;
        wasRestored &= next != Mood.BUSY;
        if (next == Mood.CARING) {
            ask(operator::release);
        }
    }

    boolean isIdle() {
        return !isActing && asked.isEmpty();
    }

    /** Whether the exchange was restored in this round. */
    boolean wasRestored() {
        return wasRestored;
    }

    /** Nobody uses the exchange until it is restored. */
    void hold() {
        isHeld = true;
    }

    void resumeAfterRestore() {
        wasRestored = true;
        isHeld = false;
        asked.addFirst(() -> {
            host.sleep(RESTORE_PAUSE_NS);
            operator.release();
        });
    }

    private void run() {
        while (true) {
            host.sleep(scheduler.durationNs(100, 1_500));
            isActing = !isHeld && world.exchange().isReady();
            try {
                if (isActing) {
                    act();
                }
            } catch (final RefusedException | RequestError | UncheckedIOException | CompletionException |
                ClusterUnavailableException failure) {
                scheduler.trace().note(host.name(), "gets " + failure);
            }
            isActing = false;
        }
    }

    private void act() {
        if (!asked.isEmpty()) {
            asked.remove().run();
        } else if (mood == Mood.CARING && scheduler.nowNs() - caredNs > CARE_INTERVAL_NS) {
            caredNs = scheduler.nowNs();
            operator.care();
            operator.release();
        } else if (mood == Mood.BUSY && scheduler.chance(0.85)) {
            useExchange();
            bank.act();
            statements.act();
        } else if (mood != Mood.QUIET) {
            operator.doRoutine();
        }
    }

    private void useExchange() {
        if (customers.addresses().size() < customers.users().size()) {
            customers.takeAddress(scheduler.pick(customers.users()));
        }
        if (scheduler.chance(0.4)) {
            customers.deposit();
        } else {
            customers.withdraw();
        }
    }
}
