package io.bourse.system;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A new difference between releases belongs into one of the classes that are named for them, not into today's rules. */
final class RuleLevelsTest {
    private static final Path ROOT = Path.of(System.getProperty("bourse.root", "../..")).toAbsolutePath().normalize();
    private static final Pattern LEVEL = Pattern.compile("[rR]uleLevel");

    /** They define, store, raise or report the level. */
    private static final String KEEPERS = """
        engine/RuleLevel engine/Rules engine/Engine engine/HeaderRecord embedded/Exchange
        service/ApplicationVersion service/EventFrames service/ReplyPublisher""";
    private static final String EARLIER = """
        engine/EarlierRules engine/EarlierRecords engine/EarlierFormat derivatives/EarlierRules derivatives/EarlierMarket
        accounts/EarlierRules service/EarlierMessages service/EarlierEventFormats""";
    /** Their differences lie in the middle of a rule, which an override would tear apart. */
    private static final String EXCEPTIONS = """
        derivatives/Perpetuals derivatives/Position accounts/Networks accounts/Payments accounts/Withdrawals""";

    @Test
    void shouldKeepRuleLevelsInFewFiles() throws IOException {
        final Set<String> found = new TreeSet<>();
        try (Stream<Path> modules = Files.list(ROOT)) {
            for (final Path sources : modules.map(it -> it.resolve("src/main/java/io/bourse")).filter(Files::exists).toList()) {
                collect(sources, found);
            }
        }
        assertEquals(new TreeSet<>(List.of(String.join(" ", KEEPERS, EARLIER, EXCEPTIONS).split("\\s+"))), found);
    }

    private static void collect(final Path sources, final Set<String> found) throws IOException {
        try (Stream<Path> files = Files.walk(sources)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                if (LEVEL.matcher(Files.readString(file)).find()) {
                    found.add(sources.relativize(file).toString().replace(".java", ""));
                }
            }
        }
    }
}
