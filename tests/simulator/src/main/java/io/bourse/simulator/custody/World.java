package io.bourse.simulator.custody;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.business.users.Users;
import io.bourse.simulator.Exchange;
import io.bourse.simulator.chain.BitcoinNode;
import io.bourse.simulator.chain.EvmNode;
import io.bourse.simulator.chain.Node;
import io.bourse.simulator.host.Scheduler;

import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Everything that exists in a run. The seed chooses the kind of chain. */
final class World {
    static final String NETWORK = "SIM";
    static final String NODE_HOST = "node.invalid";
    static final String EXCHANGE_URL = "http://exchange.invalid";

    private static final List<EvmNode.Rollup> ROLLUPS = List.of(EvmNode.Rollup.NONE, EvmNode.Rollup.NONE,
        new EvmNode.Rollup(250_000, BigInteger.ZERO, false), new EvmNode.Rollup(0, BigInteger.TEN.pow(14), true),
        new EvmNode.Rollup(0, BigInteger.TEN.pow(14), false));

    final Scheduler scheduler;
    final Node<?, ?> node;
    final NodeLink nodeLink;
    final Setup setup;
    final WalletProcess wallet;
    private Exchange exchange;
    private Books books;
    private Users.NewKey custodianKey;

    World(final Scheduler scheduler, final Path folder) {
        this.scheduler = scheduler;
        final boolean isEvm = scheduler.chance(0.6);
        node = isEvm ? new EvmNode(this::timeSeconds, scheduler.pick(ROLLUPS))
            : new BitcoinNode(this::timeSeconds, WalletProcess.PASSPHRASE);
        if (node instanceof final EvmNode evm && scheduler.chance(0.5)) {
            evm.chargeForState();
        }
        scheduler.trace().count(isEvm ? "chain evm" : "chain bitcoin");
        nodeLink = new NodeLink(scheduler, node);
        setup = new Setup(isEvm, node.newOutsideAddress());
        wallet = new WalletProcess(this, folder.resolve("records.sqlite"));
    }

    Exchange exchange() {
        return exchange;
    }

    Books books() {
        return books;
    }

    /** Takes the first exchange, or a restored one. */
    void use(final Exchange next) {
        exchange = next;
        books = new Books(scheduler.trace());
        next.observe(books::onPacket);
    }

    void setCustodianKey(final Users.NewKey key) {
        custodianKey = key;
    }

    RestClient custodian() {
        return RestClient.signed(EXCHANGE_URL, "", custodianKey.apiKey(), custodianKey.apiSecret());
    }

    /** Null until the wallet has supplied it. */
    String hotAddress() {
        return books.addresses.containsKey(0L) ? books.addresses.get(0L).address() : null;
    }

    private long timeSeconds() {
        return TimeUnit.MILLISECONDS.toSeconds(scheduler.running().timeMs());
    }
}
