package io.bourse.system;

import io.bourse.node.election.HandoverOutcome;
import io.bourse.node.election.HandoverToggle;
import io.bourse.system.ChaosFaults.Injected;

import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Planned changes of the leader, alone or disturbed by a kill, a partition or a slow network. */
final class ChaosMaintenance {
    private static final Runnable NOTHING = () -> { };
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    /** A disturbance strikes within this time after the request, which covers all steps of a handover. */
    private static final int DISTURBANCE_MS_MAX = 150;
    private static final long HOLD_MS = 4_000;

    private final ChaosExchange exchange;
    private final ChaosNetwork network;
    private final Random random;
    private final Consumer<String> onViolation;

    ChaosMaintenance(final ChaosExchange exchange, final Random random, final Consumer<String> onViolation) {
        this.exchange = exchange;
        this.network = exchange.network();
        this.random = random;
        this.onViolation = onViolation;
    }

    Injected inject(final FaultKind kind, final String leader, final String successor) {
        final String move = leader + " to " + successor;
        return switch (kind) {
            case HAND_OVER -> {
                requireHandover(leader, successor);
                yield new Injected(move, 0, NOTHING);
            }
            case STOP_LEADER -> {
                stop(leader);
                yield new Injected(leader + " (SIGTERM)", 0, NOTHING);
            }
            case STOP_GATEWAY -> {
                final String gateway = any(ChaosExchange.GATEWAYS);
                stop(gateway);
                yield new Injected(gateway + " (SIGTERM)", 0, NOTHING);
            }
            case KILL_IN_HANDOVER -> {
                final String victim = any(ChaosExchange.MEMBERS);
                final String moment = beginHandover(leader, successor);
                exchange.process(victim).kill();
                yield new Injected(victim + " (SIGKILL)" + moment + move, 0, NOTHING);
            }
            case ISOLATE_IN_HANDOVER -> {
                final String victim = any(ChaosExchange.MEMBERS);
                final String moment = beginHandover(leader, successor);
                network.isolate(victim);
                yield new Injected(victim + " from everything" + moment + move, HOLD_MS, network::heal);
            }
            case DELAYED_HANDOVER -> {
                delay();
                requireHandover(leader, successor);
                yield new Injected(move + " with " + DelayLine.DELAY_MS + " ms each way", HOLD_MS, network::heal);
            }
            case DELAYED_KILL -> {
                delay();
                exchange.process(leader).kill();
                yield new Injected(leader + " (SIGKILL) with " + DelayLine.DELAY_MS + " ms each way", HOLD_MS, network::heal);
            }
            default -> throw new IllegalArgumentException(kind.text());
        };
    }

    private void delay() {
        network.delay(ChaosExchange.MEMBERS);
        Await.pause(TimeUnit.SECONDS.toNanos(1));
    }

    /** The campaign has waited until all members were in step, so nothing excuses a refusal but a snapshot. */
    private void requireHandover(final String leader, final String successor) {
        final HandoverOutcome outcome = Await.value("the end of a snapshot", PATIENCE, () -> {
            final HandoverOutcome attempt = handOver(leader, successor);
            return attempt == HandoverOutcome.SNAPSHOT ? null : attempt;
        });
        if (outcome != HandoverOutcome.DONE) {
            onViolation.accept("I22 " + leader + " has not handed over to " + successor + ": " + outcome.text());
        }
    }

    private String beginHandover(final String leader, final String successor) {
        Thread.startVirtualThread(() -> handOver(leader, successor));
        final int delayMs = random.nextInt(DISTURBANCE_MS_MAX);
        Await.pause(TimeUnit.MILLISECONDS.toNanos(delayMs));
        return " " + delayMs + " ms into the handover of ";
    }

    private HandoverOutcome handOver(final String leader, final String successor) {
        final ChaosProcess process = exchange.process(leader);
        final int startCount = process.startCount();
        return HandoverToggle.request(ChaosExchange.aeronFolder(leader), OptionalInt.of(ChaosExchange.MEMBERS.indexOf(successor)),
            () -> process.isAlive() && process.startCount() == startCount);
    }

    private void stop(final String host) {
        final ChaosProcess process = exchange.process(host);
        process.hold(true);
        process.signal("TERM");
        Await.until(host + " to stop", PATIENCE, () -> !process.isAlive());
        process.hold(false);
    }

    private String any(final List<String> hosts) {
        return hosts.get(random.nextInt(hosts.size()));
    }
}
