package io.bourse.deploy.reference;

import org.w3c.dom.Element;

import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;

/** Encodes an example of each message of the binary protocol without the codecs, which a test then reads it with. */
final class FrameExamples {
    private static final String VALUES = "deploy/src/test/resources/reference/binary-examples.properties";
    private static final int UINT16 = 2;

    private final Properties values = new Properties();
    private final Schema schema;

    FrameExamples(final Path root, final Schema schema) throws IOException {
        this.schema = schema;
        try (Reader file = Files.newBufferedReader(root.resolve(VALUES))) {
            values.load(file);
        }
    }

    /** The value of a field. Entries of a group count from 0. */
    String value(final Element message, final Element field, final int entry) {
        final List<String> given = given(message, field);
        if (entry < given.size()) {
            return given.get(entry);
        }
        final Element type = schema.types.get(field.getAttribute("type"));
        final List<Element> choices = type == null ? List.of() : Schema.children(type, "validValue");
        return choices.isEmpty() ? "0" : choices.getFirst().getAttribute("name");
    }

    /** The whole frame in hexadecimal, with a space after each field. */
    String frame(final Element message) {
        final List<String> parts = new ArrayList<>(List.of(hex(schema.blockLength(message), UINT16),
            uint16(message, "id"), uint16(schema.root, "id"), uint16(schema.root, "version")));
        Schema.children(message, "field").forEach(field -> parts.add(encode(field, value(message, field, 0))));
        for (final Element group : Schema.children(message, "group")) {
            final List<Element> fields = Schema.children(group, "field");
            final int count = Math.max(1, fields.stream().mapToInt(field -> given(message, field).size()).max().orElseThrow());
            parts.addAll(List.of(hex(schema.blockLength(group), UINT16), hex(count, UINT16)));
            for (int entry = 0; entry < count; entry++) {
                for (final Element field : fields) {
                    parts.add(encode(field, value(message, field, entry)));
                }
            }
        }
        parts.addFirst(hex(String.join("", parts).length() / 2, UINT16));
        return String.join(" ", parts).replaceAll("(.{1,120})( |$)", "$1\n");
    }

    private List<String> given(final Element message, final Element field) {
        final String text = values.getProperty(message.getAttribute("name") + "." + field.getAttribute("name"));
        return text == null ? List.of() : List.of(text.split(", "));
    }

    private String encode(final Element field, final String value) {
        final int length = schema.length(field);
        final Element type = schema.types.get(field.getAttribute("type"));
        if (type == null || value.matches("-?\\d+")) {
            return hex(Long.parseLong(value), length);
        }
        if (type.getTagName().equals("enum")) {
            return Schema.children(type, "validValue").stream().filter(choice -> choice.getAttribute("name").equals(value))
                .map(choice -> hex(Long.parseLong(choice.getTextContent()), length)).findFirst().orElseThrow();
        }
        final boolean isText = type.getAttribute("primitiveType").equals("char");
        return isText ? HexFormat.of().formatHex(Arrays.copyOf(value.getBytes(StandardCharsets.US_ASCII), length)) : value;
    }

    private static String uint16(final Element element, final String attribute) {
        return hex(Long.parseLong(element.getAttribute(attribute)), UINT16);
    }

    private static String hex(final long value, final int length) {
        final byte[] bytes = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(value).array();
        return HexFormat.of().formatHex(Arrays.copyOf(bytes, length));
    }
}
