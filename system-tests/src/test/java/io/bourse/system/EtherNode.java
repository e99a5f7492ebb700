package io.bourse.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.bourse.client.rest.RestClient;
import org.web3j.crypto.Hash;
import org.web3j.crypto.SignedRawTransaction;
import org.web3j.crypto.TransactionDecoder;
import org.web3j.utils.Numeric;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SignatureException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A node of a chain that has only transfers of ether, for machines on which {@link Anvil} cannot be installed. Like a real node
 * it takes the sender from the signature, and checks chain id, nonce, fee and balance.
 */
final class EtherNode implements AutoCloseable {
    static final long CHAIN_ID = 31_337;

    private static final int DECIMALS = 18;
    private static final BigInteger GAS = BigInteger.valueOf(21_000);
    private static final BigInteger GAS_PRICE = BigInteger.TEN.pow(9);
    private static final String OUTSIDE = "0x" + "1".repeat(40);

    private record Transaction(String hash, String from, String to, BigInteger value, long nonce, BigInteger gasPrice) {
        BigInteger cost() {
            return value.add(GAS.multiply(gasPrice));
        }
    }

    private final List<List<Transaction>> blocks = new ArrayList<>(List.of(List.of(), List.of()));
    private final List<Transaction> pending = new ArrayList<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    EtherNode() throws IOException {
        server.createContext("/", this::handle);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Pays an address from outside, in the next block. */
    synchronized void fund(final String address, final String ether) {
        final long nonce = nonce(OUTSIDE);
        pending.add(new Transaction(Hash.sha3String("funding " + nonce), OUTSIDE, address.toLowerCase(Locale.ROOT),
            new BigDecimal(ether).movePointRight(DECIMALS).toBigIntegerExact(), nonce, GAS_PRICE));
    }

    synchronized void mine() {
        blocks.add(List.copyOf(pending));
        pending.clear();
    }

    /** The ether of an address in the newest block. */
    synchronized BigDecimal balance(final String address) {
        return new BigDecimal(balance(address, blocks.size() - 1), DECIMALS);
    }

    private void handle(final HttpExchange http) throws IOException {
        try (http) {
            final JsonNode request = RestClient.JSON.readTree(http.getRequestBody());
            Map<String, Object> response;
            try {
                response = Map.of("result", call(request.get("method").asText(), request.get("params")));
            } catch (final IllegalArgumentException | SignatureException refused) {
                response = Map.of("error", Map.of("code", -32_000, "message", refused.getMessage()));
            }
            final byte[] body = RestClient.JSON.writeValueAsBytes(response);
            http.sendResponseHeaders(200, body.length);
            http.getResponseBody().write(body);
        }
    }

    private synchronized Object call(final String method, final JsonNode parameters) throws SignatureException {
        final String first = parameters.path(0).asText();
        return switch (method) {
            case "eth_chainId" -> hex(CHAIN_ID);
            case "eth_syncing" -> false;
            case "eth_gasPrice" -> hex(GAS_PRICE);
            case "eth_getBlockByNumber" -> block(height(first));
            case "eth_getBalance" -> hex(balance(first, height(parameters.get(1).asText())));
            case "eth_getTransactionCount" -> hex(nonce(first));
            case "eth_getTransactionReceipt" -> receipt(first);
            case "eth_sendRawTransaction" -> accept(first);
            default -> throw new IllegalArgumentException("the method " + method + " does not exist");
        };
    }

    private String accept(final String bytes) throws SignatureException {
        final SignedRawTransaction signed = (SignedRawTransaction) TransactionDecoder.decode(bytes);
        final Transaction transaction = new Transaction(Hash.sha3(bytes), signed.getFrom(), signed.getTo(), signed.getValue(),
            signed.getNonce().longValueExact(), signed.getGasPrice());
        final BigInteger reserved = pending.stream().filter(each -> each.from.equals(transaction.from)).map(Transaction::cost)
            .reduce(BigInteger.ZERO, BigInteger::add);
        require(Long.valueOf(CHAIN_ID).equals(signed.getChainId()), "invalid chain id");
        require(transaction.nonce >= nonce(transaction.from), "nonce too low");
        require(transaction.nonce == nonce(transaction.from), "nonce too high");
        require(signed.getGasLimit().compareTo(GAS) >= 0, "intrinsic gas too low");
        require(transaction.gasPrice.compareTo(GAS_PRICE) >= 0, "transaction underpriced");
        require(balance(transaction.from, blocks.size() - 1).compareTo(reserved.add(transaction.cost())) >= 0,
            "insufficient funds");
        pending.add(transaction);
        return transaction.hash;
    }

    private Map<String, Object> block(final int height) {
        return Map.of("number", hex(height), "hash", blockHash(height), "parentHash", blockHash(height - 1),
            "timestamp", hex(Instant.now().getEpochSecond()), "transactions", blocks.get(height).stream().map(each -> Map.of(
                "hash", each.hash, "from", each.from, "to", each.to, "value", hex(each.value), "nonce", hex(each.nonce)))
                .toList());
    }

    private Map<String, Object> receipt(final String hash) {
        return IntStream.range(0, blocks.size()).boxed().flatMap(height -> blocks.get(height).stream()
            .filter(each -> each.hash.equals(hash)).map(each -> Map.<String, Object>of("blockHash", blockHash(height),
                "status", hex(1), "logs", List.of(), "gasUsed", hex(GAS), "effectiveGasPrice", hex(each.gasPrice))))
            .findFirst().orElseThrow(() -> new IllegalArgumentException("the transaction is in no block"));
    }

    private BigInteger balance(final String address, final int height) {
        BigInteger balance = BigInteger.ZERO;
        for (final Transaction each : blocks.stream().limit(height + 1).flatMap(List::stream).toList()) {
            balance = each.to.equalsIgnoreCase(address) ? balance.add(each.value) : balance;
            balance = each.from.equalsIgnoreCase(address) ? balance.subtract(each.cost()) : balance;
        }
        return balance;
    }

    /** The next nonce of an address, after its pending transactions. */
    private long nonce(final String address) {
        return Stream.concat(blocks.stream().flatMap(List::stream), pending.stream())
            .filter(each -> each.from.equalsIgnoreCase(address)).count();
    }

    private int height(final String tag) {
        return "latest".equals(tag) ? blocks.size() - 1 : Integer.decode(tag);
    }

    private static String blockHash(final int height) {
        return Hash.sha3String("block " + height);
    }

    private static String hex(final long number) {
        return hex(BigInteger.valueOf(number));
    }

    private static String hex(final BigInteger number) {
        return Numeric.encodeQuantity(number);
    }

    private static void require(final boolean condition, final String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
