package io.bourse.gateway.testing;

import io.bourse.testing.Seeds;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs Jazzer in a JVM of its own, for 3 s per target. {@code -Dfuzz.seconds} or {@code -Dfuzz.seconds.TARGET} changes that. */
public final class Fuzzer {
    private static final int SECONDS = Integer.getInteger("fuzz.seconds", 3);
    private static final int START_SECONDS_MAX = 180;

    private Fuzzer() {
    }

    /**
     * Fails if an input makes the target throw. Corpus, log and the failing input stay in {@code target/fuzz}.
     *
     * @param target public, with {@code public static void fuzzerTestOneInput(byte[])}
     */
    public static void run(final Class<?> target, final List<byte[]> seeds) throws IOException, InterruptedException {
        final int seconds = Integer.getInteger("fuzz.seconds." + target.getSimpleName(), SECONDS);
        final Path folder = Path.of("target", "fuzz", target.getSimpleName()).toAbsolutePath();
        final Path corpus = Files.createDirectories(folder.resolve("corpus"));
        for (int i = 0; i < seeds.size(); i++) {
            Files.write(corpus.resolve("seed-" + i), seeds.get(i));
        }
        final Path log = folder.resolve("log");
        final String instrumented = "io.bourse.gateway.**:io.bourse.client.**:io.netty.handler.codec.http.**";
        final Process jazzer = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "@" + Path.of("../jvm.options").toAbsolutePath(), "-ea", "-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
            "-XX:MaxDirectMemorySize=1g",
            "-cp", System.getProperty("java.class.path"), "com.code_intelligence.jazzer.Jazzer",
            "--target_class=" + target.getName(), "--instrumentation_includes=" + instrumented,
            "--custom_hook_includes=" + instrumented,
            // This hook fails on the queues of Netty and Agrona.
            "--disabled_hooks=com.code_intelligence.jazzer.sanitizers.UnsafeSanitizer",
            // libFuzzer reads 32 bits, and takes 0 as the request to choose a seed itself.
            "-seed=" + (1 + Math.floorMod(Seeds.seed(), Integer.MAX_VALUE)),
            // On Linux, libFuzzer would count the peak memory of the JVM that has started it. The options above limit memory.
            "-rss_limit_mb=0",
            "-max_total_time=" + seconds, "-max_len=2048", corpus.toString())
            .directory(folder.toFile()).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            assertTrue(jazzer.waitFor(seconds + START_SECONDS_MAX, TimeUnit.SECONDS), "Jazzer hangs, see " + log);
        } finally {
            jazzer.destroyForcibly();
        }
        final List<String> lines = Files.readAllLines(log, StandardCharsets.ISO_8859_1);
        assertEquals(0, jazzer.exitValue(), String.join("\n", lines.subList(Math.max(0, lines.size() - 60), lines.size())));
        System.out.println(target.getSimpleName() + ": " + lines.stream().filter(line -> line.startsWith("Done ")).toList());
    }
}
