package io.bourse.deploy.status;

import io.bourse.client.ClusterOperator;
import io.bourse.gateway.business.custody.WalletHealth;
import io.bourse.gateway.business.users.RefusedException;
import io.bourse.gateway.business.users.Registry;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The state of each network, as {@code status}, {@code wallet status} and {@code check setup} show it. */
public final class WalletStatus {
    private WalletStatus() {
    }

    /** Asks the members; empty if no leader responds. */
    public static Optional<List<WalletHealth>> read(final Supplier<ClusterOperator> connection) {
        try (ClusterOperator members = connection.get()) {
            return read(members);
        } catch (final IllegalStateException | IllegalArgumentException unavailable) {
            return Optional.empty();
        }
    }

    static Optional<List<WalletHealth>> read(final ClusterOperator members) {
        try {
            return Optional.of(WalletHealth.read(Registry.of(members)));
        } catch (final IllegalStateException | RefusedException unavailable) {
            return Optional.empty();
        }
    }

    public static ArrayNode json(final List<WalletHealth> wallets) {
        final ArrayNode all = JsonNodeFactory.instance.arrayNode();
        for (final WalletHealth wallet : wallets) {
            final ObjectNode it = all.addObject().put("network", wallet.network()).put("state", wallet.state().name());
            if (wallet.report() != null) {
                it.put("height", wallet.report().height())
                    .put("lastRoundSeconds", Math.max(0, Duration.between(wallet.report().time(), wallet.now()).toSeconds()));
            }
            wallet.problems().forEach(it.putArray("problems")::add);
            final ArrayNode waits = it.putArray("waits");
            wallet.waits().forEach(wait -> waits.addObject().put("withdrawalId", Long.toString(wait.withdrawalId()))
                .put("reason", wait.reason().name()).put("explanation", wait.reason().text()));
        }
        return all;
    }

    /** The state of a network of {@link #json} as one line. */
    public static String summary(final JsonNode wallet) {
        return wallet.path("network").asString() + " is " + wallet.path("state").asString() + (wallet.has("height")
            ? ", at block " + wallet.path("height") + ", last reported " + wallet.path("lastRoundSeconds") + " s ago"
            : ", and its wallet sends no reports");
    }

    /** Prints the result of {@link #json}. */
    public static void print(final JsonNode wallets, final PrintStream out) {
        for (final JsonNode wallet : wallets) {
            out.println("network      " + summary(wallet));
            wallet.path("problems").forEach(problem -> out.println("  problem: " + problem.asString()));
            wallet.path("waits").forEach(wait ->
                out.println("  withdrawal " + wait.path("withdrawalId").asString() + ": " + wait.path("explanation").asString()));
        }
    }
}
