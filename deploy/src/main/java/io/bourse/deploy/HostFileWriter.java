package io.bourse.deploy;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;

/** Writes the configuration folder of one host: a {@link HostFile} and the files that it refers to. */
final class HostFileWriter {
    private static final String HEADER = """
        # Bourse on %s. This file is from bourse cluster init, and yours to edit. Each role reads it when it starts:
        #   bourse run member --config /etc/bourse/bourse.conf
        # Below [all] and the name of a role: option = value, as bourse run ROLE --options shows them. Paths begin at this folder.
        """;

    /** Port of members. The other roles use the following ports. */
    private static final int METRICS_PORT_BASE = 9401;

    private final Path folder;
    private final StringBuilder text = new StringBuilder(2048);

    /** Creates the folder. */
    HostFileWriter(final Path folder) throws IOException {
        this.folder = folder;
        Files.createDirectories(folder.resolve("secrets"));
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
    }

    /** Starts the section of a role. */
    HostFileWriter section(final HostRole role, final String comment, final String javaOptions) {
        section(role.toString(), comment);
        return role.isProcess() ? set(HostFile.JAVA_OPTIONS, javaOptions)
            .set(HostFile.METRICS_PORT, METRICS_PORT_BASE + role.ordinal()) : this;
    }

    /** Starts a section. */
    HostFileWriter section(final String name, final String comment) {
        text.append("\n# ").append(comment).append("\n[").append(name).append("]\n");
        return this;
    }

    HostFileWriter set(final String option, final Object value) {
        text.append(option).append(" = ").append(value).append('\n');
        return this;
    }

    /** Copies a file that only its owner may read, and sets an option to the path of the copy. */
    HostFileWriter secret(final String option, final Path source) throws IOException {
        return file(option, source, "secrets/" + source.getFileName());
    }

    /** Copies a file and sets an option to the path of the copy. */
    HostFileWriter file(final String option, final Path source, final String name) throws IOException {
        Files.copy(source, folder.resolve(name), StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
        return set(option, name);
    }

    /**
     * Writes the file and validates it with the option parser of each role.
     *
     * @throws IllegalArgumentException if an option is invalid; the message names it
     */
    void write(final String host) throws IOException {
        final Path file = HostFile.in(folder);
        DataFolder.writeAtomically(file, String.format(HEADER, host) + text, "rw-------");
        final HostFile written = HostFile.read(file);
        for (final HostRole role : HostRole.values()) {
            if (written.has(role)) {
                role.check(written.arguments(role));
            }
        }
    }
}
