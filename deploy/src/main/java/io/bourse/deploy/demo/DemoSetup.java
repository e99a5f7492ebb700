package io.bourse.deploy.demo;

import io.bourse.client.Decimals;
import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.deploy.demo.DemoCredentials.Credential;
import io.bourse.deploy.process.Processes;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Creates the assets, markets and funded users of the demonstration. It uses the public interface for everything but the
 * operator. It is idempotent: existing objects are left unchanged.
 */
public final class DemoSetup {
    /** Name of the operator in the credentials file. */
    public static final String OPERATOR = "operator";
    /** Name of the operator's restricted key, which can only credit deposits and complete withdrawals. */
    public static final String CUSTODIAN = "custodian";
    /** Name of the key that reports index prices. */
    public static final String FEEDER = "feeder";
    /** Names of the demo users in the credentials file. */
    public static final List<String> USERS = List.of("alice", "bob");
    /** Name of the bot's quoting user. */
    public static final String BOT_MAKER = "bot-maker";
    /** Name of the bot's trading user. */
    public static final String BOT_TAKER = "bot-taker";

    private static final int CONFLICT = 409;
    private static final int RETRIES_MAX = 20;

    private final RestClient unsigned;
    private final DemoCredentials credentials;

    /**
     * @param unsigned    unauthenticated client of the gateway
     * @param credentials must already contain the operator's key
     */
    public DemoSetup(final RestClient unsigned, final DemoCredentials credentials) {
        this.unsigned = unsigned;
        this.credentials = credentials;
    }

    /** Runs the setup on a production exchange, whose thresholds only two operators can raise. */
    public void runWith(final RestClient secondOperator) throws IOException, InterruptedException {
        new TreeMap<>(DemoMarket.ASSETS).forEach(new TwoOperators(client(OPERATOR), secondOperator)::listWithoutApprovals);
        run(Map.of("unsafe_without_price_protection", true));
        USERS.forEach(name -> allowSelfTrades(client(name)));
    }

    /** Lets a user of a production exchange trade with itself, as one of a demo can, and returns it. */
    public static RestClient allowSelfTrades(final RestClient user) {
        user.post("/api/v1/user/self-trade-prevention", Map.of("stp_mode", "NONE")).ok();
        return user;
    }

    /** Runs the setup and marks it as complete in the credentials. */
    public void run() throws IOException, InterruptedException {
        run(Map.of());
    }

    private void run(final Map<String, Object> ofEachMarket) throws IOException, InterruptedException {
        final RestClient operator = client(OPERATOR);
        for (final Map.Entry<String, Integer> asset : new TreeMap<>(DemoMarket.ASSETS).entrySet()) {
            require(operator, "/api/v1/admin/assets", Map.of("symbol", asset.getKey(), "decimals", asset.getValue()));
        }
        for (final DemoMarket market : DemoMarket.all()) {
            final Map<String, Object> fields = new HashMap<>(market.definition());
            fields.putAll(Map.of("symbol", market.symbol(), "base", market.base(), "quote", market.quote()));
            fields.putAll(ofEachMarket);
            require(operator, "/api/v1/admin/markets", fields);
        }
        for (final String name : USERS) {
            user(name);
            fund(name, Map.of("SOL", "10000", "BTC", "100", "ETH", "1000", "USDC", "1000000", "USDT", "1000000"));
        }
        for (final String name : List.of(BOT_MAKER, BOT_TAKER)) {
            user(name);
            fund(name, LiquidityBot.FULL_BALANCES);
        }
        credentials.complete();
    }

    /** Lists the perpetual with these changes to its definition. */
    public void listPerpetual(final Map<String, String> changes) throws IOException, InterruptedException {
        final Map<String, String> fields = new HashMap<>(DemoMarket.PERPETUAL.definition());
        fields.putAll(changes);
        require(client(OPERATOR), "/api/v1/admin/perpetuals", fields);
    }

    /** Pays into the insurance fund once. Under strict controls, this only proposes the payment. */
    public void fillFund(final String fund) throws IOException, InterruptedException {
        deposit(BOT_MAKER, DemoMarket.PERPETUAL.quote(), fund, "demo-fund");
        require(client(OPERATOR), "/api/v1/admin/perpetuals/" + DemoMarket.PERPETUAL.symbol() + "/fund", Map.of("amount", fund,
            "other_user_id", credentials.of(BOT_MAKER).orElseThrow().userId(), "idempotency_key", "demo-fund"));
    }

    /** Lists the perpetual for the bot to quote, and gives margin to the demo users, unless that has been done. */
    public void openPerpetual() throws IOException, InterruptedException {
        if (!client(BOT_TAKER).get("/api/v1/futures/account").json().path("wallets").isEmpty()) {
            return;
        }
        listPerpetual(Map.of());
        fillFund("100000");
        for (final String name : USERS) {
            addMargin(name, "100000", "demo-margin-" + name);
        }
        for (final String name : List.of(BOT_MAKER, BOT_TAKER)) {
            addTrader(name, LiquidityBot.FULL_MARGIN, 1);
        }
    }

    /** Creates a user if it is missing, and gives it margin and a leverage for the perpetual. */
    public RestClient addTrader(
        final String name, final String margin, final int leverage) throws IOException, InterruptedException {
        user(name);
        addMargin(name, margin, "demo-margin-" + name);
        require(client(name), "/api/v1/futures/leverage", Map.of("market", DemoMarket.PERPETUAL.symbol(), "leverage", leverage));
        return client(name);
    }

    /** Reports the index price of a perpetual. */
    public Response reportIndex(final DemoMarket market, final long priceTicks) {
        return client(FEEDER).post("/api/v1/admin/index", Map.of("market", market.symbol(), "source", 1, "price",
            Decimals.format(priceTicks, market.priceDecimals()), "timestamp", System.currentTimeMillis()));
    }

    /**
     * Reports an index price until the perpetual accepts orders. It does so only from the next full second on, when the engine
     * calculates its mark price. Returns false if the time runs out.
     */
    public boolean awaitFreshIndex(final DemoMarket market, final long priceTicks, final long timeoutMs) {
        return Processes.await(() -> {
            reportIndex(market, priceTicks);
            final Response response = unsigned.get("/api/v1/perpetuals?symbol=" + market.symbol());
            return !response.json().at("/0/is_index_stale").asBoolean(true);
        }, timeoutMs);
    }

    /** Credits the futures wallet of a user, once per reference. */
    void addMargin(final String name, final String amount, final String reference) throws IOException, InterruptedException {
        final String asset = DemoMarket.PERPETUAL.quote();
        deposit(name, asset, amount, reference);
        require(client(name), "/api/v1/futures/transfer", Map.of("asset", asset, "amount", amount, "idempotency_key", reference));
    }

    /** Returns a client that signs with the key of a user. */
    public RestClient client(final String name) {
        final Credential credential = credentials.of(name).orElseThrow(() -> new IllegalStateException("no key of " + name));
        return unsigned.signedBy(credential.apiKey(), credential.apiSecret());
    }

    private void user(final String name) throws IOException, InterruptedException {
        if (credentials.of(name).isEmpty()) {
            final Response response = unsigned.postPatiently("/api/v1/users", Map.of(), RETRIES_MAX);
            if (!response.isOk()) {
                throw new IOException("cannot create the demo user " + name + ": " + response);
            }
            credentials.put(name, new Credential(response.json().path("user_id").asString(),
                response.json().path("api_key").asString(), response.json().path("api_secret").asString()));
        }
    }

    private void fund(final String name, final Map<String, String> amounts) throws IOException, InterruptedException {
        for (final Map.Entry<String, String> amount : new TreeMap<>(amounts).entrySet()) {
            // The reference is the same at each start, so the deposit is credited only once.
            deposit(name, amount.getKey(), amount.getValue(), "demo-deposit/" + name + "/" + amount.getKey());
        }
    }

    /** Credits a user, once per reference. Works with every authentication method of the gateway. */
    public void deposit(final String name, final String asset, final String quantity, final String reference)
        throws IOException, InterruptedException {
        require(client(OPERATOR), "/api/v1/admin/users/" + credentials.of(name).orElseThrow().userId() + "/deposit",
            Map.of("asset", asset, "quantity", quantity, "reference", reference));
    }

    private static void require(final RestClient client, final String path, final Map<String, ?> fields)
        throws IOException, InterruptedException {
        final Response response = client.postPatiently(path, fields, RETRIES_MAX);
        if (!response.isOk() && response.status() != CONFLICT) {
            throw new IOException("the exchange rejected POST " + path + " " + fields + ": " + response);
        }
    }
}
