package io.bourse.deploy.reference;

import org.w3c.dom.Comment;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The messages and types of the two SBE schemas. */
final class SchemaPages {
    /** A comment of a schema that begins a section, with an optional explanation after the colon. */
    private static final Pattern SECTION = Pattern.compile("\\s*=+ ([^:]*?)(?:: (.*?))? =+\\s*");

    private final Schema schema;
    private final Page page;

    private SchemaPages(final Path root, final String file, final String title, final String guide) throws IOException {
        schema = new Schema(root, file);
        page = new Page(title, file).paragraph("""
            This page lists the messages of [%s](../../sbe-schema/src/main/resources/%s), which is SBE schema %s in version %s.
            %s

            Numbers are little-endian, and offsets count from the start of the block. Prices are in ticks, quantities in lots,
            amounts of money in minor units, and times in nanoseconds since 1970. The number in a heading is the template id."""
            .formatted(file, file, schema.root.getAttribute("id"), schema.root.getAttribute("version"), guide));
    }

    static String trading(final Path root) throws IOException {
        final SchemaPages pages = new SchemaPages(root, "bourse-trading.xml", "Messages of the binary protocol",
            "[The binary protocol](../clients/binary-protocol.md) explains frames and sessions. " +
            "The example Logon is signed with the secret `secret`.");
        final FrameExamples examples = new FrameExamples(root, pages.schema);
        return pages.write(message -> {
            pages.layout(message, field -> List.of(examples.value(message, field, 0)),
                "Offset", "Field", "Type", "Example", "Notes");
            pages.page.paragraph("The frame of the example:").block(examples.frame(message));
        });
    }

    static String internal(final Path root) throws IOException {
        final SchemaPages pages = new SchemaPages(root, "bourse-internal.xml", "Internal messages",
            "[Formats](../contribute/formats.md) explains how gateways, members and consumers exchange them.");
        return pages.write(message -> pages.layout(message, field -> List.of(), "Offset", "Field", "Type", "Notes"));
    }

    private String write(final Consumer<Element> describe) {
        for (Node node = schema.root.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof final Comment comment) {
                section(comment.getData());
            } else if (node instanceof final Element message && message.getTagName().equals("sbe:message")) {
                page.heading(3, message.getAttribute("name") + " (" + message.getAttribute("id") + ")")
                    .paragraph(Schema.notes(message));
                describe.accept(message);
            }
        }
        page.heading(2, "Types");
        schema.types.values().forEach(this::type);
        return page.toString();
    }

    private void section(final String comment) {
        final Matcher section = SECTION.matcher(comment);
        if (section.matches()) {
            page.heading(2, capitalised(section.group(1)))
                .paragraph(section.group(2) == null ? "" : Page.sentence(capitalised(section.group(2))));
        }
    }

    private static String capitalised(final String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    private void layout(final Element message, final Function<Element, List<String>> example, final String... columns) {
        page.table(rows(Schema.children(message, "field"), example), columns)
            .paragraph("Block length: " + schema.blockLength(message) + ".");
        for (final Element group : Schema.children(message, "group")) {
            page.paragraph("The group %s follows, with entries of %d bytes. %s"
                .formatted(Page.code(group.getAttribute("name")), schema.blockLength(group), Schema.notes(group)))
                .table(rows(Schema.children(group, "field"), example), columns);
        }
        Schema.children(message, "data").forEach(data -> page.paragraph("The bytes of %s follow, after their length. %s"
            .formatted(Page.code(data.getAttribute("name")), Schema.notes(data))));
    }

    private List<List<String>> rows(final List<Element> fields, final Function<Element, List<String>> example) {
        final List<List<String>> rows = new ArrayList<>();
        int offset = 0;
        for (final Element field : fields) {
            final List<String> row = new ArrayList<>(List.of("" + offset, field.getAttribute("name"), Schema.typeOf(field)));
            row.addAll(example.apply(field));
            row.add(Schema.notes(field));
            rows.add(row);
            offset += schema.length(field);
        }
        return rows;
    }

    private void type(final Element type) {
        page.heading(3, type.getAttribute("name"))
            .paragraph(Schema.notes(type) + " Length in bytes: " + schema.length(type) + ".")
            .table(rows(Schema.children(type, "type|ref"), field -> List.of()), "Offset", "Field", "Type", "Notes")
            .table(Schema.children(type, "validValue|choice").stream()
                .map(value -> List.of(value.getTextContent(), value.getAttribute("name"), Schema.notes(value))).toList(),
                "Value", "Name", "Notes");
    }
}
