package io.bourse.embedded;

import io.bourse.engine.Asset;
import io.bourse.engine.Order;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The names of the engine's assets, markets and accounts. Each is added in the order of the ids. */
final class Names {
    private final Map<String, Asset> assets = new TreeMap<>();
    private final Map<String, Book> books = new TreeMap<>();
    private final List<Book> booksById = new ArrayList<>();
    private final Map<String, Long> accountIds = new HashMap<>();
    private final List<String> accounts = new ArrayList<>();

    void add(final Asset asset) {
        assets.put(asset.symbol(), asset);
    }

    void add(final Book book) {
        books.put(book.symbol(), book);
        booksById.add(book);
    }

    void addAccount(final String name) {
        accounts.add(name);
        accountIds.put(name, (long) accounts.size());
    }

    Asset asset(final String symbol) {
        return known(assets, symbol, "asset", "addAsset");
    }

    Book book(final String symbol) {
        return known(books, symbol, "market", "addMarket");
    }

    Book book(final int instrumentId) {
        return booksById.get(instrumentId - 1);
    }

    /** It is 0 for an account that has never been used. To the engine, that is the operator. */
    long accountId(final String name) {
        return accountIds.getOrDefault(name, 0L);
    }

    List<String> accounts() {
        return accounts;
    }

    String owner(final Order order) {
        return accounts.get((int) order.accountId() - 1);
    }

    OrderState state(final Order order) {
        return book(order.instrumentId()).state(order, owner(order));
    }

    private static <V> V known(final Map<String, V> all, final String symbol, final String kind, final String method) {
        final V found = all.get(symbol);
        if (found == null) {
            throw new IllegalArgumentException(
                "there is no " + kind + " " + symbol + ": call " + method + ", or use one of " + all.keySet());
        }
        return found;
    }
}
