package io.bourse.system;

import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.bourse.client.AeronConnection;
import io.bourse.client.PrincipalCredentials;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.ClusterKey;
import io.bourse.schema.CancelAllEncoder;
import io.bourse.schema.GatewayLogonEncoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.Side;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Path;
import java.util.Collections;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A gateway that fills the log and the event stream faster than normal requests can. It sends long commands that change
 * nothing. Like a real gateway, it sends a keep-alive every second, because the cluster ends a silent session.
 */
final class LogFiller implements AutoCloseable {
    private static final int GATEWAY_ID = 77;
    private static final int MESSAGE_LENGTH = 1_000;
    private static final int OFFERS_MAX = 200_000;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[MESSAGE_LENGTH]);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final CancelAllEncoder cancelAll = new CancelAllEncoder();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final AeronConnection connection;
    private final AeronCluster cluster;
    private long inSequence;

    LogFiller(final Path dataFolder, final int clusterPortBase, final int members) {
        final ClusterEndpoints endpoints = new ClusterEndpoints(Collections.nCopies(members, "127.0.0.1"), clusterPortBase);
        connection = AeronConnection.connect(null, endpoints);
        cluster = AeronCluster.connect(new AeronCluster.Context()
            .aeron(connection.aeron())
            .ownsAeronClient(false)
            .ingressChannel("aeron:udp?term-length=256k")
            .ingressEndpoints(endpoints.ingressEndpoints())
            .egressChannel("aeron:udp?endpoint=127.0.0.1:0")
            .egressListener((clusterSessionId, timestamp, message, offset, length, header) -> { })
            .credentialsSupplier(new PrincipalCredentials(
                ClusterKey.read(dataFolder.resolve("secrets/cluster-key")).principal("gw-" + GATEWAY_ID))));
        final GatewayLogonEncoder logon = new GatewayLogonEncoder().wrapAndApplyHeader(buffer, 0, messageHeader);
        logon.header().inSequence(0).correlationId(1).accountId(0).gatewayId(GATEWAY_ID).clientSessionId(0);
        logon.gatewayEpoch(1);
        offer(MessageHeaderEncoder.ENCODED_LENGTH + logon.encodedLength());
        timer.scheduleWithFixedDelay(this::keepAlive, 1, 1, TimeUnit.SECONDS);
    }

    /** Sends commands, each with 1,000 bytes in the log and one event. */
    synchronized void fill(final int count) {
        for (int i = 0; i < count; i++) {
            cancelAll.wrapAndApplyHeader(buffer, 0, messageHeader);
            cancelAll.header().inSequence(++inSequence).correlationId(inSequence).accountId(1).gatewayId(GATEWAY_ID)
                .clientSessionId(0);
            cancelAll.instrumentId(0).sessionId(0).side(Side.NULL_VAL);
            offer(MESSAGE_LENGTH);
            cluster.pollEgress();
        }
    }

    private void offer(final int length) {
        long result = cluster.offer(buffer, 0, length);
        for (int i = 0; result < 0; i++) {
            if (i == OFFERS_MAX || cluster.isClosed()) {
                throw new AssertionError("the cluster takes nothing: " + Publication.errorString(result));
            }
            cluster.pollEgress();
            LockSupport.parkNanos(100_000);
            result = cluster.offer(buffer, 0, length);
        }
    }

    private synchronized void keepAlive() {
        cluster.pollEgress();
        cluster.sendKeepAlive();
    }

    @Override
    public void close() {
        timer.close();
        cluster.close();
        connection.close();
    }
}
