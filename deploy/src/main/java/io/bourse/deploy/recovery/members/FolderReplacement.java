package io.bourse.deploy.recovery.members;

import io.bourse.config.FileSync;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.node.BackupNode;
import io.bourse.node.exit.FolderRefusal;
import io.bourse.node.exit.NodeException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/** Gives a member a copy of the data of the others. Until the last step, a failure leaves its folder as it was. */
public record FolderReplacement(int member, Path folder, MemberCopy source, Duration timeout, Progress progress) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss");

    /** Refuses a folder that has committed entries which the other members lack. */
    static void requireNoConflict(final int member, final Path folder) {
        if (FolderRefusal.of(folder).filter(FolderRefusal::isConflict).isPresent()) {
            throw new StartupException("member " + member + " was not replaced, because it has committed entries that the "
                + "others lack. " + FolderRefusal.CONFLICT_ADVICE);
        }
    }

    /**
     * Shortens the copy by a new snapshot, while the member may still run. Any complete snapshot serves, because the log leads on
     * from it.
     */
    void prepare(final SnapshotWait snapshot) {
        final boolean isTaken = snapshot.awaitAnyBut(member, progress, timeout);
        progress.step(isTaken ? "another member has taken a snapshot"
            : "no other member has completed a new snapshot, so the copy begins earlier");
    }

    /** The member must not run, because the copy needs everything that it has acknowledged. */
    void run() {
        requireNoConflict(member, folder);
        final Path copy = beside(folder, ".copy");
        final Path fresh = beside(folder, ".fresh");
        DataFolder.deleteTree(copy);
        DataFolder.deleteTree(fresh);
        try {
            source.once(copy, timeout.toMillis());
            BackupNode.restore(copy, fresh);
            putAside(folder).ifPresent(old -> progress.step("kept the old folder as " + old));
            FileSync.sync(Files.move(fresh, folder).toAbsolutePath().getParent());
        } catch (final IOException | NodeException e) {
            throw new StartupException("member " + member + " was not replaced: " + e.getMessage(), e);
        } finally {
            DataFolder.deleteTree(copy);
        }
        progress.step("made " + folder);
    }

    /** Renames a folder by adding a timestamp. Does nothing if the folder does not exist. */
    public static Optional<Path> putAside(final Path path) throws IOException {
        if (!Files.exists(path)) {
            return Optional.empty();
        }
        final String suffix = ".replaced-" + LocalDateTime.now().format(TIME);
        Path aside = beside(path, suffix);
        for (int number = 2; Files.exists(aside); number++) {
            aside = beside(path, suffix + "-" + number);
        }
        return Optional.of(Files.move(path, aside));
    }

    private static Path beside(final Path path, final String suffix) {
        return path.resolveSibling(path.getFileName() + suffix);
    }
}
