package io.bourse.gateway.api.fix;

import io.bourse.gateway.trading.ClientSessions;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.ReferenceCountUtil;
import quickfix.Responder;
import quickfix.Session;

import java.nio.charset.StandardCharsets;

/** Sends messages through the session of QuickFIX/J, and collects what that writes, so that many messages share a buffer. */
final class Outbox implements Responder {
    /** Bytes after which a buffer goes to the connection, which knows only from then on that they wait for the client. */
    private static final int COLLECTED_MAX = 8 * 1024;
    /** A buffer begins small, because a client that does not read can have thousands with one message each. */
    private static final int FIRST_CAPACITY = 1024;

    private final Envelope envelope = new Envelope();
    private final ChannelHandlerContext context;
    private final Session session;
    private final SentNumbers sentNumbers;
    /** Null if nothing is collected. */
    private ByteBuf collected;

    /** @param sentNumbers null if the client says what it expects */
    Outbox(final ChannelHandlerContext context, final Session session, final SentNumbers sentNumbers) {
        this.context = context;
        this.session = session;
        this.sentNumbers = sentNumbers;
    }

    void send(final Outgoing message) {
        session.send(envelope.with(message));
    }

    @Override
    public boolean send(final String message) {
        if (sentNumbers != null) {
            sentNumbers.onSent(session.getExpectedSenderNum());
        }
        if (collected == null) {
            collected = context.alloc().ioBuffer(FIRST_CAPACITY);
        }
        collected.writeBytes(message.getBytes(StandardCharsets.ISO_8859_1));
        if (collected.readableBytes() >= COLLECTED_MAX) {
            write();
        }
        return true;
    }

    void flush() {
        write();
        context.flush();
    }

    /** The connection has ended. */
    void discard() {
        ReferenceCountUtil.release(collected);
        collected = null;
    }

    private void write() {
        final ByteBuf buffer = collected;
        if (buffer != null) {
            collected = null;
            context.write(buffer, context.voidPromise());
        }
    }

    @Override
    public void disconnect() {
        write();
        ClientSessions.closeSoon(context);
    }

    @Override
    public String getRemoteAddress() {
        return String.valueOf(context.channel().remoteAddress());
    }
}
