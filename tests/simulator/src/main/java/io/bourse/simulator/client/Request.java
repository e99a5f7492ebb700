package io.bourse.simulator.client;

import io.bourse.schema.MarginAction;
import io.bourse.schema.OrderListType;
import io.bourse.simulator.truth.Fact;
import io.bourse.simulator.truth.Facts;

import java.util.List;

/** What a client wants to do, in any protocol. An existing order is named by what the client knows of it. */
sealed interface Request {
    record Enter(Terms order) implements Request {
    }

    /** Independent orders of one market in one message. */
    record EnterBatch(List<Terms> orders) implements Request {
    }

    record EnterList(OrderListType type, String clientListId, List<Terms> orders) implements Request {
    }

    record Cancel(Facts order) implements Request {
    }

    record CancelBatch(List<Facts> orders) implements Request {
    }

    /** Cancels the list of an order. */
    record CancelList(Facts order) implements Request {
    }

    record CancelAll(Market market) implements Request {
    }

    /** Sets the price and the total quantity. Protocols that rename the order use the new id. */
    record Amend(Facts order, long price, long quantity, String newClientOrderId) implements Request {
        Facts terms() {
            return new Facts().with(Fact.PRICE, price).with(Fact.QUANTITY, quantity);
        }
    }

    record AmendBatch(List<Amend> amends) implements Request {
    }

    record Replace(Facts original, Terms order) implements Request {
    }

    /** Sets the protection of the client's quote set. */
    record Protect(int maxFills, long maxNetLots) implements Request {
    }

    record Quote(Market market, long bidPrice, long askPrice, long quantity) implements Request {
    }

    /** Cancels the quote in a market. */
    record CancelQuote(Market market) implements Request {
    }

    /** Asks for all open orders, and for the protection of the quote set. */
    record Review() implements Request {
    }

    /** Changes the futures wallet or a setting of the position. The value is in minor units, or a leverage. */
    record Margin(MarginAction action, long value) implements Request {
    }

    /** Asks for the state of an order that may have ended. */
    record Status(Facts order) implements Request {
    }
}
