package io.bourse.engine.oracle;

import io.bourse.engine.RejectReason;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Nonces: a request is rejected if it is remembered, or is not newer than one that was dropped. */
final class NaiveNonces {
    private record Used(long family, long nonce, long timestampMs) {
    }

    private final List<Used> kept = new ArrayList<>();
    private final Map<Long, Long> newestDroppedMsByFamily = new HashMap<>();
    private final NaiveState state;

    NaiveNonces(final NaiveState state) {
        this.state = state;
    }

    RejectReason use(final Command command) {
        final NaiveAccount account = state.account(command.accountId());
        if (account == null && command.accountId() != 0) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        final Used used = new Used(account == null ? 0 : account.family, command.field(0), command.field(1));
        if (used.timestampMs < 1) {
            return RejectReason.MALFORMED;
        }
        if (kept.stream().anyMatch(it -> it.family == used.family && it.nonce == used.nonce) ||
            newestDroppedMsByFamily.getOrDefault(used.family, 0L) >= used.timestampMs) {
            return RejectReason.ALREADY_EXECUTED;
        }
        kept.add(used);
        kept.stream().limit(2).takeWhile(it -> it.timestampMs <= used.timestampMs - 120_000).toList().forEach(this::drop);
        final List<Used> own = kept.stream().filter(it -> it.family == used.family).toList();
        if (own.size() > state.limits.noncesPerAccount()) {
            drop(own.getFirst());
        }
        if (kept.size() > state.limits.nonces()) {
            drop(kept.getFirst());
        }
        return null;
    }

    private void drop(final Used used) {
        kept.remove(used);
        newestDroppedMsByFamily.merge(used.family, used.timestampMs, Math::max);
    }
}
