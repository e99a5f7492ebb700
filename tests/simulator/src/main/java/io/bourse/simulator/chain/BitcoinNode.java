package io.bourse.simulator.chain;

import org.web3j.crypto.Hash;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A chain like Litecoin's, and a node with an encrypted wallet whose keys follow from a seed. */
public final class BitcoinNode extends Node<BitcoinNode.Tx, Map<String, BitcoinNode.Output>> {
    public static final String COIN = "LTC";

    private static final int MATURITY_BLOCKS = 100;
    private static final int KEYPOOL = 10;
    private static final int REJECTED = -26;
    /** In coins per 1,000 virtual bytes. */
    private static final BigDecimal RELAY_RATE = new BigDecimal("0.00001");
    private static final BigDecimal DUST = new BigDecimal("0.0000294");

    /** The transactions that were made, by their id, which also stands for their bytes. */
    private final Map<String, Tx> made = new HashMap<>();
    /** The position of each address in the sequence of keys. */
    private final Map<String, Integer> keyIndexes = new HashMap<>();
    /** The fees of what recipients have built on a waiting transaction, by its id. */
    private final Map<String, BigDecimal> descendantFees = new HashMap<>();
    private final Set<String> rewards = new HashSet<>();
    private String passphrase;
    private BigDecimal rate = RELAY_RATE;
    private int givenKeyCount;
    private int knownKeyCount;
    private int blocksKept = Integer.MAX_VALUE;
    private boolean isUnlocked;

    record Output(String address, BigDecimal quantity) {
    }

    /** @param inputs empty if it comes from outside */
    record Tx(String id, List<String> inputs, List<Output> outputs, BigDecimal fee) implements Transaction {
        /** The fee that it needs at a rate. */
        BigDecimal feeAt(final BigDecimal perThousand) {
            return perThousand.multiply(BigDecimal.valueOf(11 + 68L * inputs.size() + 31L * outputs.size())).movePointLeft(3);
        }
    }

    public BitcoinNode(final LongSupplier timeSeconds, final String passphrase) {
        super(timeSeconds, Map.of());
        this.passphrase = passphrase;
        refill(KEYPOOL);
    }

    /** Gives the node's wallet another passphrase. */
    public void setPassphrase(final String newPassphrase) {
        passphrase = newPassphrase;
    }

    /** Replaces the node's wallet with the backup that was made before its first address. */
    public void restoreWallet() {
        givenKeyCount = 0;
        knownKeyCount = KEYPOOL;
    }

    /** Makes the node forget the blocks before its newest ones. */
    public void keepBlocks(final int count) {
        blocksKept = count;
    }

    @Override
    public String pay(final String asset, final String address, final BigDecimal quantity) {
        mempool.add(new Tx(newId(), List.of(), List.of(new Output(spelling(address), quantity)), BigDecimal.ZERO));
        return mempool.getLast().id;
    }

    /** Whether the chain is long enough for a reward to mature, also after a reorganisation. */
    public boolean hasMatureBlocks() {
        return height() > MATURITY_BLOCKS + 10;
    }

    /** Lets a reward mature in one of the next blocks. The node shows it as the first transaction of 100 blocks before. */
    public String reward(final String address, final BigDecimal quantity) {
        final String id = pay(COIN, address, quantity);
        rewards.add(id);
        return id;
    }

    /** Lets recipients spend the outputs of the waiting transactions, with a fee that a replacement has to outbid too. */
    public void pin(final BigDecimal fee) {
        mempool.forEach(it -> descendantFees.put(it.id, fee));
    }

    @Override
    public Optional<String> steal(final String hot, final BigDecimal quantity) {
        final BigDecimal fee = new BigDecimal("0.001");
        return state(height()).entrySet().stream().filter(coin -> keyIndexes.containsKey(coin.getValue().address))
            .filter(coin -> coin.getValue().quantity.compareTo(quantity.add(fee).add(fee)) > 0).findFirst().map(coin -> {
                mempool.removeIf(other -> other.inputs.contains(coin.getKey()));
                mempool.addFirst(new Tx(newId(), List.of(coin.getKey()),
                    List.of(new Output(spelling(newOutsideAddress()), quantity),
                    new Output(hot, coin.getValue().quantity.subtract(quantity).subtract(fee))), fee));
                return mempool.getFirst().id;
            });
    }

    @Override
    public BigDecimal balance(final String asset, final String address) {
        final String shown = spelling(address);
        return sum(state(height()).values().stream().filter(coin -> coin.address.equals(shown)));
    }

    @Override
    public String newOutsideAddress() {
        final String id = newId();
        return switch (id.charAt(0) % 3) {
            case 0 -> LitecoinAddresses.witness(id);
            case 1 -> LitecoinAddresses.legacy(id);
            default -> LitecoinAddresses.olderScriptHash(id);
        };
    }

    /** An address that only its padding makes invalid. */
    public String newInvalidAddress() {
        return LitecoinAddresses.badlyPadded(newId());
    }

    @Override
    public String spelling(final String address) {
        return LitecoinAddresses.spelling(address).orElse(address);
    }

    @Override
    public void setFeeFactor(final int factor) {
        rate = RELAY_RATE.multiply(BigDecimal.valueOf(factor));
    }

    @Override
    Map<String, Output> copy(final Map<String, Output> state) {
        return new LinkedHashMap<>(state);
    }

    @Override
    Optional<Tx> execute(final Map<String, Output> state, final Tx it) {
        if (!state.keySet().containsAll(it.inputs)) {
            return Optional.empty();
        }
        it.inputs.forEach(state::remove);
        IntStream.range(0, it.outputs.size()).forEach(i -> state.put(it.id + ":" + i, it.outputs.get(i)));
        return Optional.of(it);
    }

    @Override
    List<Movement> movements(final Tx it, final int height) {
        return it.outputs.stream().map(output -> new Movement(it.id, height, COIN, output.address, output.quantity)).toList();
    }

    @Override
    boolean isAttractive(final Tx it) {
        if (isReward(it)) {
            return mempool.stream().filter(this::isReward).findFirst().orElseThrow() == it;
        }
        return isFromOutside(it) || it.fee.compareTo(it.feeAt(rate)) >= 0;
    }

    @Override
    boolean isObsolete(final Map<String, Output> state, final Tx it) {
        return !state.keySet().containsAll(it.inputs);
    }

    @Override
    boolean isFromOutside(final Tx it) {
        return it.inputs.isEmpty();
    }

    @Override
    Object call(final String method, final JsonNode parameters) {
        final JsonNode first = parameters.path(0);
        final String tip = blocks.get(shownHeight()).hash();
        return switch (method) {
            case "getblockchaininfo" ->
                Map.of("chain", "regtest", "initialblockdownload", false, "blocks", shownHeight(), "bestblockhash", tip);
            case "getbestblockhash" -> tip;
            case "getblockheader" -> Map.of("time", blocks.get(heightOf(first.asString())).timeSeconds());
            case "getblockhash" -> hash(first.asInt());
            case "getblock" -> block(heightOf(first.asString()), parameters.get(1).asInt() > 1);
            case "getrawtransaction" -> shown(rewardOf(heightOf(parameters.get(2).asString())));
            case "getmempoolentry" -> mempool.stream().filter(it -> it.id.equals(first.asString())).findFirst()
                .map(it -> Map.of("fees", Map.of("descendant", feeWithDescendants(it))))
                .orElseThrow(() -> new Refusal(-5, "Transaction not in mempool"));
            case "testmempoolaccept" -> List.of(verdict(made.get(first.get(0).asString())));
            case "gettxout" -> unspent(first.asString() + ":" + parameters.get(1).asInt(), parameters.get(2).asBoolean());
            case "validateaddress" -> LitecoinAddresses.spelling(first.asString())
                .map(shown -> Map.<String, Object>of("isvalid", true, "address", shown, "scriptPubKey", shown))
                .orElse(Map.of("isvalid", false));
            case "getnetworkinfo" -> Map.of("incrementalfee", RELAY_RATE);
            case "getmempoolinfo" -> Map.of("mempoolminfee", RELAY_RATE);
            case "estimatesmartfee" -> Map.of("feerate", rate);
            case "createrawtransaction" -> create(first, parameters.get(1));
            case "decoderawtransaction" -> Map.of("txid", first.asString());
            case "sendrawtransaction" -> accept(made.get(first.asString()));
            default -> callWallet(method, parameters);
        };
    }

    private Object callWallet(final String method, final JsonNode parameters) {
        final JsonNode first = parameters.path(0);
        switch (method) {
            case "getwalletinfo" -> {
                return Map.of("unlocked_until", 0);
            }
            case "getaddressinfo" -> {
                return Map.of("ismine", isMine(first.asString()));
            }
            case "getnewaddress" -> {
                require(givenKeyCount < knownKeyCount, -12, "Error: Keypool ran out, please call keypoolrefill first");
                givenKeyCount++;
                return address(givenKeyCount - 1);
            }
            case "listunspent" -> {
                return first.asInt() == 0 ? unconfirmedCoins() : coins(parameters.get(2));
            }
            case "signrawtransactionwithwallet" -> {
                return sign(first.asString(), parameters.get(1));
            }
            case "walletpassphrase" -> {
                require(first.asString().equals(passphrase), -14, "Error: The wallet passphrase entered was incorrect.");
                isUnlocked = true;
            }
            case "walletlock" -> isUnlocked = false;
            case "keypoolrefill" -> {
                requireUnlocked();
                refill(givenKeyCount + first.asInt(KEYPOOL));
            }
            default -> throw new Refusal(-32_601, "Method not found");
        }
        return null;
    }

    private String create(final JsonNode inputs, final JsonNode outputs) {
        final List<Output> paid = new ArrayList<>();
        outputs.valueStream().flatMap(JsonNode::propertyStream).forEach(output -> {
            final String address = LitecoinAddresses.spelling(output.getKey())
                .orElseThrow(() -> new Refusal(-5, "Invalid Litecoin address: " + output.getKey()));
            require(paid.stream().noneMatch(other -> other.address.equals(address)), -8, "Invalid parameter, duplicated address");
            paid.add(new Output(address, new BigDecimal(output.getValue().asString())));
        });
        final List<String> slots =
            inputs.valueStream().map(it -> it.get("txid").asString() + ":" + it.get("vout").asInt()).toList();
        final BigDecimal spent = sum(slots.stream().flatMap(slot -> Stream.ofNullable(state(shownHeight()).get(slot))));
        final Tx it = new Tx(Hash.sha3String(slots + " " + paid).substring(2), slots, paid, spent.subtract(sum(paid.stream())));
        made.putIfAbsent(it.id, it);
        return it.id;
    }

    private Map<String, Object> sign(final String id, final JsonNode unknownCoins) {
        requireUnlocked();
        final boolean isComplete = unknownCoins.isEmpty()
            ? made.get(id).inputs.stream().map(state(shownHeight())::get).allMatch(coin -> coin != null && isMine(coin.address))
            : isMine(unknownCoins.get(0).get("scriptPubKey").asString());
        return Map.of("hex", id, "complete", isComplete, "errors", List.of(Map.of("error", "Input not found or already spent")));
    }

    private String accept(final Tx it) {
        if (!mempool.contains(it)) {
            mempool.removeAll(replacedBy(it));
            mempool.add(it);
        }
        return it.id;
    }

    private Map<String, Object> verdict(final Tx it) {
        try {
            require(!mempool.contains(it), REJECTED, "txn-already-in-mempool");
            replacedBy(it);
            return Map.of("allowed", true);
        } catch (final Refusal refusal) {
            return Map.of("allowed", false, "reject-reason", refusal.getMessage());
        }
    }

    private BigDecimal feeWithDescendants(final Tx it) {
        return it.fee.add(descendantFees.getOrDefault(it.id, BigDecimal.ZERO));
    }

    /** The rules of Bitcoin Core's mempool, with replacements by BIP 125. */
    private List<Tx> replacedBy(final Tx it) {
        require(!isObsolete(state(shownHeight()), it), -25, "bad-txns-inputs-missingorspent");
        require(it.outputs.stream().allMatch(output -> output.quantity.compareTo(DUST) >= 0), REJECTED, "dust");
        require(it.fee.compareTo(it.feeAt(RELAY_RATE)) >= 0, REJECTED, "min relay fee not met");
        final List<Tx> rivals = mempool.stream().filter(other -> other.inputs.stream().anyMatch(it.inputs::contains)).toList();
        final BigDecimal replaced = rivals.stream().map(this::feeWithDescendants).reduce(BigDecimal.ZERO, BigDecimal::add);
        require(it.fee.compareTo(replaced.add(it.feeAt(RELAY_RATE))) >= 0, REJECTED, "insufficient fee, rejecting replacement");
        return rivals;
    }

    private Map<String, Object> unspent(final String slot, final boolean withMempool) {
        final Output coin = state(shownHeight()).get(slot);
        return coin == null || withMempool && isSpentInMempool(slot) ? null : Map.of("value", coin.quantity);
    }

    private List<Map<String, Object>> coins(final JsonNode addresses) {
        final List<String> wanted = addresses.valueStream().map(JsonNode::asString).toList();
        return state(shownHeight()).entrySet().stream().filter(coin -> wanted.contains(coin.getValue().address))
            .filter(coin -> !isSpentInMempool(coin.getKey())).map(coin -> coin(coin.getKey(), coin.getValue())).toList();
    }

    private List<Map<String, Object>> unconfirmedCoins() {
        return mempool.stream().filter(it -> !isReward(it))
            .flatMap(it -> IntStream.range(0, it.outputs.size()).filter(i -> isMine(it.outputs.get(i).address))
            .mapToObj(i -> coin(it.id + ":" + i, it.outputs.get(i)))).toList();
    }

    private static Map<String, Object> coin(final String slot, final Output output) {
        return Map.of("txid", slot.split(":")[0], "vout", Integer.valueOf(slot.split(":")[1]), "address", output.address,
            "amount", output.quantity);
    }

    private boolean isSpentInMempool(final String slot) {
        return mempool.stream().anyMatch(it -> it.inputs.contains(slot));
    }

    /** Its first transaction is the reward. */
    private Map<String, Object> block(final int height, final boolean isWhole) {
        require(shownHeight() - height < blocksKept, -1, "Block not available (pruned data)");
        final List<Object> transactions =
            Stream.concat(Stream.of(rewardOf(height)), blocks.get(height).transactions().stream().filter(it -> !isReward(it)))
                .<Object>map(it -> isWhole ? shown(it) : it.id).toList();
        return Map.of("hash", blocks.get(height).hash(), "previousblockhash", blocks.get(Math.max(0, height - 1)).hash(),
            "nTx", transactions.size(), "tx", transactions);
    }

    private Tx rewardOf(final int height) {
        return blocks.stream().skip(height + MATURITY_BLOCKS).limit(1).flatMap(block -> block.transactions().stream())
            .filter(this::isReward).findFirst().orElse(new Tx(blocks.get(height).hash(), List.of(), List.of(), BigDecimal.ZERO));
    }

    private boolean isReward(final Tx it) {
        return rewards.contains(it.id);
    }

    private static Map<String, Object> shown(final Tx it) {
        return Map.of("txid", it.id,
            "vin", it.inputs.stream().map(slot -> Map.of("txid", slot.split(":")[0], "vout", slot.split(":")[1])).toList(),
            "vout", IntStream.range(0, it.outputs.size()).mapToObj(i -> Map.of("n", i, "value", it.outputs.get(i).quantity,
                "scriptPubKey", Map.of("addresses", List.of(it.outputs.get(i).address)))).toList());
    }

    private String hash(final int height) {
        require(height <= shownHeight(), -8, "Block height out of range");
        return blocks.get(height).hash();
    }

    private int heightOf(final String hash) {
        return IntStream.iterate(shownHeight(), height -> height >= 0, height -> height - 1)
            .filter(height -> blocks.get(height).hash().equals(hash)).findFirst()
            .orElseThrow(() -> new Refusal(-5, "Block not found"));
    }

    private boolean isMine(final String address) {
        return keyIndexes.getOrDefault(address, Integer.MAX_VALUE) < knownKeyCount;
    }

    private void refill(final int keyCount) {
        knownKeyCount = Math.max(knownKeyCount, keyCount);
        IntStream.range(keyIndexes.size(), knownKeyCount).forEach(index -> keyIndexes.put(address(index), index));
    }

    private static String address(final int keyIndex) {
        return LitecoinAddresses.witness(Hash.sha3String("key " + keyIndex).substring(2));
    }

    private void requireUnlocked() {
        require(isUnlocked, -13, "Error: Please enter the wallet passphrase with walletpassphrase first.");
    }

    private static BigDecimal sum(final Stream<Output> outputs) {
        return outputs.map(Output::quantity).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static void require(final boolean condition, final int code, final String otherwise) {
        if (!condition) {
            throw new Refusal(code, otherwise);
        }
    }
}
