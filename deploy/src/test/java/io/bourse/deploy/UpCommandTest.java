package io.bourse.deploy;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.Settings;
import io.bourse.gateway.transport.identity.Identity;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class UpCommandTest {
    @ParameterizedTest
    @CsvSource({"SIGNED, --no-demo, power", "DEMO, --no-demo, process", "SIGNED, --durability=process, process",
        "DEMO, --durability=power, power"})
    void shouldSyncTheLogOfProductionUnlessAskedOtherwise(
        final Identity identity, final String option, final String expected, @TempDir final Path path) {
        final DataFolder folder = DataFolder.at(path);
        folder.prepare(1);
        folder.markIdentity(Optional.of(identity));

        final Settings settings = CommandLine.populateCommand(new UpCommand(), option).settings(folder);

        assertEquals(List.of("--durability=" + expected, "--leader-timeout=2000"), settings.memberOptions());
    }
}
