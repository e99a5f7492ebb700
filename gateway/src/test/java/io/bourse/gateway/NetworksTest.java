package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A custodian's own wallet on networks of one asset, one of them with a memo, as the user and its private stream see it. */
@Tag("protocols")
class NetworksTest {
    private static final String TAGGED = "/api/v1/admin/networks/TAGGED";

    @Test
    void shouldCarryADepositAndAWithdrawalWithAMemo() throws Exception {
        try (TestExchange exchange = TestExchange.start()) {
            exchange.defineAssets("XRP");
            final int port = exchange.gateway(2, "--identity", "signed", "--address-delay", "0").port();
            final RestClient anybody = TestExchange.client(port);
            final RestClient wallet = anybody.signedBy(exchange.operator().apiKey(), exchange.operator().apiSecret());
            final Map<String, String> logIn = Map.of("username", "owner", "password", "correct horse");
            final String userId = anybody.post("/api/v1/users", logIn).ok().text("user_id");
            final String token = anybody.post("/api/v1/session", logIn).ok().text("token");
            final RestClient user = anybody.withToken(token);
            for (final String network : List.of("TAGGED", "PLAIN")) {
                wallet.post("/api/v1/admin/networks/" + network, Map.of("asset", "XRP", "address_format", "text",
                    "has_memo", network.equals("TAGGED"), "confirmations", 2, "min_deposit", "1", "min_withdrawal", "2",
                    "withdrawal_fee", "0.5", "withdrawal_step", "0.5", "is_open", true)).ok();
            }
            user.get("/api/v1/user/deposit-address?asset=XRP").refused(400);
            user.get("/api/v1/user/deposit-address?asset=XRP&network=TAGGED").refused(503);
            wallet.post(TAGGED + "/addresses", Map.of("number", 1, "supplied", List.of(Map.of("address", "r1")))).ok();
            assertEquals("r1", user.get("/api/v1/user/deposit-address?asset=XRP&network=TAGGED").ok().text("address"));
            try (WebSocketClient socket = new WebSocketClient(port)) {
                socket.send("{\"method\":\"AUTH\",\"params\":{\"token\":\"" + token + "\"}}");
                socket.send("{\"method\":\"SUBSCRIBE\",\"params\":[\"user\"]}");
                socket.awaitReply();
                socket.awaitReply();
                for (final String status : List.of("PENDING", "CREDITED")) {
                    wallet.post(TAGGED + "/deposits", Map.of("to_user_id", userId, "asset", "XRP", "quantity", "10",
                        "reference", "t1:0", "address", "r1", "transaction_id", "t1", "confirmations", 1, "deposit_status",
                        status,
                        "timestamp", 1)).ok();
                    assertEquals(status, awaitReport(socket, "deposit").path("deposit_status").asString());
                }
                withdraw(user, wallet);
                for (final String status : List.of("WAITING", "PAYING", "SETTLED")) {
                    assertEquals(status, awaitReport(socket, "withdrawal").path("withdrawal_status").asString());
                }
            }
            assertEquals("t2", user.get("/api/v1/user/withdrawals").ok().json().at("/0/transaction_id").asString());
        }
    }

    @Test
    void shouldRejectAtOnceWhatNoWalletWouldPayAndShowTheStateOfTheWallet() throws Exception {
        try (TestExchange exchange = TestExchange.start()) {
            exchange.defineAssets("LTC");
            final RestClient anybody =
                TestExchange.client(exchange.gateway(2, "--identity", "signed", "--address-delay", "0").port());
            final RestClient operator = anybody.signedBy(exchange.operator().apiKey(), exchange.operator().apiSecret());
            final Map<String, String> logIn = Map.of("username", "owner", "password", "correct horse");
            final String userId = anybody.post("/api/v1/users", logIn).ok().text("user_id");
            final RestClient user = anybody.withToken(anybody.post("/api/v1/session", logIn).ok().text("token"));
            final Function<String, RestClient.Response> save =
                address -> user.post("/api/v1/user/addresses", Map.of("asset", "LTC", "address", address));
            final BiFunction<String, String, RestClient.Response> withdraw =
                (addressId, quantity) -> user.post("/api/v1/user/withdraw",
                Map.of("asset", "LTC", "address_id", addressId, "quantity", quantity, "idempotency_key", addressId + quantity));
            operator.post("/api/v1/admin/users/" + userId + "/deposit", Map.of("asset", "LTC", "quantity", "200", "reference",
                "r")).ok();
            final String early = save.apply("anything").ok().text("address_id");
            operator.post(TAGGED, Map.of("asset", "LTC", "address_format", "bitcoin:tb:111", "confirmations", 2, "min_deposit",
                "1", "min_withdrawal", "2", "withdrawal_fee", "1", "withdrawal_step", "1")).ok();
            operator.post(TAGGED + "/withdrawal-limit", Map.of("asset", "LTC", "max_withdrawal", "100")).ok();

            // Both are test vectors of BIP 173. The first has padding that is not zero.
            save.apply("tb1qrp33g0q5c5txsp9arysrx4k6zdkfs4nce4xj0gdcccefvpysxf3pjxtptv").refused(400);
            final String valid =
                save.apply("tb1qrp33g0q5c5txsp9arysrx4k6zdkfs4nce4xj0gdcccefvpysxf3q0sl5k7").ok().text("address_id");
            assertEquals("BAD_ADDRESS", withdraw.apply(early, "5").refused(400).text("code"));
            assertEquals("On TAGGED the quantity must be at most 100 LTC.", withdraw.apply(valid, "101").refused(400)
                .text("reason"));
            final String id = withdraw.apply(valid, "100").ok().text("withdrawal_id");

            operator.post(TAGGED + "/report", Map.of("height", 7, "statement_seconds", 300, "problems",
                List.of(Map.of("problem", "odd")), "waits", List.of(Map.of("withdrawal_id", id, "wait_reason", "FUNDS")))).ok();
            final JsonNode shown = operator.get("/api/v1/admin/wallets").ok().json().get(0);
            assertEquals(List.of("DEGRADED", "odd", "FUNDS"),
                Stream.of("/network_state", "/problems/0", "/waits/0/wait_reason").map(path -> shown.at(path).asString())
                    .toList());
            operator.post(TAGGED + "/pause", Map.of()).ok();
            assertFalse(anybody.get("/api/v1/networks").ok().json().at("/0/is_open").asBoolean());
            operator.post("/api/v1/admin/withdrawals/" + id + "/transactions", Map.of("transaction_id", "t", "slot", "1"))
                .refused(409);
            operator.delete(TAGGED + "/pause").ok();
            assertTrue(anybody.get("/api/v1/networks").ok().json().at("/0/is_open").asBoolean());
            operator.post("/api/v1/admin/networks/OTHER/rescan", Map.of()).refused(404);
            operator.post(TAGGED + "/rescan", Map.of("from_height", 5)).ok();
            operator.post(TAGGED + "/passed-blocks", Map.of("height", 6)).ok();
            final JsonNode work = operator.get(TAGGED + "/withdrawals").ok().json();
            assertEquals("5 [6]", work.get("rescan_from") + " " + work.get("passed_blocks"));
        }
    }

    private static void withdraw(final RestClient user, final RestClient wallet) {
        user.post("/api/v1/user/addresses", Map.of("asset", "XRP", "address", "r2", "network", "PLAIN", "memo", "7"))
            .refused(400);
        final String addressId = user.post("/api/v1/user/addresses",
            Map.of("asset", "XRP", "address", "r2", "network", "TAGGED", "memo", "7")).ok().text("address_id");
        final Function<String, RestClient.Response> ask = quantity -> user.post("/api/v1/user/withdraw",
            Map.of("asset", "XRP", "address_id", addressId, "quantity", quantity, "idempotency_key", quantity));
        ask.apply("2.25").refused(400);
        final String path = "/api/v1/admin/withdrawals/" + ask.apply("4").ok().text("withdrawal_id");
        assertEquals("7", wallet.get(TAGGED + "/withdrawals").ok().json().at("/withdrawals/0/memo").asString());
        wallet.post(path + "/transactions", Map.of("transaction_id", "t2", "slot", "1")).ok();
        // A second wallet must not broadcast its own.
        wallet.post(path + "/transactions", Map.of("transaction_id", "t3", "slot", "2")).refused(409);
        wallet.post(path, Map.of("outcome", "settle", "transaction_id", "t2")).ok();
    }

    private static JsonNode awaitReport(final WebSocketClient socket, final String kind) throws InterruptedException {
        JsonNode report = socket.awaitStream("user");
        while (!report.path("e").asString().equals(kind)) {
            report = socket.awaitStream("user");
        }
        return report;
    }
}
