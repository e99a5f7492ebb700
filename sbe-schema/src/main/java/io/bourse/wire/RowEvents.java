package io.bourse.wire;

import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.RowChangedDecoder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.util.Arrays;

/** Joins the events that carry a row of users or custody. Events have a fixed length, so a row needs several. */
public final class RowEvents {
    private static final int BETWEEN_ROWS = -1;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final RowChangedDecoder event = new RowChangedDecoder();
    private final ExpandableArrayBuffer row = new ExpandableArrayBuffer();
    private final byte[] piece = new byte[RowChangedDecoder.pieceLength()];
    private int length = BETWEEN_ROWS;
    private boolean isRemoved;

    /** Takes a frame of RowChanged. Returns the row if it is complete now, else null. A row without its start is skipped. */
    public byte[] onEvent(final DirectBuffer buffer, final int offset) {
        if (event.wrapAndApplyHeader(buffer, offset, header).isFirst() == 1) {
            length = 0;
        } else if (length == BETWEEN_ROWS) {
            return null;
        }
        event.getPiece(piece, 0, piece.length);
        row.putBytes(length, piece, 0, event.length());
        length += event.length();
        if (event.isLast() == 0) {
            return null;
        }
        isRemoved = event.isRemoved() == 1;
        final byte[] whole = Arrays.copyOf(row.byteArray(), length);
        reset();
        return whole;
    }

    /** Whether the row that was returned last has been removed. */
    public boolean isRemoved() {
        return isRemoved;
    }

    /** Whether a row has begun and not ended. */
    public boolean isWithinRow() {
        return length != BETWEEN_ROWS;
    }

    /** Drops a row that has begun. */
    public void reset() {
        length = BETWEEN_ROWS;
    }
}
