package io.bourse.system;

import io.bourse.testing.FreePorts;
import io.bourse.wallet.chain.JsonRpc;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A litecoind on a chain of its own with 105 blocks. It has the wallet "bourse", and another one plays the outside. */
final class Litecoind implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    final URI walletUrl;
    final Path cookie;
    final JsonRpc outside;
    final JsonRpc own;
    private final Process process;

    /** @param passphrase empty for a wallet that is not encrypted */
    Litecoind(final Path folder, final String passphrase) throws IOException {
        final Path data = Files.createDirectories(folder);
        final int port = FreePorts.tcp();
        process = new ProcessBuilder("litecoind", "-regtest", "-datadir=" + data, "-listen=0", "-connect=0", "-dnsseed=0",
            "-rpcport=" + port, "-fallbackfee=0.0002", "-keypool=10", "-walletrbf=1", "-mempoolreplacement=1",
            "-limitdescendantcount=200", "-limitancestorcount=200", "-vbparams=mweb:-2:0", "-noprinttoconsole")
            .redirectErrorStream(true).redirectOutput(data.resolve("out").toFile()).start();
        cookie = data.resolve("regtest/.cookie");
        final URI url = URI.create("http://127.0.0.1:" + port);
        final JsonRpc node = new JsonRpc(url, cookie);
        Await.until("the node", PATIENCE, () -> node.call("getblockcount").isNumber());
        node.call("createwallet", "outside");
        node.call("createwallet", "bourse", false, false, passphrase.isEmpty() ? null : passphrase);
        walletUrl = url.resolve("/wallet/bourse");
        own = new JsonRpc(walletUrl, cookie);
        outside = new JsonRpc(url.resolve("/wallet/outside"), cookie);
        mine(105);
    }

    /** Returns the hash of the first new block. */
    String mine(final int blocks) {
        return outside.call("generatetoaddress", blocks, outside.call("getnewaddress").asString()).get(0).asString();
    }

    /** The file of the wallet "bourse". */
    Path walletFile() {
        return cookie.resolveSibling("wallets/bourse/wallet.dat");
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
