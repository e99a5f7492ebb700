package io.bourse.system;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.Timeout;

/**
 * Clients trade on when they, or processes of the exchange, are killed. The cases share a cluster with two gateways, so their
 * order matters: the FIX engines need an empty book, the makers all open orders to themselves, and the page leaves a member down.
 */
@Tag("clients")
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
final class FailoverSystemTest {
    private static ExchangeProcess exchange;

    @BeforeAll
    static void start() {
        exchange = ExchangeProcess.patientCluster("failover", "--no-demo", "--gateways", "2");
        exchange.up();
    }

    @AfterAll
    static void stop() {
        exchange.close();
    }

    static ExchangeProcess exchange() {
        return exchange;
    }

    @Nested
    @Order(0)
    @Timeout(300)
    final class Deadlines extends DeadlineCases {
    }

    @Nested
    @Order(1)
    @Timeout(300)
    final class FixEngines extends FixEngineCases {
    }

    @Nested
    @Order(2)
    @Timeout(900)
    final class MarketMakers extends MarketMakerCases {
    }

    @Nested
    @Order(3)
    @Timeout(300)
    final class Page extends PageFailoverCases {
    }
}
