package io.bourse.gateway;

import io.bourse.client.cluster.ClusterAgent;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.config.SecretFile;
import io.bourse.gateway.api.Api;
import io.bourse.gateway.api.admin.AdminResource;
import io.bourse.gateway.api.admin.AdminUserResource;
import io.bourse.gateway.api.admin.ApprovalResource;
import io.bourse.gateway.api.admin.AssetResource;
import io.bourse.gateway.api.admin.AuditResource;
import io.bourse.gateway.api.admin.BackOfficeResource;
import io.bourse.gateway.api.admin.BankAccountResource;
import io.bourse.gateway.api.admin.BankStatementResource;
import io.bourse.gateway.api.admin.BookingResource;
import io.bourse.gateway.api.admin.CorrectionResource;
import io.bourse.gateway.api.admin.CustodyResource;
import io.bourse.gateway.api.admin.FeedResource;
import io.bourse.gateway.api.admin.IndexResource;
import io.bourse.gateway.api.admin.LimitResource;
import io.bourse.gateway.api.admin.OverviewResource;
import io.bourse.gateway.api.admin.PerpetualAdminResource;
import io.bourse.gateway.api.admin.PerpetualControlResource;
import io.bourse.gateway.api.admin.PerpetualRiskResource;
import io.bourse.gateway.api.admin.ProposalResource;
import io.bourse.gateway.api.admin.WalletCareResource;
import io.bourse.gateway.api.admin.WalletResource;
import io.bourse.gateway.api.binance.AccountEndpoints;
import io.bourse.gateway.api.binance.AccountEvents;
import io.bourse.gateway.api.binance.CapitalEndpoints;
import io.bourse.gateway.api.binance.CompatibleApi;
import io.bourse.gateway.api.binance.CompatibleStreams;
import io.bourse.gateway.api.binance.FuturesAccountEndpoints;
import io.bourse.gateway.api.binance.FuturesMarkStreams;
import io.bourse.gateway.api.binance.FuturesMarketEndpoints;
import io.bourse.gateway.api.binance.FuturesOrderEndpoints;
import io.bourse.gateway.api.binance.FuturesPastEndpoints;
import io.bourse.gateway.api.binance.FuturesStatisticsEndpoints;
import io.bourse.gateway.api.binance.FuturesTransferEndpoints;
import io.bourse.gateway.api.binance.MarketEndpoints;
import io.bourse.gateway.api.binance.OrderEndpoints;
import io.bourse.gateway.api.binance.OrderListEndpoints;
import io.bourse.gateway.api.binance.PastEndpoints;
import io.bourse.gateway.api.binance.Product;
import io.bourse.gateway.api.binance.TickerEndpoints;
import io.bourse.gateway.api.fix.FixServer;
import io.bourse.gateway.api.rest.AccountResource;
import io.bourse.gateway.api.rest.BankResource;
import io.bourse.gateway.api.rest.CatalogueResource;
import io.bourse.gateway.api.rest.FundsResource;
import io.bourse.gateway.api.rest.FuturesResource;
import io.bourse.gateway.api.rest.KeyResource;
import io.bourse.gateway.api.rest.KindOfExchange;
import io.bourse.gateway.api.rest.LevelResource;
import io.bourse.gateway.api.rest.MailResource;
import io.bourse.gateway.api.rest.MarkStreams;
import io.bourse.gateway.api.rest.MarketResource;
import io.bourse.gateway.api.rest.NetworkResource;
import io.bourse.gateway.api.rest.OrderBatchResource;
import io.bourse.gateway.api.rest.OrderListResource;
import io.bourse.gateway.api.rest.OrderResource;
import io.bourse.gateway.api.rest.OrdersResource;
import io.bourse.gateway.api.rest.PasskeyResource;
import io.bourse.gateway.api.rest.PositionResource;
import io.bourse.gateway.api.rest.PreviewResource;
import io.bourse.gateway.api.rest.QuoteResource;
import io.bourse.gateway.api.rest.ReservesResource;
import io.bourse.gateway.api.rest.SecurityResource;
import io.bourse.gateway.api.rest.SignUpResource;
import io.bourse.gateway.api.rest.StatementResource;
import io.bourse.gateway.api.rest.StatusResource;
import io.bourse.gateway.api.rest.UserResource;
import io.bourse.gateway.api.rest.WithdrawalAddressResource;
import io.bourse.gateway.business.consent.Consents;
import io.bourse.gateway.business.consent.Logins;
import io.bourse.gateway.business.consent.PasswordChanges;
import io.bourse.gateway.business.consent.PresentCredentials;
import io.bourse.gateway.business.consent.StrictControls;
import io.bourse.gateway.business.custody.Banks;
import io.bourse.gateway.business.custody.Batches;
import io.bourse.gateway.business.custody.Custody;
import io.bourse.gateway.business.custody.CustodyWebhook;
import io.bourse.gateway.business.custody.Funds;
import io.bourse.gateway.business.custody.IdempotentTransfers;
import io.bourse.gateway.business.custody.Payments;
import io.bourse.gateway.business.custody.WithdrawalAddresses;
import io.bourse.gateway.business.users.AuditLog;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.ClientSessions;
import io.bourse.gateway.trading.books.PublicBars;
import io.bourse.gateway.trading.books.WatchedMarketData;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.catalogue.Freshness;
import io.bourse.gateway.trading.feed.EventFeed;
import io.bourse.gateway.trading.orders.Futures;
import io.bourse.gateway.trading.orders.OrderEntry;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.trading.reports.AccountFeeds;
import io.bourse.gateway.transport.cache.ResponseCache;
import io.bourse.gateway.transport.http.Origins;
import io.bourse.gateway.transport.http.RateLimits;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.http.Router;
import io.bourse.gateway.transport.http.WebFile;
import io.bourse.gateway.transport.http.WebPages;
import io.bourse.gateway.transport.identity.Audit;
import io.bourse.gateway.transport.identity.Authenticator;
import io.bourse.gateway.transport.identity.Identity;
import io.bourse.gateway.transport.limits.LoginDelays;
import io.bourse.gateway.transport.limits.OrderCounts;
import io.bourse.gateway.transport.limits.RequestWeights;
import io.bourse.gateway.transport.limits.SignUpLimit;
import io.bourse.gateway.transport.limits.TransferLimit;
import io.bourse.gateway.transport.limits.Workers;
import io.bourse.gateway.transport.websocket.PolledStreams;
import io.bourse.gateway.transport.websocket.StreamHub;
import io.bourse.marketdata.MarketDataView;
import io.bourse.persistence.query.ClientIdLocks;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.Overview;
import io.bourse.persistence.query.StoredOrders;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    private final ResponseCache cache;
    private final OrderEntry orderEntry;
    private final Custody custody;
    private final Futures futures;
    private final TransferLimit futuresTransfers = new TransferLimit();
    private final StrictControls controls;
    private final PresentCredentials credentials;
    private final PasswordChanges passwords;
    private final StatusResource status;
    private final FundsResource funds;
    private final EventFeed feed;
    private final boolean isDemo;

    Wiring(
        final GatewayOptions options, final Backends backends, final ClusterRequests cluster, final Catalogue catalogue,
        final Registry registry, final Users users, final Workers workers, final Authenticator authenticator,
        final ClientIdLocks clientIdLocks, final ClientSessions clients, final EventFeed feed) {
        this.clients = clients;
        this.options = options;
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.registry = registry;
        this.users = users;
        this.workers = workers;
        this.authenticator = authenticator;
        isDemo = options.identity() == Identity.DEMO;
        marketData = new WatchedMarketData(backends.marketData(), backends.freshness());
        storedOrders = backends.orders();
        history = backends.history();
        overview = backends.overview();
        freshness = backends.freshness();
        audit = new Audit(new AuditLog(registry));
        loginDelays = new LoginDelays(System::currentTimeMillis);
        signUpLimit = new SignUpLimit(options.signUpsPerHour(), System::currentTimeMillis);
        readYourWrites = new ReadYourWrites(cluster, registry, storedOrders);
        publicBars = new PublicBars(history, freshness, workers);
        cache = new ResponseCache(() -> catalogue.version());
        orderEntry = new OrderEntry(cluster, history, clientIdLocks, readYourWrites);
        custody = new Custody(cluster, registry, overview, readYourWrites);
        futures = new Futures(cluster, catalogue, futuresTransfers);
        final IdempotentTransfers transfers = new IdempotentTransfers(cluster, history, overview);
        controls = new StrictControls(registry);
        credentials = new PresentCredentials(registry, users, workers, loginDelays, controls);
        passwords = new PasswordChanges(users, workers, authenticator, audit, loginDelays);
        this.feed = feed;
        index = new IndexResource(cluster, futures, new AuditLog(registry));
        status = new StatusResource(cluster, catalogue, registry, users, marketData, storedOrders, freshness);
        funds = new FundsResource(cluster, catalogue, users, history, readYourWrites,
            new Funds(cluster, registry, custody, transfers, isDemo, options.isAutoSettle()), isDemo);
    }

    /** For the reference and for tests, which need the route tables but no cluster and no store. Any argument may be null. */
    public static Wiring withoutBackends(final Catalogue catalogue, final Workers workers, final Authenticator authenticator) {
        return new Wiring(
            new GatewayOptions(), Backends.NONE, null, catalogue, null, null, workers, authenticator, null, null, null);
    }

    /** The routes of {@code /api/v1} on the public port. */
    public List<Route> routes() {
        return Api.routes(audit, resources(false));
    }

    Router operatorRouter(final KindOfExchange kind, final ClusterSurvey survey, final Origins origins) {
        final List<Route> routes = Api.operatorRoutes(audit, resources(true),
            new OverviewResource(cluster, catalogue, registry, users, history, overview, readYourWrites, status, funds,
                survey::read, clients::describe),
            new BackOfficeResource(catalogue, registry, users, storedOrders, overview, readYourWrites,
                new Batches(registry, custody)));
        return new Router(kind.guarded(routes), WebPages.loadForOperators(options.brand()), authenticator, origins,
            request -> null, workers, options.rateLimits(), cache);
    }

    Router publicRouter(
        final KindOfExchange kind, final Map<String, WebFile> pages, final Origins origins, final CompatibleApi compatibleApi) {
        return new Router(
            kind.guarded(routes()), pages, authenticator, origins, compatibleApi::respond, workers, options.rateLimits(), cache);
    }

    /** The private events of {@code /api/v3}. */
    public AccountEvents accountEvents(final AccountFeeds feeds) {
        return new AccountEvents(feeds, cluster, catalogue, storedOrders, workers);
    }

    /** The endpoints of {@code /api/v3}. */
    public CompatibleApi compatibleApi(final AccountEvents events) {
        final RateLimits limits = new RateLimits(RequestWeights.WEIGHT_MAX, OrderCounts.MAX_10S);
        return new CompatibleApi(workers, authenticator, limits, cache, List.of(
            new MarketEndpoints(catalogue, marketData, storedOrders, history, publicBars, isDemo)::addTo,
            new TickerEndpoints(catalogue, marketData, publicBars)::addTo,
            new AccountEndpoints(cluster, catalogue, registry, history, authenticator, readYourWrites)::addTo,
            new CapitalEndpoints(catalogue, registry, custody)::addTo,
            new OrderEndpoints(cluster, catalogue, storedOrders, history, readYourWrites, orderEntry, limits, events)::addTo,
            new OrderListEndpoints(cluster, catalogue, storedOrders, history, readYourWrites, orderEntry, limits, events)::addTo,
            new PastEndpoints(catalogue, history, readYourWrites)::addTo,
            new FuturesMarketEndpoints(catalogue, futures, marketData, history, publicBars)::addTo,
            new FuturesAccountEndpoints(catalogue, futures, authenticator)::addTo,
            new FuturesOrderEndpoints(cluster, catalogue, storedOrders, orderEntry, limits, marketData, events)::addTo,
            new FuturesStatisticsEndpoints(catalogue, publicBars)::addTo,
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
        feed.onDrain();
    }

    Optional<String> whyNotReady() {
        return status.whyNotReady();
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
        final Consents consents = new Consents(controls);
        final Banks banks = new Banks(cluster, registry, controls);
        return Stream.of(
            status.routes(),
            new CatalogueResource(catalogue).routes(),
            new MarketResource(catalogue, marketData, storedOrders, history, publicBars, options.compatibility().isMonth1m())
                .routes(),
            new SignUpResource(cluster, catalogue, users, workers, audit, signUpLimit, isDemo).routes(),
            new UserResource(cluster, users, authenticator, audit,
                new Logins(users, workers, audit, loginDelays, credentials, isForOperators)).routes(),
            new KeyResource(users, authenticator, credentials).routes(),
            new SecurityResource(users, authenticator, passwords, credentials, options.brand()).routes(),
            new PasskeyResource(users, credentials).routes(),
            new MailResource(registry, users, passwords, credentials, options.mail().isOn()).routes(),
            new LevelResource(catalogue, registry, users, authenticator, controls).routes(),
            new ReservesResource(options.reservesFile()).routes(),
            new WithdrawalAddressResource(cluster, catalogue, registry,
                new WithdrawalAddresses(registry, custody, options.addressDelay()), controls).routes(),
            funds.routes(),
            new CustodyResource(catalogue, registry, users, history, new Payments(cluster, registry, history, overview, controls),
                readYourWrites, isDemo, controls).routes(),
            new NetworkResource(catalogue, registry, custody).routes(),
            new BankResource(catalogue, users, banks).routes(),
            new BankAccountResource(catalogue, banks, new Batches(registry, custody)).routes(),
            new BankStatementResource(catalogue, registry, users, overview, readYourWrites).routes(),
            new BookingResource(catalogue, registry, users, overview, readYourWrites).routes(),
            new WalletResource(cluster, catalogue, registry, users, authenticator, custody, isDemo, controls).routes(),
            new ApprovalResource(catalogue, registry, history, readYourWrites).routes(),
            new CorrectionResource(cluster, catalogue, registry, users, overview, readYourWrites).routes(),
            new ProposalResource(catalogue, registry, overview, readYourWrites, controls, users, futures).routes(),
            new OrderResource(cluster, catalogue, storedOrders, orderEntry.recognisingRetries()).routes(),
            new OrderListResource(cluster, catalogue, orderEntry.recognisingRetries()).routes(),
            new OrderBatchResource(cluster, catalogue, orderEntry.recognisingRetries()).routes(),
            new QuoteResource(cluster, catalogue).routes(),
            new AccountResource(cluster, users, history, readYourWrites).routes(),
            new OrdersResource(cluster, catalogue, history, readYourWrites, clients).routes(),
            new StatementResource(catalogue, history, overview, readYourWrites).routes(),
            new AssetResource(cluster, catalogue, registry).routes(),
            new AdminResource(cluster, catalogue, registry, consents).routes(),
            new FuturesResource(catalogue, futures, history, readYourWrites, users).routes(),
            new PreviewResource(catalogue, futures).routes(),
            new PositionResource(cluster, catalogue, futures, orderEntry.recognisingRetries()).routes(),
            new PerpetualAdminResource(cluster, catalogue, futures, users, overview, consents, history, readYourWrites).routes(),
            index.routes(),
            new PerpetualControlResource(cluster, futures, users, consents).routes(),
            new PerpetualRiskResource(catalogue, futures, history, readYourWrites).routes(),
            new LimitResource(cluster).routes(),
            new AdminUserResource(cluster, registry, users, history, authenticator, passwords, consents).routes(),
            new WalletCareResource(registry, controls).routes(),
            new FeedResource(feed).routes(),
            new AuditResource(overview, readYourWrites).routes()).flatMap(List::stream).toList();
    }

    TransferLimit futuresTransfers() {
        return futuresTransfers;
    }
}
