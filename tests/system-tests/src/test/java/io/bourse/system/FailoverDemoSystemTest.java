package io.bourse.system;

import io.bourse.Figures;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs {@code ./bourse demo failover} with the shortest duration. */
@Timeout(value = 240, unit = TimeUnit.SECONDS)
@Tag("elections")
final class FailoverDemoSystemTest {
    private static final Pattern FOLDER = Pattern.compile("exchange in (/\\S+)");

    @Test
    void shouldLoseNothingAndLeaveNothing(@TempDir final Path temporary) throws Exception {
        final Path picture = temporary.resolve("failover.svg");
        QuickStarts.makeCache();
        final String said;
        try (ExchangeProcess exchange = ExchangeProcess.cluster("failover-demo")) {
            said = exchange.bourse("demo", "failover", "--kills", "1", "--interval", "10", "--rate", "200", "--out",
                picture.toString()).ok().output();
            assertEquals(List.of(), exchange.processes().descriptions());
        }
        assertTrue(said.contains(", the leader") && said.contains("orders acknowledged again after") && said.matches(
            "(?s).* [\\d,]{3,} orders acknowledged: 0 lost, 0 doubled.*"), said);
        assertTrue(said.matches("(?s).*has handed over.*killed member.*"), said);
        assertTrue(Files.readString(picture).matches("(?s).*member \\d hands over.*member \\d killed.*"));
        assertTrue(DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(picture.toFile())
            .getElementsByTagName("path").getLength() == 3);
        final Matcher folder = FOLDER.matcher(said);
        assertTrue(folder.find(), said);
        assertFalse(Files.exists(Path.of(folder.group(1))), said);
        assertEquals(0, ProcessHandle.allProcesses().filter(process -> process.info().commandLine().orElse("")
            .contains(folder.group(1))).count());
        said.lines().filter(line -> line.contains("again after")).forEach(line -> Figures.note("demo failover:" + line));
    }
}
