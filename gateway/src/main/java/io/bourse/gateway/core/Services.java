package io.bourse.gateway.core;

import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.identity.Audit;
import io.bourse.gateway.identity.Authenticator;
import io.bourse.gateway.limits.LoginDelays;
import io.bourse.gateway.limits.SignUpLimit;
import io.bourse.gateway.limits.Workers;
import io.bourse.gateway.users.Registry;
import io.bourse.gateway.users.Users;
import io.bourse.marketdata.MarketDataView;
import io.bourse.persistence.query.ClientIdLocks;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.Overview;
import io.bourse.persistence.query.StoredOrders;

import java.nio.file.Path;
import java.time.Duration;

/**
 * Dependencies of the resources.
 *
 * @param cluster       commands and queries of the engine
 * @param reader        public data in Redis
 * @param orders        in PostgreSQL, for the order protocols
 * @param history       in PostgreSQL
 * @param overview      in PostgreSQL
 * @param registry      of users and custody in the cluster
 * @param users         with their credentials
 * @param catalogue     of assets and instruments
 * @param workers       for everything that blocks
 * @param authenticator of requests
 * @param audit         of what changes accounts or the exchange
 * @param loginDelays   after wrong passwords
 * @param signUpLimit   of new users
 * @param freshness     of the projections
 * @param isDemo        whether new users may be named without a signature and get play money
 * @param isAutoSettle  whether withdrawals are settled at once
 * @param addressDelay  until money may go to a new address
 * @param isMonth1m     whether the interval 1m is a month, as in release 0.4.0
 * @param clientIdLocks null if a client order id may be used again after its order has ended, see {@link OrderEntry}
 * @param hasMail       whether this gateway has a mail server
 * @param reservesFile  with the proof of liabilities; null for none
 * @param brand         of the exchange
 */
public record Services(
    ClusterRequests cluster, MarketDataView reader, StoredOrders orders, History history, Overview overview, Registry registry,
    Users users, Catalogue catalogue, Workers workers, Authenticator authenticator, Audit audit, LoginDelays loginDelays,
    SignUpLimit signUpLimit, Freshness freshness, boolean isDemo, boolean isAutoSettle, Duration addressDelay, boolean isMonth1m,
    ClientIdLocks clientIdLocks, boolean hasMail, Path reservesFile, Brand brand) {
}
