package io.bourse.wallet;

import io.bourse.accounts.data.PaymentState;
import io.bourse.client.rest.RestClient;
import io.bourse.wallet.chain.Problem;
import tools.jackson.databind.JsonNode;

import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The exchange as the wallet of one network sees it. Each method throws {@link Problem} unless it has succeeded. */
final class Custodian {
    private static final int PAGE = 1_000;
    private static final int PAGES_MAX = 100;
    private static final Set<Integer> REFUSALS = Set.of(400, 404, 409, 422);

    private final RestClient client;
    private final String network;
    private final String path;
    private final Map<String, Integer> decimals = new HashMap<>();

    /**
     * @param quantity what the recipient gets
     * @param slot     null before the first transaction
     * @param newestId null before the first transaction
     */
    record Withdrawal(
        String id, String asset, BigDecimal quantity, BigDecimal fee, String address, PaymentState state, String slot,
        List<String> transactionIds, String newestId, long requestedMs) {

        /** The same after the exchange has recorded a transaction. */
        Withdrawal signed(final String usedSlot, final String transactionId) {
            return new Withdrawal(id, asset, quantity, fee, address, state == PaymentState.WAITING ? PaymentState.PAYING : state,
                usedSlot, Stream.concat(transactionIds.stream(), Stream.of(transactionId)).distinct().toList(), transactionId,
                requestedMs);
        }
    }

    /**
     * @param arePaymentsPaused whether nothing new may be signed, as after a restore
     * @param withdrawals       the open ones by id, oldest first. A round keeps them up to date
     */
    record Work(boolean arePaymentsPaused, String restoreId, Instructions instructions, Map<String, Withdrawal> withdrawals) {
    }

    /** What operators have asked for. The id of the rescan is "0" before the first. */
    record Instructions(boolean isPaused, String rescanId, long rescanFrom, Set<Long> passedBlocks) {
    }

    Custodian(final RestClient client, final String network) {
        this.client = client;
        this.network = network;
        path = "/api/v1/admin/networks/" + network;
    }

    String network() {
        return network;
    }

    /** The decimals of an asset at the exchange. */
    int decimals(final String asset) {
        if (!decimals.containsKey(asset)) {
            decimals.put(asset, asset(asset).get("decimals").asInt());
        }
        return decimals.get(asset);
    }

    /** Deposits are multiples of it. Operators can change it. */
    BigDecimal transferStep(final String asset) {
        return new BigDecimal(asset(asset).get("transfer_step").asString());
    }

    /** The terms of each asset that the exchange has on this network. */
    List<JsonNode> terms() {
        return ask(() -> client.get("/api/v1/networks")).valueStream()
            .filter(terms -> terms.get("network").asString().equals(network)).toList();
    }

    /** A page of the addresses after a number, which is -1 for all. */
    JsonNode addresses(final long after) {
        return ask(() -> client.get(path + "/addresses" + (after < 0 ? "" : "?after=" + after)));
    }

    void supply(final long firstNumber, final List<String> addresses) {
        post("/addresses",
            Map.of("number", firstNumber, "supplied", addresses.stream().map(each -> Map.of("address", each)).toList()));
    }

    Work work() {
        final Map<String, Withdrawal> open = new LinkedHashMap<>();
        String after = "0";
        for (int i = 0; i < PAGES_MAX; i++) {
            final String target = path + "/withdrawals?after=" + after;
            final JsonNode page = ask(() -> client.get(target));
            final List<Withdrawal> withdrawals = withdrawals(page);
            withdrawals.forEach(each -> open.put(each.id(), each));
            if (withdrawals.size() < PAGE) {
                return new Work(page.get("is_paused").asBoolean(), page.get("restore_id").asString(), instructions(page), open);
            }
            after = withdrawals.getLast().id();
        }
        throw new Problem("more than " + PAGE * PAGES_MAX + " withdrawals are open: reject some");
    }

    /** The withdrawals, open or not, whose newest or final transaction this is. */
    List<Withdrawal> withdrawalsOf(final String transactionId) {
        return withdrawals(ask(() -> client.get(path + "/withdrawals?transaction_id=" + transactionId)));
    }

    /** Only after this may the transaction leave the wallet. */
    void record(final Work work, final String withdrawalId, final String transactionId, final String slot) {
        final Withdrawal withdrawal = work.withdrawals().get(withdrawalId);
        final Map<String, String> fields = new TreeMap<>(Map.of("transaction_id", transactionId, "slot", slot));
        if (withdrawal.newestId() != null) {
            fields.put("replaces", withdrawal.newestId());
        }
        ask(() -> client.post("/api/v1/admin/withdrawals/" + withdrawalId + "/transactions", fields));
        if (!withdrawal.transactionIds().contains(transactionId)) {
            work.withdrawals().put(withdrawalId, withdrawal.signed(slot, transactionId));
        }
    }

    /** @param transactionId null to reject a withdrawal that is not signed */
    void end(final String withdrawalId, final PaymentState outcome, final String transactionId) {
        final Map<String, String> fields =
            new TreeMap<>(Map.of("outcome", outcome == PaymentState.SETTLED ? "settle" : "reject"));
        if (transactionId != null) {
            fields.put("transaction_id", transactionId);
        }
        ask(() -> client.post("/api/v1/admin/withdrawals/" + withdrawalId, fields));
    }

    /** The fields are sorted, so that a simulated run can be repeated byte by byte. */
    JsonNode post(final String part, final Map<String, ?> fields) {
        return ask(() -> client.post(path + part, new TreeMap<>(fields)));
    }

    static String text(final BigDecimal quantity) {
        return quantity.stripTrailingZeros().toPlainString();
    }

    private JsonNode asset(final String symbol) {
        return ask(() -> client.get("/api/v1/assets/" + symbol));
    }

    private static Instructions instructions(final JsonNode page) {
        return new Instructions(page.path("is_network_paused").asBoolean(), page.path("rescan_id").asString("0"),
            page.path("rescan_from").asLong(),
            page.path("passed_blocks").valueStream().map(JsonNode::asLong).collect(Collectors.toSet()));
    }

    private static List<Withdrawal> withdrawals(final JsonNode page) {
        return page.get("withdrawals").valueStream().map(it -> {
            final BigDecimal fee = new BigDecimal(it.get("withdrawal_fee").asString());
            return new Withdrawal(it.get("withdrawal_id").asString(), it.get("asset").asString(),
                new BigDecimal(it.get("quantity").asString()).subtract(fee), fee, it.get("address").asString(),
                PaymentState.valueOf(it.get("withdrawal_status").asString()), it.get("slot").stringValue(null),
                it.get("transaction_ids").valueStream().map(JsonNode::asString).toList(),
                    it.get("transaction_id").stringValue(null),
                it.get("timestamp").asLong());
        }).toList();
    }

    private static JsonNode ask(final Supplier<RestClient.Response> request) {
        final RestClient.Response response;
        try {
            response = request.get();
        } catch (final UncheckedIOException ex) {
            throw new Problem.Unanswered("the exchange does not respond: " + ex.getMessage());
        }
        if (response.isOk()) {
            return response.json();
        }
        final String message =
            "the exchange responds with " + response.status() + " " + response.text("code") + ": " + response.text("reason");
        throw REFUSALS.contains(response.status()) ? new Problem.Refused(response.text("code"), message)
            : new Problem.Unanswered(message);
    }
}
