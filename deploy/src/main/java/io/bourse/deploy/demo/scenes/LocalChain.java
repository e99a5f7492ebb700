package io.bourse.deploy.demo.scenes;

import io.bourse.deploy.config.Settings;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.StartupException;
import io.bourse.wallet.chain.Erc20;
import io.bourse.wallet.chain.JsonRpc;
import io.bourse.wallet.chain.Problem;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** An EVM chain on this machine: an anvil that makes a block for each transaction and has accounts with ether. */
public final class LocalChain implements AutoCloseable {
    private static final long TIMEOUT_MS = 20_000;
    private static final int ETHER_DECIMALS = 18;

    private final Process process;
    private final URI url;
    private final JsonRpc node;

    /** @param program the path or name of anvil */
    public LocalChain(final String program, final int port, final Path log) {
        this(program, Settings.HOST, port, log);
    }

    /** @param options further ones of anvil */
    public LocalChain(final String program, final String host, final int port, final Path log, final String... options) {
        try {
            process = new ProcessBuilder(Stream.concat(
                Stream.of(program, "--host", host, "--port", Integer.toString(port), "--quiet"), Stream.of(options)).toList())
                .redirectErrorStream(true).redirectOutput(log.toFile()).start();
        } catch (final IOException missing) {
            throw new StartupException("this needs anvil, a local Ethereum node: install it with " +
                "\"npm install -g @foundry-rs/anvil\", or name the program with --anvil", missing);
        }
        url = URI.create("http://" + host + ":" + port);
        node = new JsonRpc(url, null);
        if (!Processes.await(() -> !process.isAlive() || answers(), TIMEOUT_MS) || !process.isAlive()) {
            close();
            throw new StartupException("anvil has not started; see " + log);
        }
    }

    private boolean answers() {
        try {
            return !node.call("eth_chainId").isNull();
        } catch (final Problem notYet) {
            return false;
        }
    }

    public URI url() {
        return url;
    }

    public JsonRpc node() {
        return node;
    }

    public long height() {
        return Long.decode(node.call("eth_blockNumber").asString());
    }

    /** One of the node's ten accounts. */
    public String account(final int index) {
        return node.call("eth_accounts").get(index).asString();
    }

    /** Creates the token of DemoToken.sol, all of whose coins belong to an account, and returns its address. */
    public String createToken(final String owner) throws IOException {
        try (InputStream code = LocalChain.class.getResourceAsStream("DemoToken.bin")) {
            return create(owner, new String(code.readAllBytes(), StandardCharsets.US_ASCII).strip());
        }
    }

    /** Creates a contract from byte code in hex, and returns its address. */
    public String create(final String owner, final String code) {
        final String id = node.call("eth_sendTransaction", Map.of("from", owner, "data", "0x" + code)).asString();
        Processes.await(() -> !node.call("eth_getTransactionReceipt", id).isNull(), TIMEOUT_MS);
        return node.require("eth_getTransactionReceipt", id).get("contractAddress").asString();
    }

    /** Sends ether, or the coins of a token with 18 decimals, and returns the id of the transaction. */
    public String send(final String from, final String token, final String to, final String coins) {
        final String units = new BigDecimal(coins).movePointRight(ETHER_DECIMALS).toBigIntegerExact().toString(16);
        // An estimate of the gas would be too low if a sweep empties the address first.
        return node.call("eth_sendTransaction", token == null ? Map.of("from", from, "to", to, "value", "0x" + units)
            : Map.of("from", from, "to", token, "gas", "0x20000", "data", Erc20.transfer(to, new BigInteger(units, 16))))
                .asString();
    }

    /** The ether of an address, or its coins of a token with 18 decimals. */
    public BigDecimal balance(final String token, final String address) {
        final JsonNode units = token == null ? node.call("eth_getBalance", address, "latest")
            : node.call("eth_call", Map.of("to", token, "data", Erc20.balanceOf(address)), "latest");
        return new BigDecimal(new BigInteger(units.asString().substring(2), 16), ETHER_DECIMALS);
    }

    public void mine(final int blocks) {
        node.call("anvil_mine", blocks);
    }

    /** The command of npm starts the node as its child. */
    @Override
    public void close() {
        Stream.concat(process.descendants(), Stream.of(process.toHandle())).toList()
            .forEach(each -> Processes.end(each, "KILL", Processes.KILL_TIMEOUT_MS));
    }
}
