package io.bourse.config;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/**
 * Reads and writes key files, which have one key per line and are accessible to their owner only. Exception messages never
 * contain keys.
 */
final class KeyFile {
    private static final int LENGTH_MAX = 1_024;

    private KeyFile() {
    }

    /** Writes a file atomically, accessible to its owner only. Replaces an existing file. */
    static void write(final Path file, final String text) throws IOException {
        final Path draft = SecretFile.draft(file, text.getBytes(StandardCharsets.US_ASCII));
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    static List<String> lines(final Path file) {
        try {
            if (!Files.isRegularFile(file)) {
                throw new IllegalArgumentException("key file " + file + " does not exist or is not a file");
            }
            final Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
            if (permissions.stream().anyMatch(SecretFile.FORBIDDEN::contains)) {
                throw new IllegalArgumentException("key file " + file + " has permissions " +
                    PosixFilePermissions.toString(permissions) + ", others could use it: chmod 600 " + file);
            }
            if (Files.size(file) > LENGTH_MAX) {
                throw malformed(file, "a key");
            }
            final List<String> lines = Files.readString(file, StandardCharsets.ISO_8859_1).lines().map(String::trim)
                .filter(line -> !line.isEmpty()).toList();
            if (lines.isEmpty() || lines.size() > PrincipalKey.KEYS_MAX) {
                throw malformed(file, "a key");
            }
            return lines;
        } catch (final IOException unreadable) {
            throw new IllegalArgumentException("key file " + file + " cannot be read: " + unreadable, unreadable);
        }
    }

    static byte[] key(final Path file, final String digits) {
        try {
            final byte[] key = HexFormat.of().parseHex(digits);
            if (key.length == PrincipalKey.KEY_LENGTH) {
                return key;
            }
        } catch (final IllegalArgumentException noDigits) {
            // Not used as the cause: its message may contain most of a key.
            throw malformed(file, "64 hexadecimal digits at the end");
        }
        throw malformed(file, "64 hexadecimal digits at the end");
    }

    static IllegalArgumentException malformed(final Path file, final String line) {
        return new IllegalArgumentException("key file " + file + " is invalid: it must have one line, or two while a key is" +
            " being replaced, and each must have " + line);
    }
}
