package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.client.trading.TradingClientConfiguration;
import io.bourse.gateway.testing.BinaryClient;
import io.bourse.gateway.testing.LeakWatch;
import io.bourse.gateway.testing.PolledClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.schema.ResultCode;
import io.bourse.testing.Seeds;
import io.bourse.trading.BookDepth;
import io.bourse.trading.LogonEncoder;
import io.bourse.trading.NewOrderEncoder;
import io.bourse.trading.OrderType;
import io.bourse.trading.RetransmitRequestEncoder;
import io.bourse.trading.SessionCode;
import io.bourse.trading.Side;
import io.bourse.trading.SubscribeEncoder;
import io.bourse.trading.TimeInForce;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

import static io.bourse.gateway.testing.BinaryClient.assertFields;
import static io.bourse.gateway.testing.Certificates.certificate;
import static io.bourse.gateway.testing.Certificates.pem;
import static io.bourse.gateway.testing.Certificates.trusting;
import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

/** Tests the binary port's responses to protocol violations, with and without TLS. */
@Timeout(120)
@ExtendWith(LeakWatch.class)
@Tag("protocols")
class BinaryAbuseTest {
    private static final int RANDOM_CONNECTIONS = 60;
    private static final int RANDOM_MESSAGES = 30;
    private static final Consumer<LogonEncoder> SELDOM = logon -> logon.heartbeatMs(30_000);
    private static final String LOGOUT = "0a00 0200 0500 fe01 0600 e803";
    private static final String INSTRUMENTS = "1000 0800 1600 fe01 0600 0000000000000000";
    private static final SimpleMeterRegistry METRICS = new SimpleMeterRegistry();
    private static TestExchange exchange;
    private static Gateway first;
    private static Gateway encrypted;
    private static SSLContext trust;

    @BeforeAll
    static void start(@TempDir final Path folder) throws Exception {
        Metrics.addRegistry(METRICS);
        exchange = TestExchange.start();
        exchange.defineAssets("BIN", "QUO");
        exchange.defineMarket("BIN", "QUO");
        first = exchange.gateway(2, "--binary-port", "0");
        trust = trusting(certificate(folder, "gateway"));
        encrypted = exchange.tlsGateway(3, folder.resolve("gateway.crt"), folder.resolve("gateway.key"));
    }

    @AfterAll
    static void stop() {
        exchange.close();
        Metrics.removeRegistry(METRICS);
    }

    /** A Logout of the client follows each case, so LOGGED_OUT means that the bytes before it were accepted. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        message before Logon       | false | 1000 0800 0400 fe01 0600          | 8    | NOT_LOGGED_ON
        second Logon               | true  | 7a00 7200 0100 fe01 0600          | 114  | NOT_LOGGED_ON
        length 0                   | false | 0000                              | 0    | MALFORMED_FRAME
        length below the header    | false | 0700                              | 7    | MALFORMED_FRAME
        longest frame              | true  | fe27 0800 0400 fe01 0600          | 10230 | LOGGED_OUT
        one byte longer            | true  | ff27 0800 0400 fe01 0600          | 0    | MALFORMED_FRAME
        length 65535               | false | ffff                              | 4    | MALFORMED_FRAME
        HTTP                       | false | 474554202f2048545450              | 0    | MALFORMED_FRAME
        another schema             | true  | 1000 0800 0400 fd01 0100          | 8    | MALFORMED_FRAME
        unknown template           | true  | 1000 0800 6300 fe01 0600          | 8    | MALFORMED_FRAME
        template of the gateway    | true  | 3400 2c00 0200 fe01 0600          | 44   | MALFORMED_FRAME
        block too short            | true  | 0f00 0700 0400 fe01 0600          | 7    | MALFORMED_FRAME
        block beyond the frame     | true  | 1000 0900 0400 fe01 0600          | 8    | MALFORMED_FRAME
        block length 65535         | true  | 1000 ffff 0400 fe01 0600          | 8    | MALFORMED_FRAME
        Subscribe too short        | true  | 1400 0c00 1e00 fe01 0600          | 12   | MALFORMED_FRAME
        version 4 after the Logon  | true  | 1000 0800 0400 fe01 0400          | 8    | VERSION_TOO_OLD
        protection of version 5    | true  | 3800 3000 1000 fe01 0500          | 48   | LOGGED_OUT
        the same as version 6      | true  | 3800 3000 1000 fe01 0600          | 48   | MALFORMED_FRAME
        later version, more fields | true  | 1100 0900 0400 fe01 6300          | 9    | LOGGED_OUT
        group without its header   | true  | 2400 1c00 0f00 fe01 0600          | 28   | MALFORMED_FRAME
        group of 0                 | true  | 2800 1c00 0f00 fe01 0600 Q 24000000 | 0  | MALFORMED_FRAME
        group of 15                | true  | 4402 1c00 0f00 fe01 0600 Q 24000f00 | 540 | LOGGED_OUT
        group of 16                | true  | 6802 1c00 0f00 fe01 0600 Q 24001000 | 576 | MALFORMED_FRAME
        group of 65535, short body | true  | 4c00 1c00 0f00 fe01 0600 Q 2400ffff | 36 | MALFORMED_FRAME
        group entry too short      | true  | 4b00 1c00 0f00 fe01 0600 Q 23000100 | 35 | MALFORMED_FRAME
        batch of 0                 | true  | 2400 1800 2800 fe01 0600 B 63000000 | 0    | MALFORMED_FRAME
        batch of 100               | true  | d026 1800 2800 fe01 0600 B 63006400 | 9900 | LOGGED_OUT
        batch of 101               | true  | 7406 1800 2900 fe01 0600 B 10006500 | 1616 | MALFORMED_FRAME
        batch beyond the frame     | true  | 3400 1800 2900 fe01 0600 B 10000200 | 16   | MALFORMED_FRAME
        list without its group     | true  | 3600 2e00 1100 fe01 0600            | 46   | MALFORMED_FRAME
        """)
    void shouldAnswerFrames(final String name, final boolean isLoggedOn, final String hex, final int zeros, final String code)
        throws Exception {
        final Counter counter = METRICS.counter("bourse.binary.disconnects", "reason", code);
        final double before = counter.count();
        try (BinaryClient client = isLoggedOn ? loggedOn() : new BinaryClient(first.binaryPort())) {
            // Q is the block of a mass quote, B that of a batch.
            client.sendBytes(
                bytes(hex.replace("Q", "00".repeat(28)).replace("B", "00".repeat(24)) + "00".repeat(zeros) + LOGOUT));
            assertFields("code=" + code, client.await("Logout"));
            assertTrue(client.read().isEmpty(), "closed");
        }
        assertEquals(before + 1, counter.count());
    }

    /** The Logon of version 0 is shorter than the later ones. */
    @ParameterizedTest
    @CsvSource({"5a00 5200 0100 fe01 0000, 82", "7a00 7200 0100 fe01 0400, 114"})
    void shouldRejectTheLogonOfAVersionThatIsTooOld(final String hex, final int zeros) throws Exception {
        try (BinaryClient client = new BinaryClient(first.binaryPort())) {
            client.sendBytes(bytes(hex + "00".repeat(zeros)));
            assertFields("code=" + SessionCode.VERSION_TOO_OLD.value(), client.await("LogonReject"));
            assertTrue(client.read().isEmpty(), "closed");
        }
    }

    static Stream<Arguments> badOrders() {
        return Stream.of(
            bad(ResultCode.INVALID_SIDE, order -> order.side(Side.NULL_VAL)),
            bad(ResultCode.INVALID_SIDE, outOfRange(NewOrderEncoder.sideEncodingOffset())),
            bad(ResultCode.INVALID_ORDER_TYPE, outOfRange(NewOrderEncoder.orderTypeEncodingOffset())),
            bad(ResultCode.INVALID_TIME_IN_FORCE, outOfRange(NewOrderEncoder.timeInForceEncodingOffset())),
            bad(ResultCode.INVALID_SELF_TRADE_PREVENTION, outOfRange(NewOrderEncoder.selfTradePreventionEncodingOffset())),
            bad(ResultCode.UNKNOWN_INSTRUMENT, order -> order.instrumentId(Integer.MIN_VALUE)),
            bad(ResultCode.INVALID_PRICE, order -> order.price(0)),
            bad(ResultCode.INVALID_PRICE, order -> order.price(Long.MIN_VALUE)),
            bad(ResultCode.PRICE_ABOVE_MAXIMUM, order -> order.price(Long.MAX_VALUE)),
            bad(ResultCode.INVALID_QUANTITY, order -> order.quantity(-1)),
            bad(ResultCode.INVALID_QUANTITY, order -> order.quantity(Long.MIN_VALUE)),
            bad(ResultCode.QUANTITY_ABOVE_MAXIMUM, order -> order.quantity(Long.MAX_VALUE)));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("badOrders")
    void shouldRejectFields(final ResultCode code, final Consumer<NewOrderEncoder> change) throws Exception {
        try (BinaryClient client = loggedOn()) {
            client.send(new NewOrderEncoder(), order(1).andThen(change));
            assertFields("report=1 code=" + code.value(), client.await("RequestDone"));
        }
    }

    @Test
    void shouldAcceptGapsButNoRepeatedOrWrappedNumbers() throws Exception {
        try (BinaryClient client = loggedOn()) {
            client.send(new NewOrderEncoder(), order(Long.MAX_VALUE));
            assertFields("code=0", client.await("RequestDone"));
            for (final long request : new long[] {Long.MAX_VALUE, Long.MIN_VALUE, 0, 1}) {
                client.send(new NewOrderEncoder(), order(request));
                assertFields("code=1016 request=" + request, client.await("RequestRefused"));
            }
        }
    }

    @Test
    void shouldRefuseQueriesOutOfRangeAndTooMany() throws Exception {
        try (BinaryClient client = loggedOn()) {
            for (final long report : new long[] {Long.MIN_VALUE, 0, 1, Long.MAX_VALUE}) {
                client.send(new RetransmitRequestEncoder(), request -> request.firstReport(report).count(1));
                assertFields("code=1007", client.await("QueryDone"));
            }
            client.send(new SubscribeEncoder(), request -> request.instrumentId(1).depth(BookDepth.NULL_VAL));
            assertFields("code=1007", client.await("BookBegin"));
            client.sendBytes(bytes(INSTRUMENTS.repeat(1_000)));
            client.await(each -> "1014".equals(each.text("code")), "THROTTLED");
        }
    }

    @Test
    void shouldReadAFrameByteByByte() throws Exception {
        try (BinaryClient client = loggedOn()) {
            for (final byte each : bytes(LOGOUT)) {
                client.sendBytes(each);
            }
            assertFields("code=LOGGED_OUT", client.await("Logout"));
        }
    }

    /** For the gateway, a half-open connection is a silent one. */
    @ParameterizedTest
    @ValueSource(strings = {"silent", "truncated", "never reading"})
    void shouldCancelTheOrdersOfAClientThatIsGone(final String kind) throws Exception {
        final RestClient user = exchange.trader();
        final BinaryClient client = new BinaryClient(first.binaryPort())
            .logOn(user, 1, 0, kind.equals("silent") ? logon -> logon.heartbeatMs(1_000) : SELDOM);
        client.await("LogonAck");
        client.send(new NewOrderEncoder(), order(1).andThen(order -> order.cancelOnDisconnect((short) 1)));
        assertFields("status=NEW", client.await("RequestDone"));
        switch (kind) {
            case "silent" -> assertFields("code=HEARTBEAT_MISSED", client.await("Logout"));
            case "truncated" -> {
                client.sendBytes(bytes("1000 0800 04"));
                client.close();
            }
            default -> client.sendBytes(bytes(INSTRUMENTS.repeat(100_000)));
        }
        TestExchange.await(() -> ok(user.get("/api/v1/orders")).json().isEmpty());
        client.close();
    }

    @Test
    void shouldServeASessionDuringAFloodOfConnectionsWithoutLogon() throws Exception {
        try (BinaryClient healthy = loggedOn(); BinaryClient mute = new BinaryClient(first.binaryPort())) {
            for (int request = 1; request <= 100; request++) {
                for (int i = 0; i < 100; i++) {
                    new BinaryClient(first.binaryPort()).close();
                }
                healthy.send(new NewOrderEncoder(), order(request));
                assertFields("code=0", healthy.await("RequestDone"));
            }
            assertFields("code=LOGON_TIMEOUT", mute.await("Logout"));
        }
    }

    @Test
    void shouldRefuseLogonsThatAreNotRight() throws Exception {
        final RestClient user = exchange.trader("BIN", "QUO");
        refusesLogon(SessionCode.NOT_AUTHENTICATED.value(), user.signedBy(user.apiKey(), "x" + user.apiSecret()), logon -> { });
        refusesLogon(SessionCode.NOT_AUTHENTICATED.value(), user.signedBy("x".repeat(22), user.apiSecret()), logon -> { });
        final long nowNs = System.currentTimeMillis() * 1_000_000L;
        refusesLogon(SessionCode.BAD_TIMESTAMP.value(), user, logon -> logon.timestampNs(nowNs - 6_000_000_000L));
        refusesLogon(SessionCode.BAD_TIMESTAMP.value(), user, logon -> logon.timestampNs(Long.MIN_VALUE));
        refusesLogon(SessionCode.INVALID_FIELD.value(), user, logon -> logon.sessionId(0));
        refusesLogon(SessionCode.INVALID_FIELD.value(), user, logon -> logon.heartbeatMs(499));
        refusesLogon(SessionCode.INVALID_FIELD.value(), user, logon -> logon.disconnectGraceMs(300_001));
        refusesLogon(SessionCode.INVALID_FIELD.value(), user, logon -> logon.nextReport(-1));
        refusesLogon(SessionCode.INVALID_FIELD.value(), user, logon -> logon.nextReport(2));
        final long onceNs = System.currentTimeMillis() * 1_000_000L + 1;
        try (BinaryClient client = new BinaryClient(first.binaryPort()).logOn(user, 1, 0, logon -> logon.timestampNs(onceNs))) {
            client.await("LogonAck");
            refusesLogon(SessionCode.NOT_AUTHENTICATED.value(), user, logon -> logon.timestampNs(onceNs));
        }
        // An operator has no account, so the logon is rejected.
        refusesLogon(12, exchange.operator(), logon -> { });
    }

    private static void refusesLogon(final int code, final RestClient user, final Consumer<LogonEncoder> change)
        throws Exception {
        try (BinaryClient client = new BinaryClient(first.binaryPort()).logOn(user, 1, 0, change)) {
            assertEquals(code, client.await("LogonReject").number("code"));
            assertTrue(client.read().isEmpty(), "closed");
        }
    }

    @Test
    void shouldTradeOverTlsWithAnEd25519KeyUntilItIsRevoked() throws Exception {
        final RestClient anybody = TestExchange.client(exchange.port());
        final Map<String, String> person = Map.of("username", "maker", "password", "a long password of a maker");
        ok(anybody.post("/api/v1/users", person));
        final RestClient session = anybody.withToken(ok(anybody.post("/api/v1/session", person)).text("token"));
        final KeyPairGenerator keys = KeyPairGenerator.getInstance("Ed25519");
        final KeyPair pair = keys.generateKeyPair();
        final String apiKey = ok(session.post("/api/v1/keys", Map.of("scopes", "TRADE",
            "public_key", Base64.getEncoder().encodeToString(pair.getPublic().getEncoded())))).text("api_key");
        final String secret = pem("PRIVATE KEY", pair.getPrivate().getEncoded());

        assertDisconnected("NOT_AUTHENTICATED",
            overTls("localhost", trust, apiKey, pem("PRIVATE KEY", keys.generateKeyPair().getPrivate().getEncoded())));
        assertDisconnected("subject alternative names", overTls("127.0.0.1", trust, apiKey, secret));
        assertDisconnected("certification path", overTls("localhost", null, apiKey, secret));
        final PolledClient maker = overTls("localhost", trust, apiKey, secret);
        // A batch fills several TLS records in both directions.
        maker.exchangeOrders(2, 1_000);
        assertEquals(2_000, maker.executedCount());
        ok(session.delete("/api/v1/keys"));
        assertDisconnected("closes the connection: NOT_AUTHENTICATED", maker);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        plain text            | 0a00 0200 0500 fe01 0600 e803
        TLS 1.0               | 160301002d 01000029 0301 R 00 0002002f 0100
        TLS 1.2               | 160303002d 01000029 0303 R 00 0002c02b 0100
        truncated ClientHello | 160303002d 01000029 0303
        ClientHello of 16 MiB | 1603030026 01ffffff 0303 R
        """)
    void shouldCloseWithoutAHandshake(final String name, final String hex) throws Exception {
        try (Socket socket = new Socket("localhost", encrypted.binaryPort())) {
            socket.setSoTimeout(30_000);
            // R is the random number. Renegotiation needs TLS 1.2 or older.
            socket.getOutputStream().write(bytes(hex.replace("R", "5a".repeat(32))));
            final String response = HexFormat.of().formatHex(socket.getInputStream().readAllBytes());
            assertTrue(response.matches("(15030.0002....)*"), "only alerts: " + response);
        }
    }

    /** Sends corrupted and truncated messages. The connection may close, but other connections must be unaffected. */
    @Test
    void shouldSurviveRandomMessages() throws Exception {
        final long seed = Seeds.seed();
        final Random random = new Random(seed);
        final RestClient user = exchange.trader("BIN", "QUO");
        try (BinaryClient healthy = new BinaryClient(first.binaryPort()).logOn(exchange.trader("BIN", "QUO"), 1, 0, SELDOM)) {
            healthy.await("LogonAck");
            final int[] templates = {1, 4, 5, 10, 11, 12, 13, 14, 15, 16, 20, 21, 22, 23, 30, 31};
            for (int i = 1; i <= RANDOM_CONNECTIONS; i++) {
                try (BinaryClient client = new BinaryClient(first.binaryPort()).logOn(user, 1 + i % 4, 0)) {
                    client.await("LogonAck");
                    for (int message = 0; message < RANDOM_MESSAGES; message++) {
                        final byte[] frame = new byte[2 + 8 + random.nextInt(120)];
                        random.nextBytes(frame);
                        final int length = frame.length - 2;
                        final byte[] header = bytes("%02x00 %02x00 %02x00 fe01 %02x00".formatted(
                            length, random.nextInt(length - 7), templates[random.nextInt(templates.length)], random.nextInt(3)));
                        System.arraycopy(header, 0, frame, 0, header.length);
                        client.sendBytes(frame);
                    }
                    client.sendBytes(bytes("5a00 010203"));
                } catch (final IOException closed) {
                    // The gateway closed the connection during the send.
                    assertTrue(i > 0);
                }
                healthy.send(new NewOrderEncoder(), order(i).andThen(order -> order.quantity(0)));
                assertFields("code=18", healthy.await("RequestDone"));
            }
        } catch (final AssertionError | Exception failure) {
            throw new AssertionError("seed=" + seed, failure);
        }
    }

    private static BinaryClient loggedOn() throws Exception {
        final BinaryClient client = new BinaryClient(first.binaryPort()).logOn(exchange.trader(), 1, 0, SELDOM);
        client.await("LogonAck");
        return client;
    }

    private static PolledClient overTls(final String host, final SSLContext context, final String apiKey, final String secret) {
        return new PolledClient(new TradingClientConfiguration(
            List.of("tls://" + host + ":" + encrypted.binaryPort()), apiKey, secret, 1, 0, 30_000, 0, context));
    }

    private static void assertDisconnected(final String reason, final PolledClient client) {
        try (client) {
            client.await(() -> client.disconnects.stream().anyMatch(each -> each.contains(reason)));
        }
    }

    private static Consumer<NewOrderEncoder> order(final long request) {
        return order -> order.request(request).price(100).quantity(1).instrumentId(1).side(Side.BUY)
            .orderType(OrderType.LIMIT).timeInForce(TimeInForce.GTC);
    }

    private static Arguments bad(final ResultCode code, final Consumer<NewOrderEncoder> change) {
        return arguments(code, change);
    }

    private static Consumer<NewOrderEncoder> outOfRange(final int offset) {
        return order -> order.buffer().putByte(order.offset() + offset, (byte) 99);
    }

    private static byte[] bytes(final String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }
}
