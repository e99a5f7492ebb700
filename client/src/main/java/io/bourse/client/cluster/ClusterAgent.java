package io.bourse.client.cluster;

import io.bourse.client.AeronTransport;
import io.bourse.client.ClusterOperator;
import io.bourse.client.ClusterTransport;
import io.bourse.client.MarketLoader;
import io.bourse.client.PieceRequester;
import io.bourse.media.Core;
import io.bourse.media.WakeableIdleStrategy;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;

/**
 * The only thread that communicates with the cluster. Create it, add listeners, then call {@link #start()}.
 * {@link #requests()} can be used before the start.
 */
public final class ClusterAgent implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(ClusterAgent.class);

    private final EventFollower follower;
    private final SessionAgent agent;
    private final ClusterRequests requests;
    private final AgentRunner runner;
    private final ClusterTransport transport;
    private boolean started;

    /** Creates the agent without connecting. */
    public ClusterAgent(final ClusterAgentConfiguration configuration) {
        this(configuration.gatewayId(), new AeronTransport(configuration.aeron(), configuration.endpoints(), configuration.key()),
            configuration.requestDeadlineNs(), Core.SHARED);
    }

    /** Creates an agent on any transport. {@link ClusterAgentConfiguration} describes the parameters. */
    public ClusterAgent(final int gatewayId, final ClusterTransport transport, final long requestDeadlineNs, final Core core) {
        this.transport = transport;
        final NanoClock clock = SystemNanoClock.INSTANCE;
        final long gatewayEpoch = System.currentTimeMillis();
        final RequestQueue queue = new RequestQueue(gatewayEpoch, requestDeadlineNs, clock);
        final WakeableIdleStrategy waiter = transport.idleStrategy(core);
        queue.wakeWith(waiter::wake);
        follower = new EventFollower(transport, new PieceRequester(transport.pieceEntriesMax()));
        agent = new SessionAgent(gatewayId, transport, gatewayEpoch, clock, queue, follower, waiter);
        requests = new ClusterRequests(queue, gatewayId, agent::isActive);
        runner = new AgentRunner(waiter, ClusterAgent::onError, null, agent);
    }

    /** Interface for requests from any thread. */
    public ClusterRequests requests() {
        return requests;
    }

    /** The leader that takes the requests; empty if none does. */
    public Optional<ClusterOperator.Leader> leader() {
        return agent.isActive() ? Optional.of(agent.leader()) : Optional.empty();
    }

    /** Asks every member for the end of its events. Blocks the caller for some seconds if one does not answer. */
    public List<ClusterOperator.MemberResponse> members() {
        return ClusterOperator.members(transport);
    }

    /**
     * Adds a listener to the event stream.
     *
     * @throws IllegalStateException after {@link #start()}
     */
    public void addEventListener(final ClusterEventListener listener) {
        if (started) {
            throw new IllegalStateException("listeners must be added before the start");
        }
        follower.addListener(listener);
    }

    /**
     * Sets the listener for client sessions.
     *
     * @param recentLength bytes of events from before the start to deliver, see {@link ClientSessionListener#onStreamEvent}
     * @throws IllegalStateException after {@link #start()}
     */
    public void clientSessionListener(final ClientSessionListener listener, final long recentLength) {
        if (started) {
            throw new IllegalStateException("listeners must be set before the start");
        }
        follower.sessionListener(listener, recentLength);
        agent.clientSessionListener(listener);
    }

    /**
     * Adds a loader of markets, which must also listen to the events. Those that were added first are served first.
     *
     * @throws IllegalStateException after {@link #start()}
     */
    public void addMarketLoader(final MarketLoader loader) {
        if (started) {
            throw new IllegalStateException("loaders must be added before the start");
        }
        follower.pieces().add(loader);
    }

    /** Starts the agent's thread and returns. The agent connects in the background and reconnects when necessary. */
    public void start() {
        started = true;
        AgentRunner.startOnThread(runner, transport.threadFactory());
    }

    /** Ends the session and the thread. Unanswered requests complete exceptionally. */
    @Override
    public void close() {
        CloseHelper.quietClose(runner);
    }

    private static void onError(final Throwable failure) {
        if (failure instanceof RejectedExecutionException) {
            // A gateway stops its event loops before this agent, which must still take the cancels of closed connections.
            LOGGER.info("a listener of the cluster agent has stopped: {}", failure.getMessage());
            return;
        }
        LOGGER.error("cluster agent", failure);
    }
}
