package io.bourse.node;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.logbuffer.Header;
import io.bourse.media.EmbeddedDriver;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.ShutdownSignalBarrier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member of a bare Aeron Cluster with the same settings as a member of the exchange. Its service echoes every message.
 * It is the baseline for the exchange. It is in this package because the settings of members are package-private.
 */
public final class EchoMember {
    private static final Logger LOGGER = LoggerFactory.getLogger(EchoMember.class);
    private static final int OFFERS_MAX = 100_000;

    private EchoMember() {
    }

    /** Runs a member until the process is stopped. Takes the options of a member of the exchange. */
    public static void main(final String[] arguments) {
        final NodeOptions options = ClusterNode.parse(arguments);
        final DataFolder folder = DataFolder.open(options.dataDir());
        final ShutdownSignalBarrier barrier = new ShutdownSignalBarrier();
        final MemberContexts contexts = new MemberContexts(
            options, folder, EchoMember::onError, barrier::signalAll, new SecurityCounters());
        final EmbeddedDriver driver = contexts.launchDriver();
        final Archive archive = contexts.launchArchive(driver);
        final Aeron consensusClient = Aeron.connect(contexts.client(driver));
        final ConsensusModule consensusModule =
            ConsensusModule.launch(contexts.consensusModule(driver, archive, consensusClient));
        final Aeron serviceClient = Aeron.connect(contexts.client(driver));
        final ClusteredServiceContainer container = ClusteredServiceContainer.launch(
            contexts.container(driver, serviceClient, consensusModule).clusteredService(new EchoService()));
        barrier.await();
        CloseHelper.quietCloseAll(
            container, serviceClient, consensusModule, consensusClient, archive, driver, contexts, folder, barrier);
    }

    private static void onError(final Throwable error) {
        LOGGER.error("echo member", error);
    }

    private static final class EchoService implements ClusteredService {
        private Cluster cluster;

        @Override
        public void onStart(final Cluster startingCluster, final Image snapshotImage) {
            cluster = startingCluster;
        }

        @Override
        public void onSessionMessage(
            final ClientSession session, final long timestamp, final DirectBuffer buffer, final int offset, final int length,
            final Header header) {
            for (int i = 0; session != null && i < OFFERS_MAX; i++) {
                final long result = session.offer(buffer, offset, length);
                if (result != Publication.BACK_PRESSURED && result != Publication.ADMIN_ACTION) {
                    return;
                }
                cluster.idleStrategy().idle();
            }
        }

        @Override
        public void onSessionOpen(final ClientSession session, final long timestamp) {
            // Sessions have no state.
        }

        @Override
        public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason closeReason) {
            // Sessions have no state.
        }

        @Override
        public void onTimerEvent(final long correlationId, final long timestamp) {
            // No timers are used.
        }

        @Override
        public void onTakeSnapshot(final ExclusivePublication snapshotPublication) {
            // The service has no state.
        }

        @Override
        public void onRoleChange(final Cluster.Role newRole) {
            // The role makes no difference.
        }

        @Override
        public void onTerminate(final Cluster terminatingCluster) {
            // The process is stopped by a signal.
        }
    }
}
