package io.bourse.deploy.release;

import io.bourse.config.Version;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Writes the CycloneDX list, the licence texts and the NOTICE of an installation's components. */
public final class Notices {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern LEGAL_FILE = Pattern.compile("(?i)META-INF/(.*/)?[^/.]*(LICENSE|NOTICE)(\\.txt|\\.md)?");
    /** Licences that a distribution of binaries meets with their general text, without the name of the holder. */
    private static final Set<String> GENERAL = Set.of("Apache-2.0", "EPL-2.0", "CC0-1.0", "0BSD", "MIT-0", "Zlib");

    private final Path spdx;
    private final Path tree;
    private final Path licences;
    private final StringBuilder list = new StringBuilder();
    private final Set<String> notices = new LinkedHashSet<>();

    /**
     * @param spdx folder with the general text of each SPDX licence
     * @param tree installation, with the jars in {@code lib} and the texts that SPDX lacks in {@code licences}
     */
    Notices(final Path spdx, final Path tree) {
        this.spdx = spdx;
        this.tree = tree;
        licences = tree.resolve("licences");
    }

    /** Takes Maven's CycloneDX list, {@code components.json}, the folder of SPDX texts and the installation. */
    public static void main(final String[] args) throws IOException {
        try {
            new Notices(Path.of(args[2]), Path.of(args[3])).write(Path.of(args[0]), Path.of(args[1]));
        } catch (final IllegalStateException incomplete) {
            System.err.println("bourse: " + incomplete.getMessage());
            System.exit(1);
        }
    }

    /** Throws {@link IllegalStateException} if the licence of a component requires a text that is not there. */
    void write(final Path mavenList, final Path additions) throws IOException {
        final JsonNode bom = JSON.readTree(mavenList.toFile());
        final JsonNode added = JSON.readTree(additions.toFile());
        final ArrayNode components = bom.withArray("components");
        components.addAll(added.<ArrayNode>withArray("bundled"));
        final List<ObjectNode> sorted = components.valueStream().map(ObjectNode.class::cast)
            .filter(each -> !each.path("group").asString().equals("io.bourse"))
            .sorted(Comparator.comparing(Notices::title, String.CASE_INSENSITIVE_ORDER)).toList();
        for (final ObjectNode component : sorted) {
            if (added.path("amended").get(component.path("name").asString()) instanceof ObjectNode amendment) {
                component.setAll(amendment);
            }
            add(component);
        }
        components.addObject().put("type", "platform").put("name", "openjdk").put("version", Runtime.version().toString())
            .putArray("licenses").addObject().put("expression", "GPL-2.0-only WITH Classpath-exception-2.0");
        JSON.writerWithDefaultPrettyPrinter().writeValue(tree.resolve("bom.cdx.json").toFile(), bom);
        Files.writeString(tree.resolve("NOTICE"), """
            Bourse %s is distributed under the Apache License 2.0, see LICENSE.

            It includes the components below, unchanged. Their licence texts are in licences/, those of the Java runtime in
            runtime/legal/. The sources of a Java library are in Maven Central, under the coordinates in bom.cdx.json.

            %s
            The components carry these notices:

            %s
            """.formatted(Version.TEXT, list, String.join("\n\n" + "-".repeat(80) + "\n\n", notices)));
    }

    private void add(final JsonNode component) throws IOException {
        final List<String> names = new ArrayList<>();
        boolean hasText = copyTextsOfJar(component);
        for (final JsonNode each : component.path("licenses")) {
            final JsonNode licence = each.path("license");
            final String name = licence.path("id").asString(licence.path("name").asString(each.path("expression").asString()));
            names.add(name);
            hasText |= provideText(name) && (GENERAL.contains(name) || component.has("copyright"));
        }
        if (!hasText) {
            throw new IllegalStateException(title(component) + " has the licences " + names + " and no text of them: add its " +
                "copyright to deploy/src/package/components.json, and a text that SPDX lacks to deploy/src/package/licences");
        }
        list.append(title(component)).append(": ").append(String.join(", ", names)).append('\n');
        if (component.has("copyright")) {
            list.append("    Copyright ").append(component.path("copyright").asString()).append('\n');
        }
    }

    private boolean provideText(final String licence) throws IOException {
        final Path text = licences.resolve(licence + ".txt");
        if (!Files.exists(text) && Files.exists(spdx.resolve(licence + ".txt"))) {
            Files.copy(spdx.resolve(licence + ".txt"), text);
        }
        return Files.exists(text);
    }

    /** Returns whether the component is a jar with a licence text. */
    private boolean copyTextsOfJar(final JsonNode component) throws IOException {
        final String name = title(component).replace(' ', '-');
        final Path jar = tree.resolve("lib").resolve(name + ".jar");
        if (!Files.exists(jar)) {
            return false;
        }
        boolean hasLicence = false;
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (final ZipEntry entry : zip.stream().filter(each -> LEGAL_FILE.matcher(each.getName()).matches()).toList()) {
                try (InputStream content = zip.getInputStream(entry)) {
                    final byte[] text = content.readAllBytes();
                    final String file = entry.getName().replace("META-INF/", "").replace('/', '-');
                    Files.write(Files.createDirectories(licences.resolve(name)).resolve(file), text);
                    if (file.contains("NOTICE")) {
                        notices.add(new String(text, StandardCharsets.UTF_8).strip());
                    } else {
                        hasLicence = true;
                    }
                }
            }
        }
        return hasLicence;
    }

    private static String title(final JsonNode component) {
        return (component.path("name").asString() + " " + component.path("version").asString()).strip();
    }
}
