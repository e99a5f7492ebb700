package io.bourse.gateway;

import io.bourse.gateway.testing.TestExchange;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/**
 * The scripted cases of all protocols that stop no member or store, on one exchange. Each class has its own users and markets,
 * and closes the gateways that it has started. The classes run one after another.
 */
class ProtocolsTest {
    private static TestExchange exchange;

    @BeforeAll
    static void start() throws Exception {
        exchange = TestExchange.start();
    }

    @AfterAll
    static void stop() {
        CloseHelper.close(exchange);
    }

    static TestExchange exchange() {
        return exchange;
    }

    @Nested
    final class AmendBatches extends AmendBatchCases {
    }

    @Nested
    @Tag("gate")
    final class DefaultSelfTradePrevention extends DefaultSelfTradePreventionCases {
    }

    @Nested
    final class SocketCancelOnDisconnect extends SocketCancelOnDisconnectCases {
    }

    @Nested
    @Tag("protocols")
    final class Draining extends DrainCases {
    }

    @Nested
    final class EventFeed extends EventFeedCases {
    }

    @Nested
    final class Makers extends MakerCases {
    }

    @Nested
    final class UserStreamResume extends UserStreamResumeCases {
    }

    @Nested
    final class OrderRules extends OrderRulesCases {
    }

    @Nested
    final class MarketRules extends MarketRulesCases {
    }

    @Nested
    final class Bookings extends BookingsCases {
    }

    @Nested
    final class BinaryProtocol extends BinaryProtocolCases {
    }

    @Nested
    final class CompatibleApi extends CompatibleApiCases {
    }

    @Nested
    final class Custody extends CustodyCases {
    }

    @Nested
    final class Fix extends FixCases {
    }

    @Nested
    final class FrontEnd extends FrontEndCases {
    }

    @Nested
    @Tag("gate")
    final class FuturesApi extends FuturesApiCases {
    }
}
