package io.bourse.service;

import io.bourse.engine.EngineLimits;
import io.bourse.engine.RuleLevel;
import io.bourse.schema.NewOrderEncoder;
import io.bourse.schema.OrderType;
import io.bourse.schema.ResultCode;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The length of packets decides the positions of events, so an old log needs the old length. */
class PacketLengthTest {
    private static final int ALIGNMENT = 32;

    @ParameterizedTest
    @CsvSource({"V0_8, 1376", "V0_9, 1344"})
    void shouldFillPacketsAsFarAsTheRulesAllow(final RuleLevel level, final int length) {
        final ServiceBench bench = new ServiceBench(EngineLimits.defaults(), level);
        BenchMarket.define(bench, 1, 2, 1_000_000_000);
        for (int count = 1; count <= 30; count++) {
            for (int i = 0; i < count; i++) {
                order(bench, 1, Side.BUY, 100_000 + i / 3, 1);
            }
            order(bench, 2, Side.SELL, 100_000, count);
        }

        assertEquals(length, Math.ceilDiv(bench.longestPacketLength, ALIGNMENT) * ALIGNMENT);
    }

    private static void order(final ServiceBench bench, final long account, final Side side, final long price, final long lots) {
        bench.message.setMemory(0, bench.message.capacity(), (byte) 0);
        final NewOrderEncoder order = new NewOrderEncoder().wrapAndApplyHeader(bench.message, 0, bench.messageHeader);
        bench.header(order.header(), account);
        order.priceTicks(price).quantityLots(lots).instrumentId(1).side(side).orderType(OrderType.LIMIT)
            .timeInForce(TimeInForce.GTC);
        bench.deliver(ServiceBench.HEADER_LENGTH + NewOrderEncoder.BLOCK_LENGTH);
        assertEquals(ResultCode.OK, bench.result().resultCode());
    }
}
