package io.bourse.gateway.api.fix;

import io.bourse.gateway.trading.ClientSessions;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import quickfix.Responder;
import quickfix.Session;

import java.nio.charset.StandardCharsets;

/** Writes the messages of QuickFIX/J to the connection. {@code sentNumbers} is null if the client says what it expects. */
record ChannelResponder(ChannelHandlerContext context, Session session, SentNumbers sentNumbers) implements Responder {
    @Override
    public boolean send(final String message) {
        if (sentNumbers != null) {
            sentNumbers.onSent(session.getExpectedSenderNum());
        }
        context.write(Unpooled.wrappedBuffer(message.getBytes(StandardCharsets.ISO_8859_1)), context.voidPromise());
        return true;
    }

    @Override
    public void disconnect() {
        ClientSessions.closeSoon(context);
    }

    @Override
    public String getRemoteAddress() {
        return String.valueOf(context.channel().remoteAddress());
    }
}
