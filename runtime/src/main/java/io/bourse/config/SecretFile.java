package io.bourse.config;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;
import java.util.UUID;

/** Files that only their owner may read. */
public final class SecretFile {
    private static final int LENGTH_MAX = 4096;
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rw-------");
    static final Set<PosixFilePermission> FORBIDDEN = EnumSet.of(
        PosixFilePermission.GROUP_READ, PosixFilePermission.GROUP_WRITE,
        PosixFilePermission.OTHERS_READ, PosixFilePermission.OTHERS_WRITE);

    private SecretFile() {
    }

    /** @throws IOException if the file is missing, too long, or readable by others */
    public static byte[] read(final Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException("secret file " + file + " does not exist");
        }
        final Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
        if (permissions.stream().anyMatch(FORBIDDEN::contains)) {
            throw new IOException("secret file " + file + " has permissions " + PosixFilePermissions.toString(permissions) +
                ", others could use it: chmod 600 " + file);
        }
        if (Files.size(file) > LENGTH_MAX) {
            throw new IOException("secret file " + file + " is longer than " + LENGTH_MAX + " bytes");
        }
        return Files.readAllBytes(file);
    }

    /** Returns the first line of a secret file; throws if it is missing or readable by others. */
    public static String readText(final Path file) throws IOException {
        return new String(read(file), StandardCharsets.UTF_8).lines().findFirst().orElse("");
    }

    /** Atomically creates a file that only its owner can read. Returns false and changes nothing if the file exists. */
    public static boolean createIfAbsent(final Path file, final byte[] content) throws IOException {
        if (Files.exists(file)) {
            return false;
        }
        final Path draft = draft(file, content);
        try {
            Files.createLink(file, draft);
            return true;
        } catch (final FileAlreadyExistsException another) {
            return false;
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** The first line of a file that a person has saved, without blanks or a byte order mark. Only its owner may read it. */
    public static String readTyped(final Path file) {
        try {
            if (!PosixFilePermissions.toString(Files.getPosixFilePermissions(file)).endsWith("------")) {
                throw new IllegalArgumentException("others can read " + file + ": chmod 600 " + file);
            }
            return Files.readString(file).replace("\uFEFF", "").lines().findFirst().orElse("").strip();
        } catch (final IOException ex) {
            throw new IllegalArgumentException("cannot read " + file + " as UTF-8 text: " + ex, ex);
        }
    }

    /** Writes the content durably into a new file beside {@code file}, accessible to its owner only. A failure leaves none. */
    static Path draft(final Path file, final byte[] content) throws IOException {
        final Path draft = file.resolveSibling(file.getFileName() + "." + UUID.randomUUID() + ".new");
        Files.createFile(draft, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
        try {
            FileSync.sync(Files.write(draft, content));
            return draft;
        } catch (final IOException failure) {
            Files.deleteIfExists(draft);
            throw failure;
        }
    }
}
