package io.bourse.gateway.api.fix;

import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;

/** A message of a client that QuickFIX/J has validated. Its own fields are those of the body. */
final class Incoming extends Fields {
    private static final int USUAL_FIELD_COUNT = 10;

    private final String type;
    private final Fields header;
    private final int msgSeqNum;

    Incoming(final Message parsed) throws FieldNotFound {
        super(parsed, USUAL_FIELD_COUNT);
        header = new Fields(parsed.getHeader(), USUAL_FIELD_COUNT);
        type = header.getString(MsgType.FIELD);
        msgSeqNum = header.getInt(MsgSeqNum.FIELD);
    }

    private Incoming(final Incoming whole) {
        super(USUAL_FIELD_COUNT);
        header = whole.header;
        type = whole.type;
        msgSeqNum = whole.msgSeqNum;
    }

    /** A message with this header, whose body is one entry of a repeating group. */
    Incoming part(final Fields entry) {
        final Incoming part = new Incoming(this);
        entry.forEachTag(tag -> part.setString(tag, entry.getOptionalString(tag).orElseThrow()));
        return part;
    }

    /** MsgType. */
    String type() {
        return type;
    }

    int msgSeqNum() {
        return msgSeqNum;
    }

    /** MsgSeqNum as the client has written it. */
    String msgSeqNumText() {
        return header.getOptionalString(MsgSeqNum.FIELD).orElseThrow();
    }

    Fields header() {
        return header;
    }
}
