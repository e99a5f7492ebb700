package io.bourse.client.cluster;

import io.bourse.schema.FollowEventsEncoder;
import io.bourse.schema.GatewayLogonEncoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.QueryBalancesEncoder;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes and sends the agent's own messages, which are not part of the command sequence. */
final class SessionPublisher {
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[InFlightWindow.MESSAGE_LENGTH_MAX]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final GatewayLogonEncoder logon = new GatewayLogonEncoder();
    private final QueryBalancesEncoder ping = new QueryBalancesEncoder();
    private final FollowEventsEncoder followEvents = new FollowEventsEncoder();
    private final ClusterConnection connection;
    private final int gatewayId;
    /** Negative, so that it never equals the correlation id of a request. */
    private long correlationId;

    SessionPublisher(final ClusterConnection connection, final int gatewayId) {
        this.connection = connection;
        this.gatewayId = gatewayId;
    }

    /** Correlation id of the newest message. */
    long correlationId() {
        return correlationId;
    }

    /** Sends a logon to query the last executed number. Returns false if the message could not be sent. */
    boolean sendLogon(final long gatewayEpoch) {
        logon.wrapAndApplyHeader(message, 0, header).header()
            .inSequence(0).correlationId(--correlationId).accountId(0).gatewayId(gatewayId).clientSessionId(0);
        logon.gatewayEpoch(gatewayEpoch);
        return connection.send(message, 0, MessageHeaderEncoder.ENCODED_LENGTH + GatewayLogonEncoder.BLOCK_LENGTH);
    }

    /** Subscribes to the live feed. The caller repeats this while the feed is silent, so the message may be lost. */
    void sendFollowEvents() {
        connection.send(message, 0, followEvents.wrapAndApplyHeader(message, 0, header).reserved(0).limit());
    }

    /** Sends a query without an account, to test whether the leader answers. It goes through the log like every query. */
    boolean sendPing() {
        ping.wrapAndApplyHeader(message, 0, header).header()
            .inSequence(0).correlationId(--correlationId).accountId(0).gatewayId(gatewayId).clientSessionId(0);
        return connection.send(message, 0, MessageHeaderEncoder.ENCODED_LENGTH + QueryBalancesEncoder.BLOCK_LENGTH);
    }
}
