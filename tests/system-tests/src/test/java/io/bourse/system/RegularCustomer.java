package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.deploy.demo.scenes.Customer;

import java.time.Duration;
import java.util.Map;

/** A customer whom tests share for longer than a session may save addresses and withdraw. */
final class RegularCustomer {
    static final String PASSWORD = "correct horse";
    /** The gateway wants a log-in of the last ten minutes. The rest of them is for the test. */
    private static final Duration SESSION_AGE_MAX = Duration.ofMinutes(2);

    private final RestClient anybody;
    private final Map<String, String> logIn;
    private final RestClient key;
    private RestClient session;
    private long loggedInNs;

    RegularCustomer(final ExchangeProcess exchange, final String name) {
        anybody = RestClient.anonymous(exchange.url());
        logIn = Map.of("username", name, "password", PASSWORD);
        key = exchange.client(anybody.post("/api/v1/users", logIn).ok().json());
    }

    Customer loggedIn() {
        if (session == null || System.nanoTime() - loggedInNs > SESSION_AGE_MAX.toNanos()) {
            loggedInNs = System.nanoTime();
            session = anybody.withToken(anybody.post("/api/v1/session", logIn).ok().text("token"));
        }
        return new Customer(key, session);
    }
}
