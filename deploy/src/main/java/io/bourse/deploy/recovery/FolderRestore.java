package io.bourse.deploy.recovery;

import io.bourse.config.FileSync;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.KeptItem;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.recovery.PreparedBackup.Part;
import io.bourse.deploy.recovery.members.FolderReplacement;
import io.bourse.deploy.servers.PostgresServer;
import io.bourse.deploy.servers.Servers;
import io.bourse.node.BackupNode;
import io.bourse.node.DiskSpace;
import io.bourse.persistence.database.Postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Restores a backup into a locked data folder. Each part that is being replaced has a mark in {@link DataFolder#restoring}, which
 * keeps the exchange from starting. A repeated restore deletes marked parts, and keeps all others under another name.
 */
final class FolderRestore {
    private final PreparedBackup backup;
    private final DataFolder folder;
    private final Progress progress;
    private final List<Path> marks = new ArrayList<>();

    FolderRestore(final PreparedBackup backup, final DataFolder folder, final Progress progress) {
        this.backup = backup;
        this.folder = folder;
        this.progress = progress;
    }

    /** @param only null for both parts */
    void run(final Part only) throws IOException, SQLException {
        final int memberCount = folder.members().orElseThrow();
        final long membersLength = only == Part.POSTGRES ? 0 : memberCount * backup.memberLength();
        final long databaseLength = only == Part.MEMBERS ? 0 : backup.databaseLength();
        DiskSpace.require(folder.root(), membersLength + databaseLength, "the restored exchange");
        Servers.endOrphans(folder);
        if (only != Part.POSTGRES) {
            restoreMembers(memberCount);
        }
        if (only != Part.MEMBERS) {
            restoreDatabase();
        }
        // The secrets that the keys belong to are in the members' log.
        restoreFiles(only != Part.POSTGRES);
        finish();
    }

    private void restoreMembers(final int memberCount) throws IOException {
        final Path first = folder.root().resolve("member.restored");
        DataFolder.deleteTree(first);
        backup.makeMember(first);
        for (int member = 1; member < memberCount; member++) {
            clear(folder.member(member));
            BackupNode.restore(first, folder.member(member));
            progress.step("made " + folder.member(member));
        }
        clear(folder.member(0));
        Files.move(first, folder.member(0));
        progress.step("made " + folder.member(0));
        folder.markIdentity(backup.files().identity());
    }

    private void restoreDatabase() throws IOException, SQLException {
        clear(folder.postgres());
        try (Servers servers = new Servers(folder)) {
            servers.startPostgres();
            backup.restoreDatabase(Postgres.of(servers.addresses().postgresUrl(), PostgresServer.USER,
                new Secrets(folder.secrets()).postgresPasswordFile()), progress);
        }
    }

    private void restoreFiles(final boolean replaces) throws IOException {
        for (final KeptItem item : List.of(KeptItem.MASTER_KEY, KeptItem.CREDENTIALS)) {
            for (final Path path : item.pathsIn(backup.files().root())) {
                final Path saved = backup.files().root().resolve(path);
                final Path file = folder.root().resolve(path);
                if (Files.notExists(file) || replaces && Files.mismatch(saved, file) >= 0) {
                    putAside(file);
                    DataFolder.copyAtomically(saved, file);
                }
            }
        }
    }

    private void clear(final Path part) throws IOException {
        final Path mark = Files.createDirectories(folder.restoring()).resolve(part.getFileName());
        FileSync.sync(folder.root());
        if (Files.exists(mark)) {
            DataFolder.deleteTree(part);
        } else {
            putAside(part);
            FileSync.sync(folder.root());
            Files.createFile(mark);
        }
        marks.add(mark);
    }

    private void finish() throws IOException {
        FileSync.sync(folder.root());
        for (final Path mark : marks) {
            Files.delete(mark);
        }
        try (Stream<Path> others = Files.list(folder.restoring())) {
            if (others.findAny().isPresent()) {
                throw new IOException("an earlier restore of the other part was interrupted: repeat that one too");
            }
        }
        Files.delete(folder.restoring());
    }

    private void putAside(final Path path) throws IOException {
        FolderReplacement.putAside(path).ifPresent(old -> progress.step("kept " + old));
    }
}
