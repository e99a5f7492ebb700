package io.bourse.wallet.chain;

import io.bourse.wallet.store.Batch;
import io.bourse.wallet.store.Block;
import io.bourse.wallet.store.Holdings;
import io.bourse.wallet.store.Payment;
import io.bourse.wallet.store.Transfer;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Bitcoin Core and its forks. The node's encrypted wallet has the keys and only signs; a slot is a coin. */
public final class BitcoinChain implements Chain {
    private static final int CONFIRMATIONS_MAX = 9_999_999;
    private static final int MATURITY_BLOCKS = 100;
    private static final Pattern KNOWN = Pattern.compile("(?i)already|missingorspent");

    private final ChainSettings settings;
    private final Holdings holdings;
    private final JsonRpc node;
    private final BitcoinKeys keys;
    private final BitcoinPayments payments;
    private final String asset;

    /** @param passphrase that of the node's wallet */
    public BitcoinChain(final ChainSettings settings, final Holdings holdings, final String passphrase) {
        this.settings = settings;
        this.holdings = holdings;
        node = new JsonRpc(settings.url(), settings.cookieFile());
        keys = new BitcoinKeys(node, holdings, passphrase);
        payments = new BitcoinPayments(node, settings, holdings, keys);
        asset = settings.ownCoin();
    }

    /**
     * Makes the node's wallet open with a passphrase.
     *
     * @param former one that the node already knows, and that its wallet may have instead
     * @throws Problem if the wallet has another one
     */
    public static void encryptWallet(final ChainSettings settings, final String passphrase, final Optional<String> former) {
        BitcoinKeys.encrypt(new JsonRpc(settings.url(), settings.cookieFile()), passphrase, former);
    }

    @Override
    public long height() {
        final JsonNode state = node.require("getblockchaininfo");
        if (!state.get("chain").asString().equals(settings.chain())) {
            throw new Problem("the node is on chain " + state.get("chain").asString() + ", not on " + settings.chain());
        }
        if (state.get("initialblockdownload").asBoolean()) {
            throw new Problem("the node is behind: it is catching up");
        }
        settings.requireRecent(node.require("getblockheader", state.get("bestblockhash").asString()).get("time").asLong());
        return state.get("blocks").asLong();
    }

    @Override
    public long finalizedHeight() {
        return Long.MAX_VALUE;
    }

    @Override
    public void proveSigning() {
        keys.prove();
    }

    @Override
    public void proveTracing(final long height) {
        // A block shows everything that it moves.
    }

    @Override
    public void watch(final String symbol) {
        // The chain has only its own coin.
    }

    @Override
    public void check(final String symbol) {
        if (settings.coldAddress() != null && spelling(settings.coldAddress()).isEmpty()) {
            throw new Problem.Refused("", "cold_address is no address of this chain, or has a typing error");
        }
    }

    @Override
    public String hash(final long height) {
        return node.require("getblockhash", height).asString();
    }

    /** A block's reward cannot be spent for 100 blocks, so it counts as a transfer of the block in which it matures. */
    @Override
    public Block block(final long height, final boolean isTraced) {
        final JsonNode whole = node.require("getblock", hash(height), 2);
        if (whole.get("tx").size() != whole.get("nTx").asInt()) {
            throw new Problem("the node has left out transactions of block " + height);
        }
        final Block block = new Block(whole.get("hash").asString(), whole.get("previousblockhash").asString());
        if (height - MATURITY_BLOCKS >= Math.min(holdings.start(), settings.firstBlock(asset))) {
            add(block, reward(height - MATURITY_BLOCKS));
        }
        whole.get("tx").valueStream().skip(1).forEach(transaction -> add(block, transaction));
        return block;
    }

    /** With the hash of its block, the node finds a transaction without an index. */
    private JsonNode reward(final long height) {
        final String hash = hash(height);
        return node.require("getrawtransaction", node.require("getblock", hash, 1).at("/tx/0").asString(), true, hash);
    }

    /** The inputs of the wallet go to the hot address, which pays the outputs and the fee. */
    private void add(final Block block, final JsonNode transaction) {
        final String id = transaction.get("txid").asString();
        long sender = Transfer.OUTSIDE;
        BigDecimal fee = BigDecimal.ZERO;
        for (final JsonNode input : transaction.get("vin")) {
            final String slot = input.path("txid").asString() + ":" + input.path("vout").asString();
            final Block.Coin coin = block.coins().stream().filter(each -> each.slot().equals(slot)).findFirst()
                .orElseGet(() -> holdings.coin(slot));
            if (coin != null) {
                block.spends().put(slot, id);
                block.transfers().add(new Transfer(id, "", asset, coin.number(), Transfer.HOT, "", coin.quantity()));
                sender = Transfer.HOT;
                fee = fee.add(coin.quantity());
            }
        }
        for (final JsonNode output : transaction.get("vout")) {
            // Bitcoin Core has "address" from version 22 on.
            final JsonNode script = output.path("scriptPubKey");
            final String address = script.path("address").asString(script.path("addresses").path(0).asString());
            final Transfer it = new Transfer(id, output.path("n").asString(), asset, sender, holdings.number(address), address,
                output.path("value").decimalValue(BigDecimal.ZERO));
            if (it.receiver() != Transfer.OUTSIDE) {
                block.coins().add(new Block.Coin(id + ":" + it.position(), it.receiver(), it.quantity()));
            }
            if (it.receiver() != Transfer.OUTSIDE || sender != Transfer.OUTSIDE) {
                block.transfers().add(it);
            }
            fee = fee.subtract(it.quantity());
        }
        if (sender != Transfer.OUTSIDE) {
            block.transfers().add(Transfer.fee(id, asset, sender, fee));
        }
    }

    @Override
    public List<Transfer> unconfirmed() {
        return node.require("listunspent", 0, 0).valueStream().map(it -> new Transfer(it.get("txid").asString(),
            it.get("vout").asString(), asset, Transfer.OUTSIDE, holdings.number(it.path("address").asString()),
            it.path("address").asString(), it.get("amount").decimalValue())).filter(Transfer::isDeposit).toList();
    }

    @Override
    public String newAddress(final long number) {
        return keys.newAddress();
    }

    @Override
    public boolean owns(final long number, final String address) {
        return keys.owns(number, address);
    }

    /** The node decodes the address to its script and encodes that again. Litecoin has two spellings of P2SH. */
    @Override
    public Optional<String> spelling(final String address) {
        final JsonNode result = node.require("validateaddress", address);
        return result.get("isvalid").asBoolean() ? Optional.of(result.get("address").asString()) : Optional.empty();
    }

    /** The chain confirms the coins of the records, and the node's wallet adds those that the records lack. */
    @Override
    public BigDecimal balance(final List<Long> numbers, final String symbol, final long height) {
        final Stream<BigDecimal> recorded = numbers.stream().flatMap(number -> holdings.coinsOf(number).stream())
            .map(coin -> payments.unspent(coin, false).path("value").decimalValue(BigDecimal.ZERO));
        final Stream<BigDecimal> others = node
            .require("listunspent", 1, CONFIRMATIONS_MAX, numbers.stream().map(holdings::address).toList()).valueStream()
            .filter(it -> holdings.coin(it.get("txid").asString() + ":" + it.get("vout").asString()) == null)
            .map(it -> it.get("amount").decimalValue());
        return Stream.concat(recorded, others).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    @Override
    public boolean isAtTip() {
        return node.require("getbestblockhash").asString().equals(holdings.hash(holdings.tip()));
    }

    @Override
    public BigDecimal spendable(final String symbol) {
        return payments.spendable();
    }

    @Override
    public int batchSizeMax() {
        return BitcoinPayments.OUTPUTS_MAX;
    }

    @Override
    public Signing sign(final List<Payment.Order> orders) {
        return payments.sign(orders);
    }

    @Override
    public Signing replace(final Batch batch, final List<Payment.Order> orders, final boolean isRaise) {
        return payments.replace(batch, orders, isRaise);
    }

    /** The node's own limit of the fee rate is off, because the settings have one. */
    @Override
    public void broadcast(final String bytes) {
        try {
            node.require("sendrawtransaction", bytes, 0);
        } catch (final Problem.Refused refused) {
            if (!KNOWN.matcher(refused.getMessage()).find()) {
                throw refused;
            }
        }
    }

    /** Payments spend only final coins. */
    @Override
    public boolean waitsFor(final Batch later, final Batch earlier) {
        return false;
    }

    /** Payments use the coins of all addresses, so nothing is swept. */
    @Override
    public List<Payment.Order> upkeep(final List<String> assets, final boolean isUrgent) {
        return assets.isEmpty() ? List.of() : payments.upkeep(isUrgent);
    }
}
