package io.bourse.gateway.business.bank;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** An element of a small part of an XML file, without its namespace. */
record XmlElement(String name, long line, String currency, StringBuilder content, List<XmlElement> children) {
    private static final int ELEMENTS_MAX = 200_000;

    /** Reads the element at whose start the reader is. */
    static XmlElement read(final XMLStreamReader xml) throws XMLStreamException {
        final XmlElement root = begin(xml);
        final Deque<XmlElement> open = new ArrayDeque<>(List.of(root));
        int count = 0;
        while (!open.isEmpty()) {
            xml.next();
            if (xml.isStartElement()) {
                final XmlElement child = begin(xml);
                open.getLast().children.add(child);
                open.addLast(child);
                count++;
            } else if (xml.isEndElement()) {
                open.removeLast();
            } else if (xml.isCharacters()) {
                open.getLast().content.append(xml.getText());
            }
            if (count > ELEMENTS_MAX) {
                throw Statement.fault(root.line, root.name + " has more than " + ELEMENTS_MAX + " elements");
            }
        }
        return root;
    }

    /** The elements at paths such as {@code RmtInf/Ustrd}. */
    List<XmlElement> all(final String... paths) {
        final List<XmlElement> found = new ArrayList<>();
        for (final String path : paths) {
            final String[] steps = path.split("/", 2);
            children.stream().filter(child -> child.name.equals(steps[0]))
                .forEach(child -> found.addAll(steps.length == 1 ? List.of(child) : child.all(steps[1])));
        }
        return found;
    }

    /** The texts at these paths, with blanks between them. */
    String text(final String... paths) {
        return all(paths).stream().map(XmlElement::value).collect(Collectors.joining(" ")).strip();
    }

    String value() {
        return content.toString().strip();
    }

    private static XmlElement begin(final XMLStreamReader xml) {
        return new XmlElement(xml.getLocalName(), xml.getLocation().getLineNumber(), xml.getAttributeValue(null, "Ccy"),
            new StringBuilder(), new ArrayList<>());
    }
}
