package io.bourse.node;

import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.Configuration;
import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ReceiveChannelEndpointSupplier;
import io.aeron.driver.ext.DebugReceiveChannelEndpoint;
import io.aeron.driver.ext.LossGenerator;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.bourse.testing.Seeds;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/** A receive endpoint that drops a percentage of the log frames sent by the leader. */
public final class LossyLog implements ReceiveChannelEndpointSupplier {
    private static final AtomicInteger LOST = new AtomicInteger();
    private static volatile int lossPercent;

    /** Applies to all members started before {@link #uninstall}. */
    static void install(final int percent) {
        LOST.set(0);
        lose(percent);
        System.setProperty(Configuration.RECEIVE_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME, LossyLog.class.getName());
    }

    /** Sets the percentage of frames to drop. */
    static void lose(final int percent) {
        lossPercent = percent;
    }

    static void uninstall() {
        System.clearProperty(Configuration.RECEIVE_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME);
    }

    /** Returns the number of data frames dropped so far. */
    static int lostCount() {
        return LOST.get();
    }

    @Override
    public ReceiveChannelEndpoint newInstance(
        final UdpChannel channel, final DataPacketDispatcher dispatcher, final AtomicCounter status,
        final MediaDriver.Context context) {
        return new DebugReceiveChannelEndpoint(
            channel, dispatcher, status, context, new Loss(), (address, buffer, length) -> false);
    }

    /** Drops data frames at random, so that a retransmission eventually succeeds. */
    private static final class Loss implements LossGenerator {
        private final Random random = new Random(Seeds.seed());

        @Override
        public boolean shouldDropFrame(final InetSocketAddress address, final UnsafeBuffer buffer, final int length) {
            return false;
        }

        @Override
        public boolean shouldDropFrame(
            final InetSocketAddress address, final UnsafeBuffer buffer, final int streamId, final int sessionId, final int termId,
            final int termOffset, final int length) {
            final boolean isLost =
                streamId == ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT && random.nextInt(100) < lossPercent;
            if (isLost && length > DataHeaderFlyweight.HEADER_LENGTH) {
                LOST.incrementAndGet();
            }
            return isLost;
        }
    }
}
