package io.bourse.deploy.admin.importing;

import io.bourse.deploy.process.RowProgress;
import io.bourse.gateway.business.sheets.Source;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file that is named on the command line. Standard output is kept for the result. */
record LocalFile(Path path) implements Source {
    @Override
    public InputStream open() throws IOException {
        if (Files.exists(path) && !Files.isRegularFile(path)) {
            throw new IllegalArgumentException("it is no plain file, but is read several times: save it first");
        }
        return Files.newInputStream(path);
    }

    @Override
    public void print(final String line) {
        System.err.println(line);
    }

    @Override
    public Runnable progress(final String verb) {
        return new RowProgress(System.err, verb);
    }
}
