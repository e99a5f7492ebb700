package io.bourse.simulator.client;

import io.bourse.simulator.truth.Book;
import io.bourse.simulator.truth.Fact;
import io.bourse.simulator.truth.Facts;
import io.bourse.simulator.truth.TrueAccount;
import io.bourse.simulator.truth.TrueOrder;
import io.bourse.simulator.truth.Truth;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** What a client believes: its open orders, its holdings and the public books. */
final class Portfolio {
    private static final List<Fact> COMPARED = List.of(Fact.PRICE, Fact.REMAINING, Fact.EXECUTED);

    private final Map<Long, Facts> open = new TreeMap<>();
    /** Available plus locked minor units by asset id. */
    private final Map<Integer, Long> holdings = new TreeMap<>();
    private final Map<Market, Book> books = new EnumMap<>(Market.class);
    private final List<Market> markets;
    private Facts lastEnded;
    private long positionLots;
    private long transferred;

    Portfolio(final long deposit, final List<Market> markets) {
        this.markets = markets;
        IntStream.rangeClosed(1, Market.ASSETS.size()).forEach(assetId -> holdings.put(assetId, deposit));
    }

    List<Market> markets() {
        return markets;
    }

    void onPosition(final long lots) {
        positionLots = lots;
    }

    /** A transfer to the futures wallet has succeeded. A client without a stream of balances books it in its holdings too. */
    void onTransfer(final long amount, final boolean booksHoldings) {
        transferred += amount;
        holdings.merge(Market.QUOTE_ASSET_ID, booksHoldings ? -amount : 0, Long::sum);
    }

    List<Facts> openOrders() {
        return List.copyOf(open.values());
    }

    /** What is known of an order; nothing if it is not open. */
    Facts order(final long orderId) {
        return open.getOrDefault(orderId, new Facts());
    }

    Optional<Facts> lastEnded() {
        return Optional.ofNullable(lastEnded);
    }

    /** Adds news about an order. */
    void onOrder(final Facts told) {
        final long orderId = told.number(Fact.ORDER_ID);
        final Facts order = order(orderId).plus(told);
        if (order.isOpen()) {
            open.put(orderId, order);
        } else {
            open.remove(orderId);
            lastEnded = order;
        }
    }

    void forgetOrders() {
        open.clear();
    }

    /** Books a trade. */
    void onFill(final Facts fill, final int feeAssetId) {
        if (Market.of(fill) == Market.PERPETUAL) {
            return;
        }
        final int sign = fill.isBuy() ? 1 : -1;
        final long lots = fill.number(Fact.LAST_QUANTITY);
        holdings.merge(Market.of(fill).baseAssetId(), sign * lots * Market.LOT_UNITS, Long::sum);
        holdings.merge(Market.QUOTE_ASSET_ID, -sign * lots * fill.number(Fact.LAST_PRICE) * Market.TICK_LOT_UNITS, Long::sum);
        holdings.merge(feeAssetId, -fill.number(Fact.FEE), Long::sum);
    }

    void onBalance(final String asset, final String available, final String locked) {
        holdings.put(Market.ASSETS.indexOf(asset) + 1, Market.units(available) + Market.units(locked));
    }

    /** Begins a book from a snapshot. */
    Book newBook(final Market market) {
        books.put(market, new Book());
        return book(market);
    }

    Book book(final Market market) {
        return books.get(market);
    }

    /** Describes the first difference from the truth. */
    Optional<Difference> difference(final Truth truth, final TrueAccount account) {
        for (final long orderId : open.keySet()) {
            if (!account.openOrders().containsKey(orderId)) {
                final TrueOrder order = truth.order(orderId).orElseThrow();
                return Difference.of(order.subject(), "believes that order " + order.subject() + " is open, but it has ended");
            }
        }
        for (final TrueOrder order : account.openOrders().values()) {
            final Facts known = order(order.now().number(Fact.ORDER_ID));
            if (!known.isOpen() || COMPARED.stream()
                .anyMatch(fact -> known.has(fact) && known.number(fact) != order.now().number(fact))) {
                return Difference.of(order.subject(), "has the order {" + known + "} where the engine has {" + order.now() + "}");
            }
        }
        if (positionLots != account.position().lots()) {
            return Difference.of("", "has a position of " + positionLots + " lots, the engine " + account.position());
        }
        if (transferred != account.transferred()) {
            return Difference.of("", "has transferred " + transferred + " to futures, the engine " + account.transferred());
        }
        for (final int assetId : holdings.keySet()) {
            final TrueAccount.Balance balance = account.balances().get(assetId);
            if (holdings.get(assetId) != balance.available() + balance.locked()) {
                return Difference.of("", "holds " + holdings.get(assetId) + " of asset " + assetId + ", the engine " + balance);
            }
        }
        for (final Market market : markets) {
            if (book(market) == null || book(market).hash() != truth.book(market.id()).hash()) {
                return Difference.of("", "has the book " + book(market) + " of " + market + ", the engine " +
                    truth.book(market.id()));
            }
        }
        return Optional.empty();
    }
}
