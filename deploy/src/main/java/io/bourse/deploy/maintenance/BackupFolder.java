package io.bourse.deploy.maintenance;

import io.aeron.archive.client.AeronArchive;
import io.bourse.deploy.config.DataFolder;
import io.bourse.node.recording.ArchiveCatalog;
import io.bourse.node.recording.Recording;
import io.bourse.persistence.admin.ExportHeader;
import io.bourse.wire.EventFrame;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** The files of one backup. Snapshots, log and events have the layout of a member's folder. */
record BackupFolder(Path root) {
    /** Files of a data folder that belong to the users in its database. */
    static final List<String> KEYS = List.of("secrets/master-key", "demo-credentials.json");

    /** Whether a path within a backup belongs to the copy of the members. */
    static boolean isOfMembers(final String path) {
        return path.startsWith("archive/") || path.startsWith("cluster/");
    }

    /** The file that a process locks while it writes here. */
    FileChannel openLock() throws IOException {
        return FileChannel.open(root.resolve("backup.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /** The full export of PostgreSQL. */
    Path database() {
        return root.resolve("postgres.zip");
    }

    /** The header of an incremental backup; in one of release 0.8.0, also the users. */
    Path users() {
        return root.resolve("users.zip");
    }

    /** The export of the latest run. */
    Path newestExport() {
        return Files.exists(users()) ? users() : database();
    }

    /** Has the number of members, the kind and the {@link #KEYS}, unless the backup is of an installation. */
    DataFolder dataFolder() {
        return DataFolder.at(root.resolve("data-folder"));
    }

    /** Whether persistence can resume from an export with the events of this backup. */
    boolean hasEventsOf(final ExportHeader export) {
        final Recording events = ArchiveCatalog.newest(root.resolve("archive"), EventFrame.STREAM_ID);
        // A backup that was killed has left its recording open.
        return events.startPosition() <= export.eventPosition()
            && (events.stopPosition() == AeronArchive.NULL_POSITION || export.eventPosition() < events.stopPosition());
    }
}
