package io.bourse.deploy.reference;

import io.bourse.deploy.config.KeptItem;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What must be kept to recover an exchange. */
final class KeepPage {
    private KeepPage() {
    }

    static String text() {
        return new Page("What to keep", "KeptItem").paragraph("""
            This is everything that a recovery needs. `bourse cluster backup` copies a part of it while the exchange runs, and it
            and `bourse check setup` name the rest. To copy a data folder by hand, stop the exchange and copy all of these paths
            together. See [Backup and restore](../operate/backup.md).""")
            .table(Stream.of(KeptItem.values()).map(KeepPage::row).toList(),
                "What", "In a data folder", "In an installation", "In a backup").toString();
    }

    private static List<String> row(final KeptItem item) {
        return List.of(Character.toUpperCase(item.title().charAt(0)) + item.title().substring(1),
            item.patterns().stream().map(Page::code).collect(Collectors.joining(", ")), item.placeInInstallation(),
            switch (item.backup()) {
                case ALWAYS -> "Yes";
                case OF_DATA_FOLDER -> "Only in that of a data folder";
                case RENEWED_IN_DATA_FOLDER -> "No, but a restored data folder gets new ones";
                case NEVER -> "No";
            });
    }
}
