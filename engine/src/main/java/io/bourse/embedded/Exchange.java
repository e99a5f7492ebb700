package io.bourse.embedded;

import io.bourse.engine.Asset;
import io.bourse.engine.BookReader;
import io.bourse.engine.ClientOrderId;
import io.bourse.engine.CommandHeader;
import io.bourse.engine.CommandResult;
import io.bourse.engine.Engine;
import io.bourse.engine.EngineLimits;
import io.bourse.engine.EngineListener;
import io.bourse.engine.Instrument;
import io.bourse.engine.InstrumentDefinition;
import io.bourse.engine.Order;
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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
    private static final int GATEWAY_ID = 1;

    private final Map<String, Asset> assets = new TreeMap<>();
    private final Map<String, Book> books = new TreeMap<>();
    private final Map<String, Long> accountIds = new HashMap<>();
    /** In the order of their ids. */
    private final List<String> accountNames = new ArrayList<>();
    private final CommandHeader header = new CommandHeader();
    private final Results results = new Results();
    private final Engine engine = new Engine(EngineLimits.defaults(), results);
    private final BookReader reader = engine.newBookReader();
    private final boolean hasBalances;

    private Exchange(final boolean hasBalances) {
        this.hasBalances = hasBalances;
        header.gatewayId = GATEWAY_ID;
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
                exchange.remember(in.readUTF());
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
        out.writeInt(accountNames.size());
        for (final String name : accountNames) {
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
        engine.markets().defineAsset(next(0), word0, Listings.word(symbol, 1), decimals);
        assets.put(symbol, engine.asset((int) results.require("the asset " + symbol)));
    }

    /** Opens a market of two assets that were added. */
    public void addMarket(final Market market) {
        final InstrumentDefinition definition = Listings.definition(market, asset(market.base()), asset(market.quote()));
        engine.markets().defineInstrument(next(0), definition);
        open(engine.instrument((int) results.require("the market " + market.symbol())));
    }

    /** Adds to a balance. An account begins with its first deposit or order. */
    public void deposit(final String account, final String asset, final String amount) {
        final long units = units(asset, amount);
        engine.accounts().deposit(next(openAccount(account)), asset(asset).assetId(), units, 0, header.inSequence);
        results.require("the deposit");
    }

    /** Takes from a balance. Returns false, and changes nothing, if that much is not available. */
    public boolean withdraw(final String account, final String asset, final String amount) {
        final long units = units(asset, amount);
        final long accountId = accountIds.getOrDefault(account, 0L);
        if (accountId == 0 || engine.available(accountId, asset(asset).assetId()) < units) {
            return false;
        }
        engine.accounts().requestWithdrawal(next(accountId), asset(asset).assetId(), units, 0, header.inSequence, true);
        results.require("the withdrawal");
        return true;
    }

    /** The balance of an account. It is 0 for one that has never been used. */
    public Balance balance(final String account, final String asset) {
        requireBalances();
        final Asset known = asset(asset);
        final long accountId = accountIds.getOrDefault(account, 0L);
        if (accountId == 0) {
            return new Balance(BigDecimal.ZERO, BigDecimal.ZERO);
        }
        return new Balance(amount(known, engine.available(accountId, known.assetId())),
            amount(known, engine.locked(accountId, known.assetId())));
    }

    /** Matches an order, and leaves its rest in the book if it may rest. */
    public OrderResult place(final NewOrder order) {
        final Book book = book(order.market());
        final OrderRequest request = book.request(order);
        results.book = book;
        engine.newOrder(next(openAccount(order.account())), request);
        final List<Trade> trades = List.copyOf(results.trades);
        results.trades.clear();
        return new OrderResult(results.subjectId, OrderStatus.of(results.orderStatus), book.quantity(results.executedLots),
            trades, Optional.ofNullable(results.rejection));
    }

    /** Cancels an order of an account. Returns false if the account has no such open order. */
    public boolean cancel(final String account, final long orderId) {
        final long accountId = accountIds.getOrDefault(account, 0L);
        if (accountId == 0) {
            return false;
        }
        engine.cancelOrder(next(accountId), orderId, ClientOrderId.NONE);
        return results.rejection == null;
    }

    /** Up to this many price levels of each side. */
    public Depth depth(final String market, final int levelCount) {
        final Book book = book(market);
        return new Depth(book.levels(reader, Side.BUY, levelCount), book.levels(reader, Side.SELL, levelCount));
    }

    private static Exchange started(final boolean hasBalances) {
        final Exchange exchange = new Exchange(hasBalances);
        exchange.engine.gatewayLogon(exchange.header, 1);
        return exchange;
    }

    private void onRestored() {
        engine.raiseRuleLevel(RuleLevel.newest());
        header.inSequence = engine.lastInSequence(GATEWAY_ID);
        for (int id = 1; id <= engine.assetCount(); id++) {
            assets.put(engine.asset(id).symbol(), engine.asset(id));
        }
        for (int id = 1; id <= engine.instrumentCount(); id++) {
            open(engine.instrument(id));
        }
    }

    private void open(final Instrument instrument) {
        final Asset base = engine.asset(instrument.baseAssetId());
        final Asset quote = engine.asset(instrument.quoteAssetId());
        final String symbol = Market.of(base.symbol(), quote.symbol()).symbol();
        books.put(symbol,
            new Book(symbol, instrument, amount(quote, instrument.tickQuoteUnits()), amount(base, instrument.lotBaseUnits())));
        if (!hasBalances) {
            engine.extensions().setClearing(instrument, new UncheckedClearing());
        }
    }

    private long openAccount(final String name) {
        if (!accountIds.containsKey(name)) {
            if (name.isEmpty() || name.length() > NAME_LENGTH_MAX) {
                throw new IllegalArgumentException("the name of an account must have 1 to " + NAME_LENGTH_MAX + " characters");
            }
            engine.accounts().createAccount(next(0), 0, accountNames.size() + 1L, 0);
            results.require("the account " + name);
            remember(name);
        }
        return accountIds.get(name);
    }

    private void remember(final String name) {
        accountNames.add(name);
        accountIds.put(name, (long) accountNames.size());
    }

    private CommandHeader next(final long accountId) {
        header.inSequence++;
        header.accountId = accountId;
        return header;
    }

    private long units(final String asset, final String amount) {
        requireBalances();
        return Decimals.steps("amount", Decimals.parse("amount", amount), Decimals.unit(asset(asset).decimals()),
            Listings.AMOUNT_MAX);
    }

    private void requireBalances() {
        if (!hasBalances) {
            throw new IllegalStateException("this exchange has no balances: create it with Exchange.withBalances()");
        }
    }

    private Asset asset(final String symbol) {
        return known(assets, symbol, "asset", "addAsset");
    }

    private Book book(final String symbol) {
        return known(books, symbol, "market", "addMarket");
    }

    private static <V> V known(final Map<String, V> all, final String symbol, final String kind, final String method) {
        final V found = all.get(symbol);
        if (found == null) {
            throw new IllegalArgumentException(
                "there is no " + kind + " " + symbol + ": call " + method + ", or use one of " + all.keySet());
        }
        return found;
    }

    private static BigDecimal amount(final Asset asset, final long units) {
        return Decimals.times(units, Decimals.unit(asset.decimals()));
    }

    /** Keeps what the engine reports about the present call. */
    private final class Results implements EngineListener {
        private final List<Trade> trades = new ArrayList<>();
        private Book book;
        private RejectReason rejection;
        private long subjectId;
        private long executedLots;
        private int orderStatus;

        @Override
        public void onTrade(
            final Instrument instrument, final long tradeId, final Order maker, final Order taker, final long priceTicks,
            final long lots, final long quoteAmount, final long makerFee, final long takerFee) {
            trades.add(new Trade(tradeId, book.symbol(), book.price(priceTicks), book.quantity(lots),
                amount(engine.asset(instrument.quoteAssetId()), quoteAmount), party(maker, makerFee), party(taker, takerFee)));
        }

        @Override
        public void onCommandResult(final CommandHeader command, final CommandResult result) {
            rejection = result.rejectReason;
            subjectId = result.subjectId;
            executedLots = result.executedLots;
            orderStatus = result.orderStatus;
        }

        /** Returns the id of what the call has created. */
        long require(final String subject) {
            if (rejection != null) {
                throw new IllegalArgumentException(subject + " was rejected with " + rejection);
            }
            return subjectId;
        }

        private Trade.Party party(final Order order, final long fee) {
            final Asset asset = engine.asset(order.feeAssetId());
            return new Trade.Party(
                accountNames.get((int) order.accountId() - 1), order.orderId(), order.side(), amount(asset, fee), asset.symbol());
        }
    }
}
