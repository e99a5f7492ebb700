package io.bourse.deploy.reference;

import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

/** An SBE schema whose fields follow each other without padding. */
final class Schema {
    final Element root;
    /** By name, in the order of the schema. */
    final Map<String, Element> types = new LinkedHashMap<>();

    Schema(final Path sourceTree, final String name) throws IOException {
        final Path file = sourceTree.resolve("sbe-schema/src/main/resources").resolve(name);
        try {
            root = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile()).getDocumentElement();
        } catch (final ParserConfigurationException | SAXException failure) {
            throw new IOException("cannot read " + file, failure);
        }
        children(children(root, "types").getFirst(), ".*").forEach(type -> types.put(type.getAttribute("name"), type));
    }

    static List<Element> children(final Element parent, final String tagPattern) {
        final List<Element> children = new ArrayList<>();
        for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof final Element element && element.getTagName().matches(tagPattern)) {
                children.add(element);
            }
        }
        return children;
    }

    /** The description of an element, after the version that introduced it. */
    static String notes(final Element element) {
        final String since = element.getAttribute("sinceVersion");
        return ((since.isEmpty() ? "" : "Since version " + since + ". ") + Page.sentence(element.getAttribute("description")))
            .strip();
    }

    /** The name of the type of a field, or of a part of a composite. */
    static String typeOf(final Element field) {
        final String length = field.hasAttribute("length") ? "[" + field.getAttribute("length") + "]" : "";
        return field.hasAttribute("type") ? field.getAttribute("type") : field.getAttribute("primitiveType") + length;
    }

    int blockLength(final Element messageOrGroup) {
        return children(messageOrGroup, "field").stream().mapToInt(this::length).sum();
    }

    /** The encoded length of a field or a type, in bytes. */
    int length(final Element element) {
        return switch (element.getTagName()) {
            case "field", "ref" -> length(element.getAttribute("type"));
            case "enum", "set" -> length(element.getAttribute("encodingType"));
            case "composite" -> children(element, ".*").stream().mapToInt(this::length).sum();
            default -> length(element.getAttribute("primitiveType")) *
                (element.hasAttribute("length") ? Integer.parseInt(element.getAttribute("length")) : 1);
        };
    }

    private int length(final String type) {
        if (types.containsKey(type)) {
            return length(types.get(type));
        }
        return type.equals("char") ? 1 : Integer.parseInt(type.replaceAll("\\D", "")) / Byte.SIZE;
    }
}
