package io.bourse.embedded;

import io.bourse.engine.CloseReason;
import io.bourse.engine.InstrumentState;

import java.math.BigDecimal;

/** Something that a call or the passing of time has caused: a {@link Trade} or one of these. See {@link Exchange#onEvent}. */
public sealed interface Event permits Trade, Event.Accepted, Event.Triggered, Event.Amended, Event.Cancelled, Event.Expired,
    Event.PreventedMatch, Event.StateChanged, Event.AuctionIndicated {
    /** The first event of an order. Its last is {@link Cancelled}, {@link Expired} or the trade that fills it. */
    record Accepted(OrderState order) implements Event {
    }

    /** A stop, or a pending order of a list, enters the market. */
    record Triggered(OrderState order) implements Event {
    }

    /** An order has a new limit or quantity, from its owner or by a rule. */
    record Amended(OrderState order, boolean keepsPriority) implements Event {
    }

    /** An order was cancelled. */
    record Cancelled(OrderState order, CloseReason reason) implements Event {
    }

    /** The rest of an order has expired. */
    record Expired(OrderState order, CloseReason reason) implements Event {
    }

    /** Self-trade prevention has taken these quantities from two orders, which already show it. */
    record PreventedMatch(
        BigDecimal price, OrderState maker, BigDecimal makerQuantity, OrderState taker, BigDecimal takerQuantity)
        implements Event {
    }

    /** A market has a new state, from a call or a volatility interruption. */
    record StateChanged(String market, InstrumentState state) implements Event {
    }

    /** What an auction would trade now; zeros for nothing. The surplus is positive for buyers and negative for sellers. */
    record AuctionIndicated(String market, BigDecimal price, BigDecimal quantity, BigDecimal surplus) implements Event {
    }
}
