package io.bourse.gateway.fix;

import quickfix.Message;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The data dictionary for clients: that of QuickFIX for FIX 4.4, with the user-defined fields of this gateway. */
public final class Dictionary {
    /** Where a gateway with a FIX port serves it. */
    public static final String PATH = "/fix/FIX44.xml";

    private Dictionary() {
    }

    /** The dictionary as XML. */
    public static byte[] xml() {
        try (InputStream standard = Message.class.getResourceAsStream("/FIX44.xml")) {
            String xml = new String(standard.readAllBytes(), StandardCharsets.UTF_8);
            xml = add(xml, "MassQuote", RequestFields.WINDOW_MS, "ProtectionWindowMs", "INT");
            xml = add(xml, "MassQuote", RequestFields.MAX_LOTS, "ProtectionMaxLots", "QTY");
            xml = add(xml, "MassQuote", RequestFields.MAX_FILLS, "ProtectionMaxFills", "INT");
            xml = add(xml, "NewOrderSingle", OrderTerms.PREVENTION_MODE, "SelfTradePreventionMode", "STRING");
            return xml.getBytes(StandardCharsets.UTF_8);
        } catch (final IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static String add(final String xml, final String message, final int tag, final String name, final String type) {
        return xml.replaceFirst("<message name=\"" + message + "\".*>", "$0\n<field name=\"" + name + "\" required=\"N\"/>")
            .replace("</fields>", "<field number=\"" + tag + "\" name=\"" + name + "\" type=\"" + type + "\"/>\n</fields>");
    }
}
