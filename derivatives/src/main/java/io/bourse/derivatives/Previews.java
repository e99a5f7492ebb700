package io.bourse.derivatives;

import io.bourse.derivatives.OrderPreview.Draft;
import io.bourse.engine.Account;
import io.bourse.engine.CloseReason;
import io.bourse.engine.Engine;
import io.bourse.engine.Instrument;
import io.bourse.engine.OrderFlags;
import io.bourse.engine.OrderIntent;
import io.bourse.engine.RejectReason;
import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.Side;

/** Puts an order through the checks of its entry and of its fills, on a copy of the wallet. It leaves the state as it was. */
final class Previews {
    /** The largest quantity still passes after the mark price has moved against the order by this much. */
    private static final long ROOM_PPM = 3_000;
    /** Lots beyond this many levels of the book count at the order's limit. */
    private static final int LEVELS_MAX = 200;

    private final Engine engine;
    private final Positions positions;
    private final OrderChecks checks;
    private final FillTrials trials;

    Previews(final Engine engine, final Positions positions, final OrderChecks checks, final FillTrials trials) {
        this.engine = engine;
        this.positions = positions;
        this.checks = checks;
        this.trials = trials;
    }

    OrderPreview of(final long accountId, final Draft draft) {
        final Account account = engine.account(accountId);
        final Market market = positions.market(draft.instrumentId());
        final RejectReason invalid = check(account, market, draft);
        if (invalid != null) {
            return new OrderPreview(invalid, 0, 0, 0);
        }
        final long markTicks = market.markTicks();
        // The margin of a stop is checked when the price has reached it.
        final long expectedTicks = draft.stopTicks() == 0 ? markTicks : draft.stopTicks();
        final long roomTicks = (draft.side() == Side.BUY ? -1 : 1) * Wide.ceil(expectedTicks, ROOM_PPM, Wide.PPM);
        final OrderIntent intent = intent(account, market, draft);
        try {
            market.prices.markTicks = Math.clamp(expectedTicks + roomTicks, 1, market.instrument.maxPriceTicks());
            final long withRoomLots = largest(market, draft, intent, ceilingLots(market, draft, intent));
            market.prices.markTicks = expectedTicks;
            final long lotsMax = largest(market, draft, intent, withRoomLots);
            final OrderPreview it = draft.lots() == 0 ? new OrderPreview(null, 0, 0, 0) :
                attempt(market, draft, intent, draft.lots());
            return new OrderPreview(it.refusal(), lotsMax, it.cost(), it.liquidationMicroTicks());
        } finally {
            market.prices.markTicks = markTicks;
        }
    }

    private RejectReason check(final Account account, final Market market, final Draft it) {
        if (account == null || account == positions.clearingAccount) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (market == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (it.side() == null || (it.priceTicks() | it.stopTicks() | it.lots()) < 0) {
            return RejectReason.MALFORMED;
        }
        if (Math.max(it.priceTicks(), it.stopTicks()) > market.instrument.maxPriceTicks()) {
            return RejectReason.PRICE_ABOVE_MAXIMUM;
        }
        if (it.lots() > market.instrument.maxQuantityLots()) {
            return RejectReason.QUANTITY_ABOVE_MAXIMUM;
        }
        if (market.isDelisted()) {
            return RejectReason.INSTRUMENT_NOT_TRADING;
        }
        return market.markTicks() == 0 ? RejectReason.STALE_INDEX : null;
    }

    private OrderIntent intent(final Account account, final Market market, final Draft draft) {
        final OrderIntent it = new OrderIntent();
        it.account = account;
        it.instrument = market.instrument;
        it.side = draft.side();
        it.flags = draft.isReduceOnly() ? OrderFlags.REDUCE_ONLY : 0;
        it.isExact = draft.priceTicks() != 0 && draft.stopTicks() == 0;
        it.priceTicks = draft.priceTicks() == 0 ? draft.stopTicks() : draft.priceTicks();
        it.isMarket = it.priceTicks == 0;
        if (it.isMarket) {
            it.priceTicks = engine.extensions().margins().rangeEnd(market.instrument, draft.side());
        }
        return it;
    }

    private long ceilingLots(final Market market, final Draft draft, final OrderIntent intent) {
        final Instrument instrument = market.instrument;
        final long wantedLots = draft.isReduceOnly() ?
            positions.peek(intent.account.accountId(), market).closableLots(draft.side()) : Long.MAX_VALUE;
        final long byNotional = intent.isMarket ? Long.MAX_VALUE : instrument.maxNotional() / intent.priceTicks / market.unit;
        return Math.min(Math.min(wantedLots, byNotional), instrument.maxQuantityLots());
    }

    private long largest(final Market market, final Draft draft, final OrderIntent intent, final long ceilingLots) {
        long low = 0;
        long high = ceilingLots;
        while (low < high) {
            final long lots = high - (high - low) / 2;
            if (attempt(market, draft, intent, lots).refusal() == null) {
                low = lots;
            } else {
                high = lots - 1;
            }
        }
        return low;
    }

    private OrderPreview attempt(final Market market, final Draft draft, final OrderIntent intent, final long lots) {
        intent.lots = lots;
        final RejectReason refusal = checks.check(intent);
        if (draft.isReduceOnly()) {
            return new OrderPreview(refusal, 0, 0, 0);
        }
        final Position original = positions.peek(intent.account.accountId(), market);
        final long needed = checks.needed(original, intent);
        if (refusal != null) {
            return new OrderPreview(refusal, 0, needed, 0);
        }
        final Position position = copyWithWallet(intent.account, original);
        final long available = position.wallet.available();
        final CloseReason ending = draft.stopTicks() == 0 ? trade(position, intent) :
            fill(position, intent.side, lots, intent.priceTicks);
        final OrderPreview preview = new OrderPreview(reasonOf(ending), 0,
            Math.max(needed, available - position.wallet.available()),
            position.lots == 0 || ending != null ? 0 : PerpetualViews.liquidationMicroTicks(position));
        trials.undo(0);
        return preview;
    }

    /** Fills what the book offers at its mean price, and what would rest at the limit. */
    private CloseReason trade(final Position position, final OrderIntent it) {
        final OrderBook book = position.market.book();
        final int sign = it.side == Side.BUY ? 1 : -1;
        long takenLots = 0;
        long tickLots = 0;
        int levelCount = 0;
        for (int level = book.best(it.side.opposite()); level != OrderBook.NONE; level = book.next(level)) {
            if (takenLots == it.lots || sign * (book.priceTicks(level) - it.priceTicks) > 0 || ++levelCount > LEVELS_MAX) {
                break;
            }
            final long lots = Math.min(book.totalLots(level), it.lots - takenLots);
            takenLots += lots;
            tickLots += lots * Math.min(book.priceTicks(level), it.instrument.maxPriceTicks());
        }
        final CloseReason ending = takenLots == 0 ? null :
            fill(position, it.side, takenLots, sign * Math.ceilDiv(sign * tickLots, takenLots));
        final boolean hasRest = takenLots < it.lots && (!it.isMarket || levelCount > LEVELS_MAX);
        return ending == null && hasRest ? fill(position, it.side, it.lots - takenLots, it.priceTicks) : ending;
    }

    private CloseReason fill(final Position position, final Side side, final long lots, final long priceTicks) {
        final long fee = position.market.usualFee(lots * priceTicks * position.market.unit);
        return trials.attempt(position, side == Side.BUY ? lots : -lots, priceTicks, fee);
    }

    private static RejectReason reasonOf(final CloseReason ending) {
        return switch (ending) {
            case null -> null;
            case INSUFFICIENT_MARGIN -> RejectReason.INSUFFICIENT_MARGIN;
            case STALE_INDEX -> RejectReason.STALE_INDEX;
            case KILL_SWITCH -> RejectReason.ACCOUNT_BLOCKED;
            default -> RejectReason.POSITION_ABOVE_BRACKET;
        };
    }

    private static Position copyWithWallet(final Account account, final Position original) {
        final Margin wallet = new Margin(new Trader(account), original.market.assetId(), null);
        wallet.balance = original.wallet.balance;
        wallet.distress = original.wallet.distress;
        for (Position it = original.wallet.trader.firstPosition; it != null; it = it.next) {
            if (it != original && it.wallet == original.wallet) {
                copy(it, wallet);
            }
        }
        return copy(original, wallet);
    }

    /** The copy has paid its funding, as a position has before each fill. */
    private static Position copy(final Position original, final Margin wallet) {
        final Position it = new Position();
        it.market = original.market;
        it.wallet = wallet;
        it.isolate(original.isIsolated());
        if (it.isIsolated()) {
            it.margin.balance = original.margin.balance;
            it.margin.distress = original.margin.distress;
        }
        it.margin.balance -= original.owedFunding();
        it.fundedRound = original.market.funding.round;
        it.lots = original.lots;
        it.cost = original.cost;
        it.bids = original.bids;
        it.asks = original.asks;
        it.leverage = original.leverage;
        it.notionalMax = original.notionalMax;
        it.next = wallet.trader.firstPosition;
        wallet.trader.firstPosition = it;
        return it;
    }
}
