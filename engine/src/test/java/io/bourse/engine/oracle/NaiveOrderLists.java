package io.bourse.engine.oracle;

import io.bourse.engine.CloseReason;
import io.bourse.engine.OrderStatus;
import io.bourse.engine.RejectReason;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/** Enters and cancels order lists. {@link NaiveLifecycle} handles the effect of a closed order on its list. */
final class NaiveOrderLists {
    static final int OCO = 1;
    static final int OTO = 2;
    static final int OTOCO = 3;

    private final NaiveState state;
    private final NaiveValidator validator;
    private final NaiveLifecycle lifecycle;
    private final NaiveOrderCommands orders;

    NaiveOrderLists(
        final NaiveState state, final NaiveValidator validator, final NaiveLifecycle lifecycle, final NaiveOrderCommands orders) {
        this.state = state;
        this.validator = validator;
        this.lifecycle = lifecycle;
        this.orders = orders;
    }

    RejectReason enter(final Command command, final NaiveResult result) {
        final RejectReason reason = tryEnter(command, result);
        if (reason != null) {
            result.status = OrderStatus.REJECTED.code();
        }
        return reason;
    }

    private RejectReason tryEnter(final Command command, final NaiveResult result) {
        final int type = command.intField(Command.LIST_TYPE);
        if (type < OCO || type > OTOCO) {
            return RejectReason.INVALID_ORDER_LIST;
        }
        final List<NaiveOrder> list = new ArrayList<>();
        boolean texts = NaiveText.isText(command.fields(), 0);
        for (int i = 0; i < (type == OTOCO ? 3 : 2); i++) {
            final NaiveOrder order = new NaiveOrder(command.order(i), null);
            texts &= NaiveText.isText(order.command.fields(), Command.ID);
            list.add(order);
        }
        if (!texts) {
            return RejectReason.MALFORMED;
        }
        final NaiveOrder first = list.get(0);
        result.echo(first.command.fields(), Command.ID);
        if (type != OTO && !isPair(list.get(list.size() - 2), list.get(list.size() - 1))) {
            return RejectReason.INVALID_ORDER_LIST;
        }
        if (isRepeat(command, list, result)) {
            return null;
        }
        final RejectReason retried = orders.retries.reject(command, result);
        if (retried != null) {
            return retried;
        }
        for (final NaiveOrder order : list) {
            order.list = list;
            order.listCommand = command;
        }
        final RejectReason reason = reject(type, list, result);
        if (reason == null) {
            accept(type, list, result);
            orders.retries.remember(command, first.id);
        }
        return reason;
    }

    private static boolean isPair(final NaiveOrder one, final NaiveOrder other) {
        return one.side == other.side && one.quantity == other.quantity && (one.isStop() || one.type == NaiveOrder.LIMIT_MAKER) &&
            other.isStop();
    }

    /** A request is a retry if the first order is open and all orders of the list have the same content. */
    private boolean isRepeat(final Command command, final List<NaiveOrder> list, final NaiveResult result) {
        if (state.account(command.accountId()) == null) {
            return false;
        }
        final NaiveOrder known = state.find(command.accountId(), 0, list.get(0).command.fields(), Command.ID);
        if (known == null || known.listCommand == null || known.list.get(0) != known || known.list.size() != list.size() ||
            known.listCommand.field(Command.LIST_TYPE) != command.field(Command.LIST_TYPE)) {
            return false;
        }
        for (int i = 0; i < list.size(); i++) {
            final Command before = known.listCommand.order(i);
            for (int field = 0; field < Command.ORDER_FIELDS; field++) {
                if (field != Command.SESSION && before.content(field) != list.get(i).command.content(field)) {
                    return false;
                }
            }
        }
        result.showOpen(known);
        return true;
    }

    private RejectReason reject(final int type, final List<NaiveOrder> list, final NaiveResult result) {
        RejectReason reason = null;
        for (final NaiveOrder order : list) {
            reason = order.working() == null ? validator.reject(order, null) : validator.rejectPending(order);
            if (reason == null && type == OCO && !order.isStop() &&
                state.instrument(order.instrumentId).isOutsideBand(order.price)) {
                reason = RejectReason.PRICE_OUTSIDE_BAND;
            }
            if (reason != null) {
                result.echo(order.command.fields(), Command.ID);
                break;
            }
            validator.listed.add(order);
        }
        validator.listed.clear();
        return reason;
    }

    /** Accepts the orders from last to first. An OCO pair locks the larger of its two reservations. */
    private void accept(final int type, final List<NaiveOrder> list, final NaiveResult result) {
        final NaiveOrder first = list.get(0);
        final Command command = first.listCommand;
        final long listId = state.lastOrderId + 1;
        state.log.add(EventKind.LIST, listId, first.accountId, first.instrumentId, type, command.field(0), command.field(1),
            command.field(2), command.field(3));
        final BigInteger reservation = validator.reservation(first, null);
        final BigInteger more = type != OCO ? BigInteger.ZERO
            : validator.reservation(list.get(1), null).subtract(reservation).max(BigInteger.ZERO);
        for (int i = list.size() - 1; i >= 0; i--) {
            final NaiveOrder order = list.get(i);
            order.listId = listId;
            if (order.working() == null) {
                orders.accept(order, i == 0 ? reservation : more, result);
            } else {
                order.location = NaiveOrder.Location.PENDING;
                orders.announce(order);
                state.open.add(order);
            }
        }
    }

    RejectReason cancel(final Command command, final NaiveResult result) {
        final long listId = command.field(0);
        if (listId <= 0) {
            return RejectReason.MALFORMED;
        }
        if (state.account(command.accountId()) == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        result.subject = listId;
        result.count = lifecycle.cancelAll(order -> order.accountId == command.accountId() && order.listId == listId,
            CloseReason.REQUESTED);
        return result.count == 0 ? RejectReason.UNKNOWN_ORDER : null;
    }
}
