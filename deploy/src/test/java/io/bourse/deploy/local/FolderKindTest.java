package io.bourse.deploy.local;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.process.StartupException;
import io.bourse.gateway.transport.identity.Identity;
import io.bourse.persistence.database.SignUps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class FolderKindTest {
    @TempDir
    private Path temporary;

    @Test
    void shouldStartANewFolderAsAskedAndAMarkedOneAsWhatItIs() {
        final DataFolder folder = DataFolder.at(temporary);
        folder.prepare(1);
        assertEquals(Identity.DEMO, FolderKind.decide(folder, Optional.empty()));
        for (final Identity identity : Identity.values()) {
            folder.markIdentity(Optional.empty());
            assertEquals(identity, FolderKind.decide(folder, Optional.of(identity)));
            folder.markIdentity(Optional.of(identity));
            assertEquals(identity, FolderKind.decide(folder, Optional.empty()));
        }
    }

    @ParameterizedTest
    @CsvSource({"3, DEMO, , DEMO", "3, DEMO, SIGNED, DEMO", "3, REAL, , SIGNED", "3, REAL, DEMO, SIGNED", "3, BOTH, DEMO, DEMO",
        "3, BOTH, SIGNED, SIGNED", "3, NONE, SIGNED, SIGNED", "2, NONE, , DEMO"})
    void shouldJudgeAnEarlierFolderByItsUsers(
        final int format, final SignUps signUps, final Identity option, final Identity expected) throws IOException {
        assertEquals(expected, FolderKind.judge(earlierFolder(format), signUps, Optional.ofNullable(option)));
    }

    @ParameterizedTest
    @CsvSource({"3, BOTH", "3, NONE", "2, BOTH"})
    void shouldAskWhereTheUsersDoNotTell(final int format, final SignUps signUps) throws IOException {
        final DataFolder folder = earlierFolder(format);
        final String refusal =
            assertThrows(StartupException.class, () -> FolderKind.judge(folder, signUps, Optional.empty())).getMessage();
        assertTrue(refusal.contains("--identity signed") && refusal.contains("--identity demo"), refusal);
    }

    private DataFolder earlierFolder(final int format) throws IOException {
        final DataFolder folder = DataFolder.at(temporary);
        folder.prepare(1, format);
        Files.createDirectories(folder.member(0));
        return folder;
    }
}
