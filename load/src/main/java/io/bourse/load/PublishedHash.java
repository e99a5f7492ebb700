package io.bourse.load;

import io.bourse.client.orderflow.OrderFlow;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The hash of the canonical reports that the publisher of an order flow provides. */
final class PublishedHash {
    private static final String HASHES = "hashes.txt";

    private PublishedHash() {
    }

    /**
     * Reads the hash from a hashes.txt in the folder of the file or its parent, or computes it from a .reports.txt next to
     * the file.
     *
     * @param file file of the order flow
     * @param name name of the order flow, see {@link OrderFlow#name()}
     */
    static Optional<String> find(final Path file, final String name) throws IOException {
        final Path folder = file.toAbsolutePath().getParent();
        for (final Path hashes : List.of(folder.resolve(HASHES), folder.resolveSibling(HASHES))) {
            if (Files.isReadable(hashes)) {
                final Optional<String> hash = Files.readAllLines(hashes).stream().filter(line -> !line.startsWith("#"))
                    .map(line -> line.split("\\s+")).filter(words -> words.length > 1 && words[1].equals(name))
                    .map(words -> words[0]).findFirst();
                if (hash.isPresent()) {
                    return hash;
                }
            }
        }
        final Path reports = folder.resolve(name.replaceFirst("\\.bin$", "") + ".reports.txt");
        return Files.isReadable(reports) ? Optional.of(OrderFlow.sha256(Files.readAllBytes(reports))) : Optional.empty();
    }
}
