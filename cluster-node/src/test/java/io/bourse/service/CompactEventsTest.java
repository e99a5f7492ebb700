package io.bourse.service;

import io.bourse.engine.Engine;
import io.bourse.engine.EngineLimits;
import io.bourse.engine.RuleLevel;
import io.bourse.engine.oracle.RandomCommands;
import io.bourse.schema.CancelOrderEncoder;
import io.bourse.schema.CompactPacketDecoder;
import io.bourse.schema.EventFormat;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.NewOrderEncoder;
import io.bourse.schema.OffBookFillDecoder;
import io.bourse.schema.OrderExpiredDecoder;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.OrderType;
import io.bourse.schema.PackedPacketDecoder;
import io.bourse.schema.SetEventFormatEncoder;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.testing.Seeds;
import io.bourse.wire.CompactPacketWriter;
import io.bourse.wire.EventFrame;
import io.bourse.wire.EventPacketReader;
import io.bourse.wire.OffBookFill;
import io.bourse.wire.OrderRecordLayout;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The compact and packed formats must give a reader exactly the events of the expanded one. */
class CompactEventsTest {
    private static final int SEEDS = 12;
    private static final int COMMANDS = 1_500;
    private static final int PACKET_OVERHEAD = 64;

    @ParameterizedTest
    @EnumSource(names = {"COMPACT", "PACKED"})
    void shouldExpandRandomCommandsToTheSameEvents(final EventFormat format) {
        for (long seed = Seeds.seed(); seed < Seeds.seed() + SEEDS; seed++) {
            final List<byte[]> expected = frames(packets(seed, EventFormat.EXPANDED));
            final List<UnsafeBuffer> packets = packets(seed, format);
            assertTrue(expected.size() > COMMANDS / 2);
            assertArrayEquals(expected.toArray(), frames(packets).stream().map(CompactEventsTest::asExpanded).toArray(),
                "seed " + seed);
            assertTrue(packets.stream().allMatch(packet -> packet.capacity() <= CompactPacketWriter.LENGTH_MAX));
        }
    }

    @Test
    void shouldNeedLessThanHalfTheBytesWhenPacked() {
        final int compactLength = packets(Seeds.seed(), EventFormat.COMPACT).stream().mapToInt(UnsafeBuffer::capacity).sum();
        final int packedLength = packets(Seeds.seed(), EventFormat.PACKED).stream().mapToInt(UnsafeBuffer::capacity).sum();
        assertTrue(2 * packedLength < compactLength, packedLength + " of " + compactLength + " bytes");
    }

    @ParameterizedTest
    @EnumSource(names = {"COMPACT", "PACKED"})
    void shouldNoticeEveryChangedByte(final EventFormat format) {
        final UnsafeBuffer packet = packets(Seeds.seed(), format).getLast();
        for (int i = MessageHeaderDecoder.schemaIdEncodingOffset(); i < packet.capacity(); i++) {
            packet.byteArray()[i] ^= 1;
            assertThrows(IllegalArgumentException.class, () -> frames(List.of(packet)));
            packet.byteArray()[i] ^= 1;
        }
    }

    @Test
    void shouldWriteOneRecordForAnOrderAndOneForItsCancel() {
        final ServiceBench bench = new ServiceBench(EngineLimits.defaults(), RuleLevel.V0_11);
        BenchMarket.define(bench, 1, 1, 1_000_000);
        bench.longestPacketLength = 0;
        bench.message.setMemory(0, bench.message.capacity(), (byte) 0);
        final NewOrderEncoder order = new NewOrderEncoder().wrapAndApplyHeader(bench.message, 0, bench.messageHeader);
        bench.header(order.header(), 1);
        order.priceTicks(100_000).quantityLots(2).instrumentId(1).side(Side.BUY).orderType(OrderType.LIMIT)
            .timeInForce(TimeInForce.GTC).clientOrderId().word0('x');
        bench.deliver(order.limit());
        final CancelOrderEncoder cancel = new CancelOrderEncoder().wrapAndApplyHeader(bench.message, 0, bench.messageHeader);
        bench.header(cancel.header(), 1);
        cancel.orderId(1).clientOrderId().word0(0).word1(0).word2(0).word3(0);
        bench.deliver(cancel.limit());

        assertEquals(OrderStatus.CANCELLED, bench.result().orderStatus());
        assertEquals(PACKET_OVERHEAD + OrderRecordLayout.WITH_RESULT, bench.longestPacketLength);
    }

    @ParameterizedTest
    @CsvSource({"0.8.0, EXPANDED", "0.9.0, EXPANDED", "0.10.0, COMPACT", "0.11.0, COMPACT", "0.12.0, PACKED",
        "0.12.64, EXPANDED", "0.12.128, COMPACT", "0.12.192, PACKED"})
    void shouldKeepTheFirstFormatOfAnEarlierReleaseUntilThisOneLeads(final String firstLeader, final EventFormat format) {
        final EventFrames events = new EventFrames(new EventStream(null), new Egress(null));
        events.engine(new Engine(EngineLimits.defaults(), new EventPublisher(events), RuleLevel.oldest()));

        events.onTerm(1, ApplicationVersion.parse(firstLeader));
        assertEquals(format, events.format());
        events.onTerm(2, ApplicationVersion.parse("0.12.192"));
        assertEquals(format, events.format(), "a later leader of an earlier release changes nothing");
        events.onTerm(3, ApplicationVersion.CURRENT);
        assertEquals(EventFormat.PACKED, events.format());
    }

    @Test
    void shouldReplayTheChoicesOfOperatorsAndThenSwitchWithinOneHashChain() {
        final ServiceBench bench = new ServiceBench(EngineLimits.defaults(), RuleLevel.V0_9);
        assertEquals(EventFormat.EXPANDED, choose(bench, "admin-1", EventFormat.COMPACT), "members of 0.9.0 dropped it");
        bench.events.onTerm(2, ApplicationVersion.parse("0.11.0"));
        assertEquals(EventFormat.EXPANDED, choose(bench, "gw-1", EventFormat.COMPACT));
        assertEquals(EventFormat.EXPANDED, choose(bench, "admin-1", EventFormat.NULL_VAL));
        assertEquals(EventFormat.EXPANDED, choose(bench, "admin-1", EventFormat.PACKED), "members of 0.11.0 lacked it");
        assertEquals(EventFormat.COMPACT, choose(bench, "admin-1", EventFormat.COMPACT));
        bench.events.onTerm(3, ApplicationVersion.parse("0.12.0"));
        assertEquals(EventFormat.PACKED, choose(bench, "admin-1", EventFormat.PACKED));
        assertEquals(EventFormat.COMPACT, choose(bench, "admin-1", EventFormat.COMPACT));
        bench.principal = "gw-1".getBytes(StandardCharsets.US_ASCII);
        final List<UnsafeBuffer> packets = new ArrayList<>();
        bench.onPacket = packets::add;
        final int hashBefore = bench.events.chainHash();
        final long countBefore = bench.eventCount;

        BenchMarket.define(bench, 1, 1, 1_000_000);
        final int compactCount = packets.size();
        bench.events.onTerm(4, ApplicationVersion.CURRENT);
        final CancelOrderEncoder cancel = new CancelOrderEncoder().wrapAndApplyHeader(bench.message, 0, bench.messageHeader);
        bench.header(cancel.header(), 1);
        bench.deliver(cancel.orderId(1).limit());

        assertEquals(compactCount + 1, packets.size());
        assertEquals(CompactPacketDecoder.TEMPLATE_ID, EventFrame.templateId(packets.get(compactCount - 1), 0));
        assertEquals(PackedPacketDecoder.TEMPLATE_ID, EventFrame.templateId(packets.getLast(), 0));
        assertEquals(bench.eventCount - countBefore, frames(packets, hashBefore).size());
    }

    /** The expanded format has no description for an expiry. */
    private static byte[] asExpanded(final byte[] event) {
        final UnsafeBuffer frame = new UnsafeBuffer(event);
        if (EventFrame.templateId(frame, 0) != OrderExpiredDecoder.TEMPLATE_ID) {
            return event;
        }
        final boolean isFill =
            OffBookFill.isIn(new OrderExpiredDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder()));
        final int blockLength = OrderExpiredDecoder.BLOCK_LENGTH + (isFill ? OffBookFillDecoder.BLOCK_LENGTH : 0);
        new MessageHeaderEncoder().wrap(frame, 0).blockLength(blockLength);
        return Arrays.copyOf(event, MessageHeaderDecoder.ENCODED_LENGTH + blockLength);
    }

    /** Delivers what the tool of an earlier release sent, and returns the format after it. */
    private static EventFormat choose(final ServiceBench bench, final String sender, final EventFormat format) {
        bench.principal = sender.getBytes(StandardCharsets.US_ASCII);
        bench.deliver(
            new SetEventFormatEncoder().wrapAndApplyHeader(bench.message, 0, bench.messageHeader).format(format).limit());
        return bench.events.format();
    }

    /** Each log entry has ten commands. */
    private static List<UnsafeBuffer> packets(final long seed, final EventFormat format) {
        final List<UnsafeBuffer> packets = new ArrayList<>();
        final EventFrames events = new EventFrames(new EventStream(null) {
            @Override
            void append(
                final DirectBuffer packet, final int length, final int count, final long sequence, final long epoch,
                final int hash) {
                packets.add(new UnsafeBuffer(Arrays.copyOf(packet.byteArray(), length)));
            }
        }, new Egress(null));
        final RandomCommands commands = new RandomCommands(seed, new EventPublisher(events));
        events.engine(commands.engine());
        events.format(format);
        for (int entry = 0; entry < COMMANDS / 10; entry++) {
            for (int i = 0; i < 10; i++) {
                events.begin(entry);
                commands.executeNext();
                events.endCommand();
            }
            events.end();
        }
        return packets;
    }

    private static List<byte[]> frames(final List<UnsafeBuffer> packets) {
        return frames(packets, 0);
    }

    /** The events without their chain hashes, which must be unbroken. */
    private static List<byte[]> frames(final List<UnsafeBuffer> packets, final int hashBefore) {
        final List<byte[]> frames = new ArrayList<>();
        final EventPacketReader reader = new EventPacketReader();
        int hash = hashBefore;
        for (final UnsafeBuffer packet : packets) {
            assertTrue(reader.wrap(packet, 0, packet.capacity()));
            while (reader.next()) {
                assertTrue(reader.follows(hash));
                hash = EventFrame.chainHash(reader.frame(), 0);
                frames.add(Arrays.copyOf(reader.frame().byteArray(), reader.length() - EventFrame.TRAILER_LENGTH));
            }
        }
        return frames;
    }
}
