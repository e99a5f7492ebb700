package io.bourse.benchmarks;

import io.bourse.accounts.data.Row;
import io.bourse.client.rest.RestClient;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.Ports;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.demo.DemoSetup;
import io.bourse.deploy.demo.TwoOperators;
import io.bourse.deploy.demo.scenes.Customer;
import io.bourse.deploy.demo.scenes.LocalChain;
import io.bourse.deploy.demo.scenes.TemporaryExchange;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.wallet.NetworkAgent;
import io.bourse.wallet.WalletFolder;
import io.bourse.wallet.store.Sql;
import org.agrona.CloseHelper;
import org.apache.commons.codec.digest.DigestUtils;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Two wallets follow the same local chain, one with few addresses and one with many. Then the second pays withdrawals. */
@Command(name = "wallet", mixinStandardHelpOptions = true,
    description = "Measure a wallet's time for a block by its addresses, and pay many withdrawals.")
final class WalletCommand implements Callable<Integer> {
    private static final int FEW = 1_000;
    private static final int TRANSFERS = 100;
    private static final int DEPOSITS = 10;
    private static final int WARM_UP_BLOCKS = 20;
    private static final long BUSY_PAUSE_MS = 100;
    /** Above the numbers that the wallet has given to the exchange. */
    private static final int FIRST_NUMBER = 1_000;
    private static final String OUTSIDE = "0x00000000000000000000000000000000000a11ce";
    private static final String CHAINS = """
        {"%s": {"kind": "evm", "url": "%s", "chain": "31337", "first_block": 1, "confirmations": 3, "max_fee_rate": "0.000001",
          "traces": %5$s, "assets": {"%1$sE": {%4$s}, "%1$sG": {"contract": "%3$s", %4$s}}}}""";

    @Option(names = "--anvil", defaultValue = "anvil", paramLabel = "PROGRAM", description = "Default: ${DEFAULT-VALUE}.")
    private String anvil;

    @Option(names = "--addresses", defaultValue = "100000", description = "Of the second wallet. Default: ${DEFAULT-VALUE}.")
    private int addresses;

    @Option(names = "--blocks", defaultValue = "41", description = "The median is reported. Default: ${DEFAULT-VALUE}.")
    private int blocks;

    @Option(names = "--withdrawals", defaultValue = "1000", description = "Default: ${DEFAULT-VALUE}.")
    private int withdrawals;

    @Option(names = "--no-traces", description = "Leave out the traces of blocks, which take the node most of the time.")
    private boolean isUntraced;

    private final Progress progress = new Progress(System.out);
    private final Random random = new Random(1);
    private DataFolder folder;
    private TemporaryExchange exchange;
    private LocalChain chain;
    private String token;
    private Customer alice;

    @Override
    public Integer call() throws IOException {
        if (addresses < 1 || blocks < 1 || withdrawals < 1 || withdrawals > Row.Target.PER_USER_MAX) {
            throw new BenchException("counts must be 1 or more, and --withdrawals at most " + Row.Target.PER_USER_MAX);
        }
        folder = DataFolder.at(Files.createTempDirectory("bourse-wallet-"));
        final int port = Ports.freeTcpPort(0);
        exchange = new TemporaryExchange(folder, port, Ports.binaryPort(0, port), Ports.clusterPortBase(0, 1), progress);
        try {
            chain = new LocalChain(anvil, Ports.freeTcpPort(0), folder.log().resolve("anvil.log"));
            token = chain.createToken(chain.account(0));
            chain.node().call("evm_setAutomine", false);
            exchange.start();
            alice = Customer.signUp(exchange.url(), "alice");
            try (NetworkAgent few = wallet("A", FEW); NetworkAgent many = wallet("B", addresses)) {
                followBlocks(few, many);
                pay(many);
            }
            progress.say("heap of exchange and wallets: %d MiB in use, of at most %d".formatted(
                Bench.usedHeapBytes() >> 20,
                Runtime.getRuntime().maxMemory() >> 20));
            return 0;
        } catch (final StartupException failure) {
            throw new BenchException(failure.getMessage());
        } finally {
            CloseHelper.closeAll(chain, exchange, () -> DataFolder.deleteTree(folder.root()));
        }
    }

    /** Its addresses go straight into its records, all for one user. They have no keys, so nothing is swept. */
    private NetworkAgent wallet(final String network, final int count) throws IOException {
        final TwoOperators operators = exchange.operators();
        Stream.of("E", "G").forEach(kind -> operators.listWithoutApprovals(network + kind, 8));
        final Path path = folder.root().resolve(network);
        final WalletFolder wallet = new WalletFolder(path, new Secrets(folder.secrets()).walletPassphraseFile());
        wallet.createKeys();
        Files.writeString(path.resolve(WalletFolder.CHAINS), CHAINS.formatted(network, chain.url(), token, """
            "decimals": 18, "min_deposit": "0.01", "min_withdrawal": "0.1", "withdrawal_fee": "0", "per_day": "10000",
            "min_sweep": "1000000\"""", !isUntraced));
        final RestClient custodian = exchange.client(DemoSetup.CUSTODIAN);
        try (NetworkAgent first = new NetworkAgent(wallet, network, wallet.chains().get(network), custodian)) {
            round(first);
        }
        try (Sql records = new Sql(path.resolve(network + ".sqlite"))) {
            records.atomically(() -> IntStream.range(0, count).forEach(i ->
                records.run("insert into addresses values (?, ?, ?)", FIRST_NUMBER + i, address(network, i),
                    alice.key().userId())));
        }
        return new NetworkAgent(wallet, network, wallet.chains().get(network), custodian);
    }

    private void followBlocks(final NetworkAgent few, final NetworkAgent many) {
        progress.step("blocks of " + TRANSFERS + " transfers, with " + DEPOSITS + " deposits for each wallet");
        final long[][] timesNs = new long[2][blocks];
        final String owner = chain.account(0);
        for (int block = -WARM_UP_BLOCKS; block < blocks; block++) {
            for (int i = 0; i < TRANSFERS; i++) {
                chain.send(owner, i % 2 == 0 ? token : null, i < DEPOSITS ? address("A", random.nextInt(FEW))
                    : i < 2 * DEPOSITS ? address("B", random.nextInt(addresses)) : address("other", random.nextInt()), "0.01");
            }
            chain.mine(1);
            // The second one may find the block in a cache of the node, so they take turns.
            for (final int which : new int[] {block & 1, 1 - (block & 1)}) {
                timesNs[which][Math.max(0, block)] = round(which == 0 ? few : many);
            }
        }
        final double[] mediansMs = Stream.of(timesNs).mapToDouble(all -> LongStream.of(all).sorted().toArray()[blocks / 2] / 1e6)
            .toArray();
        progress.say(String.format(Locale.ROOT, "a block: %.0f ms with %,d addresses, %.0f ms with %,d: ratio %.2f",
            mediansMs[0], FEW, mediansMs[1], addresses, mediansMs[1] / mediansMs[0]));
    }

    private void pay(final NetworkAgent wallet) throws IOException {
        final RestClient operator = exchange.client(DemoSetup.OPERATOR);
        final String hot = operator.get("/api/v1/admin/networks/B/addresses").ok().json().at("/0/address").asString();
        chain.send(chain.account(1), null, hot, Integer.toString(withdrawals + 1));
        chain.mine(3);
        operator.post("/api/v1/admin/users/" + alice.key().userId() + "/deposit",
            Map.of("asset", "BE", "quantity", Integer.toString(withdrawals), "reference", "bench")).ok();
        final String addressId = alice.save("BE", OUTSIDE);
        progress.step(withdrawals + " withdrawals of 1 ether");
        for (int asked = 0; asked < withdrawals;) {
            final RestClient.Response response = alice.withdraw("BE", addressId, "1");
            if (response.isBusy()) {
                Processes.pause(BUSY_PAUSE_MS);
            } else {
                response.ok();
                asked++;
            }
        }
        int count = 0;
        for (; !operator.get("/api/v1/admin/networks/B/withdrawals").ok().json().get("withdrawals").isEmpty(); count++) {
            if (count > withdrawals + WARM_UP_BLOCKS) {
                throw new BenchException("the withdrawals are not paid after " + count + " blocks");
            }
            round(wallet);
            chain.mine(1);
        }
        final long nonces = Long.decode(chain.node().call("eth_getTransactionCount", hot, "latest").asString());
        final BigDecimal paid = chain.balance(null, OUTSIDE).stripTrailingZeros();
        progress.step(paid.toPlainString() + " ether were paid in " + count + " blocks, with the nonces 0 to " + (nonces - 1));
        if (nonces != withdrawals || paid.compareTo(BigDecimal.valueOf(withdrawals)) != 0) {
            throw new BenchException("that is not one payment and one nonce for each withdrawal");
        }
    }

    /** Returns its duration. */
    private static long round(final NetworkAgent wallet) {
        final long beginNs = System.nanoTime();
        final List<String> problems = wallet.round().problems();
        if (!problems.isEmpty()) {
            throw new BenchException("the wallet has problems: " + problems);
        }
        return System.nanoTime() - beginNs;
    }

    private static String address(final String group, final int number) {
        return "0x" + DigestUtils.sha1Hex(group + number);
    }
}
