package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.deploy.demo.TwoOperators;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Users who sign up, make and revoke keys, deposit and withdraw, in assets that nobody trades. One thread acts for them and for
 * the custodian, and repeats each request until it knows the outcome, so it knows exactly what must be true (I18 to I20).
 */
final class ChaosCustomers implements Runnable, AutoCloseable {
    private static final String ASSET = "COIN";
    private static final String PASSWORD = "correct horse";
    private static final String BALANCES = "/api/v1/user/balances";
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(150);
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    /** Below the number of unknown keys for which a gateway holds back all requests of this address. */
    private static final int KEYS_PER_CHECK = 8;
    /** Every so many customers one also uses the chain. The wallet asks for the balance of each of their addresses. */
    private static final int CUSTOMERS_PER_CHAIN_USER = 12;

    private final ChaosWallet wallet = new ChaosWallet();
    private final List<String> urls;
    private final RestClient operator;
    private final RestClient custodian;
    private final ChaosChain chain;
    private final Random random;
    private final List<Customer> customers = new ArrayList<>();
    private final List<RestClient> revoked = new CopyOnWriteArrayList<>();
    private final List<String> violations = new CopyOnWriteArrayList<>();
    private volatile boolean isRunning = true;
    private int revokedAtLastCheck;
    private int depositCount;
    private int withdrawalCount;
    private String url;

    private static final class Customer {
        private final Map<String, String> addressIds = new HashMap<>();
        private Map<String, String> logIn;
        private String userId;
        private RestClient session;
        private RestClient key;
        private long deposited;
        private long paid;
    }

    /** @param chain null for none */
    ChaosCustomers(
        final List<String> urls, final TwoOperators operators, final RestClient custodian, final ChaosChain chain,
        final long seed) {
        this.urls = urls;
        operator = operators.first();
        this.custodian = custodian;
        this.chain = chain;
        random = new Random(seed);
        operators.listWithoutApprovals(ASSET, 0);
    }

    @Override
    public void run() {
        try {
            while (isRunning) {
                step();
                tellOutcomes();
                Await.pause(PAUSE_NS);
            }
        } catch (final RuntimeException | AssertionError failure) {
            violations.add("I19 the customers cannot go on: " + failure);
        }
    }

    void stop() {
        isRunning = false;
    }

    /** For a healthy exchange, while the customers act: the keys that were revoked before the previous check do not work. */
    List<String> quick() {
        for (final RestClient key : revoked.stream().limit(revokedAtLastCheck)
            .skip(Math.max(0, revokedAtLastCheck - KEYS_PER_CHECK)).toList()) {
            urls.stream().filter(each -> key.at(each).get(BALANCES).isOk())
                .forEach(each -> violations.add("I19 the revoked key " + key.apiKey() + " works at " + each));
        }
        revokedAtLastCheck = revoked.size();
        return all();
    }

    /**
     * After {@link #run} has returned: compares every customer and the totals with the books of the wallet.
     *
     * @param clockLead a report that a fault has interrupted is repeated only when the cluster's time advances again
     */
    List<String> atRest(final Duration clockLead) {
        if (chain != null) {
            violations.addAll(chain.atRest((userId, asset) ->
                balance(customers.stream().filter(it -> it.userId.equals(userId)).findFirst().orElseThrow(), asset)));
        }
        try {
            Await.until("the end of all withdrawals", clockLead.plusSeconds(90), () -> {
                tellOutcomes();
                return answer(at -> operator.at(at).get("/api/v1/admin/withdrawals")).json().isEmpty();
            });
        } catch (final AssertionError late) {
            violations.add("I18 never paid: " + answer(at -> operator.at(at).get("/api/v1/admin/withdrawals")).body());
        }
        for (final Customer it : customers) {
            final JsonNode balance = balance(it, ASSET);
            final String name = it.logIn.get("username");
            if (balance.path("available").asDecimal().longValue() != it.deposited - it.paid || balance.path("locked")
                .asDecimal().longValue() != 0 ||
                wallet.paidTo(name) != it.paid) {
                violations.add("I18 " + name + " has deposited " + it.deposited + " and withdrawn " + it.paid + ", was paid " +
                    wallet.paidTo(name) + ", and has " + balance);
            }
        }
        final Response totals = answer(at -> operator.at(at).get("/api/v1/admin/totals?asset=" + ASSET));
        if (totals.json().path("accounts_total").asLong() != wallet.holding()) {
            violations.add("I18 the wallet holds " + wallet.holding() + ", the exchange " + totals.body());
        }
        return all();
    }

    /** Tries every revoked key. Afterwards the gateways refuse valid keys of this address for some seconds, so it comes last. */
    List<String> revokedKeys() {
        return revoked.stream().filter(key -> answer(at -> key.at(at).get(BALANCES), 200, 401).isOk())
            .map(key -> "I19 the revoked key " + key.apiKey() + " works").toList();
    }

    String summary() {
        return customers.size() + " customers made " + depositCount + " deposits and " + withdrawalCount +
            " withdrawals, and revoked " + revoked.size() + " keys" + (chain == null ? "" : "; " + chain.summary());
    }

    @Override
    public void close() {
        stop();
        wallet.close();
    }

    private List<String> all() {
        final List<String> all = new ArrayList<>(violations);
        all.addAll(wallet.violations());
        return all;
    }

    private void step() {
        final int dice = random.nextInt(100);
        if (customers.isEmpty() || dice < 3) {
            customers.add(signUp());
            return;
        }
        final int index = random.nextInt(customers.size());
        final Customer it = customers.get(index);
        final long quantity = 1 + random.nextInt(100);
        if (dice < 10) {
            replaceKey(it);
        } else if (dice >= 85 && chain != null) {
            payOnChain(customers.get(index - index % CUSTOMERS_PER_CHAIN_USER), ChaosChain.FEE + quantity);
        } else if (dice < 45 || quantity > it.deposited - it.paid) {
            final Map<String, ?> deposit = Map.of("asset", ASSET, "quantity", 10 * quantity, "reference", "in " + ++depositCount);
            wallet.receive(10 * quantity);
            answer(at -> operator.at(at).post("/api/v1/admin/users/" + it.userId + "/deposit", deposit));
            it.deposited += 10 * quantity;
        } else {
            // Withdrawals that the wallet will refuse hold money until then.
            if (withdraw(it, ASSET, it.logIn.get("username"), quantity, 200, 422).isOk()) {
                it.paid += ChaosWallet.pays(quantity) ? quantity : 0;
            }
            withdrawalCount++;
        }
    }

    private void payOnChain(final Customer it, final long quantity) {
        final String asset = ChaosChain.ASSETS.get(random.nextInt(ChaosChain.ASSETS.size()));
        if (random.nextInt(3) == 0 || quantity > balance(it, asset).path("available").asDecimal().longValue()) {
            chain.deposit(it.userId, asset,
                answer(at -> it.key.at(at).get("/api/v1/user/deposit-address?asset=" + asset)).text("address"), 2 * quantity);
        } else {
            withdraw(it, asset, ChaosChain.ownAddress(it.userId), quantity);
            chain.expectPayment(it.userId, asset, quantity);
        }
    }

    private Response withdraw(
        final Customer it, final String asset, final String address, final long quantity, final Integer... statuses) {
        final String addressId = it.addressIds.computeIfAbsent(asset, _ -> ofSession(it, session ->
            session.post("/api/v1/user/addresses", Map.of("asset", asset, "address", address))).text("address_id"));
        final Map<String, ?> withdrawal =
            Map.of("asset", asset, "quantity", quantity, "address_id", addressId, "idempotency_key", UUID.randomUUID());
        return answer(at -> it.key.at(at).post("/api/v1/user/withdraw", withdrawal), statuses);
    }

    /** A missing node if the customer never had the asset. */
    private JsonNode balance(final Customer it, final String asset) {
        return answer(at -> it.key.at(at).get(BALANCES)).json().valueStream()
            .filter(each -> each.get("asset").asString().equals(asset)).findFirst().orElse(MissingNode.getInstance());
    }

    private Customer signUp() {
        final Customer it = new Customer();
        it.logIn = Map.of("username", "customer" + customers.size(), "password", PASSWORD);
        answer(at -> RestClient.anonymous(at).post("/api/v1/users", it.logIn), 200, 409);
        logIn(it);
        it.key = newKey(it);
        return it;
    }

    /** Both gateways have the key in their caches when it is revoked. */
    private void replaceKey(final Customer it) {
        final RestClient old = it.key;
        it.key = newKey(it);
        urls.forEach(each -> Trader.responseOf(() -> old.at(each).get(BALANCES)));
        ofSession(it, session -> session.delete("/api/v1/keys/" + old.apiKey()), 200, 404);
        revoked.add(old);
    }

    private RestClient newKey(final Customer it) {
        final Response key =
            ofSession(it, session -> session.post("/api/v1/keys", Map.of("scopes", "READ,WITHDRAW", "password", PASSWORD)));
        return RestClient.signed(url, it.userId, key.text("api_key"), key.text("api_secret"));
    }

    /** Logs in again if the session has ended, or is too old to change keys. */
    private Response ofSession(final Customer it, final Function<RestClient, Response> request, final Integer... statuses) {
        return answer(at -> {
            final Response first = request.apply(it.session.at(at));
            if (first.status() != 401 && first.status() != 403) {
                return first;
            }
            logIn(it);
            return request.apply(it.session.at(at));
        }, statuses);
    }

    private void logIn(final Customer it) {
        final Response session = answer(at -> RestClient.anonymous(at).post("/api/v1/session", it.logIn));
        it.userId = session.text("user_id");
        it.session = RestClient.anonymous(url).withToken(session.text("token"));
    }

    private void tellOutcomes() {
        for (final JsonNode event : wallet.takeUntold()) {
            final Map<String, ?> outcome =
                Map.of("outcome", ChaosWallet.pays(event.path("quantity").asDecimal().longValue()) ? "settle" : "reject");
            answer(at -> custodian.at(at).post("/api/v1/admin/withdrawals/" + event.path("withdrawal_id").asString(), outcome),
                200, 404);
        }
    }

    /** Repeats a request at any gateway until its outcome is known. Without statuses it must succeed. */
    private Response answer(final Function<String, Response> request, final Integer... statuses) {
        final Response last = Await.value("an answer to a customer", PATIENCE, () -> {
            url = urls.get(random.nextInt(urls.size()));
            final Response response = Trader.responseOf(() -> request.apply(url));
            // A request can grow too old at a gateway that is paused.
            if (response.status() == 0 || response.isBusy() || response.text("code").equals("BAD_TIMESTAMP")) {
                Await.pause(PAUSE_NS);
                return null;
            }
            return response;
        });
        if (!(statuses.length == 0 ? last.isOk() : Set.of(statuses).contains(last.status()))) {
            throw new IllegalStateException("unexpected answer of " + url + ": " + last);
        }
        return last;
    }
}
