package io.bourse.wire;

import io.bourse.trading.LogonDecoder;
import io.bourse.trading.MessageHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.xml.parsers.DocumentBuilderFactory;

import static io.bourse.wire.ProtocolDocumentTest.elements;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Checks that docs/reference/binary-messages.md matches the schema and that the generated codecs decode its examples as
 * documented.
 */
class TradingProtocolDocumentTest {
    private static final Path SCHEMA = Path.of("src/main/resources/bourse-trading.xml");
    private static final Path DOCUMENT = Path.of("../docs/reference/binary-messages.md");
    private static final String FENCE = "```\n";
    private static final int LENGTH_FIELD = 2;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final String document;
    private final Element schema;

    TradingProtocolDocumentTest() throws Exception {
        document = Files.readString(DOCUMENT);
        schema = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(SCHEMA.toFile()).getDocumentElement();
    }

    @Test
    void shouldDocumentEveryMessageWithAnExampleThatTheCodecsRead() throws ReflectiveOperationException {
        final List<Element> messages = elements(schema, "sbe:message");
        for (final Element message : messages) {
            final String name = message.getAttribute("name");
            final String heading = "### " + name + " (" + message.getAttribute("id") + ")\n";
            final int begin = document.indexOf(heading);
            assertTrue(begin >= 0, "missing: " + heading);
            final int end = document.indexOf("\n##", begin);
            final String section = document.substring(begin, end);
            final DirectBuffer frame = example(name, section);
            final Class<?> codec = Class.forName("io.bourse.trading." + name + "Decoder");
            final Object decoder = codec
                .getMethod("wrapAndApplyHeader", DirectBuffer.class, int.class, MessageHeaderDecoder.class)
                .invoke(codec.getConstructor().newInstance(), frame, LENGTH_FIELD, header);
            final int blockLength = codec.getField("BLOCK_LENGTH").getInt(null);
            assertEquals(blockLength, header.blockLength(), name);
            int length = LENGTH_FIELD + MessageHeaderDecoder.ENCODED_LENGTH + blockLength;
            assertTrue(section.contains("\nBlock length: " + blockLength + "."), name + " has the block length " + blockLength);

            checkFields(name, section, message, decoder);
            for (final Element group : elements(message, "group")) {
                // The table shows the first entry.
                final Object entry = codec.getMethod(group.getAttribute("name")).invoke(decoder);
                entry.getClass().getMethod("next").invoke(entry);
                checkFields(name, section, group, entry);
                final int entryLength = (int) entry.getClass().getMethod("sbeBlockLength").invoke(null);
                final int count = (int) entry.getClass().getMethod("count").invoke(entry);
                length += (int) entry.getClass().getMethod("sbeHeaderSize").invoke(null) + count * entryLength;
                assertTrue(section.contains(" entries of " + entryLength + " bytes"), name + " has entries of " + entryLength);
            }
            assertEquals(length, frame.capacity(), name);
        }
        assertEquals(messages.size(), Pattern.compile("(?m)^### \\w+ \\(\\d+\\)$").matcher(document).results().count(),
            "messages that are only in the document");
    }

    private static void checkFields(final String name, final String section, final Element parent, final Object decoder)
        throws ReflectiveOperationException {
        for (final Element field : elements(parent, "field")) {
            if (field.getParentNode() != parent) {
                continue;
            }
            final String fieldName = field.getAttribute("name");
            final int offset = (int) decoder.getClass().getMethod(fieldName + "EncodingOffset").invoke(null);
            final String row = "| " + offset + " | " + fieldName + " | " + field.getAttribute("type") + " | ";
            final Matcher matcher = Pattern.compile("(?m)^" + Pattern.quote(row) + "(.*?) \\|").matcher(section);
            assertTrue(matcher.find(), "missing in " + name + ": " + row);
            if (!fieldName.startsWith("signature")) {
                assertEquals(matcher.group(1), value(decoder, fieldName), name + "." + fieldName);
            }
        }
    }

    /** Gateway and client copy an entry of a batch into a single request without decoding it. A batch has one deadline. */
    @Test
    void shouldGiveBatchesTheFieldsOfTheirSingleRequests() {
        assertEquals(fields("NewOrder"), fields("NewOrderBatch"));
        assertEquals(fields("CancelOrder"), fields("CancelOrderBatch"));
        assertEquals(fields("AmendOrder"), fields("AmendOrderBatch"));
    }

    private List<String> fields(final String name) {
        return elements(schema, "sbe:message").stream().filter(message -> name.equals(message.getAttribute("name")))
            .flatMap(message -> elements(message, "field").stream())
            .filter(field -> !"deadlineNs".equals(field.getAttribute("name")))
            .map(field -> field.getAttribute("name") + " " + field.getAttribute("type")).toList();
    }

    @Test
    void shouldSignTheExampleOfLogon() throws Exception {
        final int begin = document.indexOf("### Logon (1)\n");
        final DirectBuffer frame = example("Logon", document.substring(begin, document.indexOf("\n##", begin)));
        final byte[] block = new byte[LogonDecoder.signatureEndEncodingOffset()];
        frame.getBytes(LENGTH_FIELD + MessageHeaderDecoder.ENCODED_LENGTH, block);
        final int signature = LogonDecoder.signatureEncodingOffset();
        final Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec("secret".getBytes(StandardCharsets.US_ASCII), mac.getAlgorithm()));

        assertArrayEquals(mac.doFinal(Arrays.copyOf(block, signature)), Arrays.copyOfRange(block, signature, block.length));
    }

    @Test
    void shouldDocumentEveryCodeAndValue() {
        final List<String> missing = new ArrayList<>();
        for (final Element enumeration : elements(schema, "enum")) {
            final String name = enumeration.getAttribute("name");
            final String section = document.split("\n### " + name + "\n")[1].split("\n#")[0];
            for (final Element value : elements(enumeration, "validValue")) {
                final String row = "| " + value.getTextContent() + " | " + value.getAttribute("name") + " | ";
                if (!section.contains(row)) {
                    missing.add(name + " " + row);
                }
            }
        }
        assertEquals(List.of(), missing);
    }

    /** Parses the fenced example: a frame length followed by that many bytes. */
    private static DirectBuffer example(final String name, final String section) {
        final int begin = section.indexOf(FENCE);
        assertTrue(begin >= 0, name + " has no example");
        final String hex = section.substring(begin + FENCE.length(), section.indexOf(FENCE, begin + 1)).replaceAll("\\s", "");
        final DirectBuffer frame = new UnsafeBuffer(HexFormat.of().parseHex(hex));
        assertEquals(frame.capacity() - LENGTH_FIELD, frame.getShort(0, ByteOrder.LITTLE_ENDIAN), name);
        return frame;
    }

    /** Formats a field as the document does. An undefined enum value is shown as a number. */
    private static String value(final Object decoder, final String field) throws ReflectiveOperationException {
        final Object value = decoder.getClass().getMethod(field).invoke(decoder);
        return value.toString().equals("NULL_VAL") ?
            decoder.getClass().getMethod(field + "Raw").invoke(decoder).toString() : value.toString();
    }
}
