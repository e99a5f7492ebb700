package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.demo.scenes.Customer;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A real exchange with two customers, which the tests of the wallet share. */
record WalletRig(ExchangeProcess exchange, RestClient operator, RestClient custodian, RegularCustomer alice,
    RegularCustomer bob) {
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    static WalletRig start(final ExchangeProcess exchange) {
        exchange.up();
        return of(exchange, "alice", "bob");
    }

    /** For an exchange that is running. The names are those of two new customers. */
    static WalletRig of(final ExchangeProcess exchange, final String alice, final String bob) {
        return new WalletRig(exchange, exchange.operator(), exchange.client(exchange.credentials().path("custodian")),
            new RegularCustomer(exchange, alice), new RegularCustomer(exchange, bob));
    }

    /** Makes the names of networks and assets unique. */
    static int nextNumber() {
        return NUMBERS.incrementAndGet();
    }

    Path folder() {
        return exchange.data().getParent();
    }

    Path passphraseFile() {
        return new Secrets(exchange.data().resolve("secrets")).walletPassphraseFile();
    }

    /** Quantity and status of each, sorted. */
    static List<String> deposits(final Customer customer, final String asset) {
        return customer.key().get("/api/v1/user/deposits?limit=1000&asset=" + asset).ok().json().valueStream()
            .map(it -> it.get("quantity").asString() + " " + it.get("deposit_status").asString()).sorted().toList();
    }

    /** Saves the address, asks for a withdrawal and returns its id. */
    static String withdraw(final Customer customer, final String asset, final String address, final String quantity) {
        final String addressId = customer.save(asset, address);
        final String id = customer.withdraw(asset, addressId, quantity).ok().text("withdrawal_id");
        customer.session().delete("/api/v1/user/addresses/" + addressId).ok();
        return id;
    }

    static JsonNode withdrawal(final Customer customer, final String id) {
        return customer.key().get("/api/v1/user/withdrawals?limit=1000").ok().json().valueStream()
            .filter(it -> it.get("withdrawal_id").asString().equals(id)).findFirst().orElseThrow();
    }

    static String status(final Customer customer, final String withdrawalId) {
        return withdrawal(customer, withdrawalId).get("withdrawal_status").asString();
    }

    static void assertCoins(final String expected, final BigDecimal actual) {
        assertEquals(expected, actual.stripTrailingZeros().toPlainString());
    }
}
