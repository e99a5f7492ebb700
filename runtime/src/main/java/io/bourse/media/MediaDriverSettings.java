package io.bourse.media;

import io.aeron.driver.MediaDriver;
import io.bourse.config.ClusterEndpoints;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Common settings of the media drivers of all processes: buffer sizes and timeouts. */
public final class MediaDriverSettings {
    /**
     * Time without a sign of life after which a media driver and its clients consider each other dead, in ns: 100 years,
     * which disables the timeout. Driver and clients run in one process and end together. Silence only means that the process
     * was paused or that the host was suspended, and a client that has closed itself cannot be reopened.
     */
    public static final long CLIENT_LIVENESS_TIMEOUT_NS = TimeUnit.DAYS.toNanos(36_500);

    /** Age at which a claimed but uncommitted message is unblocked, in ns; must be above the client liveness timeout. */
    private static final long PUBLICATION_UNBLOCK_TIMEOUT_NS = CLIENT_LIVENESS_TIMEOUT_NS + TimeUnit.DAYS.toNanos(1);
    /** Time without messages from a publisher after which a subscriber's image of it is closed, in ns. */
    private static final long IMAGE_LIVENESS_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(4);
    /** Default term length of a stream, in bytes. A stream uses three terms of shared memory. */
    private static final int TERM_LENGTH = 256 * 1024;
    /** Default term length of IPC streams, in bytes. */
    private static final int IPC_TERM_LENGTH = 1024 * 1024;
    /** Socket buffers, in bytes, where the kernel allows them (net.core.rmem_max, net.core.wmem_max). */
    private static final int SOCKET_BUFFER_LENGTH = 4 * 1024 * 1024;
    /**
     * Buffer bytes per payload byte: Linux charges up to 1,280 bytes of buffer for a packet of 100. Packets that do not fit
     * are dropped and retransmitted.
     */
    private static final int BUFFER_BYTES_PER_BYTE = 8;
    /** With the headers of UDP and IPv4 a packet has 1,404 bytes, which fits the usual MTU of WireGuard. */
    public static final int NETWORK_MTU_LENGTH = 1376;
    /** A recording keeps the MTU of its stream. That of the events must hold the longest frame of release 0.8. */
    private static final int RECORDED_MTU_LENGTH = 1408;
    /** Loopback accepts packets of 64 KB. Each packet costs two system calls, so larger packets are nearly free. */
    private static final int LOOPBACK_MTU_LENGTH = 8 * 1024;

    private static final Path SHARED_MEMORY = Path.of("/dev/shm");
    /**
     * Free shared memory that is required, in bytes: more than the drivers of a local cluster use, and more than the 64 MB
     * that a container has by default.
     */
    public static final long SHARED_MEMORY_ROOM = 512L * 1024 * 1024;

    private MediaDriverSettings() {
    }

    /**
     * Directory for the buffers of a media driver. An existing directory is always used, however much memory is free, so that
     * other processes find a running driver.
     *
     * @param name            of the directory
     * @param preferredOnDisk used if less than 512 MB of shared memory is free: slower, but never too small. Aeron maps only
     *                        files with an ASCII path; for any other path the temporary folder is used
     */
    public static Path directory(final String name, final Path preferredOnDisk) {
        final Path onDisk = StandardCharsets.US_ASCII.newEncoder().canEncode(preferredOnDisk.toString())
            ? preferredOnDisk : Path.of(System.getProperty("java.io.tmpdir"), name);
        final Path inMemory = SHARED_MEMORY.resolve(name);
        if (Files.exists(inMemory) || Files.exists(onDisk)) {
            return Files.exists(inMemory) ? inMemory : onDisk;
        }
        final boolean hasRoom = Files.isWritable(SHARED_MEMORY) &&
            SHARED_MEMORY.toFile().getUsableSpace() >= SHARED_MEMORY_ROOM;
        return hasRoom ? inMemory : onDisk;
    }

    /**
     * Settings of a media driver, for {@link EmbeddedDriver#launch}.
     *
     * @param aeronDirectoryName directory of the buffers; deleted when the driver starts and when it ends
     * @param endpoints          of the cluster members, the only processes with which the driver exchanges packets
     */
    public static MediaDriver.Context context(final String aeronDirectoryName, final ClusterEndpoints endpoints) {
        final ResponsePorts ports = new ResponsePorts(endpoints);
        return endpoints.isOnLoopback() ? context(aeronDirectoryName, true)
            : context(aeronDirectoryName, false).senderPortManager(ports).receiverPortManager(ports)
                .nameResolver(BackgroundResolver.SHARED.keep(endpoints.hosts()));
    }

    /** Like {@link #context(String, ClusterEndpoints)}, for a caller that knows only whether all members are on loopback. */
    public static MediaDriver.Context context(final String aeronDirectoryName, final boolean isOnLoopback) {
        final int bufferLength = socketBufferLength();
        final int mtuLength = isOnLoopback ? LOOPBACK_MTU_LENGTH : NETWORK_MTU_LENGTH;
        final int ipcMtuLength = Math.max(mtuLength, RECORDED_MTU_LENGTH);
        return new MediaDriver.Context()
            .aeronDirectoryName(aeronDirectoryName)
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true)
            .termBufferSparseFile(true)
            .publicationTermBufferLength(TERM_LENGTH)
            .ipcTermBufferLength(IPC_TERM_LENGTH)
            .socketSndbufLength(bufferLength)
            .socketRcvbufLength(bufferLength)
            .initialWindowLength(Math.max(bufferLength / BUFFER_BYTES_PER_BYTE, ipcMtuLength))
            .mtuLength(mtuLength)
            .ipcMtuLength(ipcMtuLength)
            .clientLivenessTimeoutNs(CLIENT_LIVENESS_TIMEOUT_NS)
            .publicationUnblockTimeoutNs(PUBLICATION_UNBLOCK_TIMEOUT_NS)
            .imageLivenessTimeoutNs(IMAGE_LIVENESS_TIMEOUT_NS);
    }

    private static int socketBufferLength() {
        try (DatagramChannel probe = DatagramChannel.open()) {
            probe.setOption(StandardSocketOptions.SO_SNDBUF, SOCKET_BUFFER_LENGTH);
            probe.setOption(StandardSocketOptions.SO_RCVBUF, SOCKET_BUFFER_LENGTH);
            return Math.min(SOCKET_BUFFER_LENGTH, Math.min(
                probe.getOption(StandardSocketOptions.SO_SNDBUF), probe.getOption(StandardSocketOptions.SO_RCVBUF)));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot open a UDP socket: " + e.getMessage(), e);
        }
    }
}
