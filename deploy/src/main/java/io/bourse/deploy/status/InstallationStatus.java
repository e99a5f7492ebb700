package io.bourse.deploy.status;

import io.bourse.client.ClusterOperator;
import io.bourse.client.ClusterOperator.Leader;
import io.bourse.client.ClusterOperator.MemberResponse;
import io.bourse.deploy.config.ConfigOption;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.OperatorOptions;
import io.bourse.deploy.process.HealthCheck;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.roles.MemberState;
import io.bourse.deploy.roles.RemoteMembers;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Status of a multi-host exchange, requested over the network with this host's operator key. */
final class InstallationStatus implements AutoCloseable {
    private final HostFile host;
    private final OperatorOptions options;
    private final ClusterOperator operator;
    private final RemoteMembers control;

    /** @throws StartupException if the host's configuration has no valid operator section */
    InstallationStatus(final HostFile host) {
        this.host = host;
        control = new RemoteMembers(host);
        try {
            options = ConfigOption.operator(host);
            operator = ConfigOption.connect(options);
        } catch (final IllegalArgumentException e) {
            throw new StartupException(e.getMessage(), e);
        }
    }

    /** Requests the status of all members and gateways once. */
    ObjectNode collect() {
        final ObjectNode status = JsonNodeFactory.instance.objectNode().put("config", host.path().toString());
        final List<MemberResponse> responses = operator.members();
        final List<Optional<MemberState>> states =
            IntStream.range(0, options.endpoints().memberCount()).mapToObj(control::state).toList();
        final Optional<Leader> leader = operator.leader();
        boolean isWell = leader.isPresent();
        leader.ifPresent(it -> status.put("leader", it.memberId()).put("term", it.leadershipTermId()));
        final ArrayNode members = status.putArray("members");
        for (final MemberResponse response : responses) {
            final boolean isLeader = leader.filter(it -> it.memberId() == response.memberId()).isPresent();
            final Optional<MemberState> state = states.get(response.memberId());
            final boolean isActive = state.filter(MemberState::isActive).isPresent();
            final ObjectNode member = members.addObject().put("member", response.memberId())
                .put("host", options.endpoints().host(response.memberId()))
                .put("role", !response.isWell() ? "DOWN" : isLeader ? "LEADER" : isActive ? "FOLLOWER" : "JOINING");
            state.ifPresentOrElse(it -> member.put("version", it.version()), () -> member.put("failure",
                "no response at TCP port " + options.endpoints().controlAddress(response.memberId()).getPort()));
            if (response.isWell()) {
                member.put("eventPosition", response.eventPosition());
            } else {
                member.put("failure", state.map(MemberState::damage).filter(text -> !text.isEmpty()).orElse(response.failure()));
            }
            isWell &= response.isWell() && isActive;
        }
        final List<String> faults = EventPositions.faults(active(responses, states), () -> active(operator.members(), states));
        faults.forEach(status.putArray(StatusCommand.FAULTS)::add);
        isWell &= faults.isEmpty();
        final ArrayNode gateways = status.putArray("gateways");
        for (final String url : options.gatewayUrls()) {
            final HealthCheck.Health health = HealthCheck.of(url);
            gateways.addObject().put("httpUrl", url).put(StatusCommand.SERVING, health.isServing())
                .set("health", health.json());
            isWell &= health.isServing();
        }
        leader.flatMap(any -> WalletStatus.read(operator))
            .ifPresent(wallets -> status.set("wallets", WalletStatus.json(wallets)));
        return status.put(StatusCommand.SERVING, isWell);
    }

    private static List<EventPositions.Member> active(
        final List<MemberResponse> responses, final List<Optional<MemberState>> states) {
        return responses.stream().filter(MemberResponse::isWell).flatMap(response -> states.get(response.memberId()).stream()
            .filter(MemberState::isActive).map(state ->
                new EventPositions.Member(response.memberId(), state.isLeader(), state.logPosition(), response.eventPosition())))
            .toList();
    }

    static void print(final ObjectNode status, final PrintStream out) {
        final String row = "%-8s %-24s %-10s %-8s %16s   %s%n";
        out.printf(row, "member", "host", "role", "version", "event position", "");
        for (final JsonNode member : status.path("members")) {
            out.printf(row, member.path("member").asString(), member.path("host").asString(), member.path("role").asString(),
                member.path("version").asString("-"), member.path("eventPosition").asString("-"),
                    member.path("failure").asString(""));
        }
        out.println(status.has("leader") ? "member " + status.path("leader").asString() + " leads, term "
            + status.path("term").asString() : "no member leads");
        status.path(StatusCommand.FAULTS).forEach(fault -> out.println(fault.asString()));
        out.println();
        for (final JsonNode gateway : status.path("gateways")) {
            out.println(gateway.path("httpUrl").asString()
                + (gateway.path(StatusCommand.SERVING).asBoolean() ? " serves: " : " does not serve: ") + gateway.path("health"));
        }
        WalletStatus.print(status.path("wallets"), out);
    }

    @Override
    public void close() {
        operator.close();
    }
}
