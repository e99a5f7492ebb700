package io.bourse.deploy.reference;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Generates the pages of docs/reference from the code. {@code ./bourse reference} runs it from source. */
public final class Reference {
    static final String FOLDER = "docs/reference";

    private Reference() {
    }

    /** Writes the pages into the source tree that the argument names. */
    public static void main(final String[] args) throws IOException {
        final Path root = Path.of(args[0]);
        for (final Map.Entry<String, String> page : pages(root).entrySet()) {
            final Path file = root.resolve(FOLDER).resolve(page.getKey());
            if (!Files.exists(file) || !Files.readString(file).equals(page.getValue())) {
                Files.writeString(file, page.getValue());
                System.out.println("wrote " + FOLDER + "/" + page.getKey());
            }
        }
    }

    /** The text of each page, by its file name. */
    static Map<String, String> pages(final Path root) throws IOException {
        final Map<String, String> pages = new TreeMap<>(Map.of(
            "commands.md", CommandPages.commands(),
            "role-options.md", CommandPages.roles(),
            "rest.md", RestPage.text(),
            "binary-messages.md", SchemaPages.trading(root),
            "internal-messages.md", SchemaPages.internal(root),
            "errors.md", ErrorPage.text(root),
            "limits.md", LimitPage.text(root),
            "packages.md", PackagePage.text(root),
            "metrics.md", MonitoringPages.metrics(root),
            "alerts.md", MonitoringPages.alerts(root)));
        pages.put("what-to-keep.md", KeepPage.text());
        return pages;
    }
}
