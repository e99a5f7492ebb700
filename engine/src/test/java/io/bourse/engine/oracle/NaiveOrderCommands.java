package io.bourse.engine.oracle;

import io.bourse.engine.CloseReason;
import io.bourse.engine.OrderStatus;
import io.bourse.engine.RejectReason;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.Comparator;

/** New order, replace, amend, cancel. */
final class NaiveOrderCommands {
    static final int CANCEL_REGARDLESS = 1;
    static final int KEEP_TOTAL = 2;
    static final int ONLY_UNFILLED = 4;

    final NaiveRetries retries;
    private final NaiveState state;
    private final NaiveLedger ledger;
    private final NaiveValidator validator;
    private final NaiveLifecycle lifecycle;
    private final NaiveStops stops;
    private final NaiveMatching matching;

    NaiveOrderCommands(
        final NaiveState state, final NaiveLedger ledger, final NaiveValidator validator, final NaiveLifecycle lifecycle,
        final NaiveStops stops, final NaiveMatching matching) {
        this.state = state;
        retries = new NaiveRetries(state);
        this.ledger = ledger;
        this.validator = validator;
        this.lifecycle = lifecycle;
        this.stops = stops;
        this.matching = matching;
    }

    RejectReason enter(final Command command, final NaiveResult result) {
        result.echo(command.fields(), Command.ID);
        final RejectReason reason = tryEnter(command, result);
        if (reason != null) {
            result.status = OrderStatus.REJECTED.code();
        }
        return reason;
    }

    private RejectReason tryEnter(final Command command, final NaiveResult result) {
        if (!NaiveText.isText(command.fields(), Command.ID)) {
            return RejectReason.MALFORMED;
        }
        if (isRepeat(command, result)) {
            return null;
        }
        final RejectReason retried = retries.reject(command, result);
        if (retried != null) {
            return retried;
        }
        final NaiveOrder order = new NaiveOrder(command, null);
        if (state.hasRulesOf9() && order.side == 1 && order.type == NaiveOrder.MARKET && order.amount > 0 &&
            order.quantity == 0 && state.instrument(order.instrumentId) != null) {
            sellByQuantity(order, state.instrument(order.instrumentId));
        }
        final RejectReason reason = validator.reject(order, null);
        if (reason == null) {
            accept(order, validator.reservation(order, null), result);
            retries.remember(command, order.id);
        }
        return reason;
    }

    private void sellByQuantity(final NaiveOrder order, final NaiveInstrument instrument) {
        BigInteger left = BigInteger.valueOf(order.amount);
        for (final NaiveOrder bid : state.resting(instrument.id).stream().filter(NaiveOrder::isBuy)
            .sorted(Comparator.comparingLong(it -> -it.price)).toList()) {
            final long lots = Math.min(bid.remaining, left.divide(instrument.quoteOf(bid.price, 1)).longValueExact());
            order.quantity += lots;
            left = left.subtract(instrument.quoteOf(bid.price, lots));
            if (lots < bid.remaining) {
                break;
            }
        }
        order.quantity = order.quantity / instrument.quantityStep * instrument.quantityStep;
        order.remaining = order.quantity;
        order.amount = 0;
    }

    RejectReason replace(final Command command, final NaiveResult result) {
        result.echo(command.fields(), Command.ID);
        final RejectReason reason = tryReplace(command, result);
        if (reason != null) {
            result.status = OrderStatus.REJECTED.code();
        }
        return reason;
    }

    private RejectReason tryReplace(final Command command, final NaiveResult result) {
        if (!isName(command, Command.ORIGINAL) || !NaiveText.isText(command.fields(), Command.ID)) {
            return RejectReason.MALFORMED;
        }
        final int mode = command.intField(Command.MODE);
        if (mode < 0 || mode > 7 || (mode & KEEP_TOTAL) != 0 && command.field(Command.AMOUNT) != 0) {
            return RejectReason.INVALID_SETTING;
        }
        if (state.account(command.accountId()) == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (isRepeat(command, result)) {
            return null;
        }
        final NaiveOrder original = find(command, Command.ORIGINAL);
        final boolean keepsId = original != null && original == state.find(command.accountId(), 0, command.fields(), Command.ID);
        final RejectReason retried = keepsId ? null : retries.reject(command, result);
        if (retried != null) {
            return retried;
        }
        if (original == null) {
            return RejectReason.UNKNOWN_ORDER;
        }
        if (lifecycle.isLinked(original)) {
            return RejectReason.ORDER_NOT_AMENDABLE;
        }
        final NaiveOrder order = new NaiveOrder(command, original);
        if ((mode & ONLY_UNFILLED) != 0 && original.executed > 0) {
            return RejectReason.ORDER_ALREADY_TRADED;
        }
        boolean reached = false;
        if ((mode & KEEP_TOTAL) != 0 && order.quantity > 0) {
            order.quantity -= original.executed;
            order.remaining = order.quantity;
            reached = order.quantity <= 0;
        }
        final RejectReason reason = reached ? RejectReason.ORDER_ALREADY_TRADED : validator.reject(order, original);
        if (reason == null) {
            final BigInteger reservation = validator.reservation(order, original);
            lifecycle.cancel(original, CloseReason.REPLACED);
            accept(order, reservation, result);
            if (!keepsId) {
                retries.remember(command, order.id);
            }
        } else if (reached || (mode & CANCEL_REGARDLESS) != 0) {
            lifecycle.cancel(original, CloseReason.REQUESTED);
            result.count = 1;
        }
        return reason;
    }

    private boolean isRepeat(final Command command, final NaiveResult result) {
        if (state.account(command.accountId()) == null) {
            return false;
        }
        final NaiveOrder known = state.find(command.accountId(), 0, command.fields(), Command.ID);
        if (known == null || !known.hasContentOf(command)) {
            return false;
        }
        result.showOpen(known);
        return true;
    }

    void accept(final NaiveOrder order, final BigInteger reservation, final NaiveResult result) {
        announce(order);
        ledger.lock(order, reservation);
        if (order.isStop()) {
            order.location = NaiveOrder.Location.PARKED;
            order.turn = ++state.lastTurn;
            state.open.add(order);
            result.show(order, OrderStatus.NEW);
        } else {
            result.show(order, matching.match(order));
            stops.collect(state.instrument(order.instrumentId));
        }
    }

    /** Assigns the order id and reports the order as accepted. */
    void announce(final NaiveOrder order) {
        order.id = ++state.lastOrderId;
        state.unusedInstruments.remove((long) order.instrumentId);
        order.enteredNs = state.nowNs;
        final Command it = order.command;
        state.log.add(EventKind.ACCEPTED, order.id, order.accountId, order.instrumentId, order.side, order.type,
            order.timeInForce, order.price, order.quantity, order.amount, order.remaining, order.stop, order.trailing,
            order.display, order.expires, order.prevention, order.session, order.onDisconnect ? 1 : 0, order.enteredNs,
            it.field(Command.ID), it.field(Command.ID + 1), it.field(Command.ID + 2), it.field(Command.ID + 3),
            order.listId, order.location == NaiveOrder.Location.PENDING ? 1 : 0, state.report(order), order.quoteSet);
    }

    RejectReason cancel(final Command command, final NaiveResult result) {
        if (!isName(command, 0)) {
            return RejectReason.MALFORMED;
        }
        result.echo(command.fields(), 1);
        if (command.accountId() != 0 && state.account(command.accountId()) == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        final NaiveOrder order = find(command, 0);
        if (order == null) {
            return RejectReason.UNKNOWN_ORDER;
        }
        if (command.kind() == CommandKind.CANCEL_UNFILLED && order.executed > 0) {
            return RejectReason.ORDER_ALREADY_TRADED;
        }
        lifecycle.cancel(order, CloseReason.REQUESTED);
        result.show(order, OrderStatus.CANCELLED);
        return null;
    }

    RejectReason cancelAll(final Command command, final NaiveResult result) {
        final int instrument = command.intField(0);
        final int side = command.intField(1);
        final long session = command.field(2);
        if (instrument != 0 && state.instrument(instrument) == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (side != 0 && side != 1 && side != 255) {
            return RejectReason.INVALID_SIDE;
        }
        if (state.account(command.accountId()) == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        result.subject = command.accountId();
        result.count = lifecycle.cancelAll(order -> order.accountId == command.accountId() &&
            (instrument == 0 || order.instrumentId == instrument) && (side == 255 || order.side == side) &&
            (session == 0 || order.session == session), CloseReason.CANCEL_ALL);
        return null;
    }

    RejectReason amend(final Command command, final NaiveResult result) {
        final long[] newName = Arrays.copyOfRange(command.fields(), Command.NEW_ID, Command.NEW_ID + 4);
        if (!isName(command, 0) || !NaiveText.isText(newName, 0)) {
            return RejectReason.MALFORMED;
        }
        result.echo(command.fields(), 1);
        final NaiveAccount account = state.account(command.accountId());
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        final NaiveOrder order = find(command, 0);
        if (order == null) {
            return RejectReason.UNKNOWN_ORDER;
        }
        final NaiveOrder named = state.find(order.accountId, 0, newName, 0);
        if (named != null && named != order) {
            return RejectReason.DUPLICATE_CLIENT_ORDER_ID;
        }
        if (state.hasRulesOf9() && command.field(5) == Long.MIN_VALUE + 1) {
            return command.field(6) < order.quantity ?
                amend(order, account, order.price, command.field(6), newName, result) : RejectReason.INVALID_QUANTITY;
        }
        final boolean keepsPrice = state.hasRulesOf9() && command.field(5) == Long.MIN_VALUE;
        final boolean keepsQuantity = state.hasRulesOf9() && command.field(6) == Long.MIN_VALUE;
        return amend(order, account, keepsPrice ? order.price : command.field(5),
            keepsQuantity ? order.quantity : command.field(6), newName, result);
    }

    RejectReason amend(
        final NaiveOrder order, final NaiveAccount account, final long price, final long quantity, final long[] newName,
        final NaiveResult result) {
        RejectReason reason = rejectAmend(order, account, price, quantity);
        if (reason != null) {
            return reason;
        }
        if (quantity <= order.executed + order.prevented) {
            lifecycle.cancel(order, CloseReason.AMENDED);
            result.show(order, OrderStatus.CANCELLED);
            return null;
        }
        if (order.display != 0 && NaiveValidator.hasTooManySlices(order.display, quantity)) {
            return RejectReason.INVALID_DISPLAY_QUANTITY;
        }
        final NaiveInstrument instrument = state.instrument(order.instrumentId);
        reason = NaiveValidator.rejectLots(price, quantity, instrument);
        reason = reason != null ? reason : NaiveValidator.rejectNotional(instrument.quoteOf(price, quantity), instrument);
        reason = reason != null ? reason : rejectOpenAmend(order, account, price, quantity);
        if (reason == null) {
            order.rename(newName);
            change(order, price, quantity, result);
        }
        return reason;
    }

    private RejectReason rejectAmend(
        final NaiveOrder order, final NaiveAccount account, final long price, final long quantity) {
        final NaiveInstrument instrument = state.instrument(order.instrumentId);
        if (order.location != NaiveOrder.Location.RESTING || order.isDue(state.nowNs) || lifecycle.isLinked(order)) {
            return RejectReason.ORDER_NOT_AMENDABLE;
        }
        if (!instrument.takesOrders()) {
            return RejectReason.INSTRUMENT_NOT_TRADING;
        }
        if (account.blocked || order.session != 0 && state.isSessionBlocked(account.id, order.session)) {
            throw new IllegalStateException("a blocked account or session has an open order: " + order.id);
        }
        if (price <= 0) {
            return RejectReason.INVALID_PRICE;
        }
        return quantity <= 0 ? RejectReason.INVALID_QUANTITY : null;
    }

    /** Validates an amend that leaves the order open. The new values are applied for the checks and then reverted. */
    private RejectReason rejectOpenAmend(
        final NaiveOrder order, final NaiveAccount account, final long price, final long quantity) {
        final NaiveInstrument instrument = state.instrument(order.instrumentId);
        final long oldPrice = order.price;
        final long oldRemaining = order.remaining;
        final BigInteger oldNotional = state.openNotional(order);
        final boolean moved = price != oldPrice;
        final boolean sharesLevel = state.resting(instrument.id).stream()
            .anyMatch(it -> it != order && it.side == order.side && it.price == oldPrice);
        order.price = price;
        order.remaining = quantity - order.executed - order.prevented;
        final BigInteger difference = ledger.reservation(order, price, order.remaining).subtract(order.locked);
        RejectReason reason = null;
        if (moved && instrument.bandMode == 0 && instrument.isOutsideBand(price)) {
            reason = RejectReason.PRICE_OUTSIDE_BAND;
        } else if (state.openNotional(order).compareTo(oldNotional) > 0 && validator.isAboveOpenNotional(order, order, account)) {
            reason = RejectReason.OPEN_NOTIONAL_ABOVE_LIMIT;
        } else if (moved && sharesLevel && !state.hasRoom(order, NaiveOrder.Location.RESTING, order, 0)) {
            reason = RejectReason.LIMIT_REACHED;
        } else if (moved && order.type == NaiveOrder.LIMIT_MAKER && validator.wouldCross(order)) {
            reason = RejectReason.POST_ONLY_WOULD_CROSS;
        } else if (difference.compareTo(ledger.spendable(order)) > 0) {
            reason = RejectReason.INSUFFICIENT_BALANCE;
        }
        order.price = oldPrice;
        order.remaining = oldRemaining;
        return reason;
    }

    private void change(final NaiveOrder order, final long price, final long quantity, final NaiveResult result) {
        final boolean keeps = price == order.price && quantity <= order.quantity;
        if (!keeps) {
            state.touch(order);
            order.location = NaiveOrder.Location.MATCHING;
        }
        order.price = price;
        order.quantity = quantity;
        order.remaining = quantity - order.executed - order.prevented;
        state.log.add(EventKind.AMENDED, order.id, price, quantity, order.remaining, keeps ? 1 : 0, state.report(order));
        final BigInteger difference = ledger.reservation(order, price, order.remaining).subtract(order.locked);
        if (difference.signum() > 0) {
            ledger.lock(order, difference);
        } else {
            ledger.release(order, difference.negate());
        }
        if (keeps) {
            state.changedBooks.add(order.instrumentId);
            if (order.remaining < order.shown) {
                order.shown = order.remaining;
                state.touch(order);
            }
            result.showOpen(order);
            return;
        }
        result.show(order, matching.match(order));
        stops.collect(state.instrument(order.instrumentId));
    }

    /** Finds an order by id or, if the id is 0, by the client order id in the next four fields. */
    private NaiveOrder find(final Command command, final int offset) {
        return state.find(command.accountId(), command.field(offset), command.fields(), offset + 1);
    }

    private static boolean isName(final Command command, final int offset) {
        final long orderId = command.field(offset);
        final boolean hasWords = (command.field(offset + 1) | command.field(offset + 2) | command.field(offset + 3) |
            command.field(offset + 4)) != 0;
        return NaiveText.isText(command.fields(), offset + 1) && (orderId > 0 || orderId == 0 && hasWords);
    }
}
