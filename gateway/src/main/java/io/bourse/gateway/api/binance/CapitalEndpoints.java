package io.bourse.gateway.api.binance;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.DepositState;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.PaymentState;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.gateway.api.binance.CompatibleApi.Endpoint;
import io.bourse.gateway.business.custody.AddressFormat;
import io.bourse.gateway.business.custody.AssetTerms;
import io.bourse.gateway.business.custody.Custody;
import io.bourse.gateway.business.custody.NetworkTerms;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users.Scope;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.IdempotencyIds;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.identity.Access;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.Refusals;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.persistence.query.WalletHistory;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/** Deposits and withdrawals on networks. */
public final class CapitalEndpoints {
    private static final int ROWS_MAX = 1_000;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss").withZone(ZoneOffset.UTC);
    private static final Map<DepositState, Integer> DEPOSIT_CODES = Map.of(DepositState.PENDING, 0, DepositState.HELD, 0,
        DepositState.CREDITED, 1, DepositState.DROPPED, 2, DepositState.REVERSED, 2, DepositState.BELOW_MINIMUM, 7);
    private static final Map<PaymentState, Integer> PAYOUT_CODES = Map.of(PaymentState.HELD, 2, PaymentState.WAITING, 4,
        PaymentState.PAYING, 4, PaymentState.CANCELLING, 4, PaymentState.SETTLED, 6, PaymentState.REJECTED, 3);
    private static final Set<String> WITHDRAWAL = Set.of("coin", "network", "address", "addressTag", "amount", "withdrawOrderId");
    private static final Set<String> HISTORY = Set.of("coin", "status", "startTime", "endTime", "offset", "limit");

    private final Catalogue catalogue;
    private final Registry registry;
    private final Custody custody;

    public CapitalEndpoints(final Catalogue catalogue, final Registry registry, final Custody custody) {
        this.catalogue = catalogue;
        this.registry = registry;
        this.custody = custody;
    }

    public void addTo(final Map<String, Endpoint> endpoints) {
        endpoints.put("GET /sapi/v1/capital/deposit/address", new Endpoint(10, Scope.READ, this::address));
        endpoints.put("GET /sapi/v1/capital/deposit/hisrec", new Endpoint(5, Scope.READ, this::deposits));
        endpoints.put("POST /sapi/v1/capital/withdraw/apply", new Endpoint(10, Scope.WITHDRAW, this::withdraw));
        endpoints.put("GET /sapi/v1/capital/withdraw/history", new Endpoint(5, Scope.READ, this::withdrawals));
    }

    /** The networks of an asset, of those of all. */
    static List<Map<String, Object>> networkList(final Asset asset, final NetworkTerms terms) {
        final List<Row.Network> own = terms.of(asset);
        return own.stream().map(it -> Json.object("network", it.network(), "coin", it.asset(), "name", it.network(),
            "isDefault", own.size() == 1, "depositEnable", it.isOpen(), "withdrawEnable", it.isOpen(),
            "withdrawFee", Spelling.amount(asset, it.withdrawalFee()), "withdrawMin", Spelling.amount(asset, it.minWithdrawal()),
            "withdrawMax", Spelling.amount(asset, terms.withdrawalMax(it).orElse(AssetTerms.EXCHANGE_HOLDING_MAX)),
            "withdrawIntegerMultiple", Spelling.amount(asset, it.step()), "depositDust", Spelling.amount(asset, it.minDeposit()),
            "minConfirm", it.confirmations(), "unLockConfirm", it.confirmations(), "withdrawTag", it.hasMemo(),
            "busy", false)).toList();
    }

    private HttpResponse address(final Call call) {
        final Asset asset = asset(call.form().required("coin"));
        return HttpResponse.ok(Json.object("coin", asset.symbol(), "tag", "", "url", "",
            "address", custody.depositAddress(call.principal(), asset, call.form().text("network")).address()));
    }

    private HttpResponse deposits(final Call call) {
        return HttpResponse.ok(custody.history().deposits(query(call, DEPOSIT_CODES)).stream().map(it -> Json.object(
            "id", it.reference(), "amount", Spelling.amount(asset(it.asset()), it.amount()), "coin", it.asset(),
            "network", it.network(), "status", DEPOSIT_CODES.get(it.status()), "address", it.address(), "addressTag", "",
            "txId", it.transactionId(), "insertTime", it.seen().toEpochMilli(), "transferType", 0,
            "confirmTimes", Integer.toString(it.confirmations()), "walletType", 0)).toList());
    }

    private HttpResponse withdrawals(final Call call) {
        return HttpResponse.ok(custody.history().payouts(query(call, PAYOUT_CODES)).stream().map(it -> Json.object(
            "id", Long.toString(it.withdrawalId()), "amount", Spelling.amount(asset(it.asset()), it.amount() - it.fee()),
            "transactionFee", Spelling.amount(asset(it.asset()), it.fee()), "coin", it.asset(), "network", it.network(),
            "status", PAYOUT_CODES.get(it.status()), "address", it.address(), "addressTag", Objects.toString(it.memo(), ""),
            "txId", Objects.toString(it.transactionId(), ""), "applyTime", TIME.format(it.requested()), "transferType", 0,
            "walletType", 0)).toList());
    }

    /** Only to an address that the user has saved, like every withdrawal. */
    private HttpResponse withdraw(final Call call) {
        final Form form = call.form();
        form.allowOnly(WITHDRAWAL);
        call.principal().check(Access.WITHDRAW);
        final Asset asset = asset(form.required("coin"));
        final Row.Network network = custody.network(asset, form.text("network"));
        if (network == null) {
            throw Refusals.of(Refusal.UNKNOWN_NETWORK);
        }
        final String address = AddressFormat.canonical(network, form.required("address"));
        final UUID userId = call.principal().user().userId();
        final Row.Address saved = registry.list(Row.Address.class, Index.ADDRESS.path(userId)).stream()
            .filter(it -> it.asset().equals(asset.symbol()) && network.network().equals(it.network()) &&
                it.address().equals(address) && Objects.equals(it.memo(), form.text("addressTag")))
            .min(Comparator.comparing(Row.Address::usable))
            .orElseThrow(() -> AccountCode.UNKNOWN_ADDRESS.error("Save this address first: POST /api/v1/user/addresses."));
        final String key = form.text("withdrawOrderId");
        final UUID id = key == null ? UUID.randomUUID()
            : IdempotencyIds.of("withdrawal", userId.toString(), IdempotencyIds.checked("withdrawOrderId", key));
        final Command.Withdraw command =
            new Command.Withdraw(id, userId, asset.assetId(), amount(form, asset), saved.addressId(), false);
        return HttpResponse.ok(Json.object("id", Long.toString(custody.debit(call.principal(), asset, command).withdrawalId())));
    }

    private static long amount(final Form form, final Asset asset) {
        try {
            return asset.parseAmount(form.required("amount"));
        } catch (final NumberFormatException wrong) {
            throw RequestCode.BAD_NUMBER.error("The amount is not possible: " + wrong.getMessage() + ".");
        }
    }

    private WalletHistory.Query query(final Call call, final Map<? extends Enum<?>, Integer> codes) {
        final Form form = call.form();
        form.allowOnly(HISTORY);
        final String code = form.choice("status", codes.values().stream().distinct().sorted().map(String::valueOf)
            .toArray(String[]::new));
        return new WalletHistory.Query(call.accountId(), form.text("coin") == null ? null : asset(form.text("coin")).symbol(),
            codes.keySet().stream().filter(status -> codes.get(status).toString().equals(code)).map(Enum::name).toList(),
            Custody.time(form.timeMs("startTime", 0)), Custody.time(form.timeMs("endTime", Long.MAX_VALUE)).plusMillis(1),
            (int) Math.min(form.number("offset", 0), Integer.MAX_VALUE), form.limit(ROWS_MAX, ROWS_MAX));
    }

    private Asset asset(final String symbol) {
        return catalogue.asset(symbol);
    }
}
