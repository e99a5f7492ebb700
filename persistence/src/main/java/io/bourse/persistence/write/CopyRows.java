package io.bourse.persistence.write;

import org.agrona.ExpandableArrayBuffer;
import org.jooq.TableField;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;

/**
 * Rows to append to a table, encoded in PostgreSQL's binary COPY format, which is the cheapest way to insert them. The
 * buffer is reused from batch to batch, so adding rows does not allocate.
 */
public final class CopyRows {
    private static final byte[] SIGNATURE = "PGCOPY\n\377\r\n\0".getBytes(StandardCharsets.ISO_8859_1);
    private static final int HEADER_LENGTH = SIGNATURE.length + 8;
    private static final int NULL_LENGTH = -1;
    private static final int INITIAL_CAPACITY = 64 * 1024;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(INITIAL_CAPACITY);
    private final ExpandableArrayBuffer sorted = new ExpandableArrayBuffer();
    private final String statement;
    private final short columnCount;
    private int length = HEADER_LENGTH;
    private int rowCount;
    /** For each row its group in the high half and its index in the low half; empty if rows have no groups. */
    private long[] groups = new long[0];
    private int[] offsets = new int[0];

    /**
     * @param columns columns of one table, in the order in which the values of each row are added
     */
    public CopyRows(final TableField<?, ?>... columns) {
        final StringBuilder names = new StringBuilder();
        for (final TableField<?, ?> column : columns) {
            names.append(names.isEmpty() ? "" : ", ").append(quoted(column.getName()));
        }
        statement = "COPY " + quoted(columns[0].getTable().getName()) + " (" + names + ") FROM STDIN (FORMAT BINARY)";
        columnCount = (short) columns.length;
        buffer.putBytes(0, SIGNATURE);
        buffer.putLong(SIGNATURE.length, 0);
    }

    public int rowCount() {
        return rowCount;
    }

    public void clear() {
        length = HEADER_LENGTH;
        rowCount = 0;
    }

    /** Starts a row. Values for all columns must follow, in order. */
    public CopyRows row() {
        buffer.putShort(length, columnCount, ByteOrder.BIG_ENDIAN);
        length += Short.BYTES;
        rowCount++;
        return this;
    }

    /**
     * Starts a row that is written together with the others of its group, so that PostgreSQL finds their index page in its
     * caches. Either all rows have a group or none.
     */
    public CopyRows row(final int group) {
        if (rowCount + 1 >= groups.length) {
            groups = Arrays.copyOf(groups, 2 * rowCount + 2);
            offsets = Arrays.copyOf(offsets, groups.length);
        }
        groups[rowCount] = (long) group << Integer.SIZE | rowCount;
        offsets[rowCount] = length;
        return row();
    }

    public CopyRows putLong(final long value) {
        buffer.putInt(length, Long.BYTES, ByteOrder.BIG_ENDIAN);
        buffer.putLong(length + Integer.BYTES, value, ByteOrder.BIG_ENDIAN);
        length += Integer.BYTES + Long.BYTES;
        return this;
    }

    /** Adds a number, or null for 0. */
    CopyRows putLongOrNull(final long value) {
        return value == 0 ? putAscii(null) : putLong(value);
    }

    public CopyRows putInt(final int value) {
        buffer.putInt(length, Integer.BYTES, ByteOrder.BIG_ENDIAN);
        buffer.putInt(length + Integer.BYTES, value, ByteOrder.BIG_ENDIAN);
        length += 2 * Integer.BYTES;
        return this;
    }

    CopyRows putBoolean(final boolean value) {
        buffer.putInt(length, Byte.BYTES, ByteOrder.BIG_ENDIAN);
        buffer.putByte(length + Integer.BYTES, (byte) (value ? 1 : 0));
        length += Integer.BYTES + Byte.BYTES;
        return this;
    }

    /** Adds an ASCII string or an enum label; null for SQL null. */
    CopyRows putAscii(final String value) {
        if (value == null) {
            buffer.putInt(length, NULL_LENGTH, ByteOrder.BIG_ENDIAN);
            length += Integer.BYTES;
        } else {
            buffer.putInt(length, value.length(), ByteOrder.BIG_ENDIAN);
            buffer.putStringWithoutLengthAscii(length + Integer.BYTES, value);
            length += Integer.BYTES + value.length();
        }
        return this;
    }

    /** Writes the rows in the current transaction of the connection. */
    public void write(final Connection connection) throws SQLException {
        if (rowCount == 0) {
            return;
        }
        buffer.putShort(length, (short) -1, ByteOrder.BIG_ENDIAN);
        final CopyIn copy = connection.unwrap(PGConnection.class).getCopyAPI().copyIn(statement);
        try {
            copy.writeToCopy(groups.length == 0 ? buffer.byteArray() : sortedByGroup(), 0, length + Short.BYTES);
            final long written = copy.endCopy();
            if (written != rowCount) {
                throw new InconsistentEventsException(statement + " took " + written + " of " + rowCount + " rows");
            }
        } finally {
            if (copy.isActive()) {
                copy.cancelCopy();
            }
        }
    }

    private byte[] sortedByGroup() {
        Arrays.sort(groups, 0, rowCount);
        offsets[rowCount] = length;
        sorted.putBytes(0, buffer, 0, HEADER_LENGTH);
        sorted.putBytes(length, buffer, length, Short.BYTES);
        int offset = HEADER_LENGTH;
        for (int i = 0; i < rowCount; i++) {
            final int row = (int) groups[i];
            final int rowLength = offsets[row + 1] - offsets[row];
            sorted.putBytes(offset, buffer, offsets[row], rowLength);
            offset += rowLength;
        }
        return sorted.byteArray();
    }

    private static String quoted(final String name) {
        return '"' + name + '"';
    }
}
