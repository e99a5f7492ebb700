package io.bourse.node.snapshot;

import io.bourse.config.BackgroundPriority;
import io.bourse.node.recording.SnapshotReplay;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The process that computes a snapshot, and the member's end of its pipe. It has its own heap, so its collections never pause the
 * member, and it changes no file. It sends each message after its length, and the length 0 at the end.
 */
public final class SnapshotWriter implements AutoCloseable {
    private static final long DURATION_MINUTES_MAX = 120;
    private static final int BUFFER_LENGTH = 64 * 1024;
    private static final int MESSAGE_LENGTH_MAX = 64 * 1024;
    private static final int END = 0;
    /** In place of a length, this says that the reason of a failure follows. */
    private static final int FAILURE = -1;
    private static final int EXIT_SECONDS_MAX = 10;
    /**
     * Nearly all objects live until the end, so they are promoted at once. Standard output carries the snapshot, and must get no
     * message of the JVM.
     */
    private static final List<String> JVM_OPTIONS = List.of(
        "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED", "--add-opens=java.base/java.util.zip=ALL-UNNAMED",
        "-XX:+UseSerialGC", "-Xmn32m", "-XX:MaxTenuringThreshold=0", "-XX:+UseCompactObjectHeaders", "-XX:-UsePerfData",
        "-XX:FreqInlineSize=100", "-XX:InlineSmallCode=1000", "-Xlog:disable", "-XX:+DisplayVMOutputToStderr");

    private final byte[] bytes = new byte[MESSAGE_LENGTH_MAX];
    private final UnsafeBuffer message = new UnsafeBuffer(bytes);
    private final Process process;
    private final DataInputStream in;

    /** Starts the process. Its heap is reserved at once, so that it grows without full collections. */
    SnapshotWriter(
        final Path folder, final SnapshotRegistry.Placeholder placeholder, final String classPath, final long heapLength)
        throws IOException {
        final String heap = (heapLength >> 20) + "m";
        final List<String> command = new ArrayList<>(BackgroundPriority.expendablePrefix());
        command.addAll(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xms" + heap, "-Xmx" + heap));
        command.addAll(JVM_OPTIONS);
        command.addAll(List.of(SnapshotWriter.class.getName(), folder.toString(),
            Long.toString(placeholder.service().recordingId), Long.toString(placeholder.logPosition())));
        final ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("CLASSPATH", classPath);
        // These may name another collector, or an agent with the member's port.
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        process = builder.start();
        process.onExit().orTimeout(DURATION_MINUTES_MAX, TimeUnit.MINUTES).exceptionally(_ -> process.destroyForcibly());
        in = new DataInputStream(new BufferedInputStream(process.getInputStream(), BUFFER_LENGTH));
    }

    /** Takes a member's folder, the recording id of a placeholder and its log position. */
    public static void main(final String[] args) {
        System.setOut(System.err);
        Thread.ofPlatform().daemon().start(SnapshotWriter::endWithMember);
        try (DataOutputStream out =
            new DataOutputStream(new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), BUFFER_LENGTH))) {
            write(Path.of(args[0]), Long.parseLong(args[1]), Long.parseLong(args[2]), out);
        } catch (final IOException memberHasEnded) {
            System.exit(1);
        }
    }

    /** Waits for the next message, which is valid until the following one. It returns null after the last. */
    DirectBuffer next() throws IOException, InterruptedException {
        try {
            final int length = in.readInt();
            if (length == END) {
                return null;
            }
            if (length == FAILURE) {
                throw new IOException(in.readUTF());
            }
            in.readFully(bytes, 0, length);
            message.wrap(bytes, 0, length);
            return message;
        } catch (final EOFException ended) {
            process.waitFor(EXIT_SECONDS_MAX, TimeUnit.SECONDS);
            throw new IOException("its writer has ended with exit code " + process.exitValue()
                + "; check that the host has memory for a second heap");
        }
    }

    /** Returns when the process has given back its memory. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().completeOnTimeout(process, EXIT_SECONDS_MAX, TimeUnit.SECONDS).join();
    }

    private static void write(final Path folder, final long recordingId, final long logPosition, final DataOutputStream out)
        throws IOException {
        try {
            SnapshotReplay.write(folder, recordingId, logPosition, (buffer, length) -> send(buffer, length, out));
            out.writeInt(END);
        } catch (final IOException | RuntimeException | VirtualMachineError failure) {
            out.writeInt(FAILURE);
            out.writeUTF(failure.toString());
        }
    }

    private static void send(final DirectBuffer buffer, final int length, final DataOutputStream out) {
        try {
            out.writeInt(length);
            out.write(buffer.byteArray(), buffer.wrapAdjustment(), length);
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The member never writes to this pipe, which closes when the member ends in any way. */
    private static void endWithMember() {
        try {
            System.in.read();
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }
}
