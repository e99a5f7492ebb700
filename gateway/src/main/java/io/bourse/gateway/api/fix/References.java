package io.bourse.gateway.api.fix;

import io.bourse.gateway.transport.request.RequestCode;
import quickfix.field.Account;
import quickfix.field.AccountType;
import quickfix.field.AcctIDSource;
import quickfix.field.ClOrdLinkID;
import quickfix.field.ComplianceID;
import quickfix.field.MsgType;
import quickfix.field.OrderCapacity;
import quickfix.field.SecondaryClOrdID;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The fields by which a client files an order, such as Account (1). They mean nothing here, and come back in responses. */
record References(Map<Integer, String> values) {
    static final References NONE = new References(Map.of());

    /** They are kept for each order of a connection. */
    private static final int LENGTH_MAX = 128;
    private static final List<Integer> OF_ORDERS = List.of(Account.FIELD, AcctIDSource.FIELD, AccountType.FIELD,
        SecondaryClOrdID.FIELD, ClOrdLinkID.FIELD, ComplianceID.FIELD, OrderCapacity.FIELD);
    /** The fields that FIX 4.4 allows in each response. */
    private static final Map<String, List<Integer>> ALLOWED = Map.of(
        MsgType.EXECUTION_REPORT, OF_ORDERS,
        MsgType.ORDER_CANCEL_REJECT,
        List.of(Account.FIELD, AcctIDSource.FIELD, AccountType.FIELD, SecondaryClOrdID.FIELD, ClOrdLinkID.FIELD),
        MsgType.ORDER_MASS_CANCEL_REPORT, List.of(SecondaryClOrdID.FIELD),
        MsgType.MASS_QUOTE_ACK, List.of(Account.FIELD, AcctIDSource.FIELD, AccountType.FIELD));

    /** Refuses a request or an entry of a list with a value that is too long to be kept. */
    static void check(final Fields request) {
        for (final int tag : OF_ORDERS) {
            if (request.getOptionalString(tag).orElse("").length() > LENGTH_MAX) {
                throw RequestCode.OUT_OF_RANGE.error("The field " + tag + " may have at most " + LENGTH_MAX + " characters.");
            }
        }
    }

    /** These fields, replaced by those that a request has. */
    References with(final Fields request) {
        Map<Integer, String> all = values;
        for (final int tag : OF_ORDERS) {
            final String value = request.getOptionalString(tag).orElse(null);
            if (value != null && !value.equals(all.get(tag))) {
                all = new HashMap<>(all);
                all.put(tag, value);
            }
        }
        return all == values ? this : new References(Map.copyOf(all));
    }

    /** Sets the fields that the response may have, and returns it. */
    Outgoing addTo(final Outgoing response) {
        values.forEach((tag, value) -> {
            if (ALLOWED.getOrDefault(response.type(), List.of()).contains(tag)) {
                response.setString(tag, value);
            }
        });
        return response;
    }

    /** Repeats the fields of a request in its response, and returns that. */
    static Outgoing echo(final Fields request, final Outgoing response) {
        return NONE.with(request).addTo(response);
    }
}
