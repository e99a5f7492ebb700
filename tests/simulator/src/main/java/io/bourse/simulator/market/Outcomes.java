package io.bourse.simulator.market;

import io.bourse.derivatives.MarketView;
import io.bourse.derivatives.PerpetualListener;
import io.bourse.derivatives.PositionChange;
import io.bourse.derivatives.Terms;
import io.bourse.derivatives.WalletView;
import io.bourse.engine.Account;
import io.bourse.engine.CloseReason;
import io.bourse.engine.CommandHeader;
import io.bourse.engine.CommandResult;
import io.bourse.engine.EngineListener;
import io.bourse.engine.Instrument;
import io.bourse.engine.Order;
import io.bourse.engine.OrderFlags;
import io.bourse.engine.RejectReason;
import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.Side;
import io.bourse.simulator.host.Trace;

import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Judges each fill and each ended order. It knows the true prices and the published bounds, but no step of the exchange. */
final class Outcomes implements EngineListener, PerpetualListener {
    /** The true price of this market never moves. */
    static final int STEADY_MARKET = 2;
    /** The liquidation fee on the price of a fill, and the slippage. */
    private static final double LOSS_MAX = 0.01 * 1.025 + 0.025;
    /** What the clamp lets the mark price of the steady market cause. */
    private static final double STEADY_LOSS_MAX = 0.004;
    /** The initial margin may lack a hundredth and the trading fee. */
    private static final double MARGIN_MIN = 0.979;
    private static final long NOTICE_NS = 5 * Venue.SECOND_NS;
    /** A market that opens again within this time has no reopening. */
    private static final long NOTICE_GAP_NS = 72 * Venue.SECOND_NS;
    /** What a resting market stop may give away in each second, at the widest price range. */
    private static final double STOP_STEP = 0.05 / 20;
    private static final Set<CloseReason> CHOSEN_ENDS = EnumSet.of(CloseReason.REQUESTED, CloseReason.CANCEL_ALL,
        CloseReason.REPLACED, CloseReason.AMENDED, CloseReason.EXPIRY_TIME, CloseReason.IMMEDIATE_OR_CANCEL,
        CloseReason.FILL_OR_KILL, CloseReason.SELF_TRADE_PREVENTION, CloseReason.DELISTED, CloseReason.ORDER_LIST);

    RejectReason lastRejection;
    /** By market: when it has last opened, when it has done so with a reopening, and when it has last had a trade. */
    private final long[] openedNs = new long[Venue.MARKETS.size() + 1];
    private final long[] noticeNs = new long[Venue.MARKETS.size() + 1];
    private final long[] tradedNs = new long[Venue.MARKETS.size() + 1];
    private final boolean[] isStale = new boolean[Venue.MARKETS.size() + 1];
    /** When each market stop of a trader was triggered, and when each account has last had a fill. */
    private final Map<Long, Long> triggeredNs = new HashMap<>();
    private final Map<Long, Long> filledNs = new HashMap<>();
    /** By market, the accounts that have had negative equity since its last reopening. */
    private final Map<Integer, Set<Long>> bankrupts = new HashMap<>();
    private final Losses losses;

    private boolean isOwnTrade;
    /** What the last entry has paid a customer from a fund, and the lots that the last liquidated position has left. */
    private long insured;
    private long lotsLeft;
    private final Venue venue;
    private final List<TruePrice> prices;
    private final Trace trace;
    private final BiConsumer<Finding, String> findings;

    Outcomes(final Venue venue, final List<TruePrice> prices, final Trace trace, final BiConsumer<Finding, String> findings) {
        this.venue = venue;
        this.prices = prices;
        this.trace = trace;
        this.findings = findings;
        losses = new Losses(venue);
    }

    void onOpened(final int market) {
        if (venue.nowNs() - openedNs[market] > NOTICE_GAP_NS && venue.market(market).openInterestLots() > 0) {
            noticeNs[market] = venue.nowNs();
            bankrupts.put(market, new HashSet<>());
            noteBankrupts(market);
        }
        openedNs[market] = venue.nowNs();
    }

    void onRestored() {
        triggeredNs.clear();
        losses.onRestored();
    }

    boolean isMarketStop(final Order order) {
        return triggeredNs.containsKey(order.orderId());
    }

    /** Whether a trade of the last seconds could hold back a stop with price protection. */
    boolean hasRecentTrade(final int market) {
        return venue.nowNs() - tradedNs[market] < 4 * Venue.SECOND_NS;
    }

    @Override
    public void onMark(final MarketView market) {
        final int id = market.instrumentId();
        if (isStale[id] && venue.isOpen(id)) {
            onOpened(id);
        }
        isStale[id] = market.isStale();
        losses.onSecond();
        if (venue.nowNs() - noticeNs[id] < NOTICE_NS) {
            noteBankrupts(id);
        }
    }

    private void noteBankrupts(final int market) {
        venue.customers().stream().map(WalletView::accountId).filter(account -> venue.equity(account, market) < 0)
            .forEach(bankrupts.get(market)::add);
    }

    @Override
    public void onOrderTriggered(final Order order, final long lastTradePriceTicks) {
        if (isProtectiveStop(order) && order.priceTicks() == 0 && Venue.TRADERS.contains(order.accountId())) {
            triggeredNs.put(order.orderId(), venue.nowNs());
        }
    }

    @Override
    public void onCommandResult(final CommandHeader header, final CommandResult result) {
        if (header.gatewayId != 0) {
            lastRejection = result.rejectReason;
        }
    }

    @Override
    public void onTrade(
        final Instrument market, final long id, final Order maker, final Order taker, final long price, final long lots,
        final long quote, final long makerFee, final long takerFee) {
        trace.count(maker.accountId() == Venue.MAKER ? "trade with the maker" : "trade");
        isOwnTrade = maker.accountId() == taker.accountId();
        tradedNs[market.instrumentId()] = venue.nowNs();
        if (isOwnTrade && (isProtectiveStop(maker) || isProtectiveStop(taker))) {
            findings.accept(Finding.STOP_MET_ITS_OWNER, "account " + maker.accountId() + " has traded with its own stop");
        }
        if (isMarketStop(maker)) {
            judgeRestingStop(maker, price);
        }
    }

    private static boolean isProtectiveStop(final Order order) {
        return order.stopPriceTicks() != 0 && OrderFlags.onlyReduces(order.flags());
    }

    private void judgeRestingStop(final Order stop, final long priceTicks) {
        final int market = stop.instrumentId();
        final long markTicks = venue.market(market).markTicks();
        final long seconds = (venue.nowNs() - triggeredNs.get(stop.orderId())) / Venue.SECOND_NS;
        final long lossTicks = stop.side() == Side.SELL ? markTicks - priceTicks : priceTicks - markTicks;
        // An auction's trades come before the market is open. Stops of this second may trade before the stop has followed.
        final boolean hasFollowed = venue.isOpen(market) && !venue.isTicking;
        if (hasFollowed && lossTicks > STOP_STEP * (seconds + 1) * markTicks + 1) {
            findings.accept(Finding.STOP_GAVE_AWAY, "a stop of account " + stop.accountId() + " has traded at " + priceTicks +
                " after " + seconds + " s, with the mark at " + markTicks);
        }
    }

    @Override
    public void onOrderCancelled(final Order order, final CloseReason reason) {
        onOrderExpired(order, reason);
    }

    @Override
    public void onOrderExpired(final Order order, final CloseReason reason) {
        // An exit that waits for its entry ends with it.
        final boolean isPendingExit = order.listId() != 0 && order.isPending();
        if (!isProtectiveStop(order) || isPendingExit || CHOSEN_ENDS.contains(reason)) {
            return;
        }
        final int sign = order.side() == Side.SELL ? 1 : -1;
        final long exposedLots = sign * venue.lots(order.accountId(), order.instrumentId());
        final boolean hasEntry = venue.orders(order.accountId(), order.instrumentId()).stream()
            .anyMatch(it -> it.side() != order.side() && it.hasWorkingLimit() && !OrderFlags.onlyReduces(it.flags()));
        final boolean wasUnopened = exposedLots == 0 && filledNs.getOrDefault(order.accountId(), 0L) < order.timestampNs();
        if ((order.flags() & OrderFlags.ENDS_WITH_POSITION) != 0 && hasEntry && wasUnopened) {
            findings.accept(Finding.ENTRY_UNPROTECTED, "a stop of account " + order.accountId() + " has ended with " + reason);
        }
        final long lotsAhead = venue.orders(order.accountId(), order.instrumentId()).stream()
            .filter(it -> it.hasWorkingLimit() && it.side() == order.side() && sign * (order.priceTicks() - it.priceTicks()) >= 0)
            .mapToLong(Order::remainingLots).sum();
        final boolean isBankrupt = venue.equity(order.accountId(), order.instrumentId()) < 0;
        // The manual's bound: a stop that already rests far from the mark needs the margin for that price.
        final long loss = sign * order.remainingLots() * (venue.market(order.instrumentId()).markTicks() - order.priceTicks());
        final long doubtful = venue.sum(order.accountId(), order.instrumentId(), it ->
            Math.max(0, it.lots() * it.markTicks() - it.cost()) +
            (venue.market(it.instrumentId()).isStale() ? Math.abs(it.lots()) * it.markTicks() : 0));
        final boolean hasRested = !order.isWaitingStop() || order.orderId() == venue.amendedOrderId;
        final boolean hasLostItsMargin = reason == CloseReason.INSUFFICIENT_MARGIN && hasRested &&
            loss > venue.surplus(order.accountId(), order.instrumentId()) - doubtful;
        if (exposedLots > lotsAhead && !isBankrupt && !hasLostItsMargin) {
            findings.accept(Finding.STOP_VANISHED, "a stop of account " + order.accountId() + " at " + order.priceTicks() +
                " has ended with " + reason + " in market " + order.instrumentId() + ", and leaves " +
                    venue.wallet(order.accountId()));
        }
    }

    @Override
    public void onPositionChanged(final PositionChange it) {
        final String entry = it.cause + " of account " + it.accountId + " in market " + it.instrumentId + ": " + it.filledLots +
            " lots at " + it.priceTicks + " with the mark at " + it.markTicks + ", amount " + it.amount + ", fee " + it.fee +
            ", position " + it.lots;
        trace.note(MarketSimulation.SUBJECT, entry);
        trace.onBytes(entry.getBytes(StandardCharsets.US_ASCII));
        if (it.cause == PositionChange.Cause.TAKEOVER) {
            lotsLeft = it.lots;
        }
        if (it.filledLots != 0) {
            filledNs.put(it.accountId, venue.nowNs());
            losses.judge(it).ifPresent(finding -> findings.accept(finding, entry));
        }
        if (it.accountId != venue.perpetuals.views().clearingAccountId()) {
            judge(it).forEach(finding -> findings.accept(finding, entry));
            insured = it.cause == PositionChange.Cause.INSURANCE && it.filledLots == 0 ? it.amount : 0;
        }
    }

    private Set<Finding> judge(final PositionChange it) {
        final Set<Finding> found = EnumSet.noneOf(Finding.class);
        if (it.cause == PositionChange.Cause.LIQUIDATION || it.cause == PositionChange.Cause.TAKEOVER) {
            judgeLiquidation(it, found);
        } else if (it.cause == PositionChange.Cause.DELEVERAGING) {
            judgeDeleveraging(it, found);
        } else if (it.cause == PositionChange.Cause.INSURANCE && it.filledLots != 0) {
            judgeBackstop(it, found);
        } else if (it.filledLots * it.lots > 0 && !isOwnTrade) {
            judgeEnlargement(it, found);
        }
        return found;
    }

    /** A backstop maker has accepted no slippage, and no position beyond its offer. */
    private void judgeBackstop(final PositionChange it, final Set<Finding> found) {
        trace.count("backstop");
        final boolean isOffered = venue.perpetuals.views().backstops(it.instrumentId).stream().anyMatch(offer ->
            offer.accountId() == it.accountId && Long.signum(it.filledLots) * it.lots * it.markTicks <= offer.notionalMax());
        if (!isOffered) {
            found.add(Finding.BEYOND_CAP);
        }
        if (it.filledLots * (it.priceTicks - it.markTicks) > 0) {
            found.add(Finding.LOSS_ABOVE_SLIPPAGE);
        }
        if (it.filledLots * it.lots > 0) {
            judgeEnlargement(it, found);
        }
    }

    private void judgeEnlargement(final PositionChange it, final Set<Finding> found) {
        final long cap = Venue.BRACKETS.stream().filter(bracket -> bracket.leverageMax() < it.leverage)
            .mapToLong(Terms.Bracket::floor).findFirst().orElse(Venue.NOTIONAL_MAX);
        final long familyLots = Stream.iterate(venue.engine.account(it.accountId).master(), Objects::nonNull,
            Account::nextOfFamily)
            .mapToLong(member -> Math.abs(venue.lots(member.accountId(), it.instrumentId))).sum();
        if (Math.abs(it.lots) * it.markTicks > cap || familyLots * it.markTicks > Venue.NOTIONAL_MAX) {
            found.add(Finding.BEYOND_CAP);
        }
        // The earlier lots of an isolated position keep the margin that they have.
        final long needed = it.isIsolated ? Math.min(Math.abs(it.filledLots), Math.abs(it.lots)) * it.markTicks / it.leverage :
            venue.sum(it.accountId, it.instrumentId, each -> Math.abs(each.lots()) * each.markTicks() / each.leverage());
        if (venue.equity(it.accountId, it.instrumentId) < MARGIN_MIN * needed - 1) {
            found.add(Finding.BEYOND_LEVERAGE);
        }
    }

    private void judgeLiquidation(final PositionChange it, final Set<Finding> found) {
        trace.count("forced " + it.cause);
        final long value = Math.abs(it.filledLots) * it.markTicks;
        final long notionalLeft = Math.abs(it.lots) * it.markTicks;
        final long loss = it.filledLots * (it.priceTicks - it.markTicks) + it.fee - insured;
        final long floor = Venue.BRACKETS.stream().mapToLong(Terms.Bracket::floor).filter(each -> each <= notionalLeft + value)
            .max().orElseThrow();
        if (!prices.get(it.instrumentId - 1).wasNear(it.markTicks)) {
            found.add(Finding.LIQUIDATED_AT_FALSE_PRICE);
        }
        if (loss > LOSS_MAX * value + 1) {
            found.add(Finding.LOSS_ABOVE_SLIPPAGE);
        }
        if (loss > 0 && notionalLeft + it.markTicks < floor) {
            found.add(Finding.CLOSED_TOO_MUCH);
        }
        // A bankrupt gets no notice if others must pay for it.
        if (venue.nowNs() - noticeNs[it.instrumentId] < NOTICE_NS && !bankrupts.get(it.instrumentId).contains(it.accountId)) {
            found.add(Finding.LIQUIDATED_WITHOUT_NOTICE);
        }
        if (it.instrumentId == STEADY_MARKET && it.cause == PositionChange.Cause.TAKEOVER &&
            -loss > STEADY_LOSS_MAX * value) {
            found.add(Finding.LOSS_IN_OTHER_MARKET);
        }
    }

    private void judgeDeleveraging(final PositionChange it, final Set<Finding> found) {
        trace.count("forced " + it.cause);
        final long loss = it.filledLots * (it.priceTicks - it.markTicks);
        final boolean fundCouldPay = loss > 0 && lotsLeft == 0 && venue.market(it.instrumentId).fund().equity() >= loss;
        final OrderBook book = venue.engine.extensions().margins().book(venue.engine.instrument(it.instrumentId));
        final boolean bookCouldTake = book.firstWithin(it.filledLots > 0 ? Side.BUY : Side.SELL, it.priceTicks) != OrderBook.NONE;
        if (fundCouldPay || bookCouldTake) {
            found.add(Finding.NEEDLESS_DELEVERAGING);
        }
    }
}
