package io.bourse.deploy.reference;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The pages of docs/reference are those that the code generates now. */
class ReferenceTest {
    private static final Path ROOT = Path.of("..");

    @Test
    void shouldBeUpToDate() throws IOException {
        for (final Map.Entry<String, String> page : Reference.pages(ROOT).entrySet()) {
            final String name = Reference.FOLDER + "/" + page.getKey();
            final String[] committed = Files.readString(ROOT.resolve(name)).split("\n", -1);
            final String[] generated = page.getValue().split("\n", -1);
            final String advice = name + " is out of date: run ./bourse reference";
            for (int i = 0; i < Math.min(committed.length, generated.length); i++) {
                assertEquals(generated[i], committed[i], advice);
            }
            assertEquals(generated.length, committed.length, advice);
        }
    }
}
