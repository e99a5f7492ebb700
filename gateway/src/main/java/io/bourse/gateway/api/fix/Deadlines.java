package io.bourse.gateway.api.fix;

import io.bourse.client.cluster.RequestDeadline;
import io.bourse.gateway.transport.request.RequestCode;
import quickfix.FieldException;
import quickfix.FieldNotFound;
import quickfix.field.BidSize;
import quickfix.field.DefBidSize;
import quickfix.field.DefOfferSize;
import quickfix.field.MsgType;
import quickfix.field.NoQuoteEntries;
import quickfix.field.NoQuoteSets;
import quickfix.field.OfferSize;
import quickfix.field.OrigSendingTime;
import quickfix.field.SendingTime;

import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Finds the time after which the members reject a request. */
final class Deadlines {
    /** A user-defined field of any request, because FIX 4.4 has such a field only for quotes. */
    static final int DEADLINE = 20_006;

    private Deadlines() {
    }

    /**
     * The deadline in ns since the epoch, or {@link RequestDeadline#NONE}.
     *
     * @param timeoutMs from the first sending of a request that has no deadline of its own and is no cancel; 0 for none
     * @throws RequestError if the field is not a time
     */
    static long of(final Incoming request, final int timeoutMs) throws FieldNotFound {
        final long ownNs = earliest(request);
        if (ownNs != RequestDeadline.NONE || timeoutMs == 0 || !addsRisk(request)) {
            return ownNs;
        }
        final Fields header = request.header();
        final int sentTag = header.isSetField(OrigSendingTime.FIELD) ? OrigSendingTime.FIELD : SendingTime.FIELD;
        return RequestFields.timeNs(header.getUtcTimeStamp(sentTag).plusNanos(TimeUnit.MILLISECONDS.toNanos(timeoutMs)));
    }

    /** Some engines write the field behind a repeating group, where it is read as a part of the last entry. */
    private static long earliest(final Fields fields) throws FieldNotFound {
        long earliestNs = RequestDeadline.NONE;
        if (fields.isSetField(DEADLINE)) {
            try {
                earliestNs = RequestFields.timeNs(fields.getUtcTimeStamp(DEADLINE));
            } catch (final FieldException wrong) {
                throw RequestCode.BAD_NUMBER.error(
                    "The field " + DEADLINE + " must be a time in UTC, such as 20261231-23:59:59.500.");
            }
        }
        for (final int tag : fields.groupKeys()) {
            for (final Fields entry : fields.getGroups(tag)) {
                earliestNs = Math.min(earliestNs, earliest(entry));
            }
        }
        return earliestNs;
    }

    private static boolean addsRisk(final Incoming request) {
        return switch (request.type()) {
            case MsgType.NEW_ORDER_SINGLE, MsgType.NEW_ORDER_LIST, MsgType.ORDER_CANCEL_REPLACE_REQUEST -> true;
            case MsgType.MASS_QUOTE -> request.isSetField(DefBidSize.FIELD) || request.isSetField(DefOfferSize.FIELD) ||
                request.getGroups(NoQuoteSets.FIELD).stream()
                .flatMap(set -> set.getGroups(NoQuoteEntries.FIELD).stream())
                .flatMap(entry -> Stream.of(BidSize.FIELD, OfferSize.FIELD).flatMap(tag -> entry.getOptionalString(tag).stream()))
                .anyMatch(size -> !size.matches("[0.]+"));
            default -> false;
        };
    }
}
