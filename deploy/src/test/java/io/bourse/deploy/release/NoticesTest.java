package io.bourse.deploy.release;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class NoticesTest {
    @TempDir
    private Path tree;

    @BeforeEach
    void listALibraryWhoseLicenceNamesItsHolder() throws IOException {
        Files.createDirectories(tree.resolve("licences"));
        Files.writeString(Files.createDirectories(tree.resolve("spdx")).resolve("MIT.txt"), "the text");
        Files.writeString(tree.resolve("maven.json"), """
            {"components": [{"name": "small", "version": "1.0", "licenses": [{"license": {"id": "MIT"}}]}]}""");
    }

    @Test
    void shouldRefuseALibraryWithoutItsCopyright() {
        final String message = assertThrows(IllegalStateException.class, () -> write("{}")).getMessage();
        assertTrue(message.contains("small 1.0") && message.contains("components.json"), message);
        assertFalse(Files.exists(tree.resolve("NOTICE")));
    }

    @Test
    void shouldGiveTheCopyrightAndTheText() throws IOException {
        write("{\"amended\": {\"small\": {\"copyright\": \"2020 Its Authors\"}}}");
        assertTrue(Files.readString(tree.resolve("NOTICE")).contains("small 1.0: MIT\n    Copyright 2020 Its Authors\n"));
        assertEquals("the text", Files.readString(tree.resolve("licences/MIT.txt")));
    }

    private void write(final String additions) throws IOException {
        new Notices(tree.resolve("spdx"), tree)
            .write(tree.resolve("maven.json"), Files.writeString(tree.resolve("components.json"), additions));
    }
}
