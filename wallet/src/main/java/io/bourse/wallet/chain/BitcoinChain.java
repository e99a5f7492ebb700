package io.bourse.wallet.chain;

import com.fasterxml.jackson.databind.JsonNode;
import io.bourse.wallet.store.Block;
import io.bourse.wallet.store.Holdings;
import io.bourse.wallet.store.Payment;
import io.bourse.wallet.store.Transfer;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Bitcoin Core and its forks. The node's encrypted wallet has the keys and only signs; a slot is a coin. */
public final class BitcoinChain implements Chain {
    private static final int INPUTS_MAX = 100;
    /** Sizes in virtual bytes: a transaction with two outputs of the longest kind, and an input of P2WPKH. */
    private static final int BASE_SIZE = 97;
    private static final int INPUT_SIZE = 68;
    /** Allows replacements (BIP 125). */
    private static final long SEQUENCE = 0xFFFF_FFFDL;
    private static final int TARGET_BLOCKS = 3;
    private static final int UNLOCK_SECONDS = 10;
    private static final int SCALE = 8;
    private static final String KEYPOOL_EMPTY = "-12";
    private static final Pattern KNOWN = Pattern.compile("(?i)already|mempool-conflict|rejecting replacement|missingorspent");

    private final ChainSettings settings;
    private final Holdings holdings;
    private final JsonRpc node;
    private final String passphrase;
    private final String asset;

    /** @param passphrase that of the node's wallet */
    public BitcoinChain(final ChainSettings settings, final Holdings holdings, final String passphrase) {
        this.settings = settings;
        this.holdings = holdings;
        this.passphrase = passphrase;
        node = new JsonRpc(settings.url(), settings.cookieFile());
        asset = settings.ownCoin();
    }

    @Override
    public long height() {
        final JsonNode state = node.require("getblockchaininfo");
        if (!state.get("chain").asText().equals(settings.chain())) {
            throw new Problem("the node is on chain " + state.get("chain").asText() + ", not on " + settings.chain());
        }
        if (state.get("initialblockdownload").asBoolean()) {
            throw new Problem("the node is behind: it is catching up");
        }
        if (!node.require("getwalletinfo").has("unlocked_until")) {
            throw new Problem("the node's wallet is not encrypted: call encryptwallet with the passphrase of this wallet");
        }
        if (settings.coldAddress() != null &&
            !node.require("validateaddress", settings.coldAddress()).get("isvalid").asBoolean()) {
            throw new Problem("cold_address is no address of this chain, or has a typing error");
        }
        settings.requireRecent(node.require("getblockheader", state.get("bestblockhash").asText()).get("time").asLong());
        return state.get("blocks").asLong();
    }

    @Override
    public String hash(final long height) {
        return node.require("getblockhash", height).asText();
    }

    /** A block's reward cannot be spent for 100 blocks, and is not counted. */
    @Override
    public Block block(final long height) {
        final JsonNode whole = node.require("getblock", hash(height), 2);
        final Block block = new Block(whole.get("hash").asText(), whole.get("previousblockhash").asText());
        whole.get("tx").valueStream().skip(1).forEach(transaction -> add(block, transaction));
        return block;
    }

    /** The inputs of the wallet go to the hot address, which pays the outputs and the fee. */
    private void add(final Block block, final JsonNode transaction) {
        final String id = transaction.get("txid").asText();
        long sender = Transfer.OUTSIDE;
        BigDecimal fee = BigDecimal.ZERO;
        for (final JsonNode input : transaction.get("vin")) {
            final String slot = input.path("txid").asText() + ":" + input.path("vout").asText();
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
            final String address = script.path("address").asText(script.path("addresses").path(0).asText());
            final Transfer it = new Transfer(id, output.path("n").asText(), asset, sender, holdings.number(address), address,
                output.path("value").decimalValue());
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
        return node.require("listunspent", 0, 0).valueStream().map(it -> new Transfer(it.get("txid").asText(),
            it.get("vout").asText(), asset, Transfer.OUTSIDE, holdings.number(it.path("address").asText()),
            it.path("address").asText(), it.get("amount").decimalValue())).filter(Transfer::isDeposit).toList();
    }

    @Override
    public String newAddress(final long number) {
        try {
            return node.require("getnewaddress", "", "bech32").asText();
        } catch (final Problem.Refused refused) {
            if (!refused.code().equals(KEYPOOL_EMPTY)) {
                throw refused;
            }
            unlocked("keypoolrefill");
            return node.require("getnewaddress", "", "bech32").asText();
        }
    }

    @Override
    public boolean owns(final long number, final String address) {
        return node.require("getaddressinfo", address).get("ismine").asBoolean();
    }

    @Override
    public BigDecimal balance(final long number, final String symbol) {
        return holdings.coinsOf(number).stream().map(coin -> unspent(coin, false).path("value").decimalValue())
            .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    @Override
    public BigDecimal spendable(final String symbol) {
        return holdings.freeCoins(INPUTS_MAX).stream().map(Block.Coin::quantity).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    @Override
    public Signed sign(final Payment.Order order) {
        return signWith(order, List.of(), null);
    }

    @Override
    public Signed replace(final Payment payment, final boolean isCancel) {
        final Block.Coin first = holdings.coin(payment.slot());
        return first == null ? null : signWith(isCancel ? null : payment.order(),
            Stream.concat(Stream.of(first), holdings.coinsReservedWith(payment.slot()).stream()).distinct().toList(),
            payment.newest().fee());
    }

    /**
     * @param order     null to pay only the fee
     * @param feeBefore null for a first version
     */
    private Signed signWith(final Payment.Order order, final List<Block.Coin> own, final BigDecimal feeBefore) {
        final BigDecimal relayRate = node.require("getnetworkinfo").get("incrementalfee").decimalValue();
        final BigDecimal rate = node.require("estimatesmartfee", TARGET_BLOCKS).path("feerate").decimalValue()
            .max(node.require("getmempoolinfo").get("mempoolminfee").decimalValue());
        final List<Block.Coin> inputs = new ArrayList<>();
        BigDecimal left = order == null ? settings.dust().negate() : order.quantity().negate();
        for (final Block.Coin coin : Stream.concat(own.stream(), holdings.freeCoins(INPUTS_MAX).stream()).toList()) {
            // The mempool covers transactions that lost records no longer have.
            if (own.contains(coin) || !unspent(coin, true).isNull()) {
                inputs.add(coin);
                left = left.add(coin.quantity());
                final BigDecimal size = BigDecimal.valueOf(BASE_SIZE + (long) INPUT_SIZE * inputs.size());
                final BigDecimal most = settings.maxFeeRate().multiply(size);
                final BigDecimal usual = rate.multiply(size).movePointLeft(3).min(most);
                final BigDecimal fee = (feeBefore == null ? usual : usual.max((feeBefore.signum() == 0 ? usual : feeBefore)
                    .multiply(FEE_STEP).add(relayRate.multiply(size).movePointLeft(3)))).setScale(SCALE, RoundingMode.UP);
                if (left.compareTo(fee) >= 0) {
                    return feeBefore != null && fee.compareTo(most) > 0 ? null : build(order, inputs, fee);
                }
            }
        }
        return null;
    }

    /** Change that would be dust is left to the fee. */
    private Signed build(final Payment.Order order, final List<Block.Coin> inputs, final BigDecimal fee) {
        final BigDecimal change = inputs.stream().map(Block.Coin::quantity).reduce(BigDecimal.ZERO, BigDecimal::add)
            .subtract(fee).subtract(order == null ? BigDecimal.ZERO : order.quantity());
        final boolean hasChange = change.compareTo(settings.dust()) >= 0 && change.signum() > 0;
        final List<Map<String, String>> outputs = new ArrayList<>();
        if (order != null) {
            outputs.add(Map.of(order.address(), order.quantity().toPlainString()));
        }
        if (hasChange) {
            outputs.add(Map.of(holdings.address(Transfer.HOT), change.toPlainString()));
        }
        final JsonNode signed = unlocked("signrawtransactionwithwallet", node.require("createrawtransaction", inputs.stream()
            .map(coin -> Map.of("txid", transactionId(coin), "vout", position(coin), "sequence", SEQUENCE)).toList(), outputs));
        if (!signed.get("complete").asBoolean()) {
            throw new Problem("the node's wallet cannot sign: " + signed.path("errors").path(0).path("error").asText());
        }
        final String bytes = signed.get("hex").asText();
        return new Signed(node.require("decoderawtransaction", bytes).get("txid").asText(), bytes,
            hasChange ? fee : fee.add(change), inputs.stream().map(Block.Coin::slot).toList());
    }

    /** The node's own limit of the fee rate is off, because the settings have one. */
    @Override
    public void broadcast(final String bytes) {
        try {
            node.call("sendrawtransaction", bytes, 0);
        } catch (final Problem.Refused refused) {
            if (!KNOWN.matcher(refused.getMessage()).find()) {
                throw refused;
            }
        }
    }

    /** Payments use the coins of all addresses, so nothing is swept. */
    @Override
    public List<Payment.Order> chores() {
        return List.of();
    }

    private JsonNode unlocked(final String method, final Object... parameters) {
        node.call("walletpassphrase", passphrase, UNLOCK_SECONDS);
        try {
            return node.call(method, parameters);
        } finally {
            node.call("walletlock");
        }
    }

    private JsonNode unspent(final Block.Coin coin, final boolean withMempool) {
        return node.call("gettxout", transactionId(coin), position(coin), withMempool);
    }

    private static String transactionId(final Block.Coin coin) {
        return coin.slot().split(":")[0];
    }

    private static int position(final Block.Coin coin) {
        return Integer.parseInt(coin.slot().split(":")[1]);
    }
}
