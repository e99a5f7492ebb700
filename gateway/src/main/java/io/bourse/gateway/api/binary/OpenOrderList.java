package io.bourse.gateway.api.binary;

import io.bourse.client.cluster.ClusterRequests.OpenOrder;
import io.bourse.gateway.trading.reports.OrderSnapshot;
import io.bourse.gateway.trading.reports.ReportReader;

import java.util.List;

/** The response to an OpenOrdersRequest while it is sent, as fast as the client reads. */
final class OpenOrderList {
    final long queryId;
    final OrderSnapshot snapshot;
    final ReportReader reader;
    /** Null until the snapshot is complete. */
    private List<OpenOrder> orders;
    private int sentCount;

    OpenOrderList(final long queryId, final OrderSnapshot snapshot, final ReportReader reader) {
        this.queryId = queryId;
        this.snapshot = snapshot;
        this.reader = reader;
    }

    void send(final ResponsePublisher responses) {
        if (orders == null) {
            snapshot.catchUp(reader);
            orders = snapshot.isComplete(reader) ? snapshot.orders() : null;
        }
        while (orders != null && sentCount < orders.size() && responses.hasRoom()) {
            responses.openOrder(queryId, orders.get(sentCount));
            sentCount++;
        }
    }

    boolean isSent() {
        return orders != null && sentCount == orders.size();
    }

    int sentCount() {
        return sentCount;
    }
}
