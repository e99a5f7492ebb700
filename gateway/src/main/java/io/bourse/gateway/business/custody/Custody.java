package io.bourse.gateway.business.custody;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Result;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.business.users.RefusedException;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.identity.Principal;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Refusals;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.persistence.query.Overview;
import io.bourse.persistence.query.WalletHistory;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/** Networks, deposit addresses and withdrawals, for both REST APIs. All methods ask the cluster. */
public final class Custody {
    private final ClusterRequests cluster;
    private final Registry registry;
    private final Overview overview;
    private final ReadYourWrites readYourWrites;

    public Custody(
        final ClusterRequests cluster, final Registry registry, final Overview overview, final ReadYourWrites readYourWrites) {
        this.cluster = cluster;
        this.registry = registry;
        this.overview = overview;
        this.readYourWrites = readYourWrites;
    }

    private static final long YEAR_9999_MS = 253_370_764_800_000L;

    /**
     * A network of an asset.
     *
     * @param name null for the only one
     * @return null if the name is null and the asset has none
     */
    public Row.Network network(final Asset asset, final String name) {
        final List<Row.Network> all = registry.list(Row.Network.class, Index.NETWORK.path()).stream()
            .filter(each -> each.asset().equals(asset.symbol())).toList();
        if (name == null && all.size() > 1) {
            throw RequestCode.MISSING_FIELD.error("Give the network: " + asset.symbol() + " is on " +
                all.stream().map(Row.Network::network).collect(Collectors.joining(", ")) + ".");
        }
        return name == null && all.isEmpty() ? null : all.stream().filter(each -> name == null || each.network().equals(name))
            .findFirst().orElseThrow(() -> Refusals.of(Refusal.UNKNOWN_NETWORK));
    }

    /** The user's address for an asset, which is the same for all assets of its network. */
    public Row.DepositAddress depositAddress(final Principal caller, final Asset asset, final String networkName) {
        final Row.Network network = network(asset, networkName);
        if (network == null) {
            throw Refusals.of(Refusal.UNKNOWN_NETWORK);
        }
        if (caller.user().level() != null && !caller.user().level().mayDeposit()) {
            throw Refusals.of(Refusal.LEVEL_TOO_LOW);
        }
        final UUID userId = caller.user().userId();
        final byte[] path = Index.DEPOSIT_ADDRESS_OF_USER.path(userId, network.network());
        return registry.get(Row.DepositAddress.class, path).orElseGet(() -> {
            registry.execute(new Command.TakeAddress(userId, network.network()));
            return registry.get(Row.DepositAddress.class, path).orElseThrow();
        });
    }

    /** Sends a withdrawal or a transfer, and explains its refusal in coins. */
    public <R extends Result> R debit(final Principal caller, final Asset asset, final Command.Returning<R> command) {
        final AssetTerms terms = new AssetTerms(cluster, registry, asset);
        try {
            return terms.debit(() -> registry.execute(command));
        } catch (final RefusedException refused) {
            final Long perDay = refused.refusal() == Refusal.DAILY_LIMIT ? terms.perDay(caller.user().level()) : null;
            if (perDay != null) {
                throw AccountCode.DAILY_LIMIT.error(
                    "The quantity would exceed the user's limit of " + terms.coins(perDay) + " in 24 hours.");
            }
            if (refused.refusal() == Refusal.OFF_NETWORK_TERMS) {
                final Row.Network network = networkOf(command, asset, refused);
                throw TradingCode.INVALID_AMOUNT.error("On " + network.network() + " the quantity must be at least " +
                    terms.coins(network.minWithdrawal()) + ", and a multiple of " + terms.coins(network.step()) + ".");
            }
            if (refused.refusal() == Refusal.ABOVE_NETWORK_MAX) {
                final Row.Network network = networkOf(command, asset, refused);
                final long max = NetworkTerms.readWithdrawalMax(registry, network).orElseThrow(() -> refused);
                throw TradingCode.INVALID_AMOUNT.error(max == 0
                    ? asset.symbol() + " is no longer listed on " + network.network() + "."
                    : "On " + network.network() + " the quantity must be at most " + terms.coins(max) + ".");
            }
            throw refused.refusal() != Refusal.TOO_MANY ? refused : TradingCode.LIMIT_REACHED.error(
                "A user can have at most " + Row.Target.PER_USER_MAX +
                " withdrawals and transfers to others that are pending or less than 24 hours old.");
        }
    }

    private Row.Network networkOf(final Command command, final Asset asset, final RefusedException refused) {
        final Command.Withdraw withdrawal =
            command instanceof final Command.WithdrawAtFee it ? it.withdrawal() : (Command.Withdraw) command;
        final byte[] address = Index.ADDRESS.path(withdrawal.userId(), withdrawal.addressId());
        return network(asset, registry.get(Row.Address.class, address).orElseThrow(() -> refused).network());
    }

    /** The history, once it has all that happened before this call. */
    public WalletHistory history() {
        readYourWrites.awaitAll();
        return overview.wallets();
    }

    /** A time of a query in ms since 1970, within the range of the history. */
    public static Instant time(final long timeMs) {
        return Instant.ofEpochMilli(Math.min(timeMs, YEAR_9999_MS));
    }
}
