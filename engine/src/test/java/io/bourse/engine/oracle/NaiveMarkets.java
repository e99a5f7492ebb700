package io.bourse.engine.oracle;

import io.bourse.engine.CloseReason;
import io.bourse.engine.RejectReason;

import java.util.Arrays;
import java.util.Comparator;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** Operator commands and timed changes for an instrument: state, reference price and trading rules. */
final class NaiveMarkets {
    static final long HOUR_MS = 3_600_000;
    static final long KEEP = Long.MIN_VALUE;

    private final NaiveState state;
    private final NaiveLifecycle lifecycle;
    private final NaiveAuctions auctions;

    NaiveMarkets(final NaiveState state, final NaiveLifecycle lifecycle, final NaiveAuctions auctions) {
        this.state = state;
        this.lifecycle = lifecycle;
        this.auctions = auctions;
    }

    RejectReason execute(final Command command, final NaiveResult result) {
        if (command.accountId() != 0) {
            return RejectReason.NOT_AUTHORISED;
        }
        final NaiveInstrument instrument = state.instrument(command.intField(0));
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (instrument.state == NaiveInstrument.DELISTED) {
            return RejectReason.INVALID_STATE;
        }
        final RejectReason reason = switch (command.kind()) {
            case INSTRUMENT_STATE -> setState(instrument, command.intField(1));
            case REFERENCE_PRICE -> setReference(instrument, command.field(1));
            default -> announce(instrument, command, result);
        };
        result.subject = reason == null ? instrument.id : result.subject;
        return reason;
    }

    void doDueWork() {
        for (final NaiveInstrument instrument : state.instruments) {
            if (instrument.change != null && instrument.change.field(1) <= state.nowNs) {
                apply(instrument, instrument.change, instrument.change.field(1));
            }
            if (instrument.auctionEndNs != 0 && instrument.auctionEndNs <= state.nowNs) {
                if (state.hasRulesOf9() && instrument.interruptionMs != 0 && auctions.isFar(instrument)) {
                    state.setState(instrument, NaiveInstrument.AUCTION, state.nowNs + instrument.interruptionMs * 1_000_000);
                } else {
                    setState(instrument, NaiveInstrument.TRADING);
                }
            }
            if (instrument.indicationNs != 0 && instrument.indicationNs <= state.nowNs) {
                instrument.indicationNs = 0;
                final NaiveAuctions.Outcome outcome = auctions.outcome(instrument);
                state.log.add(EventKind.INDICATION, instrument.id, outcome.price(), outcome.lots(), outcome.surplus());
            }
        }
    }

    /** Returns what is left of the budget. */
    int cancelDelisted(final NaiveInstrument instrument, final int budget) {
        int left = budget;
        for (final NaiveOrder order : state.open.stream().filter(it -> it.instrumentId == instrument.id)
            .sorted(Comparator.comparing(it -> rank(it, instrument), Arrays::compare)).toList()) {
            if (left > 0 && state.open.contains(order)) {
                lifecycle.cancel(order, CloseReason.DELISTED);
                left--;
            }
        }
        return left;
    }

    private static long[] rank(final NaiveOrder it, final NaiveInstrument instrument) {
        return switch (it.location) {
            case RESTING -> it.isBuy() ? new long[] {0, -it.price, it.turn} : new long[] {1, it.price, it.turn};
            case PARKED -> it.trailing != 0 ? new long[] {it.isBuy() ? 4 : 5, it.turn} :
                it.triggersUpwards() ? new long[] {2, it.stop, it.turn} : new long[] {3, -it.stop, it.turn};
            case WAITING, ENTERING -> new long[] {6, instrument.waiting.indexOf(it)};
            default -> new long[] {7, it.id};
        };
    }

    long nextDeadlineNs() {
        long deadline = Long.MAX_VALUE;
        for (final NaiveInstrument it : state.instruments) {
            for (final long ns : new long[] {it.change == null ? 0 : it.change.field(1), it.auctionEndNs, it.indicationNs}) {
                deadline = ns == 0 ? deadline : Math.min(deadline, ns);
            }
        }
        return deadline;
    }

    private RejectReason setState(final NaiveInstrument instrument, final int next) {
        if (next < 1 || next > NaiveInstrument.DELISTED) {
            return RejectReason.INVALID_STATE;
        }
        if (next == instrument.state && instrument.auctionEndNs == 0) {
            return null;
        }
        if (next == NaiveInstrument.TRADING || next == NaiveInstrument.CLOSED && instrument.state == NaiveInstrument.AUCTION) {
            auctions.uncross(instrument);
        }
        state.setState(instrument, next, 0);
        for (final NaiveOrder order : state.open) {
            if (next == NaiveInstrument.CLOSED && order.instrumentId == instrument.id && order.timeInForce == NaiveOrder.DAY &&
                !order.sessionEnded) {
                order.sessionEnded = true;
                order.sessionEndNs = state.nowNs;
            }
        }
        if (next == NaiveInstrument.DELISTED) {
            instrument.change = null;
            if (state.rules >= 11) {
                cancelDelisted(instrument, state.limits.expiriesPerCommand());
            } else {
                cancel(instrument, order -> true, CloseReason.DELISTED);
            }
        }
        return null;
    }

    private static RejectReason setReference(final NaiveInstrument instrument, final long price) {
        if (price < 1 || price > instrument.maxPrice) {
            return price < 1 ? RejectReason.INVALID_PRICE : RejectReason.PRICE_ABOVE_MAXIMUM;
        }
        instrument.average.restart(price);
        return null;
    }

    private RejectReason announce(final NaiveInstrument instrument, final Command change, final NaiveResult result) {
        final long[] it = rules(instrument, change);
        final boolean hasMaxPrice = change.kind() == CommandKind.CHANGE_MAX_PRICE && change.field(1) != KEEP;
        final long maxPrice = hasMaxPrice ? change.field(1) : instrument.maxPrice;
        final long effectiveNs = change.kind() == CommandKind.CHANGE_MAX_PRICE ? 0 : change.field(1);
        final boolean valid = effectiveNs >= 0 && isIn(it[0], 1, maxPrice) && maxPrice <= Long.MAX_VALUE / instrument.tick &&
            isIn(it[1], 1, it[3]) &&
            isIn(it[2], 1, it[3]) && isIn(it[4], 0, it[5]) && it[5] > 0 && isIn(it[6], -100_000, 1_000_000) &&
            isIn(it[7], 0, 1_000_000) && isIn(it[8], 0, 1_000_000) && isIn(it[9], 0, 1_000_000) && isIn(it[10], 0, 1) &&
            isIn(it[11], 0, HOUR_MS) && isIn(it[12], 0, HOUR_MS) &&
            instrument.quoteOf(maxPrice, it[3]).max(instrument.baseOf(it[3])).bitLength() < Long.SIZE;
        if (!valid) {
            return RejectReason.INVALID_DEFINITION;
        }
        if (state.hasRulesOf9() && instrument.losesMore(tier -> instrument.makerPpm[tier] == instrument.makerPpm[0] &&
            instrument.takerPpm[tier] == instrument.takerPpm[0], it[6], it[7])) {
            return RejectReason.UNFUNDED_REBATE;
        }
        final boolean lowers = maxPrice < instrument.maxPrice;
        if (lowers && (instrument.lastPrice > maxPrice || instrument.bandReference() > maxPrice)) {
            result.subject = Math.max(instrument.lastPrice, instrument.bandReference());
            return RejectReason.PRICE_ABOVE_MAXIMUM;
        }
        if (maxPrice != instrument.maxPrice) {
            instrument.maxPrice = maxPrice;
            state.log.add(EventKind.MAX_PRICE, instrument.id, maxPrice);
        }
        if (lowers) {
            instrument.average.restart(instrument.average.price());
        }
        if (effectiveNs > state.nowNs) {
            instrument.change = change;
            log(instrument, effectiveNs, 0, it);
        } else {
            apply(instrument, change, state.nowNs);
        }
        if (lowers) {
            cancel(instrument, order -> order.price > maxPrice || order.stop > maxPrice &&
                order.location != NaiveOrder.Location.RESTING && order.location != NaiveOrder.Location.WAITING ||
                order.executedQuote > instrument.quoteOf(maxPrice, order.executed).longValueExact(),
                CloseReason.INSTRUMENT_CHANGED);
        }
        return null;
    }

    RejectReason feeRates(final Command command, final NaiveResult result) {
        if (command.accountId() != 0) {
            return RejectReason.NOT_AUTHORISED;
        }
        final NaiveInstrument instrument = state.instrument(command.intField(0));
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        final int tier = command.intField(1);
        final int maker = command.intField(2);
        final int taker = command.intField(3);
        if (tier < 0 || tier >= NaiveInstrument.TIERS || !NaiveAccountCommands.isMakerRate(maker) ||
            !NaiveAccountCommands.isTakerRate(taker)) {
            return RejectReason.INVALID_SETTING;
        }
        if (state.hasRulesOf9() && instrument.losesMore(changed -> changed == tier, maker, taker)) {
            return RejectReason.UNFUNDED_REBATE;
        }
        instrument.makerPpm[tier] = maker;
        instrument.takerPpm[tier] = taker;
        state.log.add(EventKind.FEE_RATES, instrument.id, tier, maker, taker);
        if (state.rules >= 12 && tier == 0 && instrument.change != null) {
            log(instrument, instrument.change.field(1), 0, rules(instrument, instrument.change));
        }
        result.subject = instrument.id;
        return null;
    }

    private static boolean isIn(final long value, final long least, final long most) {
        return value >= least && value <= most;
    }

    /** All rules after a change, in the order of the command. */
    private static long[] rules(final NaiveInstrument it, final Command change) {
        final long[] rules = {it.priceStep, it.quantityStep, it.minQuantity, it.maxQuantity, it.minNotional, it.maxNotional,
            it.makerPpm[0], it.takerPpm[0], it.range, it.band, it.bandMode, it.average.windowMs, it.interruptionMs};
        for (int i = 0; i < rules.length; i++) {
            rules[i] = change.field(Command.RULES + i) == KEEP ? rules[i] : change.field(Command.RULES + i);
        }
        return rules;
    }

    private void apply(final NaiveInstrument instrument, final Command change, final long effectiveNs) {
        final long[] it = rules(instrument, change);
        final boolean newStep = it[1] != instrument.quantityStep;
        instrument.change = null;
        instrument.priceStep = it[0];
        instrument.quantityStep = it[1];
        instrument.minQuantity = it[2];
        instrument.maxQuantity = it[3];
        instrument.minNotional = it[4];
        instrument.maxNotional = it[5];
        instrument.range = (int) it[8];
        instrument.band = (int) it[9];
        instrument.bandMode = (int) it[10];
        instrument.setWindow(it[11]);
        instrument.interruptionMs = it[12];
        final int maker = instrument.makerPpm[0];
        final int taker = instrument.takerPpm[0];
        for (int tier = 0; tier < NaiveInstrument.TIERS; tier++) {
            if ((maker != it[6] || taker != it[7]) && instrument.makerPpm[tier] == maker && instrument.takerPpm[tier] == taker) {
                instrument.makerPpm[tier] = (int) it[6];
                instrument.takerPpm[tier] = (int) it[7];
                state.log.add(EventKind.FEE_RATES, instrument.id, tier, it[6], it[7]);
            }
        }
        log(instrument, effectiveNs, 1, it);
        cancel(instrument, order -> order.price % it[0] != 0 || newStep && order.remaining % it[1] != 0 || order.quantity > it[3],
            CloseReason.INSTRUMENT_CHANGED);
    }

    private void cancel(final NaiveInstrument instrument, final Predicate<NaiveOrder> which, final CloseReason reason) {
        for (final NaiveAccount account : state.accounts) {
            lifecycle.cancelAll(which.and(order -> order.accountId == account.id && order.instrumentId == instrument.id), reason);
        }
    }

    private void log(final NaiveInstrument instrument, final long effectiveNs, final int isEffective, final long[] rules) {
        state.log.add(EventKind.CHANGE,
            LongStream.concat(LongStream.of(instrument.id, effectiveNs, isEffective), LongStream.of(rules)).toArray());
    }
}
