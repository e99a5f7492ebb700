package io.bourse.simulator.chain;

import org.web3j.crypto.Hash;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * A chain and the node that serves it. Blocks are made only on request.
 *
 * @param <T> a transaction
 * @param <S> the state after a block
 */
public abstract class Node<T extends Node.Transaction, S> {
    /** Reads and writes requests and responses. */
    public static final ObjectMapper JSON = JsonMapper.builder(JsonFactory.builder()
        .streamWriteConstraints(StreamWriteConstraints.builder().maxNestingDepth(Short.MAX_VALUE).build()).build())
        .configureForJackson2().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();

    final List<Block<T, S>> blocks = new ArrayList<>();
    final List<T> mempool = new ArrayList<>();
    private final LongSupplier timeSeconds;
    private long idCount;
    private int lag;
    private int finalizedMax = Integer.MAX_VALUE;

    /** What every kind of transaction has. */
    interface Transaction {
        String id();
    }

    /** Coins that a transaction in a block has sent to an address, which has its usual spelling. */
    public record Movement(String transactionId, int height, String asset, String address, BigDecimal quantity) {
    }

    record Block<T, S>(String hash, long timeSeconds, List<T> transactions, List<Movement> movements, S state) {
    }

    /** An error response. */
    static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final int code;

        Refusal(final int code, final String message) {
            super(message, null, false, false);
            this.code = code;
        }
    }

    Node(final LongSupplier timeSeconds, final S genesis) {
        this.timeSeconds = timeSeconds;
        blocks.add(new Block<>(newId(), timeSeconds.getAsLong(), List.of(), List.of(), genesis));
    }

    /** Pays an address from outside, and returns the id of the transaction. */
    public abstract String pay(String asset, String address, BigDecimal quantity);

    /** Pays a stranger from the hot wallet with a stolen key. Returns the id of the transaction, unless there is too little. */
    public abstract Optional<String> steal(String hot, BigDecimal quantity);

    /** What an address has after the newest block. */
    public abstract BigDecimal balance(String asset, String address);

    /** An address that nobody has used, in any of the spellings that the chain has. */
    public abstract String newOutsideAddress();

    /** The usual spelling of a valid address. */
    public abstract String spelling(String address);

    /** Makes the network mine only transactions with this many times the usual fee. */
    public abstract void setFeeFactor(int factor);

    abstract Object call(String method, JsonNode parameters);

    abstract S copy(S state);

    /** Changes the state and returns the transaction with its results; empty if it cannot be in this block. */
    abstract Optional<T> execute(S state, T transaction);

    abstract List<Movement> movements(T executed, int height);

    /** Whether it pays enough to be mined now. */
    abstract boolean isAttractive(T transaction);

    /** Whether a block has made it impossible. */
    abstract boolean isObsolete(S state, T transaction);

    abstract boolean isFromOutside(T transaction);

    /** The response to a request. */
    public byte[] respond(final byte[] request) {
        final JsonNode json = JSON.readTree(request);
        return JSON.writeValueAsBytes(result(json.get("method").asString(), json.path("params")));
    }

    private Map<String, Object> result(final String method, final JsonNode parameters) {
        try {
            return Collections.singletonMap("result", call(method, parameters));
        } catch (final Refusal refusal) {
            return Map.of("error", Map.of("code", refusal.code, "message", refusal.getMessage()));
        }
    }

    /** The height of the chain, whatever the node shows. */
    public int height() {
        return blocks.size() - 1;
    }

    /** Everything that the blocks have moved, oldest first. */
    public List<Movement> movements() {
        return blocks.stream().flatMap(block -> block.movements().stream()).toList();
    }

    /** Whether a transaction waits to be mined. */
    public boolean hasPending() {
        return !mempool.isEmpty();
    }

    /** Makes the node stay this many blocks behind the chain. */
    public void lag(final int blockCount) {
        lag = blockCount;
    }

    /** Makes the chain finalize no block after a height. */
    public void finalizeUpTo(final int height) {
        finalizedMax = height;
    }

    /** The newest block that may count as final. */
    public int finalizedHeight() {
        return Math.min(height(), finalizedMax);
    }

    /** Makes a block of the mempool. */
    public void mine() {
        final List<T> mined = append(mempool.stream().filter(this::isAttractive).toList());
        mempool.removeIf(waiting -> mined.stream().anyMatch(each -> each.id().equals(waiting.id())));
        mempool.removeIf(waiting -> isObsolete(state(height()), waiting));
    }

    /** Replaces the newest blocks with one more than there were. The chosen ones of their transactions return to the mempool. */
    public void reorganise(final int depth, final Predicate<String> returns) {
        final List<T> undone = takeBack(depth).stream().flatMap(block -> block.transactions().stream()).toList();
        mempool.addAll(0, undone.stream().filter(each -> returns.test(each.id())).toList());
        append(List.of());
        for (int i = 0; i < depth; i++) {
            mine();
        }
    }

    /**
     * Replaces all blocks since a deposit with the same ones without it, and one more. Returns the action that brings it back;
     * empty if another transaction depends on it.
     */
    public Optional<Runnable> withhold(final Movement deposit) {
        final List<Block<T, S>> former = takeBack(height() - deposit.height() + 1);
        final T withheld =
            former.getFirst().transactions().stream().filter(each -> each.id().equals(deposit.transactionId())).findFirst()
            .orElseThrow();
        former.forEach(block -> append(block.transactions().stream().filter(each -> each != withheld).toList()));
        final List<Block<T, S>> replacing = blocks.subList(deposit.height(), blocks.size());
        if (movementCount(replacing) != movementCount(former) - movements(withheld, 0).size() ||
            transactionCount(replacing) != transactionCount(former) - 1) {
            replacing.clear();
            blocks.addAll(former);
            return Optional.empty();
        }
        append(List.of());
        return Optional.of(() -> mempool.addFirst(withheld));
    }

    /** Forgets the waiting transactions of the wallet, as a node does at a restart. */
    public void evict() {
        mempool.removeIf(transaction -> !isFromOutside(transaction));
    }

    /** The height that the node shows. */
    int shownHeight() {
        return Math.max(0, height() - lag);
    }

    S state(final int height) {
        return blocks.get(height).state();
    }

    /** 32 bytes in hex. */
    final String newId() {
        idCount++;
        return Hash.sha3String("id " + idCount).substring(2);
    }

    private List<Block<T, S>> takeBack(final int depth) {
        final List<Block<T, S>> newest = blocks.subList(blocks.size() - depth, blocks.size());
        final List<Block<T, S>> taken = List.copyOf(newest);
        newest.clear();
        return taken;
    }

    /** A transaction may need one that comes after it, so the candidates are tried until none more fits. */
    List<T> append(final List<T> candidates) {
        final S state = candidates.isEmpty() ? state(height()) : copy(state(height()));
        final List<T> left = new ArrayList<>(candidates);
        final List<T> executed = new ArrayList<>();
        for (int countBefore = -1; countBefore < executed.size();) {
            countBefore = executed.size();
            for (final T candidate : List.copyOf(left)) {
                execute(state, candidate).ifPresent(done -> {
                    executed.add(done);
                    left.remove(candidate);
                });
            }
        }
        final int height = blocks.size();
        blocks.add(new Block<>(newId(), timeSeconds.getAsLong(), executed,
            executed.stream().flatMap(each -> movements(each, height).stream()).toList(), state));
        return executed;
    }

    private long movementCount(final List<Block<T, S>> some) {
        return some.stream().mapToLong(block -> block.movements().size()).sum();
    }

    private long transactionCount(final List<Block<T, S>> some) {
        return some.stream().mapToLong(block -> block.transactions().size()).sum();
    }
}
