package io.bourse.gateway.api.fix;

import io.bourse.client.cluster.Protections;
import quickfix.field.MsgType;
import quickfix.field.NoQuoteSets;
import quickfix.field.QuoteReqID;
import quickfix.field.QuoteSetID;
import quickfix.field.QuoteStatus;
import quickfix.field.QuoteStatusReqID;
import quickfix.field.Text;

import java.util.concurrent.TimeUnit;

/** Creates the MassQuoteAcknowledgements about the protection of quote sets. */
final class ProtectionMessages {
    /** User-defined fields of a quote set in the response to a QuoteStatusRequest. */
    static final int IS_TRIGGERED = 20_009;
    static final int WINDOW_LOTS = 20_010;
    static final int WINDOW_FILLS = 20_011;
    static final int WINDOW_NET_LOTS = 20_012;

    private ProtectionMessages() {
    }

    /** It comes without a request, so it has only the standard fields that every client's dictionary knows. */
    static Outgoing triggered(final int quoteSetId) {
        final Outgoing message = new Outgoing(MsgType.MASS_QUOTE_ACK);
        message.setInt(QuoteStatus.FIELD, QuoteStatus.REMOVED_FROM_MARKET);
        message.setString(Text.FIELD, "PROTECTION: A fill has reached a limit. Set the protection again before you quote.");
        message.addEntry(NoQuoteSets.FIELD, QuoteSetID.FIELD).setInt(QuoteSetID.FIELD, quoteSetId);
        return message;
    }

    static Outgoing status(final Incoming request, final Protections protections) {
        final Outgoing message = new Outgoing(MsgType.MASS_QUOTE_ACK);
        request.getOptionalString(QuoteStatusReqID.FIELD).ifPresent(id -> message.setString(QuoteReqID.FIELD, id));
        message.setInt(QuoteStatus.FIELD, QuoteStatus.QUERY);
        protections.quoteSets().forEach(set -> addQuoteSet(message, set));
        return message;
    }

    private static void addQuoteSet(final Outgoing message, final Protections.Status set) {
        final Fields entry = message.addEntry(NoQuoteSets.FIELD, QuoteSetID.FIELD, RequestFields.WINDOW_MS,
            RequestFields.MAX_LOTS, RequestFields.MAX_FILLS, RequestFields.MAX_NET_LOTS, IS_TRIGGERED, WINDOW_LOTS, WINDOW_FILLS,
            WINDOW_NET_LOTS);
        entry.setInt(QuoteSetID.FIELD, set.quoteSetId());
        entry.setString(RequestFields.WINDOW_MS, Long.toString(TimeUnit.NANOSECONDS.toMillis(set.limits().windowNs())));
        entry.setString(RequestFields.MAX_LOTS, Long.toString(set.limits().maxLots()));
        entry.setInt(RequestFields.MAX_FILLS, set.limits().maxFills());
        entry.setString(RequestFields.MAX_NET_LOTS, Long.toString(set.limits().maxNetLots()));
        entry.setBoolean(IS_TRIGGERED, set.isTriggered());
        entry.setString(WINDOW_LOTS, Long.toString(set.lots()));
        entry.setString(WINDOW_FILLS, Long.toString(set.fills()));
        entry.setString(WINDOW_NET_LOTS, Long.toString(set.netLots()));
    }
}
