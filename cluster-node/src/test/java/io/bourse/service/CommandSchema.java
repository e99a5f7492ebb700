package io.bourse.service;

import org.w3c.dom.Element;
import org.w3c.dom.Node;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;

/** Reads commands, queries and events from the SBE schema, so that tests cover every field. */
public final class CommandSchema {
    private static final String SCHEMA = "/bourse-internal.xml";
    private static final int FIRST_OF_OTHERS = 40;
    private static final int FIRST_REPLY = 50;
    private static final Map<String, Integer> LENGTHS = Map.of("uint8", 1, "uint16", 2, "int32", 4, "uint32", 4, "int64", 8);

    /** A numeric field: its name qualified by its composite, its offset in the block and its length in bytes. */
    public record Field(String name, int offset, int length) {
    }

    /** A message whose first {@link #headerFields()} fields form the header. */
    public record Message(String name, int templateId, int blockLength, List<Field> fields) {
        /** Length of the block and of a group behind it. */
        int length() {
            return fields.getLast().offset() + fields.getLast().length();
        }

        public int headerFields() {
            return (int) fields.stream().filter(field -> field.name().startsWith("header.")).count();
        }

        Field field(final String wanted) {
            for (final Field field : fields) {
                if (field.name().equals(wanted)) {
                    return field;
                }
            }
            throw new IllegalArgumentException(name + " has no " + wanted);
        }
    }

    /** Number of entries that tests write in each repeating group. */
    static final int GROUP_ENTRIES = 3;

    private CommandSchema() {
    }

    /** Returns the messages that gateways send, in schema order. */
    public static List<Message> messages() {
        return messages("commandHeader");
    }

    /** Returns the messages of other principals (templates 40 to 49), which have no command header. */
    static List<Message> messagesOfOthers() {
        return messages("int64", "int32").stream()
            .filter(message -> message.templateId() >= FIRST_OF_OTHERS && message.templateId() < FIRST_REPLY).toList();
    }

    static List<Message> events() {
        return messages("eventHeader");
    }

    private static List<Message> messages(final String... firstTypes) {
        try (InputStream schema = CommandSchema.class.getResourceAsStream(SCHEMA)) {
            final Element root = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(schema).getDocumentElement();
            final Map<String, List<Field>> types = types(root);
            final List<Message> messages = new ArrayList<>();
            for (final Element message : children(root, "sbe:message")) {
                final List<Element> fields = children(message, "field");
                // These carry the bytes of the module accounts, another command or nothing, and have tests of their own.
                final boolean isCarrier = message.getAttribute("name")
                    .matches("AccountsCommand|QueryAccounts|RowChanged|WithNonce|WithDeadline|SkipWhileConnected");
                if (!isCarrier && !fields.isEmpty() && List.of(firstTypes).contains(fields.getFirst().getAttribute("type"))) {
                    messages.add(message(message, fields, types));
                    if ("DefineInstrument".equals(messages.getLast().name())) {
                        types.put("definitionBlock", messages.getLast().fields());
                    }
                }
            }
            return messages;
        } catch (final Exception unreadable) {
            throw new IllegalStateException(SCHEMA, unreadable);
        }
    }

    private static Message message(
        final Element message, final List<Element> fields, final Map<String, List<Field>> types) {
        final List<Field> numbers = new ArrayList<>();
        int offset = 0;
        for (final Element field : fields) {
            offset = add(field, "", offset, types, numbers);
        }
        final int blockLength = offset;
        for (final Element group : children(message, "group")) {
            // Add the group header, then the entries, numbered from 1.
            final String name = group.getAttribute("name");
            numbers.add(new Field(name + ".blockLength", offset, 2));
            numbers.add(new Field(name + ".numInGroup", offset + 2, 2));
            offset += 4;
            for (int entry = 1; entry <= GROUP_ENTRIES; entry++) {
                for (final Element field : children(group, "field")) {
                    offset = add(field, name + entry + ".", offset, types, numbers);
                }
            }
        }
        return new Message(message.getAttribute("name"), Integer.parseInt(message.getAttribute("id")), blockLength, numbers);
    }

    /** Adds the primitive parts of a field and returns its end offset. */
    private static int add(
        final Element field, final String prefix, final int offset, final Map<String, List<Field>> types,
        final List<Field> numbers) {
        final String name = prefix + field.getAttribute("name");
        final String type = field.getAttribute("type");
        if (LENGTHS.containsKey(type)) {
            numbers.add(new Field(name, offset, LENGTHS.get(type)));
        } else {
            for (final Field part : types.get(type)) {
                numbers.add(new Field(
                    part.name().isEmpty() ? name : name + "." + part.name(), offset + part.offset(), part.length()));
            }
        }
        return numbers.getLast().offset() + numbers.getLast().length();
    }

    /** Composites and arrays by their parts; an enum is one part without a name. */
    private static Map<String, List<Field>> types(final Element root) {
        final Map<String, List<Field>> types = new HashMap<>();
        final Element all = children(root, "types").getFirst();
        for (final Element enumeration : children(all, "enum")) {
            types.put(enumeration.getAttribute("name"),
                List.of(new Field("", 0, LENGTHS.get(enumeration.getAttribute("encodingType")))));
        }
        for (final Element array : children(all, "type")) {
            final int length = LENGTHS.get(array.getAttribute("primitiveType"));
            types.put(array.getAttribute("name"), IntStream.range(0, Integer.parseInt(array.getAttribute("length")))
                .mapToObj(i -> new Field(Integer.toString(i), i * length, length)).toList());
        }
        for (final Element composite : children(all, "composite")) {
            final List<Field> parts = new ArrayList<>();
            int offset = 0;
            for (final Element part : children(composite, "type")) {
                if (LENGTHS.containsKey(part.getAttribute("primitiveType"))) {
                    for (int i = 0; i < (part.hasAttribute("length") ? Integer.parseInt(part.getAttribute("length")) : 1); i++) {
                        parts.add(new Field(part.getAttribute("name") + (part.hasAttribute("length") ? i : ""), offset,
                            LENGTHS.get(part.getAttribute("primitiveType"))));
                        offset += parts.getLast().length();
                    }
                }
            }
            types.put(composite.getAttribute("name"), parts);
        }
        return types;
    }

    private static List<Element> children(final Element parent, final String name) {
        final List<Element> elements = new ArrayList<>();
        for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element element && element.getTagName().equals(name)) {
                elements.add(element);
            }
        }
        return elements;
    }
}
