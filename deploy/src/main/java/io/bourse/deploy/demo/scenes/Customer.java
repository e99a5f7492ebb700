package io.bourse.deploy.demo.scenes;

import io.bourse.client.rest.RestClient;

import java.math.BigDecimal;
import java.util.Map;
import java.util.UUID;

/** A user of a trial: the client with its key, and the one with its session. */
public record Customer(RestClient key, RestClient session) {
    private static final String PASSWORD = "only for this run";

    /** Signs a user up and logs it in. */
    public static Customer signUp(final String url, final String name) {
        final RestClient anybody = RestClient.anonymous(url);
        final Map<String, String> logIn = Map.of("username", name, "password", PASSWORD);
        final RestClient.Response user = anybody.post("/api/v1/users", logIn).ok();
        return new Customer(RestClient.signed(url, user.text("user_id"), user.text("api_key"), user.text("api_secret")),
            anybody.withToken(anybody.post("/api/v1/session", logIn).ok().text("token")));
    }

    /** The address to which it deposits an asset. */
    public String depositAddress(final String asset) {
        return key.get("/api/v1/user/deposit-address?asset=" + asset).ok().text("address");
    }

    /** What it has of an asset, with what is locked. */
    public BigDecimal balance(final String asset) {
        return key.get("/api/v1/user/balances").ok().json().valueStream().filter(it -> it.get("asset").asString().equals(asset))
            .map(it -> new BigDecimal(it.get("available").asString()).add(new BigDecimal(it.get("locked").asString())))
            .findFirst().orElse(BigDecimal.ZERO);
    }

    /** Saves an address for withdrawals, and returns its id. */
    public String save(final String asset, final String address) {
        return session.post("/api/v1/user/addresses", Map.of("asset", asset, "address", address)).ok().text("address_id");
    }

    /** Asks for a withdrawal. */
    public RestClient.Response withdraw(final String asset, final String addressId, final String quantity) {
        return session.post("/api/v1/user/withdraw",
            Map.of("asset", asset, "address_id", addressId, "quantity", quantity, "idempotency_key", UUID.randomUUID()));
    }
}
