package io.bourse.simulator.chain;

import org.web3j.crypto.Hash;
import org.web3j.crypto.SignedRawTransaction;
import org.web3j.crypto.TransactionDecoder;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.security.SignatureException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/** An EVM chain with ether and one token, both with 18 decimals. It may be a rollup. */
public final class EvmNode extends Node<EvmNode.Tx, EvmNode.State> {
    public static final long CHAIN_ID = 31_337;
    public static final String ETHER = "ETH";
    public static final String TOKEN = "GOLD";
    public static final String TOKEN_CONTRACT = "0x" + "70".repeat(20);
    /** The error for a transaction to a recipient that the node censors. */
    public static final String CENSORED = "the recipient is not allowed";

    private static final int DECIMALS = 18;
    private static final int SERVER_ERROR = -32_000;
    private static final long PLAIN_GAS = 21_000;
    private static final long TOKEN_GAS = 34_000;
    private static final long NEW_HOLDER_GAS = 17_100;
    /** The prices of EIP-8037. */
    private static final long NEW_ACCOUNT_GAS = 183_600;
    private static final long NEW_SLOT_GAS = 97_920;
    private static final BigInteger GWEI = BigInteger.TEN.pow(9);
    private static final String FORWARDER = "0x" + "f0".repeat(20);
    private static final String L1_ORACLE = "0x420000000000000000000000000000000000000f";
    private static final String TRANSFER = Hash.sha3String("Transfer(address,address,uint256)");

    private final Rollup rollup;
    private final Set<String> censored = new HashSet<>();
    private final Set<String> untraceable = new HashSet<>();
    private BigInteger baseFee = GWEI;
    private int statesKept = Integer.MAX_VALUE;
    private boolean chargesForState;

    /**
     * What a chain charges beyond the gas of Ethereum.
     *
     * @param hasOracle whether a contract tells the L1 fee
     */
    public record Rollup(long extraGas, BigInteger l1FeeWei, boolean hasOracle) {
        public static final Rollup NONE = new Rollup(0, BigInteger.ZERO, false);
    }

    /** Only {@code SIGNED} ones have a sender with a balance. The last two are in no block's list. */
    enum Kind { SIGNED, OUTSIDE, BY_CONTRACT, REWARD, BLOCKING }

    /**
     * @param callDepth how deep a contract nests its calls before it pays
     * @param gasUsed   0 until it is executed
     */
    record Tx(
        String id, Kind kind, String from, long nonce, BigInteger price, long gas, String asset, String to, BigInteger units,
        int callDepth, long gasUsed, boolean isOk) implements Transaction {

        Tx executed(final long used, final boolean hasSucceeded) {
            return new Tx(id, kind, from, nonce, price, gas, asset, to, units, callDepth, used, hasSucceeded);
        }

        BigInteger ether() {
            return asset.equals(ETHER) ? units : BigInteger.ZERO;
        }
    }

    /** @param blocked the addresses to which the token refuses transfers */
    record State(Map<String, BigInteger> balances, Map<String, Long> nonces, Set<String> blocked) {
        BigInteger balance(final String asset, final String address) {
            return balances.getOrDefault(asset + address, BigInteger.ZERO);
        }

        void add(final String asset, final String address, final BigInteger units) {
            balances.merge(asset + address, units, BigInteger::add);
        }

        long nonce(final String address) {
            return nonces.getOrDefault(address, 0L);
        }
    }

    public EvmNode(final LongSupplier timeSeconds, final Rollup rollup) {
        super(timeSeconds, new State(Map.of(), Map.of(), Set.of()));
        this.rollup = rollup;
    }

    @Override
    public String pay(final String asset, final String address, final BigDecimal quantity) {
        return submit(Kind.OUTSIDE, asset, address, quantity, 0);
    }

    /** Pays ether from a contract, which only a trace shows. */
    public String payByContract(final String address, final BigDecimal quantity, final int callDepth) {
        return submit(Kind.BY_CONTRACT, ETHER, address, quantity, callDepth);
    }

    /** Adds ether without a transaction, as for a validator. */
    public String reward(final String address, final BigDecimal quantity) {
        return submit(Kind.REWARD, ETHER, address, quantity, 0);
    }

    /** Makes the token refuse transfers to an address, from the next block on. */
    public void block(final String address) {
        mempool.addFirst(outside(Kind.BLOCKING, TOKEN, address, BigDecimal.ZERO, 0));
    }

    /** Makes the node reject all transactions that pay an address. */
    public void censor(final String address) {
        censored.add(spelling(address));
    }

    /** Makes a block with only a stranger's transaction, which the node can never trace. */
    public void mineUntraceable() {
        final Tx it = outside(Kind.BY_CONTRACT, ETHER, newOutsideAddress(), BigDecimal.ONE, 1);
        untraceable.add(it.id);
        append(List.of(it));
        // It becomes final at once, so that it never shares a block with a deposit that only a trace shows.
        append(List.of());
        append(List.of());
    }

    /** The heights of the blocks that have such a transaction. */
    public List<Integer> untraceableHeights() {
        return movements().stream().filter(it -> untraceable.contains(it.transactionId())).map(Movement::height).toList();
    }

    /** Makes the chain charge for new accounts and storage as the Amsterdam rules do. */
    public void chargeForState() {
        chargesForState = true;
    }

    /** Makes the node forget the states before its newest ones. */
    public void keepStates(final int count) {
        statesKept = count;
    }

    @Override
    public Optional<String> steal(final String hot, final BigDecimal quantity) {
        final String from = spelling(hot);
        final Tx theft = new Tx("0x" + newId(), Kind.SIGNED, from, state(height()).nonce(from), baseFee.shiftLeft(4),
            PLAIN_GAS + rollup.extraGas, ETHER, newOutsideAddress(), units(quantity), 0, 0, false);
        if (state(height()).balance(ETHER, from).compareTo(cost(theft)) < 0) {
            return Optional.empty();
        }
        mempool.removeIf(other -> other.from.equals(from) && other.nonce == theft.nonce);
        mempool.addFirst(theft);
        return Optional.of(theft.id);
    }

    @Override
    public BigDecimal balance(final String asset, final String address) {
        return new BigDecimal(state(height()).balance(asset, spelling(address)), DECIMALS);
    }

    @Override
    public String newOutsideAddress() {
        return "0x" + newId().substring(0, 40);
    }

    @Override
    public String spelling(final String address) {
        return address.toLowerCase(Locale.ROOT);
    }

    @Override
    public void setFeeFactor(final int factor) {
        baseFee = GWEI.multiply(BigInteger.valueOf(factor));
    }

    @Override
    State copy(final State state) {
        return new State(new HashMap<>(state.balances), new HashMap<>(state.nonces), new HashSet<>(state.blocked));
    }

    @Override
    Optional<Tx> execute(final State state, final Tx it) {
        if (it.kind == Kind.BLOCKING) {
            state.blocked.add(it.to);
            return Optional.of(it);
        }
        if (it.kind != Kind.SIGNED) {
            state.add(it.asset, it.to, it.units);
            return Optional.of(it.executed(PLAIN_GAS, true));
        }
        if (it.nonce != state.nonce(it.from) || state.balance(ETHER, it.from).compareTo(cost(it)) < 0) {
            return Optional.empty();
        }
        final long needed = gas(state, it.asset, it.to);
        final Tx done =
            it.executed(Math.min(needed, it.gas), needed <= it.gas && !reverts(state, it.asset, it.from, it.to, it.units));
        state.nonces.put(it.from, it.nonce + 1);
        state.add(ETHER, it.from, it.price.multiply(BigInteger.valueOf(done.gasUsed)).add(rollup.l1FeeWei).negate());
        if (done.isOk) {
            state.add(it.asset, it.from, it.units.negate());
            state.add(it.asset, it.to, it.units);
        }
        return Optional.of(done);
    }

    @Override
    List<Movement> movements(final Tx it, final int height) {
        return it.isOk && it.units.signum() > 0
            ? List.of(new Movement(it.id, height, it.asset, it.to, new BigDecimal(it.units, DECIMALS))) : List.of();
    }

    @Override
    boolean isAttractive(final Tx it) {
        return it.kind != Kind.SIGNED || it.price.compareTo(baseFee) >= 0;
    }

    @Override
    boolean isObsolete(final State state, final Tx it) {
        return it.kind == Kind.SIGNED && it.nonce < state.nonce(it.from);
    }

    @Override
    boolean isFromOutside(final Tx it) {
        return it.kind != Kind.SIGNED;
    }

    @Override
    Object call(final String method, final JsonNode parameters) {
        final JsonNode first = parameters.path(0);
        return switch (method) {
            case "eth_chainId" -> hex(CHAIN_ID);
            case "eth_syncing" -> false;
            case "eth_gasPrice" -> hex(baseFee);
            case "eth_getBlockByNumber" -> block(height(first), parameters.get(1).asBoolean());
            case "eth_getBalance" -> hex(shownState(parameters.get(1)).balance(ETHER, spelling(first.asString())));
            case "eth_getTransactionCount" -> hex(nonce(spelling(first.asString()), parameters.get(1)));
            case "eth_call" -> read(spelling(first.get("to").asString()), first.get("data").asString(),
                shownState(parameters.get(1)));
            case "eth_estimateGas" -> hex(estimate(first));
            case "eth_getBlockReceipts" -> receipts(first.asString());
            case "eth_getLogs" -> shown(heightOf(first.get("blockHash").asString())).stream().flatMap(it -> logs(it).stream())
                .toList();
            case "debug_traceBlockByHash" -> traces(heightOf(first.asString()));
            case "eth_sendRawTransaction" -> accept(first.asString());
            default -> throw new Refusal(-32_601, "the method " + method + " does not exist/is not available");
        };
    }

    private String submit(final Kind kind, final String asset, final String address, final BigDecimal quantity, final int depth) {
        mempool.add(outside(kind, asset, address, quantity, depth));
        return mempool.getLast().id;
    }

    private Tx outside(final Kind kind, final String asset, final String address, final BigDecimal quantity, final int depth) {
        return new Tx("0x" + newId(), kind, newOutsideAddress(), 0, baseFee, PLAIN_GAS, asset, spelling(address), units(quantity),
            depth, 0, false);
    }

    /** The rules of geth's transaction pool. */
    private String accept(final String bytes) {
        final Tx it = decode(bytes);
        final State state = state(shownHeight());
        final Optional<Tx> rival =
            mempool.stream().filter(other -> other.from.equals(it.from) && other.nonce == it.nonce).findFirst();
        require(rival.filter(other -> other.id.equals(it.id)).isEmpty(), "already known");
        require(it.nonce >= state.nonce(it.from), "nonce too low");
        require(it.gas >= PLAIN_GAS + rollup.extraGas, "intrinsic gas too low");
        require(state.balance(ETHER, it.from).compareTo(cost(it)) >= 0, "insufficient funds for gas * price + value");
        require(!censored.contains(it.to), CENSORED);
        require(rival.filter(other -> it.price.multiply(BigInteger.TEN)
            .compareTo(other.price.multiply(BigInteger.valueOf(11))) < 0)
            .isEmpty(), "replacement transaction underpriced");
        rival.ifPresent(mempool::remove);
        mempool.add(it);
        return it.id;
    }

    private Tx decode(final String bytes) {
        final SignedRawTransaction signed = (SignedRawTransaction) TransactionDecoder.decode(bytes);
        require(Long.valueOf(CHAIN_ID).equals(signed.getChainId()), "invalid chain id");
        final Call call = Call.of(signed.getTo(), signed.getValue(), signed.getData());
        try {
            return new Tx(Hash.sha3(bytes), Kind.SIGNED, signed.getFrom(), signed.getNonce().longValueExact(),
                signed.getGasPrice(), signed.getGasLimit().longValueExact(), call.asset, call.to, call.units, 0, 0, false);
        } catch (final SignatureException invalid) {
            throw new Refusal(SERVER_ERROR, "invalid sender");
        }
    }

    /** What a message asks for: a transfer of ether, or of the token. */
    private record Call(String asset, String to, BigInteger units) {
        static Call of(final String to, final BigInteger value, final String data) {
            final String digits = Numeric.cleanHexPrefix(data);
            return to.equalsIgnoreCase(TOKEN_CONTRACT)
                ? new Call(TOKEN, "0x" + digits.substring(32, 72), new BigInteger(digits.substring(72), 16))
                : new Call(ETHER, to.toLowerCase(Locale.ROOT), value);
        }
    }

    private long estimate(final JsonNode message) {
        final State state = state(shownHeight());
        final String from = spelling(message.get("from").asString());
        final Call call =
            Call.of(message.get("to").asString(), Numeric.toBigInt(message.get("value").asString()),
                message.get("data").asString());
        require(call.asset.equals(TOKEN) || state.balance(ETHER, from).compareTo(call.units) >= 0,
            "insufficient funds for transfer");
        if (reverts(state, call.asset, from, call.to, call.units)) {
            throw new Refusal(3, "execution reverted");
        }
        return call.units.signum() == 0 ? rollup.extraGas + PLAIN_GAS : gas(state, call.asset, call.to);
    }

    private long gas(final State state, final String asset, final String to) {
        final boolean isNew = state.balance(asset, to).signum() == 0;
        if (asset.equals(ETHER)) {
            return rollup.extraGas + PLAIN_GAS + (chargesForState && isNew && state.nonce(to) == 0 ? NEW_ACCOUNT_GAS : 0);
        }
        final long holderGas = chargesForState ? NEW_SLOT_GAS : NEW_HOLDER_GAS;
        return rollup.extraGas + TOKEN_GAS + (isNew ? holderGas : 0);
    }

    private static boolean reverts(final State state, final String asset, final String from, final String to,
        final BigInteger units) {
        return asset.equals(TOKEN) && (state.blocked.contains(to) || state.balance(TOKEN, from).compareTo(units) < 0);
    }

    private BigInteger cost(final Tx it) {
        return it.price.multiply(BigInteger.valueOf(it.gas)).add(it.ether()).add(rollup.l1FeeWei);
    }

    private long nonce(final String address, final JsonNode tag) {
        if (!tag.asString().equals("pending")) {
            return shownState(tag).nonce(address);
        }
        final List<Long> waiting = mempool.stream().filter(it -> it.from.equals(address)).map(Tx::nonce).toList();
        long nonce = state(shownHeight()).nonce(address);
        while (waiting.contains(nonce)) {
            nonce++;
        }
        return nonce;
    }

    private String read(final String contract, final String data, final State state) {
        if (contract.equals(L1_ORACLE) && rollup.hasOracle) {
            return word(rollup.l1FeeWei);
        }
        if (!contract.equals(TOKEN_CONTRACT)) {
            return "0x";
        }
        return word(data.length() == 10 ? BigInteger.valueOf(DECIMALS) : state.balance(TOKEN, "0x" + data.substring(34)));
    }

    private Map<String, Object> block(final int height, final boolean isWhole) {
        if (height > shownHeight()) {
            return null;
        }
        final List<Tx> transactions = shown(height);
        return Map.of("number", hex(height), "hash", "0x" + blocks.get(height).hash(),
            "parentHash", "0x" + blocks.get(Math.max(0, height - 1)).hash(), "timestamp", hex(blocks.get(height).timeSeconds()),
            "gasUsed", hex(transactions.stream().mapToLong(Tx::gasUsed).sum()),
            "transactions", transactions.stream().map(it -> isWhole ? Map.of("hash", it.id, "from", it.from, "to", receiver(it),
                "value", hex(it.ether()), "nonce", hex(it.nonce)) : it.id).toList());
    }

    /** The node has no index of transactions, so it gives no single receipt. Like geth, it gives null for an unknown block. */
    private List<Map<String, Object>> receipts(final String hash) {
        if (blocks.stream().limit(shownHeight() + 1L).noneMatch(block -> hash.endsWith(block.hash()))) {
            return null;
        }
        return shown(heightOf(hash)).stream().map(it -> Map.<String, Object>of("transactionHash", it.id, "blockHash", hash,
            "status", hex(it.isOk ? 1 : 0), "logs", logs(it), "gasUsed", hex(it.gasUsed), "effectiveGasPrice", hex(it.price),
            "l1Fee", hex(rollup.l1FeeWei))).toList();
    }

    private static List<Map<String, Object>> logs(final Tx it) {
        return !it.asset.equals(TOKEN) || !it.isOk ? List.of()
            : List.of(Map.of("address", TOKEN_CONTRACT, "transactionHash", it.id,
            "topics", List.of(TRANSFER, word(Numeric.toBigInt(it.from)), word(Numeric.toBigInt(it.to))), "data", word(it.units)));
    }

    private List<Map<String, Object>> traces(final int height) {
        requireState(height - 1);
        return shown(height).stream().map(it -> untraceable.contains(it.id) ? Map.<String, Object>of("error", "execution timeout")
            : Map.<String, Object>of("result", trace(it))).toList();
    }

    private static Map<String, Object> trace(final Tx it) {
        Map<String, Object> call = Map.of("type", "CALL", "from", FORWARDER, "to", it.to, "value", hex(it.units));
        for (int depth = 1; depth < it.callDepth; depth++) {
            call = Map.of("type", "CALL", "from", FORWARDER, "to", FORWARDER, "value", "0x0", "calls", List.of(call));
        }
        return Map.of("type", "CALL", "from", it.from, "to", receiver(it), "value", hex(it.ether()),
            "calls", it.kind == Kind.BY_CONTRACT ? List.of(call) : List.of());
    }

    private static String receiver(final Tx it) {
        if (it.asset.equals(TOKEN)) {
            return TOKEN_CONTRACT;
        }
        return it.kind == Kind.BY_CONTRACT ? FORWARDER : it.to;
    }

    private List<Tx> shown(final int height) {
        return blocks.get(height).transactions().stream().filter(it -> it.kind != Kind.REWARD && it.kind != Kind.BLOCKING)
            .toList();
    }

    private int heightOf(final String hash) {
        for (int height = shownHeight(); height >= 0; height--) {
            if (hash.endsWith(blocks.get(height).hash())) {
                return height;
            }
        }
        throw new Refusal(SERVER_ERROR, "unknown block");
    }

    private int height(final JsonNode tag) {
        return switch (tag.asString()) {
            case "latest" -> shownHeight();
            case "finalized" -> Math.min(shownHeight(), finalizedHeight());
            default -> Integer.decode(tag.asString());
        };
    }

    private State shownState(final JsonNode tag) {
        require(height(tag) <= shownHeight(), "header not found");
        requireState(height(tag));
        return state(height(tag));
    }

    private void requireState(final int height) {
        require(shownHeight() - height < statesKept, "missing trie node");
    }

    private static void require(final boolean condition, final String otherwise) {
        if (!condition) {
            throw new Refusal(SERVER_ERROR, otherwise);
        }
    }

    private static BigInteger units(final BigDecimal quantity) {
        return quantity.movePointRight(DECIMALS).toBigIntegerExact();
    }

    private static String hex(final long number) {
        return "0x" + Long.toHexString(number);
    }

    private static String hex(final BigInteger number) {
        return "0x" + number.toString(16);
    }

    private static String word(final BigInteger number) {
        return Numeric.toHexStringWithPrefixZeroPadded(number, 64);
    }
}
