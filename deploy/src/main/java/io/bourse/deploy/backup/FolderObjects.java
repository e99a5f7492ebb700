package io.bourse.deploy.backup;

import io.bourse.config.FileSync;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/** Objects as files in folders that only their owner may read. */
record FolderObjects(Path root) implements ObjectStore {
    @Override
    public void put(final String key, final byte[] content) throws IOException {
        final Path file = root.resolve(key);
        Files.createDirectories(
            file.getParent(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        final Path incomplete = Files.createTempFile(root, "incomplete", "");
        try {
            FileSync.sync(Files.write(incomplete, content));
            Files.move(incomplete, file, StandardCopyOption.ATOMIC_MOVE);
            FileSync.sync(file.getParent());
        } finally {
            Files.deleteIfExists(incomplete);
        }
    }

    @Override
    public byte[] get(final String key) throws IOException {
        return Files.readAllBytes(root.resolve(key));
    }

    @Override
    public List<String> list(final String folder) throws IOException {
        if (!Files.isDirectory(root.resolve(folder))) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(root.resolve(folder))) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    @Override
    public void delete(final String key) throws IOException {
        Files.delete(root.resolve(key));
    }
}
