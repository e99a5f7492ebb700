package io.bourse.simulator.loader;

import org.junit.jupiter.api.Test;

import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Comparing two runs finds a missing replacement only if the seed reaches its call, so this test reads all calls. */
final class RedirectingLoaderTest {
    private static final Pattern MODULE = Pattern.compile(".*/(target/classes|bourse-[a-z-]+-[0-9.]+\\.jar)");
    private static final Pattern UNSEEDED = Pattern.compile(".*/(ThreadLocalRandom|SecureRandom)\\.(?!current|<init>).*" +
        "|java/util/(Splittable)?Random\\.<init>\\(\\)V|java/lang/(Strict)?Math\\.random.*|java/util/UUID\\.randomUUID.*");

    private record Call(String caller, MemberRefEntry method) {
        String target() {
            return method.owner().asInternalName() + "." + method.name().stringValue() + method.type().stringValue();
        }
    }

    @Test
    void shouldReplaceEveryRandomNumberOfTheExchange() throws IOException, ReflectiveOperationException {
        final RedirectingLoader loader = new RedirectingLoader(Map.of());
        final List<Call> calls = callsOfTheExchange().stream().filter(call -> UNSEEDED.matcher(call.target()).matches()).toList();

        assertTrue(calls.stream().anyMatch(call -> call.caller().startsWith("io/bourse/gateway/")), "no class was read");
        assertEquals(List.of(), calls.stream().filter(call -> loader.replacementOf(call.method()) == null)
            .map(call -> call.caller() + " calls " + call.target()).toList(), "add these methods to JdkCalls");
    }

    private static List<Call> callsOfTheExchange() throws IOException {
        final List<Call> calls = new ArrayList<>();
        final List<Path> modules = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(MODULE.asMatchPredicate()).map(Path::of).toList();
        for (final Path module : modules) {
            if (Files.isDirectory(module)) {
                calls.addAll(callsBelow(module));
            } else {
                try (FileSystem jar = FileSystems.newFileSystem(module)) {
                    calls.addAll(callsBelow(jar.getPath("/")));
                }
            }
        }
        calls.removeIf(call -> call.caller().startsWith("io/bourse/simulator/"));
        return calls;
    }

    private static List<Call> callsBelow(final Path root) throws IOException {
        final List<Call> calls = new ArrayList<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (final Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
                final ClassModel model = ClassFile.of().parse(file);
                for (final PoolEntry entry : model.constantPool()) {
                    if (entry instanceof MemberRefEntry method) {
                        calls.add(new Call(model.thisClass().asInternalName(), method));
                    }
                }
            }
        }
        return calls;
    }
}
