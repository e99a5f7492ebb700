package io.bourse.node.exit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Why no member may start on a data folder. It is kept in that folder, in the file {@code refused}.
 *
 * @param exit   {@link MemberExit#DIVERGED} or {@link MemberExit#CONFLICT}
 * @param reason what has happened and what to do, for the operator
 */
public record FolderRefusal(MemberExit exit, String reason) {
    /** What an operator does when the members have different histories. */
    public static final String CONFLICT_ADVICE = "Delete and replace nothing, because this may be the only copy of acknowledged "
        + "commands. Stop the gateways, and follow docs/operate/runbooks.md#conflicting-histories";

    private static final String CONFLICT_PREFIX = "CONFLICT: ";

    /** The file in a data folder. */
    public static Path fileIn(final Path folder) {
        return folder.resolve("refused");
    }

    /** The refusal of a data folder; empty if it may be used. */
    public static Optional<FolderRefusal> of(final Path folder) {
        if (Files.notExists(fileIn(folder))) {
            return Optional.empty();
        }
        try {
            final String text = Files.readString(fileIn(folder)).trim();
            return Optional.of(text.startsWith(CONFLICT_PREFIX)
                ? new FolderRefusal(MemberExit.CONFLICT, text.substring(CONFLICT_PREFIX.length()))
                : new FolderRefusal(MemberExit.DIVERGED, text));
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Whether the folder has committed entries that the other members lack. */
    public boolean isConflict() {
        return exit == MemberExit.CONFLICT;
    }

    /** The content of the file. */
    public String text() {
        return (isConflict() ? CONFLICT_PREFIX : "") + reason + "\n";
    }
}
