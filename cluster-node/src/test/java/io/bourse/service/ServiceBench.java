package io.bourse.service;

import io.aeron.DirectBufferVector;
import io.aeron.cluster.service.ClientSession;
import io.aeron.logbuffer.BufferClaim;
import io.bourse.engine.Engine;
import io.bourse.engine.EngineLimits;
import io.bourse.engine.RuleLevel;
import io.bourse.schema.CommandHeaderEncoder;
import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.GatewayLogonEncoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.wire.EventPacketReader;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;

import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Runs the service without Aeron. Messages come from a buffer and events are discarded. Also acts as the client session. */
final class ServiceBench implements ClientSession {
    static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH;

    final UnsafeBuffer message = new UnsafeBuffer(new byte[1_024]);
    final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    /** Beginning of the newest answer. */
    final UnsafeBuffer lastAnswer = new UnsafeBuffer(new byte[1024]);
    final CommandResultDecoder lastResult = new CommandResultDecoder();
    final Engine engine;
    final EventFrames events;
    /** Null for none, so that nothing is allocated. */
    Consumer<DirectBuffer> onAnswer;
    /** Receives a copy of each packet of events; null for none. */
    Consumer<UnsafeBuffer> onPacket;
    long eventCount;
    int longestPacketLength;
    long timestampNs = 1_000;
    byte[] principal = {'g', 'w', '-', '1'};
    private final EventPacketReader packet = new EventPacketReader();
    private final MessageHeaderDecoder frameHeader = new MessageHeaderDecoder();
    private final IngressAdapter ingress;
    private long inSequence;
    private long logPosition;

    ServiceBench(final EngineLimits limits) {
        this(limits, RuleLevel.newest());
    }

    ServiceBench(final EngineLimits limits, final RuleLevel level) {
        final EventStream sink = new EventStream(null) {
            @Override
            void append(
                final DirectBuffer buffer, final int length, final int count, final long eventSequence, final long epoch,
                final int chainHash) {
                longestPacketLength = Math.max(longestPacketLength, length);
                if (onPacket != null) {
                    onPacket.accept(new UnsafeBuffer(Arrays.copyOf(buffer.byteArray(), length)));
                }
                packet.wrap(buffer, 0, length);
                while (packet.next()) {
                    eventCount++;
                }
            }
        };
        final Egress egress =
            new Egress(new AtomicCounter(new UnsafeBuffer(new byte[CountersReader.COUNTER_LENGTH]), 0));
        events = new EventFrames(sink, egress);
        engine = new Engine(limits, new EventPublisher(events), level);
        events.engine(engine);
        events.onLogEntry(1);
        ingress = new IngressAdapter(engine, events, new ReplyPublisher(engine, events, sink, egress), egress,
            ServiceCounters.unpublished(), new HousekeepingView());
        final GatewayLogonEncoder logon = new GatewayLogonEncoder().wrapAndApplyHeader(message, 0, messageHeader);
        logon.header().inSequence(0).correlationId(1).accountId(0).gatewayId(1).clientSessionId(0);
        logon.gatewayEpoch(1);
        deliver(HEADER_LENGTH + GatewayLogonEncoder.BLOCK_LENGTH);
        egress.subscribe(this, 0);
    }

    /** Fills the header of the next command. */
    void header(final CommandHeaderEncoder header, final long accountId) {
        header.inSequence(++inSequence).correlationId(inSequence).accountId(accountId).gatewayId(1).clientSessionId(0);
    }

    /** Delivers the buffer's content as one log entry. */
    void deliver(final int length) {
        deliver(message, length, () -> true);
    }

    void deliver(final DirectBuffer entry, final int length, final BooleanSupplier goesOn) {
        timestampNs++;
        logPosition += 256;
        ingress.onMessage(this, timestampNs, logPosition, entry, 0, length, goesOn);
    }

    /** Fires the engine's timer. */
    void timer() {
        logPosition += 64;
        ingress.onTimer(0, timestampNs, logPosition);
    }

    /** Returns the latest event, which is the result of the last command. */
    CommandResultDecoder result() {
        return lastResult.wrapAndApplyHeader(packet.frame(), 0, frameHeader);
    }

    @Override
    public long id() {
        return 1;
    }

    @Override
    public int responseStreamId() {
        return 1;
    }

    @Override
    public String responseChannel() {
        return "";
    }

    @Override
    public byte[] encodedPrincipal() {
        return principal;
    }

    @Override
    public void close() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isClosing() {
        return false;
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length) {
        lastAnswer.putBytes(0, buffer, offset, Math.min(length, lastAnswer.capacity()));
        if (onAnswer != null) {
            final byte[] copy = new byte[length];
            buffer.getBytes(offset, copy);
            onAnswer.accept(new UnsafeBuffer(copy));
        }
        return 1;
    }

    @Override
    public long offer(final DirectBufferVector[] vectors) {
        return 1;
    }

    @Override
    public long tryClaim(final int length, final BufferClaim bufferClaim) {
        throw new UnsupportedOperationException();
    }
}
