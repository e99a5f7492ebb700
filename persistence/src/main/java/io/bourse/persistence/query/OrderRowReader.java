package io.bourse.persistence.query;

import io.bourse.persistence.query.History.OrderRow;
import io.bourse.persistence.query.History.OrderTerms;
import io.bourse.schema.OrderStatus;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.OrderLabel;
import org.jooq.Field;
import org.jooq.ResultQuery;
import org.jooq.exception.DataAccessException;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

import static io.bourse.persistence.jooq.Tables.BLOCKS_OF_PAGE;
import static io.bourse.persistence.jooq.Tables.ORDERS;

/** Reads orders straight from a result set. Making jOOQ's records of so many columns would take as long as the query. */
final class OrderRowReader {
    private static final String BY_ID = """
        select o.*, b.* from (select ? as account, ? as id offset 0) wanted
        left join order_rows o on order_id = id and account_id = account
        left join block_of_order(account, case when order_id is null then id end) b on true
        where coalesce(account_id, owner_id) is not null""";
    private static final String BY_NAME = """
        select * from (select * from order_rows where order_id = (select order_row_id_of(?, ?))) o
        full join blocks_of_name(?, ?, 9223372036854775807) b on false""";

    private final ResultSet row;

    private OrderRowReader(final ResultSet row) {
        this.row = row;
    }

    /** Executes a query that has the columns of {@code orders}. Where they are null, it has those of a block. */
    static List<OrderRow> fetch(final ResultQuery<?> query) {
        try (ResultSet rows = query.coerce(ORDERS.ORDER_ID).fetchResultSet()) {
            return new OrderRowReader(rows.unwrap(ResultSet.class)).all(null);
        } catch (final SQLException failure) {
            throw new DataAccessException("cannot read orders", failure);
        }
    }

    static Optional<OrderRow> byId(final Connection connection, final long accountId, final long orderId) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(BY_ID)) {
            query.setLong(1, accountId);
            query.setLong(2, orderId);
            return new OrderRowReader(query.executeQuery()).all(null).stream().findFirst();
        }
    }

    /** Finds the newest order whose first or last client order id this is. */
    static Optional<OrderRow> byName(final Connection connection, final long accountId, final String name) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(BY_NAME)) {
            query.setLong(1, accountId);
            query.setString(2, name);
            query.setLong(3, accountId);
            query.setString(4, name);
            return new OrderRowReader(query.executeQuery()).all(name).stream().max(Comparator.comparingLong(OrderRow::orderId));
        }
    }

    /** @param name the client order id of the orders to take from blocks, or null for all */
    private List<OrderRow> all(final String name) throws SQLException {
        final List<OrderRow> orders = new ArrayList<>();
        while (row.next()) {
            orders.addAll(number(ORDERS.ORDER_ID) == 0 ? block(name) : List.of(order()));
        }
        return orders;
    }

    private List<OrderRow> block(final String name) throws SQLException {
        return new OrderBlockDecoder(text(BLOCKS_OF_PAGE.LAYOUT), text(BLOCKS_OF_PAGE.WORDS),
            row.getBytes(BLOCKS_OF_PAGE.RECORDS.getName())).orders(number(BLOCKS_OF_PAGE.OWNER_ID), name);
    }

    private OrderRow order() throws SQLException {
        final String firstName = Objects.toString(text(ORDERS.CLIENT_ORDER_ID), "");
        return new OrderRow(number(ORDERS.ORDER_ID), Objects.toString(text(ORDERS.LATER_CLIENT_ORDER_ID), firstName),
            number(ORDERS.ACCOUNT_ID), (int) number(ORDERS.INSTRUMENT_ID), text(ORDERS.SIDE), text(ORDERS.ORDER_TYPE),
            text(ORDERS.TIME_IN_FORCE), number(ORDERS.PRICE_TICKS), number(ORDERS.QUANTITY_LOTS), number(ORDERS.QUOTE_AMOUNT),
            number(ORDERS.EXECUTED_LOTS), number(ORDERS.EXECUTED_QUOTE), OrderStatus.valueOf(text(ORDERS.STATUS)),
            text(ORDERS.CLOSE_REASON), number(ORDERS.TIMESTAMP_NS), number(ORDERS.UPDATED_NS),
            new OrderTerms(number(ORDERS.STOP_PRICE_TICKS), (int) number(ORDERS.TRAILING_DELTA_BASIS_POINTS),
                number(ORDERS.TRIGGERED_NS), number(ORDERS.DISPLAY_LOTS), number(ORDERS.EXPIRE_TIME_NS),
                text(ORDERS.SELF_TRADE_PREVENTION), number(ORDERS.PREVENTED_LOTS), number(ORDERS.ORDER_LIST_ID),
                OrderLabel.read(label -> number(label.field())), OrderFlag.of(number(ORDERS.FLAGS))));
    }

    private String text(final Field<?> column) throws SQLException {
        return row.getString(column.getName());
    }

    private long number(final Field<? extends Number> column) {
        return number(column.getName());
    }

    /** Null is read as 0. */
    private long number(final String column) {
        try {
            return row.getLong(column);
        } catch (final SQLException failure) {
            throw new DataAccessException("cannot read " + column, failure);
        }
    }
}
