package io.bourse.simulator;

import io.bourse.gateway.business.users.MasterKeyRotation;
import io.bourse.schema.InstrumentState;
import io.bourse.simulator.client.FixClient;
import io.bourse.simulator.client.Market;
import io.bourse.simulator.client.ModelClient;
import io.bourse.simulator.cluster.Member;
import io.bourse.simulator.host.Host;
import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.host.Trace;
import io.bourse.simulator.net.Socket;
import io.bourse.simulator.truth.Calm;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Injects faults. Each ends by itself after a random time, and any number of them may overlap. */
final class Faults {
    private static final long DURATION_MS_MAX = 25_000;
    private static final int CUT_AFTER_BYTES_MAX = 300;
    /** Less than the 5 s by which the timestamp of a signed request may be off. */
    private static final int CLOCK_STEP_MS_MAX = 4_000;

    private final Set<Host> steppedClocks = new HashSet<>();
    private final Exchange exchange;
    private final Scheduler scheduler;
    private final Calm calm;
    private final List<ModelClient> clients;
    private CompletableFuture<Void> rotation = CompletableFuture.completedFuture(null);
    private int activeCount;

    /** A fault that has begun. {@code end} ends it, and runs its argument once that is complete. */
    private record Active(String target, Consumer<Runnable> end) {
        static Optional<Active> until(final String target, final Runnable end) {
            return Optional.of(new Active(target, afterwards -> {
                end.run();
                afterwards.run();
            }));
        }
    }

    Faults(final Exchange exchange, final Calm calm, final List<ModelClient> clients) {
        this.exchange = exchange;
        this.calm = calm;
        this.clients = clients;
        scheduler = exchange.scheduler;
    }

    boolean areAllOver() {
        return activeCount == 0;
    }

    /** Returns false if there is nothing now that could have this fault. */
    boolean inject(final FaultKind kind) {
        final long durationNs = scheduler.durationNs(100, DURATION_MS_MAX);
        final Optional<Active> fault = begin(kind, durationNs);
        fault.ifPresent(active -> {
            scheduler.trace().count("fault " + kind);
            scheduler.trace().note(Trace.FAULT, kind + " begins: " + active.target);
            activeCount++;
            if (kind.excusesDelay) {
                calm.disturb();
            }
            scheduler.after(durationNs, () -> active.end.accept(() -> onEnded(kind, active)));
        });
        return fault.isPresent();
    }

    private void onEnded(final FaultKind kind, final Active fault) {
        scheduler.trace().note(Trace.FAULT, kind + " ends: " + fault.target);
        activeCount--;
        if (kind.excusesDelay) {
            calm.restore();
        }
    }

    private Optional<Active> begin(final FaultKind kind, final long durationNs) {
        return switch (kind) {
            case ELECTION -> exchange.log.leader().flatMap(leader -> once(leader.host().name(), exchange.log::forceElection));
            case HANDOVER -> exchange.log.leader().flatMap(leader -> once(leader.host().name(), exchange.log::handOver));
            case MEMBER_KILLED -> member().flatMap(member -> kill(List.of(member), false));
            case POWER_LOSS -> kill(runningMembers(), true);
            case MEMBER_ISOLATED -> member().flatMap(member -> Active.until(member.host().name(), member.isolate()));
            case MAJORITY_LOST -> member().flatMap(
                survivor -> kill(runningMembers().stream().filter(member -> member != survivor).toList(), false));
            case EGRESS_LOST -> exchange.log.leader().flatMap(leader -> Active.until(leader.host().name(), leader.loseEgress()));
            case EVENTS_DELAYED -> gateway().flatMap(
                it -> Active.until(it.host().name(), it.transport().delayReplays(scheduler.durationNs(20, 2_500))));
            case SNAPSHOT -> exchange.log.leader().flatMap(leader -> once("all members", exchange.log::requestSnapshot));
            case SNAPSHOT_INTERRUPTED -> exchange.log.leader().flatMap(_ -> interruptSnapshot());
            case GATEWAY_KILLED -> gateway().flatMap(this::kill);
            case GATEWAY_STOPPED -> gateway().filter(GatewayProcess::isListening).flatMap(it -> restart(it, it.stop()));
            case GATEWAY_DRAINED -> gateway().filter(GatewayProcess::isListening).flatMap(it -> restart(it, it.drain()));
            case COLD_START -> startCold();
            case GATEWAY_PAUSED -> gateway().flatMap(it -> pause(it.host()));
            case GATEWAY_CUT_OFF -> gateway().flatMap(it -> Active.until(it.host().name(), it.transport().cut()));
            case CONNECTION_RESET -> connection().flatMap(socket -> cut(socket, 0));
            case CONNECTION_SILENT -> connection().flatMap(socket -> cut(socket, durationNs));
            case SLOW_READER -> connection().flatMap(this::stall);
            case CLIENT_PAUSED -> pause(scheduler.pick(clients).host());
            case FIX_SEQUENCE_RESET -> fixClient().flatMap(client -> once(client.host().name(), client::resetSequence));
            case FIX_RESEND -> fixClient().flatMap(client -> once(client.host().name(), client::causeResend));
            case POSTGRES_LAGS -> Active.until("persistence", exchange.orders.store().lag());
            case POSTGRES_FAILS -> Active.until("PostgreSQL", exchange.orders.store().fail());
            case REDIS_LAGS -> Active.until("market-data", exchange.markets.store().lag());
            case REDIS_FAILS -> Active.until("Redis", exchange.markets.fail());
            case CLOCK_STEP -> (scheduler.chance(0.5) ? member().map(Member::host) : gateway().map(GatewayProcess::host))
                .filter(host -> !steppedClocks.contains(host)).flatMap(this::stepClock);
            case MARKET_HALTED -> halt(scheduler.pick(List.of(Market.values())));
            case INDEX_JUMPS -> Active.until("the index", exchange.perpetual.jump());
            case FEEDER_STOPPED -> Active.until("the feeder", exchange.perpetual.stopFeeder());
            case PERPETUAL_RESTRICTED -> Active.until("the perpetual", exchange.perpetual.restrict());
            case KEY_ROTATED -> rotation.isDone() ? rotateKey() : Optional.empty();
        };
    }

    private static Optional<Active> once(final String target, final Runnable action) {
        action.run();
        return Active.until(target, () -> { });
    }

    private Optional<Active> kill(final List<Member> members, final boolean isPowerLoss) {
        members.forEach(member -> member.kill(isPowerLoss));
        return members.isEmpty() ? Optional.empty() : Active.until(
            members.stream().map(member -> member.host().name()).collect(Collectors.joining(", ")),
            () -> members.forEach(Member::start));
    }

    private Optional<Active> kill(final GatewayProcess gateway) {
        gateway.kill();
        return Active.until(gateway.host().name(), gateway::start);
    }

    private static Optional<Active> restart(final GatewayProcess gateway, final CompletableFuture<Void> stopped) {
        return Optional.of(new Active(gateway.host().name(), afterwards -> stopped.thenRun(gateway::start).thenRun(afterwards)));
    }

    private Optional<Active> startCold() {
        restartGateways();
        return Active.until("all gateways", exchange.markets.fail());
    }

    private Optional<Active> rotateKey() {
        final CompletableFuture<Void> rotated = exchange.rotateKey(MasterKeyRotation::begin)
            .thenRunAsync(this::restartGateways, this::afterStops)
            .thenCompose(any -> exchange.rotateKey(MasterKeyRotation::finish));
        rotation = rotated;
        return Optional.of(new Active("the master key", rotated::thenRun));
    }

    /** A gateway that is still stopping has the former key, and the runbook goes on only when no such process is left. */
    private void afterStops(final Runnable task) {
        if (exchange.gateways.stream().anyMatch(gateway -> !gateway.isRunning() && !gateway.host().isKilled())) {
            scheduler.after(TimeUnit.MILLISECONDS.toNanos(100), () -> afterStops(task));
        } else {
            scheduler.after(0, task);
        }
    }

    void restartGateways() {
        for (final GatewayProcess gateway : exchange.gateways) {
            if (gateway.isRunning()) {
                gateway.kill();
                gateway.start();
            }
        }
    }

    private static Optional<Active> pause(final Host host) {
        host.pause();
        return Active.until(host.name(), host::resume);
    }

    private Optional<Active> cut(final Socket client, final long silenceNs) {
        final Socket sender = scheduler.chance(0.5) ? client : client.peer();
        sender.cutAfter(scheduler.random().nextInt(CUT_AFTER_BYTES_MAX), scheduler.nowNs() + silenceNs);
        return Active.until(name(client), () -> { });
    }

    private Optional<Active> stall(final Socket client) {
        client.stallReading();
        return Active.until(name(client), client::resumeReading);
    }

    private Optional<Active> stepClock(final Host host) {
        final int stepMs = scheduler.random().nextInt(-CLOCK_STEP_MS_MAX, CLOCK_STEP_MS_MAX);
        steppedClocks.add(host);
        host.stepClock(TimeUnit.MILLISECONDS.toNanos(stepMs));
        return Active.until(host.name() + " by " + stepMs + " ms", () -> {
            steppedClocks.remove(host);
            host.stepClock(-TimeUnit.MILLISECONDS.toNanos(stepMs));
        });
    }

    private Optional<Active> halt(final Market market) {
        final InstrumentState state =
            scheduler.pick(List.of(InstrumentState.HALT, InstrumentState.CANCEL_ONLY, InstrumentState.AUCTION));
        final CompletableFuture<Void> halted = exchange.setState(market, state);
        return Optional.of(new Active(market + " " + state,
            afterwards -> halted.thenCompose(any -> exchange.setState(market, InstrumentState.TRADING)).thenRun(afterwards)));
    }

    private List<Member> runningMembers() {
        return exchange.log.members().stream().filter(Member::isRunning).toList();
    }

    /** The leader half of the time. */
    private Optional<Member> member() {
        return exchange.log.leader().filter(leader -> scheduler.chance(0.5)).or(() -> any(runningMembers()));
    }

    private Optional<GatewayProcess> gateway() {
        return any(exchange.gateways.stream().filter(GatewayProcess::isRunning).toList());
    }

    /** Every client is equally likely, however many connections it has. */
    private Optional<Socket> connection() {
        final Host client = scheduler.pick(clients).host();
        return any(exchange.network.connections().stream().filter(socket -> socket.host() == client).toList());
    }

    private Optional<FixClient> fixClient() {
        return any(clients.stream().filter(FixClient.class::isInstance).map(FixClient.class::cast).toList());
    }

    private <T> Optional<T> any(final List<T> choices) {
        return choices.isEmpty() ? Optional.empty() : Optional.of(scheduler.pick(choices));
    }

    private static String name(final Socket client) {
        return client.host().name() + " at " + client.peer().host().name();
    }

    private Optional<Active> interruptSnapshot() {
        final List<Member> victims = runningMembers().stream().filter(_ -> scheduler.random().nextBoolean()).toList();
        victims.forEach(member -> member.dieInNextSnapshot(scheduler.random().nextBoolean()));
        exchange.log.requestSnapshot();
        return Active.until(victims.size() + " members", () -> victims.forEach(Member::surviveSnapshots));
    }
}
