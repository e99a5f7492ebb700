package io.bourse.contract;

import io.bourse.client.ClusterTransport;
import io.bourse.gateway.transport.tcp.EventLoops;
import io.bourse.marketdata.MarketDataView;
import io.bourse.persistence.query.StoredOrders;

/** The parts of an exchange that the simulator replaces: the real ones, or their stand-ins. */
public interface Rig extends AutoCloseable {
    /** The id of the gateway whose key the transport has. */
    int GATEWAY_ID = 9;

    ClusterTransport transport();

    EventLoops eventLoops();

    /** A port that nothing listens at. */
    int freePort();

    StoredOrders orders();

    MarketDataView marketData();

    /** Returns when the members have taken a snapshot. */
    void snapshot() throws Exception;

    void stopMembers();

    void startMembers() throws Exception;

    @Override
    void close();
}
