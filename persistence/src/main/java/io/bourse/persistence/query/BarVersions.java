package io.bourse.persistence.query;

import io.bourse.client.StoreVersions;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** See {@link History#barVersions}. A gateway asks thousands of times a second, so jOOQ does not render this statement. */
final class BarVersions {
    /*
     * A trade changes the newest minute of its market, and an import or its removal the oldest. The column xmin names the
     * transaction that wrote a row. The subquery hides the length of the array, so that PostgreSQL keeps one plan.
     */
    private static final String QUERY = """
        select event_sequence, array(
            select case when id = 0 then pg_current_snapshot()::text else concat(
                (select concat(xmin, ' ', start_ms) from stored_klines
                    where instrument_id = id and bar_interval = '1m' order by start_ms limit 1), ',',
                (select concat(xmin, ' ', last_trade_id) from stored_klines
                    where instrument_id = id and bar_interval = '1m' order by start_ms desc limit 1)) end
            from unnest((select ?::integer[])) with ordinality as wanted (id, place) order by place)
        from consumer_checkpoint where consumer = 'persistence'""";

    private BarVersions() {
    }

    static StoreVersions read(final Connection connection, final List<Integer> instrumentIds) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(QUERY)) {
            statement.setObject(1, instrumentIds.stream().mapToInt(Integer::intValue).toArray());
            try (ResultSet row = statement.executeQuery()) {
                return row.next() ? new StoreVersions(row.getLong(1), List.of((String[]) row.getArray(2).getArray())) :
                    new StoreVersions(0, List.of());
            }
        }
    }
}
