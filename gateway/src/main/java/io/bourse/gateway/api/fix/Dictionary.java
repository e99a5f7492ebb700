package io.bourse.gateway.api.fix;

import io.bourse.wire.OrderFlag;
import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.Message;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/** The data dictionary for clients: that of QuickFIX for FIX 4.4, with the user-defined fields of this gateway. */
public final class Dictionary {
    /** Where a gateway with a FIX port serves it. */
    public static final String PATH = "/fix/FIX44.xml";

    private static final String PREVENTION_MODE = "SelfTradePreventionMode";
    private static final byte[] XML = extendStandard();

    private Dictionary() {
    }

    /** The dictionary as XML. */
    public static byte[] xml() {
        return XML.clone();
    }

    private static byte[] extendStandard() {
        String xml = withOwnMessages();
        for (final OrderFlag flag : FixFlags.ALL) {
            xml = add(xml, flag.fixTag(), FixFlags.name(flag), "BOOLEAN",
                FixFlags.OF_REQUESTS.contains(flag) ? "NewOrderSingle|ExecutionReport" : "ExecutionReport");
        }
        for (final FuturesField field : FuturesField.values()) {
            xml = add(xml, field.tag(), field.fixName, field.type, field.messages);
        }
        xml = add(xml, Logon.GRACE_MS, "DisconnectGraceMs", "INT", "Logon");
        xml = add(xml, Logon.REQUEST_TIMEOUT_MS, "RequestTimeoutMs", "INT", "Logon");
        xml = add(xml, Deadlines.DEADLINE, "RequestDeadline", "UTCTIMESTAMP", "NewOrderSingle", "NewOrderList",
            "OrderCancelReplaceRequest", "OrderCancelRequest", "OrderMassCancelRequest", "ListCancelRequest", "MassQuote",
            "QuoteCancel", "MarginChangeRequest");
        xml = add(xml, RequestFields.WINDOW_MS, "ProtectionWindowMs", "INT", "MassQuote");
        xml = add(xml, RequestFields.MAX_LOTS, "ProtectionMaxLots", "QTY", "MassQuote");
        xml = add(xml, RequestFields.MAX_FILLS, "ProtectionMaxFills", "INT", "MassQuote");
        xml = add(xml, RequestFields.MAX_NET_LOTS, "ProtectionMaxNetLots", "QTY", "MassQuote");
        xml = add(xml, ProtectionMessages.IS_TRIGGERED, "ProtectionIsTriggered", "BOOLEAN");
        xml = add(xml, ProtectionMessages.WINDOW_LOTS, "ProtectionWindowLots", "QTY");
        xml = add(xml, ProtectionMessages.WINDOW_FILLS, "ProtectionWindowFills", "INT");
        xml = add(xml, ProtectionMessages.WINDOW_NET_LOTS, "ProtectionWindowNetLots", "QTY");
        xml = xml.replaceFirst("(?s)<message name=\"MassQuoteAcknowledgement\".*?<field name=\"QuoteSetID\".*?>",
            use("ProtectionWindowMs", "ProtectionMaxLots", "ProtectionMaxFills", "ProtectionMaxNetLots", "ProtectionIsTriggered",
                "ProtectionWindowLots", "ProtectionWindowFills", "ProtectionWindowNetLots"));
        xml = add(xml, OrderTerms.PREVENTION_MODE, PREVENTION_MODE, "STRING", "NewOrderSingle", "OrderCancelReplaceRequest");
        xml = xml.replaceFirst("(?s)<message name=\"NewOrderList\".*?<field name=\"ListSeqNo\".*?>",
            use(Stream.concat(Stream.of(PREVENTION_MODE), FixFlags.OF_REQUESTS.stream().map(FixFlags::name))
                .toArray(String[]::new)));
        return xml.getBytes(StandardCharsets.UTF_8);
    }

    /** The dictionary for received messages. It lacks the user-defined fields, which {@link RequestFields} checks. */
    static DataDictionary ofGateway() {
        try {
            return new DataDictionary(new ByteArrayInputStream(withOwnMessages().getBytes(StandardCharsets.UTF_8)));
        } catch (final ConfigError impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static String withOwnMessages() {
        try (InputStream standard = Message.class.getResourceAsStream("/FIX44.xml")) {
            String xml = new String(standard.readAllBytes(), StandardCharsets.UTF_8);
            xml = addMessage(xml, FuturesMessages.MARGIN_CHANGE_REQUEST, "MarginChangeRequest");
            return addMessage(xml, FuturesMessages.MARGIN_CHANGE_ACK, "MarginChangeAck");
        } catch (final IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /** Defines a field, and allows it in messages. */
    private static String add(final String xml, final int tag, final String name, final String type, final String... messages) {
        return xml.replaceAll("<message name=\"(" + String.join("|", messages) + ")\".*>", use(name))
            .replace("</fields>", "<field number=\"" + tag + "\" name=\"" + name + "\" type=\"" + type + "\"/>\n</fields>");
    }

    /** The replacement that puts optional fields behind what was found. */
    private static String use(final String... names) {
        return Stream.of(names).map(name -> "\n<field name=\"" + name + "\" required=\"N\"/>").reduce("$0", String::concat);
    }

    private static String addMessage(final String xml, final String type, final String name) {
        return xml.replace("</messages>", """
            <message name="%s" msgtype="%s" msgcat="app">
            <field name="ClOrdID" required="Y"/>
            <field name="Symbol" required="Y"/>
            </message>
            </messages>""".formatted(name, type))
            .replaceFirst("<field number=\"35\"[^/>]*>", "$0\n<value enum=\"" + type + "\" description=\"" + name + "\"/>");
    }
}
