package io.bourse.deploy.process;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Limits the size of the files that capture process output. A file that is too long is copied and truncated, because the
 * process keeps it open for appending. A line written between the copy and the truncation is lost.
 */
public final class LogRotation {
    /** Maximum length of a file, in bytes. */
    public static final long LENGTH_MAX = 10 * 1024 * 1024;
    /** Number of old files kept for each log: {@code gateway.1.log}, the newest, to {@code gateway.5.log}. */
    static final int KEPT = 5;

    private static final Logger LOGGER = LoggerFactory.getLogger(LogRotation.class);
    /** Excludes rotated files and the log that Logback rotates, see bourse-up-logback.xml. */
    private static final Pattern WRITTEN_TO = Pattern.compile("(?!bourse\\.)[^.]+\\.log");

    private LogRotation() {
    }

    /** Checks every log file of a folder once. */
    public static void rotate(final Path folder, final long lengthMax) {
        try (Stream<Path> files = Files.list(folder)) {
            final List<Path> grown = files.filter(file -> WRITTEN_TO.matcher(file.getFileName().toString()).matches())
                .filter(file -> file.toFile().length() > lengthMax).toList();
            for (final Path file : grown) {
                rotate(file);
            }
        } catch (final IOException | UncheckedIOException e) {
            LOGGER.warn("logs in {} are not rotated: {}", folder, e.toString());
        }
    }

    private static void rotate(final Path file) throws IOException {
        for (int i = KEPT - 1; i >= 1; i--) {
            if (Files.exists(older(file, i))) {
                Files.move(older(file, i), older(file, i + 1), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        Files.copy(file, older(file, 1));
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(0);
        }
    }

    private static Path older(final Path file, final int number) {
        return file.resolveSibling(file.getFileName().toString().replaceFirst("log$", number + ".log"));
    }
}
