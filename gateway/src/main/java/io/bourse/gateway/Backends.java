package io.bourse.gateway;

import io.bourse.client.ClusterTransport;
import io.bourse.gateway.trading.catalogue.Freshness;
import io.bourse.gateway.transport.http.WebFile;
import io.bourse.gateway.transport.tcp.EventLoops;
import io.bourse.marketdata.MarketDataView;
import io.bourse.persistence.query.EarlierAccounts;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.Overview;
import io.bourse.persistence.query.StoredOrders;

import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Everything outside its process that a gateway uses. The simulator supplies stand-ins. It has none for the last four, which
 * serve the history, the back office and browsers.
 *
 * @param cluster    the members
 * @param loops      creates the event loops, with the sockets of clients
 * @param isCovered  whether another gateway accepts connections
 * @param freshness  receives the events of the cluster, and tells the market data whether it is current
 * @param marketData the public data in Redis
 * @param orders     the orders in PostgreSQL
 * @param history    the history in PostgreSQL
 * @param overview   the operator's queries in PostgreSQL
 * @param earlier    the users that an earlier release kept in PostgreSQL
 * @param pages      the files of the web pages by path
 */
public record Backends(
    ClusterTransport cluster, Supplier<EventLoops> loops, BooleanSupplier isCovered, Freshness freshness,
    MarketDataView marketData, StoredOrders orders, History history, Overview overview, EarlierAccounts earlier,
    Map<String, WebFile> pages) {
    /** For the route tables, which need no cluster and no store. */
    static final Backends NONE = new Backends(null, null, null, null, null, null, null, null, null, Map.of());
}
