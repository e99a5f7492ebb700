package io.bourse.engine.oracle;

import io.bourse.engine.RejectReason;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Retries: a marked request is rejected for 60 seconds after an equal one was accepted. */
final class NaiveRetries {
    private record Accepted(NaiveAccount account, List<Long> content, long orderId, long timeNs) {
    }

    private final List<Accepted> kept = new ArrayList<>();
    private final NaiveState state;

    NaiveRetries(final NaiveState state) {
        this.state = state;
    }

    RejectReason reject(final Command command, final NaiveResult result) {
        if (!isMarked(command)) {
            return null;
        }
        final NaiveAccount account = state.account(command.accountId());
        for (final Accepted it : kept) {
            if (it.account == account && it.content.equals(content(command)) && !isOld(it)) {
                result.subject = it.orderId;
                return RejectReason.DUPLICATE_CLIENT_ORDER_ID;
            }
        }
        final int ofFamily = (int) kept.stream().filter(it -> it.account.family == account.family).count();
        return kept.stream().anyMatch(this::isOld) ||
            state.hasShare(kept.size(), 2 * state.limits.nonces(), ofFamily, state.limits.noncesPerAccount())
            ? null : RejectReason.LIMIT_REACHED;
    }

    void remember(final Command command, final long orderId) {
        if (isMarked(command)) {
            kept.removeAll(kept.stream().limit(2).filter(this::isOld).toList());
            kept.add(new Accepted(state.account(command.accountId()), content(command), orderId, state.nowNs));
        }
    }

    private boolean isOld(final Accepted it) {
        return state.nowNs - it.timeNs > 60_000_000_000L;
    }

    private boolean isMarked(final Command command) {
        final boolean isNamed = orders(command).stream().anyMatch(order -> !NaiveText.isEmpty(order.fields(), Command.ID)) ||
            command.kind() == CommandKind.NEW_ORDER_LIST && !NaiveText.isEmpty(command.fields(), 0);
        return state.rules >= 13 && state.account(command.accountId()) != null && isNamed &&
            orders(command).getFirst().field(Command.ON_DISCONNECT) == Command.MAY_BE_RETRY;
    }

    private static List<Command> orders(final Command command) {
        return command.kind() != CommandKind.NEW_ORDER_LIST ? List.of(command)
            : IntStream.range(0, command.field(Command.LIST_TYPE) == NaiveOrderLists.OTOCO ? 3 : 2).mapToObj(command::order)
                .toList();
    }

    private static List<Long> content(final Command command) {
        final List<Long> content = new ArrayList<>(List.of((long) command.kind().ordinal()));
        if (command.kind() == CommandKind.NEW_ORDER_LIST) {
            IntStream.of(0, 1, 2, 3, Command.LIST_TYPE).forEach(i -> content.add(command.field(i)));
        }
        for (final Command order : orders(command)) {
            IntStream.range(command.kind() == CommandKind.REPLACE ? Command.TYPE : 0, order.fields().length)
                .filter(i -> i != Command.SESSION).forEach(i -> content.add(order.field(i)));
        }
        return content;
    }
}
