package io.bourse.embedded;

import io.bourse.engine.BookReader;
import io.bourse.engine.Instrument;
import io.bourse.engine.Order;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.book.Side;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** A listed market, with the steps that convert its prices and quantities. */
record Book(String symbol, Instrument instrument, BigDecimal tick, BigDecimal step) {
    OrderRequest request(final NewOrder order) {
        final OrderRequest it = new OrderRequest();
        it.instrumentId = instrument.instrumentId();
        it.side = order.side().code();
        it.orderType = order.type().code();
        it.timeInForce = order.timeInForce().code();
        it.quantityLots = Decimals.steps("quantity", order.quantity(), step, instrument.maxQuantityLots());
        it.priceTicks = order.price() == null ? 0 : Decimals.steps("price", order.price(), tick, instrument.maxPriceTicks());
        return it;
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
