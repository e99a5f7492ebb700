package io.bourse.gateway.api.admin;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.DepositState;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.OperatorRequests.Block;
import io.bourse.gateway.api.rest.Done;
import io.bourse.gateway.api.rest.NetworkResource;
import io.bourse.gateway.api.rest.OrdersResource;
import io.bourse.gateway.api.rest.UserLookup;
import io.bourse.gateway.api.rest.WalletResponses.Network;
import io.bourse.gateway.api.rest.WalletResponses.Payout;
import io.bourse.gateway.business.consent.StrictControls;
import io.bourse.gateway.business.custody.AddressFormat;
import io.bourse.gateway.business.custody.AssetTerms;
import io.bourse.gateway.business.custody.Custody;
import io.bourse.gateway.business.custody.NetworkTerms;
import io.bourse.gateway.business.custody.Verdict;
import io.bourse.gateway.business.custody.WalletHealth;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.identity.Authenticator;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrNull;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.Refusals;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.TradingCode;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.stream.Stream;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.CUSTODY;
import static io.bourse.gateway.transport.identity.Access.INSPECT;

/** What the wallet of a network tells the exchange, and asks it. An outside custodian can use the same routes. */
public final class WalletResource {
    static final String PATH = "/api/v1/admin/networks/{network}";

    private static final int ADDRESSES_MAX = 50;
    private static final int ROWS_MAX = 1_000;

    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final Users users;
    private final Authenticator authenticator;
    private final Custody custody;
    private final boolean isDemo;
    private final StrictControls controls;
    private final Registry registry;

    public WalletResource(
        final ClusterRequests cluster, final Catalogue catalogue, final Registry registry, final Users users,
        final Authenticator authenticator, final Custody custody, final boolean isDemo, final StrictControls controls) {
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.users = users;
        this.authenticator = authenticator;
        this.custody = custody;
        this.isDemo = isDemo;
        this.controls = controls;
        this.registry = registry;
    }

    public List<Route> routes() {
        final Field asset = Field.text("asset");
        final Field after = Field.id("after");
        final Field transaction = Field.text("transaction_id");
        return Stream.of(
            Route.post(PATH, CUSTODY, one(Network.class, this::set), asset, Field.text("address_format"), Field.flag("has_memo"),
                Field.integer("confirmations"), Field.decimal("min_deposit"), Field.decimal("min_withdrawal"),
                Field.decimal("withdrawal_fee"), Field.decimal("withdrawal_step"), Field.flag("is_open")),
            Route.post(PATH + "/withdrawal-limit", CUSTODY, one(Done.class, this::limit), asset, Field.decimal("max_withdrawal")),
            Route.post(PATH + "/addresses", CUSTODY, one(Done.class, this::supply), Field.integer("number"),
                Field.objects("supplied", Field.text("address"))),
            Route.get(PATH + "/addresses", CUSTODY, many(Address.class, this::addresses), after),
            Route.post(PATH + "/deposits", CUSTODY, one(Noted.class, this::deposit), Field.text("to_user_id"), asset,
                Field.decimal("quantity"), Field.id("reference"), Field.text("address"), transaction,
                Field.integer("confirmations"), Field.text("deposit_status"), Field.integer("timestamp")),
            Route.get(PATH + "/withdrawals", CUSTODY, one(Work.class, this::work), after, transaction),
            Route.post("/api/v1/admin/withdrawals/{id}/transactions", CUSTODY, one(Done.class, this::sign), transaction,
                Field.text("slot"), Field.text("replaces")),
            Route.post(PATH + "/statements", CUSTODY, one(Statement.class, this::state), asset, Field.integer("height"),
                Field.decimal("on_chain"), Field.decimal("operator_float"), Field.decimal("uncredited"),
                Field.decimal("network_fees"), Field.decimal("unsettled")),
            Route.get("/api/v1/admin/wallet-statements", INSPECT, many(Statement.class, call -> statements())))
            .map(route -> "GET".equals(route.method()) ? route : forWallets(controls, route)).toList();
    }

    static Route forWallets(final StrictControls controls, final Route route) {
        return route.with(call -> {
            controls.requireWallet(call.principal());
            return route.handler().handle(call);
        });
    }

    private Network set(final HttpCall call) {
        final Parameters it = call.parameters();
        final Asset asset = asset(call);
        if (isDemo) {
            throw TradingCode.INVALID_STATE.error("A demo has play money, so it cannot have networks.");
        }
        if (!network(call).matches("[A-Z0-9]{1,16}") || !it.required("address_format").matches(AddressFormat.PATTERN)) {
            throw TradingCode.INVALID_DEFINITION.error("A network has a name of up to 16 capitals and digits, and " +
                "the address_format evm, text or bitcoin:PREFIX:VERSIONS.");
        }
        final Row.Network terms = new Row.Network(network(call), asset.symbol(), it.required("address_format"),
            Boolean.parseBoolean(it.text("has_memo")), it.count("confirmations", 1, Integer.MAX_VALUE),
            amount(call, asset, "min_deposit"), amount(call, asset, "min_withdrawal"), amount(call, asset, "withdrawal_fee"),
            amount(call, asset, "withdrawal_step"), Boolean.parseBoolean(it.text("is_open", "true")), 0);
        if (terms.step() == 0 || terms.minWithdrawal() <= terms.withdrawalFee() || terms.withdrawalFee() % terms.step() != 0) {
            throw TradingCode.INVALID_AMOUNT.error(
                "The withdrawal_fee must be below min_withdrawal, and a multiple of a withdrawal_step above zero.");
        }
        registry.execute(new Command.SetNetwork(asset.assetId(), terms));
        return Network.of(asset, terms, NetworkTerms.readWithdrawalMax(registry, terms));
    }

    private Done limit(final HttpCall call) {
        final Asset asset = asset(call);
        registry.execute(new Command.SetWithdrawalMax(
            new Row.WithdrawalMax(network(call), asset.symbol(), amount(call, asset, "max_withdrawal"))));
        return new Done("Set Withdrawal Limit");
    }

    private Done supply(final HttpCall call) {
        final List<Parameters> supplied = call.parameters().objects("supplied");
        call.parameters().required("number");
        if (supplied.size() > ADDRESSES_MAX) {
            throw RequestCode.OUT_OF_RANGE.error("The field supplied may have " + ADDRESSES_MAX + " entries.");
        }
        final Row.Network network = registry.list(Row.Network.class, Index.NETWORK.path(network(call))).stream().findFirst()
            .orElseThrow(() -> Refusals.of(Refusal.UNKNOWN_NETWORK));
        registry.execute(new Command.SupplyAddresses(network.network(), call.parameters().number("number", 0),
            supplied.stream().map(each -> AddressFormat.canonical(network, each.required("address"))).toList()));
        return new Done("Supplied Addresses");
    }

    private List<Address> addresses(final HttpCall call) {
        final long after = OrdersResource.id(call, "after", -1);
        return registry.list(Row.DepositAddress.class, Index.DEPOSIT_ADDRESS.path(network(call)),
            Index.DEPOSIT_ADDRESS.path(network(call), after), ROWS_MAX).stream()
            .map(row -> new Address(row.number(), row.address(), Objects.toString(row.userId(), null))).toList();
    }

    /** The account of a reversed deposit is frozen before the response, so a wallet that has none sends it again. */
    private Noted deposit(final HttpCall call) {
        final Parameters it = call.parameters();
        final Asset asset = asset(call);
        final String name = it.required("deposit_status");
        final DepositState status = Stream.of(DepositState.values()).filter(DepositState::isReportable)
            .filter(each -> each.name().equals(name)).findFirst().orElseThrow(() -> RequestCode.INVALID_STATUS.error(
                "The deposit_status must be PENDING, CREDITED, BELOW_MINIMUM or DROPPED."));
        final Users.User user = UserLookup.byId(users, UserLookup.id(it.required("to_user_id")));
        final Command.NoteDeposit command = new Command.NoteDeposit(CustodyResource.pay(call, asset, user, false), network(call),
            it.required("address"), it.required("transaction_id"),
            (int) Math.min(it.number("confirmations", 0), Integer.MAX_VALUE), status,
            Custody.time(it.number("timestamp", System.currentTimeMillis())));
        final DepositState result = new AssetTerms(cluster, registry, asset).credit(() -> registry.execute(command)).state();
        if (result == DepositState.REVERSED) {
            RequestErrors.awaitOk(cluster.operator().blockAccount(user.accountId(), Block.FROZEN));
            authenticator.forgetFamily(user);
        }
        return new Noted(result.name());
    }

    /** The open withdrawals are the members'. Only the search for a transaction needs the history. */
    private Work work(final HttpCall call) {
        final String transactionId = call.parameters().text("transaction_id");
        final List<Row.Payout> rows =
            transactionId != null ? custody.history().payoutsOf(network(call), transactionId)
            : registry.list(Row.Payout.class, Index.PAYOUT_OF_NETWORK.path(network(call)),
                Index.PAYOUT_OF_NETWORK.path(network(call), OrdersResource.id(call, "after", 0)), ROWS_MAX);
        final Row.WalletInstructions asked = WalletHealth.instructions(registry, network(call));
        final boolean isRestored = registry.get(Row.Status.class, Index.STATUS.path()).orElseThrow().withdrawalsPaused() != null;
        final LongFunction<Verdict> verdicts = Verdict.ofAll(registry, rows.stream().map(Row.Payout::withdrawalId).toList());
        return new Work(isRestored || asked.isPaused(), asked.isPaused(), Long.toString(asked.rescanId()), asked.rescanFrom(),
            asked.passedBlocks(),
            Long.toString(registry.list(Row.Restore.class, Index.RESTORE.path()).stream().mapToLong(Row.Restore::skippedId).max()
                .orElse(0)),
            rows.stream().map(row -> new Open(Payout.of(catalogue.asset(row.asset()), row), row.slot(), row.transactionIds(),
                verdicts.apply(row.withdrawalId()))).toList());
    }

    private Done sign(final HttpCall call) {
        final Parameters it = call.parameters();
        registry.execute(new Command.NoteTransaction(
            NetworkResource.withdrawalId(call), it.required("transaction_id"), it.required("slot"), it.text("replaces")));
        return new Done("Recorded Transaction");
    }

    private Statement state(final HttpCall call) {
        final Parameters it = call.parameters();
        final Row.Statement sent = new Row.Statement(network(call), asset(call).symbol(), it.number("height", 0),
            it.required("on_chain"), it.required("operator_float"), it.required("uncredited"), it.required("network_fees"),
            it.required("unsettled"), 0, Instant.EPOCH);
        registry.execute(new Command.NoteStatement(sent));
        return statement(registry.get(Row.Statement.class, sent.paths().getFirst()).orElseThrow(), false);
    }

    private List<Statement> statements() {
        final List<WalletHealth> wallets = WalletHealth.read(registry);
        return registry.list(Row.Statement.class, Index.STATEMENT.path()).stream()
            .map(row -> statement(row, wallets.stream().anyMatch(wallet -> wallet.isOverdue(row)))).toList();
    }

    private Statement statement(final Row.Statement row, final boolean isStale) {
        final Asset asset = catalogue.asset(row.asset());
        return new Statement(row.network(), row.asset(), row.height(), row.onChain(), asset.amountText(row.netDeposits()),
            row.operatorFloat(), row.uncredited(), row.networkFees(), row.unsettled(),
            row.difference(asset.decimals()).toPlainString(), row.time().toEpochMilli(), isStale);
    }

    private static long amount(final HttpCall call, final Asset asset, final String name) {
        call.parameters().required(name);
        return AssetTerms.amount(call.parameters(), asset, name);
    }

    private Asset asset(final HttpCall call) {
        return catalogue.asset(call.parameters().required("asset"));
    }

    static String network(final HttpCall call) {
        return call.parameters().required("network");
    }

    record Address(long number, String address, @OrNull String userId) {
    }

    record Noted(String depositStatus) {
    }

    record Work(
        boolean isPaused, boolean isNetworkPaused, String rescanId, long rescanFrom, List<Long> passedBlocks, String restoreId,
        List<Open> withdrawals) {
    }

    record Open(@JsonUnwrapped Payout payout, @OrNull String slot, List<String> transactionIds, @JsonUnwrapped Verdict verdict) {
    }

    record Statement(
        String network, String asset, long height, String onChain, String netDeposits, String operatorFloat, String uncredited,
        String networkFees, String unsettled, String difference, long timestamp, boolean isStale) {
    }
}
