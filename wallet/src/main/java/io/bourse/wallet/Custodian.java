package io.bourse.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import io.bourse.client.rest.RestClient;
import io.bourse.wallet.chain.ChainSettings;
import io.bourse.wallet.chain.Problem;
import io.bourse.wallet.store.Payment;
import io.bourse.wallet.store.Transfer;

import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** The exchange as the wallet of one network sees it. Each method throws {@link Problem} unless it has succeeded. */
final class Custodian {
    private static final int PAGE = 1_000;
    private static final int PAGES_MAX = 100;
    private static final Set<Integer> REFUSALS = Set.of(400, 404, 409, 422);

    private final RestClient client;
    private final String path;
    private final Map<String, Integer> decimals = new HashMap<>();

    /**
     * @param quantity what the recipient gets
     * @param slot     null before the first transaction
     * @param newestId null before the first transaction
     */
    record Withdrawal(
        String id, String asset, BigDecimal quantity, BigDecimal fee, String address, String status, String slot,
        List<String> transactionIds, String newestId, long requestedMs) {

        Payment.Order order() {
            return new Payment.Order(Transfer.HOT, asset, address, quantity);
        }

        /** The same, paid by its newest transaction with a slot. */
        Withdrawal withSlot(final String used) {
            return new Withdrawal(id, asset, quantity, fee, address, status, used, List.of(newestId), newestId, requestedMs);
        }
    }

    /** @param withdrawals the open ones by id, oldest first */
    record Work(boolean isPaused, String restoreId, Map<String, Withdrawal> withdrawals) {
    }

    Custodian(final RestClient client, final String network) {
        this.client = client;
        path = "/api/v1/admin/networks/" + network;
    }

    /** The decimals of an asset at the exchange. */
    int decimals(final String asset) {
        return decimals.computeIfAbsent(asset, symbol ->
            ask(() -> client.get("/api/v1/assets/" + symbol)).get("decimals").asInt());
    }

    void announce(final ChainSettings settings, final boolean isOpen) {
        settings.assets().forEach((symbol, coin) -> post("", Map.of("asset", symbol, "address_format", settings.addressFormat(),
            "confirmations", settings.confirmations(), "min_deposit", text(coin.minDeposit()),
            "min_withdrawal", text(coin.minWithdrawal()), "withdrawal_fee", text(coin.withdrawalFee()), "is_open", isOpen,
            "withdrawal_step", text(BigDecimal.ONE.movePointLeft(Math.min(coin.decimals(), decimals(symbol)))))));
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
                return new Work(page.get("is_paused").asBoolean(), page.get("restore_id").asText(), open);
            }
            after = withdrawals.getLast().id();
        }
        throw new Problem("more than " + PAGE * PAGES_MAX + " withdrawals are open: reject some");
    }

    /** The withdrawals, open or not, whose newest or final transaction this is. */
    List<Withdrawal> withdrawalsOf(final String transactionId) {
        return withdrawals(ask(() -> client.get(path + "/withdrawals?transaction_id=" + transactionId)));
    }

    void noteTransaction(final Withdrawal withdrawal, final String transactionId, final String slot) {
        final Map<String, String> fields = new HashMap<>(Map.of("transaction_id", transactionId, "slot", slot));
        if (withdrawal.newestId() != null) {
            fields.put("replaces", withdrawal.newestId());
        }
        ask(() -> client.post("/api/v1/admin/withdrawals/" + withdrawal.id() + "/transactions", fields));
    }

    void finish(final Withdrawal withdrawal, final boolean isPaid, final String transactionId) {
        ask(() -> client.post("/api/v1/admin/withdrawals/" + withdrawal.id(),
            Map.of("outcome", isPaid ? "settle" : "reject", "transaction_id", transactionId)));
    }

    JsonNode post(final String part, final Map<String, ?> fields) {
        return ask(() -> client.post(path + part, fields));
    }

    static String text(final BigDecimal quantity) {
        return quantity.stripTrailingZeros().toPlainString();
    }

    private static List<Withdrawal> withdrawals(final JsonNode page) {
        return page.get("withdrawals").valueStream().map(it -> {
            final BigDecimal fee = new BigDecimal(it.get("withdrawal_fee").asText());
            return new Withdrawal(it.get("withdrawal_id").asText(), it.get("asset").asText(),
                new BigDecimal(it.get("quantity").asText()).subtract(fee), fee, it.get("address").asText(),
                it.get("withdrawal_status").asText(), it.get("slot").textValue(),
                it.get("transaction_ids").valueStream().map(JsonNode::asText).toList(), it.get("transaction_id").textValue(),
                it.get("timestamp").asLong());
        }).toList();
    }

    private static JsonNode ask(final Supplier<RestClient.Answer> request) {
        final RestClient.Answer answer;
        try {
            answer = request.get();
        } catch (final UncheckedIOException ex) {
            throw new Problem.Unanswered("the exchange does not respond: " + ex.getMessage());
        }
        if (answer.isOk()) {
            return answer.json();
        }
        final String message =
            "the exchange responds with " + answer.status() + " " + answer.text("code") + ": " + answer.text("reason");
        throw REFUSALS.contains(answer.status()) ? new Problem.Refused(answer.text("code"), message)
            : new Problem.Unanswered(message);
    }
}
