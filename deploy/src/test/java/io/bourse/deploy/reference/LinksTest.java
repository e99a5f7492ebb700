package io.bourse.deploy.reference;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Every link of a document, and every mention of a document in a source file, leads to a file and a heading. */
class LinksTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Set<String> SKIPPED_FOLDERS = Set.of(".git", "target", "node_modules", "bourse-data", "releases", "lib");
    private static final int SOURCE_BYTES_MAX = 1 << 20;
    private static final Pattern LINK = Pattern.compile("(?:]\\(|<img src=\")(?!https?:|mailto:)([^)\"]+)");
    /** A path from the root of the tree, or the name of a document in capitals. */
    private static final Pattern MENTION = Pattern.compile("(\\bdocs/[\\w/-]+\\.md|(?<![\\w/-])[A-Z-]+\\.md)(#[\\w-]+)?");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");
    /** The package has this document at its root, beside the manual. */
    private static final String PACKAGE_README = "deploy/src/package/README.md";
    /** This test has broken links as test data. */
    private static final Set<String> EXEMPT = Set.of("LinksTest.java");

    @Test
    void shouldLeadSomewhere() throws IOException {
        assertEquals(List.of(), broken(ROOT));
    }

    @Test
    void shouldListEveryPageInTheIndex() throws IOException {
        final Path manual = ROOT.resolve("docs");
        final String index = Files.readString(manual.resolve("README.md"));
        assertEquals(List.of("README.md"), files(manual).stream().map(page -> manual.relativize(page).toString())
            .filter(page -> page.endsWith(".md") && !index.contains("](" + page + ")")).toList());
    }

    @Test
    void shouldFindMissingFilesAndHeadings(@TempDir final Path tree) throws IOException {
        Files.writeString(Files.createDirectory(tree.resolve("docs")).resolve("a.md"), """
            # The `first` one (1)
            [good](#the-first-one-1) [bad](#comment) [bad](b.md) ![bad](b.png) [elsewhere](https://example.org/b.md)
            ```
            # comment
            ```""");
        Files.writeString(tree.resolve("run.sh"), "# See docs/a.md#the-first-one-1, docs/a.md#second and GONE.md.");

        assertEquals(List.of("docs/a.md: #comment", "docs/a.md: b.md", "docs/a.md: b.png", "run.sh: docs/a.md#second",
            "run.sh: GONE.md"), broken(tree));
    }

    private static List<String> broken(final Path root) throws IOException {
        final List<String> broken = new ArrayList<>();
        for (final Path file : files(root)) {
            final String name = root.relativize(file).toString();
            final String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            final Path base = name.equals(PACKAGE_README) ? root : file.getParent();
            final List<String> links = name.endsWith(".md") ?
                LINK.matcher(withoutCode(text)).results().map(link -> link.group(1)).toList() : List.of();
            for (final String link : links) {
                if (!exists(base, link.startsWith("#") ? file + link : link)) {
                    broken.add(name + ": " + link);
                }
            }
            for (final String mention : text.lines().filter(line -> line.contains(".md"))
                .flatMap(line -> MENTION.matcher(line).results()).map(match -> match.group()).toList()) {
                if (!exists(root, mention)) {
                    broken.add(name + ": " + mention);
                }
            }
        }
        return broken;
    }

    private static boolean exists(final Path base, final String link) throws IOException {
        final String[] parts = link.split("#", 2);
        final Path file = base.resolve(parts[0]);
        if (parts.length == 1 || !Files.exists(file)) {
            return Files.exists(file);
        }
        return HEADING.matcher(withoutCode(Files.readString(file))).results()
            .anyMatch(heading -> anchor(heading.group(1)).equals(parts[1]));
    }

    /** The anchor that GitHub gives a heading. */
    private static String anchor(final String heading) {
        return heading.strip().toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    }

    private static String withoutCode(final String markdown) {
        return markdown.replaceAll("(?ms)^```.*?^```", "");
    }

    private static List<Path> files(final Path root) throws IOException {
        final List<Path> files = new ArrayList<>();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(final Path folder, final BasicFileAttributes attributes) {
                final boolean isSkipped = SKIPPED_FOLDERS.contains(folder.getFileName().toString()) && !folder.equals(root);
                return isSkipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(final Path file, final BasicFileAttributes attributes) {
                final boolean isSource = attributes.isRegularFile() && attributes.size() < SOURCE_BYTES_MAX;
                if (isSource && !EXEMPT.contains(file.getFileName().toString())) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return files.stream().sorted().toList();
    }
}
