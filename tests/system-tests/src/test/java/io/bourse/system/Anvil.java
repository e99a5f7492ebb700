package io.bourse.system;

import io.bourse.deploy.demo.scenes.LocalChain;
import io.bourse.testing.FreePorts;
import org.web3j.crypto.Hash;
import org.web3j.crypto.SignedRawTransaction;
import org.web3j.crypto.TransactionDecoder;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** An EVM chain that makes blocks only when told to, with the contracts of {@code chains/}, all owned by one account. */
final class Anvil implements AutoCloseable {
    /** Has anvil, ccxt and the compiled contracts. */
    static final Build PACKAGES = new Build("tests/system-tests/target/npm/chains", """
        bash scripts/install-npm.sh chains
        cp deploy/src/main/resources/io/bourse/deploy/demo/scenes/DemoToken.sol "$1"
        cd "$1"
        node compile.js
        ln -sf node_modules/@foundry-rs/anvil-*/bin/anvil anvil""");

    final LocalChain chain;
    final String owner;
    final String token;
    final String oddToken;
    final String taxToken;
    final String payer;

    Anvil(final Path log) throws IOException {
        chain = new LocalChain(program(), FreePorts.tcp(), log);
        owner = chain.account(0);
        token = chain.createToken(owner);
        oddToken = chain.create(owner, code("OddToken"));
        taxToken = chain.create(owner, code("TaxToken"));
        payer = chain.create(owner, code("Payer"));
        call("evm_setAutomine", false);
        chain.send(owner, token, payer, "1000");
        mine();
    }

    static String program() {
        return PACKAGES.folder().resolve("anvil").toString();
    }

    static String code(final String contract) throws IOException {
        return Files.readString(PACKAGES.folder().resolve(contract + ".bin")).strip();
    }

    /** The settings of a network with ether and a token, from the newest block on. */
    String settings(final String ether, final String tokenSymbol, final String contract) {
        return """
            {"kind": "evm", "url": "%s", "chain": "31337", "first_block": %d, "confirmations": 3, "max_fee_rate": "0.000001",
             "max_block_age_seconds": 7200, "unsafe_all_coins_online": true, "assets": {
              "%s": {"decimals": 18, "min_deposit": "0.01", "min_withdrawal": "0.1", "withdrawal_fee": "0.01", "per_day": "1000"},
              "%s": {"contract": "%s", "decimals": 18, "min_deposit": "1", "min_withdrawal": "2", "withdrawal_fee": "1",
                "per_day": "100000"}}}""".formatted(chain.url(), chain.height(), ether, tokenSymbol, contract);
    }

    JsonNode call(final String method, final Object... parameters) {
        return chain.node().call(method, parameters);
    }

    void mine() {
        chain.mine(1);
    }

    /** @param contract null for ether */
    String send(final String contract, final String to, final String coins) {
        return chain.send(owner, contract, to, coins);
    }

    /** Calls a function whose arguments are addresses and whole coins. It is sent even if it will fail. */
    String invoke(final String contract, final int ether, final String signature, final Object... arguments) {
        final StringBuilder data = new StringBuilder(Hash.sha3String(signature).substring(0, 10));
        for (final Object each : arguments) {
            data.append("%064x".formatted(each instanceof final Integer coins ? units(coins) : Numeric.toBigInt((String) each)));
        }
        return call("eth_sendTransaction", Map.of("from", owner, "to", contract, "gas", "0x80000", "data", data.toString(),
            "value", "0x" + units(ether).toString(16))).asString();
    }

    /** Takes back the newest blocks, and returns their signed transactions, which the node forgets. */
    List<String> rollBack(final int depth) {
        final long height = chain.height();
        final List<String> signed = LongStream.rangeClosed(height - depth + 1, height).boxed()
            .flatMap(each -> call("eth_getBlockByNumber", "0x" + Long.toHexString(each), false).get("transactions").valueStream())
            .map(id -> call("eth_getRawTransactionByHash", id.asString()).asString()).toList();
        call("anvil_rollback", depth);
        assertEquals(height - depth, chain.height());
        // Otherwise the next block could be the same again.
        call("anvil_setCoinbase", newAddress());
        return signed;
    }

    boolean isOfOwner(final String signed) {
        return assertDoesNotThrow(((SignedRawTransaction) TransactionDecoder.decode(signed))::getFrom).equalsIgnoreCase(owner);
    }

    void resend(final List<String> signed) {
        signed.forEach(bytes -> call("eth_sendRawTransaction", bytes));
    }

    static String newAddress() {
        return "0x%040x".formatted(0xa00000 + WalletRig.nextNumber());
    }

    private static BigInteger units(final int coins) {
        return BigInteger.TEN.pow(18).multiply(BigInteger.valueOf(coins));
    }

    @Override
    public void close() {
        chain.close();
    }
}
