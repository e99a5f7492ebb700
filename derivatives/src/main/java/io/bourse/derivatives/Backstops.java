package io.bourse.derivatives;

import io.bourse.engine.Account;
import io.bourse.engine.RejectReason;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** The backstop makers: accounts that have offered to take liquidated lots up to a cap, so that nobody is deleveraged. */
class Backstops {
    /** This bounds the work of a step of a liquidation. */
    static final int PER_MARKET_MAX = 16;

    private final Positions positions;
    private final FillTrials trials;
    private final ForcedFills forced;
    private final Journal journal;
    private final Watch watch;

    Backstops(
        final Positions positions, final FillTrials trials, final ForcedFills forced, final Journal journal, final Watch watch) {
        this.positions = positions;
        this.trials = trials;
        this.forced = forced;
        this.journal = journal;
        this.watch = watch;
    }

    /** In a full market, an offer displaces the least funded one if that is a token, so empty accounts cannot occupy places. */
    RejectReason offer(final Account account, final Market market, final long notionalMax) {
        if (market.isDelisted()) {
            return RejectReason.INSTRUMENT_NOT_TRADING;
        }
        if (notionalMax < 0 || notionalMax > market.terms.get(Term.NOTIONAL_MAX)) {
            return RejectReason.INVALID_AMOUNT;
        }
        final Position present = positions.peek(account.accountId(), market);
        if (notionalMax == present.backstopMax) {
            return null;
        }
        final RejectReason full = positions.checkRoom(account.accountId(), present, false);
        if (full != null) {
            return full;
        }
        if (present.backstopMax == 0 && market.backstops.size() == PER_MARKET_MAX) {
            final Position weakest = Collections.min(market.backstops,
                Comparator.comparingLong(it -> funded(it, it.backstopMax)));
            final long weakestAmount = funded(weakest, weakest.backstopMax);
            if (!isToken(market, weakestAmount) || funded(present, notionalMax) <= weakestAmount) {
                return RejectReason.LIMIT_REACHED;
            }
            set(weakest, 0);
        }
        set(positions.open(account, market), notionalMax);
        return null;
    }

    boolean isToken(final Market market, final long fundedAmount) {
        return fundedAmount < market.terms.get(Term.IMPACT_AMOUNT);
    }

    /** Hands up to this many lots to the first maker that can hold some, and returns whether there was one. */
    boolean take(final Position position, final long lots, final long priceTicks) {
        if (position.openLoss(position.lots, priceTicks) > 0) {
            return false;
        }
        final List<Position> makers = position.market.backstops;
        for (int i = 0; i < makers.size(); i++) {
            final long takenLots = capacityLots(makers.get(i), position, lots, priceTicks);
            if (takenLots > 0) {
                forced.hand(position, makers.get(i), PositionChange.Cause.INSURANCE, takenLots, priceTicks);
                return true;
            }
        }
        return false;
    }

    /** It halves what the maker cannot hold. Later steps offer the rest again. */
    private long capacityLots(final Position maker, final Position position, final long wantedLots, final long priceTicks) {
        final long capLots = maker.backstopMax / (maker.market.markTicks() * maker.market.unit);
        long lots = Math.min(wantedLots, capLots - Long.signum(position.lots) * maker.lots);
        if (lots <= 0 || !isReady(maker)) {
            return 0;
        }
        if (!canHold(maker, position, 1, priceTicks)) {
            return 0;
        }
        while (lots > 1 && !canHold(maker, position, lots, priceTicks)) {
            lots /= 2;
        }
        return lots;
    }

    private boolean isReady(final Position maker) {
        final boolean isSafe = !maker.margin.isUnsafe() && !maker.wallet.isUnsafe();
        return isSafe && !maker.account().isBlocked() && positions.checkRoom(maker.account().accountId(), maker, true) == null;
    }

    /** Whether an order of the maker could have this fill. */
    private boolean canHold(final Position maker, final Position position, final long lots, final long priceTicks) {
        final int count = trials.count();
        final boolean isAllowed = trials.attemptAlone(maker, position.closingSide().opposite(), lots, priceTicks) == null;
        trials.undo(count);
        forced.cost++;
        return isAllowed;
    }

    private void set(final Position position, final long notionalMax) {
        position.market.setBackstop(position, notionalMax);
        journal.onChange(PositionChange.Cause.SETTINGS, position, 0);
        watch.touch(position.wallet.trader);
    }

    private static long funded(final Position position, final long notionalMax) {
        return Math.min(notionalMax, position.wallet.equity());
    }
}
