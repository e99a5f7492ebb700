package io.bourse.engine.oracle;

import io.bourse.engine.CloseReason;
import io.bourse.engine.RejectReason;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/** Quotes of market makers, and the protection of their quote sets. */
final class NaiveQuotes {
    private static final long HOUR_NS = 3_600_000_000_000L;

    /** A quote set with its limits and the fills of the present window. */
    static final class QuoteSet {
        long accountId;
        int id;
        long windowNs;
        long maxLots;
        long maxFills;
        long maxNet;
        long beganNs;
        long usedNs;
        final List<Long> fills = new ArrayList<>();
        boolean disabled;
    }

    private final NaiveState state;
    private final NaiveValidator validator;
    private final NaiveLifecycle lifecycle;
    private final NaiveOrderCommands orders;

    NaiveQuotes(
        final NaiveState state, final NaiveValidator validator, final NaiveLifecycle lifecycle, final NaiveOrderCommands orders) {
        this.state = state;
        this.validator = validator;
        this.lifecycle = lifecycle;
        this.orders = orders;
    }

    RejectReason reset(final Command command, final NaiveResult result) {
        if (state.account(command.accountId()) == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        result.subject = command.field(3);
        final long windowNs = command.field(0);
        final int id = command.intField(3);
        if (id <= 0 || windowNs <= 0 || windowNs > HOUR_NS || command.field(1) < 0 || command.field(2) < 0) {
            return RejectReason.INVALID_SETTING;
        }
        if (command.field(4) < 0) {
            return RejectReason.INVALID_SETTING;
        }
        QuoteSet set = state.quoteSet(command.accountId(), id);
        if (set == null) {
            if (!makeRoom(command.accountId())) {
                return RejectReason.LIMIT_REACHED;
            }
            set = new QuoteSet();
            set.accountId = command.accountId();
            set.id = id;
            state.quoteSets.add(set);
        }
        set.usedNs = state.nowNs;
        set.windowNs = windowNs;
        set.maxLots = command.field(1);
        set.maxFills = command.field(2);
        set.maxNet = command.field(4);
        set.fills.clear();
        set.disabled = false;
        return null;
    }

    private boolean makeRoom(final long accountId) {
        final List<QuoteSet> own = state.quoteSets.stream().filter(it -> it.accountId == accountId).toList();
        final long ofFamily = state.quoteSets.stream().filter(it -> state.isFamily(it.accountId, accountId)).count();
        return own.size() < state.quoteSetsOfAccountMax &&
            state.hasFreeShare(state.quoteSets.size(), state.quoteSetsMax, accountId, ofFamily < 4) ||
            state.hasRulesOf9() && own.stream().filter(set -> state.nowNs - set.usedNs >= 24 * HOUR_NS &&
                state.open.stream().noneMatch(order -> order.accountId == accountId && order.quoteSet == set.id))
                .findFirst().map(state.quoteSets::remove).isPresent();
    }

    RejectReason quote(final Command command, final NaiveResult result) {
        final NaiveAccount account = state.account(command.accountId());
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        result.subject = command.field(Command.QUOTE_SET);
        if (account.blocked) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        final long session = command.field(Command.QUOTE_SESSION);
        if (session != 0 && state.isSessionBlocked(account.id, session)) {
            return RejectReason.SESSION_BLOCKED;
        }
        final QuoteSet set = state.quoteSet(account.id, command.intField(Command.QUOTE_SET));
        if (set == null || set.disabled) {
            return RejectReason.QUOTE_SET_DISABLED;
        }
        for (int i = Command.QUOTES; i < command.fields().length; i += Command.QUOTE_FIELDS) {
            final RejectReason reason = reject(command, i);
            if (reason != null) {
                return reason;
            }
        }
        set.usedNs = state.nowNs;
        for (int i = Command.QUOTES; i < command.fields().length; i += Command.QUOTE_FIELDS) {
            final int instrument = command.intField(i + 4);
            final NaiveOrder ask = state.quote(set, instrument, 1);
            // The sides of a quote must not cross. Update the ask first if the new bid would reach it.
            final boolean bidLast = ask != null && command.field(i + 1) > 0 && command.field(i) >= ask.price;
            final int first = bidLast ? 1 : 0;
            side(command, i, set, instrument, first, result);
            side(command, i, set, instrument, 1 - first, result);
        }
        return null;
    }

    private RejectReason reject(final Command command, final int quote) {
        final long bid = command.field(quote);
        final long bidLots = command.field(quote + 1);
        final long ask = command.field(quote + 2);
        final long askLots = command.field(quote + 3);
        if (state.instrument(command.intField(quote + 4)) == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (state.rules < 12 && (bidLots < 0 || askLots < 0)) {
            return RejectReason.INVALID_QUANTITY;
        }
        if (state.rules < 12 && (bidLots > 0 && bid < 1 || askLots > 0 && ask < 1)) {
            return RejectReason.INVALID_PRICE;
        }
        return bidLots > 0 && askLots > 0 && ask > 0 && ask <= bid ? RejectReason.QUOTE_CROSSED : null;
    }

    private void side(
        final Command command, final int quote, final QuoteSet set, final int instrument, final int side,
        final NaiveResult result) {
        final long price = command.field(quote + 2 * side);
        final long lots = command.field(quote + 2 * side + 1);
        final NaiveOrder old = state.quote(set, instrument, side);
        RejectReason reason = lots < 0 ? RejectReason.INVALID_QUANTITY : null;
        if (lots > 0 && price < 1) {
            reason = RejectReason.INVALID_PRICE;
        } else if (lots > 0) {
            if (old != null && old.session == command.field(Command.QUOTE_SESSION) && old.price == price &&
                old.remaining == lots) {
                return;
            }
            reason = replace(command, set, instrument, side, price, lots, old);
        }
        if (old != null && (lots == 0 || reason != null)) {
            lifecycle.cancel(old, CloseReason.REQUESTED);
        }
        if (reason != null) {
            result.count++;
            state.log.add(EventKind.QUOTE_REJECTED, set.accountId, set.id, instrument, side, reason.code(),
                ++state.account(set.accountId).reports);
        }
    }

    private RejectReason replace(
        final Command command, final QuoteSet set, final int instrument, final int side, final long price, final long lots,
        final NaiveOrder old) {
        if (old != null && old.session == command.field(Command.QUOTE_SESSION)) {
            final long gone = old.executed + old.prevented;
            if (gone == 0 || old.price == price && lots < old.remaining) {
                return orders.amend(old, state.account(set.accountId), price, lots + gone, new long[4], new NaiveResult());
            }
        }
        final long[] fields = new long[Command.ORDER_FIELDS];
        fields[Command.INSTRUMENT] = instrument;
        fields[Command.SIDE] = side;
        fields[Command.TYPE] = NaiveOrder.LIMIT_MAKER;
        fields[Command.TIME_IN_FORCE] = NaiveOrder.GTC;
        fields[Command.PRICE] = price;
        fields[Command.QUANTITY] = lots;
        fields[Command.SESSION] = command.field(Command.QUOTE_SESSION);
        fields[Command.ON_DISCONNECT] = 1;
        final NaiveOrder order =
            new NaiveOrder(new Command(CommandKind.NEW_ORDER, command.timestampNs(), set.accountId, fields), null);
        order.quoteSet = set.id;
        final RejectReason reason = validator.reject(order, old);
        if (reason == null) {
            final BigInteger reservation = validator.reservation(order, old);
            if (old != null) {
                lifecycle.cancel(old, CloseReason.REPLACED);
            }
            orders.accept(order, reservation, new NaiveResult());
        }
        return reason;
    }

    /** Records a fill of a quote, with negative lots for a sale, and returns whether it triggers the protection. */
    static boolean isTooMuch(final QuoteSet set, final long lots, final long nowNs) {
        if (set.fills.isEmpty() || nowNs >= set.beganNs + set.windowNs) {
            set.fills.clear();
            set.beganNs = nowNs;
        }
        set.fills.add(lots);
        BigInteger sum = BigInteger.ZERO;
        BigInteger net = BigInteger.ZERO;
        for (final long fill : set.fills) {
            sum = sum.add(BigInteger.valueOf(fill).abs());
            net = net.add(BigInteger.valueOf(fill));
        }
        set.disabled = set.maxFills > 0 && set.fills.size() >= set.maxFills ||
            set.maxLots > 0 && sum.compareTo(BigInteger.valueOf(set.maxLots)) >= 0 ||
            set.maxNet > 0 && net.abs().compareTo(BigInteger.valueOf(set.maxNet)) >= 0;
        return set.disabled;
    }
}
