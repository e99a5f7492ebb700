package io.bourse.system;

import io.bourse.simulator.chain.BitcoinNode;
import io.bourse.simulator.chain.EvmNode;
import io.bourse.simulator.chain.LitecoinAddresses;
import io.bourse.simulator.chain.Node;
import io.bourse.wallet.chain.BitcoinChain;
import io.bourse.wallet.chain.Chain;
import io.bourse.wallet.chain.ChainSettings;
import io.bourse.wallet.chain.EvmChain;
import io.bourse.wallet.chain.Problem;
import io.bourse.wallet.chain.Signing;
import io.bourse.wallet.store.Batch;
import io.bourse.wallet.store.Block;
import io.bourse.wallet.store.Payment;
import io.bourse.wallet.store.Records;
import io.bourse.wallet.store.Sql;
import io.bourse.wallet.store.Transfer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The wallet's own reader and signer observe the same on the simulator's chains as on anvil and litecoind. */
@Tag("wallet")
final class ChainContractTest {
    private static final String PASSPHRASE = "the passphrase of a test";
    private static final String BLOCKED = "0x000000000000000000000000000000000000b10c";
    private static final String ID = "12".repeat(32);

    @TempDir
    private Path folder;

    /**
     * What the outside can do on a chain.
     *
     * @param pay     sends five of each asset to an address, in every way that the chain has
     * @param replace takes back so many blocks, forgets their transactions, and mines one more
     */
    private record Outside(Consumer<String> pay, Runnable mine, IntConsumer replace) {
        static Outside of(final Node<?, ?> node, final Consumer<String> pay) {
            return new Outside(pay, node::mine, depth -> node.reorganise(depth, id -> false));
        }
    }

    @Test
    void shouldBehaveLikeAnvil() throws IOException {
        WalletSystemTest.assumeOnPath("npm");
        final EvmNode node = new EvmNode(() -> Instant.now().getEpochSecond(), EvmNode.Rollup.NONE);
        node.block(BLOCKED);
        node.mine();
        final List<String> recipients = List.of(Anvil.newAddress(), BLOCKED, "0x12");
        final BigDecimal five = BigDecimal.valueOf(5);
        try (Anvil anvil = new Anvil(folder.resolve("anvil.log")); ServedNode served = new ServedNode(node)) {
            final Outside real = new Outside(address -> {
                anvil.send(null, address, "5");
                anvil.send(anvil.oddToken, address, "5");
                anvil.invoke(anvil.payer, 5, "forward(address)", address);
            }, anvil::mine, depth -> {
                anvil.rollBack(depth);
                anvil.chain.mine(depth + 1);
            });
            final Outside simulated = Outside.of(node, address -> {
                node.pay(EvmNode.ETHER, address, five);
                node.pay(EvmNode.TOKEN, address, five);
                node.payByContract(address, five, 1);
            });
            assertSame(observe("real", evm(anvil.chain.url(), anvil.oddToken), real, EvmNode.TOKEN, recipients),
                observe("simulated", evm(served.url(), EvmNode.TOKEN_CONTRACT), simulated, EvmNode.TOKEN, recipients));
        }
    }

    @Test
    void shouldBehaveLikeLitecoind() throws IOException {
        WalletSystemTest.assumeOnPath("litecoind");
        final BitcoinNode node = new BitcoinNode(() -> Instant.now().getEpochSecond(), PASSPHRASE);
        node.mine();
        final List<String> recipients = List.of(LitecoinAddresses.olderScriptHash(ID), LitecoinAddresses.legacy(ID),
            LitecoinAddresses.witness(ID), LitecoinAddresses.badlyPadded(ID));
        try (Litecoind litecoind = new Litecoind(folder.resolve("node"), PASSPHRASE); ServedNode served = new ServedNode(node)) {
            final Outside real = new Outside(address -> {
                litecoind.outside.call("sendtoaddress", address, "5");
                litecoind.outside.call("syncwithvalidationinterfacequeue");
            }, () -> litecoind.mine(1), depth -> {
                final long first = litecoind.outside.call("getblockcount").asLong() - depth + 1;
                litecoind.outside.call("invalidateblock", litecoind.outside.call("getblockhash", first).asString());
                for (int i = 0; i <= depth; i++) {
                    litecoind.outside.call("generateblock", litecoind.outside.call("getnewaddress").asString(), List.of());
                }
            });
            final Outside simulated = Outside.of(node, address -> node.pay(BitcoinNode.COIN, address, BigDecimal.valueOf(5)));
            assertSame(observe("real", bitcoin(litecoind.walletUrl, litecoind.cookie), real, BitcoinNode.COIN, recipients),
                observe("simulated", bitcoin(served.url(), null), simulated, BitcoinNode.COIN, recipients));
        }
    }

    private static void assertSame(final List<String> real, final List<String> simulated) {
        assertIterableEquals(real, simulated, () -> real + "\n" + simulated);
        assertTrue(real.contains("the replacement is mined: true"), real::toString);
    }

    /** Fees differ between the chains, so they are left out. The first recipient is paid, and the last one is invalid. */
    private List<String> observe(
        final String name, final ChainSettings settings, final Outside outside, final String asset,
        final List<String> recipients) {
        final List<String> seen = new ArrayList<>();
        final BiConsumer<String, Supplier<Object>> note = (what, action) -> {
            try {
                seen.add(what + ": " + action.get());
            } catch (final Problem.Refused refused) {
                seen.add(what + ": refused");
            }
        };
        try (Records records = new Records(new Sql(folder.resolve(name + ".sqlite")), 1)) {
            final Chain chain = settings.isEvm() ? new EvmChain(settings, records, "abandon ".repeat(23) + "art")
                : new BitcoinChain(settings, records.holdings(), PASSPHRASE);
            final Supplier<Object> mine = () -> {
                outside.mine.run();
                final Block block = chain.block(chain.height(), true);
                records.holdings().add(block);
                return block.transfers().stream().filter(it -> it.sender() == Transfer.OUTSIDE ||
                    it.receiver() == Transfer.OUTSIDE)
                    .map(it -> it.asset() + " " + it.quantity().intValue() + " to " +
                        (it.receiver() == Transfer.OUTSIDE ? it.address() : it.receiver())).sorted().toList();
            };
            open(chain, records, settings);
            recipients.forEach(address -> note.accept("spelling", () -> chain.spelling(address)));
            outside.pay.accept(records.holdings().address(Transfer.HOT));
            outside.pay.accept(records.holdings().address(1));
            note.accept("unconfirmed", () -> chain.unconfirmed().size());
            note.accept("deposits", mine);
            note.accept("balance", () -> chain.balance(List.of(0L, 1L), asset, chain.height()).intValue());
            final List<Payment.Order> orders =
                recipients.stream().map(address -> new Payment.Order(Transfer.HOT, asset, address, BigDecimal.TWO)).toList();
            note.accept("second recipient", () -> chain.sign(List.of(orders.get(1))).getClass());
            pay(chain, records, orders.getFirst(), note, mine);
            outside.replace.accept(1);
            note.accept("is at the tip after a reorganisation", chain::isAtTip);
            note.accept("block beyond the tip", () -> chain.balance(List.of(0L, 1L), asset, chain.height() + 1).signum());
        }
        return seen;
    }

    private static void open(final Chain chain, final Records records, final ChainSettings settings) {
        records.sql().setMark("start", chain.height() + 1);
        for (long number = 0; number < 12; number++) {
            records.sql().run("insert into addresses values (?, ?, null)", number, chain.newAddress(number));
        }
        settings.assets().keySet().forEach(chain::check);
        settings.assets().keySet().forEach(chain::watch);
        chain.proveSigning();
        chain.proveTracing(chain.height());
    }

    /** A node must take each version twice, keep the dearer one, and refuse the cheaper one until a block has the other. */
    private static void pay(
        final Chain chain, final Records records, final Payment.Order order, final BiConsumer<String, Supplier<Object>> note,
        final Supplier<Object> mine) {
        final Signing.Signed first = (Signing.Signed) chain.sign(List.of(order));
        final String slot = first.slots().getFirst();
        records.payments().add("1", BigDecimal.ZERO, order, slot, 0,
            new Payment.Version(first.transactionId(), first.bytes(), first.fee(), false, 0));
        final Batch batch = records.payments().batch(slot);
        final Signing.Signed second = (Signing.Signed) chain.replace(batch, List.of(order), true);
        final Runnable sendAll =
            () -> List.of(first, first, second, second, first).forEach(each -> note.accept("broadcast", () -> {
            chain.broadcast(each.bytes());
            return "taken";
        }));
        sendAll.run();
        note.accept("next payment has another slot", () -> !((Signing.Signed) chain.sign(List.of(order))).slots().contains(slot));
        note.accept("payment", mine);
        note.accept("the replacement is mined", () -> records.holdings().spend(slot).transactionId()
            .equals(second.transactionId()));
        note.accept("records agree", () -> chain.balance(List.of(0L, 1L), order.asset(), chain.height())
            .compareTo(records.holdings().total(order.asset())));
        sendAll.run();
    }

    private static ChainSettings evm(final URI url, final String token) {
        return new ChainSettings("evm", url, null, Long.toString(EvmNode.CHAIN_ID), null, 1L, 1, new BigDecimal("0.000001"), null,
            null,
            null, null, null, null, null, null, null, Map.of(EvmNode.ETHER, coin(null, 18), EvmNode.TOKEN, coin(token, 18)),
            null, null, true);
    }

    private static ChainSettings bitcoin(final URI url, final Path cookie) {
        return new ChainSettings("bitcoin", url, cookie, "regtest", LitecoinAddresses.FORMAT, 1L, 1, new BigDecimal("0.00001"),
            null, null, null, new BigDecimal("0.0000546"), null, null, null, null, null, Map.of(BitcoinNode.COIN, coin(null, 8)),
            null, null, true);
    }

    private static ChainSettings.Coin coin(final String contract, final int decimals) {
        return new ChainSettings.Coin(contract, decimals, BigDecimal.ONE, BigDecimal.ONE, BigDecimal.ZERO, BigDecimal.TEN, null,
            null, null, null);
    }
}
