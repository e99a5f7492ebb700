package io.bourse.embedded;

import io.bourse.engine.Asset;
import io.bourse.engine.AssetTotals;
import io.bourse.engine.BookReader;
import io.bourse.engine.ClientOrderId;
import io.bourse.engine.Engine;
import io.bourse.engine.Instrument;
import io.bourse.engine.InstrumentChange;
import io.bourse.engine.InstrumentDefinition;
import io.bourse.engine.InstrumentState;
import io.bourse.engine.Limit;
import io.bourse.engine.Order;
import io.bourse.engine.OrderListRequest;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.OrderStatus;
import io.bourse.engine.RejectReason;
import io.bourse.engine.RuleLevel;
import io.bourse.engine.book.Side;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * An exchange within a program, for one thread. The same calls always have the same results, so a journal of them restores it.
 * A wrong name or number gets an {@link IllegalArgumentException} and changes nothing.
 */
public final class Exchange {
    /** The letters BOURSE and the version of the saved format. */
    private static final long SIGNATURE = 0x424F_5552_5345_0001L;
    private static final int NAME_LENGTH_MAX = 256;
    private static final OrderResult UNKNOWN_ORDER =
        new OrderResult(0, OrderStatus.REJECTED, BigDecimal.ZERO, List.of(), Optional.of(RejectReason.UNKNOWN_ORDER));

    private final Names names = new Names();
    private final Calls calls = new Calls(names);
    private final Engine engine = calls.engine;
    private final BookReader reader = engine.newBookReader();
    private final boolean hasBalances;

    private Exchange(final boolean hasBalances) {
        this.hasBalances = hasBalances;
    }

    /** An exchange that keeps balances, and rejects an order that they do not cover. */
    public static Exchange withBalances() {
        return started(true);
    }

    /** An exchange that only matches, for a program with a ledger of its own. Its fees are in the quote asset. */
    public static Exchange withoutBalances() {
        return started(false);
    }

    /** Reads what {@link #save} has written, and nothing beyond it. Pass a buffered stream. */
    public static Exchange restore(final InputStream stream) throws IOException {
        final CheckedInputStream checked = new CheckedInputStream(stream, new CRC32C());
        try {
            final DataInputStream in = new DataInputStream(checked);
            final long signature = in.readLong();
            if (signature != SIGNATURE) {
                throw new IOException("this is no saved exchange, or it is of a later release");
            }
            final Exchange exchange = new Exchange(in.readBoolean());
            for (int left = in.readInt(); left > 0; left--) {
                exchange.names.addAccount(in.readUTF());
            }
            SavedState.read(exchange.engine, in);
            final long expected = checked.getChecksum().getValue();
            final long stored = in.readLong();
            if (stored != expected) {
                throw new IOException("the saved state is damaged: its checksum is wrong");
            }
            exchange.onRestored();
            return exchange;
        } catch (final EOFException cutOff) {
            throw new IOException("the saved state is incomplete", cutOff);
        }
    }

    /** Writes the whole state. The stream is flushed and stays open. */
    public void save(final OutputStream stream) throws IOException {
        final CheckedOutputStream checked = new CheckedOutputStream(new BufferedOutputStream(stream), new CRC32C());
        final DataOutputStream out = new DataOutputStream(checked);
        out.writeLong(SIGNATURE);
        out.writeBoolean(hasBalances);
        out.writeInt(names.accounts().size());
        for (final String name : names.accounts()) {
            out.writeUTF(name);
        }
        SavedState.write(engine, out);
        out.writeLong(checked.getChecksum().getValue());
        out.flush();
    }

    /** Adds an asset whose amounts have this many decimals. */
    public void addAsset(final String symbol, final int decimals) {
        if (decimals < 0 || decimals > Listings.DECIMALS_MAX) {
            throw new IllegalArgumentException(symbol + " must have 0 to 18 decimals, such as 8, not " + decimals);
        }
        final long word0 = Listings.word(symbol, 0);
        engine.markets().defineAsset(calls.next(0), word0, Listings.word(symbol, 1), decimals);
        names.add(engine.asset((int) calls.created("the asset " + symbol, Limit.ASSETS)));
    }

    /** Opens a market of two assets that were added. */
    public void addMarket(final Market market) {
        final InstrumentDefinition it = Listings.definition(market, names.asset(market.base()), names.asset(market.quote()));
        engine.markets().defineInstrument(calls.next(0), it);
        open(engine.instrument((int) calls.created("the market " + market.symbol(), Limit.INSTRUMENTS)));
    }

    /** Halts, closes or reopens a market, or begins an auction. Returns the trades, such as those that end an auction. */
    public List<Trade> setState(final String market, final InstrumentState state) {
        final int instrumentId = names.book(market).instrument().instrumentId();
        final int code = state.code();
        engine.markets().setInstrumentState(calls.next(0), instrumentId, code);
        NewOrder.require(calls.rejection == null, "the market " + market + " is delisted for ever");
        return calls.finish();
    }

    /** The state of a market. */
    public InstrumentState state(final String market) {
        return names.book(market).instrument().state();
    }

    /** Changes the limits for the orders of a market. */
    public void setRules(final String market, final MarketRules rules) {
        final InstrumentChange change = rules.change(names.book(market));
        engine.markets().changeInstrument(calls.next(0), change);
        NewOrder.require(calls.rejection != RejectReason.INVALID_DEFINITION, "a minimum must not be above its maximum");
        NewOrder.require(calls.rejection == null, "the market " + market + " is delisted for ever");
        calls.finish();
    }

    /** Changes a limit of the whole exchange, such as the open orders of each account. */
    public void setLimit(final Limit limit, final int value) {
        final int code = limit.code();
        engine.markets().setLimit(calls.next(0), code, value);
        NewOrder.require(calls.rejection == null,
            "the limit " + limit + " must be between " + Math.max(1, engine.used(limit)) + " and " + limit.max());
    }

    /** The value of a limit. */
    public int limit(final Limit limit) {
        return engine.limit(limit);
    }

    /**
     * Adds a listener for all later events. It gets them in order at the end of each call, and may call the exchange. If it
     * throws, the call has still taken effect, and the remaining events come with later ones. Listeners are not saved.
     */
    public void onEvent(final Consumer<Event> listener) {
        calls.listen(Objects.requireNonNull(listener, "listener"));
    }

    /** Sets the time, which begins in 1970 and never goes back, and does all that is due by then. Returns the trades. */
    public List<Trade> advanceTime(final Instant now) {
        return calls.advanceTime(Times.ns(now));
    }

    /** The latest time that the exchange was given. */
    public Instant time() {
        return Times.instant(engine.timestampNs());
    }

    /** When {@link #advanceTime} may next have something to do. */
    public Optional<Instant> nextDeadline() {
        return Optional.of(engine.nextDeadlineNs()).filter(ns -> ns != Long.MAX_VALUE).map(Times::instant);
    }

    /** Adds to a balance. An account begins with its first deposit or order. */
    public void deposit(final String account, final String asset, final String amount) {
        final Asset known = held(asset);
        final BigDecimal added = Decimals.parse("amount", amount);
        if (added.compareTo(Amounts.of(known, Listings.AMOUNT_MAX)) > 0) {
            throw Amounts.tooMuchForOne(known, added, engine.limit(Limit.SUPPLY_SHARES));
        }
        final long units = Amounts.units(known, added);
        engine.accounts().deposit(calls.next(openAccount(account)), known.assetId(), units, 0, calls.header.inSequence);
        if (calls.rejection == RejectReason.LIMIT_REACHED) {
            final Balance before = balance(account, asset);
            throw Amounts.tooMuchForOne(known, added.add(before.available()).add(before.locked()), limit(Limit.SUPPLY_SHARES));
        }
        if (calls.rejection == RejectReason.OVERFLOW) {
            final AssetTotals totals = totals(known);
            throw Amounts.tooMuchForAll(known, added.add(Amounts.of(known, totals.depositsTotal - totals.withdrawalsTotal)));
        }
        calls.require("the deposit");
    }

    /** Takes from a balance. Returns false, and changes nothing, if that much is not available. */
    public boolean withdraw(final String account, final String asset, final String amount) {
        final int assetId = held(asset).assetId();
        final long units = Amounts.units(held(asset), Decimals.parse("amount", amount));
        final long accountId = names.accountId(account);
        if (accountId == 0 || engine.available(accountId, assetId) < units) {
            return false;
        }
        // A user's own withdrawal would count against a limit for 30 days, which never pass if the caller gives no time.
        engine.accounts().compose(calls.next(0), funds -> funds.debit(accountId, assetId, units, 0, calls.header.inSequence));
        calls.require("the withdrawal");
        return true;
    }

    /** The balance of an account. It is 0 for one that has never been used. */
    public Balance balance(final String account, final String asset) {
        final Asset known = held(asset);
        final long accountId = names.accountId(account);
        if (accountId == 0) {
            return new Balance(BigDecimal.ZERO, BigDecimal.ZERO);
        }
        return new Balance(Amounts.of(known, engine.available(accountId, known.assetId())),
            Amounts.of(known, engine.locked(accountId, known.assetId())));
    }

    /** The fees that the exchange holds, after rebates and payouts. */
    public BigDecimal collectedFees(final String asset) {
        return Amounts.of(held(asset), totals(held(asset)).feesCollected);
    }

    /** Moves collected fees to an account. Returns false, and changes nothing, if there are not that many. */
    public boolean payOutFees(final String account, final String asset, final String amount) {
        final Asset known = held(asset);
        final long units = Amounts.units(known, Decimals.parse("amount", amount));
        if (totals(known).feesCollected < units) {
            return false;
        }
        final long accountId = openAccount(account);
        engine.accounts().transfer(calls.next(0), accountId, known.assetId(), units, 0, calls.header.inSequence);
        calls.require("the payout");
        return true;
    }

    /** Matches an order, and leaves its rest in the book if it may rest. */
    public OrderResult place(final NewOrder order) {
        final Book book = names.book(order.market());
        final OrderRequest request = request(book, order, new OrderRequest());
        engine.newOrder(calls.next(openAccount(order.account())), request);
        return calls.finish(book);
    }

    /** Places all orders of a list, or none. Cancelling one of them cancels those that are linked with it. */
    public OrderListResult placeList(final OrderList list) {
        final NewOrder first = list.orders().getFirst();
        final Book book = names.book(first.market());
        final OrderListRequest request = new OrderListRequest();
        request.listType = list.type().code();
        for (int i = 0; i < list.orders().size(); i++) {
            request(book, list.orders().get(i), request.orders[i]);
        }
        engine.newOrderList(calls.next(openAccount(first.account())), request);
        final OrderResult result = calls.finish(book);
        // The engine numbers the orders from the last to the first.
        final int accepted = result.rejection().isPresent() ? 0 : list.orders().size();
        return new OrderListResult(LongStream.range(0, accepted).mapToObj(i -> result.orderId() - i).toList(), result);
    }

    /**
     * Changes the limit and the total quantity of a resting order; null keeps either. The order keeps its id, and also its place
     * in the queue if it only becomes smaller.
     */
    public OrderResult amend(final String account, final long orderId, final String limit, final String quantity) {
        final Order order = find(account, orderId);
        if (order == null) {
            return UNKNOWN_ORDER;
        }
        final Book book = names.book(order.instrumentId());
        final long ticks = limit == null ? Engine.UNCHANGED : book.ticks("price", Decimals.parse("price", limit));
        final long lots = quantity == null ? Engine.UNCHANGED : book.lots(Decimals.parse("quantity", quantity));
        engine.amendOrder(calls.next(order.accountId()), orderId, ClientOrderId.NONE, ticks, lots);
        return calls.finish(book);
    }

    /** Cancels an order, such as a stop, and places another of its account, market and side. Both happen, or neither. */
    public OrderResult replace(final long orderId, final NewOrder order) {
        final Book book = names.book(order.market());
        final OrderRequest request = request(book, order, new OrderRequest());
        final Order original = find(order.account(), orderId);
        if (original == null) {
            return UNKNOWN_ORDER;
        }
        NewOrder.require(original.instrumentId() == request.instrumentId && original.side() == order.side(),
            "a replacement keeps the market and the side: cancel the order, and place the new one");
        engine.replaceOrder(calls.next(original.accountId()), orderId, ClientOrderId.NONE, request, Engine.REPLACE_ATOMIC);
        return calls.finish(book);
    }

    /** Cancels an order of an account. Returns false if the account has no such open order. */
    public boolean cancel(final String account, final long orderId) {
        final long accountId = names.accountId(account);
        if (accountId == 0) {
            return false;
        }
        engine.cancelOrder(calls.next(accountId), orderId, ClientOrderId.NONE);
        final boolean isCancelled = calls.rejection == null;
        calls.finish();
        return isCancelled;
    }

    /** Cancels the orders of an account in all markets, and returns their number. */
    public int cancelAll(final String account) {
        final long accountId = names.accountId(account);
        if (accountId == 0) {
            return 0;
        }
        engine.cancelAll(calls.next(accountId), 0, Engine.ANY_SIDE, 0);
        final int count = calls.count;
        calls.finish();
        return count;
    }

    /** An open order of an account. */
    public Optional<OrderState> openOrder(final String account, final long orderId) {
        return Optional.ofNullable(find(account, orderId)).map(names::state);
    }

    /** The open orders of an account, with stops and pending orders of lists, beginning with the oldest. */
    public List<OrderState> openOrders(final String account) {
        final long accountId = names.accountId(account);
        final List<OrderState> open = new ArrayList<>();
        Order it = engine.nextOpenOrder(accountId, 0, 0);
        for (; it != null; it = engine.nextOpenOrder(accountId, 0, it.orderId())) {
            open.add(names.state(it));
        }
        return List.copyOf(open);
    }

    /** Up to this many price levels of each side. */
    public Depth depth(final String market, final int levelCount) {
        final Book book = names.book(market);
        return new Depth(book.levels(reader, Side.BUY, levelCount), book.levels(reader, Side.SELL, levelCount));
    }

    private static Exchange started(final boolean hasBalances) {
        final Exchange exchange = new Exchange(hasBalances);
        exchange.engine.gatewayLogon(exchange.calls.header, 1);
        return exchange;
    }

    private void onRestored() {
        engine.raiseRuleLevel(RuleLevel.newest());
        calls.header.inSequence = engine.lastInSequence(Calls.GATEWAY_ID);
        for (int id = 1; id <= engine.assetCount(); id++) {
            names.add(engine.asset(id));
        }
        for (int id = 1; id <= engine.instrumentCount(); id++) {
            open(engine.instrument(id));
        }
    }

    private void open(final Instrument instrument) {
        final Asset base = engine.asset(instrument.baseAssetId());
        final Asset quote = engine.asset(instrument.quoteAssetId());
        names.add(new Book(Market.of(base.symbol(), quote.symbol()).symbol(), instrument, quote,
            Amounts.of(quote, instrument.tickQuoteUnits()), Amounts.of(base, instrument.lotBaseUnits())));
        if (!hasBalances) {
            engine.extensions().setClearing(instrument, new UncheckedClearing());
        }
    }

    private long openAccount(final String name) {
        final long accountId = names.accountId(name);
        if (accountId != 0) {
            return accountId;
        }
        if (name.isEmpty() || name.length() > NAME_LENGTH_MAX) {
            throw new IllegalArgumentException("the name of an account must have 1 to " + NAME_LENGTH_MAX + " characters");
        }
        engine.accounts().createAccount(calls.next(0), 0, names.accounts().size() + 1L, 0);
        final long created = calls.created("the account " + name, Limit.ACCOUNTS);
        names.addAccount(name);
        return created;
    }

    private OrderRequest request(final Book book, final NewOrder order, final OrderRequest empty) {
        // Without balances a reservation counts lots, so it cannot bound what a purchase spends.
        NewOrder.require(hasBalances || order.terms().amount() == null || order.side() == Side.SELL,
            "a purchase by amount needs balances: give the order a quantity, a limit and immediateOrCancel");
        return book.request(order, empty);
    }

    private Order find(final String account, final long orderId) {
        final long accountId = names.accountId(account);
        return accountId == 0 || orderId <= 0 ? null : engine.openOrder(accountId, orderId, ClientOrderId.NONE);
    }

    private AssetTotals totals(final Asset asset) {
        final AssetTotals totals = new AssetTotals();
        engine.assetTotals(asset.assetId(), totals);
        return totals;
    }

    private Asset held(final String asset) {
        if (!hasBalances) {
            throw new IllegalStateException("this exchange has no balances: create it with Exchange.withBalances()");
        }
        return names.asset(asset);
    }
}
