package io.bourse.gateway.transport.websocket;

import io.bourse.gateway.Wiring;
import io.bourse.gateway.api.rest.NativeStreams;
import io.bourse.gateway.testing.LeakWatch;
import io.bourse.gateway.testing.RawClient;
import io.bourse.gateway.testing.WebSocketClient;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.http.HttpServer;
import io.bourse.gateway.transport.http.Origins;
import io.bourse.gateway.transport.http.Proxies;
import io.bourse.gateway.transport.http.RateLimits;
import io.bourse.gateway.transport.http.Router;
import io.bourse.gateway.transport.limits.Workers;
import io.bourse.gateway.transport.tcp.EventLoops;
import io.bourse.schema.AssetDefinedEncoder;
import io.bourse.schema.InstrumentDefinedEncoder;
import io.bourse.schema.InstrumentState;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.wire.PackedAscii;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Frames, commands and slow readers, against a real server and sockets. */
@ExtendWith(LeakWatch.class)
public class WebSocketTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String DEPTH = "{\"method\":\"SUBSCRIBE\",\"params\":[\"depth.A_Q\"],\"id\":1}";
    /** Its subscription completes when the test says so. That of a listen key takes a query of the cluster. */
    private static final String SLOW_STREAM = "slow";

    private final CompletableFuture<Void> slowSubscription = new CompletableFuture<>();
    private EventLoops loops;
    private StreamHub hub;
    private HttpServer server;

    @BeforeEach
    void start() {
        loops = EventLoops.create(1, "test-http");
        hub = new StreamHub(loops);
        final Catalogue catalogue = new Catalogue(null, new Workers());
        define(catalogue);
        final Origins origins = new Origins(Set.of(), true);
        server = HttpServer.start(loops, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            new Router(List.of(), Map.of(), null, origins, request -> null, new Workers(), RateLimits.none(), null), origins,
            new WebSocketServer(hub, catalogue, null, streams(catalogue), null, origins), 100, Proxies.NONE,
            null);
    }

    @AfterEach
    void stop() {
        server.close();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    private List<Streams> streams(final Catalogue catalogue) {
        final Wiring wiring = Wiring.withoutBackends(catalogue, null, null);
        final PolledStreams polled = new PolledStreams(hub, null);
        return List.of(new NativeStreams(catalogue, null, polled, null), wiring.compatibleStreams(hub, polled, null),
            new SlowStream());
    }

    private final class SlowStream implements Streams {
        @Override
        public boolean isName(final String name) {
            return SLOW_STREAM.equals(name);
        }

        @Override
        public String canonical(final String name) {
            return name;
        }

        @Override
        public CompletableFuture<Void> subscribe(final String name, final Subscriber subscriber) {
            return slowSubscription;
        }
    }

    /** Defines the market A_Q. */
    public static void define(final Catalogue catalogue) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        for (int id = 1; id <= 2; id++) {
            final AssetDefinedEncoder asset = new AssetDefinedEncoder().wrapAndApplyHeader(buffer, 0, header);
            asset.symbol().word0(PackedAscii.pack(id == 1 ? "A" : "Q", 0)).word1(0);
            asset.assetId(id).decimals(2);
            catalogue.onEvent(buffer, 0, buffer.capacity());
        }
        final InstrumentDefinedEncoder instrument = new InstrumentDefinedEncoder().wrapAndApplyHeader(buffer, 0, header);
        instrument.symbol().word0(PackedAscii.pack("A_Q", 0)).word1(0);
        instrument.tickQuoteUnits(1).lotBaseUnits(1).instrumentId(1).baseAssetId(1).quoteAssetId(2)
            .minQuantityLots(1).maxQuantityLots(Long.MAX_VALUE).maxPriceTicks(Long.MAX_VALUE).state(InstrumentState.TRADING);
        catalogue.onEvent(buffer, 0, buffer.capacity());
    }

    @Test
    void shouldEchoTheIdAsItWas() throws Exception {
        try (WebSocketClient client = new WebSocketClient(server.port())) {
            client.send("{\"method\":\"SUBSCRIBE\",\"params\":[\"depth.A_Q\",\"trade.A_Q\",\"ticker.A_Q\"," +
                "\"kline_1m.AQ\"],\"id\":7}");
            assertEquals("{\"result\":null,\"id\":7}", client.awaitReply().toString());
            client.send("{\"method\":\"LIST\",\"id\":\"seven\"}");
            assertEquals("{\"result\":[\"depth.A_Q\",\"trade.A_Q\",\"ticker.A_Q\",\"kline_1m.A_Q\"],\"id\":\"seven\"}",
                client.awaitReply().toString());
            client.send("{\"method\":\"UNSUBSCRIBE\",\"params\":[\"depth.A_Q\",\"trade.A_Q\",\"ticker.A_Q\"],\"id\":null}");
            assertEquals("{\"result\":null,\"id\":null}", client.awaitReply().toString());
            client.send("{\"method\":\"LIST\",\"id\":1.5}");
            assertEquals("{\"result\":[\"kline_1m.A_Q\"],\"id\":1.5}", client.awaitReply().toString());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/ws/aq@trade/", "/stream?streams=aq@trade/", "/stream?timeUnit=MICROSECOND&streams=aq@trade/"})
    void shouldSendTheUpdatesThatCameDuringTheHandshakeAfterIt(final String target) throws Exception {
        final CompletableFuture<WebSocketClient> opening =
            CompletableFuture.supplyAsync(() -> new WebSocketClient(server.port(), target + SLOW_STREAM));
        while (!hub.hasReaders("aq@trade") && !opening.isDone()) {
            Thread.sleep(1);
        }
        hub.onUpdate("aq@trade", "{\"t\":1}");
        loops.submit(() -> slowSubscription.complete(null)).sync();
        hub.onUpdate("aq@trade", "{\"t\":2}");

        try (WebSocketClient client = opening.get(15, TimeUnit.SECONDS)) {
            for (int id = 1; id <= 2; id++) {
                final JsonNode trade = target.startsWith("/ws") ? client.awaitReply() : client.awaitStream("aq@trade");
                assertEquals(id, trade.path("t").asInt());
            }
        }
    }

    @Test
    void shouldFrameUpdatesAtTheBoundsOfEachLengthEncoding() throws Exception {
        try (WebSocketClient client = new WebSocketClient(server.port())) {
            client.send("{\"method\":\"SUBSCRIBE\",\"params\":[\"aq@trade\"]}");
            client.awaitReply();
            final List<String> texts = IntStream.of(125, 126, 65_535, 65_536, 2)
                .mapToObj(length -> '"' + "x".repeat(length - 2) + '"').toList();
            texts.forEach(text -> hub.onUpdate("aq@trade", text));
            for (final String text : texts) {
                assertEquals(text, client.awaitReply().toString());
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "BAD_JSON         | {",
        "BAD_JSON         | []",
        "BAD_JSON         | {\"id\":1,\"id\":2}",
        "MISSING_FIELD    | {\"id\":1}",
        "UNKNOWN_METHOD   | {\"method\":\"DANCE\",\"id\":1}",
        "BAD_TYPE         | {\"method\":\"SUBSCRIBE\",\"params\":\"depth.A_Q\",\"id\":1}",
        "BAD_TYPE         | {\"method\":\"SUBSCRIBE\",\"params\":[1],\"id\":1}",
        "BAD_TYPE         | {\"method\":\"LIST\",\"id\":[1]}",
        "UNKNOWN_STREAM   | {\"method\":\"SUBSCRIBE\",\"params\":[\"depth.A_Q\",\"depth\"],\"id\":1}",
        "UNKNOWN_STREAM   | {\"method\":\"SUBSCRIBE\",\"params\":[\"dance.A_Q\"],\"id\":1}",
        "NOT_AUTHENTICATED| {\"method\":\"SUBSCRIBE\",\"params\":[\"user\"],\"id\":1}"})
    void shouldAnswerBadCommandsAndStayOpen(final String code, final String command) throws Exception {
        try (WebSocketClient client = new WebSocketClient(server.port())) {
            client.send(command);
            assertEquals(code, client.awaitReply().path("error").path("code").asString());
            client.send("{\"method\":\"LIST\",\"id\":2}");
            assertEquals("{\"result\":[],\"id\":2}", client.awaitReply().toString());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "1002, 810161",                     // not masked
        "1002, C18100000000" + "61",        // reserved bit
        "1002, 838000000000",               // reserved opcode
        "1002, 098000000000",               // fragmented ping
        "1002, 89FE007E00000000",           // ping of 126 bytes
        "1002, 808000000000",               // continuation first
        "1002, 01810000000061818100000000" + "61", // text inside a fragmented message
        "1002, 81FF800000000000000000000000",      // negative length
        "1007, 818200000000C0AF",           // not UTF-8
        "1007, 018100000000C380810000000028",      // not UTF-8 once put together
        "1002, 88810000000003",             // half a close code
        "1000, 888000000000",               // no close code
        "3000, 8882000000000BB8",           // a close code of an application
        "1003, 828100000000" + "61",        // binary
        "1009, 81FF000001000000000000000000"}) // 2^40 bytes
    void shouldCloseOnBadFrames(final int closeCode, final String hex) throws IOException {
        try (RawClient client = WebSocketClient.raw(server.port(), null)) {
            client.send(HexFormat.of().parseHex(hex));
            assertEquals(closeCode, awaitClose(client));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"88820000000003ED", "88820000000003E7", "88840000000003E8C0AF"})
    void shouldEndWithoutAFrameAfterABadCloseFrame(final String hex) throws IOException {
        try (RawClient client = WebSocketClient.raw(server.port(), null)) {
            client.send(HexFormat.of().parseHex(hex));
            assertTrue(client.isClosedByServer());
        }
    }

    @Test
    void shouldCloseOnTooManyFragmentsBytesAndFrames() throws IOException {
        try (RawClient client = WebSocketClient.raw(server.port(), null)) {
            client.send(WebSocketClient.frame(0x01, new byte[0]));
            for (int i = 0; i < WebSocketLimits.FRAGMENTS_MAX; i++) {
                client.send(WebSocketClient.frame(0x00, new byte[0]));
            }
            assertEquals(1009, awaitClose(client));
        }
        try (RawClient client = WebSocketClient.raw(server.port(), null)) {
            client.send(WebSocketClient.frame(0x01, new byte[40_000]));
            client.send(WebSocketClient.frame(0x00, new byte[40_000]));
            assertEquals(1009, awaitClose(client));
        }
        try (RawClient client = WebSocketClient.raw(server.port(), null)) {
            client.send(repeated(WebSocketClient.frame(0x8A, new byte[0]), 2 * WebSocketLimits.FRAMES_BURST));
            assertEquals(1008, awaitClose(client));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "426, 'Upgrade: websocket~Connection: Upgrade~Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==~'",
        "426, 'Upgrade: websocket~Connection: Upgrade~Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==~Sec-WebSocket-Version: 8~'",
        "400, 'Upgrade: websocket~Connection: Upgrade~Sec-WebSocket-Version: 13~'",
        "426, ''"})
    void shouldRefuseBadUpgrades(final int status, final String headers) throws IOException {
        try (RawClient client = new RawClient(server.port())) {
            client.send("GET /ws HTTP/1.1\r\nHost: localhost\r\n" + headers.replace("~", "\r\n") + "\r\n");
            assertEquals(status, client.response().status());
        }
        try (RawClient client = new RawClient(server.port())) {
            client.send("GET /ws HTTP/1.1\r\nHost: localhost\r\nOrigin: https://evil.example\r\nUpgrade: websocket\r\n" +
                "Connection: Upgrade\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Version: 13\r\n\r\n");
            assertEquals(403, client.response().status());
        }
    }

    @Test
    void shouldConflateDepthOfASlowReaderWithoutAGap() throws Exception {
        final int updates = 20_000;
        try (RawClient slow = WebSocketClient.raw(server.port(), DEPTH);
            WebSocketClient quick = new WebSocketClient(server.port())) {
            assertTrue(readText(slow).contains("\"result\":null"));
            quick.send(DEPTH);
            quick.awaitReply();
            for (int i = 1; i <= updates; i++) {
                hub.onUpdate("depth.A_Q", depth(i));
                if (i % 500 == 0) {
                    // The fast reader receives every update while the slow one reads nothing.
                    while (quick.awaitStream("depth.A_Q").path("u").asInt() < i) {
                        Thread.onSpinWait();
                    }
                }
            }
            final Map<String, String> levels = new TreeMap<>();
            long last = 0;
            int frames = 0;
            while (last < updates) {
                final JsonNode data = JSON.readTree(readText(slow)).path("data");
                assertEquals(last + 1, data.path("U").asLong());
                last = data.path("u").asLong();
                data.path("b").forEach(level -> levels.put(level.path(0).asString(), level.path(1).asString()));
                frames++;
            }
            assertTrue(frames < updates, "nothing was conflated");
            assertEquals(Integer.toString(updates), levels.get("1." + updates % 50));
        }
    }

    @Test
    void shouldCloseAReaderThatIsTooSlowAlone() throws Exception {
        final String command = DEPTH.replace("depth", "trade");
        try (RawClient slow = WebSocketClient.raw(server.port(), command);
            WebSocketClient quick = new WebSocketClient(server.port())) {
            readText(slow);
            quick.send(command);
            quick.awaitReply();
            final String padding = "x".repeat(1_000);
            for (int i = 1; i <= 20_000; i++) {
                hub.onUpdate("trade.A_Q", "{\"e\":\"trade\",\"t\":" + i + ",\"p\":\"" + padding + "\"}");
                if (i % 200 == 0) {
                    while (quick.awaitStream("trade.A_Q").path("t").asInt() < i) {
                        Thread.onSpinWait();
                    }
                }
            }
            // Trades are never skipped: the reader receives a gapless prefix, and then the connection closes.
            int last = 0;
            try {
                while (true) {
                    final int id = JSON.readTree(readText(slow)).path("data").path("t").asInt();
                    assertEquals(last + 1, id);
                    last = id;
                }
            } catch (final IOException | UnexpectedEndOfInputException closed) {
                assertTrue(last < 20_000, closed.toString());
            }
        }
    }

    @Test
    void shouldSendNothingFromBehindAGap() throws Exception {
        try (RawClient client = WebSocketClient.raw(server.port(), DEPTH)) {
            assertTrue(readText(client).contains("\"result\":null"));
            final CountDownLatch isBusy = new CountDownLatch(1);
            final CountDownLatch mayGoOn = new CountDownLatch(1);
            loops.next().submit(() -> {
                isBusy.countDown();
                mayGoOn.await();
                return null;
            });
            isBusy.await();
            // The publish is scheduled before the gap, but the event loop runs it afterwards.
            hub.onUpdate("depth.A_Q", depth(1));
            hub.onUpdate("reconnect", "{}");
            hub.onUpdate("depth.A_Q", depth(3));
            mayGoOn.countDown();
            final String rest = new String(client.in().readAllBytes(), StandardCharsets.ISO_8859_1);
            assertFalse(rest.contains("\"U\":3"), rest);
            assertTrue(rest.contains("updates were lost"), rest);
        }
    }

    @Test
    void shouldMergeDepthOverAnIntervalWithoutAGap() throws Exception {
        for (final String kind : List.of("depth_100ms", "depth_1s")) {
            try (WebSocketClient client = new WebSocketClient(server.port())) {
                client.send(DEPTH.replace("depth", kind));
                client.awaitReply();
                IntStream.rangeClosed(1, 200).forEach(i -> hub.onUpdate("depth.A_Q", depth(i)));

                final Map<String, Integer> bids = new HashMap<>();
                int frames = 0;
                for (int last = 0; last < 200; frames++) {
                    final JsonNode update = client.awaitStream(kind + ".A_Q");
                    assertEquals(last + 1, update.path("U").asInt());
                    update.path("b").forEach(level -> bids.put(level.get(0).asString(), level.get(1).asInt(0)));
                    last = update.path("u").asInt();
                }
                assertTrue(frames < 100, frames + " frames");
                IntStream.rangeClosed(151, 200).forEach(i -> assertEquals(i, bids.get("1." + i % 50)));
            }
        }
    }

    @Test
    void shouldKeepNewestTickersAndClosedBarsOnly() {
        final PendingUpdates pending = new PendingUpdates();
        for (int i = 1; i <= 3; i++) {
            pending.add(new Update("ticker.A_Q", "{\"i\":" + i + "}"));
            pending.add(new Update("kline_1m.A_Q", "{\"i\":" + i + ",\"k\":{\"x\":" + (i == 2) + "}}"));
            pending.add(new Update("trade.A_Q", "{\"i\":" + i + "}"));
        }
        final String all = IntStream.range(0, 6).mapToObj(i -> new String(pending.poll().frame(), StandardCharsets.UTF_8)
            .replaceAll("\\{\"stream\":\"(\\w+)\\.A_Q\",\"data\":\\{\"i\":(\\d).*", "$1$2")).collect(Collectors.joining(" "));
        assertEquals("ticker3 kline_1m2 kline_1m3 trade1 trade2 trade3", all);
        assertTrue(pending.isEmpty());
        assertEquals(0, pending.byteCount());
    }

    private static String depth(final int i) {
        return "{\"e\":\"depth\",\"s\":\"A_Q\",\"b\":[[\"1." + i % 50 + "\",\"" + i + "\"],[\"2\",\"" + "7".repeat(200) +
            "\"]],\"a\":[],\"U\":" + i + ",\"u\":" + i + "}";
    }

    private static byte[] repeated(final byte[] frame, final int count) {
        final byte[] all = new byte[frame.length * count];
        for (int i = 0; i < count; i++) {
            System.arraycopy(frame, 0, all, i * frame.length, frame.length);
        }
        return all;
    }

    private static String readText(final RawClient client) throws IOException {
        final DataInputStream in = new DataInputStream(client.in());
        final int opcode = in.readUnsignedByte() & 0xF;
        final int length = in.readUnsignedByte();
        final long whole = length < 126 ? length : length == 126 ? in.readUnsignedShort() : in.readLong();
        final byte[] payload = in.readNBytes((int)whole);
        if (opcode == 8) {
            throw new IOException("closed: " + new String(payload, 2, payload.length - 2, StandardCharsets.UTF_8));
        }
        return new String(payload, StandardCharsets.UTF_8);
    }

    private static int awaitClose(final RawClient client) throws IOException {
        final DataInputStream in = new DataInputStream(client.in());
        while (true) {
            final int opcode = in.readUnsignedByte() & 0xF;
            final byte[] payload = in.readNBytes(in.readUnsignedByte());
            if (opcode == 8) {
                assertTrue(client.isClosedByServer());
                return (payload[0] & 0xFF) << 8 | payload[1] & 0xFF;
            }
        }
    }
}
