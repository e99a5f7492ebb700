package io.bourse.deploy.process;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class PidFileTest {
    private final ProcessHandle self = ProcessHandle.current();

    @TempDir
    private Path folder;

    @Test
    void shouldKnowAProcessByItsIdAndItsStart() throws IOException {
        final PidFile file = new PidFile(folder.resolve("a.pid"));
        file.write(self);
        assertEquals(Optional.of(self), file.process());
        Files.writeString(file.path(), Files.readString(file.path()).replaceFirst(" ", " 1"));
        assertEquals(Optional.empty(), file.process());
    }

    /** Setting the system clock shifts derived times, such as the start time of a process. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldKnowAProcessWithoutTheTimeOfDay() throws IOException {
        final PidFile file = new PidFile(folder.resolve("a.pid"));
        file.write(self);
        assertEquals(Optional.of(self), file.process());
        final String[] stat = Files.readString(Path.of("/proc/self/stat")).split("\\) ")[1].split(" ");
        assertEquals(self.pid() + " " + stat[19] + " " + Files.readString(Path.of("/proc/sys/kernel/random/boot_id")),
            Files.readString(file.path()));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldNotTakeAnotherProcessWithTheSameIdForIt() throws IOException {
        final PidFile file = new PidFile(folder.resolve("a.pid"));
        file.write(self);
        final String text = Files.readString(file.path());
        final String[] words = text.split(" ");

        Files.writeString(file.path(), text.replace(" " + words[1] + " ", " " + (Long.parseLong(words[1]) - 1) + " "));
        assertEquals(Optional.empty(), file.process(), "started at another moment");
        Files.writeString(file.path(), words[0] + " " + words[1] + " 00000000-0000-0000-0000-000000000000\n");
        assertEquals(Optional.empty(), file.process(), "before the machine was started again");
        Files.writeString(file.path(), words[0] + " 1700000000000\n");
        assertEquals(Optional.empty(), file.process(), "written by an older version");
    }
}
