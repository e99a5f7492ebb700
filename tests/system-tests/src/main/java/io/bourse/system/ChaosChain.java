package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.deploy.demo.TwoOperators;
import io.bourse.deploy.demo.scenes.LocalChain;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * The EVM chain of a campaign, with ether and a token, which Bourse's wallet serves. It makes a block each second and is spared
 * by the faults. It knows what each customer has sent and must be paid (I20).
 */
final class ChaosChain implements AutoCloseable {
    static final List<String> ASSETS = List.of("ETHER", "GOLD");
    static final int FEE = 1;

    private static final int PORT = 8545;
    /** The operator's coins, so that no withdrawal waits for a sweep. */
    private static final String HOT_COINS = "100000";
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final String TERMS = """
        "decimals": 18, "min_deposit": "1", "min_withdrawal": "%d", "withdrawal_fee": "%d", "per_day": "10000000\""""
        .formatted(FEE + 1, FEE);
    private static final String CHAINS = """
        {"CHAIN": {"kind": "evm", "url": "%s", "chain": "31337", "first_block": 1, "confirmations": 3, "max_fee_rate": "0.000001",
          "poll_ms": 1000, "statement_seconds": 0, "unsafe_all_coins_online": true,
          "assets": {"ETHER": {%s}, "GOLD": {"contract": "%s", %s}}}}
        """;

    private final LocalChain chain;
    private final TwoOperators operators;
    private final RestClient operator;
    private final Map<Holder, Books> books = new HashMap<>();
    /** Deposits that the node has accepted, until a block is known to have executed them. */
    private final List<Deposit> unexecuted = new ArrayList<>();
    private final List<Deposit> executed = new ArrayList<>();
    private String owner;
    private String token;
    private int withdrawalCount;

    private record Holder(String userId, String asset) {
    }

    private record Deposit(Holder holder, long quantity, String transactionId) {
    }

    /** What the exchange owes a customer, and what the customer's own address must have. */
    private record Books(long owed, long paid) {
        private Books plus(final Books other) {
            return new Books(owed + other.owed, paid + other.paid);
        }
    }

    ChaosChain(final String anvil, final Path log, final TwoOperators operators) {
        // Without the last option anvil writes the state of each block into the home folder.
        chain = new LocalChain(anvil, ChaosNetwork.CLIENT_ADDRESS, PORT, log,
            "--block-time=1", "--balance=100000000", "--prune-history=512");
        this.operators = operators;
        operator = operators.first();
    }

    /** Lists the assets, starts the wallet, and fills it. */
    void open(final ChaosExchange exchange) throws IOException {
        owner = chain.account(0);
        ASSETS.forEach(asset -> operators.listWithoutApprovals(asset, 8));
        token = chain.createToken(owner);
        exchange.startWallet(CHAINS.formatted(chain.url(), TERMS, token, TERMS));
        Await.until("the first statements of the wallet", PATIENCE, () -> ailment(0).isEmpty());
        final String hot = operator.get("/api/v1/admin/networks/CHAIN/addresses").ok().json().at("/0/address").asString();
        ASSETS.forEach(asset -> chain.send(owner, contract(asset), hot, HOT_COINS));
    }

    static String ownAddress(final String userId) {
        return "0x" + userId.replace("-", "") + "00000000";
    }

    void deposit(final String userId, final String asset, final String address, final long quantity) {
        final String transactionId = chain.send(owner, contract(asset), address, Long.toString(quantity));
        unexecuted.add(new Deposit(new Holder(userId, asset), quantity, transactionId));
    }

    /** The exchange has acknowledged a withdrawal to the customer's own address. */
    void expectPayment(final String userId, final String asset, final long quantity) {
        books.merge(new Holder(userId, asset), new Books(-quantity, quantity - FEE), Books::plus);
        withdrawalCount++;
    }

    long height() {
        return chain.height();
    }

    /** Empty if the wallet has counted its coins after this block, and they are those of the ledger. */
    String ailment(final long height) {
        final JsonNode statements = operator.get("/api/v1/admin/wallet-statements").ok().json();
        if (statements.valueStream().filter(it -> it.get("height").asLong() > height).count() < ASSETS.size()) {
            return "the wallet has sent no new statement";
        }
        return statements.valueStream().allMatch(it -> it.get("difference").asString().equals("0")) ? ""
            : "the wallet's coins differ from the ledger: " + statements;
    }

    /**
     * After the customers have stopped: waits for the last confirmations, and compares chain and ledger with the books.
     *
     * @param balances gives the balance of a user in an asset, as the exchange shows it
     */
    List<String> atRest(final BiFunction<String, String, JsonNode> balances) {
        final List<String> differences = new ArrayList<>();
        try {
            Await.until("the end of all payments on the chain", PATIENCE, () -> differences(balances).isEmpty());
            // A second credit or payment would come now.
            final long height = height() + 5;
            Await.until("statements without a difference", PATIENCE, () -> ailment(height).isEmpty());
        } catch (final AssertionError late) {
            differences.add("I20 " + late.getMessage());
        }
        differences.addAll(differences(balances));
        return differences;
    }

    String summary() {
        return "the wallet served " + executed.size() + " deposits and " + withdrawalCount + " withdrawals on the chain" +
            (unexecuted.isEmpty() ? "" : ", which never executed " + unexecuted);
    }

    @Override
    public void close() {
        chain.close();
    }

    /**
     * The exchange owes what the chain has executed. Anvil drops a transaction that it has accepted if the sender's previous one
     * still waits at a lower price, and the wallet's payments move the price.
     */
    private void bookExecuted() {
        for (final Deposit it : List.copyOf(unexecuted)) {
            if (chain.node().call("eth_getTransactionReceipt", it.transactionId()).path("status").asString().equals("0x1")) {
                books.merge(it.holder(), new Books(it.quantity(), 0), Books::plus);
                unexecuted.remove(it);
                executed.add(it);
            }
        }
    }

    private List<String> differences(final BiFunction<String, String, JsonNode> balances) {
        bookExecuted();
        final List<String> differences = new ArrayList<>();
        books.forEach((holder, expected) -> {
            final JsonNode balance = balances.apply(holder.userId(), holder.asset());
            final BigDecimal paid = chain.balance(contract(holder.asset()), ownAddress(holder.userId()));
            if (balance.path("available").asDouble() != expected.owed() || balance.path("locked").asDouble() != 0 ||
                paid.compareTo(BigDecimal.valueOf(expected.paid())) != 0) {
                differences.add("I20 " + holder + " must have " + expected + ", was paid " + paid + ", and has " + balance +
                    " after " + executed.stream().filter(it -> it.holder().equals(holder)).map(Deposit::transactionId).toList());
            }
        });
        return differences;
    }

    /** Null for ether. */
    private String contract(final String asset) {
        return asset.equals("GOLD") ? token : null;
    }
}
