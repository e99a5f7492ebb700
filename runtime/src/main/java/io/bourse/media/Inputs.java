package io.bourse.media;

import io.aeron.AeronCounters;
import io.aeron.driver.status.StreamCounter;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.status.CountersReader;

/**
 * What an agent waits for: messages for the subscriptions of its Aeron client, and room in its publications that were full. The
 * counters of the media driver show both. Belongs to one agent, and is used by the thread of the driver.
 */
public final class Inputs {
    private static final int NONE = -1;

    private final long clientId;
    private final int replacedStreamId;
    private final int counterTypeId;
    private final IntArrayList sourceIds = new IntArrayList();
    /** For each publication the counter of its limit, then that of its position. */
    private final IntArrayList publicationIds = new IntArrayList();
    private final LongArrayList limits = new LongArrayList();
    private final Long2LongHashMap endIdByRegistrationId = new Long2LongHashMap(NONE);
    private long sum;

    private Inputs(final long clientId, final int replacedStreamId, final int counterTypeId) {
        this.clientId = clientId;
        this.replacedStreamId = replacedStreamId;
        this.counterTypeId = counterTypeId;
    }

    /** The streams of a client. */
    public static Inputs ofClient(final long clientId) {
        return new Inputs(clientId, NONE, NONE);
    }

    /** The streams of all clients, for an agent that makes its client itself. */
    public static Inputs ofAllClients() {
        return new Inputs(NONE, NONE, NONE);
    }

    /** The same inputs for an agent that reads a stream only up to a counter: it waits for the counters of that type instead. */
    public Inputs boundedBy(final int streamId, final int typeId) {
        return new Inputs(clientId, streamId, typeId);
    }

    /** Finds the counters, after the streams of the driver have changed. */
    void find(final CountersReader counters) {
        sourceIds.clear();
        publicationIds.clear();
        limits.clear();
        findEnds(counters);
        for (int id = 0; isUsed(counters, id); id++) {
            final int typeId = typeOf(counters, id);
            final boolean isOwn = clientId == NONE || counters.getCounterOwnerId(id) == clientId;
            if (typeId != NONE && typeId == counterTypeId) {
                sourceIds.addInt(id);
            } else if (isOwn && typeId == AeronCounters.DRIVER_SUBSCRIBER_POSITION_TYPE_ID &&
                streamOf(counters, id) != replacedStreamId) {
                sourceIds.addInt(endOf(counters.getCounterReferenceId(id), id));
            } else if (isOwn && typeId == AeronCounters.DRIVER_PUBLISHER_LIMIT_TYPE_ID) {
                publicationIds.addInt(id);
                publicationIds.addInt(endOf(counters.getCounterRegistrationId(id), id));
                limits.addLong(counters.getCounterValue(id));
            }
        }
    }

    /** Whether there is new input since the last call. */
    boolean haveArrived(final CountersReader counters) {
        final long before = sum;
        sum = 0;
        for (int i = 0; i < sourceIds.size(); i++) {
            sum += counters.getCounterValue(sourceIds.getInt(i));
        }
        boolean hasRoomAgain = false;
        for (int i = 0; i < limits.size(); i++) {
            final long limit = counters.getCounterValue(publicationIds.getInt(2 * i));
            final long limitBefore = limits.setLong(i, limit);
            hasRoomAgain |= limit != limitBefore && counters.getCounterValue(publicationIds.getInt(2 * i + 1)) >= limitBefore;
        }
        return sum != before || hasRoomAgain;
    }

    /** The sum of the positions of all inputs, as of the last call of {@link #haveArrived}. */
    long position() {
        return sum;
    }

    private void findEnds(final CountersReader counters) {
        endIdByRegistrationId.clear();
        for (int id = 0; isUsed(counters, id); id++) {
            final int typeId = typeOf(counters, id);
            if (typeId == AeronCounters.DRIVER_PUBLISHER_POS_TYPE_ID || typeId == AeronCounters.DRIVER_RECEIVER_POS_TYPE_ID) {
                endIdByRegistrationId.put(counters.getCounterRegistrationId(id), id);
            }
        }
    }

    /** The counter of the end of a publication or an image. */
    private int endOf(final long registrationId, final int otherwise) {
        return (int) endIdByRegistrationId.getOrDefault(registrationId, otherwise);
    }

    private static boolean isUsed(final CountersReader counters, final int id) {
        return id <= counters.maxCounterId() && counters.getCounterState(id) != CountersReader.RECORD_UNUSED;
    }

    private static int typeOf(final CountersReader counters, final int id) {
        return counters.getCounterState(id) == CountersReader.RECORD_ALLOCATED ? counters.getCounterTypeId(id) : NONE;
    }

    private static int streamOf(final CountersReader counters, final int id) {
        return counters.metaDataBuffer()
            .getInt(CountersReader.metaDataOffset(id) + CountersReader.KEY_OFFSET + StreamCounter.STREAM_ID_OFFSET);
    }
}
