package io.bourse.wallet.chain;

import io.bourse.wallet.store.Block;
import io.bourse.wallet.store.Holdings;
import io.bourse.wallet.store.Transfer;
import org.web3j.crypto.Hash;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the wallet's transfers in the blocks of an EVM chain. Call data never counts, only what was executed. */
final class EvmBlocks {
    private static final String TRANSFER = Hash.sha3String("Transfer(address,address,uint256)");
    private static final int WORD_LENGTH = 66;
    private static final int ADDRESS_DIGITS = 40;
    private static final int TOPICS = 3;

    private final JsonRpc node;
    private final ChainSettings settings;
    private final Holdings holdings;
    private final EvmFees fees;
    private final Map<String, String> assetByContract = new TreeMap<>();

    EvmBlocks(final JsonRpc node, final ChainSettings settings, final Holdings holdings, final EvmFees fees) {
        this.node = node;
        this.settings = settings;
        this.holdings = holdings;
        this.fees = fees;
    }

    /** From now on, the transfers of this asset count. */
    void watch(final String asset) {
        Optional.ofNullable(settings.assets().get(asset).contract())
            .ifPresent(contract -> assetByContract.put(contract.toLowerCase(Locale.ROOT), asset));
    }

    static BigInteger number(final JsonNode hex) {
        return hex.asString("").length() <= 2 ? BigInteger.ZERO : new BigInteger(hex.asString().substring(2), 16);
    }

    /** For a number that decides about money, where an empty response must not count as zero. */
    static BigInteger amount(final JsonNode hex) {
        if (hex.asString("").length() <= 2) {
            throw new Problem.Refused("", "the node has responded with an empty value");
        }
        return number(hex);
    }

    static String hex(final long number) {
        return "0x" + Long.toHexString(number);
    }

    static String slot(final String address, final long nonce) {
        return address.toLowerCase(Locale.ROOT) + ":" + nonce;
    }

    Block read(final long height, final boolean isTraced) {
        final JsonNode whole = node.require("eth_getBlockByNumber", hex(height), true);
        final Block block = new Block(whole.get("hash").asString(), whole.get("parentHash").asString());
        final JsonNode transactions = whole.get("transactions");
        if (transactions.isEmpty() && number(whole.path("gasUsed")).signum() > 0) {
            throw new Problem("the node has left out the transactions of block " + height);
        }
        if (transactions.isEmpty()) {
            return block;
        }
        final Predicate<String> hasLogs = logged(block.hash());
        final JsonNode traces = isTraced ? traces(block.hash(), transactions.size()) : JsonNodeFactory.instance.arrayNode();
        Function<String, JsonNode> receipts = null;
        for (int i = 0; i < transactions.size(); i++) {
            final JsonNode transaction = transactions.get(i);
            final String id = transaction.get("hash").asString();
            final List<Transfer> moved = new ArrayList<>();
            addEther(moved, id, transaction);
            traces.path(i).path("result").path("calls").forEach(call -> addCall(moved, id, call));
            final long sender = holdings.number(transaction.get("from").asString());
            // The receipt of a deposit that returns after a reorganisation does not depend on the node's index of logs.
            if (!moved.isEmpty() || sender != Transfer.OUTSIDE || hasLogs.test(id) || holdings.hasDeposited(id)) {
                receipts = receipts == null ? receipts(block.hash()) : receipts;
                addExecuted(block, transaction, receipts.apply(id), sender, moved);
            }
        }
        return block;
    }

    /**
     * The receipts of a block, by transaction. A node finds a single receipt through its index of transactions, which geth keeps
     * only for about a year, so that serves only for a node that refuses the receipts of a block.
     */
    private Function<String, JsonNode> receipts(final String blockHash) {
        try {
            final JsonNode all = node.require("eth_getBlockReceipts", blockHash);
            return id -> all.valueStream().filter(receipt -> receipt.path("transactionHash").asString("").equals(id)).findFirst()
                .orElseThrow(() -> new Problem("the node has left out receipts of the block " + blockHash));
        } catch (final Problem.Refused refused) {
            if (refused.isThrottled()) {
                throw refused;
            }
            return id -> Optional.of(node.call("eth_getTransactionReceipt", id)).filter(JsonNode::isObject)
                .orElseThrow(() -> new Problem("the node has no receipt of " + id + ", and " + refused.getMessage()));
        }
    }

    private void addExecuted(
        final Block block, final JsonNode transaction, final JsonNode receipt, final long sender, final List<Transfer> moved) {
        final String id = transaction.get("hash").asString();
        if (!receipt.get("blockHash").asString().equals(block.hash())) {
            throw new Problem("the node has replaced the block " + block.hash() + " while it was read");
        }
        if (amount(receipt.path("status")).signum() != 0) {
            receipt.get("logs").forEach(log -> addLog(moved, id, log));
            block.transfers().addAll(moved);
        }
        if (sender != Transfer.OUTSIDE) {
            block.transfers().add(Transfer.fee(id, settings.ownCoin(), sender, fees.paid(receipt)));
            block.spends().put(slot(transaction.get("from").asString(), number(transaction.get("nonce")).longValueExact()), id);
        }
    }

    /** Which transactions may move tokens of the wallet. If one block has more logs than the node gives, all may. */
    private Predicate<String> logged(final String blockHash) {
        final List<Transfer> moved = new ArrayList<>();
        try {
            if (!assetByContract.isEmpty()) {
                node.require("eth_getLogs",
                    Map.of("blockHash", blockHash, "address", assetByContract.keySet(), "topics", List.of(TRANSFER)))
                    .forEach(log -> addLog(moved, log.get("transactionHash").asString(), log));
            }
        } catch (final Problem.Refused tooMany) {
            return id -> true;
        }
        return moved.stream().map(Transfer::transactionId).collect(Collectors.toSet())::contains;
    }

    /** @throws Problem.Untraced unless the node traces all transactions of the block */
    JsonNode traces(final String blockHash, final int count) {
        final JsonNode traces;
        try {
            traces = node.require("debug_traceBlockByHash", blockHash, Map.of("tracer", "callTracer"));
        } catch (final Problem failure) {
            throw new Problem.Untraced(failure);
        }
        if (traces.size() != count || !traces.valueStream().allMatch(trace -> trace.hasNonNull("result"))) {
            throw new Problem.Untraced(new Problem("the node has not traced all its transactions"));
        }
        return traces;
    }

    /** A call that is reverted takes back all calls in it. The value of a DELEGATECALL or CALLCODE stays where it is. */
    private void addCall(final List<Transfer> moved, final String id, final JsonNode call) {
        if (!call.hasNonNull("error")) {
            if (call.path("type").asString().matches("CALL|SELFDESTRUCT")) {
                addEther(moved, id, call);
            }
            call.path("calls").forEach(inner -> addCall(moved, id, inner));
        }
    }

    private void addEther(final List<Transfer> moved, final String id, final JsonNode call) {
        final BigInteger value = number(call.path("value"));
        if (value.signum() > 0) {
            add(moved, id, settings.ownCoin(), call.path("from").asString(), call.path("to").asString(""), value);
        }
    }

    /** The Transfer of ERC-721 has the same signature and a fourth topic. */
    private void addLog(final List<Transfer> moved, final String id, final JsonNode log) {
        final String asset = assetByContract.get(log.get("address").asString().toLowerCase(Locale.ROOT));
        final JsonNode topics = log.get("topics");
        if (asset != null && topics.size() == TOPICS && topics.get(0).asString().equals(TRANSFER) &&
            log.get("data").asString().length() == WORD_LENGTH) {
            add(moved, id, asset, address(topics.get(1)), address(topics.get(2)), number(log.get("data")));
        }
    }

    /** Anybody can make a token log a transfer of nothing from any address, so that is no payment of the wallet. */
    private void add(
        final List<Transfer> moved, final String id, final String asset, final String from, final String to,
        final BigInteger units) {
        final long sender = holdings.number(from);
        final long receiver = holdings.number(to);
        if (receiver != Transfer.OUTSIDE || sender != Transfer.OUTSIDE && units.signum() > 0) {
            final long before = moved.stream().filter(each -> each.receiver() == receiver && each.asset().equals(asset)).count();
            moved.add(new Transfer(id, receiver + "." + before, asset, sender, receiver, to, coins(asset, units)));
        }
    }

    private BigDecimal coins(final String asset, final BigInteger units) {
        return new BigDecimal(units, settings.assets().get(asset).decimals());
    }

    private static String address(final JsonNode topic) {
        return "0x" + topic.asString().substring(WORD_LENGTH - ADDRESS_DIGITS);
    }
}
