package io.bourse.deploy.roles;

import io.bourse.config.BackgroundPriority;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.process.JvmCommand;
import io.bourse.deploy.process.PidFile;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.RoleExit;
import io.bourse.deploy.process.StartupException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** The process of a role. It is identified by a pid file in the data folder. */
public record RoleProcess(DataFolder folder, String name) {
    private static final String REQUEST = ".wanted";
    private static final String END = ".end";
    private static final String RESTARTING = ".restarting";
    private static final List<String> CONSUMERS = List.of(RoleConfiguration.PERSISTENCE, RoleConfiguration.MARKET_DATA);

    /**
     * Starts a JVM.
     *
     * @param java  program, options and class path, see {@link JvmCommand#common}
     * @param words additional JVM options, the main class of the role and its arguments
     */
    public Process start(final List<String> java, final List<String> words) {
        final boolean isConsumer = CONSUMERS.contains(name);
        final List<String> command = new ArrayList<>(isConsumer ? BackgroundPriority.prefix() : Processes.ownSession());
        command.addAll(java);
        command.addAll(words);
        final Path log = logFile();
        try {
            final Process process = new ProcessBuilder(command)
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())).start();
            pidFile().write(process.toHandle());
            return process;
        } catch (final IOException e) {
            throw new StartupException("cannot start " + name + " with " + command.getFirst() + ": " + e, e);
        }
    }

    /** The process, if it is running. */
    public Optional<ProcessHandle> process() {
        return pidFile().process();
    }

    /**
     * Requests that the {@link Supervisor} starts the role from its argument file and restarts it whenever it ends by
     * itself. The role runs the program version of this process, which may be newer than that of the supervisor.
     */
    public void want() {
        want(JvmCommand.common());
    }

    void want(final List<String> java) {
        forgetEnd();
        write(REQUEST, UUID.randomUUID() + "\n" + String.join("\n", java));
        endRestart();
    }

    /** Withdraws the request, so that the role is not restarted. Call it before stopping the role. */
    public void dismiss() {
        delete(REQUEST);
        forgetEnd();
    }

    /** Notes that the role is about to be stopped only for a restart, so that another command can finish that. */
    public void beginRestart() {
        write(RESTARTING, "");
    }

    /** Removes the note of {@link #beginRestart}. */
    public void endRestart() {
        delete(RESTARTING);
    }

    /** The roles whose restart has begun and not ended. */
    public static List<RoleProcess> restarting(final DataFolder folder) {
        return withFile(folder, RESTARTING);
    }

    /** Unique id of the current {@link #want} request; empty if there is none. */
    Optional<String> request() {
        return read(REQUEST).map(List::getFirst);
    }

    /** Java command of the current request; by default that of this process. */
    List<String> requestedJava() {
        return read(REQUEST).filter(lines -> lines.size() > 1).map(lines -> lines.subList(1, lines.size()))
            .orElseGet(JvmCommand::common);
    }

    /** How the role last ended by itself; empty if it has been restarted since. */
    public Optional<RoleExit> end() {
        return read(END).map(RoleExit::parse);
    }

    void noteEnd(final RoleExit end) {
        write(END, end.asText());
    }

    void forgetEnd() {
        delete(END);
    }

    private Path file(final String suffix) {
        return folder.run().resolve(name + suffix);
    }

    private void write(final String suffix, final String text) {
        try {
            DataFolder.writeAtomically(file(suffix), text, "rw-------");
        } catch (final IOException e) {
            throw new StartupException("cannot write " + file(suffix) + ": " + e, e);
        }
    }

    private Optional<List<String>> read(final String suffix) {
        try {
            return Optional.of(Files.readAllLines(file(suffix)));
        } catch (final IOException e) {
            return Optional.empty();
        }
    }

    private void delete(final String suffix) {
        try {
            Files.deleteIfExists(file(suffix));
        } catch (final IOException e) {
            throw new StartupException("cannot remove " + file(suffix) + ": " + e, e);
        }
    }

    /** File with the output of the process. */
    public Path logFile() {
        return folder.log().resolve(name + ".log");
    }

    public PidFile pidFile() {
        return folder.pidFile(name);
    }

    /** All roles of a data folder that have a pid file, running or not. */
    public static List<RoleProcess> all(final DataFolder folder) {
        return withFile(folder, ".pid");
    }

    /** All roles with a start request, see {@link #want}. */
    public static List<RoleProcess> requested(final DataFolder folder) {
        return withFile(folder, REQUEST);
    }

    private static List<RoleProcess> withFile(final DataFolder folder, final String suffix) {
        if (!Files.isDirectory(folder.run())) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder.run())) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(suffix))
                .map(name -> new RoleProcess(folder, name.substring(0, name.length() - suffix.length())))
                .filter(role -> !role.name().equals("redis"))
                .sorted(Comparator.comparing(RoleProcess::name)).toList();
        } catch (final IOException e) {
            throw new StartupException("cannot read " + folder.run() + ": " + e, e);
        }
    }

    /**
     * Checks that no process is running on a data folder.
     *
     * @throws StartupException if one is running
     */
    public static void requireNoneRunning(final DataFolder folder) {
        for (final RoleProcess role : all(folder)) {
            role.process().ifPresent(process -> {
                throw new StartupException(folder.root() + " is in use: " + role.name() + " runs as process " + process.pid()
                    + "; stop it with ./bourse down --data " + folder.root() + ", or choose another folder with --data DIR");
            });
        }
    }
}
