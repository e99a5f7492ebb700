package io.bourse.node.recording;

import io.aeron.cluster.RecordingLog;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Transfers the files of a member to another host. Each file is sent as its name, its length and its bytes; an empty name ends
 * the transfer.
 */
public final class RecordingTransfer {
    private static final String CATALOG = "archive/" + ArchiveCatalog.FILE;
    private static final String RECORDING_LOG = "cluster/" + RecordingLog.RECORDING_LOG_FILE_NAME;
    private static final Pattern NAME = Pattern.compile("(archive|cluster)/\\w[\\w.-]*");
    private static final int BUFFER_LENGTH = 64 * 1024;

    private RecordingTransfer() {
    }

    /**
     * Sends what a member, which may be running, has recorded until now, for a {@link ClusterAudit}. Damaged recordings are sent
     * as they are. A member cannot start from the copy.
     *
     * @throws IOException also if a snapshot, a purge or an election interferes; the transfer may be repeated
     */
    public static void send(final int memberId, final Path folder, final DataOutputStream out) throws IOException {
        final byte[] recordingLog = Files.readAllBytes(folder.resolve(RECORDING_LOG));
        final byte[] catalog = Files.readAllBytes(folder.resolve(CATALOG));
        final MemberRecordings member = MemberRecordings.read(memberId, folder);
        if (member.log() == null || !Arrays.equals(catalog, Files.readAllBytes(folder.resolve(CATALOG)))) {
            throw new IOException("recordings were started, stopped or purged while they were read");
        }
        send(RECORDING_LOG, new ByteArrayInputStream(recordingLog), recordingLog.length, out);
        send(CATALOG, new ByteArrayInputStream(catalog), catalog.length, out);
        for (final MemberRecordings.Range range : Stream.concat(member.events().stream(), Stream.of(member.log())).toList()) {
            send(member, range.recording(), range.damage().isEmpty() ? range.end() : Long.MAX_VALUE, out);
        }
        for (final MemberRecordings.Snapshot snapshot : member.snapshots()) {
            send(member, snapshot.recording(), snapshot.recording().stopPosition(), out);
        }
        member.requireThere();
        out.writeUTF("");
    }

    /** Sends the whole folder of a member that does not run. */
    public static void sendFolder(final Path folder, final DataOutputStream out) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (final Path file : files.filter(each -> NAME.matcher(folder.relativize(each).toString()).matches()).toList()) {
                try (InputStream in = Files.newInputStream(file)) {
                    send(folder.relativize(file).toString(), in, Files.size(file), out);
                }
            }
        }
        out.writeUTF("");
    }

    /**
     * Stores a transfer in a folder.
     *
     * @throws IOException if the transfer is incomplete or names a file outside the folder
     */
    public static void receive(final DataInputStream in, final Path folder) throws IOException {
        for (String name = in.readUTF(); !name.isEmpty(); name = in.readUTF()) {
            if (!NAME.matcher(name).matches()) {
                throw new IOException("not a file of a member: " + name);
            }
            Files.createDirectories(folder.resolve(name).getParent());
            try (OutputStream file = Files.newOutputStream(folder.resolve(name))) {
                copy(in, in.readLong(), file);
            }
        }
    }

    /** Stops at {@code end}: a copy of later bytes could have holes where the member was writing. */
    private static void send(final MemberRecordings member, final Recording recording, final long end, final DataOutputStream out)
        throws IOException {
        try (RecordingReader reader = member.reader(recording)) {
            final long lastBase = Math.min(end - 1, reader.newestBase());
            for (long base = reader.baseOf(recording.startPosition()); base <= lastBase; base += recording.segmentLength()) {
                final Path file = reader.fileOf(base);
                // The audit reports a missing segment.
                if (Files.exists(file)) {
                    try (InputStream in = Files.newInputStream(file)) {
                        send("archive/" + file.getFileName(), in, Math.min(Files.size(file), end - base), out);
                    }
                }
            }
        }
    }

    private static void send(final String name, final InputStream in, final long length, final DataOutputStream out)
        throws IOException {
        out.writeUTF(name);
        out.writeLong(length);
        copy(in, length, out);
    }

    private static void copy(final InputStream in, final long length, final OutputStream out) throws IOException {
        final byte[] buffer = new byte[BUFFER_LENGTH];
        for (long remaining = length; remaining > 0; remaining -= BUFFER_LENGTH) {
            final int part = (int) Math.min(remaining, BUFFER_LENGTH);
            if (in.readNBytes(buffer, 0, part) < part) {
                throw new EOFException("a file is incomplete");
            }
            out.write(buffer, 0, part);
        }
    }
}
