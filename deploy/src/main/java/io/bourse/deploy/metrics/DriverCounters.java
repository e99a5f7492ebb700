package io.bourse.deploy.metrics;

import io.aeron.CncFileDescriptor;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.status.CountersReader;

import java.io.File;
import java.nio.MappedByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/** The counters of a media driver, which may run in another process. */
final class DriverCounters {
    private DriverCounters() {
    }

    /**
     * Maps the counters and passes them to a reader.
     *
     * @param reader must not keep the counters after this call
     * @return the result of the reader; empty if the directory has no readable counters. A result does not mean that the
     *         driver is alive.
     */
    static <T> Optional<T> read(final Path aeronDirectory, final Function<CountersReader, Optional<T>> reader) {
        final File file = new File(aeronDirectory.toFile(), CncFileDescriptor.CNC_FILE);
        if (!file.exists()) {
            return Optional.empty();
        }
        MappedByteBuffer mapped = null;
        try {
            mapped = IoUtil.mapExistingFile(file, "cnc");
            return reader.apply(counters(mapped));
        } catch (final RuntimeException e) {
            // The file is still being written, or is from another version.
            return Optional.empty();
        } finally {
            IoUtil.unmap(mapped);
        }
    }

    private static CountersReader counters(final MappedByteBuffer mapped) {
        final DirectBuffer header = CncFileDescriptor.createMetaDataBuffer(mapped);
        CncFileDescriptor.checkVersion(header.getInt(CncFileDescriptor.cncVersionOffset(0)));
        return new CountersReader(
            CncFileDescriptor.createCountersMetaDataBuffer(mapped, header),
            CncFileDescriptor.createCountersValuesBuffer(mapped, header));
    }
}
