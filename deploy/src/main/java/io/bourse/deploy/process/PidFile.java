package io.bourse.deploy.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Stores the id of a process and its {@link Processes#identity}, so that later processes of this launcher can find it. The
 * file is in the {@code run} folder of a data folder.
 */
public record PidFile(Path path) {
    /** Name of the pid file of {@code ./bourse up}. */
    public static final String ALL_IN_ONE = "bourse";

    /** Writes the file for a process. */
    public void write(final ProcessHandle process) {
        try {
            Files.writeString(path, process.pid() + " " + Processes.identity(process.pid()).orElse("ended") + "\n");
        } catch (final IOException e) {
            throw new StartupException("cannot write " + path + ": " + e, e);
        }
    }

    /** The stored process, if it is still running. A different process with the same id is ignored. */
    public Optional<ProcessHandle> process() {
        try {
            final String[] words = Files.readString(path).trim().split(" ", 2);
            final long pid = Long.parseLong(words[0]);
            final String identity = words[1];
            return Processes.identity(pid).flatMap(present -> ProcessHandle.of(pid)
                .filter(process -> identity.equals(present) || identity.equals(startMs(process))));
        } catch (final IOException | NumberFormatException | ArrayIndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }

    /** The identity of a process in a folder of data format 2. */
    private static String startMs(final ProcessHandle process) {
        return process.info().startInstant().map(start -> Long.toString(start.toEpochMilli())).orElse("");
    }

    /** Removes the file. */
    public void delete() {
        try {
            Files.deleteIfExists(path);
        } catch (final IOException e) {
            throw new StartupException("cannot remove " + path + ": " + e, e);
        }
    }
}
