package io.bourse.persistence.admin;

import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.example.data.simple.SimpleGroup;
import org.apache.parquet.hadoop.ParquetFileWriter;
import org.apache.parquet.hadoop.ParquetWriter;
import org.apache.parquet.hadoop.example.ExampleParquetWriter;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.io.LocalOutputFile;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;
import org.apache.parquet.schema.Types;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/** Writes the result of a query as a Parquet file, with exact decimals and with times in microseconds, UTC. */
final class ParquetFile {
    private static final int FETCH_ROWS = 10_000;
    private static final long ROW_GROUP_LENGTH = 16 << 20;
    /** The highest precision that all common readers support. */
    private static final int PRECISION = 38;

    private ParquetFile() {
    }

    /**
     * Writes or replaces a file and returns its number of rows.
     *
     * @param connection without autocommit, so that the rows are fetched in parts
     * @param scales     gives the decimal places of a column by its name
     */
    static long write(
        final Connection connection, final String query, final ToIntFunction<String> scales, final Path file,
        final Runnable onRow) throws IOException, SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setFetchSize(FETCH_ROWS);
            final ResultSet rows = statement.executeQuery(query);
            final List<Type> columns = new ArrayList<>();
            for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                final String name = rows.getMetaData().getColumnLabel(i);
                columns.add(type(rows.getMetaData().getColumnTypeName(i), scales.applyAsInt(name)).named(name));
            }
            final MessageType schema = new MessageType("row", columns);
            long rowCount = 0;
            try (ParquetWriter<Group> writer = ExampleParquetWriter.builder(new LocalOutputFile(file)).withType(schema)
                .withConf(new PlainParquetConfiguration()).withCompressionCodec(compression())
                .withRowGroupSize(ROW_GROUP_LENGTH).withWriteMode(ParquetFileWriter.Mode.OVERWRITE).build()) {
                for (; rows.next(); rowCount++) {
                    final Group row = new SimpleGroup(schema);
                    for (int i = 0; i < columns.size(); i++) {
                        add(row, i, rows.getObject(i + 1), scales.applyAsInt(columns.get(i).getName()));
                    }
                    writer.write(row);
                    onRow.run();
                }
            }
            return rowCount;
        }
    }

    /** Snappy is a native library, which cannot be loaded from a temporary folder that is mounted noexec. */
    private static CompressionCodecName compression() {
        try {
            Class.forName("org.xerial.snappy.Snappy");
            return CompressionCodecName.SNAPPY;
        } catch (final ClassNotFoundException | LinkageError unavailable) {
            return CompressionCodecName.UNCOMPRESSED;
        }
    }

    private static Types.PrimitiveBuilder<PrimitiveType> type(final String sqlType, final int scale) {
        return switch (sqlType) {
            case "int2", "int4" -> Types.optional(PrimitiveTypeName.INT32);
            case "int8" -> Types.optional(PrimitiveTypeName.INT64);
            case "bool" -> Types.optional(PrimitiveTypeName.BOOLEAN);
            case "numeric" -> Types.optional(PrimitiveTypeName.BINARY).as(LogicalTypeAnnotation.decimalType(scale, PRECISION));
            case "timestamptz" -> Types.optional(PrimitiveTypeName.INT64)
                .as(LogicalTypeAnnotation.timestampType(true, LogicalTypeAnnotation.TimeUnit.MICROS));
            default -> Types.optional(PrimitiveTypeName.BINARY).as(LogicalTypeAnnotation.stringType());
        };
    }

    private static void add(final Group row, final int column, final Object value, final int scale) throws IOException {
        switch (value) {
            case null -> {
                // A null is an absent value.
            }
            case Integer number -> row.add(column, number.intValue());
            case Long number -> row.add(column, number.longValue());
            case Boolean flag -> row.add(column, flag.booleanValue());
            case BigDecimal number when number.precision() - number.scale() > PRECISION - scale ->
                throw new IOException(number + " is too large for a Parquet decimal: export CSV");
            case BigDecimal number ->
                row.add(column, Binary.fromConstantByteArray(number.setScale(scale).unscaledValue().toByteArray()));
            case Timestamp time -> row.add(column, ChronoUnit.MICROS.between(Instant.EPOCH, time.toInstant()));
            default -> row.add(column, value.toString());
        }
    }
}
