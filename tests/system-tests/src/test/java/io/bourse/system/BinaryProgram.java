package io.bourse.system;

import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.DataInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.xml.parsers.DocumentBuilderFactory;

import static io.bourse.client.rest.RestClient.JSON;
import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * The binary steps of a {@link Program}: {@code send MESSAGE field=value ...}, with " ; " before each entry of a group, and
 * {@code await MESSAGE}. It uses the recorded layouts of a release, not the codecs of this build.
 */
final class BinaryProgram implements AutoCloseable {
    private static final int LENGTH_BYTES = 2;
    private static final int HEADER_BYTES = 8;
    private static final int FRAME_BYTES_MAX = 2_048;

    private final Map<String, Layout> layouts = new HashMap<>();
    private final List<ByteBuffer> unread = new ArrayList<>();
    private final Socket socket;

    /** A line of the file: name, template id, schema id, version, then {@code field:bytes}, and those of a group after ";". */
    private record Layout(short templateId, short schemaId, short version, List<Field> block, List<Field> group) {
    }

    private record Field(String name, int length) {
    }

    BinaryProgram(final int port, final Path layoutFile) throws IOException {
        for (final String line : Files.readAllLines(layoutFile)) {
            final String[] words = line.split(" ", 5);
            final String[] parts = words[4].split(" ; ");
            layouts.put(words[0], new Layout(Short.parseShort(words[1]), Short.parseShort(words[2]), Short.parseShort(words[3]),
                fields(parts[0]), parts.length > 1 ? fields(parts[1]) : List.of()));
        }
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout((int) Program.PATIENCE.toMillis());
    }

    /** Writes the layouts of the schema of a source tree, if that release has the protocol. */
    static void recordLayouts(final Path tree, final Path layoutFile) throws Exception {
        final Path file = tree.resolve("sbe-schema/src/main/resources/bourse-trading.xml");
        if (!Files.exists(file)) {
            return;
        }
        final Element schema =
            DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile()).getDocumentElement();
        final Map<String, Integer> lengths = new HashMap<>(Map.of("uint8", 1, "uint16", 2, "int32", 4, "int64", 8));
        elements(schema, "enum").forEach(
            type -> lengths.put(type.getAttribute("name"), lengths.get(type.getAttribute("encodingType"))));
        elements(schema, "type").stream().filter(type -> type.hasAttribute("length"))
            .forEach(type -> lengths.put(type.getAttribute("name"), Integer.parseInt(type.getAttribute("length"))));
        final List<String> lines = new ArrayList<>();
        for (final Element message : elements(schema, "sbe:message")) {
            final StringBuilder line = new StringBuilder(String.join(" ", message.getAttribute("name"),
                message.getAttribute("id"), schema.getAttribute("id"), schema.getAttribute("version")));
            elements(message, "*").forEach(part -> line.append("group".equals(part.getTagName()) ? " ;" :
                " " + part.getAttribute("name") + ":" + lengths.get(part.getAttribute("type"))));
            lines.add(line.toString());
        }
        Files.write(layoutFile, lines);
    }

    JsonNode run(final String step) throws IOException, GeneralSecurityException {
        final String[] words = step.split(" ", 3);
        final Layout layout = layouts.get(words[1]);
        if ("send".equals(words[0])) {
            send(layout, words[2].split(" ; "));
            return JSON.nullNode();
        }
        final ByteBuffer frame = await(layout).position(HEADER_BYTES);
        final ObjectNode message = JSON.createObjectNode().put("schemaId", frame.getShort(4));
        for (final Field field : layout.block) {
            final byte[] bytes = new byte[field.length];
            frame.get(bytes);
            if (field.length > Long.BYTES) {
                message.put(field.name, new String(bytes, StandardCharsets.US_ASCII).trim());
            } else {
                message.put(field.name, new BigInteger(reversed(bytes)));
            }
        }
        return message;
    }

    private void send(final Layout layout, final String[] parts) throws IOException, GeneralSecurityException {
        final ByteBuffer frame = ByteBuffer.allocate(FRAME_BYTES_MAX).order(ByteOrder.LITTLE_ENDIAN).position(LENGTH_BYTES)
            .putShort(length(layout.block)).putShort(layout.templateId).putShort(layout.schemaId).putShort(layout.version);
        put(frame, layout.block, parts[0]);
        if (!layout.group.isEmpty()) {
            frame.putShort(length(layout.group)).putShort((short) (parts.length - 1));
        }
        for (int i = 1; i < parts.length; i++) {
            put(frame, layout.group, parts[i]);
        }
        frame.putShort(0, (short) (frame.position() - LENGTH_BYTES));
        socket.getOutputStream().write(frame.array(), 0, frame.position());
    }

    /** Fields without a value are 0. The value of {@code signature} is the secret that signs the fields before it. */
    private static void put(final ByteBuffer frame, final List<Field> fields, final String text) throws GeneralSecurityException {
        final Map<String, String> values = new HashMap<>();
        Arrays.stream(text.split(" ")).map(pair -> pair.split("=", 2)).forEach(pair -> values.put(pair[0], pair[1]));
        final int start = frame.position();
        for (final Field field : fields) {
            final String value = values.remove(field.name);
            final byte[] bytes;
            if (value == null) {
                bytes = new byte[0];
            } else if ("signature".equals(field.name)) {
                final Mac mac = Mac.getInstance("HmacSHA256");
                mac.init(new SecretKeySpec(value.getBytes(StandardCharsets.US_ASCII), mac.getAlgorithm()));
                bytes = mac.doFinal(Arrays.copyOfRange(frame.array(), start, frame.position()));
            } else {
                bytes = field.length > Long.BYTES ? value.getBytes(StandardCharsets.US_ASCII) :
                    reversed(ByteBuffer.allocate(Long.BYTES).putLong(Long.parseLong(value)).array());
            }
            frame.put(Arrays.copyOf(bytes, field.length));
        }
        assertEquals(Map.of(), values, "fields that the message does not have");
    }

    private ByteBuffer await(final Layout layout) throws IOException {
        final DataInputStream in = new DataInputStream(socket.getInputStream());
        final long deadlineNs = System.nanoTime() + Program.PATIENCE.toNanos();
        for (int i = 0; System.nanoTime() - deadlineNs < 0; i++) {
            if (i == unread.size()) {
                final byte[] frame = new byte[Short.reverseBytes(in.readShort())];
                in.readFully(frame);
                unread.add(ByteBuffer.wrap(frame).order(ByteOrder.LITTLE_ENDIAN));
            }
            if (unread.get(i).getShort(2) == layout.templateId) {
                return unread.remove(i);
            }
        }
        throw new AssertionError("no message with template " + layout.templateId);
    }

    private static List<Field> fields(final String text) {
        return Arrays.stream(text.split(" ")).map(field -> field.split(":"))
            .map(pair -> new Field(pair[0], Integer.parseInt(pair[1]))).toList();
    }

    private static short length(final List<Field> fields) {
        return (short) fields.stream().mapToInt(Field::length).sum();
    }

    private static byte[] reversed(final byte[] bytes) {
        final byte[] reversed = new byte[bytes.length];
        IntStream.range(0, bytes.length).forEach(i -> reversed[i] = bytes[bytes.length - 1 - i]);
        return reversed;
    }

    private static List<Element> elements(final Element parent, final String name) {
        final NodeList nodes = parent.getElementsByTagName(name);
        return IntStream.range(0, nodes.getLength()).mapToObj(i -> (Element) nodes.item(i)).toList();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
