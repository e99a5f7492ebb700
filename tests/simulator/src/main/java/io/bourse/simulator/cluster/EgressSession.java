package io.bourse.simulator.cluster;

import io.aeron.DirectBufferVector;
import io.aeron.cluster.service.ClientSession;
import io.aeron.logbuffer.BufferClaim;
import org.agrona.DirectBuffer;

import java.nio.charset.StandardCharsets;
import java.util.function.ToLongFunction;

/** A session as the service of a member sees it. */
final class EgressSession implements ClientSession {
    private final long id;
    private final byte[] principal;
    private final ToLongFunction<byte[]> sender;

    /** @param sender sends a message, and returns what {@link #offer} does */
    EgressSession(final long id, final String principal, final ToLongFunction<byte[]> sender) {
        this.id = id;
        this.principal = principal.getBytes(StandardCharsets.US_ASCII);
        this.sender = sender;
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public byte[] encodedPrincipal() {
        return principal;
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] message = new byte[length];
        buffer.getBytes(offset, message);
        return sender.applyAsLong(message);
    }

    @Override
    public boolean isClosing() {
        return false;
    }

    /** Only one program runs under each name. */
    @Override
    public String responseChannel() {
        return "aeron:udp?alias=" + new String(principal, StandardCharsets.US_ASCII);
    }

    // ---- what the service does not use

    @Override
    public int responseStreamId() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void close() {
        throw new UnsupportedOperationException();
    }

    @Override
    public long offer(final DirectBufferVector[] vectors) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long tryClaim(final int length, final BufferClaim claim) {
        throw new UnsupportedOperationException();
    }
}
