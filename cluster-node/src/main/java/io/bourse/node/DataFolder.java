package io.bourse.node;

import io.bourse.config.FileSync;
import io.bourse.node.exit.FolderRefusal;
import io.bourse.node.exit.MemberExit;
import io.bourse.node.exit.NodeException;
import io.bourse.node.recording.ArchiveRepair;
import io.bourse.node.recording.KeptSnapshots;
import io.bourse.node.recording.SnapshotReplay;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * The data folder of a member. It contains {@code archive} and {@code cluster} of Aeron; {@code lock}, which one process
 * holds; {@code running}, which exists from start to clean stop; and {@code refused}, which exists if the data must not be
 * used again. The lock shows whether a process uses the folder, so a restart after a kill need not wait until Aeron's mark
 * files expire.
 */
final class DataFolder implements AutoCloseable {
    private static final String LOCK = "lock";
    private static final String RUNNING = "running";

    private final Path path;
    private final FileChannel channel;

    private DataFolder(final Path path, final FileChannel channel) {
        this.path = path;
        this.channel = channel;
    }

    /**
     * Locks the folder, verifies its recordings, and repairs the effects of an unclean stop.
     *
     * @throws NodeException if the folder is in use by another process, damaged, or marked as refused
     */
    static DataFolder open(final Path path) {
        FileChannel channel = null;
        try {
            Files.createDirectories(path);
            channel = FileChannel.open(path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (tryLock(channel) == null) {
                throw new NodeException("data folder " + path + " is in use by another member: stop it first");
            }
            final DataFolder folder = new DataFolder(path, channel);
            FolderRefusal.of(path).ifPresent(refusal -> {
                throw new NodeException(refusal.exit(), refusal.reason());
            });
            final boolean wasClean = !Files.exists(path.resolve(RUNNING));
            if (!wasClean) {
                folder.deleteMarkFiles();
            }
            ArchiveRepair.repair(folder.archive().toPath(), wasClean);
            KeptSnapshots.read(folder.cluster().toPath())
                .invalidateIncomplete(SnapshotReplay.placeholderIds(folder.archive().toPath()));
            if (wasClean) {
                Files.createFile(path.resolve(RUNNING));
            }
            // Aeron syncs what it creates in these two folders, but not the entries of the folders themselves.
            Files.createDirectories(folder.archive().toPath());
            Files.createDirectories(folder.cluster().toPath());
            FileSync.sync(path);
            FileSync.sync(path.toAbsolutePath().getParent());
            return folder;
        } catch (final IOException failure) {
            closeQuietly(channel);
            throw new NodeException("data folder " + path + " cannot be used: " + failure, failure);
        } catch (final RuntimeException failure) {
            closeQuietly(channel);
            throw failure;
        }
    }

    File archive() {
        return path.resolve("archive").toFile();
    }

    File cluster() {
        return path.resolve("cluster").toFile();
    }

    Path path() {
        return path;
    }

    /** Marks the folder as cleanly closed: its events are on disk, and the next start need not delete mark files. */
    void markClean() {
        try {
            Files.deleteIfExists(path.resolve(RUNNING));
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Whether a member has run on a folder and was stopped on purpose. */
    static boolean isStoppedCleanly(final Path folder) {
        return Files.exists(folder.resolve(LOCK)) && Files.notExists(folder.resolve(RUNNING));
    }

    /** Marks the folder as refused, so that every later start ends with this exit code and reason. */
    void refuse(final MemberExit exit, final String reason) {
        try {
            FileSync.sync(Files.writeString(FolderRefusal.fileIn(path), new FolderRefusal(exit, reason).text()));
            FileSync.sync(path);
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void close() {
        closeQuietly(channel);
    }

    /**
     * Deletes Aeron's mark files, which report a killed process as alive for ten seconds. Keeps node-state.dat, which holds
     * the vote.
     */
    private void deleteMarkFiles() throws IOException {
        Files.deleteIfExists(archive().toPath().resolve("archive-mark.dat"));
        if (!Files.isDirectory(cluster().toPath())) {
            return;
        }
        final List<Path> markFiles;
        try (Stream<Path> files = Files.list(cluster().toPath())) {
            markFiles = files.filter(file -> file.getFileName().toString().startsWith("cluster-mark")).toList();
        }
        for (final Path markFile : markFiles) {
            Files.delete(markFile);
        }
    }

    private static FileLock tryLock(final FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (final OverlappingFileLockException heldInThisProcess) {
            return null;
        }
    }

    private static void closeQuietly(final FileChannel channel) {
        if (channel != null) {
            try {
                channel.close();
            } catch (final IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }
}
