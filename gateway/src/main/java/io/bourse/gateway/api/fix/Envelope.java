package io.bourse.gateway.api.fix;

import quickfix.Field;
import quickfix.Message;
import quickfix.UtcTimestampPrecision;
import quickfix.field.BeginString;
import quickfix.field.MsgType;
import quickfix.field.OrigSendingTime;
import quickfix.field.PossDupFlag;
import quickfix.field.PossResend;
import quickfix.field.SendingTime;

import java.time.LocalDateTime;

/**
 * Carries one {@link Outgoing} after another through the session of QuickFIX/J, which fills in the header, asks for the text, and
 * keeps only that.
 */
final class Envelope extends Message {
    private static final long serialVersionUID = 1L;
    private static final String BEGIN = "8=" + FixSession.BEGIN_STRING + Fields.SEPARATOR + "9=";
    /** The text of a larger message, such as a book, does not keep its memory. */
    private static final int KEPT_LENGTH_MAX = 4 * 1024;

    private transient StringBuilder text = new StringBuilder();
    private transient Outgoing body;

    /** Replaces the content, and returns this. */
    Envelope with(final Outgoing message) {
        body = message;
        header.setString(MsgType.FIELD, message.type());
        if (message.mayBeResent) {
            header.setBoolean(PossResend.FIELD, true);
        } else {
            header.removeField(PossResend.FIELD);
        }
        return this;
    }

    @Override
    protected Header newHeader() {
        return new TimedHeader();
    }

    @Override
    public String toString() {
        // The session removes these fields from a message with a new number.
        if (body.mayBeDuplicate) {
            header.setBoolean(PossDupFlag.FIELD, true);
            header.setString(OrigSendingTime.FIELD, header.getOptionalString(SendingTime.FIELD).orElseThrow());
        }
        text.append("35=").append(body.type()).append(Fields.SEPARATOR);
        for (final Field<?> field : header) {
            if (field.getTag() != BeginString.FIELD && field.getTag() != MsgType.FIELD) {
                text.append(field.getTag()).append('=').append((String) field.getObject()).append(Fields.SEPARATOR);
            }
        }
        body.appendTo(text);
        text.insert(0, BEGIN + text.length() + Fields.SEPARATOR);
        int sum = 0;
        for (int i = 0; i < text.length(); i++) {
            sum += text.charAt(i);
        }
        sum &= 0xFF;
        final String message = text.append(sum < 10 ? "10=00" : sum < 100 ? "10=0" : "10=").append(sum).append(Fields.SEPARATOR)
            .toString();
        text = message.length() > KEPT_LENGTH_MAX ? new StringBuilder() : text.delete(0, message.length());
        return message;
    }

    /** The only time that the session sets is the present one, as SendingTime. */
    private static final class TimedHeader extends Header {
        private static final long serialVersionUID = 1L;

        @Override
        public void setUtcTimeStamp(final int tag, final LocalDateTime now, final UtcTimestampPrecision precision) {
            setString(tag, UtcTimes.now());
        }
    }
}
