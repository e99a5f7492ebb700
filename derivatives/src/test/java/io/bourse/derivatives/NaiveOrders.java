package io.bourse.derivatives;

import io.bourse.derivatives.NaiveBooks.Ticket;
import io.bourse.engine.InstrumentState;
import io.bourse.engine.OrderFlags;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.OrderType;
import io.bourse.engine.RejectReason;
import io.bourse.engine.TimeInForce;
import io.bourse.engine.book.Side;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The oracle's order entry, matching and stops. */
final class NaiveOrders {
    private final List<Ticket> triggered = new ArrayList<>();
    private long lastId;
    private long listedCount;
    private long bankruptcy;
    private long guaranteed;
    private final NaiveBooks books;
    private final Defect defect;

    NaiveOrders(final NaiveBooks books, final Defect defect) {
        this.books = books;
        this.defect = defect;
    }

    RejectReason enter(final int account, final OrderRequest request) {
        final Ticket it = ticket(account, books.markets.get(request.instrumentId - 1), request.side == Side.BUY.code() ? 1 : -1,
            request.priceTicks, Math.max(1, request.quantityLots));
        it.flags = request.flags;
        it.stop = request.stopPriceTicks;
        it.wasStop = it.stop != 0;
        it.timeInForce = TimeInForce.of(request.timeInForce);
        it.triggersRising = it.sign > 0 == request.orderType <= OrderType.STOP_LOSS_LIMIT.code();
        if (it.market.state != InstrumentState.TRADING) {
            return RejectReason.INSTRUMENT_NOT_TRADING;
        }
        final long price = it.has(OrderFlags.TRIGGER_ON_MARK) ? it.market.mark : books.last[it.market.id];
        if (price != 0 && isReached(it, price)) {
            return RejectReason.WOULD_TRIGGER_IMMEDIATELY;
        }
        if (it.has(OrderFlags.REDUCE_ONLY) && (it.stop != 0 || it.price != 0)) {
            final List<Ticket> others = reducing(account, it.market);
            final List<Ticket> ahead = others.stream().filter(other -> it.sign * (other.price - it.price) >= 0).toList();
            if (others.size() >= (it.stop == 0 ? 16 : 24) || it.stop == 0 && resting(ahead) + it.lots > books.closable(it)) {
                return RejectReason.REDUCE_ONLY_REJECTED;
            }
        }
        it.fillsBefore = books.fillCounts[account][it.market.id];
        if (it.has(OrderFlags.ENDS_WITH_POSITION) && (isOrphan(it) || reducing(account, it.market).size() >= 24)) {
            return RejectReason.REDUCE_ONLY_REJECTED;
        }
        final RejectReason reason = check(it);
        if (reason == null) {
            it.id = ++lastId;
            it.listed = ++listedCount;
            execute(it);
        }
        return reason;
    }

    /** Returns whether a liquidation order has met any maker. */
    boolean force(final int account, final NaiveMarket m, final long lots, final long limit, final long guaranteedPrice) {
        final Ticket it = ticket(account, m, -Long.signum(books.lots[account][m.id]), limit, lots);
        it.flags = OrderFlags.LIQUIDATION;
        bankruptcy = books.bankruptcy(account, m);
        guaranteed = guaranteedPrice;
        if (makers(it).isEmpty()) {
            return false;
        }
        lastId++;
        trigger(m, false, match(it));
        return true;
    }

    /** Moves a market stop that rests towards the end of the range. */
    void follow(final Ticket it) {
        if (!books.tickets.contains(it) || books.closable(it) == 0) {
            books.tickets.remove(it);
            return;
        }
        it.step = Math.min(20, it.step + (it.market.movesStops() ? 1 : 0));
        final long limit = it.market.mark + (it.market.rangeEnd(it.sign) - it.market.mark) * it.step / 20;
        final long price = affordable(it, limit);
        final boolean retreats = it.sign * (it.price - limit) > 0 &&
            books.side(it.market, -it.sign).stream().noneMatch(other -> it.sign * (limit - other.price) >= 0);
        if (price != it.price && (it.market.movesStops() || retreats) && defect != Defect.STOPS_STAND_STILL) {
            books.tickets.remove(it);
            it.price = price;
            execute(it);
        }
    }

    private long affordable(final Ticket it, final long limit) {
        final NaiveMarket m = it.market;
        final int pocket = books.pocket(it.account, m);
        final long ruin = books.bankruptcy(it.account, m);
        final long price = NaiveBooks.better(-it.sign, limit, ruin - it.sign * (1 + m.fee(Math.max(ruin, m.mark))));
        return books.firmEquity(it.account, pocket) == books.equity(it.account, pocket) ? price :
            NaiveBooks.better(-it.sign, price, m.mark + it.sign * m.slippage());
    }

    private void activate(final Ticket it) {
        it.lots = it.has(OrderFlags.CLOSE_POSITION) ? books.closable(it) : it.lots;
        if (books.protects(it)) {
            it.follows = it.price == 0;
            it.price = affordable(it, limit(it));
        }
        execute(it);
        if (it.follows && !books.protects(it)) {
            books.tickets.remove(it);
        } else if (it.follows && books.tickets.contains(it)) {
            it.price = affordable(it, it.market.mark);
        }
        if (it.has(OrderFlags.CLOSE_POSITION)) {
            it.flags |= OrderFlags.REDUCE_ONLY;
            it.listed = it.has(OrderFlags.ENDS_WITH_POSITION) ? it.listed : ++listedCount;
        }
    }

    void trigger(final NaiveMarket m, final boolean isMark, final List<Long> prices) {
        if (isMark && defect == Defect.STOPS_IGNORE_MARK) {
            return;
        }
        triggered.addAll(books.tickets.stream().filter(it -> it.market == m && it.has(OrderFlags.TRIGGER_ON_MARK) == isMark &&
            !triggered.contains(it) && !it.isHeld && prices.stream().anyMatch(price -> isReached(it, price))).toList());
    }

    boolean hasTriggered() {
        return triggered.stream().anyMatch(it -> it.market.state == InstrumentState.TRADING);
    }

    void activateStops() {
        for (final NaiveMarket m : books.markets) {
            for (int i = 0; i < triggered.size() && m.state == InstrumentState.TRADING; i++) {
                final Ticket it = triggered.get(i);
                if (it.market == m && it.has(OrderFlags.ENDS_WITH_POSITION) && books.closable(it) == 0 && !isOrphan(it)) {
                    it.isHeld = true;
                } else if (it.market == m && books.tickets.remove(it)) {
                    it.stop = 0;
                    if (check(it) == null) {
                        activate(it);
                    }
                }
            }
        }
        triggered.removeIf(it -> it.stop == 0 || it.isHeld || !books.tickets.contains(it));
    }

    void cutReducingOrders() {
        books.tickets.removeIf(it -> it.has(OrderFlags.REDUCE_ONLY) && books.closable(it) == 0);
        books.tickets.removeAll(
            books.tickets.stream().filter(it -> it.has(OrderFlags.ENDS_WITH_POSITION) && isOrphan(it)).toList());
        for (final Ticket it : books.tickets) {
            if (it.isHeld && books.closable(it) > 0) {
                it.isHeld = false;
                if (!it.has(OrderFlags.TRIGGER_ON_MARK) && isReached(it, books.last[it.market.id])) {
                    triggered.add(it);
                }
            }
        }
        final List<Ticket> furthestFirst = books.tickets.stream().filter(it -> it.reduces() && it.stop == 0)
            .sorted(Comparator.<Ticket>comparingLong(it -> defect == Defect.NEWEST_IS_CUT ? 0 : it.sign * it.price)
                .thenComparingLong(it -> -it.listed)).toList();
        for (final Ticket it : furthestFirst) {
            it.lots -= Math.clamp(resting(reducing(it.account, it.market)) - books.closable(it), 0, it.lots);
        }
        books.tickets.removeIf(it -> it.lots == 0);
    }

    /** Whether an exit has neither a position nor an entry that is still to open one. */
    private boolean isOrphan(final Ticket exit) {
        final boolean hasEntry = books.side(exit.market, -exit.sign).stream()
            .anyMatch(it -> it.account == exit.account && !it.reduces());
        final boolean hasTraded = books.fillCounts[exit.account][exit.market.id] != exit.fillsBefore;
        final boolean isUnopened = books.lots[exit.account][exit.market.id] == 0 && !hasTraded;
        return books.closable(exit) == 0 && !(hasEntry && isUnopened && defect != Defect.EXITS_NEED_A_POSITION);
    }

    private RejectReason check(final Ticket it) {
        if (it.reduces()) {
            return books.closable(it) > 0 || it.stop != 0 && it.has(OrderFlags.CLOSE_POSITION) ? null :
                RejectReason.REDUCE_ONLY_REJECTED;
        }
        final int pocket = books.pocket(it.account, it.market);
        final boolean closes = it.lots <= books.closable(it);
        final boolean isUnsafe = books.troubles[it.account][pocket] != null ||
            books.troubles[it.account][NaiveBooks.CROSS] != null;
        if (isUnsafe && (!closes || books.equity(it.account, pocket) < 0)) {
            return RejectReason.IN_LIQUIDATION;
        }
        if (closes && it.wasStop && it.stop == 0) {
            return null;
        }
        if (it.market.isUnknown()) {
            return RejectReason.STALE_INDEX;
        }
        if (!closes && it.market.isReduceOnly) {
            return RejectReason.INSTRUMENT_NOT_TRADING;
        }
        if (!closes && books.lacksIsolation(it.account, it.market)) {
            return RejectReason.NO_ISOLATED_POSITION;
        }
        final long price = it.price != 0 ? it.price : makers(it).stream().mapToLong(maker -> maker.price).findFirst()
            .orElse(it.market.mark);
        final long loss = books.openLoss(it.market, it.sign * it.lots, price);
        final long before = books.exposure(it.account, it.market);
        books.tickets.add(ticket(it.account, it.market, it.sign, price, it.lots));
        final long after = books.exposure(it.account, it.market);
        final long available = books.available(it.account);
        books.tickets.removeLast();
        if (it.stop != 0 || after <= before && (loss == 0 || books.closable(it) > 0)) {
            return null;
        }
        if (after > before && after > it.market.exposureMax(books.leverage[it.account][it.market.id])) {
            return RejectReason.POSITION_ABOVE_BRACKET;
        }
        return available < loss ? RejectReason.INSUFFICIENT_MARGIN : null;
    }

    private void execute(final Ticket it) {
        if (it.stop == 0) {
            if (it.reduces()) {
                it.lots = Math.min(it.lots, books.closable(it));
            }
            final Runnable undo = it.timeInForce == TimeInForce.FOK ? books.save() : null;
            final List<Long> prices = match(it);
            if (undo != null && it.lots > 0) {
                undo.run();
                return;
            }
            trigger(it.market, false, prices);
        }
        if (it.stop != 0 || it.lots > 0 && it.price != 0 && it.timeInForce == TimeInForce.GTC) {
            books.tickets.add(it);
        }
    }

    /** Returns the prices of the trades between different accounts. */
    private List<Long> match(final Ticket taker) {
        final List<Long> prices = new ArrayList<>();
        for (final Ticket maker : makers(taker)) {
            if (taker.lots == 0) {
                break;
            }
            final boolean isOwn = maker.account == taker.account && defect != Defect.STOPS_TRADE_WITH_THEIR_OWNER;
            if (isOwn && reducesPosition(taker)) {
                books.tickets.remove(maker);
                continue;
            }
            if (isOwn && reducesPosition(maker)) {
                taker.timeInForce = TimeInForce.IOC;
                break;
            }
            maker.lots = maker.reduces() ? Math.min(maker.lots, books.closable(maker)) : maker.lots;
            final Runnable undo = books.save();
            final Ticket refused = maker.lots == 0 ? maker : trade(maker, taker);
            if (refused != null) {
                undo.run();
            }
            if (refused == taker) {
                taker.timeInForce = TimeInForce.IOC;
                break;
            }
            if (refused == maker || maker.lots == 0) {
                books.tickets.remove(maker);
            }
            if (refused == null && maker.account != taker.account) {
                books.last[maker.market.id] = maker.price;
                prices.add(maker.price);
            }
        }
        return prices;
    }

    private boolean reducesPosition(final Ticket it) {
        return books.closable(it) > 0 && (books.protects(it) || it.has(OrderFlags.LIQUIDATION));
    }

    /** Returns the order that may not have this trade, or null. */
    private Ticket trade(final Ticket maker, final Ticket taker) {
        final NaiveMarket m = maker.market;
        final long lots = Math.min(maker.lots, taker.lots);
        final long value = lots * maker.price * m.unit;
        final boolean isForced = taker.has(OrderFlags.LIQUIDATION);
        final long takerFee = isForced ? 0 : fee(taker, value * m.definition.takerFeePpm);
        final long makerFee = Math.max(-takerFee, fee(maker, value * m.definition.makerFeePpm));
        final int pocket = books.lots[maker.account][m.id] == 0 ? NaiveBooks.CROSS : books.pocket(maker.account, m);
        if (maker.account == taker.account) {
            books.money[maker.account][pocket] -= makerFee + takerFee;
        }
        final boolean isCovered = books.equity(maker.account, pocket) >= books.maintenance(maker.account, pocket);
        final Ticket refused = maker.account != taker.account ? book(maker, taker, lots, makerFee, takerFee) : isCovered ? null :
            maker;
        if (refused != null) {
            return refused;
        }
        books.fees += makerFee + takerFee;
        maker.feesPpm += value * m.definition.makerFeePpm;
        taker.feesPpm += value * m.definition.takerFeePpm;
        maker.lots -= lots;
        taker.lots -= lots;
        return null;
    }

    private Ticket book(final Ticket maker, final Ticket taker, final long lots, final long makerFee, final long takerFee) {
        final NaiveMarket m = maker.market;
        final long interestMax = Math.max(books.openInterest(m), m.terms.get(Term.OPEN_INTEREST_MAX_LOTS));
        if (!books.fill(maker.account, m, maker.sign * lots, maker.price, makerFee, false) && defect != Defect.MAKER_UNCHECKED) {
            return maker;
        }
        if (taker.has(OrderFlags.LIQUIDATION)) {
            books.close(taker.account, m, lots, maker.price, bankruptcy, guaranteed);
        } else if (!books.fill(taker.account, m, taker.sign * lots, maker.price, takerFee, false)) {
            return taker;
        }
        return books.openInterest(m) > interestMax && defect != Defect.NO_OPEN_INTEREST_CAP ? taker : null;
    }

    private static long fee(final Ticket it, final long ppm) {
        return Math.ceilDiv(it.feesPpm + ppm, 1_000_000) - Math.ceilDiv(it.feesPpm, 1_000_000);
    }

    private List<Ticket> makers(final Ticket taker) {
        return books.side(taker.market, -taker.sign).stream().filter(it -> taker.sign * (limit(taker) - it.price) >= 0).toList();
    }

    private List<Ticket> reducing(final int account, final NaiveMarket m) {
        return books.tickets.stream().filter(it -> it.account == account && it.market == m)
            .filter(it -> it.has(OrderFlags.REDUCE_ONLY | OrderFlags.ENDS_WITH_POSITION)).toList();
    }

    private static long resting(final List<Ticket> tickets) {
        return tickets.stream().mapToLong(it -> it.stop == 0 ? it.lots : 0).sum();
    }

    private static long limit(final Ticket it) {
        return it.price == 0 ? it.market.rangeEnd(it.sign) : it.price;
    }

    private static boolean isReached(final Ticket it, final long price) {
        return it.stop != 0 && (it.triggersRising ? price >= it.stop : price <= it.stop);
    }

    private static Ticket ticket(final int account, final NaiveMarket m, final int sign, final long price, final long lots) {
        final Ticket it = new Ticket();
        it.account = account;
        it.market = m;
        it.sign = sign;
        it.price = price;
        it.lots = lots;
        return it;
    }

    /** A customer's fill outside the book is an order too. */
    void countOffBook(final int account, final long lots) {
        if (account != NaiveBooks.FUND && lots != 0) {
            lastId++;
        }
    }
}
