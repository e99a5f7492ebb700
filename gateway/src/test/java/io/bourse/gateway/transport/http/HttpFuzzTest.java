package io.bourse.gateway.transport.http;

import ch.qos.logback.classic.Level;
import io.bourse.client.cluster.NewOrder;
import io.bourse.gateway.Wiring;
import io.bourse.gateway.api.binance.ApiCommands;
import io.bourse.gateway.api.binance.CompatibleApi;
import io.bourse.gateway.api.rest.NativeStreams;
import io.bourse.gateway.api.rest.OrderFields;
import io.bourse.gateway.testing.Fuzzer;
import io.bourse.gateway.testing.LogRecorder;
import io.bourse.gateway.testing.WebSocketClient;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.identity.Authenticator;
import io.bourse.gateway.transport.identity.Identity;
import io.bourse.gateway.transport.limits.Workers;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.tcp.ConnectionLimiter;
import io.bourse.gateway.transport.websocket.PolledStreams;
import io.bourse.gateway.transport.websocket.StreamHub;
import io.bourse.gateway.transport.websocket.WebSocketServer;
import io.bourse.gateway.transport.websocket.WebSocketTest;
import io.bourse.schema.Side;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Coverage-guided fuzzing. The first byte of an input selects the HTTP pipeline, one of two WebSocket APIs, or an order. */
@Tag("fuzzing")
public final class HttpFuzzTest {
    private static final String UPGRADE = " HTTP/1.1\r\nHost: a\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n" +
        "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Version: 13\r\n\r\n";
    private static final Origins ORIGINS = new Origins(Set.of(), false);
    private static final Workers WORKERS = new Workers();
    private static final Catalogue CATALOGUE = new Catalogue(null, WORKERS);
    private static final Authenticator AUTHENTICATOR = new Authenticator(null, null, WORKERS, Identity.SIGNED, () -> 0);
    private static final Wiring WIRING = Wiring.withoutBackends(CATALOGUE, WORKERS, AUTHENTICATOR);
    private static final CompatibleApi API = WIRING.compatibleApi(WIRING.accountEvents(null));
    private static final Map<String, Field> ORDER = WIRING.routes().stream()
        .filter(route -> "POST /api/v1/order".equals(route.method() + ' ' + route.path())).findFirst().orElseThrow().fields();

    @Test
    void shouldSurviveAnyInput() throws Exception {
        Fuzzer.run(HttpFuzzTest.class, seeds());
    }

    private static List<byte[]> seeds() {
        return Stream.of(
            "0GET /a?b=c HTTP/1.1\r\nHost: a\r\n\r\nPOST /b HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\n{}",
            "0PUT /b HTTP/1.1\r\nHost: a\r\nExpect: 100-continue\r\nTransfer-Encoding: chunked\r\n\r\n" +
                "2;a=b\r\n{}\r\n0\r\nA: b\r\n\r\n",
            "0GET /stream?streams=aq@trade/aq@kline_1m" + UPGRADE,
            "0GET /ws/aq@trade" + UPGRADE + "each byte here is too early",
            "0GET /ws" + UPGRADE + frame(0x81, "{'method':'LIST'}") + frame(0x89, "ping"),
            "1" + frame(0x81, "{'method':'SUBSCRIBE','params':['depth.A_Q','aq@depth5'],'id':1}") + frame(0x89, "ping"),
            "1" + frame(0x01, "{'method':'AUTH',") + frame(0x80, "'params':{'token':'a'}}") + frame(0x88, ""),
            "2" + frame(0x81, "{'id':'a','method':'order.place','params':{'symbols':['AQ'],'price':1.5}}"),
            "3{'price':'1.25','quantity':3,'display_quantity':'0.5','time_in_force':'GTD','expire_time':1}",
            "3{'type':'STOP_LOSS','quantity':'1.00','trailing_delta':5,'stp_mode':'DECREMENT'}",
            "3{'type':'MARKET','quote_quantity':10,'client_order_id':'a'}")
            .map(seed -> seed.replace('\'', '"').getBytes(StandardCharsets.ISO_8859_1)).toList();
    }

    private static String frame(final int firstByte, final String text) {
        return new String(WebSocketClient.frame(firstByte, text.getBytes(StandardCharsets.UTF_8)), StandardCharsets.ISO_8859_1);
    }

    /** Called by Jazzer before its time starts. */
    public static void fuzzerInitialize() {
        WebSocketTest.define(CATALOGUE);
        // Requests that need a database get 503 immediately, so that each input is processed on one thread.
        WORKERS.close();
        seeds().forEach(HttpFuzzTest::fuzzerTestOneInput);
    }

    /** Called by Jazzer. */
    public static void fuzzerTestOneInput(final byte[] input) {
        if (input.length < 2) {
            return;
        }
        final byte[] bytes = Arrays.copyOfRange(input, 1, input.length);
        try (LogRecorder warnings = new LogRecorder(Level.WARN)) {
            switch (input[0] & 3) {
                case 0 -> assertEquals(requests("", bytes, bytes.length), requests("", bytes, 7), "TCP segments matter");
                case 1 -> assertEquals(List.of(), requests("GET /ws" + UPGRADE, bytes, bytes.length));
                case 2 -> assertEquals(List.of(), requests("GET /ws-api/v3" + UPGRADE, bytes, bytes.length));
                default -> readOrder(bytes);
            }
            assertEquals("", warnings.text());
        }
    }

    /** Sends bytes through the pipeline of a connection, and returns the requests that reach an API. */
    private static List<String> requests(final String upgrade, final byte[] bytes, final int segmentLength) {
        final List<String> requests = new ArrayList<>();
        final Router router = new Router(List.of(), Map.of(), null, ORIGINS, request -> {
            requests.add(request.method() + ' ' + request.target() + Arrays.toString(request.body()));
            return API.respond(request);
        }, WORKERS, RateLimits.none(), null);
        final EmbeddedChannel channel = new EmbeddedChannel();
        final StreamHub hub = new StreamHub(channel.eventLoop());
        final PolledStreams polled = new PolledStreams(hub, null);
        final WebSocketServer sockets = new WebSocketServer(hub, CATALOGUE, AUTHENTICATOR,
            List.of(new NativeStreams(CATALOGUE, null, polled, null), WIRING.compatibleStreams(hub, polled, null)),
            (session, client) -> new ApiCommands(session, client, API, null, AUTHENTICATOR, null), ORIGINS);
        channel.pipeline().addLast(new HttpServer.Connections(
            router, ORIGINS, sockets, RequestDeadlines.Timing.DEFAULT, new ConnectionLimiter(1), Proxies.NONE, null));
        channel.writeInbound(Unpooled.copiedBuffer(upgrade, StandardCharsets.US_ASCII));
        final List<ByteBuf> segments = new ArrayList<>();
        for (int i = 0; i < bytes.length && channel.isOpen(); i += segmentLength) {
            segments.add(Unpooled.copiedBuffer(bytes, i, Math.min(segmentLength, bytes.length - i)));
            channel.writeInbound(segments.getLast());
            if (upgrade.isEmpty() && channel.pipeline().get("frames") != null) {
                break;
            }
        }
        channel.finishAndReleaseAll();
        segments.forEach(segment -> assertEquals(0, segment.refCnt(), "a buffer has leaked"));
        return requests;
    }

    /** An order is refused with 400, or has exactly the numbers of its JSON. */
    private static void readOrder(final byte[] json) {
        final Parameters fields = new Parameters(Map.of());
        try {
            fields.addBody(json, ORDER);
            final NewOrder order =
                OrderFields.read(fields, CATALOGUE.instrument(1), Side.BUY, fields.text("client_order_id")).order();
            Map.of("price", order.priceTicks(), "quantity", order.quantityLots(), "stop_price", order.stopPriceTicks(),
                "display_quantity", order.displayLots(), "quote_quantity", order.quoteAmount()).forEach((name, units) ->
                    assertEquals(new BigDecimal(fields.text(name, "0")).abs().movePointRight(2).longValueExact(), units, name));
        } catch (final RequestError refused) {
            assertEquals(400, HttpErrors.status(refused.code()));
        }
    }
}
