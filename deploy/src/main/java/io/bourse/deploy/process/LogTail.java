package io.bourse.deploy.process;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** The end of a log file, for error messages. */
public final class LogTail {
    /** Maximum number of bytes read from the end of the file. */
    private static final int LENGTH_MAX = 16 * 1024;

    private LogTail() {
    }

    public static String of(final Path file, final int count) {
        try (RandomAccessFile reader = new RandomAccessFile(file.toFile(), "r")) {
            final byte[] end = new byte[(int) Math.min(reader.length(), LENGTH_MAX)];
            reader.seek(reader.length() - end.length);
            reader.readFully(end);
            final List<String> lines = new String(end, StandardCharsets.UTF_8).lines().toList();
            return String.join(" | ", lines.subList(Math.max(0, lines.size() - count), lines.size()));
        } catch (final IOException e) {
            return "(" + e + ")";
        }
    }
}
