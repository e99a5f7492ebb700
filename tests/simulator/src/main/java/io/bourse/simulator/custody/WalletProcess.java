package io.bourse.simulator.custody;

import io.bourse.accounts.data.Row;
import io.bourse.accounts.data.WaitReason;
import io.bourse.simulator.host.Host;
import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.host.Trace;
import io.bourse.wallet.NetworkAgent;
import io.bourse.wallet.NetworkAgent.Round;
import io.bourse.wallet.chain.ChainSettings;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The wallet with its records, which can crash at any request and at any change of them. */
final class WalletProcess {
    static final String NAME = "wallet";
    static final String PASSPHRASE = "the passphrase of a simulation";

    private static final String WORDS = "abandon ".repeat(23) + "art";
    private static final Round NO_ROUND = new Round(List.of(), true, 0, Map.of(), Map.of());

    private final World world;
    private final Scheduler scheduler;
    private final Path file;
    private Host host;
    private NetworkAgent agent;
    private Round round = NO_ROUND;
    private int stepsUntilCrash = -1;

    WalletProcess(final World world, final Path file) {
        this.world = world;
        this.file = file;
        scheduler = world.scheduler;
    }

    /** The last round of the present process. */
    Round round() {
        return round;
    }

    /** Kills the process if it runs, and starts another with the present settings. */
    void restart() {
        kill();
        final ChainSettings settings = world.setup.settings();
        final Host process = new Host(scheduler, NAME);
        host = process;
        agent = new NetworkAgent(World.NETWORK, settings, settings.isEvm() ? WORDS : PASSPHRASE, file, world.custodian());
        final NetworkAgent own = agent;
        process.threads().start(() -> {
            while (true) {
                final List<Row.Payout> open = world.books().openPayouts();
                onRound(own.round(), open);
                process.sleep(TimeUnit.MILLISECONDS.toNanos(round.isCatchingUp() ? 1 : settings.pollMs()));
            }
        });
    }

    void kill() {
        if (agent != null) {
            host.kill();
            world.exchange().onKilled(host);
            agent.close();
            agent = null;
            round = NO_ROUND;
        }
    }

    /** Makes it crash after so many requests, responses and changes of its records. A new process starts soon after. */
    void crashAfter(final int stepCount) {
        stepsUntilCrash = stepCount;
    }

    void onStep() {
        if (scheduler.running() != host || stepsUntilCrash < 0) {
            return;
        }
        stepsUntilCrash--;
        if (stepsUntilCrash < 0) {
            scheduler.trace().note(Trace.FAULT, "the wallet crashes");
            kill();
            scheduler.after(scheduler.durationNs(50, 3_000), this::restart);
            while (true) {
                LockSupport.park();
            }
        }
    }

    /** The records, of a process that is stopped for that. */
    byte[] copyRecords() {
        kill();
        try {
            return Files.readAllBytes(file);
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        } finally {
            restart();
        }
    }

    /** @param copy empty to lose them */
    void restoreRecords(final byte[] copy) {
        kill();
        try {
            Files.write(file, copy);
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
        restart();
    }

    /** @param open the withdrawals that were open when the round began. Those that have not changed since must have a reason */
    private void onRound(final Round next, final List<Row.Payout> open) {
        next.problems().stream().filter(problem -> !round.problems().contains(problem))
            .forEach(problem -> scheduler.trace().note(Trace.FAULT, "reports: " + problem));
        next.waits().forEach((id, reason) -> {
            if (reason != round.waits().get(id)) {
                scheduler.trace().count("wait " + reason);
                scheduler.trace().note(Books.subject(id), "withdrawal " + id + " waits: " + reason);
            }
        });
        round = next;
        if (!next.problems().isEmpty() || next.isCatchingUp()) {
            return;
        }
        open.stream().filter(world.books().openPayouts()::contains).map(payout -> Long.toString(payout.withdrawalId()))
            .filter(id -> next.waits().getOrDefault(id, WaitReason.NETWORK_CLOSED) == WaitReason.NETWORK_CLOSED)
            .forEach(id -> scheduler.trace().violation(Books.subject(id), "Withdrawal " + id +
                " waits without a stated reason."));
    }
}
