package io.bourse.client.trading;

import io.bourse.trading.FillEncoder;
import io.bourse.trading.HeartbeatDecoder;
import io.bourse.trading.LogonAckEncoder;
import io.bourse.trading.LogonDecoder;
import io.bourse.trading.LogonRejectEncoder;
import io.bourse.trading.LogoutEncoder;
import io.bourse.trading.MassQuoteDecoder;
import io.bourse.trading.MessageHeaderDecoder;
import io.bourse.trading.MessageHeaderEncoder;
import io.bourse.trading.MoveRequestEncoder;
import io.bourse.trading.NewOrderDecoder;
import io.bourse.trading.OrderStatus;
import io.bourse.trading.PublicTradeEncoder;
import io.bourse.trading.QueryDoneEncoder;
import io.bourse.trading.RequestDoneEncoder;
import io.bourse.trading.RequestRefusedEncoder;
import io.bourse.trading.SessionCode;
import io.bourse.trading.Side;
import io.bourse.trading.SubscribeDecoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/** A scripted gateway for one client. It runs on the test thread and reproduces rare failure timings. */
final class ScriptedGateway implements AutoCloseable {
    private static final int BLOCK = 2 + MessageHeaderEncoder.ENCODED_LENGTH;

    private final ByteBuffer input = ByteBuffer.allocateDirect(256 * 1_024).order(ByteOrder.LITTLE_ENDIAN);
    private final UnsafeBuffer inputView = new UnsafeBuffer(input);
    private final ByteBuffer output = ByteBuffer.allocateDirect(512);
    private final UnsafeBuffer frame = new UnsafeBuffer(output);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final MessageHeaderDecoder received = new MessageHeaderDecoder();
    private final LogonDecoder logon = new LogonDecoder();
    private final RequestDoneEncoder requestDone = new RequestDoneEncoder();
    private final ServerSocketChannel server;
    private SocketChannel connection;
    private int message;
    private int version = MessageHeaderEncoder.SCHEMA_VERSION;

    ScriptedGateway() {
        try {
            server = ServerSocketChannel.open();
            server.bind(new InetSocketAddress("127.0.0.1", 0));
            server.configureBlocking(false);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String address() {
        return "127.0.0.1:" + server.socket().getLocalPort();
    }

    /** Template id of the next message that is no heartbeat; 0 if there is none yet. */
    int poll() {
        try {
            if (connection == null) {
                connection = server.accept();
                if (connection == null) {
                    return 0;
                }
                connection.configureBlocking(false);
                input.clear();
                message = 0;
            }
            connection.read(input);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        while (input.position() - message >= 2) {
            final int length = input.getShort(message);
            if (input.position() - message - 2 < length) {
                break;
            }
            received.wrap(inputView, message + 2);
            message += 2 + length;
            if (received.templateId() != HeartbeatDecoder.TEMPLATE_ID) {
                return received.templateId();
            }
        }
        if (message == input.position()) {
            input.clear();
            message = 0;
        }
        return 0;
    }

    /** First field of the message polled last: the number of a request. */
    long number() {
        return inputView.getLong(received.offset() + MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
    }

    SubscribeDecoder subscribe() {
        return new SubscribeDecoder().wrapAndApplyHeader(inputView, received.offset(), received);
    }

    MassQuoteDecoder massQuote() {
        return new MassQuoteDecoder().wrapAndApplyHeader(inputView, received.offset(), received);
    }

    LogonDecoder logon() {
        return logon.wrapAndApplyHeader(inputView, received.offset(), received);
    }

    void disconnect() {
        try {
            connection.close();
            connection = null;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes later logons look like those of an earlier release. */
    void version(final int olderVersion) {
        version = olderVersion;
    }

    /** The deadline of the request polled last, which is the last field of its block. */
    long deadlineNs() {
        return inputView.getLong(received.offset() + MessageHeaderDecoder.ENCODED_LENGTH +
            NewOrderDecoder.deadlineNsEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
    }

    void sendLogonAck(final long lastRequest, final long nextReport) {
        new LogonAckEncoder().wrapAndApplyHeader(frame, 2, header).lastRequest(lastRequest).nextReport(nextReport)
            .newestReport(nextReport).accountId(1).requestsPerSecond(1_000);
        header.version(version);
        send(LogonAckEncoder.BLOCK_LENGTH);
    }

    void sendLogonReject(final SessionCode code) {
        new LogonRejectEncoder().wrapAndApplyHeader(frame, 2, header).oldestReport(0).code(code.value());
        send(LogonRejectEncoder.BLOCK_LENGTH);
    }

    void sendMoveRequest() {
        new MoveRequestEncoder().wrapAndApplyHeader(frame, 2, header).remainingMs(10_000).graceMs(10_000);
        send(MoveRequestEncoder.BLOCK_LENGTH);
    }

    void sendLogout(final SessionCode code) {
        new LogoutEncoder().wrapAndApplyHeader(frame, 2, header).code(code);
        send(LogoutEncoder.BLOCK_LENGTH);
    }

    void sendRequestDone(final long report, final int sessionId, final long request) {
        requestDone.wrapAndApplyHeader(frame, 2, header).report(report).timeNs(0).request(request).orderId(0).clientOrderId(0)
            .executed(0).executedQuote(0).remaining(0).sendTimeNs(0).receivedTimeNs(0).sentTimeNs(0).sessionId(sessionId).count(0)
            .code(0).status(OrderStatus.NEW);
        send(RequestDoneEncoder.BLOCK_LENGTH);
    }

    void sendFill(final long report) {
        new FillEncoder().wrapAndApplyHeader(frame, 2, header).report(report).timeNs(0).orderId(1).tradeId(1).price(1).quantity(1)
            .quoteAmount(1).fee(0).remaining(0).instrumentId(1).side(Side.BUY).isMaker((short) 1);
        send(FillEncoder.BLOCK_LENGTH);
    }

    void sendRequestRefused(final long request, final SessionCode code, final int retryAfterMs) {
        new RequestRefusedEncoder().wrapAndApplyHeader(frame, 2, header).request(request).sendTimeNs(0)
            .retryAfterMs(retryAfterMs).code(code.value());
        send(RequestRefusedEncoder.BLOCK_LENGTH);
    }

    void sendTrade(final int instrumentId, final long tradeId) {
        new PublicTradeEncoder().wrapAndApplyHeader(frame, 2, header).tradeId(tradeId).timeNs(0).price(1).quantity(1)
            .instrumentId(instrumentId).takerSide(Side.BUY);
        send(PublicTradeEncoder.BLOCK_LENGTH);
    }

    void sendQueryDone(final long queryId) {
        new QueryDoneEncoder().wrapAndApplyHeader(frame, 2, header).queryId(queryId).newestReport(0).count(0).code(0);
        send(QueryDoneEncoder.BLOCK_LENGTH);
    }

    private void send(final int blockLength) {
        frame.putShort(0, (short) (BLOCK - 2 + blockLength), ByteOrder.LITTLE_ENDIAN);
        output.clear().limit(BLOCK + blockLength);
        try {
            while (output.hasRemaining()) {
                connection.write(output);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            server.close();
            if (connection != null) {
                connection.close();
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
