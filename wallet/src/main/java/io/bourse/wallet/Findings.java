package io.bourse.wallet;

import io.bourse.accounts.data.Row;
import io.bourse.accounts.data.WaitReason;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the present round has found that the operator should know. */
final class Findings {
    /** One place is kept for the problem that closes the network. */
    private static final int WARNINGS_MAX = Row.WalletReport.PROBLEMS_MAX - 1;

    private final Set<String> warnings = new LinkedHashSet<>();
    private final Map<String, WaitReason> waits = new LinkedHashMap<>();

    /** Begins a round in which these withdrawals are open. Each waits for the closed network until a step knows better. */
    void begin(final Iterable<String> withdrawalIds) {
        warnings.clear();
        waits.clear();
        withdrawalIds.forEach(id -> waits.put(id, WaitReason.NETWORK_CLOSED));
    }

    /** Notes a problem that leaves the network open. */
    void warn(final String warning) {
        if (warnings.size() < WARNINGS_MAX) {
            warnings.add(warning);
        }
    }

    /** @param withdrawalId is ignored unless it is open */
    void waits(final String withdrawalId, final WaitReason reason) {
        waits.replace(withdrawalId, reason);
    }

    void ended(final String withdrawalId) {
        waits.remove(withdrawalId);
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** By the id of the withdrawal, oldest first. */
    Map<String, WaitReason> waits() {
        return new LinkedHashMap<>(waits);
    }
}
