package io.bourse.deploy.warmup;

import io.bourse.config.ClusterEndpoints;
import io.bourse.config.ClusterKey;
import io.bourse.config.Principal;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.metrics.MemberCounters;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.roles.RemoteMembers;
import io.bourse.deploy.roles.RoleProcess;
import io.bourse.gateway.GatewayOptions;
import io.bourse.gateway.OtherGateways;
import io.bourse.load.MixedLoad.Flow;
import io.bourse.node.ClusterNode;
import io.bourse.node.NodeOptions;

import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * A member or a gateway that is about to start, and whether the exchange can wait for it.
 *
 * @param cluster   the real members
 * @param flows     the requests that exercise its order path
 * @param isCovered whether other processes do its work at the moment
 */
public record StartingRole(ClusterEndpoints cluster, List<Flow> flows, BooleanSupplier isCovered) {
    /** A member gets the same commands from all protocols, and this one takes the least processor time. */
    private static final List<Flow> MEMBER_FLOWS = List.of(Flow.BINARY_ORDERS, Flow.BINARY_MAKERS);

    /** A role of an installation; empty if it has no order path. */
    public static Optional<StartingRole> ofInstallation(final HostRole role, final String[] arguments) {
        return of(role, arguments, StartingRole::runsOnItsHost);
    }

    /** A role of a cluster on this machine; empty if it has no order path. */
    static Optional<StartingRole> ofFolder(final DataFolder folder, final HostRole role, final String[] arguments) {
        return of(role, arguments, (_, member) -> runsIn(folder, Principal.MEMBER.named(member)));
    }

    private static Optional<StartingRole> of(
        final HostRole role, final String[] arguments, final BiPredicate<NodeOptions, Integer> isMemberRunning) {
        return switch (role) {
            case MEMBER -> Optional.of(member(ClusterNode.parse(arguments), isMemberRunning));
            case GATEWAY -> Optional.of(gateway(GatewayOptions.parse(arguments)));
            default -> Optional.empty();
        };
    }

    /** A member that has crashed rejoins at once, because the same cause may hit another member next. */
    static StartingRole member(final NodeOptions options, final BiPredicate<NodeOptions, Integer> isRunning) {
        final int memberCount = options.endpoints().memberCount();
        final BooleanSupplier hasMajority = () -> IntStream.range(0, memberCount).filter(other -> other != options.memberId())
            .filter(other -> isRunning.test(options, other)).count() > memberCount / 2;
        return new StartingRole(options.endpoints(), MEMBER_FLOWS, options.isStoppedCleanly() ? hasMajority : () -> false);
    }

    static StartingRole gateway(final GatewayOptions options) {
        return new StartingRole(options.endpoints(), List.of(Flow.values()), () -> OtherGateways.isAnyListening(options));
    }

    private static boolean runsIn(final DataFolder folder, final String member) {
        return new RoleProcess(folder, member).process().isPresent() && MemberCounters.read(folder.aeron(member)).isPresent();
    }

    private static boolean runsOnItsHost(final NodeOptions options, final int member) {
        final RemoteMembers members =
            new RemoteMembers(options.endpoints(), ClusterKey.read(options.clusterKeyFile()).principal(Principal.ADMIN.named(1)));
        try {
            return members.state(member).filter(state -> state.logPosition() >= 0).isPresent();
        } catch (final StartupException refusedKey) {
            // The member reports that itself when it starts.
            return false;
        }
    }
}
