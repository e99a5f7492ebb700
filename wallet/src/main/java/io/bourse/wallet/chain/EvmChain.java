package io.bourse.wallet.chain;

import io.bourse.wallet.store.Batch;
import io.bourse.wallet.store.Block;
import io.bourse.wallet.store.Holdings;
import io.bourse.wallet.store.Payment;
import io.bourse.wallet.store.Records;
import io.bourse.wallet.store.Sql;
import io.bourse.wallet.store.Transfer;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import static io.bourse.wallet.chain.EvmBlocks.amount;
import static io.bourse.wallet.chain.EvmBlocks.hex;
import static io.bourse.wallet.chain.EvmBlocks.number;

/** Ethereum and chains like it, with ERC-20 tokens. The wallet has the keys; a slot is an address with a nonce. */
public final class EvmChain implements Chain {
    /** The chain ids of development nodes, whose block "finalized" is only an imitation. */
    private static final List<String> LOCAL_CHAINS = List.of("1337", "31337");
    /** The mark that a node has named a finalized block of this chain. */
    private static final String FINALIZES = "finalizes";

    private final ChainSettings settings;
    private final Holdings holdings;
    private final JsonRpc node;
    private final EvmKeys keys;
    private final EvmBlocks blocks;
    private final EvmPayments payments;
    private final Sql sql;

    /** @param words those of BIP 39, from which all keys follow */
    public EvmChain(final ChainSettings settings, final Records records, final String words) {
        this.settings = settings;
        holdings = records.holdings();
        sql = records.sql();
        node = new JsonRpc(settings.url(), settings.cookieFile());
        keys = new EvmKeys(words, Integer.parseInt(settings.chain()));
        final EvmFees fees = new EvmFees(node, settings, holdings);
        blocks = new EvmBlocks(node, settings, holdings, fees);
        payments = new EvmPayments(node, settings, records, keys, fees);
    }

    @Override
    public long height() {
        final String chainId = amount(node.require("eth_chainId")).toString();
        if (!chainId.equals(settings.chain())) {
            throw new Problem("the node is on chain " + chainId + ", not on " + settings.chain());
        }
        if (node.require("eth_syncing").isObject()) {
            throw new Problem("the node is behind: it is catching up");
        }
        final JsonNode newest = node.require("eth_getBlockByNumber", "latest", false);
        settings.requireRecent(number(newest.get("timestamp")).longValueExact());
        return number(newest.get("number")).longValueExact();
    }

    /** Without a setting, a chain counts as one without finality until a node has named a finalized block. */
    @Override
    public long finalizedHeight() {
        if (!Objects.requireNonNullElse(settings.finalized(), !LOCAL_CHAINS.contains(settings.chain()))) {
            return Long.MAX_VALUE;
        }
        final Optional<JsonNode> block = finalizedBlock();
        final boolean isKnownToFinalize = sql.mark(FINALIZES) != null;
        if (block.isPresent()) {
            if (!isKnownToFinalize) {
                sql.setMark(FINALIZES, 1);
            }
            return amount(block.get().path("number")).longValueExact();
        }
        if (isKnownToFinalize || settings.finalized() != null) {
            throw new Problem("the node names no finalized block: repair it, or set \"finalized\" to false");
        }
        return Long.MAX_VALUE;
    }

    private Optional<JsonNode> finalizedBlock() {
        try {
            return Optional.of(node.call("eth_getBlockByNumber", "finalized", false)).filter(JsonNode::isObject);
        } catch (final Problem.Refused refused) {
            if (refused.isThrottled()) {
                throw refused;
            }
            return Optional.empty();
        }
    }

    @Override
    public void proveSigning() {
        if (!owns(Transfer.HOT, holdings.address(Transfer.HOT))) {
            throw new Problem("keys.json does not have the key of the hot address: restore it from the right recovery phrase");
        }
    }

    /** One block that cannot be traced is no reason to stay closed. */
    @Override
    public void proveTracing(final long height) {
        try {
            trace(height);
        } catch (final Problem.Untraced first) {
            try {
                trace(height - 1);
            } catch (final Problem.Untraced second) {
                throw new Problem("the node does not trace blocks, so ether that contracts send would be missed: " +
                    first.getMessage());
            }
        }
    }

    private void trace(final long height) {
        if (settings.traces() && height > 0) {
            final JsonNode block = node.require("eth_getBlockByNumber", hex(height), false);
            blocks.traces(block.get("hash").asString(), block.get("transactions").size());
        }
    }

    @Override
    public void check(final String asset) {
        final ChainSettings.Coin coin = settings.assets().get(asset);
        if (coin.contract() == null) {
            return;
        }
        final JsonNode decimals = node.require("eth_call", Map.of("to", coin.contract(), "data", Erc20.DECIMALS), "latest");
        if (decimals.asString().equals("0x") || !number(decimals).equals(BigInteger.valueOf(coin.decimals()))) {
            throw new Problem.Refused("", "its contract is no token with " + coin.decimals() + " decimals");
        }
    }

    @Override
    public void watch(final String asset) {
        blocks.watch(asset);
    }

    @Override
    public String hash(final long height) {
        return node.require("eth_getBlockByNumber", hex(height), false).get("hash").asString();
    }

    @Override
    public Block block(final long height, final boolean isTraced) {
        return blocks.read(height, isTraced && settings.traces());
    }

    /** What a transaction moves is known only when it is executed. */
    @Override
    public List<Transfer> unconfirmed() {
        return List.of();
    }

    @Override
    public String newAddress(final long number) {
        return keys.of(number).getAddress();
    }

    @Override
    public boolean owns(final long number, final String address) {
        return newAddress(number).equalsIgnoreCase(address);
    }

    @Override
    public Optional<String> spelling(final String address) {
        return Optional.of(address.toLowerCase(Locale.ROOT)).filter(EvmKeys::isAddress);
    }

    @Override
    public BigDecimal balance(final List<Long> numbers, final String asset, final long height) {
        final ChainSettings.Coin coin = settings.assets().get(asset);
        BigInteger units = BigInteger.ZERO;
        for (final long number : numbers) {
            final String address = holdings.address(number);
            units = units.add(amount(coin.contract() == null ? node.require("eth_getBalance", address, hex(height))
                : node.require("eth_call", Map.of("to", coin.contract(), "data", Erc20.balanceOf(address)), hex(height))));
        }
        return new BigDecimal(units, coin.decimals());
    }

    @Override
    public boolean isAtTip() {
        return hash(holdings.tip()).equals(holdings.hash(holdings.tip()));
    }

    @Override
    public BigDecimal spendable(final String asset) {
        return payments.free(Transfer.HOT, asset, null);
    }

    @Override
    public int batchSizeMax() {
        return 1;
    }

    @Override
    public Signing sign(final List<Payment.Order> orders) {
        return payments.sign(orders.getFirst());
    }

    @Override
    public Signing replace(final Batch batch, final List<Payment.Order> orders, final boolean isRaise) {
        return payments.replace(batch, orders, isRaise);
    }

    @Override
    public void broadcast(final String bytes) {
        payments.broadcast(bytes);
    }

    @Override
    public boolean waitsFor(final Batch later, final Batch earlier) {
        return later.sender() == earlier.sender() && EvmPayments.nonce(later) > EvmPayments.nonce(earlier);
    }

    @Override
    public List<Payment.Order> upkeep(final List<String> assets, final boolean isUrgent) {
        return payments.upkeep(assets);
    }
}
