package io.bourse.deploy.roles;

import io.bourse.deploy.process.StartupException;
import io.bourse.gateway.Gateway;
import io.bourse.gateway.GatewayOptions;
import io.bourse.marketdata.MarketData;
import io.bourse.marketdata.MarketDataOptions;
import io.bourse.node.ClusterNode;
import io.bourse.persistence.Persistence;
import io.bourse.persistence.PersistenceOptions;

import java.util.concurrent.Callable;
import java.util.function.Consumer;

/** Starts roles inside this process, with the same options as in separate processes. */
public final class Roles {
    private Roles() {
    }

    public static AutoCloseable member(final RoleConfiguration role, final Consumer<Throwable> onEnd) {
        final ClusterNode member = ClusterNode.launch(ClusterNode.parse(role.arguments()));
        watch(member::awaitEnd, onEnd);
        return member;
    }

    public static AutoCloseable marketData(final RoleConfiguration role, final Consumer<Throwable> onEnd) {
        return MarketData.launch(MarketDataOptions.parse(role.arguments()),
            exitCode -> onEnd.accept(new StartupException("fatal error; see the log")));
    }

    public static AutoCloseable persistence(final RoleConfiguration role, final Consumer<Throwable> onEnd) {
        final Persistence persistence = Persistence.launch(PersistenceOptions.parse(role.arguments()));
        watch(persistence::awaitEnd, onEnd);
        return persistence;
    }

    public static AutoCloseable gateway(final RoleConfiguration role) {
        return Gateway.launchRole(GatewayOptions.parse(role.arguments()));
    }

    /** Waits for the end of a role and reports the failure. If the role was closed, there is no failure and no report. */
    private static void watch(final Callable<Throwable> awaitEnd, final Consumer<Throwable> onEnd) {
        Thread.ofVirtual().start(() -> {
            try {
                final Throwable failure = awaitEnd.call();
                if (failure != null) {
                    onEnd.accept(failure);
                }
            } catch (final Exception interrupted) {
                onEnd.accept(interrupted);
            }
        });
    }
}
