package io.bourse.deploy.config;

import io.bourse.deploy.process.StartupException;
import picocli.CommandLine.Option;

import java.nio.file.Files;
import java.nio.file.Path;

/** The data folder option, for commands that inspect an existing exchange. */
public final class DataOption {
    /** Default data folder. */
    static final String DEFAULT = "bourse-data";

    @Option(names = "--data", paramLabel = "DIR", defaultValue = DEFAULT,
        description = "Data folder of the exchange. Default: ./${DEFAULT-VALUE}")
    private Path data;

    /** The folder. Throws {@link StartupException} if it is not a Bourse data folder. */
    public DataFolder folder() {
        return existing(data);
    }

    /** Like {@link #folder}, but it may have an earlier format. */
    public DataFolder folderOfAnyRelease() {
        return ofAnyRelease(data);
    }

    /** Checks that a path is a Bourse data folder of the present format. */
    static DataFolder existing(final Path path) {
        final DataFolder folder = ofAnyRelease(path);
        folder.requireMigrated();
        return folder;
    }

    private static DataFolder ofAnyRelease(final Path path) {
        final DataFolder folder = DataFolder.at(path);
        if (!Files.exists(folder.root())) {
            throw new StartupException("there is no exchange in " + folder.root()
                + "; ./bourse up --data DIR makes one, and the other commands take the same --data DIR");
        }
        folder.requireOurs();
        return folder;
    }
}
