package io.bourse.gateway.business.custody;

import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Message.Wait;
import io.bourse.accounts.data.Row;
import io.bourse.gateway.business.users.Registry;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The state of a network, as the API, the back office and the operator's commands show it.
 *
 * @param assets as the wallet has announced them
 * @param report null if the wallet has never sent one, as outside custodians need not
 * @param now    when this was read
 */
public record WalletHealth(String network, List<Row.Network> assets, Row.WalletReport report, boolean isPaused, Instant now) {
    /** The pause between statements that is assumed without a report. */
    private static final int STATEMENT_SECONDS = 300;
    private static final int STATEMENTS_MISSED_MAX = 2;

    /** The first of these that applies. */
    public enum State {
        /** An operator has paused the network. */
        PAUSED,
        /** The wallet has stopped reporting. */
        STALE,
        /** No asset is open. */
        CLOSED,
        /** The wallet works and has problems. */
        DEGRADED,
        /** All is well. */
        OPEN
    }

    /** Asks the cluster for all networks, and sorts them by name. */
    public static List<WalletHealth> read(final Registry registry) {
        return registry.list(Row.Network.class, Index.NETWORK.path()).stream()
            .collect(Collectors.groupingBy(Row.Network::network, TreeMap::new, Collectors.toList())).entrySet().stream()
            .map(each -> new WalletHealth(each.getKey(), each.getValue(),
                registry.get(Row.WalletReport.class, Index.WALLET_REPORT.path(each.getKey())).orElse(null),
                instructions(registry, each.getKey()).isPaused(), Instant.now()))
            .toList();
    }

    /** Asks the cluster what operators have asked of the wallet of a network. */
    public static Row.WalletInstructions instructions(final Registry registry, final String network) {
        return registry.get(Row.WalletInstructions.class, Index.WALLET_INSTRUCTIONS.path(network))
            .orElse(Row.WalletInstructions.none(network));
    }

    public State state() {
        if (isPaused) {
            return State.PAUSED;
        }
        if (report != null && report.time().plus(Row.WalletReport.LIFE).isBefore(now)) {
            return State.STALE;
        }
        if (assets.stream().noneMatch(Row.Network::isOpen)) {
            return State.CLOSED;
        }
        return problems().isEmpty() ? State.OPEN : State.DEGRADED;
    }

    /** Whether it needs nothing of an operator. */
    public boolean isWell() {
        return state() == State.OPEN || state() == State.PAUSED;
    }

    public List<String> problems() {
        return report == null ? List.of() : report.problems();
    }

    public List<Wait> waits() {
        return report == null ? List.of() : report.waits();
    }

    /** The terms of its assets, which are closed while the wallet is paused or silent. */
    public List<Row.Network> terms() {
        final boolean isClosed = state() == State.PAUSED || state() == State.STALE;
        return isClosed ? assets.stream().map(Row.Network::closed).toList() : assets;
    }

    /** Whether a statement is of this network and should have been replaced. A paused network may have no wallet any more. */
    public boolean isOverdue(final Row.Statement statement) {
        if (!statement.network().equals(network)) {
            return false;
        }
        final Duration pause = Duration.ofSeconds(report == null ? STATEMENT_SECONDS : report.statementSeconds());
        final Instant due = statement.time().plus(pause.multipliedBy(STATEMENTS_MISSED_MAX + 1)).plus(Row.WalletReport.LIFE);
        return switch (state()) {
            case PAUSED -> false;
            case STALE -> true;
            case CLOSED, DEGRADED, OPEN -> due.isBefore(now);
        };
    }
}
