package io.bourse.gateway;

import io.bourse.client.cluster.ClusterAgent;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.config.SecretFile;
import io.bourse.gateway.controls.Logins;
import io.bourse.gateway.controls.PresentCredentials;
import io.bourse.gateway.core.Catalogue;
import io.bourse.gateway.core.Freshness;
import io.bourse.gateway.core.Futures;
import io.bourse.gateway.core.OrderEntry;
import io.bourse.gateway.core.PublicBars;
import io.bourse.gateway.core.ReadYourWrites;
import io.bourse.gateway.custody.Custody;
import io.bourse.gateway.custody.CustodyWebhook;
import io.bourse.gateway.custody.Funds;
import io.bourse.gateway.custody.IdempotentTransfers;
import io.bourse.gateway.custody.Payments;
import io.bourse.gateway.custody.WithdrawalAddresses;
import io.bourse.gateway.fix.FixServer;
import io.bourse.gateway.http.Origins;
import io.bourse.gateway.http.RateLimits;
import io.bourse.gateway.http.Route;
import io.bourse.gateway.http.Router;
import io.bourse.gateway.http.WebPages;
import io.bourse.gateway.identity.Audit;
import io.bourse.gateway.identity.Authenticator;
import io.bourse.gateway.identity.Identity;
import io.bourse.gateway.limits.LoginDelays;
import io.bourse.gateway.limits.OrderCounts;
import io.bourse.gateway.limits.RequestWeights;
import io.bourse.gateway.limits.SignUpLimit;
import io.bourse.gateway.limits.TransferLimit;
import io.bourse.gateway.limits.Workers;
import io.bourse.gateway.reports.AccountFeeds;
import io.bourse.gateway.session.ClientSessions;
import io.bourse.gateway.users.AuditLog;
import io.bourse.gateway.users.Registry;
import io.bourse.gateway.users.Users;
import io.bourse.gateway.v1.AccountResource;
import io.bourse.gateway.v1.AdminResource;
import io.bourse.gateway.v1.AdminUserResource;
import io.bourse.gateway.v1.Api;
import io.bourse.gateway.v1.ApprovalResource;
import io.bourse.gateway.v1.AssetResource;
import io.bourse.gateway.v1.AuditResource;
import io.bourse.gateway.v1.BackOfficeResource;
import io.bourse.gateway.v1.BankResource;
import io.bourse.gateway.v1.BankStatementResource;
import io.bourse.gateway.v1.BookingResource;
import io.bourse.gateway.v1.CatalogueResource;
import io.bourse.gateway.v1.CorrectionResource;
import io.bourse.gateway.v1.CustodyResource;
import io.bourse.gateway.v1.FundsResource;
import io.bourse.gateway.v1.FuturesResource;
import io.bourse.gateway.v1.IndexResource;
import io.bourse.gateway.v1.KeyResource;
import io.bourse.gateway.v1.KindOfExchange;
import io.bourse.gateway.v1.LevelResource;
import io.bourse.gateway.v1.LimitResource;
import io.bourse.gateway.v1.MailResource;
import io.bourse.gateway.v1.MarkStreams;
import io.bourse.gateway.v1.MarketResource;
import io.bourse.gateway.v1.NetworkResource;
import io.bourse.gateway.v1.OrderBatchResource;
import io.bourse.gateway.v1.OrderListResource;
import io.bourse.gateway.v1.OrderResource;
import io.bourse.gateway.v1.OrdersResource;
import io.bourse.gateway.v1.OverviewResource;
import io.bourse.gateway.v1.PasskeyResource;
import io.bourse.gateway.v1.PerpetualAdminResource;
import io.bourse.gateway.v1.PerpetualControlResource;
import io.bourse.gateway.v1.PerpetualRiskResource;
import io.bourse.gateway.v1.ProposalResource;
import io.bourse.gateway.v1.QuoteResource;
import io.bourse.gateway.v1.ReservesResource;
import io.bourse.gateway.v1.SecurityResource;
import io.bourse.gateway.v1.SignUpResource;
import io.bourse.gateway.v1.StatementResource;
import io.bourse.gateway.v1.StatusResource;
import io.bourse.gateway.v1.UserResource;
import io.bourse.gateway.v1.WalletCareResource;
import io.bourse.gateway.v1.WalletResource;
import io.bourse.gateway.v1.WithdrawalAddressResource;
import io.bourse.gateway.v3.AccountEndpoints;
import io.bourse.gateway.v3.AccountEvents;
import io.bourse.gateway.v3.CapitalEndpoints;
import io.bourse.gateway.v3.CompatibleApi;
import io.bourse.gateway.v3.CompatibleStreams;
import io.bourse.gateway.v3.FuturesAccountEndpoints;
import io.bourse.gateway.v3.FuturesMarkStreams;
import io.bourse.gateway.v3.FuturesMarketEndpoints;
import io.bourse.gateway.v3.FuturesOrderEndpoints;
import io.bourse.gateway.v3.FuturesPastEndpoints;
import io.bourse.gateway.v3.FuturesStatisticsEndpoints;
import io.bourse.gateway.v3.FuturesTransferEndpoints;
import io.bourse.gateway.v3.MarketEndpoints;
import io.bourse.gateway.v3.OrderEndpoints;
import io.bourse.gateway.v3.OrderListEndpoints;
import io.bourse.gateway.v3.PastEndpoints;
import io.bourse.gateway.v3.Product;
import io.bourse.gateway.v3.TickerEndpoints;
import io.bourse.gateway.websocket.PolledStreams;
import io.bourse.gateway.websocket.StreamHub;
import io.bourse.marketdata.MarketDataView;
import io.bourse.persistence.query.ClientIdLocks;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.Overview;
import io.bourse.persistence.query.StoredOrders;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;

/** Creates the parts that serve requests, and gives each what it uses. {@link Gateway} opens and closes threads and ports. */
public final class Wiring {
    private final GatewayOptions options;
    private final ClusterRequests cluster;
    private final ClientSessions clients;
    private final Catalogue catalogue;
    private final Registry registry;
    private final Users users;
    private final MarketDataView marketData;
    private final StoredOrders storedOrders;
    private final History history;
    private final Overview overview;
    private final Freshness freshness;
    private final Workers workers;
    private final Authenticator authenticator;
    private final Audit audit;
    private final IndexResource index;
    private final LoginDelays loginDelays;
    private final SignUpLimit signUpLimit;
    private final ReadYourWrites readYourWrites;
    private final PublicBars publicBars;
    private final OrderEntry orderEntry;
    private final Custody custody;
    private final Futures futures;
    private final TransferLimit futuresTransfers = new TransferLimit();
    private final PresentCredentials credentials;
    private final SecurityResource security;
    private final StatusResource status;
    private final FundsResource funds;
    private final boolean isDemo;

    Wiring(
        final GatewayOptions options, final Backends backends, final ClusterRequests cluster, final Catalogue catalogue,
        final Registry registry, final Users users, final Workers workers, final Authenticator authenticator,
        final ClientIdLocks clientIdLocks, final ClientSessions clients) {
        this.clients = clients;
        this.options = options;
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.registry = registry;
        this.users = users;
        this.workers = workers;
        this.authenticator = authenticator;
        isDemo = options.identity() == Identity.DEMO;
        marketData = backends.marketData();
        storedOrders = backends.orders();
        history = backends.history();
        overview = backends.overview();
        freshness = backends.freshness();
        audit = new Audit(new AuditLog(registry));
        loginDelays = new LoginDelays(System::currentTimeMillis);
        signUpLimit = new SignUpLimit(options.signUpsPerHour(), System::currentTimeMillis);
        readYourWrites = new ReadYourWrites(cluster, registry, storedOrders);
        publicBars = new PublicBars(history, freshness);
        orderEntry = new OrderEntry(cluster, history, clientIdLocks, readYourWrites);
        custody = new Custody(cluster, registry, overview, readYourWrites);
        futures = new Futures(cluster, catalogue, futuresTransfers);
        final IdempotentTransfers transfers = new IdempotentTransfers(cluster, history, overview);
        credentials = new PresentCredentials(registry, users, workers, loginDelays);
        security = new SecurityResource(users, workers, authenticator, audit, loginDelays, credentials, options.brand());
        index = new IndexResource(cluster, futures, new AuditLog(registry));
        status = new StatusResource(cluster, catalogue, registry, users, marketData, storedOrders, freshness);
        funds = new FundsResource(cluster, catalogue, users, history, readYourWrites,
            new Funds(cluster, registry, custody, transfers, isDemo, options.isAutoSettle()), isDemo);
    }

    /** For the reference and for tests, which need the route tables but no cluster and no store. Any argument may be null. */
    public static Wiring withoutBackends(final Catalogue catalogue, final Workers workers, final Authenticator authenticator) {
        return new Wiring(new GatewayOptions(), Backends.NONE, null, catalogue, null, null, workers, authenticator, null, null);
    }

    /** The routes of {@code /api/v1} on the public port. */
    public List<Route> routes() {
        return Api.routes(audit, resources(false));
    }

    Router operatorRouter(final KindOfExchange kind, final ClusterSurvey survey, final Origins origins) {
        final List<Route> routes = Api.operatorRoutes(audit, resources(true),
            new OverviewResource(cluster, catalogue, registry, users, history, overview, readYourWrites, status, funds,
                survey::read, clients::describe),
            new BackOfficeResource(catalogue, users, storedOrders, overview, readYourWrites));
        return new Router(kind.guarded(routes), WebPages.loadForOperators(options.brand()), authenticator, origins,
            request -> null, workers, options.rateLimits());
    }

    /** The private events of {@code /api/v3}. */
    public AccountEvents accountEvents(final AccountFeeds feeds) {
        return new AccountEvents(feeds, cluster, catalogue, storedOrders, workers);
    }

    /** The endpoints of {@code /api/v3}. */
    public CompatibleApi compatibleApi(final AccountEvents events) {
        final RateLimits limits = new RateLimits(RequestWeights.WEIGHT_MAX, OrderCounts.MAX_10S);
        return new CompatibleApi(workers, authenticator, limits, List.of(
            new MarketEndpoints(catalogue, marketData, storedOrders, history, publicBars)::addTo,
            new TickerEndpoints(catalogue, marketData, publicBars)::addTo,
            new AccountEndpoints(cluster, catalogue, registry, history, authenticator, readYourWrites)::addTo,
            new CapitalEndpoints(catalogue, registry, custody)::addTo,
            new OrderEndpoints(cluster, catalogue, storedOrders, history, readYourWrites, orderEntry, limits, events)::addTo,
            new OrderListEndpoints(cluster, catalogue, storedOrders, history, readYourWrites, orderEntry, limits, events)::addTo,
            new PastEndpoints(catalogue, history, readYourWrites)::addTo,
            new FuturesMarketEndpoints(catalogue, futures, marketData, history)::addTo,
            new FuturesAccountEndpoints(catalogue, futures, authenticator)::addTo,
            new FuturesOrderEndpoints(cluster, catalogue, storedOrders, orderEntry, limits, marketData, events)::addTo,
            new FuturesStatisticsEndpoints(catalogue, history, publicBars)::addTo,
            new FuturesTransferEndpoints(catalogue, history, readYourWrites)::addTo,
            new FuturesPastEndpoints(catalogue, history, readYourWrites)::addTo));
    }

    /** The streams of {@code /api/v3}. */
    public CompatibleStreams compatibleStreams(final StreamHub hub, final PolledStreams polled, final AccountEvents events) {
        return new CompatibleStreams(catalogue, marketData, futures, authenticator, publicBars, hub, polled, events,
            Product.SPOT);
    }

    /** The streams of perpetuals, with everything else that follows their events. */
    CompatibleStreams futuresStreams(
        final ClusterAgent agent, final StreamHub hub, final PolledStreams polled, final AccountEvents events) {
        List.of(new MarkStreams(hub), new FuturesMarkStreams(hub), new PerpetualMetrics()).forEach(futures::addListener);
        agent.addEventListener(futures);
        return new CompatibleStreams(catalogue, marketData, futures, authenticator, publicBars, hub, polled, events,
            Product.PERPETUAL);
    }

    void onDrain() {
        status.onDrain();
    }

    FixServer fixServer() {
        return new FixServer(cluster, catalogue, storedOrders, history, workers, authenticator, readYourWrites, clients,
            futuresTransfers,
            options.binaryRequestsPerSecond());
    }

    CustodyWebhook custodyWebhook() throws IOException {
        return new CustodyWebhook(catalogue, registry, history, freshness, URI.create(options.custodyWebhook()),
            SecretFile.readText(options.custodyWebhookSecretFile()), options.caFile());
    }

    private List<Route> resources(final boolean isForOperators) {
        return Stream.of(
            status.routes(),
            new CatalogueResource(catalogue).routes(),
            new MarketResource(catalogue, marketData, storedOrders, history, publicBars, options.compatibility().isMonth1m())
                .routes(),
            new SignUpResource(cluster, catalogue, users, workers, audit, signUpLimit, isDemo).routes(),
            new UserResource(cluster, users, authenticator, audit,
                new Logins(users, workers, audit, loginDelays, credentials, isForOperators)).routes(),
            new KeyResource(users, authenticator, credentials).routes(),
            security.routes(),
            new PasskeyResource(users, credentials).routes(),
            new MailResource(registry, users, loginDelays, credentials, options.mail().isOn()).routes(),
            new LevelResource(catalogue, registry, users, authenticator).routes(),
            new ReservesResource(options.reservesFile()).routes(),
            new WithdrawalAddressResource(cluster, catalogue, registry,
                new WithdrawalAddresses(registry, custody, options.addressDelay())).routes(),
            funds.routes(),
            new CustodyResource(catalogue, registry, users, history, new Payments(cluster, registry, history, overview),
                readYourWrites, isDemo).routes(),
            new NetworkResource(catalogue, registry, custody).routes(),
            new BankResource(cluster, catalogue, registry, users).routes(),
            new BankStatementResource(catalogue, registry, users, overview, readYourWrites).routes(),
            new BookingResource(catalogue, registry, users, overview, readYourWrites).routes(),
            new WalletResource(cluster, catalogue, registry, users, authenticator, custody, isDemo).routes(),
            new ApprovalResource(catalogue, registry, history, readYourWrites).routes(),
            new CorrectionResource(cluster, catalogue, registry, users, overview, readYourWrites).routes(),
            new ProposalResource(catalogue, registry, overview, readYourWrites).routes(),
            new OrderResource(cluster, catalogue, storedOrders, orderEntry).routes(),
            new OrderListResource(cluster, catalogue, orderEntry).routes(),
            new OrderBatchResource(cluster, catalogue, orderEntry).routes(),
            new QuoteResource(cluster, catalogue).routes(),
            new AccountResource(cluster, users, history, readYourWrites).routes(),
            new OrdersResource(cluster, catalogue, history, readYourWrites, clients).routes(),
            new StatementResource(catalogue, history, overview, readYourWrites).routes(),
            new AssetResource(cluster, catalogue, registry).routes(),
            new AdminResource(cluster, catalogue, registry).routes(),
            new FuturesResource(catalogue, futures, history, readYourWrites, users).routes(),
            new PerpetualAdminResource(cluster, catalogue, futures, registry, users, overview).routes(),
            index.routes(),
            new PerpetualControlResource(cluster, futures, registry, users).routes(),
            new PerpetualRiskResource(catalogue, futures, history, readYourWrites).routes(),
            new LimitResource(cluster).routes(),
            new AdminUserResource(cluster, registry, users, history, authenticator, security).routes(),
            new WalletCareResource(registry).routes(),
            new AuditResource(overview, readYourWrites).routes()).flatMap(List::stream).toList();
    }

    TransferLimit futuresTransfers() {
        return futuresTransfers;
    }
}
