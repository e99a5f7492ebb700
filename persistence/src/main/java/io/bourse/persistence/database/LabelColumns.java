package io.bourse.persistence.database;

import io.bourse.persistence.jooq.tables.records.OrdersRecord;
import io.bourse.wire.OrderLabel;
import org.jooq.TableField;

import static io.bourse.persistence.jooq.Tables.ORDERS;

/** The columns of {@code orders} that hold labels. Null is none. */
public final class LabelColumns {
    private LabelColumns() {
    }

    /** The column of a label. */
    public static TableField<OrdersRecord, Long> of(final OrderLabel label) {
        return switch (label) {
            case STRATEGY_ID -> ORDERS.STRATEGY_ID;
            case STRATEGY_TYPE -> ORDERS.STRATEGY_TYPE;
        };
    }
}
