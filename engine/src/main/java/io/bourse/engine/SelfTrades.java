package io.bourse.engine;

/** Prevents trades between orders of the same account or trade group. The taker's mode decides how. */
final class SelfTrades {
    private final EngineListener listener;
    private final OrderLifecycle lifecycle;
    private boolean takerEnded;

    SelfTrades(final EngineListener listener, final OrderLifecycle lifecycle) {
        this.listener = listener;
        this.lifecycle = lifecycle;
    }

    /** Called before a taker is matched. */
    void begin() {
        takerEnded = false;
    }

    /** Whether prevention has removed the whole remaining quantity of the taker. */
    boolean takerEnded() {
        return takerEnded;
    }

    static boolean isOwn(final Account maker, final Order taker) {
        final Account account = taker.account;
        return maker.master == account.master || maker.tradeGroup != 0 && maker.tradeGroup == account.tradeGroup;
    }

    /** Applies prevention instead of a trade: the maker is removed or reduced, or the taker ends, or both. */
    void prevent(final Order maker, final Order taker) {
        if (taker.selfTradePrevention == SelfTradePrevention.DECREMENT) {
            decrement(maker, taker);
        } else {
            expire(maker, taker,
                taker.selfTradePrevention != SelfTradePrevention.EXPIRE_TAKER,
                taker.selfTradePrevention != SelfTradePrevention.EXPIRE_MAKER);
        }
    }

    private void expire(final Order maker, final Order taker, final boolean makerEnds, final boolean takerEnds) {
        long makerLots = 0;
        long takerLots = 0;
        if (makerEnds) {
            makerLots = maker.remainingLots;
            lifecycle.remove(maker);
            maker.preventedLots += makerLots;
            maker.remainingLots = 0;
        }
        if (takerEnds) {
            takerLots = taker.remainingLots;
            taker.preventedLots += takerLots;
            taker.remainingLots = 0;
            takerEnded = true;
        }
        report(maker, taker, makerLots, takerLots);
        if (makerEnds) {
            lifecycle.expired(maker, CloseReason.SELF_TRADE_PREVENTION);
        }
    }

    private void decrement(final Order maker, final Order taker) {
        final long lots = Math.min(maker.instrument.book.displayedLots(maker.slot), taker.remainingLots);
        maker.instrument.book.fill(maker.slot, lots);
        maker.remainingLots -= lots;
        maker.preventedLots += lots;
        taker.remainingLots -= lots;
        taker.preventedLots += lots;
        takerEnded = taker.remainingLots == 0;
        final boolean makerEnds = maker.remainingLots == 0;
        if (makerEnds) {
            lifecycle.unregister(maker);
        }
        report(maker, taker, lots, lots);
        if (makerEnds) {
            lifecycle.expired(maker, CloseReason.SELF_TRADE_PREVENTION);
        } else {
            Exposures.update(maker);
            lifecycle.release(maker, maker.reservation(lots));
        }
        if (!taker.isMarketBuy()) {
            lifecycle.release(taker, taker.reservation(lots));
        }
    }

    private void report(final Order maker, final Order taker, final long makerLots, final long takerLots) {
        final Instrument instrument = maker.instrument;
        lifecycle.report(maker);
        lifecycle.report(taker);
        listener.onPreventedMatch(
            instrument, instrument.nextPreventedMatchId(), maker, taker, maker.priceTicks, makerLots, takerLots);
    }
}
