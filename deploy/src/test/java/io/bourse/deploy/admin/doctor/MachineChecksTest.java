package io.bourse.deploy.admin.doctor;

import io.bourse.deploy.config.DataFolder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

import static org.junit.jupiter.api.Assertions.assertEquals;

class MachineChecksTest {
    @ParameterizedTest
    @CsvSource({"rwxr-xr-x, rwxr-xr-x, true", "rwxr-x---, rwxr-xr-x, false", "rwxr-xr-x, rwx------, false"})
    void shouldFailIfOthersCanEnterAFolder(final String outer, final String inner, final boolean isOpen) throws IOException {
        // The usual temporary folder may lie in a private one.
        final Path parent = Files.createTempDirectory(Path.of("/tmp"), "bourse-private");
        final Path folder = Files.createDirectory(parent.resolve("member"));
        try {
            Files.setPosixFilePermissions(parent, PosixFilePermissions.fromString(outer));
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString(inner));
            final ByteArrayOutputStream out = new ByteArrayOutputStream();
            final Report report = new Report(new PrintStream(out, true, StandardCharsets.UTF_8));

            new MachineChecks(report).checkPrivate(folder);

            assertEquals(!isOpen, report.end());
            assertEquals(isOpen, out.toString(StandardCharsets.UTF_8).contains("run chmod 700 " + folder));
        } finally {
            DataFolder.deleteTree(parent);
        }
    }
}
