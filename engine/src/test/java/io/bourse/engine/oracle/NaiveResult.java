package io.bourse.engine.oracle;

import io.bourse.engine.OrderStatus;
import io.bourse.engine.RejectReason;

final class NaiveResult {
    long subject;
    long status;
    long executed;
    long executedQuote;
    long remaining;
    long count;
    long available;
    long locked;
    long report;
    final long[] id = new long[4];

    /** Echoes the client order id if it is well-formed. */
    void echo(final long[] words, final int offset) {
        if (NaiveText.isText(words, offset)) {
            System.arraycopy(words, offset, id, 0, id.length);
        }
    }

    void show(final NaiveOrder order, final OrderStatus orderStatus) {
        subject = order.id;
        status = orderStatus.code();
        executed = order.executed;
        executedQuote = order.executedQuote;
        remaining = order.remaining;
        echo(order.name, 0);
    }

    void showOpen(final NaiveOrder order) {
        show(order, order.executed == 0 ? OrderStatus.NEW : OrderStatus.PARTIALLY_FILLED);
    }

    void write(final EventLog log, final RejectReason reason) {
        log.add(EventKind.RESULT, reason == null ? 0 : reason.code(), subject, status, executed, executedQuote, remaining,
            count, available, locked, id[0], id[1], id[2], id[3], report);
    }
}
