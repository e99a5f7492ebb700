package io.bourse.deploy;

import io.bourse.config.Durability;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.ExchangeOptions;
import io.bourse.deploy.config.Ports;
import io.bourse.deploy.process.HealthCheck;
import io.bourse.deploy.process.JvmCommand;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.roles.RoleProcess;
import io.bourse.deploy.servers.RunFile;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Starts {@code up} in a background process and shows its output until the exchange is ready. */
final class Detached {
    /** Longest time between two steps of a start. */
    private static final long SILENCE_MS_MAX = 180_000;
    private static final long WELCOME_TIMEOUT_MS = 30_000;

    private Detached() {
    }

    /** Returns the exit code. */
    static int start(
        final DataFolder folder, final ExchangeOptions options, final Optional<Durability> durability, final Progress progress) {
        // Reports errors here, where possible, rather than in the background process.
        if (folder.members().isPresent()) {
            RoleProcess.requireNoneRunning(folder);
        }
        Ports.requireFreeHttpPort(options.httpPort());
        final Path output;
        try {
            output = Files.createTempFile("bourse-up", ".log");
        } catch (final IOException e) {
            throw new StartupException("cannot make a temporary file: " + e, e);
        }
        final Process process = launch(folder, options, durability, output);
        final Tail tail = new Tail(output, progress);
        final BooleanSupplier hasEnded = () -> !process.isAlive() || isReadyBy(folder, process);
        boolean isAdvancing = true;
        while (isAdvancing && !hasEnded.getAsBoolean()) {
            isAdvancing = Processes.await(() -> tail.show() || hasEnded.getAsBoolean(), SILENCE_MS_MAX);
        }
        tail.show();
        if (!isAdvancing || !process.isAlive()) {
            progress.say("the exchange did not start" + (isAdvancing ? "" : ": nothing followed the last step for "
                + SILENCE_MS_MAX / 1000 + " s, and its health is " + HealthCheck.of("http://127.0.0.1:" + options.httpPort())
                .text()) + "; see " + folder.log());
            process.destroy();
            return 1;
        }
        // Wait for the last output, which the process may not have written yet.
        Processes.await(() -> {
            tail.show();
            return tail.hasSeen(UpCommand.LAST_LINE) || !process.isAlive();
        }, WELCOME_TIMEOUT_MS);
        progress.say("It runs as process " + process.pid() + "; ./bourse down --data " + folder.root() + " stops it.");
        return 0;
    }

    private static boolean isReadyBy(final DataFolder folder, final Process process) {
        return RunFile.read(folder).filter(run -> run.path("pid").asLong() == process.pid()).isPresent();
    }

    private static Process launch(
        final DataFolder folder, final ExchangeOptions options, final Optional<Durability> durability, final Path output) {
        final List<String> command = new ArrayList<>(Processes.ownSession());
        command.addAll(JvmCommand.ofThisProcess());
        command.addAll(List.of(Bourse.class.getName(), "up", "--data", folder.root().toString(),
            "--http-port", Integer.toString(options.httpPort()),
            "--binary-port", Integer.toString(options.binaryPort()),
            "--members", Integer.toString(options.membersFor(folder)),
            "--cluster-port-base", Integer.toString(options.clusterPortBase())));
        options.identity().ifPresent(identity -> command.add("--identity=" + identity));
        durability.ifPresent(given -> command.add("--durability=" + given));
        command.addAll(options.gatewayOptions());
        if (!options.demoBot()) {
            command.add("--no-demo");
        }
        if (options.isReset()) {
            command.add("--reset");
        }
        try {
            return new ProcessBuilder(command).redirectInput(Path.of("/dev/null").toFile())
                .redirectErrorStream(true).redirectOutput(output.toFile()).start();
        } catch (final IOException e) {
            throw new StartupException("cannot start " + command.getFirst() + ": " + e, e);
        }
    }

    /** Prints the lines appended to a file. */
    private static final class Tail {
        private final Path file;
        private final Progress progress;
        private final StringBuilder seen = new StringBuilder();
        private long position;

        private Tail(final Path file, final Progress progress) {
            this.file = file;
            this.progress = progress;
        }

        /** Returns whether there was a new line. */
        private boolean show() {
            try (RandomAccessFile reader = new RandomAccessFile(file.toFile(), "r")) {
                final byte[] news = new byte[(int) (reader.length() - position)];
                reader.seek(position);
                reader.readFully(news);
                final String text = new String(news, StandardCharsets.UTF_8);
                final int end = text.lastIndexOf('\n') + 1;
                position += text.substring(0, end).getBytes(StandardCharsets.UTF_8).length;
                seen.append(text, 0, end);
                text.substring(0, end).lines().filter(line -> !line.equals(UpCommand.LAST_LINE)).forEach(progress::say);
                return end > 0;
            } catch (final IOException e) {
                throw new StartupException("cannot read " + file + ": " + e, e);
            }
        }

        private boolean hasSeen(final String text) {
            return seen.indexOf(text) >= 0;
        }
    }
}
