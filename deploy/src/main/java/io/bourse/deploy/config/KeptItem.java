package io.bourse.deploy.config;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Everything that must be kept to recover an exchange. Backups, {@code check setup} and the manual follow this list. */
public enum KeptItem {
    MEMBERS("the members' log, snapshots and events", Backup.ALWAYS, HostRole.MEMBER, "`data-dir` of a member", "member-?"),
    DATABASE("the database", Backup.ALWAYS, HostRole.PERSISTENCE, "PostgreSQL", "postgres"),
    FORMAT("the format and kind of a data folder", Backup.OF_DATA_FOLDER, null, "", "VERSION", "KIND"),
    CREDENTIALS("the first API keys", Backup.OF_DATA_FOLDER, null, "", "demo-credentials.json"),
    MASTER_KEY("the master key, and those that a rotation has retired", Backup.OF_DATA_FOLDER, HostRole.GATEWAY,
        "the folder that `cluster init` wrote", "secrets/master-key", "secrets/master-key.until-*"),
    CLUSTER_KEY("the cluster key and the passwords of the stores", Backup.RENEWED_IN_DATA_FOLDER, HostRole.MEMBER,
        "the folder that `cluster init` wrote", "secrets/cluster-key", "secrets/*-password"),
    BACKUP_KEY("the key of the backup store", Backup.NEVER, HostRole.PERSISTENCE, "the folder that `cluster init` wrote"),
    WALLET("the wallet's keys, settings and passphrase, and its recovery phrase", Backup.NEVER, HostRole.WALLET,
        "`wallet-dir` and `passphrase-file`", "wallet", "secrets/wallet-passphrase"),
    NODE_WALLET("the wallet of each Bitcoin node", Backup.NEVER, HostRole.WALLET, "the node, by `backupwallet`");

    private final String title;
    private final Backup backup;
    private final HostRole role;
    private final String placeInInstallation;
    private final List<String> patterns;

    /** Whether {@code cluster backup} copies an item. */
    public enum Backup { ALWAYS, OF_DATA_FOLDER, RENEWED_IN_DATA_FOLDER, NEVER }

    /** @param role the role that uses it in an installation; null if an installation does not have it */
    KeptItem(
        final String title, final Backup backup, final HostRole role, final String placeInInstallation,
        final String... patterns) {
        this.title = title;
        this.backup = backup;
        this.role = role;
        this.placeInInstallation = placeInInstallation;
        this.patterns = List.of(patterns);
    }

    /** The items that a backup of a data folder copies as plain files. */
    public static List<KeptItem> copiedAsFiles() {
        return Stream.of(values()).filter(item -> item.backup == Backup.OF_DATA_FOLDER).toList();
    }

    /** The items of a data folder that no backup has. */
    public static List<KeptItem> outsideBackupOf(final DataFolder folder) {
        return Stream.of(values()).filter(item -> item.role == HostRole.WALLET && Files.exists(folder.wallet())).toList();
    }

    /** The items of an installation that no backup has. */
    public static List<KeptItem> outsideBackupOfInstallation() {
        return Stream.of(values()).filter(item -> item.backup != Backup.ALWAYS && item.role != null).toList();
    }

    /** What it is, in the middle of a sentence. */
    public String title() {
        return title;
    }

    public Backup backup() {
        return backup;
    }

    /** Whether a role of a host uses it. */
    public boolean isOn(final HostFile host) {
        return role != null && host.has(role);
    }

    /** Empty if an installation does not have it. */
    public String placeInInstallation() {
        return placeInInstallation;
    }

    /** Its paths within a data folder. The last name of each may have wildcards. */
    public List<String> patterns() {
        return patterns;
    }

    /** The paths that it has in a data folder at present, relative to that folder. */
    public List<Path> pathsIn(final Path root) throws IOException {
        final List<Path> paths = new ArrayList<>();
        for (final String pattern : patterns) {
            final Path place = root.resolve(pattern);
            if (Files.isDirectory(place.getParent())) {
                try (DirectoryStream<Path> found = Files.newDirectoryStream(place.getParent(), place.getFileName().toString())) {
                    found.forEach(path -> paths.add(root.relativize(path)));
                }
            }
        }
        return paths;
    }
}
