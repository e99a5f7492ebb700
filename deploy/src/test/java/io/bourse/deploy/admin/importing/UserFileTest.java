package io.bourse.deploy.admin.importing;

import io.bourse.gateway.business.sheets.Spellings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class UserFileTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        state,role,created_at,last_active | active,member,2024-01-02,2024-01-03 | false
        state                             | banned                              | true
        Status                            | Pending                             | true
        is_active                         | f                                   | true
        is_active,banned                  | 1,0                                 | false
        state,deleted_at                  | active,2024-01-02 10:00:00          | true
        deleted_at,iban,bank              | NULL,DE89370400440532013000,Example | false""")
    void shouldKeepABlock(final String headings, final String cells, final boolean isBlocked) throws IOException {
        assertEquals(isBlocked, read("user," + headings + "\nanna," + cells).getFirst().command().isFrozen());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        status   | 1                                  | the state is not known
        standing | banned                             | could hold a state
        can_login| 0                                  | could hold a state
        secret   | $2b$10$abcdefghijklmnopqrstuuPy9fJ | could hold a password hash
        balance  | 12                                 | could hold money
        level    | gold                               | gold is no level""")
    void shouldNotGuess(final String heading, final String cell, final String cause) {
        final String message =
            assertThrows(IllegalArgumentException.class, () -> read("user," + heading + "\nanna," + cell)).getMessage();

        assertTrue(message.startsWith("line 2, column " + heading + ": ") && message.contains(cause), message);
    }

    @Test
    void shouldKeepLevelAndIdAndSayWhatIsLost() throws IOException {
        final UserFile.Entry entry = read("uid,email,level,otp,email_verified\nID1,erik@example.org,3,true,false").getFirst();

        assertEquals(List.of(3L, "ID1", true, true),
            List.of(entry.command().level(), entry.command().formerId(), entry.losesFactor(), entry.losesAddress()));
    }

    @Test
    void shouldReportAllErrorsInOneRun() {
        final String message = assertThrows(IllegalArgumentException.class,
            () -> read("username,email\nmüller,\n王芳,\njo,j@example.org\nJohn Smith,john\n\u0430nna,")).getMessage();

        assertEquals(List.of("line 4, column username", "line 5, column username", "line 5, column email",
            "line 6, column username", "The file has 4 errors"), message.lines().map(line -> line.split(":")[0]).toList());
    }

    private List<UserFile.Entry> read(final String text) throws IOException {
        final UserFile file = new UserFile(Files.writeString(folder.resolve("users.csv"), text), new Spellings());
        final List<UserFile.Entry> entries = new ArrayList<>();
        file.sheet.survey(line -> file.read(line).ifPresent(entries::add));
        file.sheet.problems().requireNone();
        return entries;
    }
}
