package io.bourse.deploy;

import io.bourse.config.Version;
import io.bourse.service.ApplicationVersion;
import org.agrona.SemanticVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Everything that names the release has the version of the pom. */
class VersionTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        pom.xml                                     | (?m)^  <version>
        CHANGELOG.md                                | (?s)\\A.*?\\n##\\s
        engine/README.md                            | <version>
        trading-client/README.md                    | <version>
        deploy/src/package/chart/Chart.yaml         | (?m)^version:\\s
        deploy/src/package/chart/Chart.yaml         | appVersion:\\s
        deploy/src/package/chart/values.yaml        | image: bourse:
        deploy/src/package/containers/compose.yaml  | image: bourse:
        deploy/src/package/containers/Containerfile | bourse:
        deploy/src/package/containers/Containerfile | image.version=
        """)
    void shouldBeInEveryFileThatNamesIt(final String file, final String before) throws IOException {
        assertEquals(List.of(Version.TEXT), Pattern.compile(before + "(\\d+\\.\\d+\\.\\d+)")
            .matcher(Files.readString(Path.of("..", file))).results().map(match -> match.group(1)).distinct().toList());
    }

    @Test
    void shouldBeThatOfMembersAndOfTheScript() throws IOException {
        assertEquals(Version.TEXT, SemanticVersion.toString(ApplicationVersion.CURRENT));
        final Process script = new ProcessBuilder("bash", "../bourse", "--version").redirectErrorStream(true).start();
        assertEquals("Bourse " + Version.TEXT + "\n", new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    }
}
