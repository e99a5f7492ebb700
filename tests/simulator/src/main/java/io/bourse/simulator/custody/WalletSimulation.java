package io.bourse.simulator.custody;

import io.bourse.simulator.Exchange;
import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.host.Trace;
import io.bourse.simulator.loader.Run;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * One run of the wallet. It consists of rounds. Each round chooses a few kinds of faults and injects them while customers deposit
 * and withdraw. Then the operator follows the manual, and everything must be right within {@link #RECOVERY_NS_MAX}.
 */
public final class WalletSimulation {
    private static final long RECOVERY_NS_MAX = TimeUnit.MINUTES.toNanos(5);
    private static final long AUDIT_NS_PER_ADDRESS = TimeUnit.SECONDS.toNanos(1) / 3;
    private static final long BLOCK_NS = TimeUnit.SECONDS.toNanos(2);
    private static final int ROUND_FAULTS_MAX = 50;
    /** Neither the wallet nor the exchange would know what was paid between the backup and the restore. */
    private static final List<WalletFault> LOSSES = List.of(WalletFault.RECORDS_LOST, WalletFault.RECORDS_RESTORED);

    private final Scheduler scheduler;
    private final Trace trace;
    private final World world;
    private final People people;
    private final WalletFaults faults;
    private int faultCount;
    private long longestRecoveryNs;

    /** @param folder has the master key, and gets the wallet's records */
    public WalletSimulation(final Scheduler scheduler, final Path folder) {
        this.scheduler = scheduler;
        trace = scheduler.trace();
        world = new World(scheduler, folder);
        world.use(new Exchange(scheduler, folder));
        people = new People(world);
        faults = new WalletFaults(world, people);
        WalletCalls.use(world);
    }

    /** Runs until it has injected so many faults, or a promise is broken. */
    public Run run(final long seed, final int wantedFaults) {
        try {
            start();
            while (faultCount < wantedFaults && !trace.hasViolations()) {
                runRound(Math.min(wantedFaults - faultCount, scheduler.random().nextInt(2, ROUND_FAULTS_MAX)));
            }
        } finally {
            world.wallet.kill();
        }
        return scheduler.result(seed, faultCount, longestRecoveryNs);
    }

    private void start() {
        world.node.mine();
        scheduler.every(BLOCK_NS, () -> {
            people.promises.checkSafety();
            world.node.mine();
        });
        world.exchange().open(() -> {
            people.operator.setUp();
            people.customers.signUp();
            people.bank.setUp();
            people.statements.setUp();
            scheduler.after(0, world.wallet::restart);
        });
        if (scheduler.runUntil(() -> world.hotAddress() != null, RECOVERY_NS_MAX, () -> trace.violation(WalletProcess.NAME,
            "The wallet does not start."))) {
            world.node.pay(world.setup.assets().getFirst(), world.hotAddress(), BigDecimal.TWO);
        }
    }

    /** Few kinds at a time make their rare combinations likely. */
    private void runRound(final int count) {
        final List<WalletFault> kinds = new ArrayList<>(List.of(WalletFault.values()));
        Collections.shuffle(kinds, scheduler.random());
        final List<WalletFault> chosen = new ArrayList<>(kinds.subList(0, scheduler.random().nextInt(3, 12)));
        chosen.add(WalletFault.CRASH);
        if (chosen.stream().anyMatch(LOSSES::contains)) {
            chosen.remove(WalletFault.EXCHANGE_RESTORED);
        }
        people.become(People.Mood.BUSY);
        final int endCount = faultCount + count;
        while (faultCount < endCount && !trace.hasViolations()) {
            scheduler.runFor(scheduler.durationNs(200, 6_000));
            faultCount += faults.inject(scheduler.pick(chosen)) ? 1 : 0;
        }
        people.become(People.Mood.QUIET);
        scheduler.runUntil(faults::areAllOver, RECOVERY_NS_MAX, () -> trace.violation("", "A fault does not end."));
        final long endNs = scheduler.nowNs();
        people.become(People.Mood.CARING);
        // Coins that no block shows are found by a pass over all addresses, and each restore adds a hundred of those.
        final long lastAddress = world.books().addresses.keySet().stream().max(Long::compare).orElse(0L);
        final long limitNs = RECOVERY_NS_MAX + lastAddress * AUDIT_NS_PER_ADDRESS;
        scheduler.runUntil(() -> people.isIdle() && people.promises.difference().isEmpty(), limitNs, () -> onStuck(limitNs));
        longestRecoveryNs = Math.max(longestRecoveryNs, scheduler.nowNs() - endNs);
    }

    private void onStuck(final long limitNs) {
        people.promises.difference().ifPresent(difference -> trace.violation(difference.subject(),
            TimeUnit.NANOSECONDS.toMinutes(limitNs) + " minutes after the last fault, " + difference.text() +
            ". The wallet reports " + world.wallet.round() + "."));
    }
}
