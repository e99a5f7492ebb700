package io.bourse.node.snapshot;

import org.agrona.CloseHelper;
import org.agrona.IoUtil;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The jars of a member's own release, for its snapshot writer. Installing a package removes or replaces them, but a file that is
 * open keeps its content. So the member opens them when it starts, and copies them for each writer.
 */
final class WriterProgram implements AutoCloseable {
    private static final Pattern NEEDED =
        Pattern.compile("(bourse-(cluster-node|engine|accounts|derivatives|sbe-schema|runtime)|aeron|agrona|slf4j-api)-.*\\.jar");

    private final Path copies;
    private final List<String> folders = new ArrayList<>();
    /** A channel would not do, because an interrupt closes it. */
    private final Map<String, RandomAccessFile> jars = new LinkedHashMap<>();
    private IOException failure;

    /** A jar that cannot be opened does not keep the member from starting, but fails each writer. */
    WriterProgram(final Path memberFolder, final String classPath) {
        copies = memberFolder.resolve("writer");
        for (final String entry : classPath.split(File.pathSeparator)) {
            final File file = new File(entry);
            if (file.isDirectory()) {
                folders.add(file.getAbsolutePath());
            } else if (NEEDED.matcher(file.getName()).matches()) {
                open(file);
            }
        }
    }

    /** Writes the copies, and returns their class path. */
    String unpack() throws IOException {
        if (failure != null) {
            throw new IOException("its program was replaced during the start, so restart the member", failure);
        }
        removeCopies();
        Files.createDirectories(copies);
        final List<String> classPath = new ArrayList<>(folders);
        for (final Map.Entry<String, RandomAccessFile> jar : jars.entrySet()) {
            final byte[] content = new byte[Math.toIntExact(jar.getValue().length())];
            jar.getValue().seek(0);
            jar.getValue().readFully(content);
            classPath.add(Files.write(copies.resolve(jar.getKey()), content).toAbsolutePath().toString());
        }
        return String.join(File.pathSeparator, classPath);
    }

    void removeCopies() {
        IoUtil.delete(copies.toFile(), true);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(jars.values());
    }

    private void open(final File jar) {
        try {
            if (!jars.containsKey(jar.getName())) {
                jars.put(jar.getName(), new RandomAccessFile(jar, "r"));
            }
        } catch (final IOException removed) {
            failure = removed;
        }
    }
}
