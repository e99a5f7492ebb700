package io.bourse.deploy.warmup;

import io.bourse.client.AeronConnection;
import io.bourse.client.cluster.ClusterAgent;
import io.bourse.client.cluster.ClusterAgentConfiguration;
import io.bourse.client.rest.RestClient;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.ClusterKey;
import io.bourse.config.Principal;
import io.bourse.config.PrincipalKey;
import io.bourse.deploy.config.Ports;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.config.Settings;
import io.bourse.gateway.Gateway;
import io.bourse.gateway.GatewayOptions;
import io.bourse.load.MixedLoad;
import io.bourse.node.ClusterNode;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * One member and one gateway in this process, on free ports of the loopback address, with new keys and play money in a temporary
 * folder. They are the real classes with the real transport, because the compiler optimises for the types that it has seen.
 */
final class ScratchExchange implements AutoCloseable {
    private static final int GATEWAY_ID = 1;
    /** The id under which the market and the users are created. */
    private static final int SETUP_ID = 2;
    private static final long SETUP_DEADLINE_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int NO_LIMIT = 1_000_000;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private ScratchMarket market;
    private Gateway gateway;

    private ScratchExchange() {
    }

    /** Starts an exchange with one market. It keeps clear of the ports of the real cluster. */
    static ScratchExchange launch(final ClusterEndpoints realCluster) throws IOException {
        final ScratchExchange exchange = new ScratchExchange();
        try {
            exchange.start(new ClusterEndpoints(List.of(Settings.HOST), Ports.clusterPortBaseBeside(realCluster)));
        } catch (final IOException | RuntimeException | Error failure) {
            CloseHelper.quietClose(exchange);
            throw failure;
        }
        return exchange;
    }

    MixedLoad.GatewayPorts ports() {
        return new MixedLoad.GatewayPorts(gateway.port(), gateway.binaryPort(), gateway.fixPort());
    }

    /** Creates a user with money. */
    RestClient newUser() {
        return market.newUser("http://" + Settings.HOST + ":" + gateway.port());
    }

    @Override
    public void close() {
        CloseHelper.closeAll(opened);
    }

    private void start(final ClusterEndpoints endpoints) throws IOException {
        final Path folder = open(ScratchDirectory.createIn(Path.of(System.getProperty("java.io.tmpdir")))).path();
        final Secrets secrets = new Secrets(folder);
        final String hosts = "--cluster-hosts=" + Settings.HOST;
        final String portBase = "--cluster-port-base=" + endpoints.portBase();
        // Syncs of this log would delay those of a real member on the same disk.
        final ClusterNode member = open(ClusterNode.launch(ClusterNode.parse(hosts, portBase, "--member-id=0",
            "--cluster-key-file=" + secrets.clusterKeyFile(), "--data-dir=" + folder.resolve("member"),
            "--aeron-dir=" + folder.resolve("aeron"), "--durability=process", "--storage-warning=0", "--storage-refusal=0")));
        final AeronConnection aeron = open(AeronConnection.connect(member.aeronDirectoryName(), endpoints));
        final PrincipalKey key = ClusterKey.read(secrets.clusterKeyFile()).principal(Principal.GATEWAY.named(SETUP_ID));
        final ClusterAgent setup =
            open(new ClusterAgent(new ClusterAgentConfiguration(SETUP_ID, key, endpoints, aeron, SETUP_DEADLINE_NS)));
        setup.start();
        market = ScratchMarket.open(setup.requests(), secrets.masterKeyFile());
        final ScratchStores stores = new ScratchStores();
        gateway = open(Gateway.launch(GatewayOptions.parse(hosts, portBase, "--gateway-id=" + GATEWAY_ID,
            "--principal-key-file=" + secrets.principalKeyFile(Principal.GATEWAY.named(GATEWAY_ID)),
            "--master-key-file=" + secrets.masterKeyFile(), "--postgres-url=unused", "--http-host=" + Settings.HOST,
            "--http-port=0", "--binary-port=0", "--fix-port=0", "--report-memory=1", "--request-weight-per-minute=" + NO_LIMIT,
            "--orders-per-10-seconds=" + NO_LIMIT, "--binary-requests-per-second=" + NO_LIMIT), stores, stores));
    }

    private <T extends AutoCloseable> T open(final T closeable) {
        opened.push(closeable);
        return closeable;
    }
}
