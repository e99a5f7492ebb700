package io.bourse.system;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import io.bourse.client.rest.RestClient;
import io.bourse.config.SecretFile;
import io.bourse.deploy.demo.scenes.Customer;
import io.bourse.testing.FreePorts;
import jakarta.mail.internet.MimeMessage;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Mail, verification levels and the proof of liabilities, on a real exchange with a mail server on loopback. */
@Tag("clients")
final class CustomerSystemTest {
    /** That of every {@link Customer}. */
    private static final String PASSWORD = "only for this run";
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final int MAIL_PORT = FreePorts.tcp();
    private static final int METRICS_PORT = FreePorts.clusterBlock(1);
    private static final Map<String, String> BID = Map.of("market", "GOLD_EUR", "side", "BUY", "price", "1", "quantity", "1");

    private static ExchangeProcess exchange;
    private static RestClient operator;
    private static GreenMail server;

    @BeforeAll
    static void start(@TempDir final Path folder) throws IOException {
        SecretFile.createIfAbsent(folder.resolve("password"), "pass word\n".getBytes(StandardCharsets.UTF_8));
        startServer();
        exchange = ExchangeProcess.allInOne("customers", "--identity", "signed", "--members", "1", "--address-delay", "0",
            "--mail-url", "smtp://127.0.0.1:" + MAIL_PORT, "--mail-from", "The Exchange <mail@example.org>",
            "--mail-user", "exchange", "--mail-password-file", folder.resolve("password").toString());
        exchange.environment("BOURSE_METRICS_PORT", Integer.toString(METRICS_PORT));
        exchange.up();
        operator = exchange.operator();
        Stream.of("GOLD", "EUR", "TIN").forEach(asset -> exchange.operators().listWithoutApprovals(asset, 4));
        operator.post("/api/v1/admin/markets", Map.of("symbol", "GOLD_EUR", "base", "GOLD", "quote", "EUR", "tick_size", "0.01",
            "step_size", "0.01", "maker_fee_ppm", 0, "taker_fee_ppm", 0)).ok();
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(server::stop, exchange);
    }

    @Test
    void shouldMailCodesAndNoticesAndLoseNoneWhileServerAndExchangeAreDown() throws Exception {
        final Customer alice = Customer.signUp(exchange.url(), "alice");
        final RestClient anybody = RestClient.anonymous(exchange.url());
        for (final String wrong : List.of("alice", "a@example.org\r\nBcc: b@example.org", "a@example.org, b@example.org")) {
            alice.session().post("/api/v1/user/mail", Map.of("mail_address", wrong)).refused(400);
        }
        alice.session().post("/api/v1/user/mail", Map.of("mail_address", "alice@example.org")).refused(400);
        alice.session().post("/api/v1/user/mail", Map.of("mail_address", "alice@example.org", "password", PASSWORD)).ok();
        alice.session().post("/api/v1/user/mail", Map.of("mail_address", "other@example.org", "password", PASSWORD)).refused(429);
        final String code = codeOf(awaitMails(1).getFirst());
        alice.session().post("/api/v1/user/mail/confirm", Map.of("mail_code", code.substring(0, 36))).refused(400);
        assertEquals("alice@example.org",
            alice.session().post("/api/v1/user/mail/confirm", Map.of("mail_code", " " + code)).ok().text("mail_address"));

        server.stop();
        deposit(alice, "EUR", "100");
        alice.withdraw("EUR", alice.save("EUR", "<b>%s</b>"), "2.5").ok();
        alice.session().post("/api/v1/keys", Map.of("name", "Bcc: b@example.org", "password", PASSWORD)).ok();
        Stream.of("alice", "nobody").forEach(name -> anybody.post("/api/v1/password-reset/mail", Map.of("username", name)).ok());
        final AlertedGauge unsent = new AlertedGauge(METRICS_PORT, "bourse_gateway_unsent_mail_seconds", "");
        unsent.await("waiting mail", seconds -> seconds > 0);
        exchange.killAll();
        startServer();
        exchange.up();
        final List<MimeMessage> mails = awaitMails(5);
        unsent.await("that all is sent", seconds -> seconds == 0);
        assertEquals(List.of("Deposit credited", "New withdrawal address", "Withdrawal requested", "New API key",
            "Reset your password"),
            mails.stream().map(mail -> assertDoesNotThrow(mail::getSubject).replace("Bourse: ", "")).toList());
        assertTrue(text(mails.get(2)).startsWith("A withdrawal of 2.5 EUR was requested.\n\nAddress: <b>%s</b>\n"));
        assertTrue(mails.get(2).isMimeType("text/plain"));
        assertNull(mails.get(3).getHeader("Bcc"));

        final Map<String, String> reset =
            Map.of("username", "alice", "mail_code", codeOf(mails.get(4)), "new_password", "a new one");
        anybody.post("/api/v1/password-reset", reset).ok();
        anybody.post("/api/v1/password-reset", reset).refused(401);
        alice.session().get("/api/v1/user/mail").refused(401);
        final RestClient again = anybody.withToken(
            anybody.post("/api/v1/session", Map.of("username", "alice", "password", "a new one")).ok().text("token"));
        assertTrue(again.send("DELETE", "/api/v1/user/mail", "{\"password\":\"a new one\"}").ok().json().get("mail_address")
            .isNull());
        assertEquals("Bourse: Your password has changed", awaitMails(8).get(5).getSubject());
        assertTrue(text(awaitMails(8).get(6)).contains("Address: 127.0.0.1"));
        assertEquals("Bourse: Your email address has changed", awaitMails(8).getLast().getSubject());
    }

    @Test
    void shouldLetAProviderSetWhatAUserMayDo() throws IOException {
        final Customer bob = Customer.signUp(exchange.url(), "bob");
        deposit(bob, "EUR", "100");
        final String address = bob.save("EUR", "iban");
        final String open = bob.key().post("/api/v1/order", BID).ok().text("order_id");
        operator.post("/api/v1/admin/levels/1",
            Map.of("name", "in doubt", "may_trade", false, "may_deposit", true, "may_withdraw", false)).ok();
        operator.post("/api/v1/admin/levels/2",
            Map.of("name", "checked", "may_trade", true, "may_deposit", true, "may_withdraw", true)).ok();
        operator.post("/api/v1/admin/levels/2/limit", Map.of("asset", "EUR", "per_day", "20")).ok();
        final RestClient provider = provider();
        final String path = "/api/v1/admin/users/" + bob.key().userId() + "/level";
        provider.post("/api/v1/admin/levels/2/limit", Map.of("asset", "EUR")).refused(403);
        bob.key().post(path, Map.of("level", 2)).refused(403);
        provider.post(path, Map.of("level", 3)).refused(404);
        provider.post(path, Map.of("level", 1, "case_id", "c-1")).ok();
        // The permission to trade follows from the rows of a snapshot.
        exchange.down();
        exchange.up();
        assertEquals("in doubt", bob.key().get("/api/v1/user/level").ok().text("name"));
        assertEquals("ACCOUNT_BLOCKED", bob.key().post("/api/v1/order", BID).refused(403).text("code"));
        assertEquals("LEVEL_TOO_LOW", bob.withdraw("EUR", address, "1").refused(403).text("code"));
        bob.key().delete("/api/v1/order?order_id=" + open).ok();

        provider.post(path, Map.of("level", 2, "case_id", "c-2")).ok();
        assertEquals("c-2", operator.get(path).ok().text("case_id"));
        bob.key().post("/api/v1/order", BID).ok();
        bob.withdraw("EUR", address, "15").ok();
        assertTrue(bob.withdraw("EUR", address, "6").refused(422).body().contains("limit of 20 EUR"));
    }

    @Test
    void shouldProveEachBalanceToAScriptThatRefusesForgeries() throws IOException {
        WalletSystemTest.assumeOnPath("node");
        final List<Customer> users =
            IntStream.rangeClosed(1, 5).mapToObj(i -> Customer.signUp(exchange.url(), "saver" + i)).toList();
        IntStream.range(0, users.size()).forEach(i -> deposit(users.get(i), "TIN", (i + 1) + ".5"));
        final Customer first = users.getFirst();
        first.withdraw("TIN", first.save("TIN", "vault"), "1").ok();
        first.key().get("/api/v1/user/transfers").ok();
        first.key().get("/api/v1/user/reserves").refused(404);
        final String output = exchange.command("reserves").ok().output();
        final String root = RestClient.anonymous(exchange.url()).get("/api/v1/reserves").ok().text("root");
        assertTrue(output.contains("root " + root), output);
        for (int i = 0; i < users.size(); i++) {
            final String shown = verify(users.get(i), users.get(i), root, proof -> { }).ok().output();
            assertTrue(shown.contains("TIN: " + (i + 1) + ".5000 of 17.5000") && shown.contains("GOLD: 0.0000 of"), shown);
        }
        final List<Consumer<ObjectNode>> forgeries = List.of(
            proof -> proof.withObject("/leaves/0").put("units", "99999"),
            proof -> proof.withObject("/leaves/0/siblings/0").put("units", "-1"),
            proof -> proof.withObject("/trees/2").put("units", "1"),
            proof -> proof.withArray("leaves").removeAll(),
            proof -> proof.withArray("leaves").remove(1),
            proof -> proof.withArray("leaves").set(1, proof.at("/leaves/0")));
        for (final Consumer<ObjectNode> forgery : forgeries) {
            assertTrue(verify(first, first, root, forgery).output().startsWith("NOT VERIFIED"));
        }
        assertEquals(1, verify(first, users.getLast(), root, proof -> { }).exitCode());
    }

    private static ExchangeProcess.CommandResult verify(
        final Customer owner, final Customer reader, final String root, final Consumer<ObjectNode> change) throws IOException {
        final ObjectNode proof = (ObjectNode) owner.key().get("/api/v1/user/reserves").ok().json();
        change.accept(proof);
        final Path file = Files.writeString(exchange.data().resolveSibling("proof.json"), proof.toString());
        return exchange.run(List.of("node", "scripts/verify-reserves.mjs", file.toString(), reader.key().userId(), root));
    }

    private static RestClient provider() throws IOException {
        final Path key = exchange.data().resolveSibling("provider.json");
        exchange.command("operator", "add", "provider", "--verifier", "--out", key.toString()).ok();
        return exchange.client(RestClient.JSON.readTree(key.toFile()));
    }

    private static void deposit(final Customer customer, final String asset, final String quantity) {
        operator.post("/api/v1/admin/users/" + customer.key().userId() + "/deposit",
            Map.of("asset", asset, "quantity", quantity, "reference", UUID.randomUUID())).ok();
    }

    private static void startServer() {
        final ServerSetup setup = new ServerSetup(MAIL_PORT, "127.0.0.1", ServerSetup.PROTOCOL_SMTP);
        setup.setServerStartupTimeout(LIMIT.toMillis());
        server = new GreenMail(setup);
        server.start();
        server.setUser("mail@example.org", "exchange", "pass word");
    }

    private static List<MimeMessage> awaitMails(final int count) {
        Await.until(count + " mails", LIMIT, () -> server.getReceivedMessages().length >= count);
        assertEquals(count, server.getReceivedMessages().length);
        return List.of(server.getReceivedMessages());
    }

    private static String text(final MimeMessage mail) {
        return assertDoesNotThrow(mail::getContent).toString().replace("\r", "");
    }

    private static String codeOf(final MimeMessage mail) {
        return text(mail).lines().toList().get(2);
    }
}
