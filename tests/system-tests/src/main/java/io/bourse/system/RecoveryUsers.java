package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.deploy.demo.DemoCredentials;
import io.bourse.deploy.demo.DemoSetup;
import io.bourse.gateway.business.users.SecondFactors;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The users of a recovery campaign. They trade and sign up during each procedure, and remember what was acknowledged. */
final class RecoveryUsers {
    private static final int TRADER_COUNT = 3;
    private static final int REQUESTS_PER_SECOND = 10;
    /** A code of an authenticator app works once in 30 seconds, so these users take turns. */
    private static final int PEOPLE_COUNT = 6;
    private static final long CODE_STEP_MS = 30_000;
    private static final long SIGN_UP_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final String PASSWORD = "correct horse battery staple";

    private final List<RestClient> traders = new ArrayList<>();
    private final List<Person> people = new ArrayList<>();
    private final List<Attempt> acknowledged = new ArrayList<>();
    private final List<Attempt> undone = new ArrayList<>();
    private final List<SignUp> signUps = new ArrayList<>();
    private final List<Trader> running = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final long seed;
    private int roundCount;
    private int checkedSignUpCount;
    private long orderCount;
    private volatile boolean isRunning;

    private record SignUp(RestClient client, long answeredNs) {
    }

    private record Person(String username, String factor, long usedStep) {
    }

    RecoveryUsers(final long seed) {
        this.seed = seed;
    }

    /** The number of orders that were acknowledged in the whole run. */
    long orderCount() {
        return orderCount;
    }

    /** Creates the markets, the traders and the users with a second factor. */
    void setUp(final RecoverySite site, final Path folder) throws IOException, InterruptedException {
        final Path file = folder.resolve("operator.json");
        site.first().require("operator", "add", "first", "--out", file.toString());
        final var key = RestClient.JSON.readTree(file.toFile());
        final DemoCredentials credentials = DemoCredentials.open(folder.resolve("credentials.json"));
        credentials.put(DemoSetup.OPERATOR, new DemoCredentials.Credential(
            key.path("user_id").asString(), key.path("api_key").asString(), key.path("api_secret").asString()));
        final RestClient anonymous = RestClient.anonymous(site.gatewayUrls().getFirst());
        final DemoSetup setup = new DemoSetup(anonymous, credentials);
        final Path secondFile = folder.resolve("second-operator.json");
        site.first().require("operator", "add", "witness", "--out", secondFile.toString());
        final var second = RestClient.JSON.readTree(secondFile.toFile());
        setup.runWith(anonymous.signedBy(second.path("api_key").asString(), second.path("api_secret").asString()));
        for (int i = 0; i < TRADER_COUNT; i++) {
            final RestClient trader = DemoSetup.allowSelfTrades(anonymous.newUser());
            Map.of("SOL", "500000", "USDC", "50000000").forEach((asset, quantity) -> setup.client(DemoSetup.OPERATOR).post(
                "/api/v1/admin/users/" + trader.userId() + "/deposit",
                Map.of("asset", asset, "quantity", quantity, "reference", trader.userId())).ok());
            traders.add(trader);
        }
        for (int i = 0; i < PEOPLE_COUNT; i++) {
            people.add(person(anonymous, "person-" + i));
        }
    }

    /** Begins the load on any of these gateways. */
    void start(final List<String> urls) {
        isRunning = true;
        roundCount++;
        for (final RestClient user : traders) {
            final Trader trader = new Trader(urls.stream().map(user::at).toList(), "r" + roundCount + "t" + running.size(), 0,
                seed + (long) roundCount * TRADER_COUNT + running.size(), REQUESTS_PER_SECOND, new Progress());
            running.add(trader);
            threads.add(Thread.ofPlatform().daemon().name("trader").start(trader));
        }
        threads.add(Thread.ofPlatform().daemon().name("sign-ups").start(() -> signUp(urls)));
    }

    void stop() throws InterruptedException {
        isRunning = false;
        running.forEach(Trader::stop);
        for (final Thread thread : threads) {
            thread.join();
        }
        final List<Attempt> added = running.stream().flatMap(trader -> trader.orders().stream())
            .filter(order -> order.outcome() == Attempt.Outcome.ACKNOWLEDGED).toList();
        acknowledged.addAll(added);
        orderCount += added.size();
        running.clear();
        threads.clear();
    }

    /** Excuses what a recovery may have lost. Call it after {@link #stop}. */
    void onLoss(final Loss loss) {
        final long pointNs = System.nanoTime() - Duration.between(loss.point(), Instant.now()).toNanos();
        if (loss.isExact()) {
            acknowledged.stream().filter(order -> order.sentNs() > pointNs && order.answeredNs() < loss.endNs())
                .forEach(undone::add);
        }
        acknowledged.removeIf(order -> order.answeredNs() >= pointNs && order.answeredNs() < loss.endNs());
        signUps.removeIf(user -> user.answeredNs() >= pointNs && user.answeredNs() < loss.endNs());
        checkedSignUpCount = 0;
    }

    /**
     * What a recovery has given up.
     *
     * @param point   everything that was acknowledged before this time must be there
     * @param endNs   and so must everything from this time on
     * @param isExact whether everything between them must be gone
     */
    record Loss(Instant point, long endNs, boolean isExact) {
    }

    /** Fails unless the history has every order, and old keys and second factors work. */
    void check(final RecoverySite site, final boolean checksAllKeys) {
        Await.until("every acknowledged order in the history", RecoverySite.PATIENCE, () -> {
            final Set<String> stored = storedOrders(site);
            acknowledged.stream().filter(order -> !stored.contains(name(order))).findFirst().ifPresent(order -> {
                throw new AssertionError("the history lacks " + order);
            });
            return true;
        });
        final Set<String> stored = storedOrders(site);
        undone.stream().filter(order -> stored.contains(name(order))).findFirst().ifPresent(order -> {
            throw new AssertionError("an order from after the restored time is in the history: " + order);
        });
        for (final String url : site.gatewayUrls()) {
            traders.forEach(trader -> trader.at(url).get("/api/v1/user/balances").ok());
        }
        final String url = site.gatewayUrls().getLast();
        for (final SignUp user : signUps.subList(checksAllKeys ? 0 : checkedSignUpCount, signUps.size())) {
            Await.until("an answer below the rate limit", RecoverySite.PATIENCE, () -> keyWorks(user.client.at(url)));
        }
        checkedSignUpCount = signUps.size();
        logIn(RestClient.anonymous(url));
    }

    private static boolean keyWorks(final RestClient user) {
        final Response response = user.get("/api/v1/user/balances");
        return response.status() != 429 && response.ok().isOk();
    }

    private void logIn(final RestClient anonymous) {
        final Person person = people.removeFirst();
        Await.until("a new code", RecoverySite.PATIENCE, () -> System.currentTimeMillis() / CODE_STEP_MS >= person.usedStep);
        final long step = System.currentTimeMillis() / CODE_STEP_MS + 1;
        anonymous.post("/api/v1/session", Map.of("username", person.username, "password", PASSWORD,
            "code", SecondFactors.code(person.factor, step * CODE_STEP_MS))).ok();
        people.add(new Person(person.username, person.factor, step));
    }

    private static Person person(final RestClient anonymous, final String username) {
        final Map<String, String> login = Map.of("username", username, "password", PASSWORD);
        anonymous.post("/api/v1/users", login).ok();
        final RestClient session = anonymous.withToken(anonymous.post("/api/v1/session", login).ok().text("token"));
        final String factor = session.get("/api/v1/user/second-factor").ok().text("secret");
        final long nowMs = System.currentTimeMillis();
        session.post("/api/v1/user/second-factor",
            Map.of("secret", factor, "code", SecondFactors.code(factor, nowMs), "password", PASSWORD)).ok();
        return new Person(username, factor, nowMs / CODE_STEP_MS);
    }

    private void signUp(final List<String> urls) {
        for (int next = 0; isRunning; next++) {
            final RestClient anonymous = RestClient.anonymous(urls.get(next % urls.size()));
            final Response user = Trader.responseOf(() -> anonymous.post("/api/v1/users", Map.of()));
            if (user.isOk()) {
                signUps.add(new SignUp(anonymous.signedBy(user.text("api_key"), user.text("api_secret")), System.nanoTime()));
            }
            Await.pause(SIGN_UP_PAUSE_NS);
        }
    }

    private static Set<String> storedOrders(final RecoverySite site) {
        return new HashSet<>(site.database().texts("select order_id || ' ' || client_order_id from orders"));
    }

    private static String name(final Attempt order) {
        return order.orderId() + " " + order.clientOrderId();
    }
}
