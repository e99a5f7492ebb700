package io.bourse.benchmarks;

import io.bourse.deploy.process.JvmCommand;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Runs the same command in several virtual machines, because the compiler produces different code in different starts. */
final class JvmStarts {
    private JvmStarts() {
    }

    /** Returns for each engine and stream the result of its slowest start. */
    static List<Result> lowest(final List<String> arguments, final int starts, final Consumer<String> progress)
        throws IOException, InterruptedException {
        final Map<List<String>, Result> lowest = new LinkedHashMap<>();
        for (int start = 1; start <= starts; start++) {
            for (final Result result : run(arguments)) {
                progress.accept(String.format("start %d of %d: %s %s %.2f M messages/s", start, starts, result.file(),
                    result.engine(), result.messagesPerSecond() / 1e6));
                lowest.merge(List.of(result.engine(), result.file()), result, JvmStarts::slower);
            }
        }
        return List.copyOf(lowest.values());
    }

    private static Result slower(final Result one, final Result other) {
        if (!one.sha256().equals(other.sha256())) {
            throw new IllegalStateException(one.engine() + " reports different results between starts on " + one.file());
        }
        return other.messagesPerSecond() < one.messagesPerSecond() ? other : one;
    }

    private static List<Result> run(final List<String> arguments) throws IOException, InterruptedException {
        final List<String> command = JvmCommand.ofThisProcess();
        command.add(Bench.class.getName());
        command.addAll(arguments);
        // If an option is given twice, the last one counts.
        command.addAll(List.of("--starts", "1", "--raw", "--quiet"));
        final Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        final List<Result> results = process.inputReader(StandardCharsets.UTF_8).lines().map(Result::parse).toList();
        final int exitCode = process.waitFor();
        if (exitCode != 0 && results.isEmpty()) {
            throw new BenchException("a virtual machine ended with exit code " + exitCode);
        }
        return results;
    }
}
