package io.bourse.system;

import io.bourse.client.rest.RestClient;
import tools.jackson.databind.JsonNode;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The part of a {@link StoredExchange} with a bank account, its deposits, and exported batches of withdrawals. */
final class StoredBank implements StoredExchange.Part {
    private static final String API = "/api/v1";
    private static final String BATCHES = "/admin/assets/EUR/bank-batches";

    private final RestClient operator;
    private final RestClient customer;
    private final String addressId;
    private final Map<String, String> withdrawalIdByBatch = new LinkedHashMap<>();

    StoredBank(final RestClient operator, final RestClient customer, final RestClient session) {
        this.operator = operator;
        this.customer = customer;
        operator.post(API + "/admin/assets", Map.of("symbol", "EUR", "decimals", 2)).ok();
        operator.post(API + "/admin/assets/EUR/bank",
            Map.of("account_holder", "Bourse", "account_number", "DE89370400440532013000", "withdrawal_fee", "1")).ok();
        addressId = session.post(API + "/user/addresses",
            Map.of("asset", "EUR", "address", "NL91ABNA0417164300", "memo", "Carol")).ok().text("address_id");
    }

    @Override
    public void trade(final ExchangeProcess exchange) {
        final String batch = "batch-" + withdrawalIdByBatch.size();
        deposit(exchange, batch);
        final RestClient.Response withdrawal = customer.at(exchange.url()).post(API + "/user/withdraw",
            Map.of("asset", "EUR", "quantity", "30", "idempotency_key", batch, "address_id", addressId)).ok();
        withdrawalIdByBatch.put(batch, withdrawal.text("withdrawal_id"));
        assertEquals(List.of(withdrawal.text("withdrawal_id")), export(exchange, batch));
    }

    @Override
    public void read(final BiConsumer<RestClient, String> ask) {
        ask.accept(customer, "/user/bank-details?asset=EUR");
        withdrawalIdByBatch.keySet().forEach(batch -> ask.accept(operator, BATCHES + "/" + batch));
    }

    /** Nothing is credited or exported twice, and an exported withdrawal can be settled but not cancelled. */
    @Override
    public void assertGoesOn(final ExchangeProcess exchange) {
        final RestClient user = customer.at(exchange.url());
        final JsonNode balances = user.get(API + "/user/balances").ok().json();
        withdrawalIdByBatch.keySet().forEach(batch -> deposit(exchange, batch));
        assertEquals(balances, user.get(API + "/user/balances").ok().json());
        assertEquals(List.of(), export(exchange, "later"));
        for (final String id : withdrawalIdByBatch.values()) {
            user.delete(API + "/user/withdrawals/" + id).refused(409);
            operator.at(exchange.url())
                .post(API + "/admin/withdrawals/" + id, Map.of("outcome", "settle", "transaction_id", "paid-" + id)).ok();
        }
    }

    private void deposit(final ExchangeProcess exchange, final String reference) {
        operator.at(exchange.url()).post(API + "/admin/users/" + customer.userId() + "/deposit",
            Map.of("asset", "EUR", "quantity", "100", "reference", reference)).ok();
    }

    private List<String> export(final ExchangeProcess exchange, final String batch) {
        return operator.at(exchange.url()).post(API + BATCHES, Map.of("batch", batch)).ok().json()
            .findValuesAsString("withdrawal_id");
    }
}
