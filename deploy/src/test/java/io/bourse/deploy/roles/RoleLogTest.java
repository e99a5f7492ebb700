package io.bourse.deploy.roles;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.joran.spi.JoranException;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

final class RoleLogTest {
    private final LoggerContext context = new LoggerContext();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    @BeforeEach
    void configureAsARole() throws JoranException {
        context.setMDCAdapter(new LogbackMDCAdapter());
        final JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(RoleLog.class.getResource("/bourse-role-logback.xml"));
        ((OutputStreamAppender<?>) context.getLogger("ROOT").getAppender("OUT")).setOutputStream(output);
    }

    @Test
    void shouldWriteOneLineOfJsonForAnEntryWithAnException() throws IOException {
        start("log-format = json");
        context.getLogger("io.bourse.gateway").warn("member {} says \"no\"", 2, new IOException("two\nlines"));
        assertEquals(1, output.toString().lines().count());
        final JsonNode entry = new ObjectMapper().readTree(output.toString());
        assertEquals(List.of("WARN", "member 2 says \"no\"", "2", "two\nlines"), Stream.of(
            "/level", "/formattedMessage", "/arguments/0", "/throwable/message").map(path -> entry.at(path).asString()).toList());
    }

    @Test
    void shouldFollowTheLevelsOfTheFileUnlessTheyAreInvalid() throws IOException {
        final RoleLog log = start("");
        write("log-level = warn, io.bourse.gateway=debug, org.jooq = error");
        log.reload();
        assertLevels("WARN", "DEBUG", "ERROR");
        write("log-level = info, org.jooq=loud");
        log.reload();
        log.reload();
        assertLevels("WARN", "DEBUG", "ERROR");
        assertEquals(1, output.toString().lines().filter(line -> line.contains("org.jooq=loud")).count());
        write("");
        log.reload();
        assertLevels("INFO", "INFO", "WARN");
    }

    @Test
    void shouldNotStartWithAnUnknownFormatOrLevel() {
        assertThrows(IllegalArgumentException.class, () -> start("log-format = xml"));
        assertThrows(IllegalArgumentException.class, () -> start("log-level = loud"));
    }

    private void assertLevels(final String... expected) {
        assertEquals(List.of(expected), Stream.of("io.bourse.client", "io.bourse.gateway.Gateway", "org.jooq")
            .map(name -> context.getLogger(name).getEffectiveLevel().toString()).toList());
    }

    private RoleLog start(final String line) throws IOException {
        return new RoleLog(context, HostFile.read(write(line)), HostRole.GATEWAY);
    }

    private Path write(final String line) throws IOException {
        return Files.writeString(folder.resolve("bourse.conf"), "[gateway]\n" + line);
    }
}
