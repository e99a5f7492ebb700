package io.bourse.client.trading;

import io.bourse.trading.BalancesRequestEncoder;
import io.bourse.trading.BookDepth;
import io.bourse.trading.HeartbeatEncoder;
import io.bourse.trading.InstrumentsRequestEncoder;
import io.bourse.trading.LogonEncoder;
import io.bourse.trading.LogoutEncoder;
import io.bourse.trading.MessageHeaderEncoder;
import io.bourse.trading.OpenOrdersRequestEncoder;
import io.bourse.trading.PerpetualsRequestEncoder;
import io.bourse.trading.PositionsRequestEncoder;
import io.bourse.trading.ProtectionRequestEncoder;
import io.bourse.trading.SessionCode;
import io.bourse.trading.SubscribeEncoder;
import io.bourse.trading.UnsubscribeEncoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;

/** Encodes all client messages that are not requests. */
final class SessionPublisher {
    private static final int HEADER = FrameChannel.LENGTH_FIELD;
    private static final int BLOCK = HEADER + MessageHeaderEncoder.ENCODED_LENGTH;

    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[BLOCK + LogonEncoder.BLOCK_LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final LogonEncoder logon = new LogonEncoder();
    private final LogoutEncoder logout = new LogoutEncoder();
    private final HeartbeatEncoder heartbeat = new HeartbeatEncoder();
    private final OpenOrdersRequestEncoder openOrders = new OpenOrdersRequestEncoder();
    private final BalancesRequestEncoder balances = new BalancesRequestEncoder();
    private final InstrumentsRequestEncoder instruments = new InstrumentsRequestEncoder();
    private final SubscribeEncoder subscribe = new SubscribeEncoder();
    private final UnsubscribeEncoder unsubscribe = new UnsubscribeEncoder();
    private final FrameChannel channel;

    SessionPublisher(final FrameChannel channel) {
        this.channel = channel;
    }

    void logon(final TradingClientConfiguration configuration, final long nextReport) {
        logon.wrapAndApplyHeader(frame, HEADER, header)
            .apiKey(configuration.apiKey())
            .sessionId(configuration.sessionId())
            .timestampNs(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()))
            .nextReport(nextReport)
            .heartbeatMs(configuration.heartbeatMs())
            .disconnectGraceMs(configuration.disconnectGraceMs());
        final byte[] signed = new byte[LogonEncoder.signatureEncodingOffset()];
        frame.getBytes(BLOCK, signed);
        frame.putBytes(BLOCK + signed.length, LogonSignature.of(configuration.apiSecret(), signed));
        send(LogonEncoder.BLOCK_LENGTH);
    }

    void logout() {
        logout.wrapAndApplyHeader(frame, HEADER, header).code(SessionCode.LOGGED_OUT);
        send(LogoutEncoder.BLOCK_LENGTH);
    }

    /** Returns false if there is no room in the send buffer, like the methods below. */
    boolean heartbeat(final long newestReport) {
        heartbeat.wrapAndApplyHeader(frame, HEADER, header).newestReport(newestReport);
        return send(HeartbeatEncoder.BLOCK_LENGTH);
    }

    boolean query(final Query query) {
        final long queryId = query.ordinal();
        return switch (query) {
            case OPEN_ORDERS -> {
                openOrders.wrapAndApplyHeader(frame, HEADER, header).queryId(queryId);
                yield send(OpenOrdersRequestEncoder.BLOCK_LENGTH);
            }
            case BALANCES -> {
                balances.wrapAndApplyHeader(frame, HEADER, header).queryId(queryId);
                yield send(BalancesRequestEncoder.BLOCK_LENGTH);
            }
            case POSITIONS -> {
                new PositionsRequestEncoder().wrapAndApplyHeader(frame, HEADER, header).queryId(queryId);
                yield send(PositionsRequestEncoder.BLOCK_LENGTH);
            }
            case PERPETUALS -> {
                new PerpetualsRequestEncoder().wrapAndApplyHeader(frame, HEADER, header).queryId(queryId);
                yield send(PerpetualsRequestEncoder.BLOCK_LENGTH);
            }
            case PROTECTION -> {
                new ProtectionRequestEncoder().wrapAndApplyHeader(frame, HEADER, header).queryId(queryId);
                yield send(ProtectionRequestEncoder.BLOCK_LENGTH);
            }
            case INSTRUMENTS -> {
                instruments.wrapAndApplyHeader(frame, HEADER, header).queryId(queryId);
                yield send(InstrumentsRequestEncoder.BLOCK_LENGTH);
            }
        };
    }

    boolean subscribe(final int instrumentId, final BookDepth depth, final long nextUpdateId, final long nextTrade) {
        subscribe.wrapAndApplyHeader(frame, HEADER, header)
            .instrumentId(instrumentId).nextTrade(nextTrade).nextUpdateId(nextUpdateId).depth(depth);
        return send(SubscribeEncoder.BLOCK_LENGTH);
    }

    boolean unsubscribe(final int instrumentId) {
        unsubscribe.wrapAndApplyHeader(frame, HEADER, header).instrumentId(instrumentId);
        return send(UnsubscribeEncoder.BLOCK_LENGTH);
    }

    private boolean send(final int blockLength) {
        frame.putShort(0, (short) (MessageHeaderEncoder.ENCODED_LENGTH + blockLength), ByteOrder.LITTLE_ENDIAN);
        return channel.send(frame, 0, BLOCK + blockLength);
    }
}
