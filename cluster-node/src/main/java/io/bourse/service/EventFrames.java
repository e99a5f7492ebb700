package io.bourse.service;

import io.bourse.engine.Engine;
import io.bourse.engine.EngineLimits;
import io.bourse.engine.RuleLevel;
import io.bourse.schema.EventFormat;
import io.bourse.schema.EventHeaderEncoder;
import io.bourse.schema.FillRecordEncoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.OrderExpiredEncoder;
import io.bourse.schema.TradeEncoder;
import io.bourse.wire.ChainHash;
import io.bourse.wire.CompactPacketWriter;
import io.bourse.wire.EventFrame;
import io.bourse.wire.EventPacketReader;
import io.bourse.wire.EventPacketWriter;
import io.bourse.wire.OrderDescriptions;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The frame into which each event is encoded, and the fields that place it in the stream: sequence, chain hash and log
 * position. Events are written to the stream and the live feed in packets. Format, sequence, epoch and chain hash are part of the
 * snapshot.
 */
final class EventFrames {
    private static final int BODY = MessageHeaderEncoder.ENCODED_LENGTH + EventHeaderEncoder.ENCODED_LENGTH;

    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[EventFrame.MAX_LENGTH]);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final EventPacketWriter packet = new EventPacketWriter();
    private final CompactPacketWriter records = new CompactPacketWriter();
    private final ChainHash chain = new ChainHash();
    private final UnsafeBuffer descriptions = new UnsafeBuffer(new byte[2 * OrderDescriptions.LENGTH_MAX]);
    private final EventStream stream;
    private final Egress egress;
    private Engine engine;
    private EventFormat format = EventFormat.EXPANDED;
    private long epoch;
    private long eventSequence;
    private int chainHash;
    private long logPosition;
    private int indexInCommand;
    private int resultCount;
    /** Of the next event. */
    private int descriptionsLength;

    EventFrames(final EventStream stream, final Egress egress) {
        this.stream = stream;
        this.egress = egress;
    }

    /** Creates the engine whose events these are. It has the oldest rules until a snapshot or a term raises them. */
    Engine newEngine(final EngineLimits limits) {
        engine = new Engine(limits, new EventPublisher(this), RuleLevel.oldest());
        return engine;
    }

    void engine(final Engine listenedTo) {
        engine = listenedTo;
    }

    void restore(final long loadedEpoch, final long loadedEventSequence, final int loadedChainHash) {
        epoch = loadedEpoch;
        eventSequence = loadedEventSequence;
        chainHash = loadedChainHash;
    }

    /** The first entry of the log begins the stream. */
    void onLogEntry(final long timestampNs) {
        if (epoch == 0) {
            epoch = timestampNs;
            format = EarlierEventFormats.newest(engine.rules());
        }
    }

    /** Begins a term of a leader, whose version sets the rules. Every role that may run beside it reads packed events. */
    void onTerm(final long timestampNs, final int leaderVersion) {
        engine.raiseRuleLevel(ApplicationVersion.ruleLevel(leaderVersion));
        final boolean isNew = epoch == 0;
        onLogEntry(timestampNs);
        if (!EarlierEventFormats.isChosenUnder(leaderVersion)) {
            format = EventFormat.PACKED;
        } else if (isNew) {
            format = EarlierEventFormats.first(leaderVersion, engine.rules());
        }
    }

    boolean hasDescriptions() {
        return EarlierEventFormats.hasDescriptions(engine.rules());
    }

    /** Adds the description that was just encoded to the next event. */
    void describe(final OrderDescriptions encoded) {
        descriptionsLength = encoded.store(descriptions.byteArray(), descriptionsLength);
    }

    void begin(final long commandLogPosition) {
        if (packet.eventCount() != 0) {
            throw new IllegalStateException("events of the command at logPosition=" + logPosition + " are not published");
        }
        logPosition = commandLogPosition;
        indexInCommand = 0;
        resultCount = 0;
    }

    /** Makes the sequences of later events higher than this. The command must then publish one. */
    void skipThrough(final long lastSequence) {
        eventSequence = Math.max(eventSequence, lastSequence);
    }

    void countResult() {
        resultCount++;
    }

    /** The number of command results since {@link #begin}. */
    int resultCount() {
        return resultCount;
    }

    /** Ends a command of a batch. A compact packet stays open for the next one. */
    void endCommand() {
        if (!isCompact()) {
            end();
        }
    }

    /** Writes the pending packet to the stream. */
    void end() {
        if (packet.eventCount() != 0) {
            final int eventCount = packet.eventCount();
            write(packet.buffer(), packet.finish(chainHash), eventCount);
        }
        if (records.eventCount() != 0) {
            final int eventCount = records.eventCount();
            write(records.finished(), records.finish(), eventCount);
        }
    }

    EventFormat format() {
        return format;
    }

    void format(final EventFormat newFormat) {
        end();
        format = newFormat;
    }

    /** Whether events are written as records, which the packed format does too. */
    boolean isCompact() {
        return format != EventFormat.EXPANDED;
    }

    CompactPacketWriter records() {
        return records;
    }

    long epoch() {
        return epoch;
    }

    long eventSequence() {
        return eventSequence;
    }

    int chainHash() {
        return chainHash;
    }

    MessageHeaderEncoder messageHeader() {
        return messageHeader;
    }

    /** Clears the frame. Members compare frames byte for byte, so no bytes of an earlier frame may remain. */
    UnsafeBuffer clear() {
        Arrays.fill(frame.byteArray(), 0, EventFrame.length(frame, 0), (byte) 0);
        return frame;
    }

    void head(final EventHeaderEncoder header) {
        header
            .eventSequence(eventSequence + 1)
            .epoch(epoch)
            .timestampNs(engine.timestampNs())
            .logPosition(logPosition)
            .indexInCommand(indexInCommand)
            .reserved(0);
    }

    /** Completes the frame. */
    void publish() {
        if (isCompact()) {
            publishRecord();
        } else {
            publishExpanded();
        }
    }

    /** Begins a compact record with one event, in a packet in which it can grow to {@code lengthMax}. Returns its offset. */
    int beginRecord(final int templateId, final int length, final int lengthMax) {
        records.endRecord();
        if (!records.hasRoom(lengthMax, descriptionsLength)) {
            end();
        }
        if (records.eventCount() == 0) {
            head(records.begin(chainHash, format));
        }
        final int offset =
            records.add(templateId, length, engine.timestampNs(), indexInCommand, descriptions.byteArray(), descriptionsLength);
        descriptionsLength = 0;
        countEvent();
        return offset;
    }

    /** See {@link CompactPacketWriter#extend}. */
    int extendRecord(final int length) {
        countEvent();
        return records.extend(length);
    }

    private void publishRecord() {
        final int templateId = EventFrame.templateId(frame, 0);
        final int length = EventFrame.blockLength(frame, 0) - EventHeaderEncoder.ENCODED_LENGTH;
        final int offset = templateId == TradeEncoder.TEMPLATE_ID ?
            beginRecord(FillRecordEncoder.TEMPLATE_ID, length, RecordPublisher.FILL_LENGTH_MAX) :
            beginRecord(templateId, length, length);
        System.arraycopy(frame.byteArray(), BODY, records.buffer().byteArray(), offset, length);
    }

    private void publishExpanded() {
        // A reader of release 0.11 would take an OrderExpired with a longer block for a fill outside the book.
        if (descriptionsLength > 0 && EventFrame.templateId(frame, 0) != OrderExpiredEncoder.TEMPLATE_ID) {
            OrderDescriptions.append(frame, descriptions, 0, descriptionsLength);
        }
        descriptionsLength = 0;
        final int length = EventFrame.length(frame, 0);
        final int hashed = length - EventFrame.TRAILER_LENGTH;
        final int hash = chain.next(chainHash, frame, 0, hashed);
        frame.putInt(hashed, hash, ByteOrder.LITTLE_ENDIAN);
        if (!packet.hasRoom(frame, EarlierEventFormats.expandedPacketLengthMax(engine.rules()))) {
            end();
        }
        packet.add(frame, chainHash);
        countEvent();
        chainHash = hash;
    }

    private void countEvent() {
        eventSequence++;
        indexInCommand++;
    }

    private void write(final DirectBuffer buffer, final int length, final int eventCount) {
        final long startPosition = stream.position();
        chainHash = EventPacketReader.lastChainHash(buffer, 0, length);
        stream.append(buffer, length, eventCount, eventSequence, epoch, chainHash);
        egress.publish(buffer, length, startPosition, stream.position());
    }
}
