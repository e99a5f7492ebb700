package io.bourse.service;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.RethrowingErrorHandler;
import io.aeron.Subscription;
import io.bourse.accounts.Accounts;
import io.bourse.client.AeronConnection;
import io.bourse.config.ClusterEndpoints;
import io.bourse.engine.CommandHeader;
import io.bourse.engine.Engine;
import io.bourse.engine.GoldenState;
import io.bourse.engine.Labels;
import io.bourse.engine.Limit;
import io.bourse.engine.Order;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.OrderType;
import io.bourse.engine.RecordKind;
import io.bourse.engine.RuleLevel;
import io.bourse.engine.StateDump;
import io.bourse.engine.StateVisitor;
import io.bourse.engine.TimeInForce;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Pins the snapshot format with a file that contains every record kind. Regenerate it only for a deliberate format change, with
 * {@code -Dsnapshot.rewrite=true}. See docs/reference/snapshot-records.md.
 */
@Timeout(120)
class GoldenSnapshotTest {
    private static final Path FILE = Path.of("src/test/resources/snapshots/golden-15.bin");
    /** Written by release 0.12.0. */
    private static final Path FILE_OF_0_12 = Path.of("src/test/resources/snapshots/golden-14.bin");
    /** Written by release 0.11.0. */
    private static final Path FILE_OF_0_11 = Path.of("src/test/resources/snapshots/golden-13.bin");
    /** Written by release 0.10.0. */
    private static final Path FILE_OF_0_10 = Path.of("src/test/resources/snapshots/golden-12.bin");
    /** Written by release 0.9.0. */
    private static final Path FILE_OF_0_9 = Path.of("src/test/resources/snapshots/golden-11.bin");
    /** Written by release 0.8.0. */
    private static final Path FILE_OF_0_8 = Path.of("src/test/resources/snapshots/golden-8.bin");
    /** In the format of release 0.4.0, which can no longer be written. */
    private static final Path FILE_OF_0_4 = Path.of("src/test/resources/snapshots/golden-3.bin");
    private static final Path DOCUMENT = Path.of("../docs/reference/snapshot-records.md");
    private static final long EPOCH = 77;
    private static final long EVENT_SEQUENCE = 7;
    private static final int CHAIN_HASH = -777;
    private static final int FORMAT_VERSION_OFFSET = 8;
    private static final int RECORD_COUNT_OFFSET = 8;
    private static final int CHECKSUM_OFFSET = 24;
    private static final int IDLE_LIMIT = 1_000;
    private static final int STREAM_ID = 11;

    private AeronConnection connection;
    private Aeron aeron;
    private Subscription subscription;
    private ExclusivePublication publication;

    @BeforeEach
    void connect() throws IOException {
        connection = AeronConnection.connect(null, new ClusterEndpoints(List.of("localhost"), 9000));
        aeron = Aeron.connect(new Aeron.Context()
            .aeronDirectoryName(connection.aeronDirectoryName())
            .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE));
        subscription = aeron.addSubscription("aeron:ipc", STREAM_ID);
        publication = aeron.addExclusivePublication("aeron:ipc", STREAM_ID);
        while (!subscription.isConnected()) {
            Thread.onSpinWait();
        }
        if (Boolean.getBoolean("snapshot.rewrite")) {
            Files.write(FILE, join(write(GoldenState.engine())));
        }
    }

    @AfterEach
    void close() {
        aeron.close();
        connection.close();
    }

    @Test
    void shouldWriteTheSameBytesAsEver() throws IOException {
        final byte[] written = join(write(GoldenState.engine()));
        assertTrue(golden().size() > 3, "records are cut within a message");
        assertArrayEquals(Files.readAllBytes(FILE), written, "the format has changed: see docs/reference/snapshot-records.md");
    }

    @Test
    void shouldWriteAndLoadTheBytesOfAnEarlierReleaseByItsRules() throws IOException {
        assertArrayEquals(Files.readAllBytes(FILE_OF_0_8), join(write(GoldenState.engine(RuleLevel.V0_8))));

        final Engine engine = GoldenState.emptyEngine();
        load(read(FILE_OF_0_8), engine);

        assertEquals(RuleLevel.V0_8, engine.ruleLevel());
        assertArrayEquals(Files.readAllBytes(FILE_OF_0_8), join(write(engine)));
    }

    @Test
    void shouldWriteAndLoadTheBytesOfRelease09ByItsRules() throws IOException {
        assertArrayEquals(Files.readAllBytes(FILE_OF_0_9), join(write(GoldenState.engine(RuleLevel.V0_9))));

        final Engine engine = GoldenState.emptyEngine();
        load(read(FILE_OF_0_9), engine);
        assertArrayEquals(Files.readAllBytes(FILE_OF_0_9), join(write(engine)));
    }

    @Test
    void shouldWriteAndLoadTheBytesOfRelease010ByItsRules() throws IOException {
        assertArrayEquals(Files.readAllBytes(FILE_OF_0_10), join(write(GoldenState.engine(RuleLevel.V0_10))));

        final Engine engine = GoldenState.emptyEngine();
        load(read(FILE_OF_0_10), engine);

        assertEquals(RuleLevel.V0_10, engine.ruleLevel());
        assertArrayEquals(Files.readAllBytes(FILE_OF_0_10), join(write(engine)));
    }

    @Test
    void shouldWriteAndLoadTheBytesOfRelease011ByItsRules() throws IOException {
        assertArrayEquals(Files.readAllBytes(FILE_OF_0_11), join(write(GoldenState.engine(RuleLevel.V0_11))));

        final Engine engine = GoldenState.emptyEngine();
        load(read(FILE_OF_0_11), engine);

        assertEquals(RuleLevel.V0_11, engine.ruleLevel());
        assertArrayEquals(Files.readAllBytes(FILE_OF_0_11), join(write(engine)));
    }

    @Test
    void shouldWriteAndLoadTheBytesOfRelease012ByItsRules() throws IOException {
        assertArrayEquals(Files.readAllBytes(FILE_OF_0_12), join(write(GoldenState.engine(RuleLevel.V0_12))));

        final Engine engine = GoldenState.emptyEngine();
        load(read(FILE_OF_0_12), engine);

        assertEquals(RuleLevel.V0_12, engine.ruleLevel());
        assertArrayEquals(Files.readAllBytes(FILE_OF_0_12), join(write(engine)));
    }

    @Test
    void shouldLoadTheGoldenFile() throws IOException {
        final Engine engine = GoldenState.emptyEngine();
        final SnapshotLoader loader = load(golden(), engine);
        assertEquals(GoldenState.engine().stateHash(), engine.stateHash());
        assertEquals(EPOCH, loader.epoch());
        assertEquals(EVENT_SEQUENCE, loader.eventSequence());
        assertEquals(CHAIN_HASH, loader.chainHash());
        assertTrue(Files.readString(DOCUMENT).contains("`" + Long.toHexString(engine.stateHash()) + "`"),
            "state hash " + Long.toHexString(engine.stateHash()) + " is not in " + DOCUMENT);
        assertArrayEquals(join(golden()), join(write(engine)), "what is loaded is written the same");
    }

    @Test
    void shouldGiveInstrumentsOfRelease04TheLastTradeAsReference() throws IOException {
        final Engine engine = GoldenState.emptyEngine();
        load(read(FILE_OF_0_4), engine);
        final StateDump dump = new StateDump();
        engine.accept(dump);
        assertTrue(dump.text().contains("priceStepTicks=1 quantityStepLots=1 interruptionMs=0 auctionEndNs=0 indicationNs=0 " +
            "referenceWindowMs=0 referenceLastTicks=" + engine.instrument(1).lastTradePriceTicks() + " "), dump.text());
        final Engine again = GoldenState.emptyEngine();
        load(write(engine), again);
        assertEquals(engine.stateHash(), again.stateHash());
    }

    @Test
    void shouldKeepLabelsAndTheTimeOfTheLastEvent() throws IOException {
        final Engine engine = GoldenState.engine();
        final Order before = engine.nextOpenOrder(1, 0, 0);
        final CommandHeader header = new CommandHeader();
        header.accountId = 1;
        header.timestampNs = engine.timestampNs() + 1;
        header.gatewayId = 9;
        engine.gatewayLogon(header, 1);
        header.inSequence = engine.lastInSequence(header.gatewayId) + 1;
        final OrderRequest request = new OrderRequest();
        request.orderType = OrderType.LIMIT.code();
        request.timeInForce = TimeInForce.GTC.code();
        request.priceTicks = before.priceTicks();
        request.quantityLots = before.quantityLots();
        request.instrumentId = before.instrumentId();
        request.side = before.side().code();
        request.clientOrderId.set('x', 0, 0, 0);
        request.labels.set(Labels.SLOTS - 1, Long.MAX_VALUE);
        engine.newOrder(header, request);
        header.timestampNs += 5;
        header.inSequence++;
        engine.amendOrder(header, 0, request.clientOrderId, request.priceTicks, request.quantityLots + 1);

        final Engine loaded = GoldenState.emptyEngine();
        load(write(engine), loaded);

        final Order order = loaded.openOrder(1, 0, request.clientOrderId);
        assertEquals(Long.MAX_VALUE, order.labels().get(Labels.SLOTS - 1));
        assertEquals(order.timestampNs() + 5, order.updatedNs());
    }

    @Test
    void shouldLoadTheFormatOfRelease04() throws IOException {
        final Engine engine = GoldenState.emptyEngine();
        final SnapshotLoader loader = load(read(FILE_OF_0_4), engine);

        final Order order = engine.nextOpenOrder(1, 0, 0);
        assertTrue(order.labels().isEmpty());
        assertEquals(order.timestampNs(), order.updatedNs());
        assertEquals(GoldenState.emptyEngine().limit(Limit.ACCOUNTS), engine.limit(Limit.ACCOUNTS));
        assertEquals(EPOCH, loader.epoch());
        assertEquals(EVENT_SEQUENCE, loader.eventSequence());
        assertEquals(CHAIN_HASH, loader.chainHash());
        final Engine again = GoldenState.emptyEngine();
        load(write(engine), again);
        assertEquals(engine.stateHash(), again.stateHash(), "it is written in the format of today");
    }

    @Test
    void shouldBeDocumentedFieldByField() throws IOException {
        final Map<RecordKind, List<String>> fields = new EnumMap<>(RecordKind.class);
        GoldenState.engine().accept(new StateVisitor() {
            private List<String> names;

            @Override
            public void record(final RecordKind kind) {
                names = new ArrayList<>();
                fields.put(kind, names);
            }

            @Override
            public void field(final String name, final long value) {
                names.add(name);
            }
        });
        assertEquals(EnumSet.complementOf(EnumSet.of(RecordKind.EXTENSION)), fields.keySet(), "the golden state has every kind");
        final String document = Files.readString(DOCUMENT);
        fields.forEach((kind, names) -> {
            final String heading = "### " + kind + " (" + kind.code() + ")\n";
            assertTrue(document.contains(heading), heading);
            final String section = document.substring(document.indexOf(heading) + heading.length()).split("\n#")[0];
            assertEquals(names.stream().distinct().toList(), section.lines().filter(line -> line.startsWith("| `"))
                .map(line -> line.substring(3, line.indexOf('`', 3))).collect(Collectors.toList()), kind.toString());
        });
    }

    @Test
    void shouldRefuseAnotherVersion() throws IOException {
        final List<byte[]> messages = golden();
        for (final int version : new int[]{0, 1, 2, 4, Integer.MIN_VALUE}) {
            ByteBuffer.wrap(messages.get(0)).order(ByteOrder.LITTLE_ENDIAN).putInt(FORMAT_VERSION_OFFSET, version);
            final IllegalStateException refusal = assertThrows(
                IllegalStateException.class, () -> load(messages, GoldenState.emptyEngine()));
            assertEquals("snapshot was taken with formatVersion=" + version + ", this version has 3", refusal.getMessage());
        }
    }

    @Test
    void shouldRefuseAnotherStateUnderTheSameHash() throws IOException {
        final List<byte[]> messages = golden();
        final byte[] records = messages.get(messages.size() - 2);
        // The order id of the last record, which is followed by a time.
        records[records.length - 1 - Long.BYTES] ^= 2;
        seal(messages);
        final IllegalStateException refusal = assertThrows(
            IllegalStateException.class, () -> load(messages, GoldenState.emptyEngine()));
        assertTrue(refusal.getMessage().startsWith("snapshot loads to state hash "), refusal.getMessage());
    }

    @Test
    void shouldRefuseAnotherNumberOfRecords() throws IOException {
        final List<byte[]> messages = golden();
        messages.get(messages.size() - 1)[RECORD_COUNT_OFFSET]++;
        seal(messages);
        final IllegalStateException refusal = assertThrows(
            IllegalStateException.class, () -> load(messages, GoldenState.emptyEngine()));
        assertTrue(refusal.getMessage().contains(" records, SnapshotEnd has "), refusal.getMessage());
    }

    @Test
    void shouldRefuseDamageOfEveryByte() throws IOException {
        final List<byte[]> messages = golden();
        for (int i = 0; i < messages.size(); i++) {
            final byte[] message = messages.get(i);
            for (int at = 0; at < message.length; at++) {
                for (final int flip : new int[]{1 << at % Byte.SIZE, 0xFF}) {
                    message[at] ^= (byte) flip;
                    assertRefused(messages, "message=" + i + " at=" + at + " flip=" + flip);
                    message[at] ^= (byte) flip;
                }
            }
        }
        load(messages, GoldenState.emptyEngine());
    }

    @Test
    void shouldRefuseMessagesThatAreCutOrMissingOrTwiceOrInAnotherOrder() throws IOException {
        final List<byte[]> messages = golden();
        for (int i = 0; i < messages.size(); i++) {
            final byte[] message = messages.get(i);
            for (int length = 0; length < message.length; length++) {
                final List<byte[]> cut = new ArrayList<>(messages);
                cut.set(i, java.util.Arrays.copyOf(message, length));
                assertRefused(cut, "message=" + i + " length=" + length);
            }
            final List<byte[]> missing = new ArrayList<>(messages);
            missing.remove(i);
            assertRefused(missing, "without message=" + i);
            final List<byte[]> twice = new ArrayList<>(messages);
            twice.add(i, message);
            // The loader stops at the end marker, so it does not see a duplicate of the last message.
            if (i < messages.size() - 1) {
                assertRefused(twice, "twice message=" + i);
                final List<byte[]> swapped = new ArrayList<>(messages);
                swapped.set(i, messages.get(i + 1));
                swapped.set(i + 1, message);
                assertRefused(swapped, "swapped message=" + i);
            }
        }
    }

    private void assertRefused(final List<byte[]> messages, final String damage) {
        assertThrows(IllegalStateException.class, () -> load(messages, GoldenState.emptyEngine()), damage);
    }

    private List<byte[]> write(final Engine engine) {
        final EventStream stream = new EventStream(null);
        final EventFrames events = new EventFrames(stream, new Egress(null));
        events.restore(EPOCH, EVENT_SEQUENCE, CHAIN_HASH);
        new SnapshotPublisher(new PublicationSink(publication, new YieldingIdleStrategy()))
            .publish(engine, noUsers(engine), events, stream);
        final List<byte[]> messages = new ArrayList<>();
        while (subscription.imageAtIndex(0).position() < publication.position()) {
            subscription.poll((buffer, offset, length, header) -> {
                final byte[] message = new byte[length];
                buffer.getBytes(offset, message);
                messages.add(message);
            }, 1);
        }
        return messages;
    }

    private static Accounts noUsers(final Engine engine) {
        return new Accounts(engine, (row, isRemoved) -> { });
    }

    /** Loads the messages through a real publication and discards any that the loader leaves unread. */
    private SnapshotLoader load(final List<byte[]> messages, final Engine engine) {
        final Image image = subscription.imageAtIndex(0);
        for (final byte[] message : messages) {
            while (publication.offer(new UnsafeBuffer(message)) < 0) {
                Thread.onSpinWait();
            }
        }
        final SnapshotLoader loader = new SnapshotLoader(image, new EndOfMessages());
        try {
            loader.load(engine, noUsers(engine));
        } finally {
            while (image.position() < publication.position()) {
                image.poll((buffer, offset, length, header) -> { }, messages.size());
            }
        }
        return loader;
    }

    /** Recomputes the checksum. */
    private static void seal(final List<byte[]> messages) {
        final CRC32C checksum = new CRC32C();
        final ByteBuffer end = ByteBuffer.wrap(messages.get(messages.size() - 1)).order(ByteOrder.LITTLE_ENDIAN);
        messages.subList(0, messages.size() - 1).forEach(checksum::update);
        checksum.update(end.array(), 0, CHECKSUM_OFFSET);
        end.putInt(CHECKSUM_OFFSET, (int) checksum.getValue());
    }

    private static List<byte[]> golden() throws IOException {
        return read(FILE);
    }

    private static List<byte[]> read(final Path path) throws IOException {
        final ByteBuffer file = ByteBuffer.wrap(Files.readAllBytes(path)).order(ByteOrder.LITTLE_ENDIAN);
        final List<byte[]> messages = new ArrayList<>();
        while (file.hasRemaining()) {
            final byte[] message = new byte[file.getInt()];
            file.get(message);
            messages.add(message);
        }
        return messages;
    }

    /** Concatenates the messages, each prefixed with its length as an int32. */
    private static byte[] join(final List<byte[]> messages) {
        final ByteArrayOutputStream joined = new ByteArrayOutputStream();
        for (final byte[] message : messages) {
            joined.writeBytes(ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN).putInt(message.length).array());
            joined.writeBytes(message);
        }
        return joined.toByteArray();
    }

    /** Treats a loader that keeps idling as having reached the end of the recording. */
    private static final class EndOfMessages implements IdleStrategy {
        private int idles;

        @Override
        public void idle(final int workCount) {
            idle();
        }

        @Override
        public void idle() {
            if (++idles > IDLE_LIMIT) {
                throw new IllegalStateException("the messages end before the snapshot does");
            }
        }

        @Override
        public void reset() {
            idles = 0;
        }
    }
}
