package io.bourse.client;

import io.aeron.CncFileDescriptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class AeronConnectionTest {
    @TempDir
    private Path parent;

    @Test
    void shouldDeleteTheFolderOfADriverThatWasKilledWhileItStarted() throws IOException {
        final Path killed = oldFolder("killed", 0, 0);
        final Path paused = oldFolder("paused", CncFileDescriptor.CNC_VERSION, ProcessHandle.current().pid());
        final Path starting = oldFolder("starting", 0, 0);
        Files.setLastModifiedTime(starting, FileTime.fromMillis(System.currentTimeMillis()));

        AeronConnection.deleteAbandoned(parent.toFile());

        assertFalse(Files.exists(killed));
        assertTrue(Files.exists(paused) && Files.exists(starting));
    }

    private Path oldFolder(final String name, final int version, final long pid) throws IOException {
        final Path folder = Files.createDirectory(parent.resolve("bourse-aeron-" + name));
        Files.write(folder.resolve(CncFileDescriptor.CNC_FILE), ByteBuffer.allocate(4096).order(ByteOrder.nativeOrder())
            .putInt(CncFileDescriptor.cncVersionOffset(0), version).putLong(CncFileDescriptor.pidOffset(0), pid).array());
        return Files.setLastModifiedTime(folder, FileTime.fromMillis(0));
    }
}
