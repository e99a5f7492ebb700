package io.bourse.engine.oracle;

import io.bourse.engine.RejectReason;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks rules 2 to 28 for a new order, in order. For a replace, the original order is treated as cancelled. */
final class NaiveValidator {
    private static final int TRAILING_MAX = 9_999;

    private final NaiveState state;
    private final NaiveLedger ledger;
    /** Orders of the same list that have passed validation. They count as open orders. */
    final List<NaiveOrder> listed = new ArrayList<>();

    NaiveValidator(final NaiveState state, final NaiveLedger ledger) {
        this.state = state;
        this.ledger = ledger;
    }

    RejectReason reject(final NaiveOrder order, final NaiveOrder original) {
        final NaiveInstrument instrument = state.instrument(order.instrumentId);
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (!instrument.takesOrders()) {
            return RejectReason.INSTRUMENT_NOT_TRADING;
        }
        final NaiveAccount account = state.account(order.accountId);
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (account.blocked) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        if (order.session != 0 && state.isSessionBlocked(order.accountId, order.session)) {
            return RejectReason.SESSION_BLOCKED;
        }
        RejectReason reason = rejectCodes(order, instrument);
        reason = reason != null ? reason : rejectNumbers(order);
        reason = reason != null ? reason : rejectSize(order, instrument);
        reason = reason != null ? reason : rejectPrices(order, instrument);
        return reason != null ? reason : rejectState(order, original, instrument, account);
    }

    /** Validates a pending order whose working order has passed validation. */
    RejectReason rejectPending(final NaiveOrder order) {
        final NaiveInstrument instrument = state.instrument(order.instrumentId);
        final long price = order.hasLimit() ? order.price : order.stop;
        RejectReason reason = rejectCodes(order, instrument);
        reason = reason != null ? reason : rejectNumbers(order);
        reason = reason != null ? reason : rejectLots(order.price, order.quantity, instrument);
        reason = reason != null || price == 0 ? reason : rejectNotional(instrument.quoteOf(price, order.quantity), instrument);
        reason = reason != null ? reason : rejectId(order, null);
        reason = reason != null ? reason : rejectCount(order, null, state.account(order.accountId));
        return reason == null && state.hasRulesOf9() && order.trailing != 0 && !hasStopRoom(order, null)
            ? RejectReason.LIMIT_REACHED : reason;
    }

    private RejectReason rejectId(final NaiveOrder order, final NaiveOrder original) {
        if (!order.hasClientId()) {
            return null;
        }
        final NaiveOrder same = state.find(order.accountId, 0, order.command.fields(), Command.ID);
        boolean taken = same != null && same != original;
        for (final NaiveOrder earlier : listed) {
            taken |= earlier.hasClientId(order.command.fields(), Command.ID);
        }
        return taken ? RejectReason.DUPLICATE_CLIENT_ORDER_ID : null;
    }

    private RejectReason rejectCodes(final NaiveOrder order, final NaiveInstrument instrument) {
        if (order.side != 0 && order.side != 1) {
            return RejectReason.INVALID_SIDE;
        }
        if (state.isStorageLow()) {
            return RejectReason.STORAGE_LOW;
        }
        if (order.type < NaiveOrder.LIMIT || order.type > NaiveOrder.TAKE_PROFIT_LIMIT) {
            return RejectReason.INVALID_ORDER_TYPE;
        }
        final boolean known = order.timeInForce >= NaiveOrder.GTC && order.timeInForce <= NaiveOrder.DAY;
        final boolean fits = switch (order.type) {
            case NaiveOrder.MARKET -> order.timeInForce == NaiveOrder.IOC;
            case NaiveOrder.LIMIT_MAKER, NaiveOrder.STOP_LOSS, NaiveOrder.TAKE_PROFIT -> !order.isImmediate();
            default -> true;
        };
        if (!known || !fits) {
            return RejectReason.INVALID_TIME_IN_FORCE;
        }
        order.prevention = prevention(order);
        if (order.prevention < 0 || order.prevention > NaiveMatching.DECREMENT ||
            order.prevention == NaiveMatching.DECREMENT && order.amount != 0) {
            return RejectReason.INVALID_SELF_TRADE_PREVENTION;
        }
        if (order.trailing != 0 && (!order.isStop() || order.trailing < 0 || order.trailing > TRAILING_MAX)) {
            return RejectReason.INVALID_TRAILING_DELTA;
        }
        final boolean wantsStop = order.isStop() && (order.trailing == 0 || order.dormant);
        if (wantsStop ? order.stop <= 0 || order.stop > instrument.maxPrice : order.stop != 0) {
            return RejectReason.INVALID_STOP_PRICE;
        }
        return null;
    }

    private RejectReason rejectNumbers(final NaiveOrder order) {
        if (order.display != 0 &&
            (order.display < 0 || order.display > order.quantity || !order.hasLimit() || order.isImmediate() ||
                hasTooManySlices(order.display, order.quantity))) {
            return RejectReason.INVALID_DISPLAY_QUANTITY;
        }
        if (order.timeInForce == NaiveOrder.GTD ? order.expires <= state.nowNs : order.expires != 0) {
            return RejectReason.INVALID_EXPIRY;
        }
        final long minimum = order.command.field(Command.MINIMUM);
        if (minimum != 0 &&
            (minimum < 0 || minimum > order.quantity || order.type != NaiveOrder.LIMIT || order.timeInForce != NaiveOrder.IOC)) {
            return RejectReason.INVALID_MINIMUM_QUANTITY;
        }
        final RejectReason unpriced = price(order);
        if (unpriced != null) {
            return unpriced;
        }
        if (order.hasLimit() ? order.price <= 0 : order.price != 0) {
            return RejectReason.INVALID_PRICE;
        }
        if (order.quantity <= 0 && !(order.type == NaiveOrder.MARKET && order.amount != 0)) {
            return RejectReason.INVALID_QUANTITY;
        }
        if (order.amount != 0 &&
            (order.amount < 0 || order.type != NaiveOrder.MARKET || !order.isBuy() || order.quantity != 0)) {
            return RejectReason.INVALID_AMOUNT;
        }
        return null;
    }

    /** Gives a pegged or sliding order its limit. */
    private RejectReason price(final NaiveOrder order) {
        final long pricing = order.command.field(Command.PRICING);
        final long offset = order.command.field(Command.PEG_OFFSET);
        final boolean pegged = pricing == NaiveOrder.PRIMARY_PEG || pricing == NaiveOrder.MARKET_PEG;
        final boolean valid = pegged ? offset >= 0 && offset <= 100 && order.hasLimit() && !order.isStop()
            : offset == 0 && (pricing == 0 || pricing == NaiveOrder.SLIDE && order.type == NaiveOrder.LIMIT_MAKER);
        if (!valid) {
            return RejectReason.INVALID_PRICING;
        }
        if (pegged && order.price >= 0) {
            final boolean toBids = order.isBuy() == (pricing == NaiveOrder.PRIMARY_PEG);
            final List<Long> prices = state.resting(order.instrumentId).stream()
                .filter(it -> it.isBuy() == toBids && !it.isDue(state.nowNs)).map(it -> it.price).distinct().sorted().toList();
            if (offset >= prices.size()) {
                return RejectReason.NO_REFERENCE_PRICE;
            }
            final long peg = (toBids ? prices.reversed() : prices).get((int) offset);
            order.price = order.price == 0 ? peg : order.isBuy() ? Math.min(peg, order.price) : Math.max(peg, order.price);
        } else if (pricing == NaiveOrder.SLIDE && order.price > 0 && wouldCross(order)) {
            final NaiveInstrument instrument = state.instrument(order.instrumentId);
            final long slid = state.best(instrument.id, !order.isBuy(), true).price +
                (order.isBuy() ? -instrument.priceStep : instrument.priceStep);
            order.price = slid > 0 && slid <= instrument.maxPrice ? slid : order.price;
        }
        return null;
    }

    static boolean hasTooManySlices(final long display, final long quantity) {
        return BigInteger.valueOf(display).multiply(BigInteger.valueOf(1_000)).compareTo(BigInteger.valueOf(quantity)) < 0;
    }

    private RejectReason rejectSize(final NaiveOrder order, final NaiveInstrument instrument) {
        if (order.amount == 0) {
            final RejectReason reason = rejectLots(order.price, order.quantity, instrument);
            if (reason != null) {
                return reason;
            }
        }
        if (instrument.state == NaiveInstrument.AUCTION && !order.isStop() &&
            (order.isImmediate() || order.command.field(Command.PRICING) != 0)) {
            return RejectReason.NOT_ALLOWED_IN_AUCTION;
        }
        if (order.trailing != 0 && !order.dormant) {
            if (instrument.lastPrice == 0) {
                return RejectReason.NO_REFERENCE_PRICE;
            }
            order.startTrailing(instrument);
            order.firstStop = order.stop;
        }
        if (order.type == NaiveOrder.MARKET && order.amount == 0) {
            return null;
        }
        return rejectNotional(order.amount != 0 ? BigInteger.valueOf(order.amount)
            : instrument.quoteOf(order.hasLimit() ? order.price : order.stop, order.quantity), instrument);
    }

    static RejectReason rejectLots(final long price, final long quantity, final NaiveInstrument instrument) {
        return price > instrument.maxPrice ? RejectReason.PRICE_ABOVE_MAXIMUM
            : quantity < instrument.minQuantity ? RejectReason.QUANTITY_BELOW_MINIMUM
            : quantity > instrument.maxQuantity ? RejectReason.QUANTITY_ABOVE_MAXIMUM
            : price % instrument.priceStep != 0 ? RejectReason.PRICE_OFF_STEP
            : quantity % instrument.quantityStep != 0 ? RejectReason.QUANTITY_OFF_STEP : null;
    }

    static RejectReason rejectNotional(final BigInteger notional, final NaiveInstrument instrument) {
        return notional.bitLength() >= Long.SIZE ? RejectReason.OVERFLOW
            : notional.longValueExact() < instrument.minNotional ? RejectReason.NOTIONAL_BELOW_MINIMUM
            : notional.longValueExact() > instrument.maxNotional ? RejectReason.NOTIONAL_ABOVE_MAXIMUM : null;
    }

    private RejectReason rejectPrices(final NaiveOrder order, final NaiveInstrument instrument) {
        if (order.type == NaiveOrder.MARKET && instrument.range > 0 && instrument.average.price() == 0 &&
            state.best(instrument.id, !order.isBuy(), true) == null) {
            return RejectReason.NO_REFERENCE_PRICE;
        }
        if ((order.type == NaiveOrder.LIMIT || order.type == NaiveOrder.LIMIT_MAKER) && instrument.bandMode == 0 &&
            instrument.isOutsideBand(order.price)) {
            return RejectReason.PRICE_OUTSIDE_BAND;
        }
        return order.isStop() && (order.trailing == 0 || order.dormant) && instrument.lastPrice != 0 &&
            order.conditionHolds(instrument.lastPrice) ? RejectReason.WOULD_TRIGGER_IMMEDIATELY : null;
    }

    private RejectReason rejectState(
        final NaiveOrder order, final NaiveOrder original, final NaiveInstrument instrument, final NaiveAccount account) {
        final RejectReason taken = rejectId(order, original);
        if (taken != null) {
            return taken;
        }
        if (order.isStop() || !order.isImmediate()) {
            final RejectReason reason = rejectCount(order, original, account);
            if (reason != null) {
                return reason;
            }
            if (order.isStop() ? !hasStopRoom(order, original)
                : !state.hasRoom(order, NaiveOrder.Location.RESTING, original, listed.size())) {
                return RejectReason.LIMIT_REACHED;
            }
        }
        if (order.type == NaiveOrder.LIMIT_MAKER && wouldCross(order)) {
            return RejectReason.POST_ONLY_WOULD_CROSS;
        }
        return needed(order, original).compareTo(money(order, original)) > 0 ? RejectReason.INSUFFICIENT_BALANCE : null;
    }

    private RejectReason rejectCount(final NaiveOrder order, final NaiveOrder original, final NaiveAccount account) {
        final int gone = (original == null ? 0 : 1) - listed.size();
        final int count = state.openCount(account.id) - gone;
        if (account.maxOrders != 0 && count >= account.maxOrders || count >= state.limits.openOrdersPerAccount()) {
            return RejectReason.TOO_MANY_OPEN_ORDERS;
        }
        if (isAboveOpenNotional(order, original, account)) {
            return RejectReason.OPEN_NOTIONAL_ABOVE_LIMIT;
        }
        return state.hasShare(state.open.size() - gone, state.limits.openOrders(), original == null ? count : 0,
            state.limits.openOrdersPerAccount()) ? null : RejectReason.LIMIT_REACHED;
    }

    /** Returns whether there is capacity to park the stop. */
    boolean hasStopRoom(final NaiveOrder order, final NaiveOrder original) {
        if (order.trailing == 0) {
            return state.hasRoom(order, NaiveOrder.Location.PARKED, original, listed.size());
        }
        if (state.hasRulesOf9()) {
            final List<NaiveOrder> places = Stream.concat(listed.stream(), state.open.stream().filter(it ->
                it.location == NaiveOrder.Location.PARKED || it.location == NaiveOrder.Location.PENDING ||
                    it.location == NaiveOrder.Location.ENTERING))
                .filter(it -> it.trailing != 0 && it.instrumentId == order.instrumentId).collect(Collectors.toList());
            final boolean replaces = places.remove(original);
            final long held = places.stream().filter(it -> state.isFamily(it.accountId, order.accountId)).count();
            return held < state.limits.trailingOrdersPerAccount() && state.hasShare(
                places.size(), state.limits.trailingOrders(), replaces ? 0 : held, state.limits.trailingOrdersPerAccount());
        }
        final List<NaiveOrder> trailing = state.open.stream().filter(it -> it != original && it.trailing != 0 &&
            it.instrumentId == order.instrumentId && it.location == NaiveOrder.Location.PARKED).toList();
        final long own = trailing.stream().filter(it -> state.isFamily(it.accountId, order.accountId)).count();
        return trailing.size() + listed.size() < state.limits.trailingOrders() &&
            own + listed.size() < state.limits.trailingOrdersPerAccount();
    }

    boolean isAboveOpenNotional(final NaiveOrder order, final NaiveOrder gone, final NaiveAccount account) {
        if (account.maxNotional == 0) {
            return false;
        }
        BigInteger sum = state.openNotional(order);
        for (final NaiveOrder other : state.open) {
            if (other != gone && other != order && state.isFamily(other.accountId, account.id) &&
                other.instrumentId == order.instrumentId) {
                sum = sum.add(state.openNotional(other));
            }
        }
        for (final NaiveOrder earlier : listed) {
            // A working order that will not rest does not count.
            sum = earlier.working() == null && earlier.isImmediate() && !earlier.isStop()
                ? sum : sum.add(state.openNotional(earlier));
        }
        return sum.compareTo(BigInteger.valueOf(account.maxNotional)) > 0;
    }

    boolean wouldCross(final NaiveOrder order) {
        final NaiveOrder best = state.best(order.instrumentId, !order.isBuy(), true);
        return best != null && (order.isBuy() ? best.price <= order.price : best.price >= order.price);
    }

    private BigInteger money(final NaiveOrder order, final NaiveOrder original) {
        final BigInteger available = ledger.spendable(order);
        return original == null ? available : available.add(original.locked);
    }

    /** Returns the minimum balance that the order requires. */
    private BigInteger needed(final NaiveOrder order, final NaiveOrder original) {
        final NaiveInstrument instrument = state.instrument(order.instrumentId);
        if (!order.isBuy() || order.hasLimit() || order.isByAmount()) {
            return reservation(order, original);
        }
        if (order.isStop()) {
            return instrument.quoteOf(order.stop, order.quantity);
        }
        final NaiveOrder best = state.best(instrument.id, false, true);
        return instrument.quoteOf(best == null ? 1 : best.price, 1);
    }

    /** Returns the funds to lock. For a buy without a limit this is the maximum cost, capped by the balance. */
    BigInteger reservation(final NaiveOrder order, final NaiveOrder original) {
        return order.hasLimit() || !order.isBuy() || order.isByAmount() ? most(order) : most(order).min(money(order, original));
    }

    BigInteger most(final NaiveOrder order) {
        final NaiveInstrument instrument = state.instrument(order.instrumentId);
        if (order.hasLimit() || !order.isBuy()) {
            return ledger.reservation(order, order.price, order.quantity);
        }
        if (order.isByAmount()) {
            return BigInteger.valueOf(order.amount);
        }
        final long worst = !order.isStop() ? marketEnd(order)
            : instrument.range == 0 ? order.stop : instrument.rangeEnd(true, order.stop);
        return instrument.quoteOf(worst, order.quantity);
    }

    /** Returns the worst price for a market order, based on the reference price or else the best live opposite price. */
    long marketEnd(final NaiveOrder order) {
        final NaiveInstrument instrument = state.instrument(order.instrumentId);
        long around = instrument.average.price();
        if (around == 0 && instrument.range != 0) {
            final NaiveOrder best = state.best(instrument.id, !order.isBuy(), true);
            around = best == null ? 0 : best.price;
        }
        return instrument.rangeEnd(order.isBuy(), around);
    }

    /** The mode that an order gets: its own, none for the code 5, or else that of its account. */
    private int prevention(final NaiveOrder order) {
        final int named = order.command.intField(Command.PREVENTION);
        if (state.rules < 10 || named != 0 && named != 5) {
            return named;
        }
        final int mode = named == 5 ? 0 : state.account(order.accountId).prevention;
        return mode == NaiveMatching.DECREMENT && order.amount != 0 ? 1 : mode;
    }
}
