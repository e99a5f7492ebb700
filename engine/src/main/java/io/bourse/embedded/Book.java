package io.bourse.embedded;

import io.bourse.engine.Asset;
import io.bourse.engine.BookReader;
import io.bourse.engine.Instrument;
import io.bourse.engine.Order;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.OrderRules;
import io.bourse.engine.book.Side;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** A listed market, with the steps that convert its prices and quantities. */
record Book(String symbol, Instrument instrument, Asset quote, BigDecimal tick, BigDecimal step) {
    static final BigDecimal BASIS_POINT = Decimals.unit(4);

    private static final String FOR_MORE_QUANTITY =
        ": a market allows more with a lower maxPrice, a larger step or fewer decimals, unless its maxQuantity was set";
    private static final String FOR_HIGHER_PRICE = ": add the market with a higher maxPrice";

    /** Fills a new request. */
    OrderRequest request(final NewOrder order, final OrderRequest it) {
        it.instrumentId = instrument.instrumentId();
        it.side = order.side().code();
        it.orderType = order.type().code();
        it.timeInForce = order.timeInForce().code();
        it.quantityLots = order.quantity() == null ? 0 : lots(order.quantity());
        it.priceTicks = order.price() == null ? 0 : ticks("price", order.price());
        if (order.terms() != NewOrder.Terms.NONE) {
            addTerms(order.terms(), it);
        }
        return it;
    }

    private void addTerms(final NewOrder.Terms terms, final OrderRequest it) {
        it.quoteAmount = terms.amount() == null ? 0 : Amounts.units(quote, terms.amount());
        it.stopPriceTicks = terms.stopPrice() == null ? 0 : ticks("stop price", terms.stopPrice());
        it.trailingDeltaBasisPoints = terms.trailing() == null ? 0 : (int) Decimals.steps(
            "trailing distance", terms.trailing(), BASIS_POINT, OrderRules.TRAILING_DELTA_MAX, ", such as 0.02 for 2 %");
        it.displayLots = terms.displayQuantity() == null ? 0 :
            Decimals.steps("display quantity", terms.displayQuantity(), step, it.quantityLots);
        it.minimumLots = terms.minimumQuantity() == null ? 0 :
            Decimals.steps("minimum quantity", terms.minimumQuantity(), step, it.quantityLots);
        it.expireTimeNs = terms.expiry() == null ? 0 : Times.ns(terms.expiry());
        it.selfTradePrevention = terms.prevention() == null ? 0 : terms.prevention().code();
    }

    OrderState state(final Order it, final String account) {
        return new OrderState(it.orderId(), it.listId(), account, symbol, it.side(), it.orderType(), it.timeInForce(),
            orNull(it.priceTicks(), tick), quantity(it.quantityLots()), quantity(it.executedLots()), quantity(it.remainingLots()),
            orNull(it.stopPriceTicks(), tick), orNull(it.trailingDeltaBasisPoints(), BASIS_POINT), orNull(it.displayLots(), step),
            it.expireTimeNs() == 0 ? null : Times.instant(it.expireTimeNs()), it.awaitsTrigger() || it.isPending());
    }

    long ticks(final String name, final BigDecimal price) {
        return Decimals.steps(name, price, tick, instrument.maxPriceTicks(), FOR_HIGHER_PRICE);
    }

    long lots(final BigDecimal quantity) {
        return Decimals.steps("quantity", quantity, step, instrument.maxQuantityLots(), FOR_MORE_QUANTITY);
    }

    /** A rule may exceed the present maximum, as far as the value of an order still fits. */
    long lotsOfRule(final BigDecimal quantity) {
        final long byValue = Listings.AMOUNT_MAX / instrument.quoteUnitsPerTickLot() / instrument.maxPriceTicks();
        return Decimals.steps(
            "quantity", quantity, step, Math.min(byValue, Listings.AMOUNT_MAX / instrument.lotBaseUnits()), FOR_MORE_QUANTITY);
    }

    private static BigDecimal orNull(final long count, final BigDecimal unit) {
        return count == 0 ? null : Decimals.times(count, unit);
    }

    BigDecimal price(final long ticks) {
        return Decimals.times(ticks, tick);
    }

    BigDecimal quantity(final long lots) {
        return Decimals.times(lots, step);
    }

    List<Depth.Level> levels(final BookReader reader, final Side side, final int count) {
        final List<Depth.Level> levels = new ArrayList<>();
        Order first = reader.first(instrument, BookReader.Place.BOOK, side == Side.BUY ? Long.MIN_VALUE : 0);
        for (; first != null && first.side() == side && levels.size() < count; first = reader.firstOfNextLevel(first)) {
            levels.add(new Depth.Level(price(first.priceTicks()), quantity(reader.levelLots(first))));
        }
        return List.copyOf(levels);
    }
}
