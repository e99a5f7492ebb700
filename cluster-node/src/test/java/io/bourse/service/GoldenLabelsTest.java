package io.bourse.service;

import io.bourse.engine.ClientOrderId;
import io.bourse.engine.EngineLimits;
import io.bourse.engine.Labels;
import io.bourse.engine.RuleLevel;
import io.bourse.schema.CommandHeaderEncoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.NewOrderDecoder;
import io.bourse.schema.NewOrderListDecoder;
import io.bourse.schema.OrderAcceptedDecoder;
import io.bourse.schema.ReplaceOrderDecoder;
import io.bourse.schema.ResultCode;
import io.bourse.wire.LabelTail;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.OrderLabel;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The labels and flags in the log entries and events of release 0.10.0 keep their meaning. */
final class GoldenLabelsTest {
    private final ServiceBench bench = new ServiceBench(EngineLimits.defaults(), RuleLevel.V0_10);

    @Test
    void shouldFindTheLabelsOfEveryCommand() throws IOException {
        BenchMarket.define(bench, 1, 1, 1_000_000);
        assertEquals(ResultCode.OK, execute("NewOrder.labelled"));
        assertLabels(1, 11, 12);
        assertEquals(ResultCode.OK, execute("ReplaceOrder.labelled"));
        assertLabels(2, 21, 22);
        assertEquals(ResultCode.OK, execute("NewOrderList.labelled"));
        // The orders of a list get their ids from last to first.
        assertLabels(4, 31, 32);
        assertLabels(3, 33, 34);
    }

    /** A spot market would accept these orders if their flag were overlooked. */
    @Test
    void shouldFindTheFlagOfAReduceOnlyCommand() throws IOException {
        BenchMarket.define(bench, 1, 1, 1_000_000);
        assertEquals(ResultCode.OK, execute("NewOrder.labelled"));
        assertEquals(ResultCode.INVALID_ORDER_FLAGS, execute("NewOrder.reduceOnly"));
        assertEquals(ResultCode.INVALID_ORDER_FLAGS, execute("ReplaceOrder.reduceOnly"));
    }

    @Test
    void shouldFindTheLabelsAndFlagsOfAnEvent() throws IOException {
        final OrderAcceptedDecoder event = new OrderAcceptedDecoder()
            .wrapAndApplyHeader(new UnsafeBuffer(golden("OrderAccepted.reduceOnly")), 0, new MessageHeaderDecoder());

        assertEquals(Map.of(OrderLabel.STRATEGY_ID, 41L, OrderLabel.STRATEGY_TYPE, 42L), LabelTail.of(event));
        assertEquals(Set.of(OrderFlag.REDUCE_ONLY), OrderFlag.of(LabelTail.flags(event)));
    }

    @Test
    void shouldHaveNoFieldInThePlaceOfTheLabels() throws ReflectiveOperationException {
        assertUnused(NewOrderDecoder.class, LabelTail.IN_NEW_ORDER, 1);
        assertUnused(ReplaceOrderDecoder.class, LabelTail.IN_REPLACE_ORDER, 1);
        assertUnused(NewOrderListDecoder.class, LabelTail.IN_NEW_ORDER_LIST, 3);
        assertUnused(OrderAcceptedDecoder.class, LabelTail.IN_ORDER_ACCEPTED, 1);
    }

    private static void assertUnused(final Class<?> decoder, final int from, final int orderCount)
        throws ReflectiveOperationException {
        final int to = from + orderCount * LabelTail.LENGTH;
        final List<Method> fields =
            Stream.of(decoder.getMethods()).filter(it -> it.getName().endsWith("EncodingOffset")).toList();
        assertFalse(fields.isEmpty());
        for (final Method field : fields) {
            final int offset = (int) field.invoke(null);
            assertTrue(offset < from || offset >= to, () -> field + " is within the labels: it must be at least " + to);
        }
    }

    private ResultCode execute(final String name) throws IOException {
        final byte[] entry = golden(name);
        bench.message.putBytes(0, entry);
        bench.header(new CommandHeaderEncoder().wrap(bench.message, ServiceBench.HEADER_LENGTH), 1);
        bench.deliver(entry.length);
        return bench.result().resultCode();
    }

    private void assertLabels(final long orderId, final long strategyId, final long strategyType) {
        final Labels labels = bench.engine.openOrder(1, orderId, ClientOrderId.NONE).labels();
        assertEquals(List.of(strategyId, strategyType), List.of(labels.get(0), labels.get(1)));
    }

    private static byte[] golden(final String name) throws IOException {
        final Properties golden = new Properties();
        try (InputStream file = GoldenLabelsTest.class.getResourceAsStream("/labelled-messages.properties")) {
            golden.load(file);
        }
        return HexFormat.of().parseHex(golden.getProperty(name));
    }
}
