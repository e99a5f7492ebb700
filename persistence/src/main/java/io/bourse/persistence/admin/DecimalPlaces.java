package io.bourse.persistence.admin;

import io.bourse.persistence.database.Postgres;

import java.sql.SQLException;
import java.sql.Statement;

/**
 * The decimal places that the columns of the views need for all markets and assets. A reader such as DuckDB adds the places of
 * two factors, so each needless one brings a product closer to its overflow.
 */
record DecimalPlaces(int price, int quantity, int amount) {
    private static final String OF_UNIT = "select coalesce(max(min_scale(decimal_amount(%s, decimals))), 0)" +
        " from instruments join assets on asset_id = %s";

    static DecimalPlaces read(final Statement statement) throws SQLException {
        return new DecimalPlaces(
            (int) Postgres.number(statement, OF_UNIT.formatted("tick_quote_units", "quote_asset_id")),
            (int) Postgres.number(statement, OF_UNIT.formatted("lot_base_units", "base_asset_id")),
            (int) Postgres.number(statement, "select coalesce(max(decimals), 0) from assets"));
    }

    int of(final String column) {
        return switch (column) {
            case "price", "stop_price", "open", "high", "low", "close" -> price;
            case "quantity", "display_quantity", "executed_quantity", "prevented_quantity", "volume" -> quantity;
            default -> amount;
        };
    }
}
