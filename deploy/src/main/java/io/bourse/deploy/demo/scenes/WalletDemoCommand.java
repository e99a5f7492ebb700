package io.bourse.deploy.demo.scenes;

import io.bourse.client.rest.RestClient;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.Ports;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.demo.DemoSetup;
import io.bourse.deploy.demo.TwoOperators;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.wallet.Wallet;
import io.bourse.wallet.WalletFolder;
import org.agrona.CloseHelper;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** {@code ./bourse demo wallet}. */
@Command(
    name = "wallet", mixinStandardHelpOptions = true,
    description = "Starts an exchange and a local chain in a temporary folder. Two users deposit a token and ether, trade them " +
        "and withdraw them. Exit code 1 unless chain and ledger agree.")
public final class WalletDemoCommand implements Callable<Integer> {
    private static final long STEP_TIMEOUT_MS = 60_000;
    private static final long BLOCK_INTERVAL_MS = 300;
    private static final String GOLD = "GOLD";
    private static final String ETH = "ETH";
    private static final String ALICE_OUTSIDE = "0x00000000000000000000000000000000000a11ce";
    private static final String BOB_OUTSIDE = "0x0000000000000000000000000000000000000b0b";
    private static final String CHAINS = """
        {"LOCAL": {"kind": "evm", "url": "%s", "chain": "31337", "first_block": 1, "confirmations": 3,
          "max_fee_rate": "0.0000001", "poll_ms": 200, "statement_seconds": 1, "unsafe_all_coins_online": true, "assets": {
            "ETH": {"decimals": 18, "min_deposit": "0.01", "min_withdrawal": "0.1", "withdrawal_fee": "0.01", "per_day": "100"},
            "GOLD": {"contract": "%s", "decimals": 18, "min_deposit": "1", "min_withdrawal": "2", "withdrawal_fee": "1",
              "per_day": "1000"}}}}
        """;

    @Option(names = "--anvil", defaultValue = "anvil", paramLabel = "PROGRAM",
        description = "The local Ethereum node of Foundry. Default: ${DEFAULT-VALUE}")
    private String anvil;

    @Mixin
    private DemoPorts ports;

    private final Deque<AutoCloseable> running = new ConcurrentLinkedDeque<>();
    private final Progress progress = new Progress(System.out);
    private LocalChain chain;
    private String token;
    private String hot;
    private Customer alice;
    private Customer bob;

    @Override
    public Integer call() throws IOException {
        try {
            return demonstrate();
        } catch (final AssertionError refused) {
            throw new StartupException("the exchange has rejected a step: " + refused.getMessage(), refused);
        }
    }

    private int demonstrate() throws IOException {
        final DemoPorts.Chosen chosen = ports.choose(1);
        final DataFolder folder = DataFolder.at(Files.createTempDirectory("bourse-wallet-"));
        // Ctrl-C cleans up in the same way as a normal end.
        running.push(() -> DataFolder.deleteTree(folder.root()));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> CloseHelper.quietCloseAll(running), "demo-stop"));
        final TemporaryExchange exchange =
            new TemporaryExchange(folder, chosen.http(), chosen.binary(), chosen.clusterBase(), progress);
        chain = new LocalChain(anvil, Ports.freeTcpPort(0), folder.log().resolve("anvil.log"));
        running.push(chain);
        token = chain.createToken(chain.account(0));
        progress.step("a chain runs on " + chain.url() + ", with the token GOLD at " + token);
        running.push(exchange);
        exchange.start();
        final TwoOperators operators = exchange.operators();
        final RestClient operator = operators.first();
        List.of(GOLD, ETH).forEach(asset -> operators.listWithoutApprovals(asset, 8));
        operator.post("/api/v1/admin/markets", Map.of("symbol", "GOLD_ETH", "base", GOLD, "quote", ETH, "tick_size", "0.0001",
            "step_size", "0.01", "maker_fee_ppm", 0, "taker_fee_ppm", 0)).ok();
        final WalletFolder wallet = new WalletFolder(folder.wallet(), new Secrets(folder.secrets()).walletPassphraseFile());
        wallet.createKeys();
        Files.writeString(folder.wallet().resolve(WalletFolder.CHAINS), CHAINS.formatted(chain.url(), token));
        running.push(Wallet.launch(wallet, exchange.client(DemoSetup.CUSTODIAN)));
        await("the wallet opens", () -> operator.get("/api/v1/networks").json().valueStream()
            .filter(network -> network.path("is_open").asBoolean()).count() == 2);
        hot = operator.get("/api/v1/admin/networks/LOCAL/addresses").ok().json().get(0).get("address").asString();
        alice = Customer.signUp(exchange.url(), "alice");
        bob = Customer.signUp(exchange.url(), "bob");
        moveCoins();
        return report(operator);
    }

    private void moveCoins() {
        chain.send(chain.account(0), null, hot, "1");
        chain.send(chain.account(0), token, alice.depositAddress(GOLD), "100");
        chain.send(chain.account(1), null, bob.depositAddress(ETH), "5");
        show("Alice deposits 100 GOLD and Bob 5 ETH; the operator gives the hot wallet 1 ETH for gas",
            () -> is(chain.balance(null, bob.depositAddress(ETH)), "5"));
        show("after 3 confirmations both are credited", () -> is(alice.balance(GOLD), "100") && is(bob.balance(ETH), "5"));
        show("the wallet sweeps them to the hot wallet", () -> is(chain.balance(token, hot), "100"));
        alice.key().post("/api/v1/order", Map.of("market", "GOLD_ETH", "side", "SELL", "price", "0.05", "quantity", "40")).ok();
        bob.key().post("/api/v1/order", Map.of("market", "GOLD_ETH", "side", "BUY", "price", "0.05", "quantity", "40")).ok();
        show("Bob buys 40 GOLD from Alice for 2 ETH", () -> is(bob.balance(GOLD), "40") && is(alice.balance(ETH), "2"));
        bob.withdraw(GOLD, bob.save(GOLD, BOB_OUTSIDE), "40").ok();
        alice.withdraw(ETH, alice.save(ETH, ALICE_OUTSIDE), "2").ok();
        show("both withdraw what they have got, for fees of 1 GOLD and 0.01 ETH",
            () -> is(bob.balance(GOLD), "0") && is(alice.balance(ETH), "0"));
    }

    private int report(final RestClient operator) {
        final long height = chain.height();
        final Supplier<JsonNode> statements = () -> operator.get("/api/v1/admin/wallet-statements").ok().json();
        await("the wallet counts its coins", () ->
            statements.get().valueStream().allMatch(it -> it.get("height").asLong() > height));
        final JsonNode counted = statements.get();
        progress.say("");
        counted.forEach(it -> progress.say(("%-4s  on the chain %s = ledger %s + operator %s + uncredited %s - network fees %s " +
            "- unsettled %s; difference %s")
            .formatted(Stream.of("asset", "on_chain", "net_deposits", "operator_float", "uncredited",
                "network_fees", "unsettled", "difference").map(name -> it.get(name).asString()).toArray())));
        final boolean isEqual =
            counted.size() == 2 && counted.valueStream().allMatch(it -> it.get("difference").asString().equals("0")) &&
            is(chain.balance(token, BOB_OUTSIDE), "39") && is(chain.balance(null, ALICE_OUTSIDE), "1.99");
        progress.say(isEqual ? "Chain and ledger agree.\n" : "Chain and ledger DIFFER.\n");
        return isEqual ? 0 : 1;
    }

    private void show(final String step, final BooleanSupplier isDone) {
        await(step, isDone);
        progress.say("");
        progress.step(step);
        final String format = "    %-34s %10s %12s";
        progress.say(format.formatted("", GOLD, ETH));
        for (final String[] place : new String[][] {{"deposit address of Alice", alice.depositAddress(GOLD)},
            {"deposit address of Bob", bob.depositAddress(GOLD)}, {"hot wallet", hot}, {"Alice's own address", ALICE_OUTSIDE},
            {"Bob's own address", BOB_OUTSIDE}}) {
            progress.say(format.formatted(
                "chain:  " + place[0], text(chain.balance(token, place[1])), text(chain.balance(null, place[1]))));
        }
        progress.say(format.formatted("ledger: Alice", text(alice.balance(GOLD)), text(alice.balance(ETH))));
        progress.say(format.formatted("ledger: Bob", text(bob.balance(GOLD)), text(bob.balance(ETH))));
    }

    /** Makes blocks meanwhile. */
    private void await(final String step, final BooleanSupplier isDone) {
        final long endMs = progress.elapsedMs() + STEP_TIMEOUT_MS;
        while (!isDone.getAsBoolean()) {
            chain.mine(1);
            if (!Processes.pause(BLOCK_INTERVAL_MS) || progress.elapsedMs() > endMs) {
                throw new StartupException("this has not happened within " + STEP_TIMEOUT_MS / 1000 + " s: " + step);
            }
        }
    }

    private static boolean is(final BigDecimal quantity, final String expected) {
        return quantity.compareTo(new BigDecimal(expected)) == 0;
    }

    private static String text(final BigDecimal quantity) {
        return quantity.setScale(6, RoundingMode.HALF_UP).stripTrailingZeros().toPlainString();
    }
}
