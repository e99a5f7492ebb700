package io.bourse.node.election;

import io.aeron.AeronCounters;
import io.aeron.driver.status.StreamCounter;
import org.agrona.concurrent.status.CountersReader;

import java.util.stream.IntStream;

/** Finds counters of a media driver. */
public final class Counters {
    private Counters() {
    }

    /** The ids of the counters of a type. */
    public static IntStream ofType(final CountersReader counters, final int typeId) {
        return IntStream.rangeClosed(0, counters.maxCounterId())
            .takeWhile(id -> counters.getCounterState(id) != CountersReader.RECORD_UNUSED)
            .filter(id -> counters.getCounterState(id) == CountersReader.RECORD_ALLOCATED)
            .filter(id -> counters.getCounterTypeId(id) == typeId);
    }

    /** The highest position up to which a stream has been published. */
    static long publishedPosition(final CountersReader counters, final int streamId) {
        return ofType(counters, AeronCounters.DRIVER_PUBLISHER_POS_TYPE_ID)
            .filter(id -> streamId == counters.metaDataBuffer().getInt(
                CountersReader.metaDataOffset(id) + CountersReader.KEY_OFFSET + StreamCounter.STREAM_ID_OFFSET))
            .mapToLong(counters::getCounterValue).max().orElse(0);
    }
}
