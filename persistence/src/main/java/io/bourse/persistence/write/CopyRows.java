package io.bourse.persistence.write;

import org.agrona.ExpandableArrayBuffer;
import org.jooq.EnumType;
import org.jooq.JSONB;
import org.jooq.Table;
import org.jooq.TableField;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Rows to append to a table, encoded in PostgreSQL's binary COPY format, which is the cheapest way to insert them. The
 * buffer is reused from batch to batch, so adding rows hardly allocates.
 */
public final class CopyRows {
    /** Object id of the type text. */
    private static final int TEXT = 25;
    private static final byte[] SIGNATURE = "PGCOPY\n\377\r\n\0".getBytes(StandardCharsets.ISO_8859_1);
    private static final int HEADER_LENGTH = SIGNATURE.length + 8;
    private static final int NULL_LENGTH = -1;
    private static final int INITIAL_CAPACITY = 64 * 1024;
    private static final Instant POSTGRES_EPOCH = Instant.parse("2000-01-01T00:00:00Z");
    private static final char JSONB_VERSION = 1;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(INITIAL_CAPACITY);
    private final String statement;
    private final short columnCount;
    private int length = HEADER_LENGTH;
    private int rowCount;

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

    /** Rows with all columns of a table. */
    static CopyRows of(final Table<?> table) {
        return new CopyRows(table.fieldStream().toArray(TableField<?, ?>[]::new));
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

    /** Adds a whole row. Each value is null or has the Java type of its generated column. */
    void add(final Object[] values) {
        row();
        for (final Object value : values) {
            switch (value) {
                case null -> putNull();
                case final Long number -> putLong(number);
                case final Integer number -> putInt(number);
                case final Boolean flag -> putBoolean(flag);
                case final String text -> putText(text);
                case final String[] texts -> putTexts(List.of(texts));
                case final byte[] bytes -> putBytes(bytes);
                case final UUID id -> putUuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
                case final OffsetDateTime time -> putLong(TimeUnit.MICROSECONDS.convert(POSTGRES_EPOCH.until(time.toInstant())));
                case final JSONB json -> putText(JSONB_VERSION + json.data());
                case final EnumType constant -> putAscii(constant.getLiteral());
                default -> throw new IllegalArgumentException(statement + " cannot encode a " + value.getClass());
            }
        }
    }

    CopyRows putNull() {
        return putAscii(null);
    }

    CopyRows putUuid(final long high, final long low) {
        buffer.putInt(length, 2 * Long.BYTES, ByteOrder.BIG_ENDIAN);
        buffer.putLong(length + Integer.BYTES, high, ByteOrder.BIG_ENDIAN);
        buffer.putLong(length + Integer.BYTES + Long.BYTES, low, ByteOrder.BIG_ENDIAN);
        length += Integer.BYTES + 2 * Long.BYTES;
        return this;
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

    private void putTexts(final List<String> items) {
        final int begin = length;
        // The length, which is set below; one dimension; no nulls; the type; the size; the first index.
        for (final int word : new int[] {0, 1, 0, TEXT, items.size(), 1}) {
            buffer.putInt(length, word, ByteOrder.BIG_ENDIAN);
            length += Integer.BYTES;
        }
        items.forEach(this::putText);
        buffer.putInt(begin, length - begin - Integer.BYTES, ByteOrder.BIG_ENDIAN);
    }

    /** Writes the rows in the current transaction of the connection. */
    public void write(final Connection connection) throws SQLException {
        if (rowCount == 0) {
            return;
        }
        buffer.putShort(length, (short) -1, ByteOrder.BIG_ENDIAN);
        final CopyIn copy = connection.unwrap(PGConnection.class).getCopyAPI().copyIn(statement);
        try {
            copy.writeToCopy(buffer.byteArray(), 0, length + Short.BYTES);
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

    private void putText(final String text) {
        putBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    private void putBytes(final byte[] bytes) {
        buffer.putInt(length, bytes.length, ByteOrder.BIG_ENDIAN);
        buffer.putBytes(length + Integer.BYTES, bytes);
        length += Integer.BYTES + bytes.length;
    }

    private static String quoted(final String name) {
        return '"' + name + '"';
    }
}
