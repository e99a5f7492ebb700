package io.bourse.persistence.database;

import io.bourse.persistence.jooq.tables.records.OrderRowsRecord;
import io.bourse.wire.OrderLabel;
import org.jooq.TableField;

import static io.bourse.persistence.jooq.Tables.ORDER_ROWS;

/** The columns of {@code orders} that hold labels. Null is none. */
public final class LabelColumns {
    private LabelColumns() {
    }

    /** The column of a label. */
    public static TableField<OrderRowsRecord, Long> of(final OrderLabel label) {
        return switch (label) {
            case STRATEGY_ID -> ORDER_ROWS.STRATEGY_ID;
            case STRATEGY_TYPE -> ORDER_ROWS.STRATEGY_TYPE;
        };
    }
}
